//! Finds the contract of `check`, `diff`, `mock` and `conform`.
//!
//! | argument | contract |
//! |---|---|
//! | `openapi.yaml` | that file or folder |
//! | `main:openapi.yaml` | the same in a git revision, which `git` and `tree` read |
//! | `-`, `<(…)` | the content of a pipe |
//! | `https://…` | a download, by [`remote`] |
//! | none, or `main:` | that of the project |
//!
//! The generator reads only files, so the others are copied to a temporary folder.

mod git;
mod tree;

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use counterpart_build::config::{self, Config, Contract, Inputs, Side};
use counterpart_build::{Build, DocumentInput, Include};
use counterpart_document::load::MAX_BYTES;
use tempfile::TempDir;

use self::git::Export;
pub(crate) use self::tree::top_of_repository;
use crate::temporary::temporary_folder;
use crate::{project, remote};

/// The arguments that name a contract.
#[derive(Clone, Copy)]
pub(crate) struct Location<'a> {
    pub(crate) document: Option<&'a Path>,
    /// The other argument of `diff`, whose path `REVISION:` takes.
    pub(crate) other: Option<&'a Path>,
    pub(crate) includes: &'a [PathBuf],
    pub(crate) overlays: &'a [PathBuf],
}

/// A contract, as files that a [`Build`] can read.
pub(crate) struct Source {
    pub(crate) input: PathBuf,
    /// The path as the user knows it, also for a revision.
    pub(crate) typed: PathBuf,
    includes: Vec<PathBuf>,
    pub(crate) overlays: Vec<PathBuf>,
    /// Set if the overlays are the project's, and so part of a revision, unlike typed ones.
    has_saved_overlays: bool,
    copy: Option<TemporaryCopy>,
}

/// The folder in which the input is. It is removed on drop.
struct TemporaryCopy {
    folder: TempDir,
    /// Stands for the folder in messages: `main:`, or `https://example.com/`.
    prefix: String,
    is_download: bool,
}

impl Source {
    pub(crate) fn find(location: Location<'_>) -> Result<Self, String> {
        Self::find_with(location, false)
    }

    /// Finds an older version of this contract, which gets its overlays.
    pub(crate) fn find_older(&self, location: Location<'_>) -> Result<Self, String> {
        Self::find_with(Location { overlays: &self.overlays, ..location }, self.has_saved_overlays)
    }

    fn find_with(location: Location<'_>, has_saved_overlays: bool) -> Result<Self, String> {
        let Location { includes, overlays, .. } = location;
        let Some(argument) = location.document else { return Self::of_project(location) };

        if let Some((revision, path)) = revision_and_path(argument) {
            let has_port =
                path.split_once('/').is_some_and(|(port, _)| port.parse::<u16>().is_ok());
            if has_port && git::tree_of(revision).is_none() {
                let text = argument.display();
                return Err(format!(
                    "`{revision}` is no git revision; for a URL, write `http://{text}`"
                ));
            }

            let path = Some(Path::new(path)).filter(|_| !path.is_empty());
            let mut source = match path.or_else(|| path_in(location.other?)) {
                Some(path) => Self::new(path, includes, overlays),
                None => Self::of_project(location)?,
            };
            source.has_saved_overlays |= has_saved_overlays;
            return source.in_revision(revision);
        }

        let is_included = |include: &PathBuf| {
            Include::new(include).locate(argument).is_some_and(|path| path.exists())
        };
        let is_missing = !argument.exists() && !includes.iter().any(is_included);
        let mut source = Self::new(argument, includes, overlays);
        if let Some(url) = remote::url_of(argument)? {
            let folder = new_folder()?;
            source.input = remote::copy(&url, folder.path())?;
            let prefix = url.origin().ascii_serialization() + "/";
            source.copy = Some(TemporaryCopy { folder, prefix, is_download: true });
        } else if is_pipe(argument) {
            let folder = new_folder()?;
            source.input = copy_pipe(argument, folder.path())
                .map_err(|error| format!("`{}` cannot be read: {error}", argument.display()))?;
            let prefix = argument.with_file_name("").display().to_string();
            source.copy = Some(TemporaryCopy { folder, prefix, is_download: false });
        } else if let Some(name) =
            argument.to_str().filter(|name| is_missing && git::tree_of(name).is_some())
        {
            return Err(format!(
                "`{name}` is no file; for the git revision, write `{name}:` or `{name}:PATH`"
            ));
        }
        Ok(source)
    }

    /// The build of `check`.
    pub(crate) fn build_to_inspect(&self) -> Result<Build, String> {
        let documents = std::slice::from_ref(&self.input);
        let inputs = Inputs { documents, include: &self.includes, overlay: &self.overlays };
        if self.copy.is_none() {
            return config::for_inspection(inputs);
        }
        let build = config::for_inspection_of_copy(inputs, &self.typed, self.has_saved_overlays)?;
        Ok(self.confined(build))
    }

    /// The build of one of two versions. With `-I old -I new`, each version only gets the folder
    /// that it is in; otherwise both would take their imports from the first one.
    pub(crate) fn build_to_compare(&self, other: &Self) -> Build {
        let contains = |folder: &Path, version: &Self| {
            let paths = Include::new(folder)
                .folder()
                .join(".")
                .canonicalize()
                .ok()
                .zip(version.input.canonicalize().ok());
            paths.is_some_and(|(folder, input)| input.starts_with(folder))
        };
        let has_own_root =
            self.input.is_dir() || self.includes.iter().any(|folder| contains(folder, self));
        let is_foreign =
            |folder: &Path| has_own_root && contains(folder, other) && !contains(folder, self);
        let build = self
            .includes
            .iter()
            .filter(|folder| !is_foreign(folder))
            .fold(Build::new(&self.input), Build::include);
        self.confined(self.overlays.iter().fold(build, Build::overlay))
    }

