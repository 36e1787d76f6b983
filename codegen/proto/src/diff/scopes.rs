//! The packages and methods that a change reaches, by which a policy can exempt it.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diff::verdict::Scope;
use prost_reflect::DescriptorPool;

use super::usage::Usage;

/// The packages of both versions.
pub(super) struct Packages {
    names: BTreeSet<String>,
    /// The old version decides for a file that both have.
    by_file: BTreeMap<String, String>,
}

impl Packages {
    pub(super) fn new(old: &DescriptorPool, new: &DescriptorPool) -> Self {
        let mut names = BTreeSet::new();
        let mut by_file = BTreeMap::new();
        for file in new.files().chain(old.files()) {
            names.insert(file.package_name().to_owned());
            by_file.insert(file.name().to_owned(), file.package_name().to_owned());
        }
        Self { names, by_file }
    }

    /// A change reaches its own package, and those of the messages and methods that use the changed
    /// part. So a change in an experimental package is not exempt if a stable one contains or sends
    /// its messages.
    pub(super) fn scopes(&self, place: &str, usage: &Usage) -> Vec<Scope> {
        let own = self.by_file.get(place).map(String::as_str).or_else(|| self.package_of(place));
        let mut sent: BTreeSet<Option<&str>> = own.into_iter().map(Some).collect();
        let mut outside_methods = BTreeSet::new();
        for (name, is_reached) in &usage.containers {
            let packages = if *is_reached { &mut sent } else { &mut outside_methods };
            packages.insert(self.package_of(name));
        }
        if usage.methods.is_empty() {
            outside_methods.insert(own);
        }
        let scope = |path, package: Option<&str>| Scope {
            path,
            package: package.map(str::to_owned),
            sunset: None,
        };
        let mut scopes: Vec<Scope> =
            outside_methods.into_iter().map(|package| scope(None, package)).collect();
        for method in &usage.methods {
            let mut packages = sent.clone();
            packages.insert(self.package_of(method));
            scopes.extend(
                packages.into_iter().map(|package| scope(Some(format!("/{method}")), package)),
            );
        }
        scopes
    }

    fn package_of(&self, name: &str) -> Option<&str> {
        let mut prefixes = std::iter::successors(Some(name), |name| Some(name.rsplit_once('.')?.0));
        prefixes.find_map(|prefix| self.names.get(prefix)).map(String::as_str)
    }
}

/// A scope for each package and each method.
pub(super) fn of_pool(pool: &DescriptorPool) -> Vec<Scope> {
    let mut scopes = Vec::new();
    for file in pool.files() {
        let package = Scope { package: Some(file.package_name().to_owned()), ..Scope::default() };
        for service in file.services() {
            let paths = service
                .methods()
                .map(|method| format!("/{}/{}", service.full_name(), method.name()));
            scopes.extend(paths.map(|path| Scope { path: Some(path), ..package.clone() }));
        }
        scopes.push(package);
    }
    scopes
}
