//! Removes the resources of a run, and lists those that stay.

use std::collections::HashMap;

use counterpart_model::Method;
use counterpart_values::resources::{Address, title};

use crate::http::campaign::Campaign;
use crate::http::campaign::sending::exchange::{Probe, Purpose};
use crate::http::leftovers::Leftovers;
use crate::http::resources::State;

impl Campaign<'_> {
    /// Deletes a resource of this run. Returns the status, if the request was sent and got a
    /// response.
    pub(crate) fn discard(&mut self, address: &Address) -> Option<u16> {
        self.visit(Method::Delete, address, "a resource of this run is deleted")
    }

    /// Deletes the resources of this run, the newest first, since they may refer to older ones.
    pub(crate) fn clean_up(&mut self) -> Leftovers {
        let own: Vec<Address> = self.known.resources.in_state(State::Own).cloned().collect();
        let mut statuses = HashMap::new();
        // An older resource may also refer to a newer one, which then stays until the second pass.
        for address in own.iter().rev().chain(own.iter().rev()) {
            if self.is_still_own(address)
                && let Some(status) = self.discard(address)
            {
                statuses.insert(address, status);
            }
        }

        let mut leftovers = Leftovers::default();
        for address in &own {
            // The removal of another resource may have taken this one with it.
            if self.is_still_own(address) && self.known.resources.has_reached(&address.template) {
                self.visit(Method::Get, address, "a resource of this run is read at the end");
            }

            if self.is_still_own(address) {
                let reason = self.reason_for_staying(address, statuses.get(address).copied());
                leftovers.add(reason, self.sender.client.redact(&address.path()));
            }
        }
        (0..self.progress.len()).for_each(|at| self.list_untouched(at, &mut leftovers));
        leftovers
    }

    fn is_still_own(&self, address: &Address) -> bool {
        self.known.resources.state(address) == Some(State::Own)
    }

    /// Reads or deletes a resource of the run, whatever the limit of requests is. Returns the
    /// status.
    fn visit(&mut self, method: Method, address: &Address, description: &str) -> Option<u16> {
        let at =
            self.known.find(method, &address.template).filter(|at| self.may_send_uncounted(*at))?;
        let draft = self.draft_for(at, address)?;
        let probe = Probe { purpose: Purpose::CleanUp, ..Probe::valid(draft, description) };
        let has_succeeded = self.progress[at].reach.has_succeeded;
        let exchange = if has_succeeded {
            self.send(at, &probe)
        } else {
            self.send_with_any_path_key(at, &probe)
        }?;

        // If no resource of this kind was ever found, the path may be wrong, and the resource is
        // still there. The same holds for a name in the path, which may have changed.
        let is_by_name = method == Method::Delete && self.known.operations[at].path_key.is_some();
        let is_checked_later =
            is_by_name && self.known.find(Method::Get, &address.template).is_some();
        if exchange.is_absent()
            && self.known.resources.has_reached(&address.template)
            && !is_checked_later
        {
            self.known.resources.remove(address);
        }
        Some(exchange.response.status)
    }

    fn reason_for_staying(&self, address: &Address, status: Option<u16>) -> String {
        let Some(at) = self.known.find(Method::Delete, &address.template) else {
            return "the document has no `DELETE` that can be called".to_owned();
        };
        let removal = title(self.operation(at));
        match status {
            Some(status) => format!("{removal} responded with {status}"),
            None => format!("{removal} could not be sent safely or in time, or got no response"),
        }
    }

    /// Adds what an operation may have created, and the run could not take for its own.
    fn list_untouched(&mut self, at: usize, leftovers: &mut Leftovers) {
        let creator = title(self.operation(at));

        for one in std::mem::take(&mut self.progress[at].creations.unconfirmed) {
            // The removal of another resource may have taken this one with it.
            let resources = &self.known.resources;
            let is_gone = resources.state(&one.address) == Some(State::Gone)
                || (resources.has_reached(&one.address.template) && self.is_absent(&one.address));
            if is_gone {
                continue;
            }

            let reason = format!("{creator} has not shown whether it responds with a new resource");
            leftovers.add(reason, self.sender.client.redact(&one.address.path()));
        }

        for description in self.remaining_pathless(at) {
            let reason = format!("the responses of {creator} lead to no path");
            leftovers.add_pathless(reason, self.sender.client.redact(&description));
        }
    }
}
