//! Compares versions of a contract, and finds out which versions an implementation may still name.
//!
//! An implementation states the version that it was written for. It keeps compiling as long as
//! nothing has changed that its operations use, so a false difference breaks a build for nothing,
//! and a missed one lets a server break the contract silently.
//!
//! 1. `meaning` turns both contracts into one `graph`, in which only what has a meaning is left.
//!    `maxLength: 60` is there; where the schema is written down, its description and its name in
//!    Rust are not.
//! 2. `compare` walks through both versions of an operation side by side and makes a `note` of each
//!    difference.
//! 3. `diff` collects the differences with the operations that they reach.
//! 4. `versions` decides per trait, and for clients, which published versions are still accepted.
//!
//! [`judge`] gives each note about an OpenAPI document a verdict.

mod classes;
mod compare;
mod data;
mod diff;
mod graph;
mod inclusion;
pub mod judge;
mod labels;
mod meaning;
mod note;
pub mod outline;
mod place;
mod topic;
mod versions;
mod words;

pub use diff::{Affected, Change};
pub use versions::{ServiceEvolution, Versioned, check_version, evolution, sentences};
