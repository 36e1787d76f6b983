//! What the requests of a run have contained. A server that repeats it says nothing about its own
//! data, and many of those values are invalid on purpose.

use std::collections::{HashMap, HashSet};

use serde_json::Value;

use crate::hash::hash;

/// The hashes of the values, by the name of their parameter or closest property.
#[derive(Debug, Default)]
pub(super) struct SentValues(HashMap<String, HashSet<u64>>);

impl SentValues {
    pub(super) fn note(&mut self, name: &str, value: &Value) {
        self.0.entry(name.to_owned()).or_default().insert(hash(value));
        match value {
            Value::Array(items) => items.iter().for_each(|item| self.note(name, item)),
            Value::Object(members) => members.iter().for_each(|(name, one)| self.note(name, one)),
            _ => {}
        }
    }

    pub(super) fn has_name(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    pub(super) fn has_value(&self, name: &str, value: &Value) -> bool {
        self.0.get(name).is_some_and(|values| values.contains(&hash(value)))
    }
}
