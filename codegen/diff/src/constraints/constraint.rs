//! One keyword with its value.

use std::collections::HashSet;
use std::sync::Arc;

use counterpart_core::formats::decimal::Decimal;
use counterpart_model::{Format, Literal};

use super::{Expression, JsonTypes, Keyword};

/// A keyword with its value. As in JSON Schema, a keyword for one type accepts every value of
/// another type.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub enum Constraint {
    Type(JsonTypes),
    Enum(Arc<Listed>),
    Minimum(Limit),
    Maximum(Limit),
    MultipleOf(Decimal),
    MinLength(u64),
    MaxLength(u64),
    Pattern(Arc<Expression>),
    Format(ValueFormat),
    MinItems(u64),
    MaxItems(u64),
    UniqueItems,
    MinProperties(u64),
    MaxProperties(u64),
}

/// A limit of numbers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Limit {
    pub value: Decimal,
    pub is_exclusive: bool,
}

/// A format that restricts values.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum ValueFormat {
    Int32,
    Float,
    /// A format of strings with the meaning of OpenAPI.
    OpenApi(Format),
    /// A format of strings that the API server of Kubernetes checks, by its name without hyphens.
    Kubernetes(String),
}

/// The values of `enum`.
#[derive(Debug, PartialEq)]
pub struct Listed {
    pub(super) values: Vec<Literal>,
    keys: HashSet<Key>,
}

/// A value in a form that does not depend on its spelling, except for the numbers in arrays and
/// objects.
#[derive(Debug, PartialEq, Eq, Hash)]
enum Key {
    Number(Decimal),
    Json(String),
}

