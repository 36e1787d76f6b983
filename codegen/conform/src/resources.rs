//! The resources and values that responses have shown, for the paths, queries and bodies of later
//! requests.

use std::collections::{HashMap, HashSet};

use counterpart_model::{Contract, Method, Operation};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, is_secret, stem};
use counterpart_values::resources::{
    Address, Identifier, Identity, ItemPath, Key, Kinds, find, match_path, serial_number, template,
};
use serde_json::Value;

use crate::client::Response;
use crate::hints::Link;
use crate::provenance::{is_integer, is_unguessable, visit_scalars};
use crate::success::Success;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum State {
    /// This run has created the resource.
    Own,
    /// The resource existed before, or may have, and must not change.
    Found,
    /// This run has deleted or renamed the resource.
    Gone,
}

/// An address that a resource may have.
pub(crate) struct Candidate {
    pub(crate) key: Key,
    pub(crate) address: Address,
}

#[derive(Debug, Default)]
pub(crate) struct Resources {
    pub(crate) kinds: Kinds,
    /// The keys at which the server has shown the resources of a template. Several had the same
    /// values so far.
    keys: HashMap<String, Vec<Key>>,
    /// The identifying values of the resources.
    aliases: HashMap<Address, Vec<Identifier>>,
    /// In the order in which they became known.
    addresses: Vec<Address>,
    /// The same by their template. Building one request can look at each kind of resource.
    by_template: HashMap<String, Vec<Address>>,
    states: HashMap<Address, State>,
    /// The templates at which a resource of this run was read or deleted.
    reached: HashSet<String>,
    /// The first value of each property in any response, by the stem of its name.
    seen: HashMap<String, String>,
    /// The longest string in each property of listed items, by their [`subject`] and its name.
    texts: HashMap<String, HashMap<String, String>>,
    /// Values from links, by the name of the operation and of the parameter or property.
    linked: HashMap<(String, String), String>,
}

impl Resources {
    pub(crate) fn new(contract: &Contract) -> Self {
        Self { kinds: Kinds::new(contract), ..Self::default() }
    }

    /// The addresses for the keys that the server has shown, or else for all keys, the likeliest
    /// first.
    pub(crate) fn candidates(
        &self,
        path: &ItemPath,
        identity: &Identity,
        parents: &[String],
    ) -> Vec<Candidate> {
        let candidate = |key: Key| {
            let own = identity.ids(&key)?;
            let ids = [parents.get(..path.depth.checked_sub(own.len())?)?, &own].concat();
            Some(Candidate { key, address: Address::new(path, &ids) })
        };
        let keys = self.keys.get(&path.template).cloned().unwrap_or_else(|| identity.keys());
        keys.into_iter().filter_map(candidate).collect()
    }

    pub(crate) fn has_key(&self, path: &ItemPath) -> bool {
        self.keys.contains_key(&path.template)
    }

    pub(crate) fn is_addressed_by_name(&self, path: &ItemPath) -> bool {
        self.keys.get(&path.template).is_some_and(|keys| {
            keys.iter().filter_map(|key| key.last()).all(|place| !place.ends_with("id"))
        })
    }

    pub(crate) fn set_keys(&mut self, path: &ItemPath, keys: Vec<Key>) {
        if !keys.is_empty() {
            self.kinds.shown_keys(path).retain(|name| keys.iter().any(|key| key.contains(name)));
            self.keys.insert(path.template.clone(), keys);
        }
    }

    pub(crate) fn aliases(&self, address: &Address) -> &[Identifier] {
        self.aliases.get(address).map_or_default(Vec::as_slice)
    }

    pub(crate) fn set_aliases(&mut self, address: &Address, identity: &Identity) {
        self.aliases.insert(address.clone(), identity.aliases().to_vec());
    }

    /// Takes the new values from the response to an update, which need not have all of them.
    pub(crate) fn update_aliases(&mut self, address: &Address, identity: &Identity) {
        for alias in self
            .aliases
            .get_mut(address)
            .into_iter()
            .flatten()
            .filter(|alias| !alias.place.ends_with("id"))
        {
            find(identity.aliases(), &alias.place)
                .into_iter()
                .for_each(|new| alias.clone_from(new));
        }
    }

