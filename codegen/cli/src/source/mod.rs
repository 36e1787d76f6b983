//! Turns an argument into the contract that `check`, `publish`, `diff`, `mock` and `conform` read.
//!
//! | argument | contract |
//! |---|---|
//! | `openapi.yaml` | that file or folder |
//! | `main:openapi.yaml` | the same in a git revision, which `git` and `tree` read |
//! | `-`, `<(…)` | the content of a pipe |
//! | `https://…` | a download, by [`remote`] |
//! | none, or `main:` | that of the project |
//!
//! The generator reads only files, so the others are copied to a temporary folder. `owners` chooses
//! the crate whose imports and options a document gets. `overlay_rules` decides which overlays
//! apply, and `overlays` acts on that and tells the user. `versions` makes the two contracts of
//! `diff` comparable, and `revision` finds the old ones for `diff --workspace`. `gap` says why git
//! can't supply a file.

mod gap;
mod git;
mod overlay_rules;
mod overlays;
mod owners;
mod revision;
mod tree;
mod versions;

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use counterpart_build::config::{Config, Contract, Inputs, Owner, Purpose};
use counterpart_build::{Build, DocumentInput, Include, Language, LoadedDocument};
use counterpart_document::load::{Disk, MAX_BYTES};
use tempfile::TempDir;
use url::Url;

pub(crate) use self::gap::Gap;
use self::git::Export;
pub(crate) use self::overlay_rules::Command;
use self::overlay_rules::Situation;
use self::overlays::SavedOverlays;
pub(crate) use self::overlays::print_note;
use self::owners::Owners;
pub(crate) use self::revision::{Failure, Revision};
pub(crate) use self::versions::Versions;
use crate::arguments::Format;
use crate::remote::{self, Credentials, Download};
use crate::temporary::temporary_folder;
use crate::{diagnostics, project};

/// The arguments that name a contract.
#[derive(Clone, Copy)]
pub(crate) struct Location<'a> {
    pub(crate) inputs: Inputs<'a>,
    /// The crate to read the contract with. Otherwise one is looked for.
    pub(crate) owner: Option<&'a Owner>,
    pub(crate) command: Command,
    pub(crate) credentials: Option<&'a Credentials<'a>>,
    /// The format in which a mistake in a `counterpart.toml` is reported.
    pub(crate) format: Format,
}

impl<'a> Location<'a> {
    pub(crate) fn new(command: Command, inputs: Inputs<'a>, format: Format) -> Self {
        Self { inputs, owner: None, command, credentials: None, format }
    }

    fn with_documents(self, documents: &'a [PathBuf]) -> Self {
        Self { inputs: Inputs { documents, ..self.inputs }, ..self }
    }
}

/// A contract: its files, overlays and imports, and the options of its crate.
pub(crate) struct Source {
    pub(crate) files: Contract,
    /// The path of the first file in the working tree, also for a revision.
    pub(crate) path: PathBuf,
    pub(crate) owner: Option<Owner>,
    /// The crate's overlays that the contract is read without, such as those of a client.
    pub(crate) omitted_overlays: Vec<PathBuf>,
    /// A file that git couldn't supply for a revision, which the contract may need.
    pub(crate) gap: Option<Gap>,
    situation: Situation,
    saved_overlays: Vec<SavedOverlays>,
    download: Option<Download>,
    copy: Option<TemporaryCopy>,
}

/// The folder in which the files are. It is removed on drop.
struct TemporaryCopy {
    folder: TempDir,
    /// Stands for the folder in messages: `main:`, or `https://example.com/`.
    prefix: String,
}

