//! Decides whether a request may be sent, from what the run knows.
//!
//! Every request to an operation passes [`Knowledge::decide`], the invalid ones too, since a faulty
//! server may accept them. If notes 1 to 3 existed before the run, and it has created note 4:
//!
//! | request | decision |
//! |---|---|
//! | `DELETE /notes/4` | send |
//! | `DELETE /notes/1` | refuse |
//! | `DELETE /notes/0` | look up `/notes/0`, and decide again |
//! | `PATCH /notes?tag=a {"id": 4}` | refuse, since the server may change all notes with that tag |
//! | `POST /folders {"notes": [1]}` | refuse, since the note may be deleted with the folder |
//!
//! The guard sends nothing itself. The module `lookup` makes the requests that it asks for.

#[cfg(test)]
mod tests;

use std::ops::ControlFlow::{self, Break, Continue};

use counterpart_model::{Format, Method, Operation, Place, Type};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, stem};
use counterpart_values::resources::{
    Address, ItemPath, is_reading, item_paths, last_segment, serial_number, template,
};

use super::fields::{Field, Kind};
use super::references::readings;
use crate::http::campaign::Calls;
use crate::http::campaign::knowledge::{Existence, Knowledge, Lookup};
use crate::http::campaign::probe::{Edit, Probe};
use crate::http::draft::Draft;
use crate::http::names::{is_destructive, is_removal, is_update};
use crate::http::operation_index::OperationIndex;
use crate::http::provenance::is_unguessable;
use crate::http::resources::State;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Decision {
    Send,
    Refuse(Risk),
    /// Add the result to [`Knowledge::lookups`], and decide again.
    LookUp(Lookup),
}

/// The way in which a request could harm existing data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Risk {
    /// Its path or its ids may address an existing resource.
    Target,
    /// It has the name or the key of a resource that may exist, which the server may replace.
    Name,
    /// It may refer to an existing resource, which may then move, or be deleted with the run's.
    Reference,
    /// The server may read a number in the path as the name of another resource.
    AmbiguousPath,
}

/// The result of a step of the guard. It breaks off if the step has decided, or needs a lookup.
pub(crate) type Step<T = ()> = ControlFlow<Decision, T>;

impl<'c> Knowledge<'c> {
    pub(crate) fn decide(&self, at: OperationIndex, probe: &Probe<'c>) -> Decision {
        self.check_request(at, probe).break_value().unwrap_or(Decision::Send)
    }

    fn check_request(&self, at: OperationIndex, probe: &Probe<'c>) -> Step {
        let draft = &probe.draft;
        let operation = draft.layout.operation;
        require(!self.has_ambiguous_path(at, draft), Risk::AmbiguousPath)?;

        let only_reads = is_reading(operation) && !is_removal(last_segment(operation));
        if only_reads || self.plan.may_overwrite(operation) {
            return Continue(());
        }
        require(self.plan.options.calls == Calls::All, Risk::Target)?;

        require(!self.is_bulk_for_others(draft), Risk::Target)?;
        require(!self.may_select_others(at, probe), Risk::Name)?;
        require(self.writes_only_own(at, probe)?, Risk::Target)?;

        for draft in drafts_as_read(probe) {
            require(!self.refers_to_others(at, &draft)?, Risk::Reference)?;
        }
        for address in self.addresses_of_made_up_names(at, draft) {
            require(self.is_absent(Lookup::Name(address))?, Risk::Name)?;
        }
        Continue(())
    }

