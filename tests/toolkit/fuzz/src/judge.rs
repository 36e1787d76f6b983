//! Tells which schemas a value satisfies, by the `jsonschema` crate. The generators use it where
//! they cannot know.

use std::collections::HashMap;
use std::fmt;

use serde_json::{Value, json};

use crate::{Document, Oracle};

/// Compiled validators for the schemas of one document.
#[derive(Default)]
pub struct Judge(HashMap<String, Oracle>);

impl fmt::Debug for Judge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.0.keys()).finish()
    }
}

impl Judge {
    /// Whether a value satisfies all these schemas.
    pub fn holds(&mut self, document: &Document, schemas: &[&Value], value: &Value) -> bool {
        let all = json!({ "allOf": schemas });
        self.0.entry(all.to_string()).or_insert_with(|| Oracle::of(document, all)).holds(value)
    }
}
