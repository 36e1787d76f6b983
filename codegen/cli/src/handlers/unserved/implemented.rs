//! Finds the service implementations that are part of every build.
//!
//! The search follows `mod` declarations from the crate roots in `src` and skips anything with a
//! `cfg` attribute. That leaves out tests, feature-gated mocks, and files that no module declares.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::Service;
use super::references::is_test_path;
use crate::handlers::outline::{Declaration, Outlines};
use crate::handlers::sources::{Package, Survey};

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
    survey: &'a Survey,
    packages: &'a [Package],
    services: &'a [Service<'a>],
) -> Vec<Implementor<'a>> {
    let mut found = Vec::new();
    for package in packages {
        let traits = services.iter().flat_map(|service| {
            let path = |name| format!("{}::{}::{name}", package.api, service.module);
            service.traits.iter().map(move |name| (path(name), service))
        });
        let mut search = Search {
            package,
            files: package.files.iter().map(|(path, text)| (path, text)).collect(),
            traits: traits.collect(),
            outlines: &survey.outlines,
            found: &mut found,
        };
        for (path, text) in &package.files {
            let Some(directory) = path.parent() else { continue };
            let is_root = path.ends_with("src/lib.rs")
                || path.ends_with("main.rs")
                || directory.ends_with("src/bin");
            if is_root
                && path.starts_with(package.folder.join("src"))
                && !is_test_path(&survey.workspace, path)
            {
                search.visit_file(path, text, directory);
            }
        }
    }
    found
}

/// A walk over one package's modules.
struct Search<'a, 'f> {
    package: &'a Package,
    files: BTreeMap<&'a PathBuf, &'a String>,
    /// The service for each trait's full path. Method names can't tell two versions of a service
    /// apart, so the search doesn't guess at traits that the user re-exports.
    traits: BTreeMap<String, &'a Service<'a>>,
    outlines: &'a Outlines,
    found: &'f mut Vec<Implementor<'a>>,
}

impl<'a> Search<'a, '_> {
    /// Searches a file whose submodules are in `directory`.
    fn visit_file(&mut self, file: &'a Path, text: &str, directory: &Path) {
        let package = self.package;
        let Some(outline) = self.outlines.get(text) else { return };
        for declaration in &outline.unconditional {
            match declaration {
                Declaration::Implementation(item) => {
                    let meanings = item.scope.meanings(&item.path);
                    if let Some(service) = meanings.iter().find_map(|path| self.traits.get(path)) {
                        let type_name = item.type_name.clone();
                        self.found.push(Implementor { service, package, file, type_name });
                    }
                }
                Declaration::Module(module) => {
                    let directory = directory.join(module);
                    let paths = [directory.with_extension("rs"), directory.join("mod.rs")];
                    let own_file = paths.iter().find_map(|path| self.files.get_key_value(path));
                    if let Some((&path, &text)) = own_file {
                        self.visit_file(path, text, &directory);
                    }
                }
            }
        }
    }
}
