//! Carries numbers with all their digits through `serde_json::Value`, which rounds them to `f64`.
//!
//! A number that would change is stored as a string that starts with [`MARK`]. A real string
//! that starts with it gets a second one.
//!
//! The functions here replace those of `counterpart_values::json` wherever a value can come from a
//! request body or the store. serde_json's `arbitrary_precision` feature isn't an option, because
//! it would apply to every program that links this crate.

use std::borrow::Cow;

use counterpart_core::formats::decimal::Decimal;
use counterpart_core::json_numbers;
use counterpart_model::{Literal, Type};
use counterpart_values::{Validator, json};
use serde_json::{Number, Value};

/// A Unicode noncharacter, which is reserved for internal use.
const MARK: char = '\u{fdd0}';

/// Parses a JSON text without rounding its numbers.
pub(crate) fn parse(json: &str) -> Option<Value> {
    let mut marked = String::new();
    let mut copied = 0;
    for (offset, number) in json_numbers::find(json.as_bytes()) {
        let rounded = number.parse::<Number>().ok()?.to_string();
        if rounded != number && Decimal::parse(&rounded) != Decimal::parse(number) {
            marked.push_str(&format!("{}\"{MARK}{number}\"", json.get(copied..offset)?));
            copied = offset + number.len();
        }
    }
    marked.push_str(json.get(copied..)?);
    Some(with_numbers_of(serde_json::from_str(json).ok()?, serde_json::from_str(&marked).ok()?))
}

/// Combines two readings of one text. Only `plain` tells which of the strings are real.
fn with_numbers_of(plain: Value, marked: Value) -> Value {
    match (plain, marked) {
        (Value::Array(plain), Value::Array(marked)) => {
            plain.into_iter().zip(marked).map(|(own, other)| with_numbers_of(own, other)).collect()
        }
        (Value::Object(plain), Value::Object(marked)) => {
            let members = plain.into_iter().zip(marked);
            members.map(|((name, own), (_, other))| (name, with_numbers_of(own, other))).collect()
        }
        (Value::Number(_), marked) => marked,
        (scalar, _) => escaped(scalar),
    }
}

/// Keeps a real string from being mistaken for a number.
pub(crate) fn escaped(scalar: Value) -> Value {
    match scalar {
        Value::String(text) if text.starts_with(MARK) => format!("{MARK}{text}").into(),
        other => other,
    }
}

/// The value of a literal. `None` if it has a number beyond the range of `f64`.
pub(crate) fn constant(literal: &Literal) -> Option<Value> {
    match literal {
        Literal::Integer(number) => json::exact(*number).or_else(|| parse(&literal.to_json())),
        Literal::Number(text) => parse(text),
        Literal::Array(items) => items.iter().map(constant).collect(),
        Literal::Object(members) => {
            members.iter().map(|(name, value)| Some((name.clone(), constant(value)?))).collect()
        }
        other => json::constant(other).map(escaped),
    }
}

/// The literal for a value, with the original digits.
pub(crate) fn literal(value: Value) -> Literal {
    match value {
        Value::Array(items) => Literal::Array(items.into_iter().map(literal).collect()),
        Value::Object(members) => {
            Literal::Object(members.into_iter().map(|(name, own)| (name, literal(own))).collect())
        }
        Value::String(text) => match text.strip_prefix(MARK) {
            Some(real) if real.starts_with(MARK) => Literal::String(real.to_owned()),
            Some(digits) if digits.parse::<Number>().is_ok() => Literal::Number(digits.to_owned()),
            _ => Literal::String(text),
        },
        scalar => json::literal(scalar),
    }
}

/// A scalar as text. It's rounded like the parameters that it's compared with.
pub(crate) fn scalar(value: &Value) -> Option<String> {
    json::scalar(&rounded(value))
}

pub(crate) fn is_valid(validator: &Validator<'_>, ty: &Type, value: &Value) -> bool {
    validator.check(ty, &rounded(value)).is_ok()
}

fn rounded(value: &Value) -> Cow<'_, Value> {
    if has_mark(value) {
        Cow::Owned(json::constant(&literal(value.clone())).unwrap_or_default())
    } else {
        Cow::Borrowed(value)
    }
}

fn has_mark(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(has_mark),
        Value::Object(members) => members.values().any(has_mark),
        scalar => scalar.as_str().is_some_and(|text| text.starts_with(MARK)),
    }
}
