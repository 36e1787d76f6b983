//! Finds the generated trait that an `impl` is for, without trying each trait in turn.

use std::collections::{BTreeMap, BTreeSet};

use super::declared::{Api, Trait};
use super::outline::Implementation;
use super::scope::joined;

pub(super) struct TraitIndex<'a> {
    names: BTreeSet<&'a str>,
    /// The traits that a path can refer to, with their positions in the crate. `crate::Pets` stands
    /// for a re-export in any of the user's modules.
    by_path: BTreeMap<String, Vec<(usize, &'a Trait)>>,
    /// `api::prelude::`
    prelude: String,
    /// The full path of each name in the prelude.
    exports: BTreeMap<&'a str, String>,
}

impl<'a> TraitIndex<'a> {
    pub(super) fn new(api: &'a Api<'_>) -> Self {
        let prelude = format!("{}::prelude::", api.name);
        let exports: BTreeMap<&str, String> =
            api.prelude.iter().map(|export| (export.alias.as_str(), export.path())).collect();
        let aliases: BTreeMap<&String, &str> =
            exports.iter().map(|(alias, path)| (path, *alias)).collect();

        let mut by_path = BTreeMap::<_, Vec<_>>::new();
        for (position, declared @ Trait { name, .. }) in api.traits.iter().enumerate() {
            let alias = aliases.get(&declared.path()).copied().unwrap_or(name);
            let exported = format!("{prelude}{alias}");
            for path in [declared.path(), exported, joined("crate", name), joined("crate", alias)] {
                by_path.entry(path).or_default().push((position, declared));
            }
        }
        let names = api.traits.iter().map(|declared| declared.name.as_str()).collect();
        Self { names, by_path, prelude, exports }
    }

    /// Returns true if the text contains any trait's name.
    pub(super) fn is_named_in(&self, text: &str) -> bool {
        // In a handler file, the word before `for` saves a search for each name.
        let mut words = text.split(" for ").filter_map(|head| head.rsplit([' ', ':']).next());
        words.any(|word| self.names.contains(word))
            || self.names.iter().any(|name| text.contains(name))
    }

    /// Returns `None` for another crate's trait, even if it has the same name.
    pub(super) fn position(&self, implementation: &Implementation) -> Option<usize> {
        let mut meanings = implementation.scope.meanings(&implementation.path);
        if let Some(path) = meanings.iter().find_map(|path| self.resolve_export(path)) {
            meanings = vec![path];
        }

        let positions = meanings.into_iter().filter_map(|path| {
            // The user's own modules can export the trait again. Then its methods have to tell.
            let is_own = ["crate", "self", "super"].contains(&path.split("::").next()?);
            let key = if is_own { joined("crate", path.rsplit("::").next()?) } else { path };
            let (position, _) = self.by_path.get(&key)?.iter().find(|(_, declared)| {
                !is_own || declared.methods.iter().any(|method| implementation.has(method))
            })?;
            Some(*position)
        });
        positions.min()
    }

    /// Turns `api::prelude::server::Pets` into `api::server::Pets`.
    fn resolve_export(&self, path: &str) -> Option<String> {
        let path = path.strip_prefix(&self.prelude)?;
        let (name, rest) = path.split_once("::").unwrap_or((path, ""));
        Some(joined(self.exports.get(name)?, rest))
    }
}