impl Source {
    pub(crate) fn find(location: Location<'_>) -> Result<Self, String> {
        let Inputs { documents, include, .. } = location.inputs;
        let [argument] = documents else { return Self::in_working_tree(location) };

        if let Some((revision, path)) = revision_and_path(argument) {
            let has_port =
                path.split_once('/').is_some_and(|(port, _)| port.parse::<u16>().is_ok());
            if has_port && git::tree_of(revision).is_none() {
                let text = argument.display();
                return Err(format!(
                    "`{revision}` is not a git revision; if you meant a URL, use `http://{text}`"
                ));
            }
            let path = (!path.is_empty()).then(|| PathBuf::from(path));
            return Self::in_revision(location.with_documents(path.as_slice()), revision);
        }

        let url = remote::url_of(argument)?;
        if url.is_none() && !is_pipe(argument) {
            let is_missing = !located(argument, include).exists();
            return match argument.to_str() {
                Some(name) if is_missing && git::tree_of(name).is_some() => Err(format!(
                    "`{name}` is not a file; if you meant the git revision, use `{name}:` or \
                     `{name}:PATH`"
                )),
                _ => Self::in_working_tree(location),
            };
        }

        let mut source = Self::new(location, Owners::given(location))?.with_overlays_decided();
        if let Some(url) = url {
            return source.with_download(&url, location);
        }

        let folder = new_folder()?;
        source.files.first = copy_pipe(argument, folder.path())
            .map_err(|error| format!("failed to read `{}`: {error}", argument.display()))?;
        let prefix = argument.with_file_name("").display().to_string();
        Ok(Self { copy: Some(TemporaryCopy { folder, prefix }), ..source })
    }

    /// Like [`find`](Self::find), but takes each argument for a file or folder.
    pub(crate) fn in_working_tree(location: Location<'_>) -> Result<Self, String> {
        Self::new(location, Owners::in_working_tree(location)?).map(Self::with_overlays_decided)
    }

    /// The build of `check` and `publish`.
    pub(crate) fn build_to_inspect(&self) -> Result<Build, String> {
        let build = self.build_with_history();
        if let Some(client) = self.owner.as_ref().filter(|_| self.skips_client_overlays()) {
            client.options.apply(build, Purpose::InspectUnpatched)
        } else if let Some(options) = self.options() {
            options.apply(build, Purpose::Inspect)
        } else {
            Ok(build.suggest_pages())
        }
    }

    /// Like [`build_to_inspect`](Self::build_to_inspect), with the keys that only `generate`
    /// follows. Returns `None` without a crate, or if its options are invalid.
    pub(crate) fn build_to_generate(&self) -> Option<Build> {
        self.owner.as_ref()?.for_generation(self.build_with_history()).ok()
    }

    /// The reason why `generate` refuses the options of the crate. The build of `check` lacks some
    /// of them, such as the selected tags.
    pub(crate) fn refusal_of_options(&self) -> Option<String> {
        let is_generated_from_here = self.situation.role.is_input_of_crate() && self.copy.is_none();
        self.owner.as_ref().filter(|_| is_generated_from_here)?.check_options().err()
    }

    /// The contract of `mock` and `conform`.
    pub(crate) fn load(&self) -> Result<LoadedDocument, String> {
        if let Some(reason) = self.download().and_then(Download::failure) {
            eprintln!("warning: {reason}");
        }
        self.load_with(&self.files.overlays)
    }

    /// Like [`load`](Self::load), with these overlays instead of the contract's own.
    pub(crate) fn load_with(&self, overlays: &[PathBuf]) -> Result<LoadedDocument, String> {
        let loaded = match self.download() {
            Some(_) if !self.files.includes.is_empty() => {
                return Err("`-I` has no effect when the document is a URL; remove it".to_owned());
            }
            Some(download) => download.load(overlays),
            None => LoadedDocument::open(self.input_with(overlays)?, &Disk),
        };
        loaded.map_err(|errors| self.refusal(&errors))
    }

    /// Loads the contract with its crate's overlays and operation names. Returns `None` for a
    /// download, without a crate, or if the contract is invalid.
    pub(crate) fn load_with_crate_names(&self) -> Option<LoadedDocument> {
        let options = self.options().filter(|_| self.download.is_none())?;
        let omitted = &self.omitted_overlays;
        let overlays = if omitted.is_empty() { &self.files.overlays } else { omitted };
        let input = self.input_with(overlays).ok()?.with_names_of(options).ok()?;
        LoadedDocument::open(input, &Disk).ok()
    }