    /// The value for a reference to a resource. `teamId` needs its id, even if its path has the
    /// name.
    pub(crate) fn id_for<'r>(&'r self, name: &str, address: &'r Address) -> Option<&'r str> {
        let is_in_path = |alias: &Identifier| {
            alias.place.ends_with("id") && address.ids.last() == Some(&alias.text)
        };
        let aliases = self.aliases(address);
        let id = find(aliases, "id").filter(|_| !aliases.iter().any(is_in_path) && is_id(name));
        id.map(|alias| &alias.text).or(address.ids.last()).map(String::as_str)
    }

    /// Grows whenever a response shows something new.
    pub(crate) fn knowledge(&self) -> usize {
        self.addresses.len() + self.seen.len() + self.linked.len()
    }

    pub(crate) fn state(&self, address: &Address) -> Option<State> {
        self.states.get(address).copied()
    }

    pub(crate) fn is_gone(&self, address: &Address) -> bool {
        self.state(address) == Some(State::Gone)
    }

    /// The resources in a state, oldest first.
    pub(crate) fn in_state(&self, state: State) -> impl Iterator<Item = &Address> {
        self.addresses.iter().filter(move |address| self.state(address) == Some(state))
    }

    /// The resources that the run created, including those that it has since deleted.
    pub(crate) fn created_by_run(&self) -> impl Iterator<Item = &Address> {
        self.in_state(State::Own).chain(self.in_state(State::Gone))
    }

