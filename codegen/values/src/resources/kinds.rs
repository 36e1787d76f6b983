//! Which operations list and create which kind of resource.

use std::collections::{HashMap, HashSet};

use counterpart_model::{Contract, Method, Operation, Type};
use serde_json::Value;

use super::address::Address;
use super::identity::{Identity, id_in, key_names};
use super::paths::{
    ItemPath, declares_created, item_paths, json_response, partial_templates, template,
};
use crate::names::stem;

/// The kinds of resources of a contract.
#[derive(Debug, Default)]
pub struct Kinds {
    /// In the order of the contract.
    pub paths: Vec<ItemPath>,
    /// The names of the parameters before the last that a resource supplies itself, by its
    /// template: `owner`.
    leading: HashMap<String, Vec<String>>,
    /// The kind of resource that each path lists or creates, by its text.
    collected: HashMap<String, ItemPath>,
    /// The kind of resource with which each `POST` responds, by the text of its path.
    added: HashMap<String, ItemPath>,
    /// The texts of the paths at which a `POST` creates a resource.
    collections: HashSet<String>,
    /// The stems of the last segments of the paths at which a `POST` may create a resource.
    collection_nouns: HashSet<String>,
    /// The stems of the properties that a server has shown a path to take, by its template.
    shown_keys: HashMap<String, Vec<String>>,
}

impl Kinds {
    /// Finds the kinds in the paths and responses of a contract.
    pub fn new(contract: &Contract) -> Self {
        let mut kinds = Self::default();
        let partial = partial_templates(contract);
        for paths in contract.operations.iter().map(item_paths) {
            let mut leading = Vec::new();
            for path in paths {
                if partial.contains(&path.template) {
                    leading.push(path.parameter);
                } else if kinds.leading.contains_key(&path.template) {
                    leading.clear();
                } else {
                    kinds.leading.insert(path.template.clone(), std::mem::take(&mut leading));
                    kinds.paths.push(path);
                }
            }
        }
        contract.operations.iter().for_each(|operation| kinds.add_collection(contract, operation));
        kinds
    }

    fn add_collection(&mut self, contract: &Contract, operation: &Operation) {
        let own = template(operation);
        let text = &operation.path.text;
        let noun = stem(own.rsplit('/').next().unwrap_or_default());
        if operation.method == Method::Post && declares_created(operation) && !noun.is_empty() {
            self.collection_nouns.insert(noun.clone());
        }

        let width = |path: &ItemPath| self.leading(path).len() + 1;
        let is_below =
            |path: &&ItemPath| path.template.strip_prefix(&own) == Some(&"/{}".repeat(width(path)));
        let is_named =
            |path: &&ItemPath| path.depth == width(path) && !noun.is_empty() && path.noun == noun;
        // `/silences` is the collection of `/silence/{}`, unless `/silence` creates those.
        let is_singular = |path: &&ItemPath| {
            let parent =
                |template: &str| template.rsplit_once('/').map(|(start, _)| start.to_owned());
            own.ends_with('s')
                && !noun.is_empty()
                && path.noun == noun
                && parent(path.collection()) == parent(&own)
                && !contract.operations.iter().any(|other| path.is_created_by(other))
        };
        let below =
            self.paths.iter().find(is_below).or_else(|| self.paths.iter().find(is_singular));
        let is_direct = below.is_some();
        // `/org/{}/repos` may be an old spelling that has no operations on the resource itself.
        let is_addressed = |path: &&ItemPath| {
            contract.operations.iter().any(|other| template(other) == path.template)
        };
        let named = || self.paths.iter().filter(is_named).min_by_key(|path| !is_addressed(path));
        let Some(path) = below.or_else(named).cloned() else { return };
        if operation.method == Method::Post
            && (is_direct || path.is_returned_by(contract, operation))
        {
            // `/pets/{}/notes` creates the resources at `/notes/{}`, unless `/notes` does.
            // So does `/user/repos` for `/repos/{}/{}`.
            let is_nested =
                own.ends_with('s') && (own.rsplit('/').nth(1) == Some("{}") || width(&path) > 1);
            if is_direct
                || (is_nested && !contract.operations.iter().any(|other| path.is_created_by(other)))
            {
                self.collections.insert(text.clone());
            }
            self.added.insert(text.clone(), path.clone());
        }
        self.collected.insert(text.clone(), path);
    }

