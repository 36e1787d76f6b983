//! Gathers evidence about who owns a referenced resource, for the rules in `rules::reference`.
//!
//! A reference to an existing resource is only sent if the user named it, or if the operation fails
//! without it and the run can't create that kind of resource. For example, an order may need a
//! product from a fixed catalog.
//!
//! Two kinds of references never get an existing resource, even if the operation fails without one:
//!
//! - A list of IDs whose name does not tell the kind, such as `member_ids` for users. Deleting the
//!   owner of such a list often deletes its items.
//! - A reference to a kind whose creation `--skip` or `--only` excludes.
//!
//! The operation then never succeeds, and the report suggests a flag: `--value member_ids=ID`.

use std::ops::ControlFlow::Continue;

use counterpart_model::Type;
use counterpart_values::resources::{
    Address, ItemPath, find, fits_in_path, item_paths, serial_number,
};

use super::guard::Step;
use super::readings::readings;
use super::references::{Reference, Referent};
use super::rules::Verdict;
use super::rules::reference::{AnyKind, Form, Owner, Paths, judge, judge_any_kind};
use crate::campaign::knowledge::{Knowledge, Lookup};
use crate::draft::Draft;
use crate::operation_index::OperationIndex;
use crate::provenance::{is_integer, is_unguessable};
use crate::resources::State;
use crate::wire::is_valid_text;

impl<'c> Knowledge<'c> {
    /// Whether a reference keeps a request from being sent.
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

        let mut ids = match &reference.referent {
            Referent::Url(_, address) => readings(&address.ids.last().cloned().into()),
            _ => readings(&reference.value),
        };
        let parents = match &reference.referent {
            Referent::Url(_, address) => address.clone(),
            _ => Address { template: self.operations[at].template.clone(), ids: draft.ids() },
        };

