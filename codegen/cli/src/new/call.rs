//! The call that the example of a new service makes.

use counterpart_emit::example_request;
use counterpart_model::{Contract, Method, Presence};

/// A call of an operation whose request needs no knowledge of the API:
/// `list_entries(&ListEntriesRequest::default())`. Those that only read are preferred, and then
/// those without required parameters.
pub(super) fn example_call(contract: &Contract) -> Option<String> {
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    let calls = served.filter_map(|operation| {
        let required = operation
            .parameters
            .iter()
            .filter(|parameter| parameter.presence == Presence::Required);
        let call =
            format!("{}(&{})", operation.names.method, example_request(contract, operation)?);
        Some(((operation.method != Method::Get, required.count()), call))
    });
    calls.min_by_key(|(rank, _)| *rank).map(|(_, call)| call)
}
