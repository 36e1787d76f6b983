//! Keeps requests from changing or deleting resources that the run has not created.
//!
//! Every request to an operation passes this guard, the invalid ones too: a faulty server may
//! accept them.

use counterpart_model::{Format, Method, Operation, Place, Type};
use serde_json::Value;

use super::exchange::{Edit, Probe};
use super::fields::Field;
use super::life_cycle::READ_BY_ID;
use super::{Calls, Campaign};
use crate::http::draft::Draft;
use crate::http::identity::key_names;
use crate::http::names::{is_destructive, is_id, is_removal, is_update, stem};
use crate::http::paths::{ItemPath, is_reading, item_paths, last_segment, serial_number, template};
use crate::http::provenance::is_unguessable;
use crate::http::resources::{Address, State};
use crate::http::wire::scalar;

impl<'c> Campaign<'c> {
    pub(super) fn is_harmless(&mut self, at: usize, probe: &Probe<'c>) -> bool {
        let draft = &probe.draft;
        let operation = probe.draft.layout.operation;
        let name = last_segment(operation);
        if (is_reading(operation) && !is_removal(name)) || self.plan.may_overwrite(operation) {
            return true;
        }
        if self.plan.options.calls == Calls::Reading
            || self.is_bulk_for_others(draft)
            || self.may_select_others(at, probe)
        {
            return false;
        }
        let is_plain_post = operation.method == Method::Post
            && !is_destructive(name)
            && (!is_update(name) || self.resources.adds_to_collection(operation));
        if is_plain_post && self.resources.is_creator(operation) {
            return self.has_fit_parent(at, draft) && self.has_free_key(draft);
        }
        let ids = self.ids_in_fields(draft);
        let (own, others): (Vec<_>, Vec<_>) =
            ids.iter().partition(|(name, id)| self.is_own_id(operation, name, id));
        if others.iter().any(|(_, id)| self.may_exist(id)) {
            return false;
        }
        match item_paths(operation).pop() {
            Some(path) => self.has_own_target(at, draft, &path),
            None if is_plain_post => true,
            // A server that cannot read the ids may apply the request to all resources.
            None if !own.is_empty() => !probe.edits.iter().any(spoils_body),
            // The operation addresses a whole collection, or a single resource such as `/settings`.
            None => {
                let address = Address { template: template(operation), ids: Vec::new() };
                operation.method == Method::Put && self.is_vacant(&address) == Some(true)
            }
        }
    }

    /// Returns true if the user has allowed a request that the guard would have withheld.
    pub(super) fn may_have_replaced(&self, at: usize, probe: &Probe<'c>) -> bool {
        let draft = &probe.draft;
        let operation = probe.draft.layout.operation;
        let is_named = || {
            item_paths(operation)
                .last()
                .is_some_and(|path| self.plan.value(&path.parameter).is_some())
        };
        let is_chosen_id = |field: &Field| self.is_risky_id(at, draft, field);
        match operation.method {
            Method::Post if self.plan.may_overwrite(operation) => {
                self.may_select_others(at, probe) || self.fields(at, draft).iter().any(is_chosen_id)
            }
            Method::Put => self.plan.may_overwrite(operation) || is_named(),
            _ => false,
        }
    }

    fn may_exist(&self, id: &str) -> bool {
        !self.provenance.is_unique_id(id)
            || (!self.provenance.is_minted(id) && self.resources.is_foreign(id))
    }

