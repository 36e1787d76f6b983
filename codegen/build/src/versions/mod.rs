//! A contract's versions: publishing them, and comparing two of them.
//!
//! `directory.rs` finds the published versions, `history.rs` compares the contract with them, and
//! `publish.rs` adds one. `replace.rs` overwrites a contract's only version. `snapshot.rs` stores a
//! version that has several files. `diff.rs` compares any two versions, and `version_step.rs` checks
//! that their numbers reflect the changes.

pub(crate) mod diff;
pub(crate) mod directory;
pub(crate) mod history;
pub(crate) mod publish;
pub(crate) mod replace;
pub(crate) mod snapshot;
pub(crate) mod version_step;
