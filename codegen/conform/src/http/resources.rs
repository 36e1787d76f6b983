//! The resources and values that responses have shown, for the paths, queries and bodies of later requests.

use std::collections::{HashMap, HashSet};

use counterpart_model::{Contract, Method, Operation, Place, Status};
use serde_json::Value;

use super::client::Response;
use super::draft::{Carrier, Draft};
use super::hints::Link;
use super::names::{is_id, is_secret, stem};
use super::paths::{ItemPath, item_paths, match_path, serial_number, template};
use super::wire::{percent_encoded, scalar};

/// Maximum number of items that are taken from an array in a response.
const MAX_LISTED: usize = 100;

/// A resource: an item path and the values of its parameters.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct Address {
    pub(super) template: String,
    pub(super) ids: Vec<String>,
}

impl Address {
    /// The resource to which the first of these ids lead.
    pub(super) fn new(path: &ItemPath, ids: &[String]) -> Self {
        Self { template: path.template.clone(), ids: ids.iter().take(path.depth).cloned().collect() }
    }

    /// The resource with an id, below the parents to which the first of these ids lead.
    pub(super) fn below(path: &ItemPath, parents: &[String], id: String) -> Self {
        Self {
            template: path.template.clone(),
            ids: parents.iter().take(path.depth - 1).cloned().chain([id]).collect(),
        }
    }

    /// `/pets/7`
    pub(super) fn path(&self) -> String {
        let ids = self.ids.iter().map(|id| percent_encoded(id)).chain([String::new()]);
        self.template.split("{}").zip(ids).map(|(literal, id)| literal.to_owned() + &id).collect()
    }

    fn contains(&self, other: &Self) -> bool {
        other.template.starts_with(&self.template) && other.ids.starts_with(&self.ids)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    /// This run has created the resource.
    Own,
    /// The resource existed before, or may have, and must not change.
    Found,
    /// This run has deleted or renamed the resource.
    Gone,
}

#[derive(Debug, Default)]
pub(super) struct Resources {
    /// The kinds of resources in the contract.
    pub(super) paths: Vec<ItemPath>,
    /// The kind of resource with which each `POST` responds, by the template of its path.
    added: HashMap<String, ItemPath>,
    /// The templates of the paths at which a `POST` creates a resource.
    collections: HashSet<String>,
    /// In the order in which they became known.
    addresses: Vec<Address>,
    /// The same by their template. Building one request can look at each kind of resource.
    by_template: HashMap<String, Vec<Address>>,
    states: HashMap<Address, State>,
    /// The templates at which a resource of this run was read or deleted.
    reached: HashSet<String>,
    /// The first value of each property in any response, by the stem of its name.
    seen: HashMap<String, String>,
    /// Values from links, by the name of the operation and of the parameter or property.
    linked: HashMap<(String, String), String>,
}

impl Resources {
    pub(super) fn new(contract: &Contract) -> Self {
        let mut resources = Self::default();
        for path in contract.operations.iter().flat_map(item_paths) {
            if !resources.paths.iter().any(|known| known.template == path.template) {
                resources.paths.push(path);
            }
        }
        for operation in contract.operations.iter().filter(|operation| operation.method == Method::Post) {
            let path = resources.collected_by(operation).filter(|path| path.is_returned_by(contract, operation));
            let (Some(path), own) = (path.cloned(), template(operation)) else { continue };
            // `/pets/{}/notes` creates the resources at `/notes/{}`, unless `/notes` does.
            let is_nested = own.ends_with('s') && own.rsplit('/').nth(1) == Some("{}");
            let has_creator = contract.operations.iter().any(|other| path.is_created_by(other));
            if path.is_created_by(operation) || (is_nested && !has_creator) {
                resources.collections.insert(own.clone());
            }
            resources.added.insert(own, path);
        }
        resources
    }

    /// Grows whenever a response shows something new.
    pub(super) fn knowledge(&self) -> usize {
        self.addresses.len() + self.seen.len() + self.linked.len()
    }

    pub(super) fn state(&self, address: &Address) -> Option<State> {
        self.states.get(address).copied()
    }

