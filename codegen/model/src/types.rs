//! Types of properties, items, parameters and contents.

use std::fmt;

use crate::{Format, Literal, OwnType, TypeId};
use counterpart_core::formats::decimal::Decimal;

/// The type of a value.
///
/// `{ type: array, items: { type: [string, 'null'], format: uuid } }` is an `Array` of `Nullable`
/// `Text`. Schemas that need an item of generated code, such as objects, are a
/// [`Definition`](crate::Definition), and a type refers to it.
#[derive(Debug, Clone, PartialEq)]
pub enum Type {
    /// Any JSON value. It is kept as text.
    Json,
    Null,
    Boolean,
    Integer(Integer),
    Number(Number),
    Text(Text),
    /// The only possible value.
    Literal(Literal),
    Array(Box<Array>),
    /// An array with a type for each position.
    Tuple(Box<Tuple>),
    /// An object whose properties all have the same type.
    Map(Box<Map>),
    Named(TypeId),
    /// Like `Named`, in a `Box`, because the definition contains itself or is large.
    Boxed(TypeId),
    Nullable(Box<Type>),
    /// The cursor of a page.
    Cursor(Box<CursorType>),
}

impl Type {
    /// The id of the definition that the type refers to directly.
    pub fn definition_id(&self) -> Option<TypeId> {
        if let Self::Named(id) | Self::Boxed(id) = self { Some(*id) } else { None }
    }

    /// The type that the user chose for a string or a number.
    pub fn own(&self) -> Option<&OwnType> {
        match self {
            Self::Integer(Integer { own, .. })
            | Self::Number(Number { own, .. })
            | Self::Text(Text { own, .. }) => own.as_deref(),
            _ => None,
        }
    }

    /// The place for such a type; `None` unless this is a string or a number.
    pub fn own_mut(&mut self) -> Option<&mut Option<Box<OwnType>>> {
        match self {
            Self::Integer(Integer { own, .. })
            | Self::Number(Number { own, .. })
            | Self::Text(Text { own, .. }) => Some(own),
            _ => None,
        }
    }
}

/// The cursor of a page: a string for clients, and a position for the server's handler.
#[derive(Debug, Clone, PartialEq)]
pub struct CursorType {
    pub position: Type,
    pub text: Text,
}

/// The Rust type of an integer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IntegerRepr {
    /// `format: int32`
    I32,
    /// `format: int64`, or no format
    I64,
    /// `format: uint32`; for progenitor, also `int32` with a minimum of at least 0
    U32,
    /// `format: uint64`, or a limit beyond `i64`; for progenitor, also `int64` with a
    /// minimum of at least 0
    U64,
}

impl IntegerRepr {
    /// The smallest and the largest value of the type.
    pub fn range(self) -> (i128, i128) {
        match self {
            Self::I32 => (i32::MIN.into(), i32::MAX.into()),
            Self::I64 => (i64::MIN.into(), i64::MAX.into()),
            Self::U32 => (0, u32::MAX.into()),
            Self::U64 => (0, u64::MAX.into()),
        }
    }
}

/// An integer with its limits. Both limits are inclusive and within the range of `repr`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Integer {
    pub repr: IntegerRepr,
    pub minimum: i128,
    pub maximum: i128,
    pub multiple_of: Option<u64>,
    /// True if the number is also read from a string, such as `"4"`.
    pub quoted: bool,
    /// The type that the user chose.
    pub own: Option<Box<OwnType>>,
}

/// A limit of a number.
#[derive(Clone, PartialEq)]
pub struct Bound {
    /// The nearest finite `f64`.
    pub value: f64,
    pub exclusive: bool,
    /// As in the document, if it has more than the 15 digits that `value` is sure to keep.
    pub digits: Option<String>,
}

impl Bound {
    pub fn new(value: f64, exclusive: bool) -> Self {
        Self { value, exclusive, digits: None }
    }

    /// Reads a JSON number.
    pub fn parse(text: &str, exclusive: bool) -> Self {
        let nearest: f64 = text.parse().unwrap_or_default();
        let is_long = nearest.is_finite()
            && Decimal::parse(&format!("{nearest:.14e}")) != Decimal::parse(text);
        let digits = is_long.then(|| text.to_owned());
        Self { value: nearest.clamp(f64::MIN, f64::MAX), exclusive, digits }
    }

