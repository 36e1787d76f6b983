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
//! The generator reads only files, so the others are copied to a temporary folder. The document of
//! a crate gets the overlays, imports and options of that crate. `overlays` tells the user so, and
//! `versions` makes the two contracts of `diff` comparable.

mod git;
mod overlays;
mod tree;
mod versions;

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use counterpart_build::config::{self, Config, Contract, Inputs, InterfaceName, Owner, Unreadable};
use counterpart_build::{Build, DocumentInput, Include, Language, LoadedDocument};
use counterpart_document::load::{Disk, MAX_BYTES};
use tempfile::TempDir;

use self::git::Export;
use self::overlays::SavedOverlays;
pub(crate) use self::overlays::print_note;
pub(crate) use self::tree::top_of_repository;
pub(crate) use self::versions::Versions;
use crate::arguments::Format;
use crate::remote::{self, Credentials, Download};
use crate::temporary::temporary_folder;
use crate::{project, report};

/// The arguments that name a contract.
#[derive(Clone, Copy)]
pub(crate) struct Location<'a> {
    pub(crate) inputs: Inputs<'a>,
    /// The crate to read the contract with, whatever its interface. Otherwise one is looked for.
    pub(crate) owner: Option<&'a Owner>,
    /// Whether a crate with a server goes before other crates of the contract. The commands that
    /// judge a server must not take the overlays of a client.
    pub(crate) prefers_server: bool,
    pub(crate) credentials: Option<&'a Credentials<'a>>,
    /// The format in which a mistake in a `counterpart.toml` is reported.
    pub(crate) format: Format,
}

impl<'a> Location<'a> {
    pub(crate) fn new(inputs: Inputs<'a>, format: Format) -> Self {
        Self { inputs, owner: None, prefers_server: false, credentials: None, format }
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
    role: Role,
    saved_overlays: Vec<SavedOverlays>,
    copy: Option<TemporaryCopy>,
}

/// What a contract is to its crate.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    /// The contract of the project, which no argument names.
    Project,
    /// A named document that is read as its crate reads it.
    Document,
    /// The `openapi.json` that the crate has generated.
    Finished,
    /// A named document without a crate, or of one with an earlier interface. The commands were
    /// released without regard to those.
    Foreign,
}

impl Role {
    fn of(location: Location<'_>, owner: Option<&Owner>) -> Self {
        let Some(document) = location.inputs.documents.first() else { return Self::Project };
        match owner {
            Some(owner) if owner.has_generated(document) => Self::Finished,
            Some(owner) if owner.options.is_present() || location.owner.is_some() => Self::Document,
            _ => Self::Foreign,
        }
    }

    /// Returns true if the overlays and imports of the crate apply.
    fn is_input_of_crate(self) -> bool {
        matches!(self, Self::Project | Self::Document)
    }
}