    /// Whether a request has the name of a resource that may exist, or lets the server choose the
    /// name.
    fn may_select_others(&self, at: usize, probe: &Probe<'c>) -> bool {
        if !matches!(
            probe.draft.layout.operation.method,
            Method::Post | Method::Put | Method::Patch
        ) {
            return false;
        }
        let mut draft = probe.draft.clone();
        if probe.edits.iter().any(spoils_body) {
            // A server that cannot read the body may go on without it.
            let body = draft.layout.inputs.iter().position(|input| !input.is_parameter());
            draft
                .values
                .iter_mut()
                .skip(body.unwrap_or(usize::MAX))
                .for_each(|value| *value = None);
        }
        let is_risky = |draft: &Draft<'c>| {
            let fields = self.fields(at, draft);
            self.lacks_selector(at, &fields)
                || fields.iter().any(|field| self.is_risky_name(at, draft, field))
        };
        is_risky(&probe.draft) || (draft.values != probe.draft.values && is_risky(&draft))
    }

    /// Whether a `POST` has a list of records, such as `[{"id": 1}]`, that may replace existing
    /// resources.
    fn is_bulk_for_others(&self, draft: &Draft<'c>) -> bool {
        let operation = draft.layout.operation;
        let is_list =
            draft.present().any(|(input, value)| input.name.is_empty() && value.is_array());
        // The parts of one new resource only refer to others.
        let may_be_bulk =
            draft.layout.path.is_empty() && (is_list || !self.resources.is_creator(operation));
        operation.method == Method::Post
            && may_be_bulk
            && self.leaves(draft).iter().any(|(spot, leaf)| {
                let is_nested_id = is_id(leaf.name) && spot.pointer.matches('/').count() > 1;
                let id = draft.at(spot).and_then(scalar).filter(|_| is_nested_id);
                id.is_some_and(|id| {
                    self.may_exist(&id) && !self.is_own_id(operation, leaf.name, &id)
                })
            })
    }

    /// A new resource only gets an existing parent if the run can create neither one nor a resource
    /// around it.
    fn has_fit_parent(&mut self, at: usize, draft: &Draft<'c>) -> bool {
        let operation = draft.layout.operation;
        let ids = draft.ids();
        let paths = item_paths(operation);
        let Some((parent, outer)) = paths.split_last() else { return true };
        let can_create = |path: &ItemPath| self.creators.contains_key(&path.template);
        let is_allowed = |path: &ItemPath| {
            let address = Address::new(path, &ids);
            self.resources.state(&address) == Some(State::Own)
                || self
                    .plan
                    .value(&path.parameter)
                    .is_some_and(|id| address.ids.last().is_some_and(|last| last == id))
        };
        let is_only_choice =
            !can_create(parent) && (!outer.iter().any(can_create) || outer.iter().any(is_allowed));
        (self.resources.adds_to_collection(operation) && is_only_choice)
            || self.has_own_target(at, draft, parent)
    }

    /// The ids in the query and the body that may select the resources to change. An update only
    /// refers to others.
    fn ids_in_fields<'d>(&self, draft: &'d Draft<'c>) -> Vec<(&'d str, String)> {
        let operation = draft.layout.operation;
        let path =
            self.resources.collected_by(operation).cloned().or_else(|| item_paths(operation).pop());
        let keys = path.as_ref().map(key_names).unwrap_or_default();
        let headers: Vec<&str> = draft
            .present()
            .filter(|(input, _)| input.is_in(Place::Header))
            .map(|(input, _)| input.name)
            .collect();
        let selects = |name: &str| match operation.method {
            _ if headers.contains(&name) => false,
            _ if keys.contains(&stem(name)) || stem(name) == "id" => true,
            Method::Put | Method::Patch => false,
            _ => draft.layout.path.is_empty() && is_id(name),
        };
        let fields = draft.fields().into_iter().filter(|(name, _)| selects(name));
        let values =
            |value: &'d Value| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
        fields
            .flat_map(|(name, value)| {
                values(value).iter().filter_map(move |id| Some((name, scalar(id)?)))
            })
            .collect()
    }

    /// Whether the user has named an id, or the run has created a resource of the right kind with
    /// it.
    fn is_own_id(&self, operation: &Operation, name: &str, id: &str) -> bool {
        let mut kinds: Vec<&ItemPath> = self.resources.referred_by(name).collect();
        if kinds.is_empty() {
            let own = template(operation);
            let above =
                self.resources.paths.iter().filter(|path| own.starts_with(path.collection()));
            kinds.extend(above.max_by_key(|path| path.template.len()));
        }
        // Resources of different kinds may have the same small number.
        let is_kind = |address: &&Address| {
            is_unguessable(id) || kinds.iter().any(|path| path.template == address.template)
        };
        let mut own = self
            .resources
            .in_state(State::Own)
            .chain(self.resources.in_state(State::Gone))
            .filter(is_kind);
        self.plan.value(name) == Some(id)
            || own.any(|address| self.resources.id_for(name, address) == Some(id))
    }

    /// A `POST` with the id of an existing resource may replace it.
    fn has_free_key(&mut self, draft: &Draft<'c>) -> bool {
        let path = self.resources.collected_by(draft.layout.operation).cloned();
        let keys = path.as_ref().map_or_else(|| vec!["id".to_owned()], key_names);
        let mut ids = draft
            .fields()
            .into_iter()
            .filter(|(name, _)| keys.contains(&stem(name)))
            .filter_map(|(_, id)| scalar(id));
        ids.all(|id| {
            let path = path.as_ref().filter(|path| self.resources.leading(path).is_empty());
            let Some(path) = path else { return self.provenance.is_unique_id(&id) };
            let address = Address::below(path, &draft.ids(), id.clone());
            match self.resources.state(&address) {
                Some(state) => state != State::Found,
                None => {
                    id.is_empty()
                        || self
                            .is_vacant(&address)
                            .unwrap_or_else(|| self.provenance.is_unique_id(&id))
                }
            }
        })
    }

    fn has_own_target(&mut self, at: usize, draft: &Draft<'c>, path: &ItemPath) -> bool {
        let operation = draft.layout.operation;
        let ids = draft.ids();
        let address = Address::new(path, &ids);
        let id = ids.last().map_or("", String::as_str);
        if self.plan.value(&path.parameter) == Some(id) {
            return true;
        }
        if let Some(state) = self.resources.state(&address) {
            return state != State::Found;
        }
        let is_own = |parent: &ItemPath| {
            self.resources.state(&Address::new(parent, &ids)) == Some(State::Own)
        };
        // A server may look a number up without regard to the parent in the path.
        let is_number = id.starts_with(|c: char| c.is_ascii_digit() || c == '-');
        if item_paths(operation).iter().any(is_own)
            && (!is_number || self.is_own_id(operation, &path.parameter, id))
        {
            return true;
        }
        // A `GET` that takes ids finds nothing under the name of an existing resource.
        let is_read_alike = self.subjects[at].spelling.is_none();
        !self.provenance.is_supplied(id)
            && !self.may_be_hidden(draft, path, id)
            && is_read_alike
                .then(|| self.is_vacant(&address))
                .flatten()
                .unwrap_or_else(|| self.is_invented(operation, path, id))
    }

    /// Whether a resource may exist although it cannot be read, as an unpublished post with a small
    /// number does.
    fn may_be_hidden(&self, draft: &Draft<'c>, path: &ItemPath, id: &str) -> bool {
        let is_chosen_by_client = draft.layout.operation.method == Method::Put
            && self.find(Method::Post, path.collection()).is_none();
        let mut in_path = draft.present().filter(|(input, _)| input.is_in(Place::Path));
        serial_number(id).is_some()
            && !is_chosen_by_client
            && in_path
                .all(|(input, value)| self.sampler.validator().check(&input.ty, value).is_ok())
    }

    /// Whether the server has nothing at an address. `None` if the document has no `GET` for it.
    fn is_vacant(&mut self, address: &Address) -> Option<bool> {
        let reader = self.find(Method::Get, &address.template)?;
        let is_reliable = self.subjects[reader].is_established();
        // An invalid id is looked up too, since a faulty server may accept it.
        let probe = self.draft_for(reader, address).map(|draft| Probe::valid(draft, READ_BY_ID));
        let Some(exchange) = probe.and_then(|probe| self.send(reader, &probe)) else {
            return Some(false);
        };
        Some(exchange.is_absent() || (is_reliable && exchange.is_refused))
    }

    /// Whether an id is random, rather than from a response, an example or an enumeration.
    fn is_invented(&self, operation: &Operation, path: &ItemPath, id: &str) -> bool {
        let Some(parameter) =
            operation.parameters.iter().find(|one| one.name.wire == path.parameter)
        else {
            return false;
        };
        let is_fixed = matches!(&parameter.ty, Type::Text(text) if text.format.is_some_and(|format| format != Format::Uuid));
        !is_fixed && !self.may_exist(id)
    }
}

fn spoils_body(edit: &Edit) -> bool {
    match edit {
        Edit::Body(_) | Edit::CutLastByte => true,
        Edit::RemoveHeader(name) => name.eq_ignore_ascii_case("content-type"),
        _ => false,
    }
}
