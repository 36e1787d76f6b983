//! Calls for examples, which need no knowledge of the API.

use std::collections::BTreeSet;

use counterpart_model::{
    Alternative, ApiKeyPlace, Contract, Operation, Parameter, Presence, SchemeKind, Type,
};

use super::{credential_setter_name, method_name};
use crate::context::scope::Scope;
use crate::operations::{argument_order, request_fields};
use crate::print::literal::joined;

/// The call of an operation on a client, such as `get_pet(1)`. Returns `None` if it needs a body,
/// a struct of its fields, or a parameter that is no plain string, integer or boolean.
pub fn example_call(contract: &Contract, operation: &Operation) -> Option<String> {
    if request_fields(operation, &Scope::beside_types(contract, BTreeSet::new())).is_some() {
        return None;
    }
    let arguments = example_arguments(contract, operation)?;
    Some(format!("{}({})", method_name(operation, contract), joined(arguments)))
}

/// Returns the client setters that an [`example_call`] needs to reach its handler in-process, such
/// as `.with_token("placeholder")`. Returns `None` if anything but the authenticator could stop it.
pub fn example_credentials(contract: &Contract, operation: &Operation) -> Option<String> {
    let mut required = operation.parameters.iter().filter(|one| one.presence == Presence::Required);
    if operation.policy.gate.is_some()
        || contract.own_url(operation).is_some()
        || !required.all(|parameter| accepts_example(parameter, contract))
    {
        return None;
    }

    let alternatives = &operation.security.alternatives;
    if alternatives.is_empty() {
        return Some(String::new());
    }
    alternatives.iter().filter_map(|one| placeholders(one, contract)).min_by_key(String::len)
}

fn accepts_example(parameter: &Parameter, contract: &Contract) -> bool {
    const LENGTH: u64 = "example".len() as u64;
    match contract.types.behind(&parameter.ty) {
        Type::Text(text) => {
            let lengths = text.min_length.unwrap_or(0)..=text.max_length.unwrap_or(LENGTH);
            lengths.contains(&LENGTH)
                && text.format.is_none()
                && text.patterns.is_empty()
                && parameter.segments.is_none()
        }
        Type::Integer(integer) => integer.multiple_of.is_none(),
        _ => true,
    }
}

fn placeholders(alternative: &Alternative, contract: &Contract) -> Option<String> {
    let mut setters = Vec::new();
    let mut authorization = Vec::new();
    for (id, _) in &alternative.schemes {
        let scheme = contract.schemes.get(id.0 as usize)?;
        match &scheme.kind {
            SchemeKind::MutualTls => return None,
            SchemeKind::ApiKey(place, name)
                if *place != ApiKeyPlace::Header || !name.eq_ignore_ascii_case("authorization") => {
            }
            kind => authorization.push(kind),
        }
        let user = if scheme.kind == SchemeKind::Basic { "\"user\", " } else { "" };
        let setter = credential_setter_name(scheme, contract);
        setters.push(format!(".{setter}({user}\"placeholder\")"));
    }
    // A request only has one `Authorization` header.
    authorization.dedup();
    (authorization.len() <= 1).then(|| setters.concat())
}

/// A value for each required input. `text` is the one for strings.
pub(crate) fn example_arguments(contract: &Contract, operation: &Operation) -> Option<Vec<String>> {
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
    required
        .iter()
        .map(|parameter| example_value(scope.resolved(&parameter.ty), r#""example""#))
        .collect()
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
