//! Validation rules of messages: those of protovalidate, and `google.api.field_behavior`.

use std::collections::BTreeMap;
use std::fmt;

use super::{Message, Scalar};

/// The rules of a contract.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Rules {
    /// By full name, each message that has something to check, directly or in the messages that it
    /// contains.
    pub messages: BTreeMap<String, MessageRules>,
    /// Those of these messages whose types are in other crates, so that the contract does not have
    /// them.
    pub extern_messages: Vec<Message>,
    /// CEL expressions by the full name of their message or field. They are compared between
    /// versions, also if they are not enforced.
    pub expressions: BTreeMap<String, Vec<String>>,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub struct MessageRules {
    /// By index into the fields of the message.
    pub fields: BTreeMap<usize, FieldRules>,
    /// By index into the `oneof`s of the message.
    pub required_oneofs: BTreeMap<usize, Requirement>,
    pub exclusive: Vec<ExclusiveFields>,
    pub expressions: Vec<Expression>,
}

impl MessageRules {
    /// Returns the CEL rules of the message and of its fields.
    pub fn all_expressions(&self) -> impl Iterator<Item = &Expression> {
        let values = self.fields.values().flat_map(|one| [&one.value, &one.keys, &one.elements]);
        self.expressions.iter().chain(values.flat_map(|rules| &rules.expressions))
    }
}

/// `(buf.validate.message).oneof`: at most one of the fields is set.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExclusiveFields {
    /// Indexes into the fields of the message.
    pub fields: Vec<usize>,
    /// One of them must be set.
    pub required: bool,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub struct FieldRules {
    /// The field is a `group` of proto2, which violations tell apart from a message.
    pub is_group: bool,
    pub required: Option<Requirement>,
    /// For the value as a whole. They do not apply to an unset field with presence.
    pub value: ValueRules,
    /// For each key of a map.
    pub keys: ValueRules,
    /// For each item of a list or value of a map.
    pub elements: ValueRules,
}

/// The part of a server that checks the requests of a method.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Validation {
    /// Generated code, before it calls the handler.
    Server,
    /// The handler, which also receives invalid requests.
    Handler,
}

/// When a field must be set.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Requirement {
    /// protovalidate's `required`.
    Always,
    /// `field_behavior = REQUIRED`.
    UnlessPartial,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub struct ValueRules {
    /// Nothing is checked if the value is zero or empty.
    pub skip_zero: bool,
    pub rules: Vec<Rule>,
    pub expressions: Vec<Expression>,
    /// The value is a message with rules.
    pub nested: Option<Nested>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Nested {
    Whole,
    /// Fields with [`Requirement::UnlessPartial`] can be absent, at any depth.
    Partial,
}

/// A standard rule, such as `string.min_len = 3`.
#[derive(Debug, Clone, PartialEq)]
pub struct Rule {
    pub group: RuleGroup,
    /// As in `validate.proto`, except that two bounds are one rule (`gte_lt`), and that each choice
    /// of `well_known_regex` and `strict` has a name (`header_name`, `loose_header_name`).
    pub name: &'static str,
    /// None for a rule such as `email`, and two for two bounds.
    pub arguments: Vec<Literal>,
}

/// A rule in CEL that is enforced.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Expression {
    pub origin: ExpressionOrigin,
    pub id: String,
    /// For the result `false`. It can be empty.
    pub message: String,
    pub source: String,
}

/// The option that specifies a rule in CEL.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ExpressionOrigin {
    /// `cel`, with the index in that list.
    Cel(usize),
    /// `cel_expression`, with the index in that list.
    CelExpression(usize),
    Predefined {
        group: RuleGroup,
        /// Its full name.
        extension: String,
        /// The encoded rules of the group, which contain the value of the extension.
        rules: Vec<u8>,
    },
}

/// The type that a rule is for. Wrappers such as `StringValue` have the rules of their scalar.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RuleGroup {
    Scalar(Scalar),
    Enum,
    Repeated,
    Map,
    Any,
    Duration,
    Timestamp,
    FieldMask,
}

#[derive(Debug, Clone, PartialEq)]
pub enum Literal {
    Bool(bool),
    Integer(i128),
    Float(f32),
    Double(f64),
    Text(String),
    Bytes(Vec<u8>),
    Duration {
        seconds: i64,
        nanos: i32,
    },
    Timestamp {
        seconds: i64,
        nanos: i32,
    },
    /// A regular expression in the syntax of RE2, and in that of the crate `regex`.
    Pattern {
        original: String,
        translated: String,
    },
    List(Vec<Literal>),
}

/// The value for messages. A pattern is in backticks, or in quotes with the flag `#`.
impl fmt::Display for Literal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Bool(value) => write!(f, "{value}"),
            Self::Integer(value) => write!(f, "{value}"),
            Self::Float(value) => write!(f, "{value}"),
            Self::Double(value) => write!(f, "{value}"),
            Self::Text(text) => write!(f, "{text:?}"),
            Self::Bytes(bytes) => write!(f, "\"{}\"", bytes.escape_ascii()),
            Self::Duration { seconds, nanos: 0 } | Self::Timestamp { seconds, nanos: 0 } => {
                write!(f, "{seconds} s")
            }
            Self::Duration { seconds, nanos } | Self::Timestamp { seconds, nanos } => {
                write!(f, "{seconds} s {nanos} ns")
            }
            Self::Pattern { original, translated: _ } if f.alternate() => {
                write!(f, "\"{original}\"")
            }
            Self::Pattern { original, translated: _ } => write!(f, "`{original}`"),
            Self::List(items) => {
                write!(f, "[{}]", items.iter().map(Self::to_string).collect::<Vec<_>>().join(", "))
            }
        }
    }
}

impl RuleGroup {
    /// The field of `buf.validate.FieldRules`.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Scalar(scalar) => scalar.word(),
            Self::Enum => "enum",
            Self::Repeated => "repeated",
            Self::Map => "map",
            Self::Any => "any",
            Self::Duration => "duration",
            Self::Timestamp => "timestamp",
            Self::FieldMask => "field_mask",
        }
    }
}

impl Rules {
    /// Whether a rule in CEL is enforced.
    pub fn use_cel(&self) -> bool {
        self.messages.values().any(|message| message.all_expressions().next().is_some())
    }
}

impl MessageRules {
    pub fn is_empty(&self) -> bool {
        self.fields.values().all(FieldRules::is_empty)
            && self.required_oneofs.is_empty()
            && self.exclusive.is_empty()
            && self.expressions.is_empty()
    }
}

impl FieldRules {
    pub fn is_empty(&self) -> bool {
        self.required.is_none() && !self.checks_value()
    }

    /// Whether anything but the presence of the field is checked.
    pub fn checks_value(&self) -> bool {
        !(self.value.is_empty() && self.keys.is_empty() && self.elements.is_empty())
    }
}

impl ValueRules {
    pub fn is_empty(&self) -> bool {
        self.rules.is_empty() && self.expressions.is_empty() && self.nested.is_none()
    }
}