    /// The resources in a state, oldest first.
    pub(super) fn in_state(&self, state: State) -> impl Iterator<Item = &Address> {
        self.addresses.iter().filter(move |address| self.state(address) == Some(state))
    }

    pub(super) fn at<'r>(&'r self, path: &'r ItemPath, state: State) -> impl Iterator<Item = &'r Address> {
        let addresses = self.by_template.get(&path.template).into_iter().flatten();
        addresses.filter(move |address| self.state(address) == Some(state))
    }

    pub(super) fn has_reached(&self, template: &str) -> bool {
        self.reached.contains(template)
    }

    pub(super) fn seen(&self, name: &str) -> Option<&str> {
        let name = stem(name);
        let cursors = [format!("next{name}"), if name == "cursor" { "next".to_owned() } else { String::new() }];
        cursors.iter().chain([&name]).find_map(|name| self.seen.get(name)).map(String::as_str)
    }

    /// Whether a response has shown an id.
    pub(super) fn is_foreign(&self, id: &str) -> bool {
        let found = self.in_state(State::Found).filter_map(|address| address.ids.last());
        found.chain(self.seen.values()).chain(self.linked.values()).any(|known| known == id)
    }

    pub(super) fn linked(&self, operation: &Operation, name: &str) -> Option<&str> {
        self.linked.get(&(operation.names.wire.clone(), name.to_owned())).map(String::as_str)
    }

    /// The kinds of resources to which a parameter or property may refer: `/pets/{}` for `petId`, `parentPetIds` or `pet`.
    pub(super) fn referred_by<'r>(&'r self, name: &str) -> impl Iterator<Item = &'r ItemPath> + use<'r> {
        let name = stem(name);
        self.paths.iter().filter(move |ItemPath { noun, parameter, .. }| {
            let parameter = stem(parameter);
            let is_specific = !["id", "nam", "kei", "slug", "cod", "uuid"].contains(&parameter.as_str());
            let is_qualified = |key: &str| !noun.is_empty() && name.ends_with(&format!("{noun}{key}"));
            name == *noun || is_qualified("id") || is_qualified(&parameter) || (is_specific && name == parameter)
        })
    }

    /// The kind of resource that an operation lists or creates, according to its path.
    pub(super) fn collected_by(&self, operation: &Operation) -> Option<&ItemPath> {
        let own = template(operation);
        let noun = stem(own.rsplit('/').next().unwrap_or_default());
        let below = self.paths.iter().find(|path| path.collection() == own);
        below.or_else(|| self.paths.iter().find(|path| path.depth == 1 && !noun.is_empty() && path.noun == noun))
    }

    /// Whether an operation adds a resource, rather than changing one.
    pub(super) fn is_creator(&self, operation: &Operation) -> bool {
        (operation.method == Method::Post && declares_created(operation)) || self.adds_to_collection(operation)
    }

    /// Whether an operation adds a resource that has a path. Some frameworks declare 201 for every `POST`.
    pub(super) fn adds_to_collection(&self, operation: &Operation) -> bool {
        operation.method == Method::Post && self.collections.contains(&template(operation))
    }

    pub(super) fn add_found(&mut self, address: Address) {
        if self.state(&address).is_none() {
            self.set(address, State::Found);
        }
    }

    pub(super) fn set(&mut self, address: Address, state: State) {
        if self.states.insert(address.clone(), state).is_none() {
            self.by_template.entry(address.template.clone()).or_default().push(address.clone());
            self.addresses.push(address);
        }
    }

    /// Marks a resource, and those below it, as gone.
    pub(super) fn remove(&mut self, address: &Address) {
        self.states.iter_mut().filter(|(other, _)| address.contains(other)).for_each(|(_, state)| *state = State::Gone);
    }

