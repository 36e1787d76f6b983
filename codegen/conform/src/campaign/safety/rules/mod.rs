//! The safety decisions, as pure functions of evidence. In each, the first rule that applies wins.

#![expect(clippy::struct_excessive_bools, reason = "the observations are independent")]

pub(super) mod item;
pub(crate) mod key;
pub(super) mod path;
pub(super) mod reference;
pub(super) mod scope;

/// Whether a write may use an ID.
#[derive(Debug, PartialEq)]
pub(super) enum Verdict {
    Safe(Reason),
    Unsafe(Reason),
    /// The caller must look the ID up, and may only use it if nothing is there.
    SafeIfAbsent,
}

#[derive(Debug, PartialEq)]
pub(super) enum Reason {
    NamedByUser,
    Own,
    BelowOwn,
    Random,
    NotAnId,
    Existing,
    BelowExisting,
    Example,
    MayBeHidden,
    /// No lookup can show that the ID is unused.
    Unverifiable,
}
