//! Removes the resources of a run, and lists those that stay.

use std::collections::HashMap;

use counterpart_model::Method;
use counterpart_values::resources::Address;

use crate::campaign::session::Session;
use crate::leftovers::Leftovers;
use crate::operation_index::OperationIndex;
use crate::resources::State;

pub(crate) struct CleanUp<'s, 'c> {
    session: &'s mut Session<'c>,
    leftovers: Leftovers,
}

impl<'s, 'c> CleanUp<'s, 'c> {
    pub(crate) fn run(session: &'s mut Session<'c>) -> Leftovers {
        let mut clean_up = Self { session, leftovers: Leftovers::default() };
        clean_up.delete_own();
        clean_up.session.creations.indices().for_each(|at| clean_up.list_untouched(at));
        clean_up.leftovers
    }

    /// Deletes the resources of this run, the newest first, since they may refer to older ones.
    fn delete_own(&mut self) {
        let own: Vec<Address> =
            self.session.known.resources.in_state(State::Own).cloned().collect();
        let mut statuses = HashMap::new();
        // An older resource may also refer to a newer one, which then stays until the second pass.
        for address in own.iter().rev().chain(own.iter().rev()) {
            if self.session.known.is_own(address)
                && let Some(status) = self.session.discard(address)
            {
                statuses.insert(address, status);
            }
        }

        for address in &own {
            // The removal of another resource may have taken this one with it.
            if self.session.known.is_own(address)
                && self.session.known.resources.has_reached(&address.template)
            {
                self.session.visit(
                    Method::Get,
                    address,
                    "a test resource is fetched during cleanup",
                );
            }

            if self.session.known.is_own(address) {
                let reason = self.reason_for_staying(address, statuses.get(address).copied());
                self.leftovers.add(reason, self.session.sender.redact(&address.path()));
            }
        }
    }

    fn reason_for_staying(&self, address: &Address, status: Option<u16>) -> String {
        let Some(at) = self.session.known.find(Method::Delete, &address.template) else {
            return "the document has no usable `DELETE` operation for their URLs".to_owned();
        };
        let removal = self.session.known.title(at);
        match status {
            Some(status) => format!("{removal} returned {status}"),
            None => format!("{removal} got no response, or was skipped for safety or lack of time"),
        }
    }

    /// Adds what an operation may have created, and the run could not take for its own.
    fn list_untouched(&mut self, at: OperationIndex) {
        let session = &mut *self.session;
        let creator = session.known.title(at);
        let creations = std::mem::take(&mut session.creations[at]);

        for address in creations.unconfirmed() {
            // The removal of another resource may have taken this one with it.
            let resources = &session.known.resources;
            let is_gone = resources.is_gone(address)
                || (resources.has_reached(&address.template) && session.is_absent(address));
            if !is_gone {
                let reason =
                    format!("couldn't tell whether {creator} returns new or existing resources");
                self.leftovers.add(reason, session.sender.redact(&address.path()));
            }
        }

        let Session { known, existing, sender, .. } = session;
        let reader = known.find(Method::Get, &known.operations[at].template);
        let growth = || existing.lists.exact_growth(sender, reader?);
        for description in creations.into_pathless(&known.resources, growth) {
            let reason = format!("couldn't work out their URLs from the {creator} responses");
            self.leftovers.add_pathless(reason, sender.redact(&description));
        }
    }
}

/// The warning for a run that may have left accounts behind, whose passwords anyone can derive.
pub(crate) fn leftover_accounts(Session { known, records, .. }: &Session<'_>) -> Option<String> {
    let stays = |account: &Option<Address>| {
        account.as_ref().is_none_or(|address| {
            // A renamed account is gone from its first address.
            let mut own = known.resources.in_state(State::Own);
            !known.resources.is_gone(address) || own.any(|own| own.template == address.template)
        })
    };
    let creators = records.indices().filter(|at| records[*at].accounts.iter().any(stays));
    let creators: Vec<String> = creators.map(|at| known.title(at)).collect();
    (!creators.is_empty()).then(|| {
        format!(
            "test data from `{}` may remain as working accounts; delete them, because anyone who \
             knows the seed can derive their passwords",
            creators.join("`, `")
        )
    })
}