    /// Takes note of the existing and the deleted resources that a successful response shows.
    pub(super) fn learn(&mut self, success: &Success<'_, '_>, links: &[(&Link, &Operation)]) {
        let (operation, ids) = (success.draft.layout.operation, success.draft.ids());
        let target = item_paths(operation).pop().filter(|path| path.template == template(operation));
        self.note_values("", &success.body);
        match (operation.method, target.map(|path| Address::new(&path, &ids))) {
            (Method::Get, None) => self.learn_listed(success),
            (method @ (Method::Get | Method::Delete), Some(address)) => {
                if self.state(&address) == Some(State::Own) {
                    self.reached.insert(address.template.clone());
                }
                if method == Method::Get { self.add_found(address) } else { self.remove(&address) }
            }
            _ => {}
        }
        for (link, target) in links {
            for (name, expression) in &link.values {
                if let Some(value) = success.evaluate(expression).filter(|_| !is_secret(name)) {
                    self.linked.entry((target.names.wire.clone(), name.clone())).or_insert(value);
                }
            }
            success.linked_address(link, target).into_iter().for_each(|address| self.add_found(address));
        }
    }

    fn note_values(&mut self, name: &str, value: &Value) {
        match value {
            Value::Object(members) => members.iter().for_each(|(name, value)| self.note_values(name, value)),
            Value::Array(items) => items.iter().take(1).for_each(|item| self.note_values(name, item)),
            // These values would appear in the command lines of the report.
            _ if name.is_empty() || is_secret(name) => {}
            _ => {
                if let Some(text) = scalar(value).filter(|text| !text.is_empty()) {
                    self.seen.entry(stem(name)).or_insert(text);
                }
            }
        }
    }

    fn learn_listed(&mut self, success: &Success<'_, '_>) {
        let Some(path) = self.collected_by(success.draft.layout.operation).cloned() else { return };
        let lists =
            [&success.body].into_iter().chain(success.body.as_object().into_iter().flat_map(|body| body.values()));
        for item in lists.filter_map(Value::as_array).flat_map(|items| items.iter().take(MAX_LISTED)) {
            if let Some(id) = id_in(item, &path).or_else(|| scalar(item)) {
                self.add_found(success.child(&path, id));
            }
        }
    }

    /// The resource with which a `POST` responds. It may be a new one or an existing one.
    pub(super) fn addressed(&self, success: &Success<'_, '_>, links: &[(&Link, &Operation)]) -> Option<Address> {
        let operation = success.draft.layout.operation;
        let path = self.added.get(&template(operation));
        let in_body = path.and_then(|path| Some(success.child(path, success.id(path)?)));
        // A link may also lead to a resource that the new one refers to, such as its owner.
        let is_new = |link: &Link, address: &Address| match path {
            Some(path) => path.template == address.template,
            None => link.values.iter().any(|(_, expression)| expression == "$response.body#/id"),
        };
        let linked = links
            .iter()
            .find_map(|(link, target)| success.linked_address(link, target).filter(|address| is_new(link, address)));
        let chosen = || {
            let sent: Value = success.draft.fields().into_iter().map(|(name, value)| (name, value.clone())).collect();
            path.and_then(|path| Some(success.child(path, id_in(&sent, path)?)))
        };
        linked.or(in_body).or_else(|| self.located(success.response)).or_else(chosen)
    }

    /// Whether a resource has a lower number than the first one that the run has created next to it.
    pub(super) fn precedes_run(&self, address: &Address) -> bool {
        let Some((id, parents)) = address.ids.split_last() else { return false };
        let mut created = self.addresses.iter().filter(|other| self.state(other) != Some(State::Found));
        let first = created.find(|other| other.template == address.template && other.ids.starts_with(parents));
        let first = first.and_then(|first| serial_number(first.ids.last()?));
        serial_number(id).zip(first).is_some_and(|(id, first)| id < first)
    }

    /// The resource that the header field `Location` names. Its host and base path are ignored.
    pub(super) fn located(&self, response: &Response) -> Option<Address> {
        let location = response.header("location")?.split(['?', '#']).next()?;
        location.match_indices('/').find_map(|(start, _)| {
            self.paths.iter().filter(|path| !path.noun.is_empty()).find_map(|path| {
                Some(Address {
                    ids: match_path(&path.template, location.get(start..)?)?,
                    template: path.template.clone(),
                })
            })
        })
    }
}

pub(super) fn declares_created(operation: &Operation) -> bool {
    operation.responses.iter().any(|response| response.status == Status::Exact(201))
}

