//! Keywords about one value: its type, its number, its text.

use super::{Assertion, violates};
use crate::json::{JsonType, Kind, Value, error_text};
use counterpart_core::formats::decimal::Decimal;

pub(super) fn holds(value: Value<'_>, rule: &Assertion) -> bool {
    match rule {
        Assertion::Never => value.shape::<()>(&error_text::NOT_ALLOWED).is_some(),
        Assertion::Types(types) => {
            types.iter().any(|expected| expected.holds(value)) || wrong_type(value, types)
        }
        Assertion::Const(text) => {
            value.is_text(text) || violates(value, &error_text::constant(text))
        }
        Assertion::Enum(texts) => {
            let known = texts.iter().any(|text| value.is_text(text));
            known || violates(value, &error_text::enumeration(texts.iter().copied()))
        }
        _ => match value.kind() {
            Kind::Number => number(value, rule),
            Kind::String => text(value, rule),
            _ => true,
        },
    }
}

#[cold]
fn wrong_type(value: Value<'_>, types: &[JsonType]) -> bool {
    value.shape::<()>(&error_text::types(types.iter().map(|expected| expected.name()))).is_some()
}

fn number(value: Value<'_>, rule: &Assertion) -> bool {
    let number = || Decimal::parse(value.tape.scalar(value.node));
    match rule {
        Assertion::Minimum(limit) => {
            number() >= Decimal::parse(limit) || violates(value, &error_text::minimum(limit))
        }
        Assertion::Maximum(limit) => {
            number() <= Decimal::parse(limit) || violates(value, &error_text::maximum(limit))
        }
        Assertion::ExclusiveMinimum(limit) => {
            number() > Decimal::parse(limit)
                || violates(value, &error_text::exclusive_minimum(limit))
        }
        Assertion::ExclusiveMaximum(limit) => {
            number() < Decimal::parse(limit)
                || violates(value, &error_text::exclusive_maximum(limit))
        }
        Assertion::MultipleOf(factor) => {
            number().is_multiple(&Decimal::parse(factor))
                || violates(value, &error_text::multiple_of(factor))
        }
        _ => true,
    }
}

fn text(value: Value<'_>, rule: &Assertion) -> bool {
    let text = value.tape.str(value.node);
    let length = || text.chars().count();
    match rule {
        Assertion::MinLength(min) => {
            length() >= *min || violates(value, &error_text::characters(*min, usize::MAX))
        }
        Assertion::MaxLength(max) => {
            length() <= *max || violates(value, &error_text::characters(0, *max))
        }
        Assertion::Pattern(pattern) => pattern.holds(value, &text),
        Assertion::Format(format) => value.has_format(*format, &text),
        _ => true,
    }
}

impl JsonType {
    fn holds(self, value: Value<'_>) -> bool {
        match (self, value.kind()) {
            (Self::Integer, Kind::Number) => {
                Decimal::parse(value.tape.scalar(value.node)).is_integer()
            }
            (Self::Null, Kind::Null)
            | (Self::Boolean, Kind::Boolean)
            | (Self::Number, Kind::Number)
            | (Self::String, Kind::String)
            | (Self::Array, Kind::Array)
            | (Self::Object, Kind::Object) => true,
            _ => false,
        }
    }

    fn name(self) -> &'static str {
        match self {
            Self::Null => "null",
            Self::Boolean => "boolean",
            Self::Integer => "integer",
            Self::Number => "number",
            Self::String => "string",
            Self::Array => "array",
            Self::Object => "object",
        }
    }
}
