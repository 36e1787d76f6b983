//! Actions of overlays, which the help of a diagnostic offers for a document that the user cannot
//! edit.

use counterpart_document::load::Workspace;
use counterpart_formats::json_pointer::unescape;
use counterpart_model::Origin;

/// Completes an advice with the action that merges `update` into an object, if there is one.
pub(super) fn with_update(
    advice: &str,
    workspace: &Workspace,
    object: &Origin,
    update: &str,
) -> String {
    match target(workspace, object) {
        Some(path) => {
            format!("{advice}; in an overlay: `{{ target: {path:?}, update: {update} }}`")
        }
        None => advice.to_owned(),
    }
}

/// The JSONPath of a value. `None` if it is in another file, which overlays do not change, or if
/// its place in a document of Swagger 2.0 is unknown.
pub(super) fn target(workspace: &Workspace, origin: &Origin) -> Option<String> {
    let mut node = workspace.root();
    if origin.span.source != node.source() {
        return None;
    }

    let mut steps = Vec::new();
    for token in origin.pointer.split('/').skip(1) {
        let name = unescape(token);
        let is_word = name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
            && name.starts_with(|letter: char| letter.is_ascii_alphabetic());
        steps.push(if node.is_array() {
            format!("[{name}]")
        } else if is_word {
            format!(".{name}")
        } else {
            format!("[{}]", quoted(&name))
        });
        node = node.step(&name)?;
    }

    let steps: Vec<&str> = steps.iter().map(String::as_str).collect();
    let steps = if workspace.is_converted() { in_swagger(&steps)? } else { steps };
    Some(format!("${}", steps.concat()))
}

/// A string in the syntax of JSONPath.
pub(super) fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\\', r"\\").replace('\'', r"\'"))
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
        [".components", ".parameters"] => Some(vec![".parameters"]),
        [".paths", _, ".parameters"] | [".paths", _, _, ".parameters"] => Some(steps.to_vec()),
        _ => None,
    }
}
