//! Learns by which fields of a `POST` the server selects an existing resource.
//!
//! The first successful request is sent again. If the server refuses it or adds a second resource,
//! no field selects one. If it responds with the same resource, each field in turn gets a new
//! value, and those that lead to another resource are the ones that select.

use counterpart_values::resources::Address;

use super::{BaselineSearch, TWICE};
use crate::campaign::knowledge::fields::{Kind, Role};
use crate::campaign::probe::{Exchange, Probe, USUAL};
use crate::draft::Draft;
use crate::operation_index::OperationIndex;

/// Maximum number of fields whose role is tested, with one request each.
const MAX_TESTED: usize = 12;

impl<'c> BaselineSearch<'_, 'c> {
    /// `first` is the resource in the response to `draft`, and `again` the second exchange.
    pub(super) fn learn_roles(
        &mut self,
        at: OperationIndex,
        draft: &Draft<'c>,
        first: Option<&Address>,
        again: &Exchange,
    ) {
        // The first response may have had an existing resource, whatever the request was.
        let is_own = |address: &Address| self.session.known.is_own(address);
        if let Some(second) = &again.created
            && first.is_some_and(|first| !is_own(first))
        {
            let third = self.session.send(at, &Probe::valid(draft.clone(), TWICE));
            if let Some(third) = third.filter(|third| third.rewritten.is_none()) {
                self.compare_repetition(at, draft, Some(second), &third);
            }
        } else {
            self.compare_repetition(at, draft, first, again);
        }
    }

    fn compare_repetition(
        &mut self,
        at: OperationIndex,
        draft: &Draft<'c>,
        first: Option<&Address>,
        again: &Exchange,
    ) {
        let mut fields = self.session.known.fields(at, draft);
        let is_refused = matches!(again.response.status, 400 | 409 | 412 | 422);
        let addresses = first.zip(again.addressed.as_ref());
        if is_refused || addresses.is_some_and(|(first, second)| first != second) {
            let roles = fields.into_iter().map(|field| (field.place, Role::DoesNotSelect));
            self.session.known.operations[at].roles.extend(roles);
            return;
        }
        let Some((first, _)) = addresses else { return };

        // Names and ids come first, since they are the likeliest to select.
        fields.retain(|field| !self.session.known.is_intended(draft, field));
        fields.sort_by_key(|field| field.kind == Kind::Other);
        for field in fields.into_iter().take(MAX_TESTED) {
            let mut other = draft.clone();
            if !self.session.builder.replace_all(&mut self.session.known, &mut other, &[&field]) {
                continue;
            }

            let exchange = self.session.send(at, &Probe::valid(other, USUAL));
            if let Some(address) = exchange.and_then(|exchange| exchange.addressed) {
                let role = if address == *first { Role::DoesNotSelect } else { Role::Selects };
                self.session.known.operations[at].roles.insert(field.place, role);
            }
        }
    }
}
