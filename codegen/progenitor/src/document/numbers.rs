//! Numbers as schemas.

use counterpart_model::{Integer, IntegerRepr, Literal, Number};
use openapiv3::VariantOrUnknownOrEmpty::{Item, Unknown};
use openapiv3::{IntegerFormat, IntegerType, NumberFormat, NumberType, ReferenceOr, Schema, Type};

use super::make;

/// An integer with the narrowest format that covers its range. Limits that the format already
/// implies are omitted.
pub(super) fn integer(limits: &Integer) -> IntegerType {
    let repr = match limits.repr {
        IntegerRepr::U32 if limits.maximum <= i128::from(i32::MAX) => IntegerRepr::I32,
        IntegerRepr::U64 if limits.maximum <= i128::from(i64::MAX) => IntegerRepr::I64,
        repr => repr,
    };
    let format = match repr {
        IntegerRepr::I32 => Item(IntegerFormat::Int32),
        IntegerRepr::I64 => Item(IntegerFormat::Int64),
        IntegerRepr::U32 => Unknown("uint32".to_owned()),
        IntegerRepr::U64 => Unknown("uint64".to_owned()),
    };
    let (least, most) = repr.range();
    IntegerType {
        format,
        multiple_of: limits.multiple_of.and_then(|factor| i64::try_from(factor).ok()),
        minimum: (limits.minimum > least)
            .then_some(limits.minimum)
            .and_then(|limit| i64::try_from(limit).ok()),
        maximum: (limits.maximum < most)
            .then_some(limits.maximum)
            .and_then(|limit| i64::try_from(limit).ok()),
        ..IntegerType::default()
    }
}

pub(super) fn number(limits: &Number) -> NumberType {
    let format = if limits.single { NumberFormat::Float } else { NumberFormat::Double };
    NumberType {
        format: Item(format),
        multiple_of: limits
            .multiple_of
            .as_deref()
            .and_then(|text| text.parse().ok())
            .filter(|factor: &f64| factor.is_finite()),
        exclusive_minimum: limits.minimum.as_ref().is_some_and(|bound| bound.exclusive),
        exclusive_maximum: limits.maximum.as_ref().is_some_and(|bound| bound.exclusive),
        minimum: limits.minimum.as_ref().map(|bound| bound.value),
        maximum: limits.maximum.as_ref().map(|bound| bound.value),
        enumeration: Vec::new(),
    }
}

/// Numeric constants as an `enum`, of integers if all values are integers that fit.
pub(super) fn whole(values: &[Literal]) -> Option<ReferenceOr<Schema>> {
    if values.iter().all(|value| matches!(value, Literal::Integer(_))) {
        let all: Option<Vec<_>> =
            values.iter().map(|value| make::value(value).as_i64().map(Some)).collect();
        let format = Item(IntegerFormat::Int64);
        let ty = IntegerType { format, enumeration: all?, ..IntegerType::default() };
        return Some(make::typed(Type::Integer(ty)));
    }
    let all: Option<Vec<_>> =
        values.iter().map(|value| make::value(value).as_f64().map(Some)).collect();
    Some(make::typed(Type::Number(NumberType { enumeration: all?, ..NumberType::default() })))
}
