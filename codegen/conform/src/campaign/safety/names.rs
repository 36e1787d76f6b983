//! Checks whether a name in a write could select an existing resource.
//!
//! On many servers, `POST /jobs {"name": "nightly"}` replaces the job with that name, although the
//! document doesn't say so.

use counterpart_model::Type;
use counterpart_values::names::is_id;
use counterpart_values::resources::Address;

use super::guard::stores_values;
use super::readings::drafts_as_read;
use crate::campaign::knowledge::Knowledge;
use crate::campaign::knowledge::fields::{Field, Kind, Role};
use crate::campaign::probe::Probe;
use crate::draft::Draft;
use crate::operation_index::OperationIndex;
use crate::provenance::{free_part, is_varied};

impl<'c> Knowledge<'c> {
    /// Whether a request has the name or key of a resource that may exist, or lets the server
    /// choose the name.
    pub(super) fn may_select_others(&self, at: OperationIndex, probe: &Probe<'c>) -> bool {
        if !stores_values(probe.draft.layout.operation) {
            return false;
        }
        drafts_as_read(probe).iter().any(|draft| {
            let fields = self.fields(at, draft);
            self.lacks_selector(at, &fields)
                || self.has_existing_key(at, draft)
                || fields.iter().any(|field| self.is_risky_name(at, draft, field))
        })
    }

    /// The addresses that resources with a request's made-up names would have.
    ///
    /// The same seed yields the same names, so an earlier run may have left a resource there. It
    /// doesn't belong to this run, and someone may be using it by now.
    pub(crate) fn addresses_of_made_up_names(
        &self,
        at: OperationIndex,
        draft: &Draft<'c>,
    ) -> Vec<Address> {
        let Some(path) = &self.operations[at].target.path else { return Vec::new() };
        let ids = draft.ids();
        let takes_names = self.resources.is_addressed_by_name(path)
            || !(self.resources.has_key(path) || is_id(&path.parameter));
        // `POST /user/repos` lacks the owner for `/repos/{owner}/{repo}`.
        let has_parents = ids.len() + 1 >= path.depth;
        if !stores_values(draft.layout.operation) || !takes_names || !has_parents {
            return Vec::new();
        }

        self.fields(at, draft)
            .iter()
            .filter(|field| field.kind != Kind::Other && self.is_unique(draft, field))
            .filter(|field| !self.is_intended(draft, field))
            .map(Field::text)
            .filter(|name| !self.provenance.is_borrowed(name))
            .map(|name| Address::below(path, &ids, name))
            // An earlier run can't have written below this run's resources.
            .filter(|address| !self.is_own(address) && !self.has_own_ancestor(address))
            .collect()
    }

    /// Whether a value is deliberate: the user named it, or it's the ID of an own resource or of a
    /// known resource that the request refers to.
    pub(crate) fn is_intended(&self, draft: &Draft<'c>, field: &Field) -> bool {
        let text = field.text();
        if self.plan.value(&field.name) == Some(&text) {
            return true;
        }

        let is_own_id = self.provenance.is_own_id(&text);
        match field.kind {
            Kind::Id => is_own_id,
            Kind::Name => is_own_id && is_id(&field.name),
            Kind::Other => {
                let kinds = self.resources.kinds.referred_by(&field.name);
                let mut referred =
                    kinds.map(|kind| Address::below(kind, &draft.ids(), text.clone()));
                is_own_id || referred.any(|address| self.resources.state(&address).is_some())
            }
        }
    }

    /// Whether sending this name could overwrite an existing resource.
    pub(crate) fn is_risky_name(
        &self,
        at: OperationIndex,
        draft: &Draft<'c>,
        field: &Field,
    ) -> bool {
        field.kind == Kind::Name
            && !self.is_intended(draft, field)
            && self.role(at, field) != Some(Role::DoesNotSelect)
            && !self.is_unique(draft, field)
    }

    /// Returns true for an ID that an existing resource may have, unless the server is known to
    /// refuse a duplicate.
    pub(crate) fn is_risky_id(&self, at: OperationIndex, draft: &Draft<'c>, field: &Field) -> bool {
        field.kind == Kind::Id
            && self.role(at, field) != Some(Role::DoesNotSelect)
            && !self.is_unique(draft, field)
    }

    /// Whether the run made a field's value up, and no resource would have it by chance.
    pub(crate) fn is_unique(&self, draft: &Draft<'c>, field: &Field) -> bool {
        let text = field.text();
        match &field.ty {
            _ if self.provenance.is_replacement(&text) => true,
            Some(ty @ Type::Text(_)) => {
                is_varied(&free_part(ty, &text)) && self.provenance.is_unique_name(&text)
            }
            Some(_) => self.provenance.is_unique_id(&text),
            // An enum value is never unique, but a field inside an invalid union has no type
            // either.
            None => {
                let index = field.spot.input;
                let input = draft.layout.inputs.get(index).zip(draft.value(index));
                let is_valid = input.is_some_and(|(input, value)| self.is_valid(&input.ty, value));
                !is_valid && self.provenance.is_unique_name(&text)
            }
        }
    }

    /// Whether a field that selects the resource is missing, so the server may pick one itself.
    fn lacks_selector(&self, at: OperationIndex, fields: &[Field]) -> bool {
        let mut selectors =
            self.operations[at].roles.iter().filter(|(_, role)| **role == Role::Selects);
        selectors.any(|(place, _)| fields.iter().all(|field| field.place != *place))
    }
}