impl Constraint {
    /// `enum` or `const`.
    pub fn listed<'v>(values: impl IntoIterator<Item = &'v Literal>) -> Self {
        let values: Vec<Literal> = values.into_iter().cloned().collect();
        Self::Enum(Arc::new(Listed { keys: values.iter().map(key).collect(), values }))
    }

    /// `pattern`, in the syntax of the crate `regex`.
    pub fn pattern(expression: &str) -> Self {
        Self::Pattern(Arc::new(Expression::new(expression)))
    }

    pub fn keyword(&self) -> Keyword {
        match self {
            Self::Type(_) => Keyword::Type,
            Self::Enum(_) => Keyword::Enum,
            Self::Minimum(_) => Keyword::Minimum,
            Self::Maximum(_) => Keyword::Maximum,
            Self::MultipleOf(_) => Keyword::MultipleOf,
            Self::MinLength(_) => Keyword::MinLength,
            Self::MaxLength(_) => Keyword::MaxLength,
            Self::Pattern(_) => Keyword::Pattern,
            Self::Format(_) => Keyword::Format,
            Self::MinItems(_) => Keyword::MinItems,
            Self::MaxItems(_) => Keyword::MaxItems,
            Self::UniqueItems => Keyword::UniqueItems,
            Self::MinProperties(_) => Keyword::MinProperties,
            Self::MaxProperties(_) => Keyword::MaxProperties,
        }
    }

    /// The types whose values it can reject.
    pub(super) fn subject(&self) -> JsonTypes {
        match self {
            Self::Type(_) | Self::Enum(_) => JsonTypes::ANY,
            Self::Minimum(_)
            | Self::Maximum(_)
            | Self::MultipleOf(_)
            | Self::Format(ValueFormat::Int32 | ValueFormat::Float) => JsonTypes::NUMBER,
            Self::MinLength(_) | Self::MaxLength(_) | Self::Pattern(_) | Self::Format(_) => {
                JsonTypes::STRING
            }
            Self::MinItems(_) | Self::MaxItems(_) | Self::UniqueItems => JsonTypes::ARRAY,
            Self::MinProperties(_) | Self::MaxProperties(_) => JsonTypes::OBJECT,
        }
    }

    /// Returns true if the value is certainly valid.
    pub(super) fn accepts(&self, value: &Literal) -> bool {
        self.check(value) == Some(true)
    }

    /// Returns true if the value is certainly invalid.
    pub(super) fn rejects(&self, value: &Literal) -> bool {
        self.check(value) == Some(false)
    }

    /// Whether a value is valid, if that is known.
    fn check(&self, value: &Literal) -> Option<bool> {
        let types = JsonTypes::of_value(value);
        if !self.subject().intersects(types) {
            return Some(true);
        }
        Some(match self {
            Self::Type(allowed) if allowed.includes(types) => true,
            Self::Type(allowed) if !allowed.intersects(types) => false,
            Self::Enum(listed) if listed.keys.contains(&key(value)) => true,
            Self::Enum(_) if !matches!(value, Literal::Array(_) | Literal::Object(_)) => false,
            Self::Minimum(limit) => Limit::inclusive(number(value)?).is_above(limit),
            Self::Maximum(limit) => Limit::inclusive(number(value)?).is_below(limit),
            Self::MultipleOf(step) => number(value)?.is_multiple(step),
            Self::MinLength(limit) | Self::MinItems(limit) | Self::MinProperties(limit) => {
                size(value)? >= *limit
            }
            Self::MaxLength(limit) | Self::MaxItems(limit) | Self::MaxProperties(limit) => {
                size(value)? <= *limit
            }
            Self::Pattern(expression) => expression.is_match(value.as_str()?)?,
            Self::Format(ValueFormat::Int32) => i32::try_from(number(value)?.to_integer()?).is_ok(),
            Self::Format(ValueFormat::OpenApi(format)) => format.is_match(value.as_str()?),
            Self::Format(format) if format.in_openapi()?.is_match(value.as_str()?) => true,
            Self::Type(_) | Self::Enum(_) | Self::Format(_) | Self::UniqueItems => return None,
        })
    }

    /// Returns true if `other` certainly accepts each value that this constraint accepts. Patterns
    /// only need to be equal.
    pub(super) fn entails(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Minimum(own), Self::Minimum(other)) => own.is_above(other),
            (Self::Maximum(own), Self::Maximum(other)) => own.is_below(other),
            (Self::MultipleOf(own), Self::MultipleOf(other)) => own.is_multiple(other),
            (Self::MinLength(own), Self::MinLength(other))
            | (Self::MinItems(own), Self::MinItems(other))
            | (Self::MinProperties(own), Self::MinProperties(other)) => own >= other,
            (Self::MaxLength(own), Self::MaxLength(other))
            | (Self::MaxItems(own), Self::MaxItems(other))
            | (Self::MaxProperties(own), Self::MaxProperties(other)) => own <= other,
            (Self::MaxItems(0 | 1), Self::UniqueItems) => true,
            (Self::Format(own), Self::Format(other)) => own == other || own.is_part_of(other),
            _ => self == other,
        }
    }

    /// Returns true if no value of the subject of both constraints satisfies both.
    pub(super) fn contradicts(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Minimum(least), Self::Maximum(most)) => {
                least.is_above(&Limit { is_exclusive: !most.is_exclusive, ..most.clone() })
            }
            (Self::MinLength(least), Self::MaxLength(most))
            | (Self::MinItems(least), Self::MaxItems(most))
            | (Self::MinProperties(least), Self::MaxProperties(most)) => least > most,
            _ => false,
        }
    }
}

impl Limit {
    pub fn inclusive(value: impl Into<Decimal>) -> Self {
        Self { value: value.into(), is_exclusive: false }
    }

    /// The least integer that this minimum allows. `None` if it is out of range.
    pub fn least_integer(&self) -> Option<i128> {
        let near = self.near_integer()?;
        (near - 1..=near + 1).find(|integer| Self::inclusive(*integer).is_above(self))
    }

    /// The greatest integer that this maximum allows. `None` if it is out of range.
    pub fn greatest_integer(&self) -> Option<i128> {
        let near = self.near_integer()?;
        (near - 1..=near + 1).rfind(|integer| Self::inclusive(*integer).is_below(self))
    }

