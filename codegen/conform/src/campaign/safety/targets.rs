//! Gathers evidence about the resources that a write targets, for the [`scope`] and [`item`] rules.

use std::ops::ControlFlow::Continue;

use counterpart_model::{Format, Method, Operation, Place, Type};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, stem};
use counterpart_values::resources::{
    Address, ItemPath, item_paths, last_segment, serial_number, template,
};
use serde_json::Value;

use super::guard::Step;
use super::readings::{has_unreadable_body, readings, without_body};
use super::rules::item::{self, Parent};
use super::rules::scope::{self, Action, Ids, Scope};
use crate::campaign::knowledge::{Knowledge, Lookup};
use crate::campaign::probe::Probe;
use crate::draft::Draft;
use crate::names::{is_destructive, is_update};
use crate::operation_index::OperationIndex;
use crate::provenance::is_unguessable;
use crate::resources::State;

/// What the guard demands of a write. It only depends on the operation and on the kind of IDs in
/// the query and body, so `forecast` can ask for it without a request.
pub(super) struct Demands {
    pub(super) target: Target,
    pub(super) action: ActionRisk,
}

/// The condition for the resources that a write targets.
pub(super) enum Target {
    /// It targets none.
    Nothing,
    /// Its own or named IDs select them, which is enough.
    OwnIds,
    /// The item in its path has to pass [`item::judge`].
    SafeItem,
    /// The ID that it chooses has to be free. Its parent has to pass as an item, unless it's an
    /// addition to a collection whose parent the run can't create.
    NewResource { needs_safe_parent: bool },
    /// A lookup has to find nothing at this address.
    Absent(Address),
    /// It may reach existing resources, so it's refused.
    Unsafe,
}

/// Whether a write may act on everything, as `POST /trash/empty` does.
#[derive(PartialEq)]
pub(super) enum ActionRisk {
    None,
    /// Its path, or an own or named ID, restricts it to particular resources.
    Restricted,
    Unrestricted,
}

impl<'c> Knowledge<'c> {
    pub(super) fn demands(&self, operation: &Operation, ids: Ids) -> Demands {
        let has_path_parameter = !item_paths(operation).is_empty();
        let scope = |action| scope::classify(&scope::Evidence { action, ids, has_path_parameter });
        let template = template(operation);

        let target = match scope(self.action(operation)) {
            Scope::NoResource => Target::Nothing,
            Scope::OwnItems => Target::OwnIds,
            Scope::ItemInPath => Target::SafeItem,
            Scope::NewResource => {
                let is_addition = self.resources.kinds.adds_to_collection(operation);
                Target::NewResource { needs_safe_parent: has_path_parameter && !is_addition }
            }
            Scope::Singleton if self.has_reader(&template) => {
                Target::Absent(Address { template, ids: Vec::new() })
            }
            Scope::Singleton | Scope::ExistingItems | Scope::WholeCollection => Target::Unsafe,
        };
        let action = match scope(Action::Change) {
            _ if !self.is_suspect_post(operation) => ActionRisk::None,
            Scope::ItemInPath | Scope::OwnItems => ActionRisk::Restricted,
            _ => ActionRisk::Unrestricted,
        };
        Demands { target, action }
    }

    /// Whether a write meets the condition for its target.
    pub(super) fn meets(
        &self,
        target: Target,
        at: OperationIndex,
        draft: &Draft<'c>,
    ) -> Step<bool> {
        match target {
            Target::Nothing | Target::OwnIds => Continue(true),
            Target::SafeItem => self.has_safe_path(at, draft),
            Target::NewResource { needs_safe_parent } => {
                let has_parent = (!needs_safe_parent && self.needs_existing_parent(draft))
                    || self.has_safe_path(at, draft)?;
                Continue(has_parent && self.has_free_key(draft)?)
            }
            Target::Absent(address) => self.is_absent(Lookup::Target(address)),
            Target::Unsafe => Continue(false),
        }
    }

