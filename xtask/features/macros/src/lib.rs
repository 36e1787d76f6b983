//! An empty crate that enables features for macros and build scripts, and none for the code that
//! they serve.
//!
//! Cargo selects the two sets of features separately. With this package next to others,
//! `cargo check` reuses the macros and C libraries of the whole workspace, and still reports a
//! feature that those others forget to enable.
