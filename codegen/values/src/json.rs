//! Conversions between JSON values, the literals of the model, and numbers.
//!
//! A [`Literal`] keeps the order of properties and the digits of numbers, and a [`Value`] does not.

use counterpart_core::formats::json_pointer;
use counterpart_model::Literal;
use serde_json::Value;

/// The value of a literal. `None` if it has a number beyond the range of `f64`.
pub fn constant(literal: &Literal) -> Option<Value> {
    Some(match literal {
        Literal::Null => Value::Null,
        Literal::Boolean(value) => Value::Bool(*value),
        Literal::Integer(number) => exact(*number).or_else(|| literal.to_json().parse().ok())?,
        Literal::Number(text) => text.parse().ok()?,
        Literal::String(text) => Value::String(text.clone()),
        Literal::Array(items) => items.iter().map(constant).collect::<Option<_>>()?,
        Literal::Object(members) => members
            .iter()
            .map(|(name, value)| Some((name.clone(), constant(value)?)))
            .collect::<Option<_>>()?,
    })
}

/// The literal for a value.
pub fn literal(value: Value) -> Literal {
    match value {
        Value::Null => Literal::Null,
        Value::Bool(value) => Literal::Boolean(value),
        Value::Number(number) => {
            number.as_i128().map_or_else(|| Literal::Number(number.to_string()), Literal::Integer)
        }
        Value::String(text) => Literal::String(text),
        Value::Array(items) => Literal::Array(items.into_iter().map(literal).collect()),
        Value::Object(members) => Literal::Object(
            members.into_iter().map(|(name, value)| (name, literal(value))).collect(),
        ),
    }
}

/// A property, if the literal is an object that has it.
pub fn property<'l>(object: &'l Literal, name: &str) -> Option<&'l Literal> {
    let Literal::Object(members) = object else { return None };
    members.iter().find(|(own, _)| own == name).map(|(_, value)| value)
}

/// A value without structure as text.
pub fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Bool(_) | Value::Number(_) => Some(value.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

/// A step of a JSON pointer, with its slash.
pub fn step(name: &str) -> String {
    format!("/{}", json_pointer::escape(name))
}

/// Whole numbers are written without a fraction.
pub fn plain(number: f64) -> Value {
    if number.fract() == 0.0 && number.abs() < 1e15 {
        format!("{number:.0}").parse().unwrap_or_default()
    } else {
        number.into()
    }
}

/// `None` if the number needs more than 64 bits.
pub fn exact(number: i128) -> Option<Value> {
    i64::try_from(number).map(Value::from).or_else(|_| u64::try_from(number).map(Value::from)).ok()
}

/// A whole multiple of a factor, without the error of binary fractions: 3 times 0.1 is 0.3.
pub(crate) fn times(count: f64, factor: f64) -> f64 {
    let decimals = factor.to_string().split_once('.').map_or(0, |(_, fraction)| fraction.len());
    format!("{:.decimals$}", count * factor).parse().unwrap_or(f64::NAN)
}
