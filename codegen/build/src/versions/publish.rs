//! Publishing: the present version of a contract is copied to `published/`.

use std::io;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, FileText, Span, codes};

use super::directory::{ROOT_FILE, entries, published_folder, root_document, version_of};
use super::snapshot::Snapshot;
use crate::product::{Generation, Product};
use crate::project::{Project, ProjectKind};
use crate::write;

const BUMP: &str = "bump the version and publish again";

/// The result of [`publish`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Publication {
    /// The version was published to this file or directory.
    New(PathBuf),
    /// Identical content was already published to this file or directory.
    Unchanged(PathBuf),
    /// Nothing was written. See the product's diagnostics for the reason.
    Rejected,
}

/// Publishes the current version of a contract. `product` is the output generated from it.
///
/// Published versions are never overwritten: publishing different content under the same version is
/// an error.
///
/// # Errors
///
/// Fails if a file or directory can't be read or written.
pub fn publish(project: &Project, product: &mut Product) -> io::Result<Publication> {
    if product.has_errors() {
        return Ok(Publication::Rejected);
    }
    let draft = match &project.kind {
        ProjectKind::OpenApi { document } => draft_document(document, product)?,
        ProjectKind::Proto { .. } => draft_protos(project, product)?,
    };
    draft.map_or(Ok(Publication::Rejected), |draft| draft.publish(product, BUMP))
}

/// The way in which a contract is published.
#[derive(Debug, Clone)]
pub(crate) enum Publisher {
    /// An OpenAPI document.
    Document(PathBuf),
    /// All protos in the folder of a `contract.toml`.
    Project(Project),
    /// The files that were read, into this folder of versions.
    Snapshot {
        folder: PathBuf,
        /// The error for a contract that declares no version.
        without_version: Box<Diagnostic>,
    },
}

impl Publisher {
    pub(crate) fn publish(self, generation: &mut Generation) -> io::Result<Publication> {
        let help = generation.replace_help().unwrap_or(BUMP);
        let draft = self.draft(generation)?;
        draft
            .map_or(Ok(Publication::Rejected), |draft| draft.publish(&mut generation.product, help))
    }

    /// Returns `None` if the contract has no usable version, and reports why.
    pub(super) fn draft(self, generation: &mut Generation) -> io::Result<Option<Draft>> {
        let product = &mut generation.product;
        match self {
            Self::Document(document) => draft_document(&document, product),
            Self::Project(project) => draft_protos(&project, product),
            Self::Snapshot { folder, without_version } => {
                let Some((version, place)) =
                    generation.version.as_ref().zip(generation.facts.version_place)
                else {
                    product.diagnostics.push(*without_version);
                    return Ok(None);
                };
                Ok(check_file_name(&version.text, place, product).then(|| {
                    let snapshot = Snapshot::with_manifest(&generation.facts.copy);
                    Draft::of_directory(snapshot, folder.join(&version.text), place)
                }))
            }
        }
    }
}

/// A snapshot that hasn't been written yet.
pub(super) struct Draft {
    content: Content,
    pub(super) target: PathBuf,
    /// What's already published under this version, possibly in another format.
    existing: Option<PathBuf>,
    /// Where the contract declares its version.
    place: Span,
}

enum Content {
    File(String),
    Directory(Snapshot),
    /// An OpenAPI document of several files.
    Split {
        snapshot: Snapshot,
        /// The root document's path in the snapshot.
        root: PathBuf,
        document: PathBuf,
    },
}

fn draft_document(document: &Path, product: &mut Product) -> io::Result<Option<Draft>> {
    let Some(contract) = &product.contract else { return Ok(None) };
    let place = contract.origin.span;
    let version = contract.version.text.clone();
    if !check_file_name(&version, place, product) {
        return Ok(None);
    }
    let folder = published_folder(document);
    // `api.proto` has the same folder as `api.yaml`.
    let of_protos = super::directory::snapshots(&folder);
    let existing = entries(&folder)
        .into_iter()
        .find(|entry| version_of(entry) == version && !of_protos.contains(entry));
    let (content, name) = match product.documents.as_slice() {
        // A published directory can have files that are not part of the contract.
        [single] if !existing.as_ref().is_some_and(|entry| entry.is_dir()) => {
            let extension = single
                .extension()
                .map_or_else(|| "yaml".into(), |extension| extension.to_string_lossy());
            (Content::File(FileText::read(single)?), format!("{version}.{extension}"))
        }
        several => {
            let mut files = write::with_relative_paths(several)?;
            let root = files.first().map_or_default(|file| file.path.clone());
            if root.contains('/') {
                files.push(write::File { path: ROOT_FILE.to_owned(), text: format!("{root}\n") });
            }
            let snapshot = files.into_iter().map(|file| (file.path, file.text.into())).collect();
            (Content::Split { snapshot, root: root.into(), document: document.to_owned() }, version)
        }
    };
    let target = folder.join(name);
    let is_taken = matches!(content, Content::Split { .. }) && target.exists();
    let existing = existing.or_else(|| is_taken.then(|| target.clone()));
    Ok(Some(Draft { content, target, existing, place }))
}

