//! Numbers, constants and lengths.

use counterpart_formats::decimal::Decimal;
use counterpart_model::{Bound, Integer, Literal, Number};
use serde_json::Value;

use super::violation::{Checked, Violation, plural, wrong_type};

pub(super) fn integer(limits: &Integer, value: &Value) -> Checked {
    let number = whole(value).ok_or_else(|| match value {
        Value::Number(number) => Violation::new(format!("must be an integer, not {number}")),
        other => wrong_type("an integer", other),
    })?;
    if number < limits.minimum {
        return Err(Violation::new(format!("must be at least {}, not {number}", limits.minimum)));
    }
    if number > limits.maximum {
        return Err(Violation::new(format!("must be at most {}, not {number}", limits.maximum)));
    }
    match limits.multiple_of {
        Some(factor) if number % i128::from(factor) != 0 => Err(not_multiple(&factor.to_string())),
        _ => Ok(()),
    }
}

pub(super) fn number(limits: &Number, value: &Value) -> Checked {
    if !value.is_number() {
        return Err(wrong_type("a number", value));
    }
    limits.minimum.iter().try_for_each(|bound| minimum(bound, value))?;
    limits.maximum.iter().try_for_each(|bound| maximum(bound, value))?;
    limits.multiple_of.iter().try_for_each(|factor| multiple(factor, value))
}

pub(super) fn minimum(bound: &Bound, value: &Value) -> Checked {
    let number = value.as_f64().unwrap_or_default();
    let words = if bound.exclusive { "greater than" } else { "at least" };
    let holds = if bound.exclusive { number > bound.value } else { number >= bound.value };
    if holds { Ok(()) } else { Err(Violation::new(format!("must be {words} {}, not {value}", bound.value))) }
}

pub(super) fn maximum(bound: &Bound, value: &Value) -> Checked {
    let number = value.as_f64().unwrap_or_default();
    let words = if bound.exclusive { "less than" } else { "at most" };
    let holds = if bound.exclusive { number < bound.value } else { number <= bound.value };
    if holds { Ok(()) } else { Err(Violation::new(format!("must be {words} {}, not {value}", bound.value))) }
}

pub(super) fn multiple(factor: &str, value: &Value) -> Checked {
    let holds = Decimal::parse(&value.to_string()).is_multiple(&Decimal::parse(factor));
    if holds { Ok(()) } else { Err(not_multiple(factor)) }
}

fn not_multiple(factor: &str) -> Violation {
    Violation::new(format!("must be a multiple of {factor}"))
}

/// Checks a number of characters, items or properties.
pub(super) fn within(count: usize, min: Option<u64>, max: Option<u64>, noun: &str) -> Checked {
    let count = count as u64;
    let noun = |limit: u64| if limit == 1 { noun.to_owned() } else { plural(noun) };
    match (min, max) {
        (Some(min), _) if count < min => {
            Err(Violation::new(format!("must have at least {min} {}, not {count}", noun(min))))
        }
        (_, Some(max)) if count > max => {
            Err(Violation::new(format!("must have at most {max} {}, not {count}", noun(max))))
        }
        _ => Ok(()),
    }
}

/// Checks that a value is one of these constants.
pub(super) fn one_of<'l>(literals: impl IntoIterator<Item = &'l Literal>, value: &Value) -> Checked {
    const MOST: usize = 8;
    let literals: Vec<&Literal> = literals.into_iter().collect();
    if literals.iter().any(|literal| equals(literal, value)) {
        return Ok(());
    }
    let shown: Vec<String> = literals.iter().take(MOST).map(|literal| literal.to_json()).collect();
    let more = if literals.len() > MOST { ", …" } else { "" };
    let one = if literals.len() == 1 { "" } else { "one of " };
    Err(Violation::new(format!("must be {one}{}{more}", shown.join(", "))))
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
            let difference = literal.parse::<f64>().ok().zip(value.as_f64()).map(|(left, right)| (left - right).abs());
            difference == Some(0.0)
        }
        (Literal::String(literal), Value::String(value)) => literal == value,
        (Literal::Array(literals), Value::Array(items)) => {
            literals.len() == items.len() && literals.iter().zip(items).all(|(literal, item)| equals(literal, item))
        }
        (Literal::Object(literals), Value::Object(members)) => {
            let has =
                |(name, literal): &(String, Literal)| members.get(name).is_some_and(|value| equals(literal, value));
            literals.len() == members.len() && literals.iter().all(has)
        }
        _ => false,
    }
}

/// A text that is the same for equal values, whatever the spelling of their numbers.
pub(super) fn key(value: &Value) -> String {
    match value {
        Value::Number(number) => whole(value).map_or_else(|| number.to_string(), |whole| whole.to_string()),
        Value::Array(items) => format!("[{}]", items.iter().map(key).collect::<Vec<_>>().join(",")),
        Value::Object(members) => {
            let mut members: Vec<String> =
                members.iter().map(|(name, value)| format!("{}:{}", Value::from(name.as_str()), key(value))).collect();
            members.sort();
            format!("{{{}}}", members.join(","))
        }
        other => other.to_string(),
    }
}