    /// Whether a `POST` has a list of records, such as `[{"id": 1}]`, that may replace existing
    /// resources.
    pub(super) fn is_bulk_for_others(&self, draft: &Draft<'c>) -> bool {
        let operation = draft.layout.operation;
        if operation.method != Method::Post || !draft.layout.path.is_empty() {
            return false;
        }
        // The IDs inside a single new resource are references, which have a separate check.
        let is_list = draft.body().is_some_and(Value::is_array);
        if !is_list && self.resources.kinds.is_creator(operation) {
            return false;
        }

        self.leaves(draft).iter().any(|(spot, leaf)| {
            let is_nested_id = is_id(leaf.name) && spot.pointer.matches('/').count() > 1;
            let id = draft.at(spot).and_then(scalar).filter(|_| is_nested_id);
            id.is_some_and(|id| {
                !self.is_random_id(&id) && !self.is_own_or_named_id(operation, leaf.name, &id)
            })
        })
    }

    pub(super) fn action(&self, operation: &Operation) -> Action {
        let kinds = &self.resources.kinds;
        let name = last_segment(operation);
        match operation.method {
            Method::Post if is_destructive(name) => Action::Change,
            Method::Post if is_update(name) && !kinds.adds_to_collection(operation) => {
                Action::Change
            }
            Method::Post if kinds.is_creator(operation) => Action::Create,
            Method::Post => Action::PlainPost,
            Method::Put => Action::Put,
            _ => Action::Change,
        }
    }

    pub(super) fn classify_ids(&self, at: OperationIndex, probe: &Probe<'c>) -> Ids {
        let draft = &probe.draft;
        let mut has_own = false;
        for (name, id) in self.ids_in_fields(at, draft) {
            if self.is_own_or_named_id(draft.layout.operation, name, &id) {
                has_own = true;
            } else if !self.is_random_id(&id) {
                return Ids::MayExist;
            }
        }

        if !has_own {
            Ids::Unused
        } else if self.is_selected_by_id(at, draft) && !has_unreadable_body(probe) {
            Ids::Selecting
        } else {
            Ids::Ignorable
        }
    }

    /// The best that [`classify_ids`](Self::classify_ids) can find in a request to an operation.
    pub(super) fn best_ids(&self, at: OperationIndex) -> Ids {
        let operation = self.operation(at);
        let has_selector = operation.parameters.iter().any(|parameter| {
            let name = &parameter.name.wire;
            parameter.place != Place::Header && self.may_select(at, name) && self.is_selector(name)
        });
        if has_selector || (operation.body.is_some() && self.is_selected_by_body(operation)) {
            Ids::Selecting
        } else {
            Ids::Unused
        }
    }

