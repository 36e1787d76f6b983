//! The logic of a rule, and its evaluation as in CEL.

use std::cmp::Ordering;
use std::collections::HashMap;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Value {
    Boolean(bool),
    Integer(i64),
    /// Such as the access to a missing property. A rule that ends with an error rejects the object.
    Error,
}

/// A part of a rule whose value depends on the object.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Variable {
    /// Whether an optional property is there.
    Presence(usize),
    /// An expression that is not interpreted.
    Opaque(usize),
}

impl Variable {
    pub(super) fn values(self) -> &'static [Value] {
        match self {
            Self::Presence(_) => &[Value::Boolean(true), Value::Boolean(false)],
            Self::Opaque(_) => &[Value::Boolean(true), Value::Boolean(false), Value::Error],
        }
    }
}

pub(super) type Variables = HashMap<Variable, Value>;

#[derive(Debug)]
pub(super) enum Formula {
    Constant(Value),
    Variable(Variable),
    Not(Box<Formula>),
    All(Vec<Formula>),
    Any(Vec<Formula>),
    /// The condition, and the results if it is true and if it is false.
    Choice(Box<[Formula; 3]>),
    Sum(Vec<Formula>),
    Comparison(fn(Ordering) -> bool, Box<[Formula; 2]>),
}

impl Formula {
    pub(super) const fn boolean(value: bool) -> Self {
        Self::Constant(Value::Boolean(value))
    }

    /// The value, or a variable that it depends on and that has no value yet.
    pub(super) fn evaluate(&self, variables: &Variables) -> Result<Value, Variable> {
        Ok(match self {
            Self::Constant(value) => *value,
            Self::Variable(variable) => *variables.get(variable).ok_or(*variable)?,
            Self::Not(inner) => match inner.evaluate(variables)? {
                Value::Boolean(value) => Value::Boolean(!value),
                _ => Value::Error,
            },
            Self::All(operands) => {
                decide(operands, [Value::Boolean(false), Value::Boolean(true)], variables)?
            }
            Self::Any(operands) => {
                decide(operands, [Value::Boolean(true), Value::Boolean(false)], variables)?
            }
            Self::Choice(parts) => {
                let [condition, then, otherwise] = &**parts;
                match condition.evaluate(variables)? {
                    Value::Boolean(true) => then.evaluate(variables)?,
                    Value::Boolean(false) => otherwise.evaluate(variables)?,
                    _ => Value::Error,
                }
            }
            Self::Sum(terms) => terms.iter().try_fold(Value::Integer(0), |sum, term| {
                Ok(match (sum, term.evaluate(variables)?) {
                    (Value::Integer(sum), Value::Integer(term)) => {
                        sum.checked_add(term).map_or(Value::Error, Value::Integer)
                    }
                    _ => Value::Error,
                })
            })?,
            Self::Comparison(holds, sides) => {
                match (sides[0].evaluate(variables)?, sides[1].evaluate(variables)?) {
                    (Value::Boolean(left), Value::Boolean(right)) => {
                        Value::Boolean(holds(left.cmp(&right)))
                    }
                    (Value::Integer(left), Value::Integer(right)) => {
                        Value::Boolean(holds(left.cmp(&right)))
                    }
                    _ => Value::Error,
                }
            }
        })
    }

    /// Returns true if the formula can have a value of another type than its variables stand for,
    /// such as a string.
    pub(super) fn may_be_opaque(&self) -> bool {
        match self {
            Self::Variable(variable) => matches!(variable, Variable::Opaque(_)),
            Self::Choice(parts) => parts.iter().skip(1).any(Self::may_be_opaque),
            Self::Sum(terms) => terms.iter().any(Self::may_be_opaque),
            Self::Constant(_)
            | Self::Not(_)
            | Self::All(_)
            | Self::Any(_)
            | Self::Comparison(..) => false,
        }
    }
}

/// Evaluates `||` or `&&`. A decisive operand decides in any position, even if others are errors.
fn decide(
    operands: &[Formula],
    [decisive, neutral]: [Value; 2],
    variables: &Variables,
) -> Result<Value, Variable> {
    let mut result = Ok(neutral);
    for operand in operands {
        match operand.evaluate(variables) {
            Ok(value) if value == decisive => return Ok(value),
            Ok(value) if value == neutral => {}
            Ok(_) => result = result.map(|_| Value::Error),
            Err(missing) => result = result.and(Err(missing)),
        }
    }
    result
}
