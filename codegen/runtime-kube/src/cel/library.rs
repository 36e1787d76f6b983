//! Calls the functions that only kube's library has. It is written for an older version of the
//! interpreter, so values are converted in both directions.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock};

use cel::objects::{Opaque, OptionalValue};
use cel::{ExecutionError, ResolveResult, Value};
use kube::core::cel::cel::common::ast::{CallExpr, Expr};
use kube::core::cel::{KubeCelExt, cel as older};

/// The functions for quantities, versions, named formats, and searching with a pattern.
pub(super) const FUNCTIONS: &str = "quantity isQuantity isInteger asInteger asApproximateFloat \
    sign add sub isGreaterThan isLessThan compareTo semver isSemver major minor patch validate \
    format.named format.dns1123Label format.dns1123Subdomain format.dns1035Label \
    format.dns1123LabelPrefix format.dns1123SubdomainPrefix format.dns1035LabelPrefix \
    format.qualifiedName format.labelValue find findAll";

static CONTEXT: LazyLock<older::Context<'static>> =
    LazyLock::new(|| older::Context::default().with_all());

/// A value of the library that only its own functions read, such as a quantity.
#[derive(Debug, PartialEq, Eq)]
struct Foreign(older::Value);

impl Opaque for Foreign {
    fn runtime_type_name(&self) -> &'static str {
        "kubernetes"
    }
}

/// The receiver of a method is its first argument.
pub(super) fn call(name: &str, is_method: bool, arguments: &[Value]) -> ResolveResult {
    let node = |expr| older::IdedExpr { id: 0, expr };
    let mut context = CONTEXT.new_inner_scope();
    let mut args = Vec::new();
    for (index, argument) in arguments.iter().enumerate() {
        context.add_variable_from_value(index.to_string(), to_older(argument));
        args.push(node(Expr::Ident(index.to_string())));
    }

    let target = is_method.then(|| Box::new(args.remove(0)));
    let call = node(Expr::Call(CallExpr { func_name: name.to_owned(), target, args }));
    match context.resolve(&call).map_err(|error| ExecutionError::function_error(name, error))? {
        // The library returns the format or `null`, and the API server an optional value.
        format if name == "format.named" => {
            Ok(optional((format != older::Value::Null).then(|| from_older(&format))))
        }
        result => Ok(from_older(&result)),
    }
}

/// The functions take no other types.
fn to_older(value: &Value) -> older::Value {
    match value {
        Value::Bool(truth) => (*truth).into(),
        Value::Int(number) => (*number).into(),
        Value::String(text) => text.as_str().into(),
        Value::Opaque(opaque) => opaque.downcast_ref().map(|Foreign(inner)| inner.clone()).into(),
        _ => older::Value::Null,
    }
}

fn from_older(value: &older::Value) -> Value {
    match value {
        older::Value::Bool(truth) => (*truth).into(),
        older::Value::Int(number) => (*number).into(),
        older::Value::Float(number) => (*number).into(),
        older::Value::String(text) => text.as_str().into(),
        older::Value::List(items) => items.iter().map(from_older).collect::<Vec<_>>().into(),
        older::Value::Map(map) => {
            let entries = map.map.iter().map(|(key, inner)| (key.to_string(), from_older(inner)));
            entries.collect::<HashMap<_, _>>().into()
        }
        _ => match <&older::objects::OptionalValue>::try_from(value) {
            Ok(inner) => optional(inner.value().map(from_older)),
            Err(_) => Value::Opaque(Arc::new(Foreign(value.clone()))),
        },
    }
}

pub(super) fn optional(inner: Option<Value>) -> Value {
    Value::Opaque(Arc::new(inner.map_or_else(OptionalValue::none, OptionalValue::of)))
}
