//! The last steps of a run: completing the generated `Cargo.toml`, and writing the files.
//!
//! `dependencies.rs` and `package.rs` edit the manifest through `manifest_text.rs`, and
//! `publishing_notes.rs` says what a registry still needs. `reserved_names.rs` renames the files
//! that Windows can't store. `write.rs` writes everything, and only replaces or deletes the files
//! that `generated_files.rs` recognizes.

pub(crate) mod dependencies;
pub(crate) mod generated_files;
pub(crate) mod manifest_text;
pub(crate) mod package;
mod publishing_notes;
pub(crate) mod reserved_names;
pub mod write;
