//! Removes sensitive values from text. Providers and `validation` blocks can quote them in errors.

use std::collections::BTreeSet;
use std::fmt;

use counterpart_core::redaction::{redact, secret_forms};
use serde_json::Value;

use crate::state::{Outputs, State};

/// The length in bytes from which a string is unlikely to appear in unrelated text.
pub(crate) const DISTINCTIVE_LENGTH: usize = 6;

#[derive(Clone, Default)]
pub(crate) struct Secrets {
    /// Each secret, verbatim and JSON-escaped. Fingerprints depend on this set through
    /// [`Self::mask`], so adding another form would make saved plans stale.
    values: BTreeSet<String>,
    /// The forms that are hidden in messages.
    forms: BTreeSet<String>,
}

impl Secrets {
    /// Adds each string and number in a value.
    pub(crate) fn add(&mut self, value: &Value) {
        match value {
            Value::String(text) if !text.is_empty() => {
                let quoted = value.to_string();
                self.insert(text);
                self.insert(&quoted[1..quoted.len() - 1]);
            }
            Value::Number(number) => self.insert(&number.to_string()),
            Value::Array(items) => items.iter().for_each(|item| self.add(item)),
            Value::Object(properties) => {
                properties.values().for_each(|property| self.add(property));
            }
            Value::String(_) | Value::Bool(_) | Value::Null => {}
        }
    }

    pub(crate) fn add_outputs(&mut self, outputs: &Outputs) {
        outputs
            .values()
            .filter(|output| output.sensitive)
            .for_each(|output| self.add(&output.value));
    }

    pub(crate) fn add_state(&mut self, state: &State) {
        self.add_outputs(state.outputs());
        state.sensitive_attributes.iter().for_each(|value| self.add(value));
    }

    /// Replaces each string and number that is a secret by `null`.
    pub(crate) fn mask(&self, value: &Value) -> Value {
        match value {
            Value::String(text) if self.values.contains(text) => Value::Null,
            Value::Number(number) if self.values.contains(&number.to_string()) => Value::Null,
            Value::Array(items) => items.iter().map(|item| self.mask(item)).collect(),
            Value::Object(properties) => {
                properties.iter().map(|(name, item)| (name.clone(), self.mask(item))).collect()
            }
            _ => value.clone(),
        }
    }

    pub(crate) fn texts(&self) -> impl Iterator<Item = &str> {
        self.values.iter().map(String::as_str)
    }

    pub(crate) fn redact(&self, text: &str) -> String {
        redact(text, &self.forms, "(sensitive)")
    }

    fn insert(&mut self, secret: &str) {
        if self.values.insert(secret.to_owned()) {
            self.forms.extend(secret_forms(secret, DISTINCTIVE_LENGTH));
        }
    }
}

/// The array or object in a text with JSON. OpenTofu prints the strings in it one by one.
pub(crate) fn json_structure(text: &str) -> Option<Value> {
    serde_json::from_str(text).ok().filter(|value: &Value| value.is_array() || value.is_object())
}

impl fmt::Debug for Secrets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Secrets").finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::Secrets;
    use crate::plan_text::for_review;

    #[test]
    fn parts_of_secrets_are_hidden() {
        let mut secrets = Secrets::default();
        secrets.add(&json!(["{\n\"key\": \"blue-otter-42\", \"pin\": 7\n}", "xy"]));

        assert_eq!(secrets.redact("{7} blue-otter-42 xy"), "{7} (sensitive) (sensitive)");
        assert_eq!(for_review("  a7 = { 7, 77 }", &secrets), "  a7 = { (sensitive), 77 }");
    }
}
