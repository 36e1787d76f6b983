//! Which operations list and create which kind of resource.

use std::collections::{HashMap, HashSet};

use counterpart_model::{Contract, Method, Operation, Type};
use serde_json::Value;

use super::address::Address;
use super::identity::{Identity, id_in, key_names};
use super::paths::{
    ItemPath, declares_created, item_paths, json_response, partial_templates, template,
};
use super::rules::{Namesake, PostRole, post_role};
use crate::names::stem;

/// The kinds of resources of a contract.
#[derive(Debug, Default)]
pub struct Kinds {
    /// In the order of the contract.
    pub paths: Vec<ItemPath>,
    /// The leading parameters of each compound key, by template: `owner` for `/repos/{}/{}`.
    leading: HashMap<String, Vec<String>>,
    /// The kind that each path lists or creates, by the path as written in the document.
    collected: HashMap<String, ItemPath>,
    /// The kind that each `POST` returns, by path.
    added: HashMap<String, ItemPath>,
    /// The paths where a `POST` creates a resource.
    collections: HashSet<String>,
    /// The stemmed last segment of each path whose `POST` declares 201.
    collection_nouns: HashSet<String>,
    /// The stemmed properties that a server has accepted as the path parameter, by template.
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

        let direct = self.kind_in_collection(contract, &own, &noun);
        let Some(path) = direct.or_else(|| self.kind_named(contract, &noun)).cloned() else {
            return;
        };
        let role = match operation.method {
            Method::Post if direct.is_some() => PostRole::Creates,
            Method::Post => post_role(&Namesake {
                returns_kind: path.is_returned_by(contract, operation),
                has_other_creator: path.has_creator(contract),
                is_plural: own.ends_with('s'),
                is_nested: own.rsplit('/').nth(1) == Some("{}") || self.key_len(&path) > 1,
            }),
            _ => PostRole::Unrelated,
        };

        if role == PostRole::Creates {
            self.collections.insert(text.clone());
        }
        if role != PostRole::Unrelated {
            self.added.insert(text.clone(), path.clone());
        }
        self.collected.insert(text.clone(), path);
    }

    /// The kind that a collection holds: `/pets/{}` for `/pets`.
    fn kind_in_collection(
        &self,
        contract: &Contract,
        collection: &str,
        noun: &str,
    ) -> Option<&ItemPath> {
        let below = self.paths.iter().find(|path| {
            path.template.strip_prefix(collection) == Some(&"/{}".repeat(self.key_len(path)))
        });
        if below.is_some() || !collection.ends_with('s') {
            return below;
        }

        // `/silences` holds `/silence/{}`, unless `POST /silence` creates those.
        self.paths
            .iter()
            .filter(|path| path.has_noun(noun))
            .filter(|path| before_last(path.collection(), "/") == before_last(collection, "/"))
            .find(|path| !path.has_creator(contract))
    }

    /// The top-level kind with a noun. Kinds with operations of their own are preferred, because
    /// `/org/{}` may only appear in an old spelling such as `/org/{}/repos`.
    fn kind_named(&self, contract: &Contract, noun: &str) -> Option<&ItemPath> {
        let named = self.top_level().filter(|path| path.has_noun(noun));
        named.min_by_key(|path| {
            !contract.operations.iter().any(|one| template(one) == path.template)
        })
    }

    /// The kinds that have no parent.
    fn top_level(&self) -> impl Iterator<Item = &ItemPath> {
        self.paths.iter().filter(|path| path.depth == self.key_len(path))
    }

    /// How many path parameters a resource supplies itself: two for `/repos/{owner}/{repo}`.
    fn key_len(&self, path: &ItemPath) -> usize {
        self.leading(path).len() + 1
    }

    /// The parameters that a resource supplies before the last one of its path.
    pub fn leading(&self, path: &ItemPath) -> &[String] {
        self.leading.get(&path.template).map_or_default(Vec::as_slice)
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
        let parent = before_last(path.collection(), "{}");
        self.referred_by(&path.parameter)
            .filter(|other| other.depth == path.depth && other.template != path.template)
            .filter(move |other| before_last(other.collection(), "{}") == parent)
    }

    /// The kind of resource that an operation lists or creates, according to its path.
    pub fn collected_by(&self, operation: &Operation) -> Option<&ItemPath> {
        self.collected.get(&operation.path.text)
    }

    /// Whether the stem of a name is that of a collection, even if its items have no path.
    pub fn is_collection(&self, noun: &str) -> bool {
        self.collection_nouns.contains(noun)
    }

    /// The kind of resource that a `POST` returns.
    pub fn added_by(&self, operation: &Operation) -> Option<&ItemPath> {
        self.added.get(&operation.path.text)
    }

    /// The top-level kind whose `GET` has the same response schema as an operation.
    pub fn returned_by(&self, contract: &Contract, operation: &Operation) -> Option<&ItemPath> {
        let ty = json_response(operation).filter(|ty| matches!(ty, Type::Named(_)))?;
        let readers = contract
            .operations
            .iter()
            .filter(|one| one.method == Method::Get && json_response(one) == Some(ty));
        readers.map(template).find_map(|read| self.top_level().find(|path| path.template == read))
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

fn before_last<'t>(template: &'t str, separator: &str) -> Option<&'t str> {
    Some(template.rsplit_once(separator)?.0)
}
