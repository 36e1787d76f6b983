//! OpenAPI Overlay 1.0 and 1.1: actions that change a document in memory.
//!
//! ```yaml
//! overlay: 1.0.0
//! info: { title: Corrections, version: 1.0.0 }
//! actions:
//!   - { target: "$.paths['/pets'].get", update: { operationId: listPets } }
//!   - { target: "$.paths.*[?@.deprecated == true]", remove: true }
//! ```

mod comparison;
mod missing_paths;
pub(super) mod other_files;
mod parse;
mod query;

use super::document::{Document, NodeId};
use super::edit::Value;
use super::node::Node;
use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use query::Scope;

/// The properties of an action.
const ACTION: &[&str] = &["target", "description", "update", "remove", "copy"];

/// Applies all actions in order. Returns `false` and adds an error if one of them is invalid.
pub(super) fn apply(
    overlay: Node<'_>,
    document: &mut Document,
    diagnostics: &mut Diagnostics,
) -> bool {
    let applied = actions(overlay).and_then(|actions| {
        actions.items().try_for_each(|action| apply_action(action, document, diagnostics))
    });
    let Err(Invalid { place, message }) = applied else { return true };
    diagnostics.push(Diagnostic::error(codes::load::OVERLAY, message).at(place, "in this overlay"));
    false
}

/// An error in an overlay.
struct Invalid {
    place: Span,
    message: String,
}

fn invalid(node: Node<'_>, message: impl Into<String>) -> Invalid {
    Invalid { place: node.place(), message: message.into() }
}

fn actions(overlay: Node<'_>) -> Result<Node<'_>, Invalid> {
    match overlay.get("overlay").and_then(Node::scalar_text) {
        Some(version) if version.starts_with("1.") => {}
        Some(version) => {
            return Err(invalid(overlay, format!("unsupported overlay version `{version}`")));
        }
        None => {
            return Err(invalid(overlay, "the file is not an overlay: missing `overlay: 1.0.0`"));
        }
    }
    overlay
        .get("actions")
        .filter(|actions| actions.is_array())
        .ok_or_else(|| invalid(overlay, "expected an `actions` list"))
}

fn apply_action(
    action: Node<'_>,
    document: &mut Document,
    diagnostics: &mut Diagnostics,
) -> Result<(), Invalid> {
    if let Some(other) =
        action.members().find(|own| !own.name.starts_with("x-") && !ACTION.contains(&own.name))
    {
        return Err(invalid(
            other.value,
            format!("`{}` is not a property of an action", other.name),
        ));
    }
    let target =
        action.get("target").ok_or_else(|| invalid(action, "the action has no `target`"))?;
    let targets = select(target, document, diagnostics)?;
    if targets.is_empty() {
        diagnostics.push(idle_target(target, document));
    } else {
        missing_paths::report(target, document, diagnostics);
    }
    if action.get("remove").and_then(Node::as_bool) == Some(true) {
        return document.remove(&targets).map_err(|message| invalid(target, message));
    }
    let value = match (action.get("update"), action.get("copy")) {
        (Some(update), None) => Value::of(update),
        (None, Some(copy)) => match select(copy, document, diagnostics)?.as_slice() {
            [source] => Value::of(document.node(*source)),
            other => {
                return Err(invalid(
                    copy,
                    format!("`copy` must select exactly one value, found {}", other.len()),
                ));
            }
        },
        (None, None) if action.get("remove").and_then(Node::as_bool) == Some(false) => {
            return Ok(());
        }
        _ => {
            return Err(invalid(
                action,
                "an action requires one of `update`, `copy` or `remove: true`",
            ));
        }
    };
    targets
        .into_iter()
        .try_for_each(|id| document.update(id, &value))
        .map_err(|message| invalid(target, message))
}

/// The warning about a target that selects nothing.
fn idle_target(target: Node<'_>, document: &Document) -> Diagnostic {
    let query = target.as_str().and_then(|text| parse::query(text).ok());
    let help = match query.and_then(|(query, _)| query.reference_in_the_way(document.root())) {
        Some(reference) if reference.starts_with('#') => {
            format!("overlays do not follow references; target `{reference}` directly")
        }
        Some(reference) => other_files::help(reference),
        None => "fix the path; to add a property, `update` its parent object".to_owned(),
    };
    Diagnostic::warning(codes::load::OVERLAY_TARGET, "`target` doesn't match anything")
        .at(target.span(), "the action has no effect")
        .help(help)
}

/// The values that a JSONPath selects, each once.
fn select(
    path: Node<'_>,
    document: &Document,
    diagnostics: &mut Diagnostics,
) -> Result<Vec<NodeId>, Invalid> {
    let text = path
        .as_str()
        .ok_or_else(|| invalid(path, format!("expected a JSONPath, found {}", path.described())))?;
    let (query, plural) = parse::query(text)
        .map_err(|reason| invalid(path, format!("invalid JSONPath: {reason}")))?;
    for comparison in plural {
        diagnostics.push(comparison.warning(path.span()));
    }

    let found = query.select(document.root(), Scope::plain(document.root()));
    let mut ids: Vec<NodeId> = found.into_iter().map(Node::id).collect();
    ids.sort_unstable();
    ids.dedup();
    Ok(ids)
}
