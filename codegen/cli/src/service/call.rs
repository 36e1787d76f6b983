//! The call that the example of a new project makes.

use counterpart_emit::example_credentials;
use counterpart_model::{Contract, Method, Operation, Presence};

/// A call of an operation whose request needs no knowledge of the API: `list_entries()`. Those that
/// only read are preferred, and then those without required parameters.
pub(super) fn example_call(contract: &Contract) -> Option<String> {
    first_call(contract.operations.iter(), contract).map(|(_, call)| call)
}

/// Like [`example_call`], for a call that's sure to reach its handler. Also returns the setters for
/// the credentials that it needs.
pub(super) fn testable_call(contract: &Contract) -> Option<(String, String)> {
    let operations = contract.operations.iter();
    let testable = operations.filter(|one| example_credentials(contract, one).is_some());
    let (operation, call) = first_call(testable, contract)?;
    Some((call, example_credentials(contract, operation)?))
}

/// Like [`example_call`], for the server of another party, on which it must change nothing.
pub(crate) fn reading_call(contract: &Contract) -> Option<String> {
    let reading = contract.operations.iter().filter(|operation| operation.method == Method::Get);
    first_call(reading, contract).map(|(_, call)| call)
}

fn first_call<'c>(
    operations: impl Iterator<Item = &'c Operation>,
    contract: &Contract,
) -> Option<(&'c Operation, String)> {
    let fitting = operations.filter(|operation| operation.is_served() && !operation.deprecated);
    let calls = fitting.filter_map(|operation| {
        let parameters = operation.parameters.iter();
        let required = parameters.filter(|parameter| parameter.presence == Presence::Required);
        let rank = (operation.method != Method::Get, required.count());
        Some((rank, (operation, counterpart_emit::example_call(contract, operation)?)))
    });
    calls.min_by_key(|(rank, _)| *rank).map(|(_, call)| call)
}
