//! The user's packages that depend on a generated crate.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use counterpart_build::config::{Workspace, root_around};

use super::outline::Outlines;
use super::unserved::HandwrittenCode;
use crate::project::{dependencies, library_name};

/// The folders of a package that can have handlers, or doubles of them.
const CODE: [&str; 4] = ["benches", "examples", "src", "tests"];

/// The workspaces that a command has searched, by the directory where the search started. All of
/// its crates share them, since a search for each crate would take quadratic time.
#[derive(Default)]
pub(crate) struct Surveys(BTreeMap<PathBuf, Option<Survey>>);

pub(super) struct Survey {
    pub(super) workspace: Workspace,
    pub(super) manifests: BTreeMap<PathBuf, toml::Table>,
    pub(super) outlines: Outlines,
    /// Read once, since the stubs that a run adds don't register any service.
    pub(super) handwritten: OnceCell<HandwrittenCode>,
    /// The directories of each path dependency's dependents, by its canonical path.
    dependents: BTreeMap<PathBuf, BTreeMap<PathBuf, Dependency>>,
}

/// A key and its value in a manifest.
type Dependency = (String, toml::Value);

pub(super) struct Package {
    pub(super) folder: PathBuf,
    /// The name of the generated crate in its code.
    pub(super) api: String,
    pub(super) dependency: Dependency,
    /// Its Rust files, with their texts.
    pub(super) files: Vec<(PathBuf, String)>,
}

impl Surveys {
    /// The directories of the [`dependents`](Self::dependents).
    pub(crate) fn dependent_folders(&mut self, generated: &Path) -> Vec<PathBuf> {
        let packages = self.dependents(generated).into_iter().flat_map(|(_, packages)| packages);
        packages.map(|package| package.folder).collect()
    }

    /// Returns the packages that depend on the crate in this directory, and their workspace, or
    /// `None` if there are none.
    pub(super) fn dependents(&mut self, generated: &Path) -> Option<(&Survey, Vec<Package>)> {
        let generated = generated.canonicalize().ok()?;
        let mut has_dependents = |start: &PathBuf| {
            let survey = self.0.entry(start.clone()).or_insert_with(|| Survey::around(start));
            survey.as_ref().is_some_and(|survey| survey.dependents.contains_key(&generated))
        };
        // The crate can be next to a package that has no workspace.
        let here = Some(PathBuf::from(".")).filter(&mut has_dependents);
        let start = here.or_else(|| root_around(&generated).filter(has_dependents))?;

        let survey = self.0.get(&start)?.as_ref()?;
        Some((survey, survey.read_dependents(&generated)))
    }

    /// Records a directory that may have been created since the search.
    pub(super) fn add_folder(&mut self, folder: &Path) {
        for Survey { workspace, .. } in self.0.values_mut().flatten() {
            if folder.starts_with(&workspace.root) {
                workspace.folders.insert(folder.to_owned());
            }
        }
    }
}

impl Survey {
    fn around(start: &Path) -> Option<Self> {
        let workspace = Workspace::around(start).ok()?;
        let manifests: BTreeMap<PathBuf, toml::Table> =
            workspace.manifests().map(|(folder, table)| (folder.to_owned(), table)).collect();
        let root = manifests.get(&workspace.root);
        let shared = root.and_then(|root| root.get("workspace")?.get("dependencies"));
        let directory = |folder: &Path, key: &str, entry: &toml::Value| {
            let (folder, entry) = match entry.get("workspace") {
                Some(_) => (workspace.root.as_path(), shared?.get(key)?),
                None => (folder, entry),
            };
            folder.join(entry.get("path")?.as_str()?).canonicalize().ok()
        };

        let mut dependents = BTreeMap::<_, BTreeMap<_, _>>::new();
        for (folder, manifest) in &manifests {
            for (key, entry) in dependencies(manifest) {
                let Some(directory) = directory(folder, key, entry) else { continue };
                let packages = dependents.entry(directory).or_default();
                packages.entry(folder.clone()).or_insert_with(|| (key.clone(), entry.clone()));
            }
        }
        let outlines = Outlines::default();
        Some(Self { workspace, manifests, outlines, handwritten: OnceCell::new(), dependents })
    }

    /// A file that is read twice would get its handlers twice. So it belongs to the innermost
    /// package, and counts once if links lead to it.
    fn read_dependents(&self, generated: &Path) -> Vec<Package> {
        let mut seen = BTreeSet::new();
        let mut packages = Vec::new();
        for (folder, dependency @ (key, _)) in self.dependents.get(generated).into_iter().flatten()
        {
            let is_own = |below: &&PathBuf| {
                below.ancestors().find(|above| self.manifests.contains_key(*above)) == Some(folder)
            };
            let mut files = Vec::new();
            for top in CODE.map(|name| folder.join(name)) {
                let later = self.workspace.folders.range(top.clone()..);
                let below = later.take_while(|below| below.starts_with(&top));
                files.extend(below.filter(is_own).flat_map(|below| rust_files(below)));
            }
            files.retain(|(path, _)| path.canonicalize().is_ok_and(|real| seen.insert(real)));

            packages.push(Package {
                folder: folder.clone(),
                api: library_name(key),
                dependency: dependency.clone(),
                files,
            });
        }
        packages
    }
}

pub(super) fn rust_files(folder: &Path) -> Vec<(PathBuf, String)> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let paths: BTreeSet<PathBuf> = entries.map(|entry| entry.path()).collect();
    let paths = paths.into_iter().filter(|path| path.extension().is_some_and(|end| end == "rs"));
    paths.filter_map(|path| std::fs::read_to_string(&path).ok().map(|text| (path, text))).collect()
}
