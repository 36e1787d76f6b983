//! Finds the crates that are generated from a document, so that other commands read it alike.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_document::load::normalize;

use super::path::is_same_file;
use super::saved_crate::own_version;
use super::{
    Config, Contract, FILE, Inputs, Paths, Purpose, Unreadable, for_crate, package_name,
    search_crates,
};
use crate::{Build, Membership, Package};

/// A crate that is generated from a contract.
#[derive(Debug, Clone)]
pub struct Owner {
    /// The folder at which the paths of the options start. It is empty for the current one.
    pub folder: PathBuf,
    pub options: Config,
}

impl Owner {
    pub fn new(folder: &Path, options: Config) -> Self {
        Self { folder: normalize(folder), options }
    }

    /// Reads the `counterpart.toml` of a folder; `None` if there is none.
    pub fn read(folder: &Path) -> Result<Option<Self>, Unreadable> {
        Ok(Config::read(folder)?.map(|options| Self::new(folder, options)))
    }

    /// Reads a file of options with any name, or the one in a folder.
    pub fn read_file(path: &Path) -> Result<Self, Unreadable> {
        let file = if path.is_dir() { path.join(FILE) } else { path.to_owned() };
        Ok(Self::new(file.parent().unwrap_or(Path::new("")), Config::read_file(&file)?))
    }

    pub fn documents(&self) -> Vec<PathBuf> {
        self.paths(&self.options.document)
    }

    pub fn overlays(&self) -> Vec<PathBuf> {
        self.paths(&self.options.overlay)
    }

    /// Returns true if the file is one of the crate's documents.
    pub fn names(&self, file: &Path) -> bool {
        self.documents().iter().any(|own| is_same_file(own, file))
    }

    /// Returns true for the crate's own `openapi.json`, which has the result of its overlays.
    pub fn has_generated(&self, file: &Path) -> bool {
        is_same_file(&self.folder.join(GENERATED), file) && !self.names(file)
    }

    pub fn has_server(&self) -> bool {
        self.options.has_server()
    }

    /// Makes a build generate this crate, except that its manifest names the generator's own
    /// runtime version.
    pub fn for_generation(&self, build: Build) -> Result<Build, String> {
        let name = self.options.name.clone().unwrap_or_else(|| package_name(&self.folder));
        let package = Package { name, runtime: own_version(), membership: Membership::Plain };
        for_crate(self.options.apply(build, Purpose::Generate)?, package)
    }

    /// Fails if `generate` refuses the options of the crate.
    pub fn check_options(&self) -> Result<(), String> {
        let Some(files) = Contract::of_owner(Inputs::default(), self) else { return Ok(()) };
        Ok(self.for_generation(files.build())?.without_code().check_options()?)
    }

    fn paths(&self, saved: &Paths) -> Vec<PathBuf> {
        let short = saved.in_folder(&self.folder).into_iter().map(|path| normalize(&path));
        short.map(|path| if path == Path::new("") { ".".into() } else { path }).collect()
    }
}

const GENERATED: &str = "openapi.json";

/// The crates that name a document or have generated it.
///
/// `candidates` has folders with the result of [`Config::read`].
///
/// # Errors
///
/// A file of options that cannot be read may be about this document.
pub fn owners(
    document: &Path,
    candidates: impl IntoIterator<Item = (PathBuf, Result<Option<Config>, Unreadable>)>,
) -> Result<Vec<Owner>, Unreadable> {
    let mut found = Vec::new();
    for (folder, options) in candidates {
        let is_document = |path: &str| is_same_file(&folder.join(path), document);
        match options {
            Ok(options) => found.extend(options.map(|options| Owner::new(&folder, options))),
            Err(error) if is_document(GENERATED) || error.may_name(is_document) => {
                return Err(error);
            }
            Err(_) => {}
        }
    }

    found.retain(|owner| owner.names(document) || owner.has_generated(document));
    Ok(found)
}

/// The [`owners`] in the workspaces around the current folder and around the document. Without a
/// workspace, they are looked for in the current folder and directly below it.
pub fn owners_in_workspace(document: &Path) -> Result<Vec<Owner>, Unreadable> {
    let around = |start: &Path| -> Option<Vec<PathBuf>> {
        Some(search_crates(start).ok()?.into_iter().map(|saved| saved.folder).collect())
    };
    let nearby = || {
        let below =
            std::fs::read_dir(".").into_iter().flatten().flatten().map(|entry| entry.path());
        below.chain([PathBuf::new()]).filter(|folder| folder.join(FILE).is_file()).collect()
    };
    let of_document = document.canonicalize().ok().and_then(|file| around(file.parent()?));

    let folders = around(Path::new(".")).unwrap_or_else(nearby);
    let folders = folders.iter().chain(of_document.iter().flatten());
    let folders: BTreeSet<PathBuf> = folders.map(|folder| normalize(folder)).collect();
    owners(document, folders.into_iter().map(|folder| (folder.clone(), Config::read(&folder))))
}