fn draft_protos(project: &Project, product: &mut Product) -> io::Result<Option<Draft>> {
    let Some(version) = &project.version else { return Ok(None) };
    let place = project.version_place(&mut product.sources);
    if !check_file_name(version, place, product) {
        return Ok(None);
    }
    let target = project.folder.join("published").join(version);
    Ok(Some(Draft::of_directory(protos(&project.folder)?, target, place)))
}

impl Draft {
    fn of_directory(snapshot: Snapshot, target: PathBuf, place: Span) -> Self {
        let existing = target.exists().then(|| target.clone());
        Self { content: Content::Directory(snapshot), target, existing, place }
    }

    /// Writes the snapshot, unless its version is already published. `help` is for the error if
    /// that version has other content.
    fn publish(self, product: &mut Product, help: &str) -> io::Result<Publication> {
        let Some(existing) = &self.existing else { return self.write(product) };
        if self.equals(existing)? {
            return Ok(Publication::Unchanged(existing.clone()));
        }

        let message = "this version is already published with different content";
        product.diagnostics.push(
            Diagnostic::error(codes::evolution::ALREADY_PUBLISHED, message)
                .at(self.place, "version declared here")
                .help(help),
        );
        Ok(Publication::Rejected)
    }

    /// Compares the content with a published snapshot. A checkout can change the line ends of
    /// either.
    pub(super) fn equals(&self, published: &Path) -> io::Result<bool> {
        Ok(match &self.content {
            Content::File(text) => {
                published.is_file()
                    && FileText::read(published)?.replace("\r\n", "\n")
                        == text.replace("\r\n", "\n")
            }
            Content::Directory(snapshot) => published.is_dir() && snapshot.equals(published)?,
            Content::Split { snapshot, root, document } => match root_document(published, document)
            {
                Some(found) => snapshot.equals_around([root, &found]),
                None => false,
            },
        })
    }

    /// Writes the snapshot over whatever is at its target, and lets build scripts notice it.
    pub(super) fn write(&self, product: &Product) -> io::Result<Publication> {
        match &self.content {
            Content::File(text) => write::replace(&self.target, text)?,
            Content::Directory(snapshot) | Content::Split { snapshot, .. } => {
                snapshot.store(&self.target)?;
            }
        }
        if let Some(document) = product.documents.first() {
            // Build scripts watch the document, but cannot watch a folder that did not exist. A
            // document that cannot be changed is published all the same.
            let file = std::fs::File::options().append(true).open(document);
            let _ = file.and_then(|file| file.set_modified(std::time::SystemTime::now()));
        }
        Ok(Publication::New(self.target.clone()))
    }
}

/// Whether a version can be part of a path without leaving the folder. Reports one that cannot.
fn check_file_name(version: &str, place: Span, product: &mut Product) -> bool {
    let is_plain = |c: char| c.is_alphanumeric() || matches!(c, '.' | '-' | '_' | '+');
    let is_file_name = version.starts_with(char::is_alphanumeric) && version.chars().all(is_plain);
    if !is_file_name {
        let message = format!("version `{version}` is not a valid file name");
        product.diagnostics.push(
            Diagnostic::error(codes::evolution::VERSION_NAME, message)
                .at(place, "version declared here")
                .help("use letters, digits, `.`, `-`, `_` and `+`"),
        );
    }
    is_file_name
}

/// Every proto of a contract's folder and their declarations, without those of published versions.
fn protos(folder: &Path) -> io::Result<Snapshot> {
    let is_own = |path: &PathBuf| !path.starts_with(folder.join("published"));
    let files =
        write::files_below(folder)?.into_iter().filter(is_own).filter(|path| is_proto_source(path));
    files.map(|path| Ok((write::path_below(&path, folder), std::fs::read(&path)?))).collect()
}

/// Returns true for a proto or its declarations.
fn is_proto_source(path: &Path) -> bool {
    counterpart_proto::is_proto_file(path) || path.to_string_lossy().ends_with(".counterpart.toml")
}
