//! Reads and writes the provisioner API's extensions, for the starter, the control plane and the
//! conformance kit.
//!
//! The JSON [`types`] are generated from the `provisioner-extensions` contract, and [`decode`]
//! reads them. The other modules handle the forms that travel as text.
//!
//! **This crate is internal, and may change in any release.** Its dependents pin it with `=`, and
//! keep its types out of their public APIs.

#![warn(missing_docs)]

mod decoding;
pub mod fingerprint;
pub mod inspection_limit;
pub mod sensitive;
#[cfg(test)]
mod tests;

pub use decoding::{Decoded, decode};
pub use provisioner_extensions::types;

/// The JSON name of [`types::InspectedSettings::x_damage`], to tell it apart from real settings.
pub const DAMAGE: &str = "x-damage";
