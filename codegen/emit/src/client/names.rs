//! Method names that come from the document.
//!
//! Clients and calls have built-in methods, which mean the same in every crate. A name from the
//! document that collides with one gets a trailing underscore.

use counterpart_model::{Contract, Operation, Scheme};

use crate::print::free_name::with_suffix;

/// The methods from the runtime's `generated_client!` macro, plus `with_server` and `clone`.
const CLIENT_METHODS: &[&str] = &[
    "call",
    "clone",
    "with_body_limit",
    "with_credential",
    "with_deadline",
    "with_decoded_limit",
    "with_header",
    "with_longest_delay",
    "with_repetition",
    "with_request_validation",
    "with_server",
    "with_stream_timeout",
    "with_timeout",
    "with_tolerance",
    "without_repetition",
];

/// The methods from the runtime's `call!` macro, plus `items` and `pages`. Those two are always
/// reserved, so that adding a pagination rule doesn't rename a setter.
const CALL_METHODS: &[&str] =
    &["items", "pages", "reply", "with_deadline", "with_header", "with_options", "with_timeout"];

/// Returns the name of an operation's client method.
pub(crate) fn method_name(operation: &Operation, contract: &Contract) -> String {
    let name = &operation.names.method;
    if !CLIENT_METHODS.contains(&name.as_str()) {
        return name.clone();
    }
    with_underscores(name, |name| has_operation(name, contract))
}

/// Returns `with_token` for a security scheme named `token`.
pub(crate) fn credential_setter_name(scheme: &Scheme, contract: &Contract) -> String {
    let name = default_setter_name(scheme);
    let needs_suffix =
        CLIENT_METHODS.contains(&name.as_str()) || is_operation_method(&name, contract);
    if !needs_suffix {
        return name;
    }
    with_underscores(&name, |name| {
        is_operation_method(name, contract)
            || contract.schemes.iter().any(|other| default_setter_name(other) == name)
    })
}

/// Returns the name of a call's setter for a request field.
pub(super) fn setter_name(field: &str, operation: &Operation) -> String {
    let is_wait = field == "wait" && operation.policy.long_running.is_some();
    if !CALL_METHODS.contains(&field) && !is_wait {
        return field.to_owned();
    }
    with_underscores(field, |name| operation.parameters.iter().any(|other| other.name.rust == name))
}

/// Returns true if an operation or a security scheme gives the client a method with this name.
pub(super) fn is_from_document(name: &str, contract: &Contract) -> bool {
    has_operation(name, contract)
        || contract.schemes.iter().any(|one| credential_setter_name(one, contract) == name)
}

fn default_setter_name(scheme: &Scheme) -> String {
    let scheme = scheme.name.rust.trim_start_matches("r#");
    format!("with_{scheme}")
}

/// Returns true if an operation's method has this name after collisions are resolved.
fn is_operation_method(name: &str, contract: &Contract) -> bool {
    contract.operations.iter().any(|operation| method_name(operation, contract) == name)
}

/// Returns true if an operation's method has this name before collisions are resolved.
fn has_operation(name: &str, contract: &Contract) -> bool {
    contract.operations.iter().any(|one| one.names.method == name)
}

/// Appends one underscore, and more as long as the name is taken.
fn with_underscores(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    with_suffix(&format!("{name}_"), "_", is_taken)
}
