//! Whether a write may target an item, such as note 4 in `DELETE /folders/9/notes/4`.

use super::Reason;
use super::Verdict::{self, Safe, SafeIfAbsent, Unsafe};
use crate::resources::State;

#[derive(Debug, Default)]
pub(crate) struct Evidence {
    /// The user passed the ID with `--value`, and it's under the parents they named or an own one.
    pub(crate) is_named: bool,
    /// `None` if the run knows of no resource at this address.
    pub(crate) state: Option<State>,
    /// `None` if the item has no parents, they can't exist, or the user named one.
    pub(crate) parent: Option<Parent>,
    /// It isn't own, and it's a number, or an ID (not a name) from the document or a response.
    pub(crate) may_be_global: bool,
    /// The ID is an example or a default in the document.
    pub(crate) is_example: bool,
    /// The path is valid, and the ID is a number from 1 to 999,999,999 that the server may assign.
    pub(crate) is_serial: bool,
    /// The run can call a `GET` that takes the same ID.
    pub(crate) can_look_up: bool,
    /// The run made the ID up, and no resource would have it by chance.
    pub(crate) is_random: bool,
}

/// What the item is nested in. If several variants apply, the first one counts.
#[derive(Debug, PartialEq)]
pub(crate) enum Parent {
    /// The path leads through a resource that the run created.
    Own,
    /// The path leads through a resource that may have existed before.
    Existing,
}

pub(crate) fn judge(item: &Evidence) -> Verdict {
    if item.is_named {
        return Safe(Reason::NamedByUser);
    }
    match item.state {
        Some(State::Own | State::Gone) => return Safe(Reason::Own),
        Some(State::Found) => return Unsafe(Reason::Existing),
        None => {}
    }
    // Everything below an own resource is own, but a server may find an ID under any parent.
    if item.parent == Some(Parent::Own) && !item.may_be_global {
        return Safe(Reason::BelowOwn);
    }
    // Examples are often copied from real data.
    if item.is_example {
        return Unsafe(Reason::Example);
    }
    // An unpublished post exists even though its `GET` returns 404.
    if item.is_serial {
        return Unsafe(Reason::MayBeHidden);
    }
    // Even if nothing is at the path, `PUT /tasks/1/assignees/4` may replace the task's assignee,
    // and a buggy `DELETE` may remove it.
    if item.parent == Some(Parent::Existing) {
        return Unsafe(Reason::BelowExisting);
    }
    if item.can_look_up {
        return SafeIfAbsent;
    }
    if item.is_random { Safe(Reason::Random) } else { Unsafe(Reason::Unverifiable) }
}

#[cfg(test)]
mod tests {
    use super::{Reason::*, *};

    #[test]
    fn the_first_rule_that_applies_wins() {
        table! { judge, Evidence:
            { is_named: true, state: Some(State::Found) } => Safe(NamedByUser),
            { state: Some(State::Own), is_serial: true } => Safe(Own),
            { state: Some(State::Gone), is_serial: true } => Safe(Own),
            { state: Some(State::Found), parent: Some(Parent::Own) } => Unsafe(Existing),
            { parent: Some(Parent::Own), is_example: true } => Safe(BelowOwn),
            { parent: Some(Parent::Own), may_be_global: true } => Unsafe(Unverifiable),
            { is_example: true, can_look_up: true } => Unsafe(Example),
            { is_serial: true, can_look_up: true } => Unsafe(MayBeHidden),
            { parent: Some(Parent::Existing), can_look_up: true } => Unsafe(BelowExisting),
            { can_look_up: true, is_random: true } => SafeIfAbsent,
            { is_random: true } => Safe(Random),
            {} => Unsafe(Unverifiable),
        }
    }
}
