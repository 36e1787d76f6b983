//! Calls for examples, which need no knowledge of the API.

use std::collections::BTreeSet;

use counterpart_model::{Contract, Operation, Parameter, Presence, Type};

use crate::client::method_name;
use crate::operations::{argument_order, request_fields};
use crate::print::literal::joined;
use crate::scope::Scope;

/// The call of an operation on a client, such as `get_pet(1)`. Returns `None` if it needs a body,
/// a struct of its fields, or a parameter that is no plain string, integer or boolean.
pub fn example_call(contract: &Contract, operation: &Operation) -> Option<String> {
    if request_fields(operation, &Scope::beside_types(contract, BTreeSet::new())).is_some() {
        return None;
    }
    let arguments = arguments(contract, operation, "\"example\"")?;
    Some(format!("{}({})", method_name(operation, contract), joined(arguments)))
}

/// Like [`example_call`], for the interfaces before `v4`: `GetPetRequest::new(1)`.
#[doc(hidden)]
pub fn example_request(contract: &Contract, operation: &Operation) -> Option<String> {
    if operation.parameters.iter().any(|parameter| parameter.name.rust == "new") {
        return None;
    }
    let arguments = arguments(contract, operation, "\"example\".to_owned()")?;

    // Constructors stay the same when an operation gets optional parameters.
    let constructor = if arguments.is_empty() { "default" } else { "new" };
    Some(format!("{}::{constructor}({})", operation.names.request, joined(arguments)))
}

/// A value for each required input. `text` is the one for strings.
fn arguments(contract: &Contract, operation: &Operation, text: &str) -> Option<Vec<String>> {
    if operation.body.as_ref().is_some_and(|body| body.required) {
        return None;
    }
    let mut required: Vec<&Parameter> = operation
        .parameters
        .iter()
        .filter(|parameter| parameter.presence == Presence::Required)
        .collect();
    required.sort_by_key(|&parameter| argument_order(operation, &parameter.name.rust));

    let scope = Scope::beside_types(contract, BTreeSet::new());
    required.iter().map(|parameter| example_value(scope.resolved(&parameter.ty), text)).collect()
}

/// `text` is the value for a string.
pub(crate) fn example_value(ty: &Type, text: &str) -> Option<String> {
    match ty {
        Type::Boolean => Some("true".to_owned()),
        Type::Integer(integer) if integer.own.is_none() => {
            Some(integer.minimum.max(1).min(integer.maximum).to_string())
        }
        Type::Text(rules) if rules.is_string() => Some(text.to_owned()),
        _ => None,
    }
}
