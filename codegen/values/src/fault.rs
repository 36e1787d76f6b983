//! The rule that a value breaks, as data. A [`Violation`] is its description for people.

use std::fmt;

use counterpart_core::formats::json_pointer::escape;
use counterpart_model::{Format, JsonType};
use serde_json::Value;

use crate::Violation;

/// Longer lists of names or values are cut off.
pub(crate) const LISTED: usize = 8;

/// The first rule that a value breaks.
#[derive(Debug, Clone)]
pub struct Fault {
    /// JSON pointer to the invalid part. Empty for the whole value.
    pub pointer: String,
    /// Set if not that part breaks the rule, but this name of one of its properties.
    pub property_name: Option<Box<str>>,
    /// It is in a box because each step of the validator has several results on the stack.
    pub rule: Box<Rule>,
}

/// A rule of a schema. Limits and values are JSON texts.
#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(missing_docs, reason = "most names are keywords of JSON Schema")]
pub enum Rule {
    /// The schema allows no value at all.
    Never,
    /// With the error of the parser.
    Json(String),
    Utf8,
    Type {
        expected: Vec<JsonType>,
        found: Option<JsonType>,
    },
    /// The only type is `boolean`.
    Boolean {
        found: JsonType,
    },
    /// A number has a fraction.
    Integer {
        found: String,
    },
    /// `enum` or `const`, with the first nine values.
    Enum(Vec<String>),
    /// The tags of a union.
    Tag(Vec<String>),
    Minimum(Excess),
    Maximum(Excess),
    MultipleOf(String),
    TooFew(Unit, Count),
    TooMany(Unit, Count),
    Format(Format),
    Pattern(String),
    Unique,
    UniqueBy(Vec<String>),
    /// With the missing properties.
    Required(Vec<String>),
    /// With the properties that a closed object does not have.
    Unknown(Vec<String>),
    WriteOnly,
    Not,
    /// The value matches this many alternatives of `oneOf`.
    Ambiguous(usize),
    /// The check has ended at the limit of the validator, so the value may be valid.
    TooDeep,
}

/// A number beyond a limit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Excess {
    /// The minimum or maximum.
    pub limit: String,
    /// Whether the limit itself is invalid.
    pub is_exclusive: bool,
    /// The number.
    pub found: String,
}

/// A length beyond a limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Count {
    /// The least or the greatest valid length.
    pub limit: u64,
    /// The length.
    pub found: u64,
}

/// The things that a length counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    /// Of a string.
    Character,
    /// Of an array.
    Item,
    /// An item that matches the schema of `contains`.
    MatchingItem,
    /// Of an object.
    Property,
}

impl Fault {
    /// A fault of the whole value.
    pub fn new(rule: Rule) -> Self {
        Self { pointer: String::new(), property_name: None, rule: Box::new(rule) }
    }

    /// The same fault in a value that contains this one under a name or an index.
    #[must_use]
    pub fn below(self, step: &str) -> Self {
        Self { pointer: format!("/{}{}", escape(step), self.pointer), ..self }
    }

    /// The description for people.
    pub fn violation(&self) -> Violation {
        let message = match &self.property_name {
            Some(name) => format!("has a property `{name}`, whose name {}", self.rule),
            None => self.rule.to_string(),
        };
        Violation { pointer: self.pointer.clone(), message }
    }

    pub(crate) fn wrong_type(expected: &[JsonType], value: &Value) -> Self {
        Self::new(Rule::Type { expected: expected.to_vec(), found: Some(type_of(value)) })
    }

    pub(crate) fn missing(names: &[&String]) -> Self {
        Self::new(Rule::Required(names.iter().copied().cloned().collect()))
    }

    /// The same fault for the name of a property.
    pub(crate) fn about_name(self, name: &str) -> Self {
        Self { pointer: String::new(), property_name: Some(name.into()), rule: self.rule }
    }

    pub(crate) fn depth(&self) -> usize {
        self.pointer.matches('/').count()
    }
}

