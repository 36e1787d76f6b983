//! Finds an `update` or `copy` that doesn't fit its targets, and would erase a part of the document.

use counterpart_diagnostic::{Diagnostic, ErrorFor, codes};

use crate::load::node::Node;

/// Checks that the targets are all objects, all arrays or all primitives.
pub(super) fn mixed_targets(target: Node<'_>, selected: &[Node<'_>]) -> Option<Diagnostic> {
    let first = selected.first()?;
    let other = selected.iter().find(|other| !is_alike(*first, **other))?;
    let [first, other] =
        [first, other].map(|node| format!("{} at `{}`", node.kind().noun(), node.pointer()));
    let message = format!("`target` selects both {first} and {other}");
    let mistake = Diagnostic::warning(codes::load::OVERLAY, message)
        .at(target.span(), "one change can't fit both")
        .help("list the names in the target, as in `$.paths.*['get','post']`");
    Some(mistake.error_for(ErrorFor::Everyone))
}

/// Checks that merging `value` into an object replaces none of its objects or arrays. `field` is
/// the action's `update` or `copy`.
pub(super) fn replacement(
    field: Node<'_>,
    object: Node<'_>,
    value: Node<'_>,
) -> Option<Diagnostic> {
    let (old, new) = first_conflict(object, value)?;
    let message = format!(
        "`{}` would replace {} at `{}` with {}",
        field.key()?,
        old.kind().noun(),
        old.pointer(),
        new.kind().noun()
    );
    let place = if new.source() == field.source() { new.place() } else { field.span() };
    let mistake = Diagnostic::warning(codes::load::OVERLAY, message)
        .at(place, format!("expected {}", old.kind().noun()))
        .help("to replace the value, `remove` it in an earlier action");
    Some(mistake.error_for(ErrorFor::Everyone))
}

/// The depth of documents limits the recursion.
fn first_conflict<'a>(object: Node<'a>, value: Node<'a>) -> Option<(Node<'a>, Node<'a>)> {
    value.members().find_map(|member| {
        let old = object.get(member.name).filter(|old| old.is_object() || old.is_array())?;
        if is_alike(old, member.value) {
            first_conflict(old, member.value)
        } else {
            Some((old, member.value))
        }
    })
}

fn is_alike(one: Node<'_>, other: Node<'_>) -> bool {
    one.is_object() == other.is_object() && one.is_array() == other.is_array()
}
