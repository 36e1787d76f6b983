//! Finds out which property the server uses to address a resource.
//!
//! If `POST /teams` returns `{"id": 3, "name": "red"}`, `/teams/{team}` could take either value.
//! The run reads both paths, and remembers the key that leads to the same resource.
//!
//! If no likely property works, the others are tried too: `/students/{id}` takes `rollNo` if
//! `/students/3` returns the student with that number.

use counterpart_model::Method;
use counterpart_values::json::scalar;
use counterpart_values::names::stem;
use counterpart_values::resources::{Address, Identity, ItemPath, resource_in, serial_number};
use itertools::Itertools;
use serde_json::Value;

use super::{Learner, last_id};
use crate::campaign::knowledge::keys::distinct_properties;
use crate::provenance::is_unguessable;
use crate::success::Success;

/// How many addresses are read when searching for one resource.
const MAX_CANDIDATES: usize = 6;
/// How many searches may fail before the run stops searching for an operation's resources.
const MAX_MISSES: usize = 3;

impl<'c> Learner<'_, 'c> {
    /// Finds the resource that a `POST` to a collection returned, whether or not it's new.
    pub(super) fn find_in_collection(&mut self, success: &Success<'_, 'c>) -> Option<Address> {
        let resources = &self.known.resources;
        let located = resources.located(success.response);
        let Some(path) = resources.kinds.added_by(self.operation()).cloned() else {
            return located;
        };
        let object = resource_in(&success.body, &path);
        let sent = success.sent();
        let parents = success.draft.ids();
        let in_body = resources.kinds.guessed(&path, object, &parents);
        if in_body.is_none() && located.is_some() {
            return located;
        }

        let guess = in_body.or_else(|| resources.kinds.guessed(&path, &sent, &parents));
        let identity = resources.kinds.identity(&path, object, &sent);
        let unlocated = Unlocated { path: &path, identity: &identity, parents: &parents };
        let Some(address) = self.locate(&unlocated, guess) else {
            // Only a made-up string can tie the resource at some path to this request.
            let new = [object, &sent].into_iter().find(|one| self.known.has_made_up_text(one))?;
            let has_learned = self.learn_key(&path, &[new], &parents);
            return if has_learned { self.find_in_collection(success) } else { None };
        };
        self.known.resources.set_aliases(&address, &identity);
        Some(address)
    }

    /// Finds a returned resource's address. `guess` is the address that its property names suggest.
    pub(super) fn locate(
        &mut self,
        unlocated: &Unlocated<'_>,
        guess: Option<Address>,
    ) -> Option<Address> {
        self.search(unlocated, guess).filter(|address| !self.may_be_another(address, unlocated))
    }

    /// Whether the serial number in an address may lead to a different resource.
    ///
    /// `/issues/{id}` might take a number that isn't in the response, rather than the ID. The two
    /// often match for the first few resources, so every resource is read back.
    fn may_be_another(
        &mut self,
        address: &Address,
        Unlocated { path, identity, .. }: &Unlocated<'_>,
    ) -> bool {
        let id = last_id(address);
        if serial_number(id).is_none() {
            return false;
        }

        let Some(read) = self.read_identity(address, path) else {
            return self.creations.has_led_to_another;
        };
        let is_refuted = identity.is_refuted_by(&read, id);
        self.creations.has_led_to_another |= is_refuted;
        is_refuted
    }

    /// Reads a resource's possible addresses until one returns it, unless its key is already known.
    fn search(&mut self, unlocated: &Unlocated<'_>, guess: Option<Address>) -> Option<Address> {
        let Unlocated { path, identity, parents } = *unlocated;
        let candidates = self.known.resources.candidates(path, identity, parents);
        let has_key = self.known.resources.has_key(path);
        let by_key = candidates.iter().map(|one| &one.address);
        let mut addresses: Vec<Address> =
            guess.iter().filter(|_| !has_key).chain(by_key).unique().cloned().collect();

        if addresses.len() == 1 && (has_key || guess.is_some()) {
            return addresses.pop();
        }

        if !self.known.has_reader(&path.template) {
            // Only the new resource can have a name that the run made up.
            return guess.or(addresses.into_iter().find(|one| self.known.is_made_up(last_id(one))));
        }

        if self.creations.misses < MAX_MISSES && !addresses.is_empty() {
            let mut likeliest = addresses.iter().take(MAX_CANDIDATES);
            let found = likeliest.find(|address| self.is_at(address, unlocated, guess.as_ref()));
            if let Some(found) = found {
                let keys =
                    candidates.into_iter().filter(|one| one.address == *found).map(|one| one.key);
                self.known.resources.set_keys(path, keys.collect());
                return Some(found.clone());
            }
            self.creations.misses += 1;
        }
        guess.filter(|guess| !has_key || addresses.contains(guess))
    }

    /// Learns the key of a list's resources from its first item.
    pub(crate) fn locate_listed(&mut self, success: &Success<'_, 'c>) {
        let operation = self.operation();
        let kinds = self.kinds();
        let path =
            kinds.collected_by(operation).filter(|_| operation.method == Method::Get).cloned();
        let (Some(path), Some(item)) = (path, success.listed().next()) else { return };
        let identity = kinds.identity(&path, item, &Value::Null);
        let parents = success.draft.ids();
        let guess = kinds.guessed(&path, item, &parents);
        let unlocated = Unlocated { path: &path, identity: &identity, parents: &parents };
        if self.search(&unlocated, guess).is_none() {
            self.learn_key(&path, &success.listed().collect::<Vec<_>>(), &parents);
        }
    }

    /// Tries the last item's properties as the path parameter, unless the key is already known.
    /// Returns true if one of them leads to that item.
    pub(super) fn learn_key(
        &mut self,
        path: &ItemPath,
        items: &[&Value],
        parents: &[String],
    ) -> bool {
        let Some(item) = items.last() else { return false };
        let resources = &self.known.resources;
        let is_known =
            resources.has_key(path) || resources.kinds.guessed(path, item, parents).is_some();
        let has_parents =
            resources.kinds.leading(path).is_empty() && parents.len() + 1 >= path.depth;
        if is_known || !has_parents || self.creations.key_searches >= MAX_MISSES {
            return false;
        }
        self.creations.key_searches += 1;

        let names = distinct_properties(items).into_iter().take(2 * MAX_CANDIDATES);
        let names = names.filter(|name| self.is_found_by(name, item, path, parents));
        let keys: Vec<String> = names.map(|name| stem(&name)).collect();

        self.known.resources.kinds.shown_keys(path).clone_from(&keys);
        self.known.resources.set_keys(path, keys.iter().map(|key| vec![key.clone()]).collect());
        !keys.is_empty()
    }

    /// Whether using the `name` property as the path parameter leads back to `item`.
    fn is_found_by(
        &mut self,
        name: &str,
        item: &Value,
        path: &ItemPath,
        parents: &[String],
    ) -> bool {
        let id = scalar(&item[name]).unwrap_or_default();
        let is_conclusive = self.is_distinctive(&id);
        let body = self.peek_body(&Address::below(path, parents, id));
        let Some(read) = body.as_ref().map(|body| resource_in(body, path)) else { return false };

        if read.get(name) != item.get(name) {
            return false;
        }
        // The run deletes what it creates, so a new resource must show a made-up string there too.
        if self.known.has_made_up_text(item) != self.known.has_made_up_text(read) {
            return false;
        }
        // Another resource could happen to have the same small number.
        is_conclusive || !has_conflicting_scalar(item, read)
    }

    /// Whether an ID is too random to lead to an unrelated resource by chance.
    fn is_distinctive(&self, id: &str) -> bool {
        is_unguessable(id) || self.known.is_made_up(id)
    }

    /// Whether reading an address returns the resource. Unless the address is distinctive or the
    /// `guess`, the response must also show that it was found by one of the resource's properties.
    fn is_at(
        &mut self,
        address: &Address,
        Unlocated { path, identity, .. }: &Unlocated<'_>,
        guess: Option<&Address>,
    ) -> bool {
        let id = last_id(address);
        let is_conclusive = guess == Some(address) || self.is_distinctive(id);
        self.read_identity(address, path).is_some_and(|read| {
            !identity.contradicts(&read) && (is_conclusive || identity.accounts_for(&read, id))
        })
    }

    /// The identifying values of the resource at an address, if it can be read.
    fn read_identity(&mut self, address: &Address, path: &ItemPath) -> Option<Identity> {
        let response =
            self.peek(address).filter(|response| (200..300).contains(&response.status))?;
        let body = response.json().unwrap_or_default();
        Some(self.identity_in(&body, path))
    }
}

/// A returned resource whose address isn't known yet.
#[derive(Clone, Copy)]
pub(super) struct Unlocated<'s> {
    pub(super) path: &'s ItemPath,
    pub(super) identity: &'s Identity,
    /// The IDs in the request's path.
    pub(super) parents: &'s [String],
}

fn has_conflicting_scalar(item: &Value, other: &Value) -> bool {
    item.as_object().into_iter().flatten().any(|(name, value)| {
        scalar(value).is_some() && other.get(name).is_some_and(|other| other != value)
    })
}
