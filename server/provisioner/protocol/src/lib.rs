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

use serde_json::Value;

pub use decoding::{Decoded, decode};
pub use provisioner_extensions::types;

/// The JSON name of [`types::InspectedSettings::x_damage`], to tell it apart from real settings.
pub const DAMAGE: &str = "x-damage";

/// Whether a present value agrees with the one that was sent: `20.0` with `20`, and objects in the
/// members that were sent and could be read.
pub fn is_same(sent: &Value, actual: &Value) -> bool {
    match (sent, actual) {
        (Value::Number(sent), Value::Number(actual)) => {
            sent == actual || sent.as_f64() == actual.as_f64()
        }
        (Value::Array(sent), Value::Array(actual)) => {
            sent.len() == actual.len()
                && sent.iter().zip(actual).all(|(sent, actual)| is_same(sent, actual))
        }
        (Value::Object(sent), Value::Object(actual)) => sent
            .iter()
            .all(|(name, sent)| actual.get(name).is_none_or(|actual| is_same(sent, actual))),
        _ => sent == actual,
    }
}