    /// Loads the operations that the crate selects, with these overlays. Returns `None` for a
    /// download, without a crate, or if the contract is invalid.
    pub(crate) fn load_selected(&self, overlays: &[PathBuf]) -> Option<LoadedDocument> {
        let options = self.options().filter(|_| self.download.is_none())?;
        let input = self.input_with(overlays).ok()?.with_names_of(options).ok()?;
        LoadedDocument::open(input.with_selection_of(options), &Disk).ok()
    }

    /// What [`load`](Self::load) reads, for a caller that reads it again after a change. It does
    /// not suit a [`download`](Self::download), whose references must not reach the disk.
    pub(crate) fn input(&self) -> Result<DocumentInput, String> {
        self.input_with(&self.files.overlays)
    }

    fn input_with(&self, overlays: &[PathBuf]) -> Result<DocumentInput, String> {
        let Contract { first, others, includes, .. } = &self.files;
        if !others.is_empty() {
            return Err(project::several_documents(std::iter::once(first).chain(others)));
        }
        Ok(DocumentInput::new(first).includes(includes).overlays(overlays))
    }

    pub(crate) fn download(&self) -> Option<&Download> {
        self.download.as_ref()
    }

    /// The message for a contract that cannot be loaded. Detecting the language reads the whole
    /// file again, so it only happens after a failure.
    pub(crate) fn refusal(&self, errors: &str) -> String {
        let language = match &self.download {
            Some(download) => Ok(detect_language(download).unwrap_or(Language::OpenApi)),
            None => self.files.build().language(),
        };
        self.shown(&match language {
            Ok(Language::OpenApi | Language::Proto) => format!("the document is invalid\n{errors}"),
            Ok(language) => format!(
                "this command needs an OpenAPI document or protos, and does not support {language}"
            ),
            Err(error) => error.into(),
        })
    }

    /// Replaces the paths of the temporary copy in a text by the names that the user knows.
    pub(crate) fn shown(&self, text: &str) -> String {
        let Some(TemporaryCopy { folder, prefix }) = &self.copy else { return text.to_owned() };
        with_prefix(text, folder.path(), prefix)
    }

    fn new(location: Location<'_>, owners: Owners) -> Result<Self, String> {
        let Owners { all: owners, situation } = owners;
        let saved_overlays = SavedOverlays::of_owners(&owners);
        let owner = owners.into_iter().next();
        let files = match owner.as_ref().filter(|_| situation.role.is_input_of_crate()) {
            Some(owner) => Contract::of_owner(location.inputs, owner),
            None => Contract::new(location.inputs, &Config::default(), Path::new("")),
        };
        let files = files.ok_or_else(|| match &owner {
            Some(owner) => counterpart_build::config::missing_document(&owner.folder),
            None => {
                "specify a document, or run this in a project created by `counterpart init`".into()
            }
        })?;
        Ok(Self {
            path: files.first.clone(),
            files,
            owner,
            omitted_overlays: Vec::new(),
            gap: None,
            situation,
            saved_overlays,
            download: None,
            copy: None,
        })
    }

    fn with_download(mut self, url: &Url, location: Location<'_>) -> Result<Self, String> {
        let download = Download::new(url, &self.files.overlays, location.credentials)?;
        self.situation.is_download = true;
        // These commands can't read a download from memory.
        if matches!(location.command, Command::Check | Command::Diff) {
            let folder = new_folder()?;
            self.files.first = download.save(folder.path())?;
            let prefix = url.origin().ascii_serialization() + "/";
            self.copy = Some(TemporaryCopy { folder, prefix });
        } else {
            self.files.first = remote::shown(url).into();
        }
        Ok(Self { download: Some(download), ..self })
    }