/// A predicate about the invalid part, such as `must be a string, not null`.
impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Never => f.write_str("is not allowed"),
            Self::Json(error) => write!(f, "is not valid JSON: {error}"),
            Self::Utf8 => f.write_str("is not valid UTF-8"),
            Self::Type { expected, found } => {
                let expected: Vec<&str> = expected.iter().copied().map(type_name).collect();
                write!(f, "must be {}", expected.join(" or "))?;
                found.map_or(Ok(()), |found| write!(f, ", not {}", type_name(found)))
            }
            Self::Boolean { found } => {
                write!(f, "must be true or false, not {}", type_name(*found))
            }
            Self::Integer { found } => write!(f, "must be an integer, not {found}"),
            Self::Enum(values) => {
                let one = if values.len() == 1 { "" } else { "one of " };
                let shown = values.get(..LISTED).unwrap_or(values).join(", ");
                let more = if values.len() > LISTED { ", …" } else { "" };
                write!(f, "must be {one}{shown}{more}")
            }
            Self::Tag(tags) => write!(f, "must be one of {}", list(tags)),
            Self::Minimum(Excess { limit, is_exclusive, found }) => {
                let words = if *is_exclusive { "greater than" } else { "at least" };
                write!(f, "must be {words} {limit}, not {found}")
            }
            Self::Maximum(Excess { limit, is_exclusive, found }) => {
                let words = if *is_exclusive { "less than" } else { "at most" };
                write!(f, "must be {words} {limit}, not {found}")
            }
            Self::MultipleOf(factor) => write!(f, "must be a multiple of {factor}"),
            Self::TooFew(unit, Count { limit, found }) => {
                write!(f, "must have at least {limit} {}, not {found}", unit.noun(*limit))
            }
            Self::TooMany(unit, Count { limit, found }) => {
                write!(f, "must have at most {limit} {}, not {found}", unit.noun(*limit))
            }
            Self::Format(format) => f.write_str(format.message()),
            Self::Pattern(pattern) => write!(f, "must match the pattern `{pattern}`"),
            Self::Unique => f.write_str("must not contain duplicate items"),
            Self::UniqueBy(names) => {
                write!(f, "must not contain two items with the same {}", list(names))
            }
            Self::Required(names) => write!(f, "is missing required {}", properties(names)),
            Self::Unknown(names) => write!(f, "has unknown {}", properties(names)),
            Self::WriteOnly => f.write_str("is `writeOnly` and must not appear in a response"),
            Self::Not => f.write_str("must not match the `not` schema"),
            Self::Ambiguous(count) => {
                write!(f, "must match exactly one `oneOf` variant, but matches {count}")
            }
            Self::TooDeep => f.write_str("is too deeply nested to validate"),
        }
    }
}

impl Unit {
    fn noun(self, count: u64) -> &'static str {
        let (one, several) = match self {
            Self::Character => ("character", "characters"),
            Self::Item => ("item", "items"),
            Self::MatchingItem => ("matching item", "matching items"),
            Self::Property => ("property", "properties"),
        };
        if count == 1 { one } else { several }
    }
}

/// Integers count as numbers.
pub(crate) fn type_of(value: &Value) -> JsonType {
    match value {
        Value::Null => JsonType::Null,
        Value::Bool(_) => JsonType::Boolean,
        Value::Number(_) => JsonType::Number,
        Value::String(_) => JsonType::String,
        Value::Array(_) => JsonType::Array,
        Value::Object(_) => JsonType::Object,
    }
}

fn type_name(ty: JsonType) -> &'static str {
    match ty {
        JsonType::Null => "null",
        JsonType::Boolean => "a boolean",
        JsonType::Integer => "an integer",
        JsonType::Number => "a number",
        JsonType::String => "a string",
        JsonType::Array => "an array",
        JsonType::Object => "an object",
    }
}

/// ``property `a` ``, or ``properties `a`, `b` ``
fn properties(names: &[String]) -> String {
    format!("{} {}", Unit::Property.noun(names.len() as u64), list(names))
}

fn list(names: &[String]) -> String {
    let mut shown: Vec<String> =
        names.iter().take(LISTED).map(|name| format!("`{name}`")).collect();
    if names.len() > LISTED {
        shown.push(format!("and {} more", names.len() - LISTED));
    }
    shown.join(", ")
}
