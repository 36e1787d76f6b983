//! Whether a write may refer to an ID, such as note 1 in `POST /folders {"notes": [1]}`.

use super::Reason;
use super::Verdict::{self, Safe, SafeIfAbsent, Unsafe};

/// Whose resource is known to have the ID. If several variants apply, the first one counts.
#[derive(Clone, Copy)]
pub(crate) enum Owner {
    /// The ID is local to an own resource, like the `main` branch of a new repository.
    OwnParent,
    SomeoneElse,
    Run,
    Unknown,
}

/// What the ID looks like. If several variants apply, the first one counts.
#[derive(Clone, Copy)]
pub(crate) enum Form {
    /// The run made it up, and no resource would have it by chance.
    Random,
    /// A number from 1 to 999,999,999.
    Serial,
    OtherInteger,
    /// Not an integer, although the schema requires a number.
    Mistyped,
    /// A string that's in a list, or that comes from the document or a response.
    LikelyName,
    OtherText,
}

/// How the ID relates to the item paths of the kinds that it may refer to.
#[derive(Clone, Copy)]
pub(crate) enum Paths {
    /// The collection's items have no path.
    Missing,
    /// No path parameter's schema allows the ID.
    RejectId,
    /// A path allows the ID, but it has no `GET` or its parents are unknown.
    Unreadable,
    Readable,
}

/// Judges a reference whose kind is known, such as `noteId`.
pub(crate) fn judge(owner: Owner, form: Form, paths: Paths) -> Verdict {
    match owner {
        Owner::OwnParent => return Safe(Reason::BelowOwn),
        Owner::SomeoneElse => return Unsafe(Reason::Existing),
        Owner::Run => return Safe(Reason::Own),
        Owner::Unknown => {}
    }
    match (form, paths) {
        (Form::Random, _) => Safe(Reason::Random),
        // An unpublished post exists even though its `GET` returns 404.
        (Form::Serial, _) => Unsafe(Reason::MayBeHidden),
        // `"note": "a"` is probably a remark, unless a note's path would accept it.
        (Form::OtherText, Paths::Missing | Paths::RejectId)
        | (Form::OtherInteger, Paths::RejectId)
        | (Form::Mistyped, _) => Safe(Reason::NotAnId),
        (_, Paths::Readable) => SafeIfAbsent,
        _ => Unsafe(Reason::Unverifiable),
    }
}

/// The evidence about a value such as `assigneeId`, which may refer to any kind or to nothing.
#[derive(Debug, Default)]
pub(crate) struct AnyKind {
    /// An existing resource of some kind has the ID.
    pub(crate) is_found: bool,
    /// An own resource of some kind has the ID.
    pub(crate) is_own: bool,
    /// It's a number from a response, or a long ID from a response or the document.
    pub(crate) was_seen: bool,
    /// It's an integer that a resource could have by chance.
    pub(crate) is_guessable_number: bool,
}

pub(crate) fn judge_any_kind(id: &AnyKind) -> Verdict {
    if id.is_found {
        return Unsafe(Reason::Existing);
    }
    // Responses also show the IDs of resources that have no path.
    if id.was_seen && !id.is_own {
        return Unsafe(Reason::Existing);
    }
    // Even if note 4 is own, user 4 may not be.
    if id.is_guessable_number {
        return SafeIfAbsent;
    }
    Safe(if id.is_own { Reason::Own } else { Reason::NotAnId })
}

#[cfg(test)]
mod tests {
    use super::{Reason::*, *};

    #[test]
    fn a_known_owner_decides() {
        for (owner, form, expected) in [
            (Owner::OwnParent, Form::LikelyName, Safe(BelowOwn)),
            (Owner::SomeoneElse, Form::Random, Unsafe(Existing)),
            (Owner::Run, Form::Serial, Safe(Own)),
        ] {
            assert_eq!(judge(owner, form, Paths::Readable), expected);
        }
    }

    #[test]
    fn otherwise_the_form_and_the_paths_decide() {
        for (form, paths, expected) in [
            (Form::Random, Paths::Readable, Safe(Random)),
            (Form::Serial, Paths::Readable, Unsafe(MayBeHidden)),
            (Form::Mistyped, Paths::Readable, Safe(NotAnId)),
            (Form::OtherText, Paths::Missing, Safe(NotAnId)),
            (Form::OtherInteger, Paths::RejectId, Safe(NotAnId)),
            (Form::OtherText, Paths::Readable, SafeIfAbsent),
            (Form::OtherText, Paths::Unreadable, Unsafe(Unverifiable)),
            (Form::OtherInteger, Paths::Missing, Unsafe(Unverifiable)),
            (Form::LikelyName, Paths::RejectId, Unsafe(Unverifiable)),
        ] {
            assert_eq!(judge(Owner::Unknown, form, paths), expected);
        }
    }

    #[test]
    fn an_own_id_may_also_exist_in_another_kind() {
        table! { judge_any_kind, AnyKind:
            { is_found: true, is_own: true } => Unsafe(Existing),
            { was_seen: true } => Unsafe(Existing),
            { is_guessable_number: true, is_own: true } => SafeIfAbsent,
            { was_seen: true, is_own: true } => Safe(Own),
            {} => Safe(NotAnId),
        }
    }
}
