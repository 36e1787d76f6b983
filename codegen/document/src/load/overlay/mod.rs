//! OpenAPI Overlay 1.0 to 1.2: actions that change a document in memory.
//!
//! ```yaml
//! overlay: 1.0.0
//! info: { title: Corrections, version: 1.0.0 }
//! actions:
//!   - { target: "$.paths['/pets'].get", update: { operationId: listPets } }
//!   - { target: "$.paths.*[?@.deprecated == true]", remove: true }
//! ```

mod comparison;
mod kinds;
mod missing_names;
pub(super) mod other_files;
mod parse;
mod query;

use super::document::{Document, NodeId};
use super::edit::Value;
use super::node::Node;
use super::reference::percent_decode;
use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, Span, codes};
use query::{Filter, Query, Scope, Selector};

/// The properties of an action.
const ACTION: &[&str] = &["$ref", "target", "description", "update", "remove", "copy"];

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
    let shared = action.get("$ref").map(reusable_fields).transpose()?;
    let mut members = shared.into_iter().chain([action]).flat_map(Node::members);
    if let Some(other) =
        members.find(|own| !own.name.starts_with("x-") && !ACTION.contains(&own.name))
    {
        return Err(invalid(
            other.value,
            format!("`{}` is not a property of an action", other.name),
        ));
    }
    let field = |name| action.get(name).or_else(|| shared?.get(name));

    let target =
        action.get("target").ok_or_else(|| invalid(action, "the action has no `target`"))?;
    let query = compile(target, diagnostics)?;
    let targets = select(&query, document);
    let root = document.root();
    if missing_names::miss_entirely(&query, root) {
        let warning = idle_target(&query, target, root);
        diagnostics.push(warning.error_for(ErrorFor::OwnersUnlessAccepted));
    } else {
        missing_names::report(&query, root, target.span(), diagnostics);
        if targets.is_empty() {
            let mut warning = idle_target(&query, target, root);
            if field("update").is_some_and(|update| adds_protection(&query, update)) {
                warning = warning.error_for(ErrorFor::OwnersUnlessAccepted);
            }
            diagnostics.push(warning);
        }
    }
    let ids: Vec<NodeId> = targets.iter().map(|node| node.id()).collect();

    let removes = field("remove").and_then(Node::as_bool);
    if removes == Some(true) {
        return document.remove(&ids).map_err(|message| invalid(target, message));
    }
    let (field, value) = match (field("update"), field("copy")) {
        (Some(update), None) => (update, update),
        (None, Some(copy)) => match select(&compile(copy, diagnostics)?, document).as_slice() {
            [source] => (copy, *source),
            other => {
                return Err(invalid(
                    copy,
                    format!("`copy` must select exactly one value, found {}", other.len()),
                ));
            }
        },
        (None, None) if removes == Some(false) => return Ok(()),
        _ => {
            return Err(invalid(
                action,
                "an action requires one of `update`, `copy` or `remove: true`",
            ));
        }
    };

    // The action still applies, so that an old version reads as it did when it was accepted.
    let replacement = || targets.iter().find_map(|old| kinds::replacement(field, *old, value));
    if let Some(mistake) = kinds::mixed_targets(target, &targets).or_else(replacement) {
        diagnostics.push(mistake);
    }
    let value = Value::of(value);
    ids.into_iter()
        .try_for_each(|id| document.update(id, &value))
        .map_err(|message| invalid(target, message))
}

/// Returns the `fields` of the reusable action that a `$ref` names.
fn reusable_fields(reference: Node<'_>) -> Result<Node<'_>, Invalid> {
    let pointer = reference.as_str().and_then(|text| percent_decode(text.strip_prefix('#')?));
    let pointer = pointer.filter(|pointer| pointer.starts_with("/components/actions/"));
    let action = pointer.and_then(|pointer| reference.document().root().at(&pointer));
    let action = action.ok_or_else(|| {
        invalid(reference, "`$ref` doesn't name an action in `#/components/actions`")
    })?;
    action.get("fields").ok_or_else(|| invalid(action, "the reusable action has no `fields`"))
}

/// Returns true if an `update` restricts who may call an operation, or read or set a property. If
/// its filter misses, as after a tag is renamed, a server is left open.
fn adds_protection(target: &Query, update: Node<'_>) -> bool {
    let selectors: Vec<_> = target.segments.iter().flat_map(|segment| &segment.selectors).collect();
    let mut filters = selectors.iter().filter_map(|selector| match selector {
        Selector::Filter(filter) => Some(filter),
        _ => None,
    });
    if matches!(selectors.last(), Some(Selector::Filter(_))) && filters.all(is_safety_net) {
        return false;
    }

    let is_named = |wanted: &str| {
        selectors.iter().any(|selector| matches!(selector, Selector::Name(name) if name == wanted))
    };

    is_named("security") && !is_named("properties")
        || update.at("/security/0").is_some()
        || update.at("/x-counterpart/gate").is_some()
        || update.is_true("readOnly")
        || update.is_true("writeOnly")
}

/// Returns true for a filter such as `@.responses && !@.security`, which selects operations by what
/// they lack. It matches nothing once all of them are protected.
fn is_safety_net(filter: &Filter) -> bool {
    match filter {
        Filter::Or(all) | Filter::And(all) => all.iter().all(is_safety_net),
        Filter::Not(_) => true,
        Filter::Exists(query) => {
            let mut selectors = query.segments.iter().flat_map(|segment| &segment.selectors);
            matches!(selectors.next(), Some(Selector::Name(name)) if name == "responses")
                && selectors.next().is_none()
        }
        Filter::Compare(..) => false,
    }
}

/// The warning about a target that selects nothing.
fn idle_target(query: &Query, target: Node<'_>, root: Node<'_>) -> Diagnostic {
    let help = match query.reference_in_the_way(root) {
        Some(reference) => other_files::help(reference),
        None => "fix the path; to add a property, `update` its parent object".to_owned(),
    };
    Diagnostic::warning(codes::load::OVERLAY_TARGET, "`target` doesn't match anything")
        .at(target.span(), "the action has no effect")
        .help(help)
}

fn compile(path: Node<'_>, diagnostics: &mut Diagnostics) -> Result<Query, Invalid> {
    let text = path
        .as_str()
        .ok_or_else(|| invalid(path, format!("expected a JSONPath, found {}", path.described())))?;
    let (query, plural) = parse::query(text)
        .map_err(|reason| invalid(path, format!("invalid JSONPath: {reason}")))?;
    for comparison in plural {
        diagnostics.push(comparison.warning(path.span()));
    }
    Ok(query)
}

/// The values that a JSONPath selects, each once.
fn select<'d>(query: &Query, document: &'d Document) -> Vec<Node<'d>> {
    let mut found = query.select(document.root(), Scope::plain(document.root()));
    found.sort_unstable_by_key(|node| node.id());
    found.dedup();
    found
}