    /// The input of `mock` and `conform`. They read a URL with [`remote::load`] instead, which also
    /// resolves its `servers`.
    pub(crate) fn input_for_tools(&self) -> DocumentInput {
        let input = DocumentInput::new(&self.input).includes(&self.includes);
        input.overlays(&self.overlays).interface(config::interface_for_tools(&self.typed))
    }

    /// Replaces the paths of the temporary copy in a text by the names that the user knows.
    pub(crate) fn shown(&self, text: &str) -> String {
        let Some(TemporaryCopy { folder, prefix, .. }) = &self.copy else { return text.to_owned() };

        // Paths below the current folder can be relative.
        let current = Path::new(".").canonicalize().unwrap_or_default();
        let spellings =
            [folder.path(), folder.path().strip_prefix(current).unwrap_or(folder.path())];
        let replace =
            |text: String, form: &Path| text.replace(&form.join("").display().to_string(), prefix);
        spellings.into_iter().fold(text.to_owned(), replace)
    }

    fn new(path: &Path, includes: &[PathBuf], overlays: &[PathBuf]) -> Self {
        Self {
            input: path.to_owned(),
            typed: path.to_owned(),
            includes: includes.to_vec(),
            overlays: overlays.to_vec(),
            has_saved_overlays: false,
            copy: None,
        }
    }

    /// The only contract of the project, or that of the crate in the current folder.
    fn of_project(location: Location<'_>) -> Result<Self, String> {
        let inputs =
            Inputs { documents: &[], include: location.includes, overlay: location.overlays };
        let folders = match project::generated_crates() {
            Some(crates) => crates.into_iter().map(|saved| saved.folder).collect(),
            None => vec![PathBuf::new()],
        };

        let mut found = BTreeMap::new();
        for folder in folders {
            // A file of shared schemas has no operations.
            let saved = Config::read(&folder)?.filter(|saved| saved.only != Some(Side::Types));
            let contract = saved.and_then(|saved| Contract::new(inputs, &saved, &folder));
            let Some(contract) = contract else { continue };
            for document in contract.build().inputs() {
                let path = config::relative(&project::normalized(&document), Path::new("."))?;
                let mut source =
                    Self::new(Path::new(&path), &contract.includes, &contract.overlays);
                source.has_saved_overlays = location.overlays.is_empty();
                found.entry(path).or_insert(source);
            }
        }

        if found.len() > 1 {
            let names = found.into_keys().collect::<Vec<_>>().join("`, `");
            return Err(format!("the project has several documents; name one of `{names}`"));
        }
        let only = found.into_values().next();
        Ok(only.ok_or("name a document, or run this in a project from `counterpart init`")?)
    }

    fn in_revision(mut self, revision: &str) -> Result<Self, String> {
        let export = Export::new(revision, new_folder()?)?;
        let input = export.contract(&self.typed, &self.includes)?;
        let copied = |include: &PathBuf| {
            let include = Include::new(include);
            export.include(include.folder()).map(|folder| include.argument_for(&folder))
        };
        let includes = self.includes.iter().map(copied).collect::<Result<_, _>>()?;
        if self.has_saved_overlays {
            let saved = self.overlays.iter().filter_map(|path| export.overlay(path).transpose());
            self.overlays = saved.collect::<Result<_, _>>()?;
        }

        let prefix = format!("{revision}:");
        let copy = TemporaryCopy { folder: export.folder, prefix, is_download: false };
        Ok(Self { input, includes, copy: Some(copy), ..self })
    }

    fn confined(&self, build: Build) -> Build {
        match &self.copy {
            Some(copy) if copy.is_download => build.confined_to(copy.folder.path()),
            _ => build,
        }
    }
}

/// Splits `main:openapi.yaml`. A file of this name wins, and URLs and Windows drives are no
/// revisions.
fn revision_and_path(argument: &Path) -> Option<(&str, &str)> {
    let is_drive = matches!(argument.components().next(), Some(std::path::Component::Prefix(_)));
    let parts = argument.to_str()?.split_once(':');
    parts.filter(|(_, path)| !path.starts_with("//") && !is_drive && !argument.exists())
}

/// A file named `-` wins.
fn is_pipe(argument: &Path) -> bool {
    match argument.metadata() {
        Ok(found) => !found.is_file() && !found.is_dir(),
        Err(_) => argument == Path::new("-"),
    }
}

/// Returns the path of the copy. The reader of documents reports one that is too large.
fn copy_pipe(argument: &Path, folder: &Path) -> io::Result<PathBuf> {
    let (pipe, name): (Box<dyn Read>, _) = match argument.file_name() {
        Some(name) if argument.exists() => (Box::new(File::open(argument)?), name),
        _ => (Box::new(io::stdin()), std::ffi::OsStr::new("stdin")),
    };
    let path = folder.join(name);
    io::copy(&mut pipe.take(MAX_BYTES + 1), &mut File::create(&path)?)?;
    Ok(path)
}

fn new_folder() -> Result<TempDir, String> {
    let create = || {
        let folder = temporary_folder()?;
        // The search for the imports of protos ends at the top of a repository.
        std::fs::create_dir(folder.path().join(".git")).map(|()| folder)
    };
    create().map_err(|error| format!("a temporary folder cannot be created: {error}"))
}

/// The path that an argument has in the project, whatever its revision.
fn path_in(argument: &Path) -> Option<&Path> {
    let path = revision_and_path(argument).map_or(argument, |(_, path)| Path::new(path));
    let is_elsewhere = remote::is_url(argument) || is_pipe(argument);
    (!is_elsewhere && !path.as_os_str().is_empty()).then_some(path)
}
