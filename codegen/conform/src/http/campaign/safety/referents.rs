//! Decides whether a reference may mean a resource that the run has not created.
//!
//! Such a reference is only sent if the user has named the resource, or if the document and the
//! server offer no way to create one of that kind and the operation fails without it, as for an
//! order that needs a product of a fixed catalogue.
//!
//! Two kinds of references never get an existing resource, even if the operation fails without one:
//!
//! - A list of ids whose name does not tell the kind, such as `member_ids` for users. Deleting the
//!   owner of such a list often deletes its items.
//! - A reference to a kind whose creation `--skip` or `--only` excludes.
//!
//! Such an operation does not succeed, and its result names the flag to pass:
//! `--value member_ids=ID`.

use std::ops::ControlFlow::Continue;

use counterpart_model::{Method, Type};
use counterpart_values::resources::{
    Address, ItemPath, find, fits_in_path, item_paths, serial_number,
};

use super::guard::Step;
use super::references::{Reference, Referent, readings};
use crate::http::campaign::knowledge::{Knowledge, Lookup};
use crate::http::draft::Draft;
use crate::http::operation_index::OperationIndex;
use crate::http::provenance::is_unguessable;
use crate::http::resources::State;
use crate::http::wire::is_valid_text;

impl<'c> Knowledge<'c> {
    pub(crate) fn refers_to_others(&self, at: OperationIndex, draft: &Draft<'c>) -> Step<bool> {
        for reference in self.references(at, draft) {
            if self.is_forbidden(at, draft, &reference)? {
                return Continue(true);
            }
        }
        Continue(self.attaches_existing_by_path(draft))
    }

    /// Returns true if a request must not have this reference.
    pub(crate) fn is_forbidden(
        &self,
        at: OperationIndex,
        draft: &Draft<'c>,
        reference: &Reference,
    ) -> Step<bool> {
        let is_needed = self.operations[at].needed_references.contains(&reference.key());
        if is_needed && self.may_be_needed(reference) {
            return Continue(false);
        }

        let ids = match &reference.referent {
            Referent::Url(_, address) => readings(&address.ids.last().cloned().into()),
            _ => readings(&reference.value),
        };
        let parents = match &reference.referent {
            Referent::Url(_, address) => address.clone(),
            _ => Address { template: self.operations[at].template.clone(), ids: draft.ids() },
        };

        // A server finds a resource by its exact id before it tries to convert that.
        let is_own = |id: &String| self.has_created(reference, reference.kinds(), id);
        let count = if ids.first().is_some_and(is_own) { 1 } else { ids.len() };
        for id in ids.iter().take(count).filter(|id| !self.is_named(reference, id)) {
            let may_exist = match &reference.referent {
                Referent::Any => self.may_exist_in_any_kind(reference, id)?,
                _ => self.may_exist_in_its_kinds(reference, &parents, id)?,
            };
            if may_exist {
                return Continue(true);
            }
        }
        Continue(false)
    }

    /// Returns true if no run could replace a reference by one to its own resource.
    pub(crate) fn may_be_needed(&self, reference: &Reference) -> bool {
        match reference.kinds() {
            // `{"contents": [1]}` does not tell the kind, and deleting a folder often deletes its
            // contents. Deleting a task with `{"assigneeId": 1}` rarely deletes the user.
            [] => !reference.is_in_list,
            kinds => !kinds.iter().any(|kind| self.is_creatable(kind)),
        }
    }

    /// Whether `PUT /folders/4/notes/shopping` has the id of the existing `/notes/shopping`.
    fn attaches_existing_by_path(&self, draft: &Draft<'c>) -> bool {
        let ids = draft.ids();
        let paths = item_paths(draft.layout.operation);
        let (Some(path), Some(id)) = (paths.last(), ids.last()) else { return false };
        let is_own = self.is_own(&Address::new(path, &ids));
        if is_own || self.plan.value(&path.parameter) == Some(id) {
            return false;
        }

        let mut kinds = self.resources.kinds.paths.iter().filter(|kind| {
            let is_meant = kind.noun == path.noun || kind.is_referred_by(&path.key);
            is_meant && kind.depth < path.depth && !path.template.starts_with(&kind.template)
        });
        kinds.any(|kind| self.is_creatable(kind) && self.is_found(kind, id))
    }

    /// Whether the user has given an id, for the reference or for the path of its kind.
    fn is_named(&self, reference: &Reference, id: &str) -> bool {
        let parameters = reference.kinds().iter().map(|kind| &kind.parameter);
        let mut values =
            parameters.chain([&reference.name]).filter_map(|name| self.plan.value(name));
        values.any(|value| value == id || value.split(',').any(|item| item.trim() == id))
    }

