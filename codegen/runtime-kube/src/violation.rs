//! The ways in which an object differs from its schema.

use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::ops::Deref;

use serde_json::Value;

/// Describes a value that the API server would reject. The value itself is never included, since it
/// could be a secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    path: String,
    message: String,
    fingerprint: u64,
    stops_writing: bool,
}

/// A step from a value to a part of it.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Step<'v> {
    Property(&'v str),
    Item(usize),
}

impl Violation {
    pub(crate) fn new(steps: &[Step<'_>], message: String, value: &Value) -> Self {
        let mut path = String::new();
        let mut hasher = DefaultHasher::new();
        for step in steps {
            match step {
                Step::Property(name) => {
                    path.push_str(if path.is_empty() { "" } else { "." });
                    path.push_str(name);
                    name.hash(&mut hasher);
                }
                Step::Item(index) => path.push_str(&format!("[{index}]")),
            }
        }
        message.hash(&mut hasher);
        if !value.is_object() && !value.is_array() {
            value.to_string().hash(&mut hasher);
        }
        Self { path, message, fingerprint: hasher.finish(), stops_writing: true }
    }

    /// Otherwise only `validate` reports it.
    pub(crate) fn stop_writing_if(self, stops_writing: bool) -> Self {
        Self { stops_writing, ..self }
    }

    pub(crate) fn stops_writing(&self) -> bool {
        self.stops_writing
    }

    /// Returns the field path in the API server's notation, such as `spec.rules[0].host`. It's
    /// empty for the object itself.
    pub fn path(&self) -> &str {
        &self.path
    }

    /// Returns the error message without the path, such as `must have at most 63 characters`.
    pub fn message(&self) -> &str {
        &self.message
    }

    /// Stays the same if an item moves within its list, or if something changes next to the
    /// offending value.
    pub(crate) fn fingerprint(&self) -> u64 {
        self.fingerprint
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.path.as_str() {
            "" => write!(f, "the object {}", self.message),
            path => write!(f, "`{path}` {}", self.message),
        }
    }
}

/// A non-empty list of all validation errors for an object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violations(Vec<Violation>);

impl Violations {
    pub(crate) fn of(all: Vec<Violation>) -> Result<(), Self> {
        if all.is_empty() { Ok(()) } else { Err(Self(all)) }
    }
}

impl Deref for Violations {
    type Target = [Violation];

    fn deref(&self) -> &[Violation] {
        &self.0
    }
}

impl fmt::Display for Violations {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))
    }
}

impl std::error::Error for Violations {}
