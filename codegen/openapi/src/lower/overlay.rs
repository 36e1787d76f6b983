//! Actions of overlays, which the help of a diagnostic offers for a document that the user cannot
//! edit. `conform --write-overlay` builds its own with the same [`json_path`].
//!
//! An offered action is right whatever the server does, unless its advice says what it assumes.
//! Each function returns the actions for one change, or none if an overlay cannot reach the value.

use super::schema::literal;
use super::{path, status};
use crate::files::reference_to;
use counterpart_diagnostic::{Action, Target};
use counterpart_document::load::{Node, Workspace};
use counterpart_model::{Literal, Method, Origin};

/// The schema of a file.
pub(super) const FILE: &str = "{ type: string, format: binary }";

/// The `content` of a body that can be anything.
pub(super) const ANY_CONTENT: &str = "{ '*/*': {} }";

/// Merges a value into an object.
pub(super) fn update(workspace: &Workspace, object: Node<'_>, value: &str) -> Vec<Action> {
    target(workspace, object).iter().map(|path| path.update(value)).collect()
}

/// Removes a property of an object, and then merges a value into the object. An update alone would
/// keep the content of that property.
pub(super) fn replace(workspace: &Workspace, property: Node<'_>, value: &str) -> Vec<Action> {
    let object = property.parent().and_then(|object| target(workspace, object));
    match (target(workspace, property), object) {
        (Some(property), Some(object)) => vec![property.remove(), object.update(value)],
        _ => Vec::new(),
    }
}

/// Returns the actions that copy an object's member to a new key next to it.
pub(super) fn copy_as(workspace: &Workspace, member: Node<'_>, key: &str) -> Option<Vec<Action>> {
    let object = target(workspace, member.parent()?)?;
    Some(vec![
        object.update(&format!("{{ {key}: {{}} }}")),
        object.join(&member_step(key)).copy_from(&target(workspace, member)?),
    ])
}

/// Returns the action that gives an operation a response for every 2xx status.
pub(super) fn add_success(
    workspace: &Workspace,
    operation: Node<'_>,
    response: &str,
) -> Vec<Action> {
    update(workspace, operation, &format!("{{ responses: {{ 2XX: {response} }} }}"))
}

/// Returns a schema as a value for the root document: a copy, or a reference to another file.
pub(super) fn schema_text(workspace: &Workspace, schema: Node<'_>) -> String {
    let text = if schema.source() == workspace.root().source() {
        literal(schema).to_json()
    } else {
        let reference = reference_to(workspace, workspace.root(), schema);
        format!("{{ $ref: {} }}", yaml_string(&reference))
    };
    if workspace.is_converted() {
        text.replace("#/components/schemas/", "#/definitions/")
    } else {
        text
    }
}

/// Returns the key that the repair of a path such as `/users/:id` moves the path item to. Returns
/// `None` if the path needs no repair, or if that key already has one of the same methods.
pub(super) fn repaired_path(item: Node<'_>) -> Option<String> {
    let paths = item.parent().filter(|paths| paths.key() == Some("paths"))?;
    let repaired = path::repaired(item.key()?)?;
    let mut existing = paths.members_of(&repaired);
    let overlaps = existing.any(|member| {
        (Method::KEYS.contains(&member.name) || matches!(member.name, "query" | "$ref"))
            && item.get(member.name).is_some()
    });
    (!overlaps).then_some(repaired)
}

/// A response that fits whatever the server sends.
pub(super) fn any_response(workspace: &Workspace) -> String {
    if workspace.is_converted() {
        return "{ description: Unknown., schema: { type: file } }".to_owned();
    }
    format!("{{ description: Unknown., content: {ANY_CONTENT} }}")
}

/// The value of the document that a part of the model was made from.
pub fn node_at<'w>(workspace: &'w Workspace, origin: &Origin) -> Option<Node<'w>> {
    workspace.document(origin.span.source)?.root().at(&origin.pointer)
}

/// The JSONPath of a value. `None` if it is in another file, which overlays do not change, or if
/// its place in a document of Swagger 2.0 is unknown.
pub(super) fn target(workspace: &Workspace, node: Node<'_>) -> Option<Target> {
    if node.source() != workspace.root().source() || workspace.is_in_followed_section(node) {
        return None;
    }

    let node = if workspace.is_converted() { before_copying(workspace, node)? } else { node };
    let steps: Vec<String> = node.ancestors().filter_map(step).collect();
    let mut steps: Vec<&str> = steps.iter().rev().map(String::as_str).collect();
    if workspace.is_converted() {
        steps = in_swagger(&steps)?;
    }

    let [".paths", _, rest @ ..] = steps.as_slice() else {
        return Some(Target::new(&steps.concat()));
    };
    let paths = workspace.root().get("paths");
    let item = node.ancestors().find(|item| item.parent() == paths && item.key().is_some())?;
    Some(Target { paths: keys(item), steps: rest.concat() })
}