        // A server tries the exact ID before coercing it.
        if ids.first().is_some_and(|id| self.has_created(reference, reference.kinds(), id)) {
            ids.truncate(1);
        }
        for id in ids.iter().filter(|id| !self.is_named(reference, id)) {
            let is_safe = match &reference.referent {
                Referent::Any => self.is_safe_in_any_kind(reference, id)?,
                _ => self.is_safe_in_its_kinds(reference, &parents, id)?,
            };
            if !is_safe {
                return Continue(true);
            }
        }
        Continue(false)
    }

    /// Whether the run may fall back to an existing resource, because it can't supply its own.
    pub(crate) fn may_be_needed(&self, reference: &Reference) -> bool {
        match reference.kinds() {
            // `{"contents": [1]}` does not tell the kind, and deleting a folder often deletes its
            // contents. Deleting a task with `{"assigneeId": 1}` rarely deletes the user.
            [] => !reference.is_in_list,
            kinds => !kinds.iter().any(|kind| self.is_creatable(kind)),
        }
    }

    /// Whether `PUT /folders/4/notes/shopping` has the ID of the existing `/notes/shopping`.
    pub(super) fn attaches_existing_by_path(&self, draft: &Draft<'c>) -> bool {
        let ids = draft.ids();
        let paths = item_paths(draft.layout.operation);
        let (Some(path), Some(id)) = (paths.last(), ids.last()) else { return false };
        if self.is_own_or_named_item(path, draft) {
            return false;
        }

        let mut kinds = self.resources.kinds.paths.iter().filter(|kind| {
            let is_meant = kind.noun == path.noun || kind.is_referred_by(&path.key);
            is_meant && kind.depth < path.depth && !path.template.starts_with(&kind.template)
        });
        kinds.any(|kind| self.is_creatable(kind) && self.is_found(kind, id))
    }

    /// Whether the user named an ID, either for the reference or for its kind's path parameter.
    fn is_named(&self, reference: &Reference, id: &str) -> bool {
        let parameters = reference.kinds().iter().map(|kind| &kind.parameter);
        let mut values =
            parameters.chain([&reference.name]).filter_map(|name| self.plan.value(name));
        values.any(|value| value == id || value.split(',').any(|item| item.trim() == id))
    }

    /// Checks a reference whose kind is known. `parents` is the path that it's relative to.
    fn is_safe_in_its_kinds(
        &self,
        reference: &Reference,
        parents: &Address,
        id: &str,
    ) -> Step<bool> {
        let kinds = reference.kinds();
        let fitting: Vec<_> = kinds.iter().filter(|kind| self.fits_path(kind, id)).collect();
        let readable = fitting.iter().filter(|kind| self.has_reader(&kind.template));
        let addresses = readable.filter_map(|kind| address_below(kind, parents, id));
        let lookups: Vec<_> = addresses.map(Lookup::Reference).collect();
        let paths = if kinds.is_empty() {
            Paths::Missing
        } else if fitting.is_empty() {
            Paths::RejectId
        } else if lookups.is_empty() {
            Paths::Unreadable
        } else {
            Paths::Readable
        };

        let verdict = judge(self.owner(reference, parents, id), self.form(reference, id), paths);
        self.is_safe(&verdict, lookups)
    }

    fn owner(&self, reference: &Reference, parents: &Address, id: &str) -> Owner {
        let kinds = reference.kinds();
        let mut nearby = kinds.iter().filter_map(|kind| address_below(kind, parents, id));
        let is_below_own = nearby.any(|address| {
            // A server may find a number under any parent, so it must be known under this one.
            let is_local = serial_number(id).is_none() || self.resources.state(&address).is_some();
            is_local && self.has_own_ancestor(&address)
        });

        if is_below_own {
            Owner::OwnParent
        } else if kinds.iter().any(|kind| self.is_found(kind, id)) {
            Owner::SomeoneElse
        } else if self.has_created(reference, kinds, id) {
            Owner::Run
        } else {
            Owner::Unknown
        }
    }

    fn form(&self, reference: &Reference, id: &str) -> Form {
        if self.is_random(id) {
            Form::Random
        } else if serial_number(id).is_some() {
            Form::Serial
        } else if is_integer(id) {
            Form::OtherInteger
        } else if matches!(reference.ty, Some(Type::Integer(_) | Type::Number(_))) {
            Form::Mistyped
        } else if reference.is_in_list || self.provenance.is_borrowed(id) {
            Form::LikelyName
        } else {
            Form::OtherText
        }
    }

    /// Checks a reference whose kind is unknown. It may not be a reference at all, so even a small
    /// number passes if no top-level resource has it.
    fn is_safe_in_any_kind(&self, reference: &Reference, id: &str) -> Step<bool> {
        let kinds = &self.resources.kinds.paths;
        let is_own = self.has_created(reference, kinds, id);
        let is_found = self.resources.in_state(State::Found).any(|address| {
            self.resources.id_for("id", address) == Some(id) && !self.has_own_ancestor(address)
        });
        let was_seen = if is_unguessable(id) {
            self.provenance.is_borrowed(id)
        } else {
            is_integer(id) && self.provenance.was_shown(id)
        };
        let is_guessable_number = is_integer(id) && !is_unguessable(id);

        match judge_any_kind(&AnyKind { is_found, is_own, was_seen, is_guessable_number }) {
            Verdict::Safe(_) => return Continue(true),
            Verdict::Unsafe(_) => return Continue(false),
            Verdict::SafeIfAbsent => {}
        }

        for kind in kinds.iter().filter(|kind| kind.depth == 1 && self.may_have_number(kind, id)) {
            let address = Address::new(kind, &[id.to_owned()]);
            let is_free = match self.resources.state(&address) {
                Some(state) => state != State::Found,
                None if self.has_reader(&kind.template) => {
                    self.is_absent(Lookup::Reference(address))?
                }
                // Without a `GET`, accept the number if the run has no safer one to offer.
                None => is_own || !self.is_creatable(kind),
            };
            if !is_free {
                return Continue(false);
            }
        }
        Continue(true)
    }

    /// Whether an existing resource is known to have an ID or name, ignoring case as many servers
    /// do.
    fn is_found(&self, kind: &ItemPath, id: &str) -> bool {
        self.resources.at(kind, State::Found).any(|address| {
            let aliases = self.resources.aliases(address).iter().map(|alias| &alias.text);
            aliases.chain(address.ids.last()).any(|text| text.eq_ignore_ascii_case(id))
                && !self.has_own_ancestor(address)
        })
    }

    /// Whether the run created a resource of one of these kinds with this ID. Names don't count,
    /// since a note called `7` isn't note 7.
    fn has_created(&self, reference: &Reference, kinds: &[ItemPath], id: &str) -> bool {
        kinds.iter().flat_map(|kind| self.created_by_run(kind)).any(|address| {
            let own_id = find(self.resources.aliases(address), "id").map(|alias| &alias.text);
            match (own_id, &reference.ty) {
                (Some(own_id), Some(Type::Integer(_))) => own_id == id,
                _ => self.resources.id_for(&reference.name, address) == Some(id),
            }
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

    /// Whether the schema of a kind's path parameter allows an ID.
    fn fits_path(&self, kind: &ItemPath, id: &str) -> bool {
        let on_path = self.operations.iter().filter(|facts| facts.template == kind.template);
        let parameter = on_path
            .flat_map(|facts| &facts.operation.parameters)
            .find(|parameter| parameter.name.wire == kind.parameter);
        fits_in_path(id) && parameter.is_none_or(|one| is_valid_text(&self.validator, &one.ty, id))
    }

    /// Returns false for a kind whose resources have names or UUIDs, which saves a lookup.
    fn may_have_number(&self, kind: &ItemPath, number: &str) -> bool {
        let known =
            self.resources.at(kind, State::Found).chain(self.resources.at(kind, State::Own));
        let mut ids = known.filter_map(|address| address.ids.last()).peekable();
        let has_numbers = ids.peek().is_none() || ids.any(|id| is_integer(id));
        has_numbers && self.fits_path(kind, number)
    }
}

/// The address of a resource of a kind, if `parents` has the other IDs in its path.
fn address_below(kind: &ItemPath, parents: &Address, id: &str) -> Option<Address> {
    let end_of_parents = kind.collection().rfind("{}").map_or(0, |start| start + "{}".len());
    let has_parents = parents.template.starts_with(kind.template.get(..end_of_parents)?);
    has_parents.then(|| Address::below(kind, &parents.ids, id.to_owned()))
}
