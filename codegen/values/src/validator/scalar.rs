//! Numbers, constants and lengths.

use std::cmp::Ordering;
use std::fmt::Display;

use counterpart_core::formats::decimal::Decimal;
use counterpart_model::{Bound, Integer, JsonType, Literal, Number};
use serde_json::Value;

use super::Checked;
use crate::fault::{Count, Excess, Fault, LISTED, Rule, Unit};

pub(super) fn integer(limits: &Integer, value: &Value) -> Checked {
    let unquoted = unquoted(value).filter(|_| limits.quoted);
    let value = unquoted.as_ref().unwrap_or(value);
    let number = whole(value).ok_or_else(|| match value {
        Value::Number(number) => Fault::new(Rule::Integer { found: number.to_string() }),
        other => Fault::wrong_type(&[JsonType::Integer], other),
    })?;
    if number < limits.minimum {
        return Err(Fault::new(Rule::Minimum(excess(limits.minimum, number))));
    }
    if number > limits.maximum {
        return Err(Fault::new(Rule::Maximum(excess(limits.maximum, number))));
    }
    match limits.multiple_of {
        Some(factor) if number % i128::from(factor) != 0 => Err(not_multiple(&factor.to_string())),
        _ => Ok(()),
    }
}

pub(super) fn number(limits: &Number, value: &Value) -> Checked {
    let unquoted = unquoted(value).filter(|_| limits.quoted);
    let value = unquoted.as_ref().unwrap_or(value);
    let number = value.as_f64().ok_or_else(|| Fault::wrong_type(&[JsonType::Number], value))?;
    if limits.is_float && !value.to_string().parse().is_ok_and(f32::is_finite) {
        return Err(Fault::new(if number > 0.0 {
            Rule::Maximum(excess(format!("{:e}", f32::MAX), value))
        } else {
            Rule::Minimum(excess(format!("{:e}", f32::MIN), value))
        }));
    }
    // As in generated code, the limits of a type apply to the nearest `f64`.
    let order = |bound: &Bound| number.partial_cmp(&bound.value).unwrap_or(Ordering::Equal);
    limits.minimum.iter().try_for_each(|bound| minimum(bound, value, order(bound)))?;
    limits.maximum.iter().try_for_each(|bound| maximum(bound, value, order(bound)))?;
    limits.multiple_of.iter().try_for_each(|factor| multiple(factor, value))
}

/// The number in a string such as `"4"`.
fn unquoted(value: &Value) -> Option<Value> {
    value.as_str()?.parse().ok().map(Value::Number)
}

/// Compares a number with a limit, also beyond the precision of `f64`.
pub(super) fn exact_order(value: &Value, bound: &Bound) -> Ordering {
    let infinite = if bound.value > 0.0 { Ordering::Less } else { Ordering::Greater };
    Decimal::from_f64(bound.value)
        .map_or(infinite, |limit| Decimal::parse(&value.to_string()).cmp(&limit))
}

/// `order` is that of the value and the limit.
pub(super) fn minimum(bound: &Bound, value: &Value, order: Ordering) -> Checked {
    let holds = if bound.exclusive { order.is_gt() } else { order.is_ge() };
    if holds { Ok(()) } else { Err(Fault::new(Rule::Minimum(beyond(bound, value)))) }
}

/// `order` is that of the value and the limit.
pub(super) fn maximum(bound: &Bound, value: &Value, order: Ordering) -> Checked {
    let holds = if bound.exclusive { order.is_lt() } else { order.is_le() };
    if holds { Ok(()) } else { Err(Fault::new(Rule::Maximum(beyond(bound, value)))) }
}

fn beyond(bound: &Bound, value: &Value) -> Excess {
    Excess { is_exclusive: bound.exclusive, ..excess(bound.value, value) }
}

fn excess(limit: impl Display, found: impl Display) -> Excess {
    Excess { limit: limit.to_string(), is_exclusive: false, found: found.to_string() }
}

pub(super) fn multiple(factor: &str, value: &Value) -> Checked {
    let holds = Decimal::parse(&value.to_string()).is_multiple(&Decimal::parse(factor));
    if holds { Ok(()) } else { Err(not_multiple(factor)) }
}

fn not_multiple(factor: &str) -> Fault {
    Fault::new(Rule::MultipleOf(factor.to_owned()))
}

/// Checks a number of characters, items or properties.
pub(super) fn within(count: usize, min: Option<u64>, max: Option<u64>, unit: Unit) -> Checked {
    let found = count as u64;
    match (min, max) {
        (Some(limit), _) if found < limit => {
            Err(Fault::new(Rule::TooFew(unit, Count { limit, found })))
        }
        (_, Some(limit)) if found > limit => {
            Err(Fault::new(Rule::TooMany(unit, Count { limit, found })))
        }
        _ => Ok(()),
    }
}

/// Checks that a value is one of these constants.
pub(super) fn one_of<'l>(
    literals: impl IntoIterator<Item = &'l Literal>,
    value: &Value,
) -> Checked {
    let literals: Vec<&Literal> = literals.into_iter().collect();
    if literals.iter().any(|literal| equals(literal, value)) {
        return Ok(());
    }

    let values = literals.iter().take(LISTED + 1).map(|literal| literal.to_json());
    Err(Fault::new(Rule::Enum(values.collect())))
}

/// The exact value of a number without a fraction.
pub(super) fn whole(value: &Value) -> Option<i128> {
    let exact = value.as_i64().map(i128::from).or_else(|| value.as_u64().map(i128::from));
    exact.or_else(|| {
        let value = value.as_f64().filter(|value| value.fract() == 0.0 && value.abs() < 1e19)?;
        format!("{value:.0}").parse().ok()
    })
}

pub(super) fn equals(literal: &Literal, value: &Value) -> bool {
    match (literal, value) {
        (Literal::Null, Value::Null) => true,
        (Literal::Boolean(literal), Value::Bool(value)) => literal == value,
        (Literal::Integer(literal), Value::Number(_)) => whole(value) == Some(*literal),
        (Literal::Number(literal), Value::Number(_)) => {
            let difference = literal
                .parse::<f64>()
                .ok()
                .zip(value.as_f64())
                .map(|(left, right)| (left - right).abs());
            difference == Some(0.0)
        }
        (Literal::String(literal), Value::String(value)) => literal == value,
        (Literal::Array(literals), Value::Array(items)) => {
            literals.len() == items.len()
                && literals.iter().zip(items).all(|(literal, item)| equals(literal, item))
        }
        (Literal::Object(literals), Value::Object(members)) => {
            let has = |(name, literal): &(String, Literal)| {
                members.get(name).is_some_and(|value| equals(literal, value))
            };
            literals.len() == members.len() && literals.iter().all(has)
        }
        _ => false,
    }
}

/// A text that is the same for equal values, whatever the spelling of their numbers.
pub(super) fn key(value: &Value) -> String {
    match value {
        Value::Number(number) => {
            whole(value).map_or_else(|| number.to_string(), |whole| whole.to_string())
        }
        Value::Array(items) => format!("[{}]", items.iter().map(key).collect::<Vec<_>>().join(",")),
        Value::Object(members) => {
            let mut members: Vec<String> = members
                .iter()
                .map(|(name, value)| format!("{}:{}", Value::from(name.as_str()), key(value)))
                .collect();
            members.sort();
            format!("{{{}}}", members.join(","))
        }
        other => other.to_string(),
    }
}