    /// An integer that differs from the value by less than 1, found by bisection.
    fn near_integer(&self) -> Option<i128> {
        const RANGE: i128 = 1 << 65;
        let mut low = -RANGE;
        let mut high = RANGE;
        if !(Decimal::from(low)..Decimal::from(high)).contains(&self.value) {
            return None;
        }
        self.value.to_integer().or_else(|| {
            while high - low > 1 {
                let middle = i128::midpoint(low, high);
                *(if Decimal::from(middle) < self.value { &mut low } else { &mut high }) = middle;
            }
            Some(low)
        })
    }

    /// Returns true if this minimum is at least as strict as another one.
    fn is_above(&self, other: &Self) -> bool {
        (&self.value, self.is_exclusive) >= (&other.value, other.is_exclusive)
    }

    /// Returns true if this maximum is at least as strict as another one.
    fn is_below(&self, other: &Self) -> bool {
        (&self.value, !self.is_exclusive) <= (&other.value, !other.is_exclusive)
    }
}

impl ValueFormat {
    /// A format of OpenAPI whose values all have this format.
    pub fn in_openapi(&self) -> Option<Format> {
        match self {
            Self::OpenApi(format) => Some(*format),
            Self::Kubernetes(name) => match name.as_str() {
                "date" => Some(Format::Date),
                "datetime" => Some(Format::DateTime),
                "byte" => Some(Format::Base64),
                "uuid" => Some(Format::Uuid),
                _ => None,
            },
            Self::Int32 | Self::Float => None,
        }
    }

    /// The limits that all values of the format keep.
    pub(super) fn limits(&self) -> Option<[Constraint; 2]> {
        let (shortest, longest) = match self {
            Self::Int32 => {
                let [least, greatest] =
                    [i32::MIN, i32::MAX].map(|end| Limit::inclusive(i128::from(end)));
                return Some([Constraint::Minimum(least), Constraint::Maximum(greatest)]);
            }
            Self::OpenApi(Format::Date) => (10, 10),
            Self::OpenApi(Format::Ipv4) => (7, 15),
            Self::OpenApi(Format::Ipv6) => (2, 45),
            Self::OpenApi(Format::Uuid) => (36, 36),
            Self::Kubernetes(name) => match name.as_str() {
                "date" => (10, 10),
                // The hyphens are optional.
                "uuid" | "uuid3" | "uuid4" | "uuid5" => (32, 36),
                "bsonobjectid" => (24, 24),
                "k8sshortname" => (1, 63),
                "k8slongname" => (1, 253),
                _ => return None,
            },
            Self::OpenApi(_) | Self::Float => return None,
        };
        Some([Constraint::MinLength(shortest), Constraint::MaxLength(longest)])
    }

    fn is_part_of(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::OpenApi(own), Self::OpenApi(other)) => {
                matches!(
                    (own, other),
                    (Format::Uri, Format::UriReference) | (Format::Iri, Format::IriReference)
                )
            }
            (Self::Kubernetes(own), Self::Kubernetes(other)) => matches!(
                (own.as_str(), other.as_str()),
                ("uuid3" | "uuid4" | "uuid5", "uuid") | ("k8sshortname", "k8slongname")
            ),
            _ => false,
        }
    }
}

fn number(value: &Literal) -> Option<Decimal> {
    match value {
        Literal::Integer(integer) => Some(Decimal::from(*integer)),
        Literal::Number(text) => Decimal::try_parse(text),
        _ => None,
    }
}

/// The number of characters, items or properties.
fn size(value: &Literal) -> Option<u64> {
    let size = match value {
        Literal::String(text) => text.chars().count(),
        Literal::Array(items) => items.len(),
        Literal::Object(members) => members.len(),
        _ => return None,
    };
    u64::try_from(size).ok()
}

fn key(value: &Literal) -> Key {
    number(value).map_or_else(|| Key::Json(value.sorted().to_json()), Key::Number)
}
