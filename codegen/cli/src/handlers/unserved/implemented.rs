//! Finds the service implementations that are part of every build.
//!
//! The search follows `mod` declarations from the crate roots in `src` and skips anything with a
//! `cfg` attribute. That leaves out tests, feature-gated mocks, and files that no module declares.

use std::path::{Path, PathBuf};

use counterpart_build::config::Workspace;
use quote::ToTokens;
use syn::ext::IdentExt;
use syn::{Attribute, Item, ItemImpl};

use super::Service;
use super::references::is_test_path;
use crate::handlers::scope::{Scope, path_text};
use crate::handlers::sources::Package;

/// A type that implements a service's trait.
pub(super) struct Implementor<'a> {
    pub(super) service: &'a Service<'a>,
    pub(super) package: &'a Package,
    pub(super) file: &'a Path,
    type_name: String,
}

impl Implementor<'_> {
    pub(super) fn is_same_type(&self, other: &Implementor<'_>) -> bool {
        self.package.folder == other.package.folder && self.type_name == other.type_name
    }
}

pub(super) fn implementors<'a>(
    workspace: &Workspace,
    packages: &'a [Package],
    services: &'a [Service<'a>],
) -> Vec<Implementor<'a>> {
    let mut found = Vec::new();
    for package in packages {
        let mut search = Search { package, services, found: &mut found };
        for file @ (path, _) in &package.files {
            let Some(directory) = path.parent() else { continue };
            let is_root = path.ends_with("src/lib.rs")
                || path.ends_with("main.rs")
                || directory.ends_with("src/bin");
            if is_root
                && path.starts_with(package.folder.join("src"))
                && !is_test_path(workspace, path)
            {
                search.visit_file(file, directory);
            }
        }
    }
    found
}

/// A walk over one package's modules.
struct Search<'a, 'f> {
    package: &'a Package,
    services: &'a [Service<'a>],
    found: &'f mut Vec<Implementor<'a>>,
}

impl<'a> Search<'a, '_> {
    /// Searches a file whose submodules are in `directory`.
    fn visit_file(&mut self, (path, text): &'a (PathBuf, String), directory: &Path) {
        if let Ok(file) = syn::parse_file(text)
            && is_followed(&file.attrs)
        {
            self.visit_module(&file.items, path, directory);
        }
    }

    fn visit_module(&mut self, items: &[Item], file: &'a Path, directory: &Path) {
        let package = self.package;
        let scope = Scope::of_module(items);
        for item in items {
            match item {
                Item::Impl(item) if is_followed(&item.attrs) => {
                    if let Some(service) = self.implemented_service(item, &scope) {
                        let type_name = item.self_ty.to_token_stream().to_string();
                        self.found.push(Implementor { service, package, file, type_name });
                    }
                }
                Item::Mod(module) if is_followed(&module.attrs) => {
                    let directory = directory.join(module.ident.unraw().to_string());
                    let paths = [directory.with_extension("rs"), directory.join("mod.rs")];
                    let own_file = package.files.iter().find(|(path, _)| paths.contains(path));
                    if let Some((_, items)) = &module.content {
                        self.visit_module(items, file, &directory);
                    } else if let Some(own_file) = own_file {
                        self.visit_file(own_file, &directory);
                    }
                }
                _ => {}
            }
        }
    }

    /// Resolves the trait's path. Method names can't tell two versions of a service apart, so this
    /// doesn't guess at traits that the user re-exports.
    fn implemented_service(&self, item: &ItemImpl, scope: &Scope) -> Option<&'a Service<'a>> {
        let (path, _) = item.trait_.as_ref()?;
        let meanings = scope.meanings(&path_text(path));
        self.services.iter().find(|service| {
            let path = |name| format!("{}::{}::{name}", self.package.api, service.module);
            service.traits.iter().any(|name| meanings.contains(&path(name)))
        })
    }
}

/// Returns false for an item that's compiled conditionally, or loaded from a custom path.
fn is_followed(attributes: &[Attribute]) -> bool {
    !attributes
        .iter()
        .map(Attribute::path)
        .any(|name| name.is_ident("cfg") || name.is_ident("path"))
}
