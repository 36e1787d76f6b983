//! The variables that the host treats as secrets, although the module may not mark them.
//!
//! The host removes their present values from what it prints, and that is not enough for the text
//! of a plan. OpenTofu also shows the values that they replace, and it rearranges a text with JSON.

use std::collections::BTreeSet;

use counterpart_formats::json_pointer;
use counterpart_secret_names::is_secret_name;
use counterpart_tofu::Variables;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::outputs::MIN_SECRET;

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct SecretSettings {
    /// The JSON pointers of the values from `!env` and `!file`.
    references: BTreeSet<String>,
    /// Earlier values. Resources can have them until an apply has succeeded.
    replaced: BTreeSet<String>,
}

impl SecretSettings {
    pub(crate) fn new(references: BTreeSet<String>) -> Self {
        Self { references, replaced: BTreeSet::new() }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.references.is_empty() && self.replaced.is_empty()
    }

    /// Remembers those of the earlier [texts](Self::texts) that the variables no longer have.
    pub(crate) fn note_replaced(&mut self, mut earlier: BTreeSet<String>, present: &Variables) {
        self.forget_replaced();
        let present = self.texts(present);
        earlier.retain(|text| !present.contains(text));
        self.replaced = earlier;
    }

    pub(crate) fn forget_replaced(&mut self) {
        self.replaced.clear();
    }

    /// The texts that a plan must not show.
    pub(crate) fn texts(&self, variables: &Variables) -> BTreeSet<String> {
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

fn below(pointer: &str, name: &str) -> String {
    format!("{pointer}/{}", json_pointer::escape(name))
}

/// Of a text with JSON, it adds the strings inside.
fn add_all(value: &Value, texts: &mut BTreeSet<String>) {
    match value {
        Value::String(text) => match serde_json::from_str(text) {
            Ok(inner @ (Value::Array(_) | Value::Object(_))) => add_all(&inner, texts),
            _ if text.len() >= MIN_SECRET => _ = texts.insert(text.clone()),
            _ => {}
        },
        Value::Array(items) => items.iter().for_each(|item| add_all(item, texts)),
        Value::Object(properties) => {
            properties.values().for_each(|property| add_all(property, texts));
        }
        _ => {}
    }
}
