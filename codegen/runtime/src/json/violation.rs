//! Violations of a schema and their texts.

use crate::json::error_text;
use counterpart_core::formats::json_pointer;
use std::fmt;

/// The maximum number of violations of each kind that are listed. Others are only counted.
pub(crate) const MAX_VIOLATIONS: usize = 100;
/// The maximum number of characters of a received name that messages repeat.
const MAX_ECHO: usize = 64;

/// The category of a violation, which determines the fault it's reported as.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ViolationKind {
    /// A wrong JSON type, an undeclared property, an unexpected null, or a duplicate property.
    Shape,
    /// Any other violation, including missing properties.
    Constraint,
}

/// A single validation error, with its location and a caller-facing message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// A JSON pointer to the invalid value. For a missing property, it includes the property's
    /// name.
    pub pointer: String,
    /// The error message, worded to follow the value's name, such as "must be a string".
    pub message: String,
    /// The violation's category.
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

/// All validation errors for a value, in the order they appear in the input.
#[doc(alias = "ValidationError")]
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Invalid {
    pub(crate) violations: Vec<Violation>,
    pub(crate) more_shape: usize,
    pub(crate) more_constraint: usize,
    /// Set for an item of a response stream that a tolerant client accepts.
    pub(crate) is_tolerable: bool,
}

impl Invalid {
    /// Returns the violations, up to 100 of each kind.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Returns the number of violations omitted from the list.
    pub fn more(&self) -> usize {
        self.more_shape + self.more_constraint
    }

    /// Returns only the violations of the given kind, or `None` if there aren't any.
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

    /// Returns one message per violation, followed by a count of any that were omitted.
    #[doc(alias = "messages")]
    pub fn sentences(&self) -> Vec<String> {
        let more = self.more();
        let others = (more > 0).then(|| error_text::more(more));
        self.violations.iter().map(ToString::to_string).chain(others).collect()
    }

    /// Creates an error with a single violation.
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

/// The error returned when the input isn't valid JSON.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SyntaxError {
    /// The byte offset where parsing stopped.
    pub at: usize,
    /// A description of the error.
    pub message: &'static str,
}

impl fmt::Display for SyntaxError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "is not valid JSON: {} at byte {}", self.message, self.at)
    }
}

impl std::error::Error for SyntaxError {}

/// The error returned when a body can't be decoded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DecodeError {
    /// The input isn't valid JSON.
    Syntax(SyntaxError),
    /// The input is valid JSON, but doesn't match the schema.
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
