//! Violations of a schema and their texts.

use crate::json::error_text;
use counterpart_formats::json_pointer;
use std::fmt;

/// The maximum number of violations of each kind that are listed. Others are only counted.
pub(crate) const MAX_VIOLATIONS: usize = 100;
/// The maximum number of characters of a received name that messages repeat.
const MAX_ECHO: usize = 64;

/// The fault that a violation belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ViolationKind {
    /// A wrong JSON type, an undeclared property, an unexpected null, or a duplicate property.
    Shape,
    /// Any other violation, including missing properties.
    Constraint,
}

/// A violation: its position, and a message for the caller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// JSON pointer to the invalid value. For a missing property, it includes the name of the
    /// property.
    pub pointer: String,
    /// A phrase that follows the name of the value, such as "must hold from 1 to 64 characters".
    pub message: String,
    /// The fault that it belongs to.
    pub kind: ViolationKind,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &*self.pointer {
            "" => f.write_str(&self.message),
            pointer => write!(f, "{pointer} {}", self.message),
        }
    }
}

/// All violations of a value, in the order of the text.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Invalid {
    pub(crate) violations: Vec<Violation>,
    pub(crate) more_shape: usize,
    pub(crate) more_constraint: usize,
    /// Set for an item of a response stream that a tolerant client accepts.
    pub(crate) is_tolerable: bool,
}

impl Invalid {
    /// The violations, at most 100 of each kind.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// The number of violations that are not listed.
    pub fn more(&self) -> usize {
        self.more_shape + self.more_constraint
    }

    /// The violations of one kind; `None` if there are none.
    pub fn of(&self, kind: ViolationKind) -> Option<Self> {
        let violations: Vec<_> =
            self.violations.iter().filter(|violation| violation.kind == kind).cloned().collect();
        let (more_shape, more_constraint) = match kind {
            ViolationKind::Shape => (self.more_shape, 0),
            ViolationKind::Constraint => (0, self.more_constraint),
        };
        (!violations.is_empty()).then_some(Self {
            violations,
            more_shape,
            more_constraint,
            ..*self
        })
    }

    /// A sentence for each violation, and the number of those that are not listed.
    pub fn sentences(&self) -> Vec<String> {
        let more = self.more();
        let others = (more > 0).then(|| error_text::more(more));
        self.violations.iter().map(ToString::to_string).chain(others).collect()
    }

    /// A list with a single violation.
    pub fn one(pointer: &str, kind: ViolationKind, message: &str) -> Self {
        let violation =
            Violation { pointer: pointer.to_owned(), message: message.to_owned(), kind };
        Self { violations: vec![violation], ..Self::default() }
    }
}

impl fmt::Display for Invalid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentences().join("; "))
    }
}

impl std::error::Error for Invalid {}

/// The reason why bytes are not valid JSON.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SyntaxError {
    /// The position at which parsing stopped, in bytes.
    pub at: usize,
    /// The error at this position.
    pub message: &'static str,
}

impl fmt::Display for SyntaxError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "is not valid JSON: {} at byte {}", self.message, self.at)
    }
}

impl std::error::Error for SyntaxError {}

/// The reason why a body cannot be decoded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DecodeError {
    /// It is not valid JSON.
    Syntax(SyntaxError),
    /// It is JSON that violates the schema.
    Invalid(Invalid),
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Syntax(error) => error.fmt(f),
            Self::Invalid(invalid) => invalid.fmt(f),
        }
    }
}

impl std::error::Error for DecodeError {}

/// The part of a received name that messages repeat: at most 64 characters, without control
/// characters.
pub(crate) fn echo(name: &str) -> String {
    name.chars().filter(|c| !c.is_control()).take(MAX_ECHO).collect()
}

/// Escapes a name for a JSON pointer.
pub(crate) fn step(name: &str) -> String {
    format!("/{}", json_pointer::escape(&echo(name)))
}