    pub(crate) fn at<'r>(
        &'r self,
        path: &'r ItemPath,
        state: State,
    ) -> impl Iterator<Item = &'r Address> {
        let addresses = self.by_template.get(&path.template).into_iter().flatten();
        addresses.filter(move |address| self.state(address) == Some(state))
    }

    pub(crate) fn has_reached(&self, template: &str) -> bool {
        self.reached.contains(template)
    }

    pub(crate) fn seen(&self, name: &str) -> Option<&str> {
        let name = stem(name);
        let cursors = [
            format!("next{name}"),
            if name == "cursor" { "next".to_owned() } else { String::new() },
        ];
        cursors.iter().chain([&name]).find_map(|name| self.seen.get(name)).map(String::as_str)
    }

    /// Whether the lists show that a property is named like a kind of resource, and yet has no ids
    /// of that kind, as in `{"id": 1, "comment": "Well done"}`.
    pub(crate) fn holds_no_ids(&self, operation: &Operation, name: &str, kind: &ItemPath) -> bool {
        let texts = self.texts.get(&subject(operation));
        let Some(text) = texts.and_then(|texts| texts.get(name)) else { return false };

        let has_other_form = |id: &String| {
            (is_integer(id) && !is_integer(text))
                || (is_unguessable(id) && id.len() != text.len())
                || (text.contains(' ') && !id.contains(' '))
        };
        let mut ids = self.at(kind, State::Found).filter_map(|one| one.ids.last()).peekable();
        ids.peek().is_some() && ids.all(has_other_form)
    }

    /// Whether a response has shown an id.
    pub(crate) fn is_foreign(&self, id: &str) -> bool {
        let found = self.in_state(State::Found).filter_map(|address| address.ids.last());
        found.chain(self.seen.values()).chain(self.linked.values()).any(|known| known == id)
    }

    pub(crate) fn linked(&self, operation: &Operation, name: &str) -> Option<&str> {
        self.linked.get(&(operation.names.wire.clone(), name.to_owned())).map(String::as_str)
    }

    pub(crate) fn add_found(&mut self, address: Address) {
        if self.state(&address).is_none() {
            self.set(address, State::Found);
        }
    }

    pub(crate) fn set(&mut self, address: Address, state: State) {
        if self.states.insert(address.clone(), state).is_none() {
            self.by_template.entry(address.template.clone()).or_default().push(address.clone());
            self.addresses.push(address);
        }
    }

    /// Marks a renamed resource as gone, and gives its other identifying values to the new address.
    pub(crate) fn move_to(&mut self, from: &Address, to: &Address) {
        let mut aliases = self.aliases(from).to_vec();
        aliases.retain(|alias| {
            from.ids.last() == to.ids.last() || from.ids.last() != Some(&alias.text)
        });
        self.aliases.insert(to.clone(), aliases);
        self.set(from.clone(), State::Gone);
    }

    /// Marks a resource, and those below it, as gone.
    pub(crate) fn remove(&mut self, address: &Address) {
        self.states
            .iter_mut()
            .filter(|(other, _)| address.contains(other))
            .for_each(|(_, state)| *state = State::Gone);
    }

    /// Takes note of the existing and the deleted resources that a successful response shows.
    pub(crate) fn learn(&mut self, success: &Success<'_, '_>, links: &[(&Link, &Operation)]) {
        let operation = success.draft.layout.operation;

        self.note_values("", &success.body);
        match (operation.method, success.draft.target()) {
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
            success
                .linked_address(link, target)
                .into_iter()
                .for_each(|address| self.add_found(address));
        }
    }

    fn note_values(&mut self, name: &str, value: &Value) {
        match value {
            Value::Object(members) => {
                members.iter().for_each(|(name, value)| self.note_values(name, value));
            }
            Value::Array(items) => {
                items.iter().take(1).for_each(|item| self.note_values(name, item));
            }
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
        let texts = self.texts.entry(subject(success.draft.layout.operation)).or_default();
        for item in success.listed() {
            visit_scalars("", item, &mut |name, value| {
                if let Some(text) = value.as_str()
                    && texts.get(name).is_none_or(|longest| longest.len() < text.len())
                {
                    texts.insert(name.to_owned(), text.to_owned());
                }
            });
        }

        let Some(path) = self.kinds.collected_by(success.draft.layout.operation).cloned() else {
            return;
        };
        let parents = success.draft.ids();
        for item in success.listed() {
            let address = self.listed(&path, item, &parents);
            if let Some(address) = address.filter(|one| self.state(one).is_none()) {
                self.set_aliases(&address, &self.kinds.identity(&path, item, &Value::Null));
                self.set(address, State::Found);
            }
        }
    }

    /// The address of an item of a list, which is a resource or only its id.
    pub(crate) fn listed(
        &self,
        path: &ItemPath,
        item: &Value,
        parents: &[String],
    ) -> Option<Address> {
        if let Some(id) = scalar(item) {
            return self.kinds.leading(path).is_empty().then(|| Address::below(path, parents, id));
        }

        let guess = self.kinds.guessed(path, item, parents).filter(|_| !self.has_key(path));
        guess.or_else(|| {
            let identity = self.kinds.identity(path, item, &Value::Null);
            Some(self.candidates(path, &identity, parents).into_iter().next()?.address)
        })
    }

    /// The resource with which a `POST` responds, according to a link.
    pub(crate) fn linked_by(
        &self,
        success: &Success<'_, '_>,
        links: &[(&Link, &Operation)],
    ) -> Option<Address> {
        // A link may also lead to a resource that the new one refers to, such as its owner.
        let is_new = |link: &Link, address: &Address| match self
            .kinds
            .added_by(success.draft.layout.operation)
        {
            Some(path) => path.template == address.template,
            None => link.values.iter().any(|(_, expression)| expression == "$response.body#/id"),
        };
        links.iter().find_map(|(link, target)| {
            success.linked_address(link, target).filter(|address| is_new(link, address))
        })
    }

    /// Whether a resource has a lower number than the first one that the run has created next to
    /// it.
    pub(crate) fn precedes_run(&self, address: &Address) -> bool {
        let Some((id, parents)) = address.ids.split_last() else { return false };
        let mut created =
            self.addresses.iter().filter(|other| self.state(other) != Some(State::Found));
        let first = created
            .find(|other| other.template == address.template && other.ids.starts_with(parents));
        let first = first.and_then(|first| serial_number(first.ids.last()?));
        serial_number(id).zip(first).is_some_and(|(id, first)| id < first)
    }

    /// The resource that the header field `Location` names. Its host and base path are ignored.
    pub(crate) fn located(&self, response: &Response) -> Option<Address> {
        let location = response.header("location")?.split(['?', '#']).next()?;
        location.match_indices('/').find_map(|(start, _)| {
            self.kinds.paths.iter().filter(|path| !path.noun.is_empty()).find_map(|path| {
                Some(Address {
                    ids: match_path(&path.template, location.get(start..)?)?,
                    template: path.template.clone(),
                })
            })
        })
    }
}

/// The stem of the last word in the path of an operation, which a list shares with the operations
/// that write its items.
fn subject(operation: &Operation) -> String {
    stem(template(operation).rsplit('/').find(|segment| *segment != "{}").unwrap_or_default())
}
