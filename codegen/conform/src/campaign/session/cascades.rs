//! Replaces the resources of the run that the server has deleted together with another one.
//!
//! The removal of a test author may take the book with it that a baseline uses. Each later trial
//! would then be refused for that book, and test nothing.

use counterpart_model::Method;
use counterpart_values::json::scalar;
use counterpart_values::resources::{Address, ItemPath, is_reading};

use super::Session;
use crate::campaign::safety::references::Reference;
use crate::draft::{Draft, Spot};
use crate::operation_index::OperationIndex;
use crate::resources::State;

/// Maximum number of the run's resources that are read in search of one that still exists. One
/// removal may take dozens with it.
const MAX_CANDIDATES: usize = 100;

impl<'c> Session<'c> {
    /// Marks the resource in the path of an operation's baseline as gone, if it is.
    pub(super) fn check_target_of_baseline(&mut self, at: OperationIndex) {
        let baseline = self.known.baseline(at);
        if let Some(address) = baseline.and_then(|baseline| baseline.draft.last_address()) {
            self.forget_if_deleted(&address);
        }
    }

    /// Points the path of a request at a resource that no removal has taken with it.
    pub(super) fn aim_at_survivor(&mut self, at: OperationIndex, draft: &mut Draft<'c>) {
        for _ in 0..MAX_CANDIDATES {
            self.aim(at, draft, 0);
            let Some(address) = draft.last_address() else { return };
            let before = self.known.resources.state(&address);

            self.forget_if_deleted(&address);
            if self.known.resources.state(&address) == before {
                return;
            }
        }
    }

    /// Points the references to deleted resources at others, except within the `changed` part.
    pub(super) fn replace_deleted_referents(
        &mut self,
        at: OperationIndex,
        mut draft: Draft<'c>,
        changed: Option<&Spot>,
    ) -> Draft<'c> {
        if self.survivors.is_none() || is_reading(draft.layout.operation) {
            return draft;
        }

        for reference in self.known.references(at, &draft) {
            let is_changed = changed.is_some_and(|changed| changed.contains(&reference.spot));
            let own = if is_changed { None } else { self.own_referent(&reference) };
            let Some((kind, address)) = own else { continue };

            self.forget_if_deleted(&address);
            if self.known.resources.is_gone(&address)
                && let Some(other) = self.survivor_or_new(&kind)
                && let Some(value) = self.values_for(&reference, &other).into_iter().next()
                && let Some(renewed) = self.with_value(at, &draft, &reference, value)
            {
                draft = renewed;
            }
        }
        draft
    }

    /// The resource of the run that a reference means, even if it is gone.
    fn own_referent(&self, reference: &Reference) -> Option<(ItemPath, Address)> {
        let resources = &self.known.resources;
        let id = scalar(&reference.value)?;
        reference.kinds().iter().find_map(|kind| {
            let mut own = self.known.created_by_run(kind);
            let address = own.find(|one| resources.id_for(&reference.name, one) == Some(&id))?;
            Some((kind.clone(), address.clone()))
        })
    }

    fn survivor_or_new(&mut self, kind: &ItemPath) -> Option<Address> {
        let own = self.known.resources.at(kind, State::Own).take(MAX_CANDIDATES);
        for address in own.cloned().collect::<Vec<_>>() {
            self.forget_if_deleted(&address);
            if self.known.is_own(&address) {
                return Some(address);
            }
        }
        self.create(kind)
    }

    /// Reads a resource of the run, once after each removal.
    fn forget_if_deleted(&mut self, address: &Address) {
        let can_tell =
            self.known.is_own(address) && self.known.resources.has_reached(&address.template);
        if !can_tell || !self.survivors.as_mut().is_some_and(|read| read.insert(address.clone())) {
            return;
        }
        if !self.is_absent(address) {
            return;
        }

        // The resource may only be hidden, and must not stay behind then.
        if self.known.find(Method::Delete, &address.template).is_some() {
            self.discard(address);
        } else {
            self.known.resources.remove(address);
        }
    }
}
