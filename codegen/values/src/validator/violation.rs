//! Descriptions of invalid values.

use std::fmt;

use counterpart_formats::json_pointer::escape;
use serde_json::Value;

/// The result of a check.
pub(super) type Checked<T = ()> = Result<T, Fault>;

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

/// A violation with its rule, for which the public type has no field.
#[derive(Debug, Clone)]
pub(crate) struct Fault {
    pub(crate) rule: Rule,
    pub(crate) violation: Violation,
}

/// The kind of rule that a value breaks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Rule {
    /// The schema allows no value at all.
    Never,
    Type,
    /// `enum`, `const`, or the tags of a union.
    Enum,
    Minimum,
    Maximum,
    MultipleOf,
    TooFew(Unit),
    TooMany(Unit),
    Format,
    Pattern,
    Unique,
    /// With the missing properties.
    Required(Box<[String]>),
    /// The value matches several alternatives of `oneOf`.
    Ambiguous,
    /// The check has ended at the limit of the validator, so the value may be valid.
    TooDeep,
    Other,
}

/// The things that a limit counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unit {
    Character,
    Item,
    /// An item that matches the schema of `contains`.
    MatchingItem,
    Property,
}

impl Unit {
    pub(super) fn noun(self) -> &'static str {
        match self {
            Self::Character => "character",
            Self::Item => "item",
            Self::MatchingItem => "matching item",
            Self::Property => "property",
        }
    }
}

impl Fault {
    pub(crate) fn new(rule: Rule, message: impl Into<String>) -> Self {
        Self { rule, violation: Violation::new(message) }
    }

    pub(super) fn not_allowed() -> Self {
        Self::new(Rule::Never, "is not allowed")
    }

    pub(super) fn too_deep() -> Self {
        Self { rule: Rule::TooDeep, violation: Violation::too_deep() }
    }

    pub(super) fn missing(names: &[&String]) -> Self {
        let rule = Rule::Required(names.iter().copied().cloned().collect());
        Self::new(rule, format!("lacks the required {}", list("property", names)))
    }

    /// See [`Violation::below`].
    pub(crate) fn below(self, step: &str) -> Self {
        Self { violation: self.violation.below(step), ..self }
    }

    /// The same fault for the name of a property.
    pub(super) fn about_name(self, name: &str) -> Self {
        let message = format!("has a property `{name}`, whose name {}", self.violation.message);
        Self::new(self.rule, message)
    }

    pub(super) fn depth(&self) -> usize {
        self.violation.pointer.matches('/').count()
    }
}

impl Violation {
    /// A violation of the whole value.
    pub fn new(message: impl Into<String>) -> Self {
        Self { pointer: String::new(), message: message.into() }
    }

    fn too_deep() -> Self {
        Self::new("is nested too deeply to be checked")
    }

    /// Whether the check ended at a limit of the validator, so that the value may be valid
    /// nevertheless.
    pub fn is_limit(&self) -> bool {
        // Callers construct this type, so it cannot gain a field. The crate uses `Rule::TooDeep`.
        *self == Self::too_deep()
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

/// `must be a string, not null`
pub(super) fn wrong_type(expected: &str, value: &Value) -> Fault {
    let found = match value {
        Value::Null => "null",
        Value::Bool(_) => "a boolean",
        Value::Number(_) => "a number",
        Value::String(_) => "a string",
        Value::Array(_) => "an array",
        Value::Object(_) => "an object",
    };
    Fault::new(Rule::Type, format!("must be {expected}, not {found}"))
}

/// `property `a``, or `properties `a`, `b``. Long lists are cut off.
pub(super) fn list(noun: &str, names: &[&String]) -> String {
    const MOST: usize = 8;
    let mut shown: Vec<String> = names.iter().take(MOST).map(|name| format!("`{name}`")).collect();
    if names.len() > MOST {
        shown.push(format!("and {} more", names.len() - MOST));
    }
    let noun = match (noun, names.len()) {
        ("", _) => String::new(),
        (noun, 1) => format!("{noun} "),
        (noun, _) => format!("{} ", plural(noun)),
    };
    noun + &shown.join(", ")
}

pub(super) fn plural(noun: &str) -> String {
    noun.strip_suffix('y').map_or_else(|| format!("{noun}s"), |stem| format!("{stem}ies"))
}