    /// The parameters that a resource supplies before the last one of its path.
    pub fn leading(&self, path: &ItemPath) -> &[String] {
        self.leading.get(&path.template).map_or(&[], Vec::as_slice)
    }

    /// The stems of the properties that a path takes although no name suggests it, as
    /// `/students/{id}` may take `rollNo`. A caller adds those that the server has shown.
    pub fn shown_keys(&mut self, path: &ItemPath) -> &mut Vec<String> {
        self.shown_keys.entry(path.template.clone()).or_default()
    }

    /// The [`key_names`] of a path, and its [`shown_keys`](Self::shown_keys).
    pub fn key_names(&self, path: &ItemPath) -> Vec<String> {
        let shown = self.shown_keys.get(&path.template).into_iter().flatten().cloned();
        key_names(path).into_iter().chain(shown).collect()
    }

    /// The identifying values of a resource; see [`Identity::new`].
    pub fn identity(&self, path: &ItemPath, object: &Value, sent: &Value) -> Identity {
        Identity::with_keys(path, self.key_names(path), self.leading(path), [object, sent])
    }

    /// The address that the names of an object's properties suggest, below the resources with the
    /// ids `parents`.
    pub fn guessed(&self, path: &ItemPath, object: &Value, parents: &[String]) -> Option<Address> {
        Some(Address::below(
            path,
            parents,
            id_in(object, path).filter(|_| self.leading(path).is_empty())?,
        ))
    }

    /// The kinds of resources to which a parameter or property may refer: `/pets/{}` for `petId`,
    /// `parentPetIds` or `pet`.
    pub fn referred_by<'r>(&'r self, name: &str) -> impl Iterator<Item = &'r ItemPath> + use<'r> {
        let name = stem(name);
        self.paths.iter().filter(move |path| path.is_referred_by(&name))
    }

    /// The other kinds of resources next to a path that its parameter may mean: `/repos/{}/tags/{}`
    /// for `/repos/{}/releases/tags/{tag}`.
    pub fn namesakes<'r>(&'r self, path: &'r ItemPath) -> impl Iterator<Item = &'r ItemPath> {
        let parent =
            |path: &'r ItemPath| path.collection().rsplit_once("{}").map(|(parent, _)| parent);
        let is_next = move |other: &&'r ItemPath| {
            other.template != path.template && parent(other) == parent(path)
        };
        self.referred_by(&path.parameter)
            .filter(move |other| other.depth == path.depth)
            .filter(is_next)
    }

    /// The kind of resource that an operation lists or creates, according to its path.
    pub fn collected_by(&self, operation: &Operation) -> Option<&ItemPath> {
        self.collected.get(&operation.path.text)
    }

    /// Whether the stem of a name is that of a collection, even if its items have no path.
    pub fn is_collection(&self, noun: &str) -> bool {
        self.collection_nouns.contains(noun)
    }

    /// The kind of resource with which a `POST` responds.
    pub fn added_by(&self, operation: &Operation) -> Option<&ItemPath> {
        self.added.get(&operation.path.text)
    }

    /// The kind of resource at the top whose `GET` has the same schema as the response of an
    /// operation.
    pub fn returned_by(&self, contract: &Contract, operation: &Operation) -> Option<&ItemPath> {
        let ty = json_response(operation).filter(|ty| matches!(ty, Type::Named(_)))?;
        let readers = contract
            .operations
            .iter()
            .filter(|one| one.method == Method::Get && json_response(one) == Some(ty));
        let is_top = |path: &&ItemPath| path.depth == self.leading(path).len() + 1;
        readers
            .map(template)
            .find_map(|read| self.paths.iter().filter(is_top).find(|path| path.template == read))
    }

    /// Whether an operation adds a resource, rather than changing one.
    pub fn is_creator(&self, operation: &Operation) -> bool {
        (operation.method == Method::Post && declares_created(operation))
            || self.adds_to_collection(operation)
    }

    /// Whether an operation adds a resource that has a path. Some frameworks declare 201 for every
    /// `POST`.
    pub fn adds_to_collection(&self, operation: &Operation) -> bool {
        operation.method == Method::Post && self.collections.contains(&operation.path.text)
    }
}