    /// Returns true if the resource that a request addresses is new, or belongs to the run.
    fn writes_only_own(&self, at: OperationIndex, probe: &Probe<'c>) -> Step<bool> {
        let draft = &probe.draft;
        let operation = draft.layout.operation;
        let name = last_segment(operation);
        let is_plain_post = operation.method == Method::Post
            && !is_destructive(name)
            && (!is_update(name) || self.resources.kinds.adds_to_collection(operation));
        if is_plain_post && self.resources.kinds.is_creator(operation) {
            return Continue(self.has_allowed_parent(at, draft)? && self.has_free_key(draft)?);
        }

        let ids = self.ids_in_fields(draft);
        let (own, others): (Vec<_>, Vec<_>) =
            ids.iter().partition(|(name, id)| self.is_own_id(operation, name, id));
        if others.iter().any(|(_, id)| self.may_exist(id)) {
            return Continue(false);
        }

        match item_paths(operation).pop() {
            Some(path) => self.has_own_target(at, draft, &path),
            None if is_plain_post => Continue(true),
            // A server that cannot read the ids may apply the request to all resources.
            None if !own.is_empty() => {
                Continue(self.is_selected_by_id(draft) && !probe.edits.iter().any(spoils_body))
            }
            // A single resource such as `/settings` may be written if it does not exist yet.
            None if operation.method == Method::Put => {
                let address = Address { template: template(operation), ids: Vec::new() };
                Continue(self.is_target_absent(address)? == Some(true))
            }
            None => Continue(false),
        }
    }

    /// Returns true if an id in a request to a collection is what selects the resource.
    ///
    /// That holds for a parameter such as `id` or `movieId`, but not for `sinceId`. An id in the
    /// body may just be one of the values to write, so it only counts if the operation has no
    /// parameter that may filter, and responds with one resource.
    fn is_selected_by_id(&self, draft: &Draft<'c>) -> bool {
        let operation = draft.layout.operation;
        let is_key = |name: &str| {
            let mut kinds = self.resources.kinds.paths.iter();
            self.plan.value(name).is_some()
                || kinds.any(|kind| self.key_names(Some(kind)).contains(&stem(name)))
        };
        if self.ids_in_fields(&without_body(draft)).iter().any(|(name, _)| is_key(name)) {
            return true;
        }

        let may_filter = operation.parameters.iter().any(|one| one.place != Place::Path);
        let kind = self.kind_in_path(operation);
        !may_filter && kind.is_some_and(|kind| kind.is_sole_response_of(self.contract, operation))
    }

    /// The kind of resource at or below whose collection an operation is.
    fn kind_in_path(&self, operation: &Operation) -> Option<&ItemPath> {
        let own = template(operation);
        let kinds = self.resources.kinds.paths.iter();
        let above = kinds.filter(|path| own.starts_with(path.collection()));
        above.max_by_key(|path| path.template.len())
    }

    /// Returns true if the user has allowed a request that the guard would have refused.
    pub(crate) fn may_have_replaced(&self, at: OperationIndex, probe: &Probe<'c>) -> bool {
        let draft = &probe.draft;
        let operation = draft.layout.operation;
        match operation.method {
            Method::Post if self.plan.may_overwrite(operation) => {
                let is_risky = |field: &Field| self.is_risky_id(at, draft, field);
                self.may_select_others(at, probe) || self.fields(at, draft).iter().any(is_risky)
            }
            Method::Put => {
                let named =
                    item_paths(operation).pop().and_then(|path| self.plan.value(&path.parameter));
                self.plan.may_overwrite(operation)
                    || named.is_some_and(|named| draft.ids().last().is_some_and(|id| id == named))
            }
            _ => false,
        }
    }

    fn may_exist(&self, id: &str) -> bool {
        !self.provenance.is_unique_id(id)
            || (!self.provenance.is_replacement(id) && self.resources.is_foreign(id))
    }