/// The JSONPath of a value in its file: `$.paths['/pets'].get`. For each value on the way, `moved`
/// returns the steps to where an earlier action has put it, such as `.anyOf[0]`.
pub fn json_path(node: Node<'_>, moved: &dyn Fn(Node<'_>) -> &'static str) -> String {
    let Some((parent, step)) = node.parent().zip(step(node)) else { return "$".to_owned() };
    format!("{}{step}{}", json_path(parent, moved), moved(node))
}

/// A string in the syntax of JSONPath.
pub fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\\', r"\\").replace('\'', r"\'"))
}

/// The JSONPath step to an object's member: `.paths` or `['/pets']`.
pub fn member_step(name: &str) -> String {
    let is_word = name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
        && name.starts_with(|letter: char| letter.is_ascii_alphabetic());
    if is_word { format!(".{name}") } else { format!("[{}]", quoted(name)) }
}

pub(super) fn yaml_string(text: &str) -> String {
    Literal::String(text.to_owned()).to_json()
}

/// The quoted keys that select an object's member. A path that needs a repair has both of its keys,
/// so that an action can run before or after that repair.
fn keys(member: Node<'_>) -> Vec<String> {
    member.key().into_iter().chain(repaired_path(member).as_deref()).map(quoted).collect()
}

/// The step from its parent to a value. Items are selected by their names if possible, since other
/// actions and new versions of the document move them.
fn step(node: Node<'_>) -> Option<String> {
    let parent = node.parent()?;
    if let Some(name) = node.key() {
        let keys = keys(node);
        return Some(if keys.len() > 1 {
            format!("[{}]", keys.join(","))
        } else {
            member_step(name)
        });
    }
    if let Some(text) = node.as_str() {
        return Some(format!("[?@ == {}]", quoted(text)));
    }

    let text = |key: &str| node.get_str(key).map(quoted);
    match (text("name"), text("in")) {
        (Some(name), Some(place)) => Some(format!("[?@.name == {name} && @.in == {place}]")),
        _ => parent.items().position(|item| item == node).map(|index| format!("[{index}]")),
    }
}

/// Maps a node in a copy of a shared Swagger 2.0 response back to the shared response, and returns
/// other nodes unchanged. The conversion copies it for an operation with its own `produces`.
///
/// Returns `None` for a copied error response: adapting it to one operation's media type would
/// change the errors of all the others.
fn before_copying<'w>(workspace: &'w Workspace, node: Node<'w>) -> Option<Node<'w>> {
    let pointer = node.pointer();
    let tokens: Vec<&str> = pointer.split('/').collect();
    let ["", "paths", _, _, "responses", key, "content", _, rest @ ..] = tokens.as_slice() else {
        return Some(node);
    };

    // A copy keeps the source position of its original.
    let position = |medium: Node<'_>| medium.get("schema").map(Node::span);
    let copy = rest.iter().try_fold(node, |inner, _| inner.parent())?;
    let shared = workspace.root().at("/components/responses").into_iter().flat_map(Node::members);
    let mut media = shared.filter_map(|response| response.value.get("content")?.members().next());
    let original =
        position(copy).and_then(|at| media.find(|medium| position(medium.value) == Some(at)));
    let Some(original) = original else {
        return Some(node);
    };
    if status::parse(key).and_then(status::is_error) != Some(false) {
        return None;
    }
    original.value.at(pointer.strip_prefix(&copy.pointer())?)
}

/// Overlays apply before the conversion, which moves schemas.
fn in_swagger<'s>(steps: &[&'s str]) -> Option<Vec<&'s str>> {
    match steps {
        [".components", ".schemas", rest @ ..] => Some([&[".definitions"], rest].concat()),
        [".components", ".responses", name, ".content", _, rest @ ..] => {
            Some([&[".responses", *name], rest].concat())
        }
        [".paths", path, method, ".responses", status, ".content", _, rest @ ..] => {
            Some([&[".paths", *path, *method, ".responses", *status], rest].concat())
        }
        [".components", ".parameters", name] => Some(vec![".parameters", *name]),
        [".paths", _, _] | [".paths", _, ".parameters", _] | [".paths", _, _, ".parameters", _] => {
            Some(steps.to_vec())
        }
        _ => None,
    }
}
