//! The variables that are treated as secrets, although the module may not mark them.
//!
//! To remove their present values from the text of a plan is not enough. OpenTofu also shows the
//! values that they replace, and it rearranges a text with JSON.

use std::collections::BTreeSet;
use std::fmt;

use counterpart_core::formats::json_pointer;
use counterpart_secret_names::{MIN_SECRET, is_secret_name};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::Variables;
use crate::secrets::json_structure;

/// Finds the texts for [`describe`](crate::Workspace::describe): private keys, and the values
/// with the name of a secret or from a reference.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct SecretSettings {
    /// The JSON pointers of the values from `!env` and `!file`.
    references: BTreeSet<String>,
    /// Earlier values. Resources can have them until an apply has succeeded.
    replaced: BTreeSet<String>,
}

impl SecretSettings {
    /// `references` are JSON pointers such as `/variables/admin`, of values that are secrets
    /// whatever their name.
    #[must_use]
    pub fn new(references: BTreeSet<String>) -> Self {
        Self { references, replaced: BTreeSet::new() }
    }

    /// Returns true if there is nothing to store.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.references.is_empty() && self.replaced.is_empty()
    }

    /// Remembers those of the earlier [texts](Self::texts) that the variables no longer have.
    pub fn note_replaced(&mut self, mut earlier: BTreeSet<String>, present: &Variables) {
        self.forget_replaced();
        let present = self.texts(present);
        earlier.retain(|text| !present.contains(text));
        self.replaced = earlier;
    }

    /// Call it once an apply has succeeded.
    pub fn forget_replaced(&mut self) {
        self.replaced.clear();
    }

    /// The texts that a plan must not show.
    #[must_use]
    pub fn texts(&self, variables: &Variables) -> BTreeSet<String> {
        let mut texts = self.replaced.clone();
        for (name, value) in variables {
            self.search(&below("/variables", name), value, &mut texts);
        }
        texts
    }

    fn search(&self, pointer: &str, value: &Value, texts: &mut BTreeSet<String>) {
        if self.references.contains(pointer) || is_secret_name(pointer) {
            return add_all(value, texts);
        }
        match value {
            Value::String(text) if text.contains("PRIVATE KEY-----") => add_all(value, texts),
            Value::Array(items) => {
                for (index, item) in items.iter().enumerate() {
                    self.search(&format!("{pointer}/{index}"), item, texts);
                }
            }
            Value::Object(properties) => {
                for (name, property) in properties {
                    self.search(&below(pointer, name), property, texts);
                }
            }
            _ => {}
        }
    }
}

/// Shows no values.
impl fmt::Debug for SecretSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SecretSettings").finish_non_exhaustive()
    }
}

fn below(pointer: &str, name: &str) -> String {
    format!("{pointer}/{}", json_pointer::escape(name))
}

/// Of a text with JSON, it adds the strings inside.
fn add_all(value: &Value, texts: &mut BTreeSet<String>) {
    match value {
        Value::String(text) => match json_structure(text) {
            Some(inner) => add_all(&inner, texts),
            None if text.len() >= MIN_SECRET => _ = texts.insert(text.clone()),
            None => {}
        },
        Value::Array(items) => items.iter().for_each(|item| add_all(item, texts)),
        Value::Object(properties) => {
            properties.values().for_each(|property| add_all(property, texts));
        }
        _ => {}
    }
}
