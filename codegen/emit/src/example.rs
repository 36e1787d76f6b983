//! Requests for examples, which need no knowledge of the API.

use std::collections::BTreeSet;

use counterpart_model::{Contract, Operation, Parameter, Presence, Type};

use crate::operations::place_in_request;
use crate::print::literal::joined;
use crate::scope::Scope;

/// An expression for a request of an operation, such as `GetPetRequest::new(1)`. Returns `None` if
/// the request needs a body, or a parameter that is no plain string, integer or boolean.
pub fn example_request(contract: &Contract, operation: &Operation) -> Option<String> {
    let has_constructor = operation.parameters.iter().all(|parameter| parameter.name.rust != "new");
    if !has_constructor || operation.body.as_ref().is_some_and(|body| body.required) {
        return None;
    }
    let mut required: Vec<&Parameter> = operation
        .parameters
        .iter()
        .filter(|parameter| parameter.presence == Presence::Required)
        .collect();
    required.sort_by_key(|&parameter| {
        let field = parameter.name.rust.trim_start_matches("r#");
        (place_in_request(operation, field), field)
    });
    let scope = Scope::beside_types(contract, BTreeSet::new());
    let arguments: Vec<String> = required
        .iter()
        .map(|parameter| example_value(scope.resolved(&parameter.ty)))
        .collect::<Option<_>>()?;

    // Constructors stay the same when an operation gets optional parameters.
    let constructor = if arguments.is_empty() { "default" } else { "new" };
    Some(format!("{}::{constructor}({})", operation.names.request, joined(arguments)))
}

fn example_value(ty: &Type) -> Option<String> {
    match ty {
        Type::Boolean => Some("true".to_owned()),
        Type::Integer(integer) if integer.own.is_none() => {
            Some(integer.minimum.max(1).min(integer.maximum).to_string())
        }
        Type::Text(text) if text.is_string() => Some("\"example\".to_owned()".to_owned()),
        _ => None,
    }
}