/// The folder in which the files are. It is removed on drop.
struct TemporaryCopy {
    folder: TempDir,
    /// Stands for the folder in messages: `main:`, or `https://example.com/`.
    prefix: String,
    download: Option<Download>,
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
                    "`{revision}` is no git revision; for a URL, write `http://{text}`"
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
                    "`{name}` is no file; for the git revision, write `{name}:` or `{name}:PATH`"
                )),
                _ => Self::in_working_tree(location),
            };
        }

        let owners = Vec::from_iter(location.owner.cloned());
        let mut source = Self::new(location, Role::of(location, location.owner), owners)?;
        let folder = new_folder()?;
        let (prefix, download) = if let Some(url) = url {
            let overlays = &source.files.overlays;
            let download = Download::new(&url, folder.path(), overlays, location.credentials)?;
            source.files.first.clone_from(&download.file);
            (url.origin().ascii_serialization() + "/", Some(download))
        } else {
            source.files.first = copy_pipe(argument, folder.path())
                .map_err(|error| format!("`{}` cannot be read: {error}", argument.display()))?;
            (argument.with_file_name("").display().to_string(), None)
        };
        Ok(Self { copy: Some(TemporaryCopy { folder, prefix, download }), ..source })
    }

    /// Like [`find`](Self::find), but takes each argument for a file or folder.
    pub(crate) fn in_working_tree(location: Location<'_>) -> Result<Self, String> {
        let owners = owners_in_working_tree(location)?;
        Self::new(location, Role::of(location, owners.first()), owners)
    }

    /// The build of `check` and `publish`.
    pub(crate) fn build_to_inspect(&self) -> Result<Build, String> {
        let build = config::for_inspection(self.build(&self.files)?, self.options())?;
        // The published versions of the working tree do not belong to a copy.
        Ok(if self.copy.is_some() { build.published(Vec::new()) } else { build })
    }

    /// The reason why `generate` refuses the options of the crate. The build of `check` lacks some
    /// of them, such as the selected tags.
    pub(crate) fn refusal_of_options(&self) -> Option<String> {
        let is_generated_from_here = self.role.is_input_of_crate() && self.copy.is_none();
        self.owner.as_ref().filter(|_| is_generated_from_here)?.check_options().err()
    }

    /// The contract of `mock` and `conform`.
    pub(crate) fn load(&self) -> Result<LoadedDocument, String> {
        let loaded = match self.download() {
            Some(_) if !self.files.includes.is_empty() => {
                return Err("`-I` has no effect on the URL of a document; remove it".to_owned());
            }
            Some(download) => download.load(&self.files.overlays),
            None => LoadedDocument::open(self.input()?, &Disk),
        };
        loaded.map_err(|errors| self.refusal(&errors))
    }

    /// What [`load`](Self::load) reads, for a caller that reads it again after a change. It does
    /// not suit a [`download`](Self::download), whose references must stay in its copy.
    pub(crate) fn input(&self) -> Result<DocumentInput, String> {
        let Contract { first, others, includes, overlays, .. } = &self.files;
        if !others.is_empty() {
            return Err(project::several_documents(std::iter::once(first).chain(others)));
        }
        let mut input = DocumentInput::new(first).includes(includes).overlays(overlays);
        if self.present_options().is_some() {
            input = input.interface(InterfaceName::PRESENT.into());
        }
        Ok(input)
    }

    pub(crate) fn download(&self) -> Option<&Download> {
        self.copy.as_ref()?.download.as_ref()
    }

    /// The message for a contract that cannot be loaded. Detecting the language reads the whole
    /// file again, so it only happens after a failure.
    pub(crate) fn refusal(&self, errors: &str) -> String {
        self.shown(&match self.files.build().language() {
            Ok(Language::OpenApi | Language::Proto) => format!("the document is invalid\n{errors}"),
            Ok(language) => format!(
                "this command needs an OpenAPI document or protos, and does not support {language}"
            ),
            Err(error) => error.into(),
        })
    }

    /// Replaces the paths of the temporary copy in a text by the names that the user knows.
    pub(crate) fn shown(&self, text: &str) -> String {
        let Some(TemporaryCopy { folder, prefix, .. }) = &self.copy else { return text.to_owned() };
        with_prefix(text, folder.path(), prefix)
    }

    /// `owners` has the crate to read the contract with first.
    fn new(location: Location<'_>, role: Role, owners: Vec<Owner>) -> Result<Self, String> {
        let saved_overlays = SavedOverlays::of_owners(&owners, role, location.inputs.overlay);
        let owner = owners.into_iter().next();
        let files = match owner.as_ref().filter(|_| role.is_input_of_crate()) {
            Some(owner) => Contract::of_owner(location.inputs, owner),
            None => Contract::new(location.inputs, &Config::default(), Path::new("")),
        };
        let files =
            files.ok_or("name a document, or run this in a project from `counterpart init`")?;
        Ok(Self { path: files.first.clone(), files, owner, role, saved_overlays, copy: None })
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

        let current = owners_in_working_tree(location)?;
        let crates = export.crates(current.first().map(|owner| owner.folder.as_path()))?;
        let shown = |text: &str| with_prefix(text, export.folder.path(), &prefix);
        let committed = owners_in_revision(named.as_deref(), current.first(), &crates)
            .map_err(|error| report::unreadable(error, location.format, &shown))?;

        // Both versions of a document are read in the same way, even if its interface has changed.
        let role = Role::of(location, current.first().or(committed.first()));
        let mut source =
            Self::new(location, role, if committed.is_empty() { current } else { committed })?;
        source.take_overlays_from(&export)?;
        let files = &mut source.files;
        for path in std::iter::once(&mut files.first).chain(&mut files.others) {
            *path = export.contract(path, &files.overlays)?;
        }
        for argument in &mut files.includes {
            let include = Include::new(argument);
            *argument = include.argument_for(&export.include(include.folder())?);
        }

        let copy = TemporaryCopy { folder: export.folder, prefix, download: None };
        Ok(Self { copy: Some(copy), ..source })
    }

    fn has_server(&self) -> bool {
        self.owner.as_ref().is_some_and(Owner::has_server)
    }

    /// The options with which the contract is read.
    fn options(&self) -> Option<&Config> {
        let options = self.owner.as_ref().map(|owner| &owner.options);
        options.filter(|options| self.role.is_input_of_crate() || options.is_present())
    }

    fn present_options(&self) -> Option<&Config> {
        self.options().filter(|options| options.is_present())
    }

    /// A build without options, for these files of the contract.
    fn build(&self, files: &Contract) -> Result<Build, String> {
        let Some(copy) = &self.copy else { return Ok(files.build()) };
        // The shared schemas of the working tree do not belong to a copy.
        let build = Contract { extern_schemas: Vec::new(), ..files.clone() }.build();
        match &copy.download {
            Some(download) => download.complete().map(|()| build.confined_to(copy.folder.path())),
            None => Ok(build),
        }
    }
}

