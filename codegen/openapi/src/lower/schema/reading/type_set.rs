//! Sets of JSON types.

use counterpart_model::{JsonType, Literal};

/// A set of JSON types. `number` consists of integers and fractions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct TypeSet(u8);

impl TypeSet {
    pub(crate) const NONE: Self = Self(0);
    pub(crate) const NULL: Self = Self(1);
    pub(crate) const BOOLEAN: Self = Self(2);
    pub(crate) const INTEGER: Self = Self(4);
    /// Numbers that are not integers.
    pub(crate) const FRACTION: Self = Self(8);
    pub(crate) const NUMBER: Self = Self(4 | 8);
    pub(crate) const STRING: Self = Self(16);
    pub(crate) const ARRAY: Self = Self(32);
    pub(crate) const OBJECT: Self = Self(64);
    pub(crate) const ALL: Self = Self(127);

    /// The types that need different Rust types, in the order of the variants of a union.
    pub(crate) const KINDS: [Self; 6] =
        [Self::NULL, Self::BOOLEAN, Self::NUMBER, Self::STRING, Self::ARRAY, Self::OBJECT];

    pub(crate) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "null" => Self::NULL,
            "boolean" => Self::BOOLEAN,
            "integer" => Self::INTEGER,
            "number" => Self::NUMBER,
            "string" => Self::STRING,
            "array" => Self::ARRAY,
            "object" => Self::OBJECT,
            _ => return None,
        })
    }

    pub(crate) fn of(value: &Literal) -> Self {
        match value {
            Literal::Null => Self::NULL,
            Literal::Boolean(_) => Self::BOOLEAN,
            Literal::Integer(_) => Self::INTEGER,
            Literal::Number(text) => {
                let whole = text.parse::<f64>().is_ok_and(|value| value.fract() == 0.0);
                if whole { Self::INTEGER } else { Self::FRACTION }
            }
            Literal::String(_) => Self::STRING,
            Literal::Array(_) => Self::ARRAY,
            Literal::Object(_) => Self::OBJECT,
        }
    }

    pub(crate) const fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub(crate) const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    pub(crate) const fn both(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    pub(crate) const fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub(crate) const fn meets(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    pub(crate) const fn within(self, other: Self) -> bool {
        self.0 & !other.0 == 0
    }

    /// Splits the set into types that need different Rust types.
    pub(crate) fn kinds(self) -> impl Iterator<Item = Self> {
        Self::KINDS.into_iter().map(move |kind| kind.both(self)).filter(|kind| !kind.is_empty())
    }

    pub(crate) fn json_types(self) -> Vec<JsonType> {
        let named = [
            (Self::NULL, JsonType::Null),
            (Self::BOOLEAN, JsonType::Boolean),
            (Self::STRING, JsonType::String),
            (Self::ARRAY, JsonType::Array),
            (Self::OBJECT, JsonType::Object),
        ];
        let mut types: Vec<JsonType> =
            named.into_iter().filter(|(set, _)| self.meets(*set)).map(|(_, name)| name).collect();
        if self.meets(Self::FRACTION) {
            types.push(JsonType::Number);
        } else if self.meets(Self::INTEGER) {
            types.push(JsonType::Integer);
        }
        types
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::NULL => "null",
            Self::BOOLEAN => "boolean",
            Self::INTEGER => "integer",
            Self::STRING => "string",
            Self::ARRAY => "array",
            Self::OBJECT => "object",
            _ => "number",
        }
    }

    /// The name of an enum variant for this type.
    pub(crate) fn variant(self) -> &'static str {
        match self {
            Self::NULL => "Null",
            Self::BOOLEAN => "Boolean",
            Self::INTEGER => "Integer",
            Self::NUMBER | Self::FRACTION => "Number",
            Self::STRING => "String",
            Self::ARRAY => "Array",
            Self::OBJECT => "Object",
            _ => "Value",
        }
    }
}
