//! Finds a contract's files from the arguments and `counterpart.toml`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_document::load::normalize;
use counterpart_proto::VendorDirectory;

use super::path::with_stored_names;
use super::{Config, FILE, IMPORTS, Owner, extern_crates, is_boundary};
use crate::Build;
use crate::settings::extern_schemas::ExternCrate;

/// Paths from the command line. Each list that is not empty replaces the saved one.
#[derive(Debug, Default, Clone, Copy)]
pub struct Inputs<'a> {
    pub documents: &'a [PathBuf],
    pub include: &'a [PathBuf],
    pub overlay: &'a [PathBuf],
}

/// The files of a contract, and the folders of their imports.
#[derive(Clone)]
pub struct Contract {
    pub first: PathBuf,
    pub others: Vec<PathBuf>,
    pub includes: Vec<PathBuf>,
    pub overlays: Vec<PathBuf>,
    /// Files of schemas, with the Rust paths of their crates.
    pub extern_schemas: Vec<(PathBuf, String)>,
    /// The directories of those crates that are path dependencies, by their Rust path.
    pub extern_directories: BTreeMap<String, PathBuf>,
    pub vendor_directory: Option<VendorDirectory>,
}

impl Contract {
    /// The arguments, and else the options that are saved in `folder`. `None` if neither names a
    /// document.
    pub fn new(arguments: Inputs<'_>, saved: &Config, folder: &Path) -> Option<Self> {
        let choose = |given: &[PathBuf], saved| {
            if given.is_empty() {
                saved
            } else {
                given.iter().map(|path| with_stored_names(path)).collect()
            }
        };
        let mut documents =
            choose(arguments.documents, saved.document.in_folder(folder)).into_iter();
        let includes = choose(arguments.include, saved.include.includes_in_folder(folder));
        let overlays = choose(arguments.overlay, saved.overlay.in_folder(folder));
        let extern_schemas = saved
            .extern_schemas
            .iter()
            .map(|(file, module)| (folder.join(file), module.clone()))
            .collect();
        Some(Self {
            first: documents.next()?,
            others: documents.collect(),
            includes,
            overlays,
            extern_schemas,
            extern_directories: extern_crates::directories(saved, folder),
            vendor_directory: vendor_directory(saved, folder),
        })
    }

    /// Like [`new`](Self::new), with the shortest paths for messages: `openapi.yaml`, and not
    /// `api/../openapi.yaml`.
    pub fn of_owner(arguments: Inputs<'_>, owner: &Owner) -> Option<Self> {
        let [documents, overlays] = [owner.documents(), owner.overlays()];
        let arguments = Inputs {
            documents: if arguments.documents.is_empty() {
                &documents
            } else {
                arguments.documents
            },
            overlay: if arguments.overlay.is_empty() { &overlays } else { arguments.overlay },
            ..arguments
        };
        Self::new(arguments, &owner.options, &owner.folder)
    }

    pub fn build(&self) -> Build {
        let build = self.others.iter().fold(Build::new(&self.first), Build::input);
        let build = self.overlays.iter().fold(build, Build::overlay);
        let mut build = self
            .extern_schemas
            .iter()
            .fold(build, |build, (file, module)| build.extern_schemas(file, module));
        for (module, directory) in &self.extern_directories {
            build
                .settings
                .extern_crates
                .insert(module.clone(), ExternCrate::Directory(directory.clone()));
        }
        build.settings.vendor_directory.clone_from(&self.vendor_directory);
        self.includes.iter().fold(build, Build::include)
    }
}

/// Chooses where a crate's missing imports should go. Returns `None` for a new crate.
fn vendor_directory(saved: &Config, folder: &Path) -> Option<VendorDirectory> {
    // A crate that contains its own contract may have no project around it.
    let is_in_project = saved.document.0.first()?.starts_with("..") && !is_boundary(folder);
    let default = if is_in_project { format!("../{IMPORTS}") } else { IMPORTS.to_owned() };
    let existing = saved.include.0.iter().find(|path| path.trim_start_matches("../") == IMPORTS);

    let shown = |path: &str| normalize(&folder.join(path)).display().to_string();
    let includes = saved.include.0.iter().chain([&default]).cloned().collect::<Vec<_>>();
    Some(VendorDirectory {
        path: shown(existing.unwrap_or(&default)),
        options_file: shown(FILE),
        new_include: existing.is_none().then(|| toml::Value::from(includes).to_string()),
    })
}
