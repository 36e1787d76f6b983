//! Finds the values by which the server addresses a resource.
//!
//! `POST /teams` responds with `{"id": 3, "name": "red"}`, and `/teams/{team}` may take either. The
//! run reads both paths, and keeps the key at which it finds the same resource.
//!
//! If the names of the properties lead to nothing, all others are tried: `/students/{id}` takes
//! `rollNo` if `/students/3` has the same student as the item with that number.

use counterpart_model::Method;
use counterpart_values::json::scalar;
use counterpart_values::names::stem;
use counterpart_values::resources::{Address, Identity, ItemPath, resource_in, serial_number};
use serde_json::Value;

use super::Learner;
use crate::http::campaign::safety::keys::distinct_properties;
use crate::http::provenance::is_unguessable;
use crate::http::resources::Candidate;
use crate::http::success::Success;

/// Maximum number of paths that are read in search of one resource.
const MAX_CANDIDATES: usize = 6;
/// The resources of an operation are no longer searched after this many searches without a result.
const MAX_MISSES: usize = 3;

impl<'c> Learner<'_, 'c> {
    /// The address of a resource in a response. `guess` is the one that the names of the properties
    /// suggest.
    pub(super) fn locate(
        &mut self,
        unlocated: &Unlocated<'_>,
        guess: Option<Address>,
    ) -> Option<Address> {
        self.search(unlocated, guess).filter(|address| !self.may_be_another(address, unlocated))
    }

    /// Returns true if a small number in an address leads to another resource.
    ///
    /// `/issues/{id}` may take a number that the response lacks, rather than the id. The two are
    /// often equal for the first resources, so one success proves nothing, and each is read.
    fn may_be_another(
        &mut self,
        address: &Address,
        Unlocated { path, identity, .. }: &Unlocated<'_>,
    ) -> bool {
        let Some(id) = address.ids.last().filter(|id| serial_number(id).is_some()) else {
            return false;
        };
        let Some(read) = self.read_identity(address, path) else {
            return self.creations.has_led_to_another;
        };
        let is_refuted = identity.is_refuted_by(&read, id);
        self.creations.has_led_to_another |= is_refuted;
        is_refuted
    }

    /// Reads the addresses that a resource may have until one shows it, unless its key is known.
    fn search(&mut self, unlocated: &Unlocated<'_>, guess: Option<Address>) -> Option<Address> {
        let Unlocated { path, identity, parents } = *unlocated;
        let candidates = self.known.resources.candidates(path, identity, parents);
        let has_key = self.known.resources.has_key(path);
        let mut addresses: Vec<Address> = guess.iter().filter(|_| !has_key).cloned().collect();

        for Candidate { address, .. } in &candidates {
            if !addresses.contains(address) {
                addresses.push(address.clone());
            }
        }

        if addresses.len() == 1 && (has_key || guess.is_some()) {
            return addresses.pop();
        }

        if self.known.find(Method::Get, &path.template).is_none() {
            // Nothing but the new resource can have a name that the run has made up.
            let is_made_up =
                |address: &Address| address.ids.last().is_some_and(|id| self.known.is_made_up(id));
            return guess.or_else(|| addresses.into_iter().find(is_made_up));
        }

        if self.creations.misses < MAX_MISSES && !addresses.is_empty() {
            let is_shown = |address: &&Address| {
                self.shows(address, unlocated, guess.as_ref() == Some(*address))
            };
            let found = addresses.iter().take(MAX_CANDIDATES).find(is_shown);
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

    /// Learns the key of the resources in a list from the first of them.
    pub(crate) fn locate_listed(&mut self, success: &Success<'_, 'c>) {
        let operation = success.draft.layout.operation;
        let kinds = &self.known.resources.kinds;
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

    /// Reads a path with the values of the last item, unless its key is known. Returns true if one
    /// of them leads to that item.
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

    fn is_found_by(
        &mut self,
        name: &str,
        item: &Value,
        path: &ItemPath,
        parents: &[String],
    ) -> bool {
        let id = scalar(&item[name]).unwrap_or_default();
        let is_conclusive = is_unguessable(&id) || self.known.is_made_up(&id);
        let body = self.peek_body(&Address::below(path, parents, id));
        let Some(read) = body.as_ref().map(|body| resource_in(body, path)) else { return false };

        // A small number may lead to another resource that happens to have it too. A creation has
        // to show a made-up text there, since the run will delete what it takes for its own.
        let differs = |(name, value): (&String, &Value)| {
            scalar(value).is_some() && read.get(name).is_some_and(|other| other != value)
        };
        let is_same = !item.as_object().into_iter().flatten().any(differs);
        read.get(name) == item.get(name)
            && self.known.has_made_up_text(item) == self.known.has_made_up_text(read)
            && (is_conclusive || is_same)
    }

    /// Returns true if the resource can be read at an address. `is_guess` is true if the names of
    /// its properties suggest that address.
    fn shows(
        &mut self,
        address: &Address,
        Unlocated { path, identity, .. }: &Unlocated<'_>,
        is_guess: bool,
    ) -> bool {
        let id = address.ids.last().map_or("", String::as_str);
        // Any other value may lead to an unrelated resource by chance.
        let is_conclusive = is_guess || self.known.is_made_up(id) || is_unguessable(id);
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

/// A resource in a response, whose address is not known yet.
#[derive(Clone, Copy)]
pub(super) struct Unlocated<'s> {
    pub(super) path: &'s ItemPath,
    pub(super) identity: &'s Identity,
    /// The ids in the path of the request.
    pub(super) parents: &'s [String],
}
