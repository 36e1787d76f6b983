//! Decodes the protocol extensions in a provisioner's response.
//!
//! The contract doesn't describe them, so the generated client hasn't validated them. They all
//! follow one rule: `null` counts as absent, and a malformed value is ignored with a warning.

use serde::de::DeserializeOwned;
use serde_json::Value;

/// The expected type of most extension values, as warnings word it.
pub(crate) const STRINGS: &str = "a list of strings";

/// The malformed values that were found while decoding.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Malformed(Vec<Mismatch>);

/// A malformed value. The value itself isn't kept, since it could contain a secret.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Mismatch {
    path: &'static str,
    expected: &'static str,
}

impl Malformed {
    /// Decodes the value at a dotted path such as `x-details.losses`, or records that it's
    /// malformed. One bad item makes a whole list malformed.
    pub(crate) fn decode<T: DeserializeOwned>(
        &mut self,
        object: &Value,
        path: &'static str,
        expected: &'static str,
    ) -> Option<T> {
        let value = path.split('.').fold(object, |parent, name| &parent[name]);
        if value.is_null() {
            return None;
        }

        let decoded = T::deserialize(value).ok();
        if decoded.is_none() {
            self.0.push(Mismatch { path, expected });
        }
        decoded
    }

    /// Returns whether the value at this path, or the object that should contain it, is malformed.
    pub(crate) fn contains(&self, path: &str) -> bool {
        let parent = path.split_once('.').map(|(parent, _)| parent);
        self.0.iter().any(|mismatch| mismatch.path == path || Some(mismatch.path) == parent)
    }

    pub(crate) fn warnings(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|Mismatch { path, expected }| {
            format!("the provisioner sent a malformed `{path}`: expected {expected}")
        })
    }
}
