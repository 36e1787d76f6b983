//! Finds the mistakes in the JSON that a server has sent, each with its wrong value.

use counterpart_model::{JsonType, MemberSource, Problem, Type};
use serde_json::Value;

use crate::Validator;
use crate::fault::{Fault, Rule};

/// The first fault of a body, and then one of each kind, which may repeat the first. A fault of the
/// whole body has no part.
pub type Faults = Vec<(Fault, Option<WrongPart>)>;

/// The value in a body that breaks a rule.
#[derive(Debug)]
pub struct WrongPart {
    /// A JSON pointer to it.
    pub pointer: String,
    /// It may contain secrets.
    pub value: Value,
}

/// Checks a JSON text against a type.
pub fn check_json(validator: &Validator<'_>, ty: &Type, text: &[u8]) -> Faults {
    with_parts(text, |value| value_faults(validator, ty, value))
}

/// Checks an error with a code. Fixed values other than the code may be missing.
pub fn check_problem(validator: &Validator<'_>, problem: &Problem, text: &[u8]) -> Faults {
    with_parts(text, |value| problem_faults(validator, problem, value))
}

/// Parses a JSON text, and adds the wrong values to the faults that `find` returns for it.
fn with_parts(text: &[u8], find: impl Fn(&Value) -> Vec<Fault>) -> Faults {
    let value: Value = match serde_json::from_slice(text) {
        Ok(value) => value,
        Err(error) => return vec![(Fault::new(Rule::Json(error.to_string())), None)],
    };
    let with_part = |fault: Fault| {
        let part = value.pointer(&fault.pointer).filter(|_| !fault.pointer.is_empty());
        let part =
            part.map(|part| WrongPart { pointer: fault.pointer.clone(), value: part.clone() });
        (fault, part)
    };
    find(&value).into_iter().map(with_part).collect()
}

fn value_faults(validator: &Validator<'_>, ty: &Type, value: &Value) -> Vec<Fault> {
    let Err(first) = validator.find_fault(ty, value) else { return Vec::new() };
    let mut value = value.clone();
    if shrink_large_integers(&mut value) && validator.check(ty, &value).is_ok() {
        return Vec::new();
    }
    [first].into_iter().chain(validator.find_kinds_of_faults(ty, &value)).collect()
}

/// Replaces integers beyond 64 bits, and returns true if there were any. The model limits each
/// integer to 64 bits, but `type: integer` does not, and a server may add up the large values that
/// it was sent.
fn shrink_large_integers(value: &mut Value) -> bool {
    let any = |found: bool, part: &mut Value| shrink_large_integers(part) || found;
    match value {
        Value::Array(items) => items.iter_mut().fold(false, any),
        Value::Object(members) => members.values_mut().fold(false, any),
        Value::Number(number) if !number.is_i64() => {
            let Some(large) = number.as_f64().filter(|number| number.abs() > 9e18) else {
                return false;
            };
            *value = if large > 0.0 { i64::MAX } else { i64::MIN }.into();
            true
        }
        _ => false,
    }
}

fn problem_faults(validator: &Validator<'_>, problem: &Problem, value: &Value) -> Vec<Fault> {
    let wrong_type = |ty| vec![Fault::new(Rule::Type { expected: vec![ty], found: None })];
    let Some(members) = value.as_object() else { return wrong_type(JsonType::Object) };
    if members.get(&problem.discriminator).and_then(Value::as_str) != Some(&problem.code) {
        let code = Rule::Enum(vec![format!("\"{}\"", problem.code)]);
        return vec![Fault::new(code).below(&problem.discriminator)];
    }

    let mut faults = Vec::new();
    for member in &problem.members {
        let within = match (&member.source, members.get(&member.wire)) {
            (MemberSource::Field(field), None) if validator.requires(field) => {
                faults.push(Fault::new(Rule::Required(vec![member.wire.clone()])));
                continue;
            }
            (MemberSource::Field(field), Some(value)) => value_faults(validator, &field.ty, value),
            (MemberSource::Pinned(literal), Some(value)) => {
                value_faults(validator, &Type::Literal(literal.clone()), value)
            }
            (MemberSource::Instance, Some(value)) if !value.is_string() => {
                wrong_type(JsonType::String)
            }
            (MemberSource::Instance, _) | (_, None) => continue,
        };
        faults.extend(within.into_iter().map(|fault| fault.below(&member.wire)));
    }

    let unknown =
        members.keys().find(|name| !problem.members.iter().any(|member| member.wire == **name));
    if let Some(name) = unknown.filter(|_| problem.closed) {
        faults.push(Fault::new(Rule::Unknown(vec![name.clone()])));
    }
    faults
}