    /// `parents` is the start of the path in which the reference is used.
    fn may_exist_in_its_kinds(
        &self,
        reference: &Reference,
        parents: &Address,
        id: &str,
    ) -> Step<bool> {
        let kinds = reference.kinds();
        let is_serial = serial_number(id).is_some();

        // The branch `main` of a new repository is not that of an existing one. A server may look a
        // number up without regard to the parent, though.
        let mut nearby = kinds.iter().filter_map(|kind| address_below(kind, parents, id));
        let is_below_own = nearby.any(|address| {
            self.has_own_ancestor(&address)
                && (!is_serial || self.resources.state(&address).is_some())
        });
        if is_below_own {
            return Continue(false);
        }

        if kinds.iter().any(|kind| self.is_found(kind, id)) {
            return Continue(true);
        }
        if self.has_created(reference, kinds, id) || self.is_random(id) {
            return Continue(false);
        }
        // A resource with a small number may exist although it cannot be read.
        if is_serial {
            return Continue(true);
        }

        let is_number = id.parse::<i128>().is_ok();
        if !is_number && matches!(reference.ty, Some(Type::Integer(_) | Type::Number(_))) {
            return Continue(false);
        }

        // A text that no path takes may be a name, but `"note": "a"` may also be a remark.
        let is_likely_id = reference.is_in_list || self.provenance.is_borrowed(id);
        if kinds.is_empty() {
            return Continue(is_number || is_likely_id);
        }

        let fitting: Vec<&ItemPath> =
            kinds.iter().filter(|kind| self.fits_path(kind, id)).collect();
        if fitting.is_empty() {
            return Continue(!is_number && is_likely_id);
        }

        let readable = fitting.into_iter().filter(|kind| self.is_readable(kind));
        let addresses: Vec<Address> =
            readable.filter_map(|kind| address_below(kind, parents, id)).collect();
        for address in &addresses {
            if !self.is_absent(Lookup::Reference(address.clone()))? {
                return Continue(true);
            }
        }
        // Without a lookup, nothing shows that the id is free.
        Continue(addresses.is_empty())
    }

    /// The value need not be a reference at all, so a small number passes if no kind has it.
    fn may_exist_in_any_kind(&self, reference: &Reference, id: &str) -> Step<bool> {
        let kinds = &self.resources.kinds.paths;
        let is_own = self.has_created(reference, kinds, id);
        let is_number = id.parse::<i128>().is_ok();

        let has_id = |address: &Address| self.resources.id_for("id", address) == Some(id);
        let mut found = self.resources.in_state(State::Found);
        if found.any(|address| has_id(address) && !self.has_own_ancestor(address)) {
            return Continue(true);
        }
        // Responses also show the ids of resources that have no path.
        let was_seen = if is_unguessable(id) {
            self.provenance.is_borrowed(id)
        } else {
            is_number && self.provenance.was_shown(id)
        };
        if was_seen && !is_own {
            return Continue(true);
        }
        if !is_number || is_unguessable(id) {
            return Continue(false);
        }

        for kind in kinds.iter().filter(|kind| kind.depth == 1 && self.may_have_number(kind, id)) {
            let address = Address::new(kind, &[id.to_owned()]);
            let may_exist = match self.resources.state(&address) {
                Some(state) => state == State::Found,
                None if self.is_readable(kind) => !self.is_absent(Lookup::Reference(address))?,
                None => !is_own && self.is_creatable(kind),
            };
            if may_exist {
                return Continue(true);
            }
        }
        Continue(false)
    }

    /// Whether an existing resource of a kind is known to have an id or a name. Many servers ignore
    /// the case.
    fn is_found(&self, kind: &ItemPath, id: &str) -> bool {
        self.resources.at(kind, State::Found).any(|address| {
            let aliases = self.resources.aliases(address).iter().map(|alias| &alias.text);
            aliases.chain(address.ids.last()).any(|text| text.eq_ignore_ascii_case(id))
                && !self.has_own_ancestor(address)
        })
    }

    /// Whether the run has created a resource of one of these kinds with an id. Its name does not
    /// count, since a note with the name `7` is not note 7.
    fn has_created(&self, reference: &Reference, kinds: &[ItemPath], id: &str) -> bool {
        let has_id = |address: &Address| {
            let own_id = find(self.resources.aliases(address), "id").map(|alias| &alias.text);
            match (own_id, &reference.ty) {
                (Some(own_id), Some(Type::Integer(_))) => own_id == id,
                _ => self.resources.id_for(&reference.name, address) == Some(id),
            }
        };
        kinds.iter().any(|kind| {
            let own = self.resources.at(kind, State::Own);
            own.chain(self.resources.at(kind, State::Gone)).any(has_id)
        })
    }

    /// Whether the run has made a value up, and no resource has it by chance.
    fn is_random(&self, id: &str) -> bool {
        // Servers assign numbers in sequence, so those need more digits than a name needs letters.
        if id.contains(char::is_alphabetic) {
            self.provenance.is_unique_name(id)
        } else {
            self.provenance.is_unique_id(id)
        }
    }

    fn is_readable(&self, kind: &ItemPath) -> bool {
        self.find(Method::Get, &kind.template).is_some()
    }

    /// Whether the schema of a kind's path parameter allows an id.
    fn fits_path(&self, kind: &ItemPath, id: &str) -> bool {
        let on_path = self.operations.iter().filter(|facts| facts.template == kind.template);
        let mut parameters = on_path
            .flat_map(|facts| &facts.operation.parameters)
            .filter(|parameter| parameter.name.wire == kind.parameter);
        let parameter = parameters.next();
        fits_in_path(id) && parameter.is_none_or(|one| is_valid_text(&self.validator, &one.ty, id))
    }

    /// Returns false for a kind whose resources have names or UUIDs, which saves a lookup.
    fn may_have_number(&self, kind: &ItemPath, number: &str) -> bool {
        let known =
            self.resources.at(kind, State::Found).chain(self.resources.at(kind, State::Own));
        let mut ids = known.filter_map(|address| address.ids.last()).peekable();
        let has_numbers = ids.peek().is_none() || ids.any(|id| id.parse::<i128>().is_ok());
        has_numbers && self.fits_path(kind, number)
    }
}

/// The address of a resource of a kind, if `parents` has the other ids in its path.
fn address_below(kind: &ItemPath, parents: &Address, id: &str) -> Option<Address> {
    let end_of_parents = kind.collection().rfind("{}").map_or(0, |start| start + "{}".len());
    let has_parents = parents.template.starts_with(kind.template.get(..end_of_parents)?);
    has_parents.then(|| Address::below(kind, &parents.ids, id.to_owned()))
}
