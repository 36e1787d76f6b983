//! Finds out which of a resource's values an operation takes in its path.
//!
//! A run addresses each resource by the value that its `GET` takes, but `DELETE /teams/{team}` may
//! want the name of a team that's read by its ID. So if an operation doesn't find a resource, the
//! request is resent with each other identifying value. The [`PathKey`] that works is remembered
//! for the operation's later requests.
//!
//! The ID normally goes first. But `DELETE /teams/3` could remove someone else's team that's named
//! `3`, so if that's possible, the ID is only sent after the names have failed.

use counterpart_model::Method;
use counterpart_values::resources::{Address, find};

use super::Session;
use crate::campaign::knowledge::PathKey;
use crate::campaign::probe::{Exchange, Probe};
use crate::operation_index::OperationIndex;
use crate::resources::State;

/// The keys to send a request with, in order.
struct Plan {
    attempts: Vec<(Attempt, Option<PathKey>)>,
    /// The status of a `GET` with the resource's name, if one was sent.
    status_by_name: Option<u16>,
}

/// Why a key is tried.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Attempt {
    /// It's a name, and it isn't safe to send the ID yet.
    BeforeId,
    /// The operation has used it so far. Without a key, that's the value that the `GET` takes.
    Usual,
    /// The usual key didn't find the resource.
    Fallback,
}

/// A resource before its removal.
struct Snapshot {
    address: Address,
    body: Vec<u8>,
    /// The resources of the run at and below the address.
    own: Vec<Address>,
}

impl Plan {
    /// Returns true if a response may mean that the server expected another key.
    fn is_miss(&self, exchange: &Exchange) -> bool {
        // Some servers fail when they can't parse an ID. Their `GET` then fails in the same way.
        let status = exchange.response.status;
        let is_parse_failure = status >= 500 && self.status_by_name == Some(status);
        exchange.is_absent() || exchange.is_refused || is_parse_failure
    }
}

impl<'c> Session<'c> {
    /// Sends a request with each key until one finds the resource, and keeps that key for the
    /// operation. If none does, returns the failure with the usual key.
    pub(crate) fn send_with_any_path_key(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
    ) -> Option<Exchange> {
        let plan = self.plan_path_keys(at, probe);
        let usual_key = self.known.operations[at].path_key.clone();
        let took_ids = self.known.operations[at].takes_ids;

        let mut failure = None;
        for (attempt, key) in &plan.attempts {
            // `send` takes the key from here, and checks that the path is safe with it.
            self.known.operations[at].path_key.clone_from(key);
            let before = if *attempt == Attempt::BeforeId { self.removed_by(probe) } else { None };
            let Some(exchange) = self.send(at, probe) else { break };

            let is_miss = plan.is_miss(&exchange)
                || before.is_some_and(|before| self.restore_if_unchanged(before, &exchange));
            match attempt {
                _ if !is_miss => return Some(exchange),
                Attempt::Usual => failure = Some(exchange),
                // A server that doesn't find a resource by its name won't read an ID as a name.
                Attempt::BeforeId | Attempt::Fallback => self.known.operations[at].takes_ids = true,
            }
        }

        let facts = &mut self.known.operations[at];
        facts.path_key = usual_key;
        // If the ID is refused too, the names may have failed because of the rest of the request.
        if failure.as_ref().is_some_and(|exchange| exchange.is_refused) {
            facts.takes_ids = took_ids;
        }
        failure
    }

    /// Orders the keys for a request. If its ID could be misread, this first reads the resource by
    /// its name.
    fn plan_path_keys(&mut self, at: OperationIndex, probe: &Probe<'c>) -> Plan {
        let usual = self.known.operations[at].path_key.clone();
        let mut others = self.known.other_path_keys(&probe.draft);
        others.retain(|key| Some(key) != usual.as_ref());
        let is_id_unsafe =
            |session: &Self| usual.is_none() && session.known.may_misread_id(at, &probe.draft);

        // If the `GET` takes the name as well as the ID, it has shown that the server reads this
        // number as an ID.
        let name = others.first().filter(|_| is_id_unsafe(self));
        let status_by_name = name.and_then(|key| self.peek_as(probe, key));
        self.known.operations[at].takes_ids |= status_by_name.is_some_and(|status| status < 300);

        let (attempt, usual_position) = if is_id_unsafe(self) {
            (Attempt::BeforeId, others.len())
        } else {
            (Attempt::Fallback, 0)
        };
        let mut attempts: Vec<_> = others.into_iter().map(|key| (attempt, Some(key))).collect();
        attempts.insert(usual_position, (Attempt::Usual, usual));
        Plan { attempts, status_by_name }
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

    /// Many servers confirm the removal of anything that they don't find. If this one has, marks the
    /// resources as the run's own again, and returns true.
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