    /// The names and values of the IDs in the query and body that could select the resources to
    /// change. Any other IDs are references, which have a separate check.
    fn ids_in_fields<'d>(
        &self,
        at: OperationIndex,
        draft: &'d Draft<'c>,
    ) -> Vec<(&'d str, String)> {
        let mut ids = Vec::new();
        for (name, value) in draft.fields() {
            if draft.present().any(|(input, _)| input.is_in(Place::Header) && input.name == name) {
                continue;
            }
            if self.may_select(at, name) {
                let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
                ids.extend(items.iter().filter_map(scalar).map(|id| (name, id)));
            }
        }
        ids
    }

    /// Whether a field's name is that of an ID by which an operation could select resources.
    fn may_select(&self, at: OperationIndex, name: &str) -> bool {
        let operation = self.operation(at);
        let is_update = matches!(operation.method, Method::Put | Method::Patch);
        self.key_names(self.operations[at].target.path.as_ref()).contains(&stem(name))
            || stem(name) == "id"
            || (!is_update && is_id(name) && item_paths(operation).is_empty())
    }

    /// Whether an ID restricts a request to a collection to that one item.
    fn is_selected_by_id(&self, at: OperationIndex, draft: &Draft<'c>) -> bool {
        let parameters = without_body(draft);
        self.ids_in_fields(at, &parameters).iter().any(|(name, _)| self.is_selector(name))
            || self.is_selected_by_body(draft.layout.operation)
    }

    /// Whether an ID parameter selects one item: `id` or `movieId` does, but `sinceId` doesn't.
    fn is_selector(&self, name: &str) -> bool {
        let mut kinds = self.resources.kinds.paths.iter();
        kinds.any(|kind| self.key_names(Some(kind)).contains(&stem(name)))
            || self.plan.value(name).is_some()
    }

    /// Whether an ID in the body selects one item, rather than being a value to store. It only does
    /// if no parameter could be a filter, and the operation returns a single resource.
    fn is_selected_by_body(&self, operation: &Operation) -> bool {
        let may_filter = operation.parameters.iter().any(|one| one.place != Place::Path);
        let kind = self.kind_in_path(operation);
        !may_filter && kind.is_some_and(|kind| kind.is_sole_response_of(self.contract, operation))
    }

    /// Whether an addition may use an existing parent because the run can't create one. If the run
    /// can create a more distant ancestor, the path must still lead through an own or named one.
    fn needs_existing_parent(&self, draft: &Draft<'c>) -> bool {
        let mut ancestors = item_paths(draft.layout.operation);
        let Some(parent) = ancestors.pop() else { return false };
        if self.creators.contains_key(&parent.template) {
            return false;
        }

        let can_create = ancestors.iter().any(|path| self.creators.contains_key(&path.template));
        !can_create || ancestors.iter().any(|path| self.is_own_or_named_item(path, draft))
    }

    /// Whether the ID that a creation chooses, if any, can't replace an existing resource.
    fn has_free_key(&self, draft: &Draft<'c>) -> Step<bool> {
        let path = self.resources.kinds.collected_by(draft.layout.operation);
        let keys = self.key_names(path);
        let mut ids = draft.fields();
        ids.retain(|(name, _)| keys.contains(&stem(name)));

        // The ID alone isn't enough to look up `/repos/{owner}/{repo}`.
        let Some(path) = path.filter(|path| self.resources.kinds.leading(path).is_empty()) else {
            let mut ids = ids.iter().filter_map(|(_, id)| scalar(id));
            return Continue(ids.all(|id| self.provenance.is_unique_id(&id)));
        };

        for (_, value) in ids {
            // A server that coerces `true` or `1.5` may replace resource 1.
            let ids =
                if value.is_string() { Vec::from_iter(scalar(value)) } else { readings(value) };
            for id in ids.into_iter().filter(|id| !id.is_empty()) {
                let is_random = self.provenance.is_unique_id(&id);
                let address = Address::below(path, &draft.ids(), id);
                let verdict = item::judge(&item::Evidence {
                    state: self.resources.state(&address),
                    can_look_up: self.has_reader(&path.template),
                    is_random,
                    ..Default::default()
                });
                if !self.is_safe(&verdict, [Lookup::Target(address)])? {
                    return Continue(false);
                }
            }
        }
        Continue(true)
    }

    /// Whether a write may target the item that its last path parameter identifies, if it has one.
    fn has_safe_path(&self, at: OperationIndex, draft: &Draft<'c>) -> Step<bool> {
        let operation = draft.layout.operation;
        let paths = item_paths(operation);
        let Some((path, parents)) = paths.split_last() else { return Continue(true) };
        let ids = draft.ids();
        let id = ids.last().map_or_default(String::as_str);
        let address = Address::new(path, &ids);
        let is_number = id.starts_with(|c: char| c.is_ascii_digit() || c == '-');
        let is_borrowed_id =
            self.provenance.is_borrowed(id) && (is_id(&path.parameter) || is_unguessable(id));

        let verdict = item::judge(&item::Evidence {
            is_named: self.is_named_item(path, draft),
            state: self.resources.state(&address),
            parent: self.classify_parents(parents, draft),
            may_be_global: (is_number || is_borrowed_id)
                && !self.is_own_or_named_id(operation, &path.parameter, id),
            is_example: self.provenance.is_supplied(id),
            is_serial: serial_number(id).is_some() && self.may_be_assigned_by_server(draft, path),
            // If this operation takes names and the `GET` takes IDs, a 404 proves nothing.
            can_look_up: self.has_reader(&path.template) && self.operations[at].path_key.is_none(),
            is_random: takes_random_values(operation, path) && self.is_random_id(id),
        });
        self.is_safe(&verdict, [Lookup::Target(address)])
    }

    fn classify_parents(&self, parents: &[ItemPath], draft: &Draft<'c>) -> Option<Parent> {
        let ids = &draft.ids();
        if parents.iter().any(|path| self.is_own(&Address::new(path, ids))) {
            return Some(Parent::Own);
        }
        if parents.iter().any(|path| self.is_named_item(path, draft)) {
            return None;
        }

        let may_exist = parents.iter().zip(ids).any(|(path, id)| {
            match self.resources.state(&Address::new(path, ids)) {
                Some(state) => state == State::Found,
                None => self.is_likely_id(id),
            }
        });
        may_exist.then_some(Parent::Existing)
    }

    /// Whether a counter or a person might choose this ID: `1` or `a`, but not `-1`.
    fn is_likely_id(&self, id: &str) -> bool {
        if id.parse::<f64>().is_ok() {
            serial_number(id).is_some() || self.provenance.is_borrowed(id)
        } else {
            !self.provenance.is_unique_name(id)
        }
    }

    /// Whether the server could have given a resource this request's path.
    fn may_be_assigned_by_server(&self, draft: &Draft<'c>, path: &ItemPath) -> bool {
        let is_chosen_by_client = draft.layout.operation.method == Method::Put
            && self.find(Method::Post, path.collection()).is_none();
        let mut in_path = draft.present().filter(|(input, _)| input.is_in(Place::Path));
        !is_chosen_by_client && in_path.all(|(input, value)| self.is_valid(&input.ty, value))
    }

    /// Whether the run made an ID up, and no existing resource would have it by chance.
    fn is_random_id(&self, id: &str) -> bool {
        self.provenance.is_replacement(id)
            || (self.provenance.is_unique_id(id) && !self.resources.is_foreign(id))
    }

    /// Whether the user named an ID, or the run created a resource of the right kind with it.
    fn is_own_or_named_id(&self, operation: &Operation, name: &str, id: &str) -> bool {
        if self.plan.value(name) == Some(id) {
            return true;
        }

        // A plain `id` refers to the kind in the operation's path.
        let mut kinds: Vec<&ItemPath> = self.resources.kinds.referred_by(name).collect();
        if kinds.is_empty() {
            kinds.extend(self.kind_in_path(operation));
        }

        // Resources of different kinds may have the same small number.
        let fits_any_kind = is_unguessable(id);
        let own = self.resources.created_by_run();
        own.filter(|own| fits_any_kind || kinds.iter().any(|kind| kind.template == own.template))
            .any(|own| self.resources.id_for(name, own) == Some(id))
    }

    /// The kind of resource in the innermost collection on an operation's path.
    fn kind_in_path(&self, operation: &Operation) -> Option<&ItemPath> {
        let own = template(operation);
        let kinds = self.resources.kinds.paths.iter();
        let above = kinds.filter(|path| own.starts_with(path.collection()));
        above.max_by_key(|path| path.template.len())
    }
}

/// Whether the run generates random values for a path parameter. For formats such as dates, it
/// reuses a few fixed ones.
fn takes_random_values(operation: &Operation, path: &ItemPath) -> bool {
    let parameter = operation.parameters.iter().find(|one| one.name.wire == path.parameter);
    parameter.is_some_and(|parameter| match &parameter.ty {
        Type::Text(text) => matches!(text.format, None | Some(Format::Uuid)),
        _ => true,
    })
}
