//! Publishing: the present version of a contract is copied to `published/`, and never changes
//! there.

use std::io;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, Span, codes};

use super::directory::{entries, published_folder, version_of};
use super::snapshot::Snapshot;
use crate::product::{Generation, Product};
use crate::project::{Project, ProjectKind};
use crate::write;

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
    match &project.kind {
        ProjectKind::OpenApi { document } => publish_document(document, product),
        ProjectKind::Proto { .. } => publish_protos(project, product),
    }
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
        let product = &mut generation.product;
        match self {
            Self::Document(document) => publish_document(&document, product),
            Self::Project(project) => publish_protos(&project, product),
            Self::Snapshot { folder, without_version } => {
                let Some((version, place)) =
                    generation.version.as_ref().zip(generation.version_place)
                else {
                    product.diagnostics.push(*without_version);
                    return Ok(Publication::Rejected);
                };
                if !check_file_name(&version.text, place, product) {
                    return Ok(Publication::Rejected);
                }
                let publication = Snapshot::with_manifest(&generation.copy)
                    .publish(folder.join(&version.text))?;
                Ok(publication.conclude(place, product))
            }
        }
    }
}

fn publish_document(document: &Path, product: &mut Product) -> io::Result<Publication> {
    let Some(contract) = &product.contract else { return Ok(Publication::Rejected) };
    let place = contract.origin.span;
    let version = contract.version.text.clone();
    if !check_file_name(&version, place, product) {
        return Ok(Publication::Rejected);
    }
    let folder = published_folder(document);
    // `api.proto` has the same folder as `api.yaml`.
    let of_protos = super::directory::snapshots(&folder);
    let existing = entries(&folder)
        .into_iter()
        .find(|entry| version_of(entry) == version && !of_protos.contains(entry));
    let publication = match product.documents.as_slice() {
        [single] => {
            let extension = single
                .extension()
                .map_or_else(|| "yaml".into(), |extension| extension.to_string_lossy());
            publish_file(
                existing,
                folder.join(format!("{version}.{extension}")),
                &std::fs::read_to_string(single)?,
            )?
        }
        several => {
            let files = write::with_relative_paths(several)?
                .into_iter()
                .map(|file| (file.path, file.text.into()));
            files.collect::<Snapshot>().publish(existing.unwrap_or_else(|| folder.join(version)))?
        }
    };
    Ok(publication.conclude(place, product))
}

fn publish_protos(project: &Project, product: &mut Product) -> io::Result<Publication> {
    let Some(version) = &project.version else { return Ok(Publication::Rejected) };
    let place = project.version_place(&mut product.sources);
    if !check_file_name(version, place, product) {
        return Ok(Publication::Rejected);
    }
    let publication =
        protos(&project.folder)?.publish(project.folder.join("published").join(version))?;
    Ok(publication.conclude(place, product))
}

impl Publication {
    /// Reports a version that is published with other content, and lets build scripts notice a new
    /// one.
    fn conclude(self, place: Span, product: &mut Product) -> Self {
        if let (Self::New(_), Some(document)) = (&self, product.documents.first()) {
            // Build scripts watch the document, but cannot watch a folder that did not exist. A
            // document that cannot be changed is published all the same.
            let file = std::fs::File::options().append(true).open(document);
            let _ = file.and_then(|file| file.set_modified(std::time::SystemTime::now()));
        }
        if self == Self::Rejected {
            let message = "this version is already published with different content";
            product.diagnostics.push(
                Diagnostic::error(codes::evolution::ALREADY_PUBLISHED, message)
                    .at(place, "version declared here")
                    .help("bump the version and publish again"),
            );
        }
        self
    }
}

fn publish_file(existing: Option<PathBuf>, target: PathBuf, text: &str) -> io::Result<Publication> {
    if let Some(existing) = existing {
        // A checkout can change the line ends of either file.
        let is_same = existing.is_file()
            && std::fs::read_to_string(&existing)?.replace("\r\n", "\n")
                == text.replace("\r\n", "\n");
        return Ok(if is_same { Publication::Unchanged(existing) } else { Publication::Rejected });
    }
    write::replace(&target, text)?;
    Ok(Publication::New(target))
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
    let is_source = |path: &PathBuf| {
        counterpart_proto::is_proto_file(path)
            || path.to_string_lossy().ends_with(".counterpart.toml")
    };
    let files = write::files_below(folder)?.into_iter().filter(is_own).filter(is_source);
    files.map(|path| Ok((write::path_below(&path, folder), std::fs::read(&path)?))).collect()
}