    /// A revision has its own `counterpart.toml`. If that is not committed yet, the one of the
    /// working tree names the files.
    fn in_revision(location: Location<'_>, revision: &str) -> Result<Self, String> {
        let export = Export::new(revision, new_folder()?)?;
        let prefix = format!("{revision}:");
        let Inputs { documents, include, .. } = location.inputs;
        let named = documents.first().map(|path| export.in_working_tree(path, include));
        let named = named.transpose()?;
        let location = location.with_documents(named.as_slice());

        let current = Owners::in_working_tree(location)?;
        let crates = export.crates(current.all.first().map(|owner| owner.folder.as_path()))?;
        let shown = |text: &str| with_prefix(text, export.folder.path(), &prefix);
        let owners = current
            .in_revision(location, &crates)
            .map_err(|error| diagnostics::unreadable(error, location.format, &shown))?;

        let mut source = Self::new(location, owners)?;
        source.copy_files(&export)?;
        Ok(source.with_copy(export, revision))
    }

    /// Replaces the files with their copies from a revision.
    fn copy_files(&mut self, export: &Export) -> Result<(), String> {
        self.take_overlays_from(export)?;
        let files = &mut self.files;
        for path in std::iter::once(&mut files.first).chain(&mut files.others) {
            *path = export.contract(path, &files.overlays)?;
        }
        for argument in &mut files.includes {
            let include = Include::new(argument);
            *argument = include.argument_for(&export.include(include.folder())?);
        }
        Ok(())
    }

    /// Takes over the folder that [`copy_files`](Self::copy_files) has filled.
    fn with_copy(self, export: Export, revision: &str) -> Self {
        let copy = TemporaryCopy { folder: export.folder, prefix: format!("{revision}:") };
        Self { copy: Some(copy), gap: export.gap.into_inner(), ..self.with_overlays_decided() }
    }

    /// Returns true if this is a revision's copy, and lacks a path from the top of the repository.
    pub(crate) fn copy_lacks(&self, path: &Path) -> bool {
        self.copy.as_ref().is_some_and(|copy| !copy.folder.path().join(path).exists())
    }

    /// The options with which the contract is read.
    pub(crate) fn options(&self) -> Option<&Config> {
        self.owner.as_ref().map(|owner| &owner.options)
    }

    /// A build without options that's compared with the contract's published versions.
    fn build_with_history(&self) -> Build {
        let build = self.build(&self.files);
        // The published versions of the working tree do not belong to a copy.
        if self.copy.is_some() { build.published(Vec::new()) } else { build }
    }

    /// A build without options, for these files of the contract.
    fn build(&self, files: &Contract) -> Build {
        let Some(copy) = &self.copy else { return files.build() };
        // The shared schemas of the working tree do not belong to a copy.
        let build = Contract { extern_schemas: Vec::new(), ..files.clone() }.build();
        if self.download.is_some() {
            build.confined_to(copy.folder.path())
        } else {
            build.in_revision(copy.folder.path())
        }
    }
}

/// A download's language. Returns `None` if it can't be saved, since detection needs a file.
fn detect_language(download: &Download) -> Option<Language> {
    let folder = new_folder().ok()?;
    let file = download.save(folder.path()).ok()?;
    Build::new(file).language().ok()
}

/// As with `protoc`, the path of a proto can be relative to an include folder.
fn located(argument: &Path, includes: &[PathBuf]) -> PathBuf {
    let build = includes.iter().fold(Build::new(argument), Build::include);
    build.inputs().pop().unwrap_or_default()
}

/// Replaces a folder in the paths of a text.
fn with_prefix(text: &str, folder: &Path, prefix: &str) -> String {
    // Paths below the current folder can be relative.
    let current = Path::new(".").canonicalize().unwrap_or_default();
    let spellings = [folder, folder.trim_prefix(current)];
    let replace =
        |text: String, form: &Path| text.replace(&form.join("").display().to_string(), prefix);
    spellings.into_iter().fold(text.to_owned(), replace)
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
    create().map_err(|error| format!("failed to create a temporary directory: {error}"))
}
