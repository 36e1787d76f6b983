//! Sets of JSON types.

use counterpart_core::formats::decimal::Decimal;
use counterpart_model::{JsonType, Literal};

/// A set of JSON types, in which integers are a part of the numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct JsonTypes(u8);

impl JsonTypes {
    pub const NONE: Self = Self(0);
    pub const NULL: Self = Self(1);
    pub const BOOLEAN: Self = Self(1 << 1);
    pub const INTEGER: Self = Self(1 << 2);
    const FRACTION: Self = Self(1 << 3);
    pub const NUMBER: Self = Self::INTEGER.or(Self::FRACTION);
    pub const STRING: Self = Self(1 << 4);
    pub const ARRAY: Self = Self(1 << 5);
    pub const OBJECT: Self = Self(1 << 6);
    pub const ANY: Self = Self((1 << 7) - 1);

    /// The union of two sets.
    #[must_use]
    pub const fn or(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The intersection of two sets.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    pub const fn intersects(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    pub const fn includes(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }

    /// The types that a value can count as. Validators differ on whether `1.0` is an integer.
    pub(super) fn of_value(value: &Literal) -> Self {
        match value {
            Literal::Null => Self::NULL,
            Literal::Boolean(_) => Self::BOOLEAN,
            Literal::Integer(_) => Self::INTEGER,
            Literal::Number(text)
                if Decimal::try_parse(text).is_some_and(|exact| !exact.is_integer()) =>
            {
                Self::FRACTION
            }
            Literal::Number(_) => Self::NUMBER,
            Literal::String(_) => Self::STRING,
            Literal::Array(_) => Self::ARRAY,
            Literal::Object(_) => Self::OBJECT,
        }
    }
}

impl From<JsonType> for JsonTypes {
    fn from(ty: JsonType) -> Self {
        match ty {
            JsonType::Null => Self::NULL,
            JsonType::Boolean => Self::BOOLEAN,
            JsonType::Integer => Self::INTEGER,
            JsonType::Number => Self::NUMBER,
            JsonType::String => Self::STRING,
            JsonType::Array => Self::ARRAY,
            JsonType::Object => Self::OBJECT,
        }
    }
}
