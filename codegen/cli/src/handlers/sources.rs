//! The user's packages that depend on a generated crate, and the implementations in their code.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_build::config::Workspace;
use quote::ToTokens;
use syn::{ImplItem, Item, ItemImpl};

use super::declared::{Api, Trait};
use super::scope::{Scope, joined, path_text};
use crate::project::{dependencies, library_name};

/// The folders of a package that can have handlers, or doubles of them.
const CODE: [&str; 4] = ["src", "tests", "examples", "benches"];

pub(super) struct Package {
    pub(super) folder: PathBuf,
    /// The name of the generated crate in its code.
    pub(super) api: String,
    /// The key and value of that dependency in its manifest.
    pub(super) dependency: (String, toml::Value),
    /// Its Rust files, with their texts.
    pub(super) files: Vec<(PathBuf, String)>,
}

/// The packages of the workspace that depend on the crate in this folder.
pub(super) fn dependents(generated: &Path) -> Vec<Package> {
    workspace_with_dependents(generated).map(|(_, packages)| packages).unwrap_or_default()
}

/// Returns the [`dependents`] and their workspace, or `None` if there are none.
pub(super) fn workspace_with_dependents(generated: &Path) -> Option<(Workspace, Vec<Package>)> {
    let generated = generated.canonicalize().ok()?;
    // The crate can be next to a package that has no workspace.
    let starts = [Path::new("."), &generated];
    let mut workspaces = starts.into_iter().filter_map(|start| Workspace::around(start).ok());
    workspaces.find_map(|workspace| {
        let packages = dependents_in(&workspace, &generated);
        (!packages.is_empty()).then_some((workspace, packages))
    })
}

/// The directories of the [`dependents`].
pub(crate) fn dependent_folders(generated: &Path) -> Vec<PathBuf> {
    dependents(generated).into_iter().map(|package| package.folder).collect()
}

fn dependents_in(workspace: &Workspace, generated: &Path) -> Vec<Package> {
    let manifests: Vec<(&Path, toml::Table)> = workspace.manifests().collect();
    let root = manifests.iter().find(|(folder, _)| *folder == workspace.root);
    let shared = root.and_then(|(_, root)| root.get("workspace")?.get("dependencies"));
    let leads_there = |folder: &Path, key: &str, entry: &toml::Value| {
        let (folder, entry) = match entry.get("workspace") {
            Some(_) => (workspace.root.as_path(), shared?.get(key)?),
            None => (folder, entry),
        };
        folder
            .join(entry.get("path")?.as_str()?)
            .canonicalize()
            .ok()
            .filter(|path| path == generated)
    };

    // A file that is read twice would get its handlers twice. So it belongs to the innermost
    // package, and counts once if links lead to it.
    let package_of = |below: &Path| {
        manifests.iter().map(|(folder, _)| *folder).rfind(|folder| below.starts_with(folder))
    };
    let mut seen = BTreeSet::new();

    let packages = manifests.iter().filter_map(|(folder, manifest)| {
        let (key, entry) = dependencies(manifest)
            .find(|(key, entry)| leads_there(folder, key, entry).is_some())?;
        let is_code = |below: &&PathBuf| {
            CODE.iter().any(|name| below.starts_with(folder.join(name)))
                && package_of(below) == Some(*folder)
        };
        let files = workspace.folders.iter().filter(is_code).flat_map(|below| rust_files(below));
        let files =
            files.filter(|(path, _)| path.canonicalize().is_ok_and(|real| seen.insert(real)));
        Some(Package {
            folder: folder.to_path_buf(),
            api: library_name(key),
            dependency: (key.clone(), entry.clone()),
            files: files.collect(),
        })
    });
    packages.collect()
}

pub(super) fn rust_files(folder: &Path) -> Vec<(PathBuf, String)> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let paths: BTreeSet<PathBuf> = entries.map(|entry| entry.path()).collect();
    let paths = paths.into_iter().filter(|path| path.extension().is_some_and(|end| end == "rs"));
    paths.filter_map(|path| std::fs::read_to_string(&path).ok().map(|text| (path, text))).collect()
}

/// An `impl` of a trait in a file of the user.
pub(super) struct Implementation {
    /// The trait as it is written: `server::Pets`.
    pub(super) path: String,
    /// The type; `None` if the `impl` has parameters, or is in an inner module.
    pub(super) owner: Option<String>,
    /// The names of its methods.
    pub(super) methods: Vec<String>,
    /// A macro in it can add further methods.
    pub(super) has_macro: bool,
    /// The names of the module around it.
    pub(super) scope: Scope,
}

impl Implementation {
    /// Those of a file in their order; `None` if it is no valid Rust.
    pub(super) fn all_in(text: &str) -> Option<Vec<Self>> {
        let mut found = Vec::new();
        Self::collect(&syn::parse_file(text).ok()?.items, 0, &mut found);
        Some(found)
    }

    fn collect(items: &[Item], depth: usize, found: &mut Vec<Self>) {
        for item in items {
            match item {
                Item::Impl(item) => found.extend(Self::new(item, items, depth)),
                Item::Mod(module) => {
                    let inner = module.content.as_ref().map(|(_, items)| items.as_slice());
                    Self::collect(inner.unwrap_or_default(), depth + 1, found);
                }
                _ => {}
            }
        }
    }

    fn new(item: &ItemImpl, module: &[Item], depth: usize) -> Option<Self> {
        let (path, _) = item.trait_.as_ref()?;
        let methods = item.items.iter().filter_map(|item| match item {
            ImplItem::Fn(method) => Some(method.sig.ident.to_string()),
            _ => None,
        });
        let is_plain = depth == 0 && item.generics.params.is_empty();
        Some(Self {
            path: path_text(path),
            owner: is_plain.then(|| item.self_ty.to_token_stream().to_string()),
            methods: methods.collect(),
            has_macro: item.items.iter().any(|item| matches!(item, ImplItem::Macro(_))),
            scope: Scope::of_module(module),
        })
    }

    /// Returns true if it implements this trait, and not one of the same name in another crate.
    pub(super) fn is_of(&self, api: &Api<'_>, declared: &Trait) -> bool {
        let exported = api.prelude.iter().find(|export| export.path() == declared.path());
        let exported = exported.map_or(&declared.name, |export| &export.alias);
        let paths = [declared.path(), joined(&api.name, &format!("prelude::{exported}"))];
        let meanings = self.scope.with_prelude(&api.name, &api.prelude).meanings(&self.path);
        if meanings.iter().any(|meaning| paths.contains(meaning)) {
            return true;
        }

        // The user's own modules can export the trait again. Then its methods have to tell.
        let is_own = |meaning: &String| {
            let first = meaning.split("::").next().unwrap_or_default();
            let last = meaning.rsplit("::").next().unwrap_or_default();
            ["crate", "self", "super"].contains(&first)
                && (last == declared.name || last == exported)
        };
        meanings.iter().any(is_own) && declared.methods.iter().any(|method| self.has(method))
    }

    pub(super) fn has(&self, method: &syn::TraitItemFn) -> bool {
        self.methods.iter().any(|name| method.sig.ident == name)
    }
}
