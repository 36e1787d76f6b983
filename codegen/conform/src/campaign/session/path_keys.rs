//! Finds the value that an operation takes in its path, if that is not the one for the `GET`.
//!
//! `DELETE /teams/{team}` may take the name of a team that is read by its id. If an operation does
//! not find a resource, it is tried with the other values, and gets a [`PathKey`].

use counterpart_model::Method;
use counterpart_values::resources::{Address, find};

use super::Session;
use crate::campaign::knowledge::PathKey;
use crate::campaign::probe::{Exchange, Probe};
use crate::operation_index::OperationIndex;
use crate::resources::State;

/// A resource before its removal.
struct Snapshot {
    address: Address,
    body: Vec<u8>,
    /// The resources of the run at and below the address.
    own: Vec<Address>,
}

impl<'c> Session<'c> {
    /// Sends a request. If it fails, it is sent with the other identifying values of the resource
    /// in its path, and the operation keeps the key with which it finds the resource.
    pub(crate) fn send_with_any_path_key(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
    ) -> Option<Exchange> {
        let former = self.known.operations[at].path_key.clone();
        let mut others = self.known.other_path_keys(&probe.draft);
        others.retain(|key| Some(key) != former.as_ref());

        // If the `GET` takes the name as well as the id, it has shown which one the server prefers
        // for this number.
        let is_unclear = former.is_none() && self.known.may_misread_id(at, &probe.draft);
        let by_name = others.first().filter(|_| is_unclear);
        let status_by_name = by_name.and_then(|key| self.peek_as(probe, key));
        self.known.operations[at].takes_ids |= status_by_name.is_some_and(|status| status < 300);
        let took_ids = self.known.operations[at].takes_ids;

        // An id that may be the name of another resource is only sent after the names have failed.
        let is_still_unclear = is_unclear && self.known.may_misread_id(at, &probe.draft);
        let usual = if is_still_unclear { others.len() } else { 0 };
        let mut keys: Vec<Option<PathKey>> = others.into_iter().map(Some).collect();
        keys.insert(usual, former.clone());

        // Some servers fail when they cannot parse an id.
        let is_miss = |exchange: &Exchange| {
            let status = exchange.response.status;
            exchange.is_absent()
                || exchange.is_refused
                || (status >= 500 && status_by_name == Some(status))
        };
        let mut failure = None;
        for (index, key) in keys.into_iter().enumerate() {
            self.known.operations[at].path_key = key;
            let before = if index < usual { self.removed_by(probe) } else { None };
            let Some(exchange) = self.send(at, probe) else { break };
            if !is_miss(&exchange)
                && !before.is_some_and(|before| self.restore_if_unchanged(before, &exchange))
            {
                return Some(exchange);
            }

            if index == usual {
                failure = Some(exchange);
            } else {
                self.known.operations[at].takes_ids = true;
            }
        }

        // If the id is refused too, the reason may be the rest of the request.
        if failure.as_ref().is_some_and(|exchange| exchange.is_refused) {
            self.known.operations[at].takes_ids = took_ids;
        }
        self.known.operations[at].path_key = former;
        failure
    }

    /// The status of a `GET` for the resource of a request, with the value of another key.
    fn peek_as(&mut self, probe: &Probe<'c>, PathKey { path, place }: &PathKey) -> Option<u16> {
        let address = Address::new(path, &probe.draft.ids());
        let name = find(self.known.resources.aliases(&address), place)?.text.clone();
        Some(self.peek(&Address::below(path, &address.ids, name))?.status)
    }

    /// The resource that a `DELETE` is about to remove, if it can be read.
    fn removed_by(&mut self, probe: &Probe<'c>) -> Option<Snapshot> {
        let address = probe
            .draft
            .target()
            .filter(|_| probe.draft.layout.operation.method == Method::Delete)?;

        let body = self.peek(&address).filter(|response| response.status == 200)?.body;
        let own = self.known.resources.in_state(State::Own);
        let own = own.filter(|other| address.contains(other)).cloned().collect();
        Some(Snapshot { address, body, own })
    }

    /// Many servers confirm the removal of anything that they do not find. Returns true if this one
    /// has done so.
    fn restore_if_unchanged(&mut self, before: Snapshot, removal: &Exchange) -> bool {
        let is_unchanged = matches!(removal.response.status, 200 | 204)
            && self
                .peek(&before.address)
                .is_some_and(|after| after.status == 200 && after.body == before.body);
        if is_unchanged {
            before
                .own
                .into_iter()
                .for_each(|address| self.known.resources.set(address, State::Own));
        }
        is_unchanged
    }
}
