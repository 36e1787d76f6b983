//! Finds uploads whose generated type has no place for the file's bytes.

use super::super::conjuncts::Property;
use super::super::context::Lowering;
use super::super::overlay;
use super::{Subject, WrittenMedia};
use counterpart_diagnostic::{Action, Diagnostic, LossKind, codes};
use counterpart_document::load::Node;
use counterpart_model::{Content, Part};

const MULTIPART: &str = "multipart/form-data";

pub(super) fn check<'a>(
    lowering: &mut Lowering<'a>,
    subject: Subject<'_, 'a>,
    media: &[WrittenMedia<'_, 'a>],
) {
    let is_structured = |one: &WrittenMedia<'_, 'a>| {
        matches!(one.model.content, Content::Json(_) | Content::Form { .. })
    };
    let found = match media {
        [WrittenMedia { model, node }] if let Content::Multipart(parts) = &model.content => {
            part_in_place_of_file(lowering, subject, *node, parts)
        }
        _ if media.iter().all(is_structured) => file_outside_multipart(lowering, subject, media),
        _ => None,
    };
    let Some((warning, actions)) = found else { return };

    let advice =
        format!("if this is a file upload, use `{MULTIPART}` with a `{}` part", overlay::FILE);
    subject.report(lowering, LossKind::Upload, warning.help_with_actions(&advice, &actions));
}

/// Finds a binary property in a body that can only be JSON or a URL-encoded form.
fn file_outside_multipart<'a>(
    lowering: &mut Lowering<'a>,
    subject: Subject<'_, 'a>,
    media: &[WrittenMedia<'_, 'a>],
) -> Option<(Diagnostic, Vec<Action>)> {
    let first = media.first()?;
    let file = lowering.properties(first.node.get("schema")?).into_iter().find(|property| {
        let is_read_only = lowering.keyword(property.schema, "readOnly").and_then(Node::as_bool);
        let schema = item_or_self(lowering, property.schema);
        is_read_only != Some(true) && lowering.is_binary(schema)
    })?;

    let message =
        format!("file `{}` is sent as a string in `{}`", file.name, first.model.media_type);
    let warning = Diagnostic::warning(codes::operation::FILELESS_UPLOAD, message)
        .at(first.node.place(), "this media type can't carry a file");
    Some((warning, as_multipart(lowering, subject, media).unwrap_or_default()))
}

/// Returns the actions that replace a request's media types with `multipart/form-data`.
fn as_multipart(
    lowering: &Lowering<'_>,
    subject: Subject<'_, '_>,
    media: &[WrittenMedia<'_, '_>],
) -> Option<Vec<Action>> {
    let workspace = lowering.resolver.workspace();
    if lowering.is_swagger() {
        // An update appends to a list, and the operation may or may not have its own.
        let operation = overlay::target(workspace, subject.node)?;
        return Some(vec![
            operation.update("{ consumes: [] }"),
            operation.join(".consumes").remove(),
            operation.update(&format!("{{ consumes: [{MULTIPART}] }}")),
        ]);
    }

    let mut actions = overlay::copy_as(workspace, media.first()?.node, MULTIPART)?;
    for one in media {
        actions.push(overlay::target(workspace, one.node)?.remove());
    }
    Some(actions)
}

/// Finds the part that stands for the file in a multipart body without a binary part: the one named
/// `file`, or else an object.
fn part_in_place_of_file<'a>(
    lowering: &mut Lowering<'a>,
    subject: Subject<'_, 'a>,
    medium: Node<'a>,
    parts: &[Part],
) -> Option<(Diagnostic, Vec<Action>)> {
    if parts.iter().any(|part| part.content == Content::Bytes) {
        return None;
    }

    let mut named = None;
    let mut objects = Vec::new();
    for property in lowering.properties(medium.get("schema")?) {
        let part = Property { schema: item_or_self(lowering, property.schema), ..property };
        // An encoded file can be sent, and one among alternatives has a warning of its own.
        if lowering.keyword(part.schema, "contentEncoding").is_some()
            || lowering.alternatives(part.schema).into_iter().any(|one| lowering.is_binary(one))
        {
            return None;
        }
        // With a `format` such as `uri` or `byte`, the part is meant to be text.
        if matches!(part.name, "file" | "files")
            && lowering.keyword(part.schema, "format").is_none()
        {
            named = Some(part);
        }
        let members = lowering.properties(part.schema);
        if lowering.type_besides_null(part.schema) == Some("object") || !members.is_empty() {
            let resembles_file = members.is_empty() || members.iter().any(is_file_name);
            objects.push((resembles_file, part));
        }
    }
    let object = objects.into_iter().min_by_key(|(resembles_file, _)| !resembles_file);
    let part = named.or(object.map(|(_, part)| part))?;

    let message =
        format!("the multipart body has no file, and part `{}` can't hold one", part.name);
    let warning = Diagnostic::warning(codes::operation::FILELESS_UPLOAD, message)
        .at(part.schema.place(), "this schema isn't binary");
    Some((warning, as_file(lowering, subject, medium, part).unwrap_or_default()))
}

fn is_file_name(property: &Property<'_>) -> bool {
    property.name.to_ascii_lowercase().replace('_', "").ends_with("filename")
}

/// Returns the actions that make a part a file.
fn as_file(
    lowering: &Lowering<'_>,
    subject: Subject<'_, '_>,
    medium: Node<'_>,
    part: Property<'_>,
) -> Option<Vec<Action>> {
    let workspace = lowering.resolver.workspace();
    // The `properties` that the conversion makes of `formData` have no position of their own.
    let is_parameter = medium.at("/schema/properties").map(Node::span) == Some(medium.span());
    if lowering.is_swagger() && is_parameter {
        let operation = overlay::target(workspace, subject.node)?;
        let name = overlay::quoted(part.name);
        let parameter =
            operation.join(&format!(".parameters[?@.name == {name} && @.in == 'formData']"));
        return Some(vec![parameter.update("{ type: file }")]);
    }

    let key = overlay::yaml_string(part.schema.key()?);
    Some(overlay::replace(workspace, part.schema, &format!("{{ {key}: {} }}", overlay::FILE)))
}

fn item_or_self<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> Node<'a> {
    lowering.keyword(schema, "items").unwrap_or(schema)
}
