//! The decisions that make a resource the run's own, as pure functions of evidence.
//!
//! In each function, the first rule that applies wins.

#![expect(clippy::struct_excessive_bools, reason = "the observations are independent")]

pub(super) mod claim;
pub(super) mod proof;
pub(super) mod rename;