/// A successful response, with its request.
pub(super) struct Success<'s, 'c> {
    pub(super) draft: &'s Draft<'c>,
    pub(super) response: &'s Response,
    /// `null` if it is not JSON.
    pub(super) body: Value,
    /// Whether the user has allowed the request to change an existing resource.
    pub(super) may_have_replaced: bool,
}

impl Success<'_, '_> {
    /// The id of the resource in the body, which may be wrapped: `{"pet": {"id": 7}}`.
    pub(super) fn id(&self, path: &ItemPath) -> Option<String> {
        let members = self.body.as_object()?;
        let is_wrapper =
            |name: &str| members.len() == 1 || ["data", "result"].contains(&name) || stem(name) == path.noun;
        let wrapped = members.iter().filter(|(name, _)| is_wrapper(name)).map(|(_, value)| value);
        [&self.body].into_iter().chain(wrapped).find_map(|object| id_in(object, path))
    }

    /// The resource with this id, below the same parents as the request.
    pub(super) fn child(&self, path: &ItemPath, id: String) -> Address {
        Address::below(path, &self.draft.ids(), id)
    }

    fn linked_address(&self, link: &Link, target: &Operation) -> Option<Address> {
        let (paths, own) = (item_paths(target), self.draft.ids());
        let id = |(at, path): (usize, &ItemPath)| match link.values.iter().find(|(name, _)| *name == path.parameter) {
            Some((_, expression)) => self.evaluate(expression),
            None => own.get(at).cloned(),
        };
        let ids: Vec<String> = paths.iter().enumerate().map(id).collect::<Option<_>>()?;
        Some(Address::new(paths.last()?, &ids))
    }

    /// The value of a constant, a runtime expression, or a text with expressions in braces.
    fn evaluate(&self, expression: &Value) -> Option<String> {
        let text = scalar(expression)?;
        if text.starts_with('$') {
            return self.look_up(&text);
        }
        let mut pieces = text.split("{$");
        let start = pieces.next()?.to_owned();
        pieces.try_fold(start, |text, piece| {
            let (expression, rest) = piece.split_once('}')?;
            Some(text + &self.look_up(&format!("${expression}"))? + rest)
        })
    }

    fn look_up(&self, expression: &str) -> Option<String> {
        if let Some(pointer) = expression.strip_prefix("$response.body") {
            return scalar(self.body.pointer(pointer.trim_start_matches('#'))?);
        }
        if let Some(name) = expression.strip_prefix("$response.header.") {
            return self.response.header(&name.to_lowercase()).map(str::to_owned);
        }
        if let Some(pointer) = expression.strip_prefix("$request.body") {
            let (_, body) = self.draft.present().find(|(input, _)| matches!(input.carrier, Carrier::Body(_)))?;
            return scalar(body.pointer(pointer.trim_start_matches('#'))?);
        }
        let (place, name) = expression.strip_prefix("$request.")?.split_once('.')?;
        let places = [("path", Place::Path), ("query", Place::Query), ("header", Place::Header)];
        let (_, place) = places.into_iter().find(|(known, _)| *known == place)?;
        let mut inputs = self.draft.present();
        scalar(inputs.find(|(input, _)| input.is_in(place) && input.name.eq_ignore_ascii_case(name))?.1)
    }
}

/// The stems of the properties that hold the last parameter of a path: `petid` and `id` for `/pets/{petId}`.
pub(super) fn key_names(path: &ItemPath) -> Vec<String> {
    let parameter = stem(&path.parameter);
    let mut names = vec![parameter.clone()];
    names.extend(parameter.strip_prefix(&path.noun).filter(|rest| !rest.is_empty()).map(str::to_owned));
    if is_id(&path.parameter) || parameter == path.noun {
        names.extend(["id".to_owned(), format!("{}id", path.noun)]);
    }
    names
}

fn id_in(object: &Value, path: &ItemPath) -> Option<String> {
    let members: Vec<(String, &Value)> = object.as_object()?.iter().map(|(name, value)| (stem(name), value)).collect();
    let find = |wanted: &String| scalar(members.iter().find(|(name, _)| name == wanted)?.1);
    key_names(path).iter().find_map(find).filter(|id| !id.is_empty())
}
