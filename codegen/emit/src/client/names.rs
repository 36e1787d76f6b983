//! The names of methods that come from the document.
//!
//! Clients and calls have methods of their own, whose names mean the same in every crate. A name
//! from the document that equals one of them gets a trailing underscore.

use counterpart_model::interface::Difference;
use counterpart_model::{Contract, Operation, Scheme};

use crate::interface::Interface;

use crate::print::free_name::with_suffix;

/// The methods of the runtime's macro `generated_client!`, `with_server`, and `clone` of the trait.
const OF_CLIENTS: &[&str] = &[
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

/// The methods of the runtime's macro `call!`, and those of a list. The latter are reserved in all
/// calls, so that a new rule for pages renames no setter.
const OF_CALLS: &[&str] =
    &["items", "pages", "reply", "with_deadline", "with_header", "with_options", "with_timeout"];

/// The method of the client for an operation.
pub(crate) fn method_name(operation: &Operation, contract: &Contract) -> String {
    let name = &operation.names.method;
    if !OF_CLIENTS.contains(&name.as_str()) {
        return name.clone();
    }
    with_underscores(name, |name| has_operation(name, contract))
}

/// `with_token` for the security scheme `token`.
pub(crate) fn credential_setter_name(
    scheme: &Scheme,
    contract: &Contract,
    interface: Interface,
) -> String {
    let plain_name =
        |scheme: &Scheme| format!("with_{}", scheme.name.rust.trim_start_matches("r#"));
    let is_of_operation =
        |name: &str| contract.operations.iter().any(|one| method_name(one, contract) == name);

    let name = plain_name(scheme);
    let is_taken = OF_CLIENTS.contains(&name.as_str()) || is_of_operation(&name);
    if !is_taken || !interface.has(Difference::OwnedCalls) {
        return name;
    }
    with_underscores(&name, |name| {
        is_of_operation(name) || contract.schemes.iter().any(|other| plain_name(other) == name)
    })
}

/// The setter of a call for a field of the request.
pub(super) fn setter_name(field: &str, operation: &Operation) -> String {
    let is_wait = field == "wait" && operation.policy.long_running.is_some();
    if !OF_CALLS.contains(&field) && !is_wait {
        return field.to_owned();
    }
    with_underscores(field, |name| operation.parameters.iter().any(|other| other.name.rust == name))
}

/// Returns true if an operation or a security scheme gives the client a method with this name.
pub(super) fn is_from_document(name: &str, contract: &Contract, interface: Interface) -> bool {
    has_operation(name, contract)
        || contract
            .schemes
            .iter()
            .any(|one| credential_setter_name(one, contract, interface) == name)
}

fn has_operation(name: &str, contract: &Contract) -> bool {
    contract.operations.iter().any(|operation| operation.names.method == name)
}

/// Appends one underscore, and more as long as the name is taken.
fn with_underscores(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    with_suffix(&format!("{name}_"), "_", is_taken)
}
