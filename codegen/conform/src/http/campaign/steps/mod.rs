//! The steps of a run, which choose its requests. In their order:
//!
//! - `outside` finds the base path, and tries undeclared paths and methods.
//! - `baseline` searches for the first success, and creates the resources that it needs.
//!   `renewal` gives it new names or resources if it cannot succeed twice, and `cascades` if the
//!   server has deleted its resources.
//! - `security` repeats the baseline with missing and wrong credentials.
//! - `trials` lists the variants of the baseline, `verdict` sends and judges them, and
//!   `combination` combines those that were accepted.
//!   `protos` knows what ProtoJSON leaves open.
//!   `duplicates` recognises a value that is only refused because another resource has it.
//! - `life_cycle` takes new resources through their operations up to their removal.
//! - `clean_up` removes the rest, and `damage` reads again what `existing_data` has recorded.

pub(super) mod baseline;
pub(super) mod cascades;
pub(super) mod clean_up;
pub(super) mod combination;
pub(super) mod damage;
pub(super) mod duplicates;
pub(super) mod life_cycle;
pub(super) mod outside;
pub(super) mod protos;
pub(super) mod renewal;
pub(super) mod security;
pub(super) mod trials;
pub(super) mod verdict;
