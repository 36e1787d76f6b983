//! Removes the resources of a run, and lists those that stay.

use std::collections::HashMap;

use counterpart_model::Method;

use super::Campaign;
use super::exchange::{Probe, Purpose};
use crate::http::leftovers::Leftovers;
use crate::http::paths::title;
use crate::http::resources::{Address, State};

impl Campaign<'_> {
    /// Deletes a resource of this run. Returns the status, if the request was sent and got a
    /// response.
    pub(super) fn discard(&mut self, address: &Address) -> Option<u16> {
        self.visit(Method::Delete, address, "a resource of this run is deleted")
    }

    /// Deletes the resources of this run, the newest first, since they may refer to older ones.
    pub(super) fn clean_up(&mut self) -> Leftovers {
        let own: Vec<Address> = self.resources.in_state(State::Own).cloned().collect();
        let mut statuses = HashMap::new();
        // An older resource may also refer to a newer one, which then stays until the second pass.
        for address in own.iter().rev().chain(own.iter().rev()) {
            if self.is_own(address)
                && let Some(status) = self.discard(address)
            {
                statuses.insert(address, status);
            }
        }
        let mut leftovers = Leftovers::default();
        for address in &own {
            // The removal of another resource may have taken this one with it.
            if self.is_own(address) && self.resources.has_reached(&address.template) {
                self.visit(Method::Get, address, "a resource of this run is read at the end");
            }
            if self.is_own(address) {
                let reason = self.reason_for_staying(address, statuses.get(address).copied());
                leftovers.add(reason, self.client.redact(&address.path()));
            }
        }
        (0..self.subjects.len()).for_each(|at| self.list_untouched(at, &mut leftovers));
        leftovers
    }

    fn is_own(&self, address: &Address) -> bool {
        self.resources.state(address) == Some(State::Own)
    }

    fn visit(&mut self, method: Method, address: &Address, description: &str) -> Option<u16> {
        let at = self.find(method, &address.template).filter(|at| self.can_clean_up(*at))?;
        let draft = self.draft_for(at, address)?;
        let probe = Probe { purpose: Purpose::CleanUp, ..Probe::valid(draft, description) };
        let has_succeeded = self.subjects[at].reach.has_succeeded;
        let exchange = if has_succeeded {
            self.send(at, &probe)
        } else {
            self.send_in_any_spelling(at, &probe)
        }?;
        // If no resource of this kind was ever found, the path may be wrong, and the resource is
        // still there. The same holds for a name in the path, which may have changed.
        let is_spelled = method == Method::Delete && self.subjects[at].spelling.is_some();
        let is_checked_later = is_spelled && self.find(Method::Get, &address.template).is_some();
        if exchange.is_absent()
            && self.resources.has_reached(&address.template)
            && !is_checked_later
        {
            self.resources.remove(address);
        }
        Some(exchange.response.status)
    }

    fn reason_for_staying(&self, address: &Address, status: Option<u16>) -> String {
        let Some(at) = self.find(Method::Delete, &address.template) else {
            return "the document has no `DELETE` that can be called".to_owned();
        };
        let removal = title(self.subjects[at].operation);
        match status {
            Some(status) => format!("{removal} responded with {status}"),
            None => format!("{removal} could not be sent safely or in time, or got no response"),
        }
    }

    /// Adds what an operation may have created, and the run could not take for its own.
    fn list_untouched(&self, at: usize, leftovers: &mut Leftovers) {
        let creator = title(self.subjects[at].operation);
        let evidence = &self.subjects[at].evidence;
        let is_gone = |address: &Address| self.resources.state(address) == Some(State::Gone);
        for doubt in evidence.doubts.iter().filter(|doubt| !is_gone(&doubt.address)) {
            let reason = format!("{creator} has not shown whether it responds with a new resource");
            leftovers.add(reason, self.client.redact(&doubt.address.path()));
        }
        let strays =
            evidence.strays.iter().filter(|stray| !stray.parent.as_ref().is_some_and(is_gone));
        for stray in strays {
            let parent = stray.parent.as_ref().map(|parent| format!(" below {}", parent.path()));
            let mark = stray.mark.as_ref().map(|mark| format!(" in which {mark}"));
            let resource =
                format!("a resource{}{}", parent.unwrap_or_default(), mark.unwrap_or_default());
            leftovers.add(
                format!("the responses of {creator} lead to no path"),
                self.client.redact(&resource),
            );
        }
    }
}
