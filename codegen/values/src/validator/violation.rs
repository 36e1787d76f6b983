//! Descriptions of invalid values.

use std::fmt;

use counterpart_core::formats::json_pointer::escape;

use crate::fault::{Fault, Rule};

/// The first rule that a value breaks.
///
/// As text it is a sentence without its full stop:
/// `` `/pets/0/name` must have at most 40 characters, not 41 ``.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// JSON pointer to the invalid part. Empty for the whole value.
    pub pointer: String,
    /// A predicate about this part, such as `must be a string, not null`.
    pub message: String,
}

impl Violation {
    /// A violation of the whole value.
    pub fn new(message: impl Into<String>) -> Self {
        Self { pointer: String::new(), message: message.into() }
    }

    /// Whether the check ended at a limit of the validator, so that the value may be valid
    /// nevertheless.
    pub fn is_limit(&self) -> bool {
        // Callers construct this type, so it cannot gain a field for the rule.
        *self == Fault::new(Rule::TooDeep).violation()
    }

    /// The same violation in a value that contains this one under a name or an index.
    #[must_use]
    pub fn below(self, step: &str) -> Self {
        Self { pointer: format!("/{}{}", escape(step), self.pointer), ..self }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.pointer.as_str() {
            "" => write!(f, "the body {}", self.message),
            pointer => write!(f, "`{pointer}` {}", self.message),
        }
    }
}
