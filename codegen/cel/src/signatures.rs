//! The types that operators and functions take and return.

use cel::common::ast::operators as op;

use crate::error::CompileError;
use crate::functions::{Style, environment};
use crate::types::Type;

/// Returns `None` if `name` is no operator.
pub(crate) fn operator(name: &str, operands: &[Type]) -> Option<Result<Type, CompileError>> {
    let is_bool = |operand: &Type| operand.can_be(&Type::Bool);
    let result = match (name, operands) {
        (op::NOT_STRICTLY_FALSE, _) => Some(Type::Bool),
        (op::LOGICAL_AND | op::LOGICAL_OR | op::LOGICAL_NOT, _) => {
            operands.iter().all(is_bool).then_some(Type::Bool)
        }
        (op::CONDITIONAL, [condition, then, otherwise]) => {
            (is_bool(condition) && then.can_equal(otherwise)).then(|| then.or(otherwise))
        }
        (op::EQUALS | op::NOT_EQUALS, [left, right]) => left.can_equal(right).then_some(Type::Bool),
        (op::LESS | op::LESS_EQUALS | op::GREATER | op::GREATER_EQUALS, [left, right]) => {
            (is_ordered(left) && is_ordered(right) && left.can_equal(right)).then_some(Type::Bool)
        }
        (op::IN, [item, collection]) => match collection {
            Type::Dyn => Some(Type::Bool),
            Type::List(own) | Type::Map(own, _) => own.can_equal(item).then_some(Type::Bool),
            _ => None,
        },
        (op::INDEX, [collection, index]) => match collection {
            Type::Dyn => Some(Type::Dyn),
            Type::List(item) => index.can_equal(&Type::Int).then(|| (**item).clone()),
            Type::Map(key, value) => key.can_equal(index).then(|| (**value).clone()),
            _ => None,
        },
        (op::NEGATE, [operand]) => {
            matches!(operand, Type::Dyn | Type::Int | Type::Double).then(|| operand.clone())
        }
        (op::ADD | op::SUBSTRACT | op::MULTIPLY | op::DIVIDE | op::MODULO, [left, right]) => {
            arithmetic(name, left, right)
        }
        _ => return None,
    };
    Some(result.ok_or_else(|| misfit(&name.replace(['_', '@'], ""), operands)))
}

/// The first argument of a method is its receiver.
pub(crate) fn function(name: &str, style: Style, arguments: &[Type]) -> Result<Type, CompileError> {
    let fits = match (name, arguments) {
        ("matches", [text, pattern]) => text.can_be(&Type::String) && pattern.can_be(&Type::String),
        ("matches", _) => false,
        ("unique", [Type::List(item)]) if !is_scalar(item) => false,
        _ => is_declared(name, style, arguments)?,
    };
    if fits { Ok(result_of(name)) } else { Err(misfit(name, arguments)) }
}

fn is_declared(name: &str, style: Style, arguments: &[Type]) -> Result<bool, CompileError> {
    let unknown = || CompileError::Invalid(format!("unknown function `{name}`"));
    let mut overloads = environment().function(name).ok_or_else(unknown)?.overloads();
    Ok(overloads.any(|overload| {
        overload.is_member_function() == (style == Style::Method)
            && overload.arg_types().len() == arguments.len()
            && overload.arg_types().zip(arguments).all(|(wanted, given)| given.fits(wanted.kind()))
    }))
}

/// The interpreter declares few results.
fn result_of(function: &str) -> Type {
    match function {
        "dyn" | "getField" => Type::Dyn,
        "bool" | "contains" | "endsWith" | "matches" | "startsWith" | "unique" => Type::Bool,
        "indexOf" | "int" | "lastIndexOf" | "size" => Type::Int,
        "uint" => Type::Uint,
        "double" => Type::Double,
        "bytes" => Type::Bytes,
        "duration" => Type::Duration,
        "timestamp" => Type::Timestamp,
        "type" => Type::Name,
        "split" => Type::list(Type::String),
        "charAt" | "format" | "join" | "lowerAscii" | "replace" | "reverse" | "string"
        | "strings.quote" | "substring" | "trim" | "upperAscii" => Type::String,
        // `isEmail`, `getHours` and the like.
        _ if function.starts_with("is") => Type::Bool,
        _ if function.starts_with("get") => Type::Int,
        _ => Type::Dyn,
    }
}

fn arithmetic(operator: &str, left: &Type, right: &Type) -> Option<Type> {
    Some(match (operator, left, right) {
        (_, Type::Dyn, _) | (_, _, Type::Dyn) => Type::Dyn,
        (op::MODULO, Type::Double, _) => return None,
        _ if left.is_number() && left == right => left.clone(),
        (op::ADD, Type::String | Type::Bytes, _) if left == right => left.clone(),
        (op::ADD, Type::List(left), Type::List(right)) => Type::list(left.or(right)),
        (op::ADD | op::SUBSTRACT, Type::Duration, Type::Duration)
        | (op::SUBSTRACT, Type::Timestamp, Type::Timestamp) => Type::Duration,
        (op::ADD | op::SUBSTRACT, Type::Timestamp, Type::Duration)
        | (op::ADD, Type::Duration, Type::Timestamp) => Type::Timestamp,
        _ => return None,
    })
}

fn is_scalar(value: &Type) -> bool {
    value.is_number() || matches!(value, Type::Dyn | Type::Bool | Type::String | Type::Bytes)
}

fn is_ordered(value: &Type) -> bool {
    is_scalar(value) || matches!(value, Type::Duration | Type::Timestamp)
}

fn misfit(name: &str, arguments: &[Type]) -> CompileError {
    let types: Vec<String> = arguments.iter().map(Type::to_string).collect();
    CompileError::Invalid(format!("`{name}` cannot be called with ({})", types.join(", ")))
}
