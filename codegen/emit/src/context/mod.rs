//! What every generated module has to know about the rest of its crate.
//!
//! - [`layout`] splits the operations among files, [`module_names`] names those files, and
//!   [`features`] assigns an SDK's Cargo features to them.
//! - [`scope`] tracks one file's imports and [`patterns`], and spells the model's types in Rust.
//! - [`deprecation`] decides which items are marked `#[deprecated]`.
//! - [`outline`] records the printed traits and structs, from which the CLI writes handler stubs.

pub(crate) mod deprecation;
pub(crate) mod features;
pub(crate) mod layout;
pub(crate) mod module_names;
pub mod outline;
pub(crate) mod patterns;
pub(crate) mod scope;