    /// Returns the limit as a JSON number, with all its digits.
    pub fn to_json(&self) -> String {
        match &self.digits {
            Some(digits) => digits.clone(),
            None if self.value.abs() < 1e15 => self.value.to_string(),
            None => format!("{:e}", self.value),
        }
    }
}

/// Omits `digits` unless it's set, which is rare.
impl fmt::Debug for Bound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut output = f.debug_struct("Bound");
        output.field("value", &self.value).field("exclusive", &self.exclusive);
        if let Some(digits) = &self.digits {
            output.field("digits", digits);
        }
        output.finish()
    }
}

/// A number with its limits.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Number {
    /// `format: float`
    pub is_float: bool,
    /// True if such a number is read as an `f32`, which would change most decimal fractions.
    pub single: bool,
    pub minimum: Option<Bound>,
    pub maximum: Option<Bound>,
    /// As in the document, since `0.1` has no exact `f64`.
    pub multiple_of: Option<String>,
    /// True if the number is also read from a string, such as `"0.5"`.
    pub quoted: bool,
    /// The type that the user chose.
    pub own: Option<Box<OwnType>>,
}

impl Number {
    /// True if a limit has more digits than an `f64` is sure to keep.
    pub fn has_long_limit(&self) -> bool {
        self.minimum.iter().chain(&self.maximum).any(|limit| limit.digits.is_some())
    }
}

/// A regular expression.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Pattern {
    /// As in the document, in the syntax of ECMA-262.
    pub ecma: String,
    /// Translated for the crate `regex`, which matches in linear time.
    pub rust: String,
}

/// A string with its limits.
///
/// With some formats the Rust type is not `String`: `format: uuid` gives `Uuid`. Length and pattern
/// are checked nevertheless.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Text {
    pub format: Option<Format>,
    /// In Unicode code points.
    pub min_length: Option<u64>,
    /// In Unicode code points.
    pub max_length: Option<u64>,
    /// All of them have to match.
    pub patterns: Vec<Pattern>,
    /// White space at both ends is removed before the string is checked.
    pub trim: bool,
    /// The value is never logged, and hidden in `Debug` output.
    pub secret: bool,
    /// The type that the user chose.
    pub own: Option<Box<OwnType>>,
}

impl Text {
    /// True if every string is valid.
    pub fn is_plain(&self) -> bool {
        *self == Self::default()
    }

    pub fn is_string(&self) -> bool {
        self.own.is_none() && !self.format.is_some_and(has_own_type)
    }
}

pub fn has_own_type(format: Format) -> bool {
    match format {
        Format::Uuid
        | Format::DateTime
        | Format::Date
        | Format::Time
        | Format::Duration
        | Format::Uri
        | Format::Ipv4
        | Format::Ipv6
        | Format::Base64 => true,
        Format::Email
        | Format::IdnEmail
        | Format::Hostname
        | Format::UriReference
        | Format::Iri
        | Format::IriReference
        | Format::UriTemplate
        | Format::JsonPointer
        | Format::RelativeJsonPointer
        | Format::Regex => false,
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct Array {
    pub items: Type,
    pub min_items: Option<u64>,
    pub max_items: Option<u64>,
    pub unique: bool,
    /// `x-counterpart: { unique-by: [...] }`: no two items are equal in all of these properties.
    pub unique_by: Vec<String>,
}

/// An array with a type for each position, from `prefixItems`.
#[derive(Debug, Clone, PartialEq)]
pub struct Tuple {
    pub prefix: Vec<Type>,
    /// The number of items that have to be present.
    pub required: usize,
    /// The type of all further items. `None` means that there may be none.
    pub rest: Option<Type>,
    /// Counts all items.
    pub max_items: Option<u64>,
}

/// An object whose properties all have the same type, from `additionalProperties` without
/// `properties`.
#[derive(Debug, Clone, PartialEq)]
pub struct Map {
    pub values: Type,
    /// Limits of the property names.
    pub keys: Option<Text>,
    pub min_members: Option<u64>,
    pub max_members: Option<u64>,
}
