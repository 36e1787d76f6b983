//! The rules that a control plane has to follow, against a provisioner that responds as each test
//! wants.
//!
//! A test that begins with `c_10` checks the rule C-10. The clock is virtual, so that 30 minutes
//! pass at once.

#![expect(clippy::unwrap_used, clippy::panic, reason = "a test fails by a panic")]

mod answers;
mod extensions;
mod files;
mod fingerprints;
mod inspection;
mod masking;
mod order;
mod polling;
mod removals;
mod requests;
mod resuming;
mod scene;
mod unchanged_outputs;