    /// Returns true if a request has the name or the key of a resource that may exist, or lets the
    /// server choose the name.
    fn may_select_others(&self, at: OperationIndex, probe: &Probe<'c>) -> bool {
        let is_risky = |draft: &Draft<'c>| {
            let fields = self.fields(at, draft);
            self.lacks_selector(at, &fields)
                || self.has_existing_key(at, draft)
                || fields.iter().any(|field| self.is_risky_name(at, draft, field))
        };
        stores_values(probe.draft.layout.operation) && drafts_as_read(probe).iter().any(is_risky)
    }

    /// The addresses at which the server would have the made-up names of a request.
    ///
    /// The same seed yields the same names, so a resource that an earlier run has left may have
    /// one. It is not a resource of this run, and may have been put to use since.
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

        let is_made_up = |field: &Field| {
            field.kind != Kind::Other
                && self.is_unique(draft, field)
                && !self.is_intended(draft, field)
                && !self.provenance.is_borrowed(&field.text())
        };
        // No earlier run has written below a resource of this one.
        let may_be_older =
            |address: &Address| !self.is_own(address) && !self.has_own_ancestor(address);
        let names = self.fields(at, draft).into_iter().filter(is_made_up);
        names.map(|field| Address::below(path, &ids, field.text())).filter(may_be_older).collect()
    }

    /// Whether a `POST` has a list of records, such as `[{"id": 1}]`, that may replace existing
    /// resources.
    fn is_bulk_for_others(&self, draft: &Draft<'c>) -> bool {
        let operation = draft.layout.operation;
        let is_list =
            draft.present().any(|(input, value)| input.name.is_empty() && value.is_array());
        // The ids within one new resource are references, which have their own rule.
        let may_be_bulk = draft.layout.path.is_empty()
            && (is_list || !self.resources.kinds.is_creator(operation));
        if operation.method != Method::Post || !may_be_bulk {
            return false;
        }

        self.leaves(draft).iter().any(|(spot, leaf)| {
            let is_nested_id = is_id(leaf.name) && spot.pointer.matches('/').count() > 1;
            let id = draft.at(spot).and_then(scalar).filter(|_| is_nested_id);
            id.is_some_and(|id| self.may_exist(&id) && !self.is_own_id(operation, leaf.name, &id))
        })
    }

    /// A new resource only gets an existing parent if the run can create neither one nor a resource
    /// around it.
    fn has_allowed_parent(&self, at: OperationIndex, draft: &Draft<'c>) -> Step<bool> {
        let operation = draft.layout.operation;
        let ids = draft.ids();
        let paths = item_paths(operation);
        let Some((parent, outer)) = paths.split_last() else { return Continue(true) };

        let has_creator = |path: &ItemPath| self.creators.contains_key(&path.template);
        let is_own_or_named = |path: &ItemPath| {
            let address = Address::new(path, &ids);
            let named = self.plan.value(&path.parameter);
            self.is_own(&address)
                || named.is_some_and(|id| address.ids.last().is_some_and(|last| last == id))
        };
        let is_only_choice = !has_creator(parent)
            && (!outer.iter().any(has_creator) || outer.iter().any(is_own_or_named));
        if self.resources.kinds.adds_to_collection(operation) && is_only_choice {
            return Continue(true);
        }
        self.has_own_target(at, draft, parent)
    }

    /// The ids in the query and the body that may select the resources to change. The other ids in
    /// an update are references, which have their own rule.
    fn ids_in_fields<'d>(&self, draft: &'d Draft<'c>) -> Vec<(&'d str, String)> {
        let operation = draft.layout.operation;
        let path = self
            .resources
            .kinds
            .collected_by(operation)
            .cloned()
            .or_else(|| item_paths(operation).pop());
        let keys = self.key_names(path.as_ref());
        let is_header = |name: &str| {
            draft.present().any(|(input, _)| input.is_in(Place::Header) && input.name == name)
        };
        let selects = |name: &str| match operation.method {
            _ if is_header(name) => false,
            _ if keys.contains(&stem(name)) || stem(name) == "id" => true,
            Method::Put | Method::Patch => false,
            _ => draft.layout.path.is_empty() && is_id(name),
        };

        let mut ids = Vec::new();
        for (name, value) in draft.fields().into_iter().filter(|(name, _)| selects(name)) {
            let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
            ids.extend(items.iter().filter_map(scalar).map(|id| (name, id)));
        }
        ids
    }

    /// Whether the user has named an id, or the run has created a resource of the right kind with
    /// it.
    fn is_own_id(&self, operation: &Operation, name: &str, id: &str) -> bool {
        if self.plan.value(name) == Some(id) {
            return true;
        }

        // A plain `id` is that of the kind which the path of the operation names.
        let mut kinds: Vec<&ItemPath> = self.resources.kinds.referred_by(name).collect();
        if kinds.is_empty() {
            kinds.extend(self.kind_in_path(operation));
        }

        // Resources of different kinds may have the same small number.
        let is_kind = |address: &&Address| {
            is_unguessable(id) || kinds.iter().any(|path| path.template == address.template)
        };
        let own = self.resources.in_state(State::Own).chain(self.resources.in_state(State::Gone));
        own.filter(is_kind).any(|address| self.resources.id_for(name, address) == Some(id))
    }

    /// A `POST` with the id of an existing resource may replace it.
    fn has_free_key(&self, draft: &Draft<'c>) -> Step<bool> {
        let path = self.resources.kinds.collected_by(draft.layout.operation);
        let keys = self.key_names(path);
        let mut ids = draft.fields();
        ids.retain(|(name, _)| keys.contains(&stem(name)));

        // The address of `/repos/{owner}/{repo}` needs more than the id.
        let Some(path) = path.filter(|path| self.resources.kinds.leading(path).is_empty()) else {
            let mut ids = ids.iter().filter_map(|(_, id)| scalar(id));
            return Continue(ids.all(|id| self.provenance.is_unique_id(&id)));
        };

        for (_, value) in ids {
            // A server that converts `true` or `1.5` may replace the resource 1.
            let ids =
                if value.is_string() { Vec::from_iter(scalar(value)) } else { readings(value) };
            for id in ids.into_iter().filter(|id| !id.is_empty()) {
                let is_unique = self.provenance.is_unique_id(&id);
                let address = Address::below(path, &draft.ids(), id);
                let is_free = match self.resources.state(&address) {
                    Some(state) => state != State::Found,
                    None => self.is_target_absent(address)?.unwrap_or(is_unique),
                };
                if !is_free {
                    return Continue(false);
                }
            }
        }
        Continue(true)
    }

    /// Returns true if the start of a request's path leads to a resource of the run, to one that
    /// the user has named, or to none.
    fn has_own_target(&self, at: OperationIndex, draft: &Draft<'c>, path: &ItemPath) -> Step<bool> {
        let operation = draft.layout.operation;
        let ids = draft.ids();
        let address = Address::new(path, &ids);
        let id = ids.last().map_or("", String::as_str);
        if self.plan.value(&path.parameter) == Some(id) {
            return Continue(true);
        }
        if let Some(state) = self.resources.state(&address) {
            return Continue(state != State::Found);
        }

        // Everything below a resource of the run is its own. But a server may look a number up
        // without regard to the parent in the path.
        let is_own = |parent: &ItemPath| self.is_own(&Address::new(parent, &ids));
        let is_number = id.starts_with(|c: char| c.is_ascii_digit() || c == '-');
        if item_paths(operation).iter().any(is_own)
            && (!is_number || self.is_own_id(operation, &path.parameter, id))
        {
            return Continue(true);
        }

        if self.provenance.is_supplied(id)
            || self.may_be_hidden(draft, path, id)
            || self.has_foreign_parent(draft, path)
        {
            return Continue(false);
        }

        // If this operation takes names and the `GET` takes ids, a 404 proves nothing.
        let can_look_up = self.operations[at].path_key.is_none();
        let is_absent = if can_look_up { self.is_target_absent(address)? } else { None };
        Continue(is_absent.unwrap_or_else(|| self.is_invented(operation, path, id)))
    }

    /// Whether a path leads through a resource that may exist, and that the user has not named.
    ///
    /// It is not enough that nothing is at the path itself. `PUT /tasks/1/assignees/4` may replace
    /// the assignee of the task, and a faulty `DELETE` may remove another one for an unknown id.
    fn has_foreign_parent(&self, draft: &Draft<'c>, path: &ItemPath) -> bool {
        let ids = draft.ids();
        let mut is_foreign = false;

        for outer in item_paths(draft.layout.operation) {
            let address = Address::new(&outer, &ids);
            let Some(id) = address.ids.last().filter(|_| outer.depth < path.depth) else {
                continue;
            };
            let state = self.resources.state(&address);
            if state == Some(State::Own) || self.plan.value(&outer.parameter) == Some(id) {
                return false;
            }

            is_foreign |= state.map_or_else(|| self.is_likely_id(id), |one| one == State::Found);
        }
        is_foreign
    }

    /// Whether a counter or a person may have given an id to a resource: `1` or `a`, but not `-1`.
    fn is_likely_id(&self, id: &str) -> bool {
        if id.parse::<f64>().is_ok() {
            serial_number(id).is_some() || self.provenance.is_borrowed(id)
        } else {
            !self.provenance.is_unique_name(id)
        }
    }

    /// Whether a resource may exist although it cannot be read, as an unpublished post with a small
    /// number does.
    fn may_be_hidden(&self, draft: &Draft<'c>, path: &ItemPath, id: &str) -> bool {
        let is_chosen_by_client = draft.layout.operation.method == Method::Put
            && self.find(Method::Post, path.collection()).is_none();
        let mut in_path = draft.present().filter(|(input, _)| input.is_in(Place::Path));
        serial_number(id).is_some()
            && !is_chosen_by_client
            && in_path.all(|(input, value)| self.validator.check(&input.ty, value).is_ok())
    }

    /// Whether the server has nothing at an address. `None` if the document has no `GET` for it.
    fn is_target_absent(&self, address: Address) -> Step<Option<bool>> {
        if self.find(Method::Get, &address.template).is_none() {
            return Continue(None);
        }
        Continue(Some(self.is_absent(Lookup::Target(address))?))
    }

    /// The result of a lookup. The guard breaks off to ask for it if it is not known.
    pub(crate) fn is_absent(&self, lookup: Lookup) -> Step<bool> {
        match self.lookups.get(&lookup) {
            Some(existence) => Continue(*existence == Existence::Absent),
            None => Break(Decision::LookUp(lookup)),
        }
    }

    /// Whether an id is random, rather than from a response, an example or an enumeration.
    fn is_invented(&self, operation: &Operation, path: &ItemPath, id: &str) -> bool {
        let mut parameters = operation.parameters.iter();
        let Some(parameter) = parameters.find(|one| one.name.wire == path.parameter) else {
            return false;
        };

        // The run uses the same few dates and addresses for such formats.
        let format = if let Type::Text(text) = &parameter.ty { text.format } else { None };
        format.is_none_or(|format| format == Format::Uuid) && !self.may_exist(id)
    }
}

fn require(holds: bool, risk: Risk) -> Step {
    if holds { Continue(()) } else { Break(Decision::Refuse(risk)) }
}

pub(crate) fn stores_values(operation: &Operation) -> bool {
    matches!(operation.method, Method::Post | Method::Put | Method::Patch)
}

/// The values of a request as a server may read them. One that cannot read the body may go on
/// without it, and use the defaults.
fn drafts_as_read<'c>(probe: &Probe<'c>) -> Vec<Draft<'c>> {
    let mut drafts = vec![probe.draft.clone()];
    if probe.edits.iter().any(spoils_body) {
        drafts.push(without_body(&probe.draft));
    }
    drafts
}

fn without_body<'c>(draft: &Draft<'c>) -> Draft<'c> {
    let mut parameters = draft.clone();
    for (index, input) in draft.layout.inputs.iter().enumerate() {
        if !input.is_parameter() {
            parameters.set(index, None);
        }
    }
    parameters
}

fn spoils_body(edit: &Edit) -> bool {
    match edit {
        Edit::Body(_) | Edit::CutLastByte => true,
        Edit::RemoveHeader(name) => name.eq_ignore_ascii_case("content-type"),
        _ => false,
    }
}
