//! The policies that `x-counterpart` adds to an operation.
//!
//! `policy.rs` has the rules as generated code states them. `audit.rs` and `record.rs` have audit
//! entries and events, and `cursor_keys.rs` seals cursors.

pub(super) mod audit;
#[cfg(feature = "cursors")]
pub(super) mod cursor_keys;
pub(super) mod policy;
pub(super) mod record;