/// The crates of a contract in the working tree, with the one to read it with first.
fn owners_in_working_tree(location: Location<'_>) -> Result<Vec<Owner>, String> {
    if let Some(owner) = location.owner {
        return Ok(vec![owner.clone()]);
    }
    let mut owners = match location.inputs.documents.first() {
        Some(document) => owners_of_document(document, location)?,
        None => project::owners_of_contract(location.format)?,
    };
    if location.prefers_server {
        owners.sort_by_key(|owner| (owner.folder != Path::new(""), !owner.has_server()));
    }
    Ok(owners)
}

fn owners_of_document(document: &Path, location: Location<'_>) -> Result<Vec<Owner>, String> {
    let document = located(document, location.inputs.include);
    let mut owners = config::owners_in_workspace(&document);
    // The workspace of the crate may be anywhere in the repository, as it may in a revision.
    if owners.as_ref().is_ok_and(Vec::is_empty) {
        let folders = tree::tracked_crates().into_iter();
        owners = config::owners(&document, folders.map(|path| (path.clone(), Config::read(&path))));
    }
    let owners =
        owners.map_err(|error| report::unreadable(error, location.format, &str::to_owned))?;
    if owners.is_empty()
        && project::nearest_manifest(Path::new(".")).is_some()
        && let Err(reason) = config::search_crates(Path::new("."))
    {
        anstream::eprintln!("warning: the document's crate cannot be looked for: {reason}");
    }
    Ok(owners)
}

/// The crates of a named document, or else of the project's contract, among those of a revision.
/// `current` is the crate in the working tree, and `crates` is from [`Export::crates`].
fn owners_in_revision(
    named: Option<&Path>,
    current: Option<&Owner>,
    crates: &[(PathBuf, PathBuf)],
) -> Result<Vec<Owner>, Unreadable> {
    let saved = current.map(Owner::documents).unwrap_or_default();
    let Some(document) = named.or(saved.first().map(PathBuf::as_path)) else {
        return Ok(Vec::new());
    };
    let is_current = |folder: &PathBuf| current.is_some_and(|owner| owner.folder == *folder);

    let candidates = crates.iter().map(|(folder, copy)| (folder.clone(), Config::read(copy)));
    let mut owners = config::owners(document, candidates)?;
    // The crate may have been in another folder, but not in one that still has a crate.
    let is_other = |folder: &PathBuf| !is_current(folder) && folder.join(config::FILE).exists();
    owners.retain(|owner| current.is_none() || !is_other(&owner.folder));
    owners.sort_by_key(|owner| !is_current(&owner.folder));
    // The project's document may have had another name.
    if let Some((folder, copy)) = crates.iter().find(|(folder, _)| is_current(folder))
        && owners.is_empty()
        && named.is_none()
    {
        owners.extend(Config::read(copy)?.map(|options| Owner::new(folder, options)));
    }
    Ok(owners)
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
    let spellings = [folder, folder.strip_prefix(current).unwrap_or(folder)];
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
    create().map_err(|error| format!("a temporary folder cannot be created: {error}"))
}
