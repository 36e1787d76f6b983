//! Contracts of a repository: folders that each have a `contract.toml`.

use std::path::{Path, PathBuf};

use counterpart_diagnostic::{FileText, Sources, Span};
use counterpart_emit::{Layout, Membership, Package, Runtime};
use serde::Deserialize;

use crate::build::Build;
use crate::config::InterfaceName;
use crate::versions::directory::{entries, published_versions};

pub(crate) const MANIFEST: &str = "contract.toml";

/// The language that a contract is written in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProjectKind {
    /// An OpenAPI document.
    OpenApi {
        /// The root document.
        document: PathBuf,
    },
    /// Protocol buffers.
    Proto {
        /// The file that declares the service, relative to the contract's directory.
        document: String,
    },
}

/// A contract and its published versions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Project {
    /// The contract's name in generated code.
    pub name: String,
    /// The directory containing the contract's files.
    pub folder: PathBuf,
    /// The contract's language and root document.
    pub kind: ProjectKind,
    /// Overrides the version in the document. Required for protos, which don't have one.
    pub version: Option<String>,
    /// The package name for publishing the generated crate to a registry. If unset, the crate stays
    /// private.
    pub package: Option<String>,
    /// The published versions, oldest first, as root documents or directories of `.proto` files.
    pub published: Vec<PathBuf>,
}

impl Project {
    /// Creates a project from a standalone OpenAPI document and any versions published next to it.
    pub fn of_document(document: &Path) -> Self {
        Self {
            name: document
                .file_stem()
                .map_or_else(|| "api".into(), |stem| stem.to_string_lossy().into_owned()),
            folder: document.parent().map_or_else(PathBuf::new, Path::to_owned),
            kind: ProjectKind::OpenApi { document: document.to_owned() },
            version: None,
            package: None,
            published: published_versions(document),
        }
    }

    /// Returns the generated crate's package settings, for a workspace that defines its versions
    /// and dependencies.
    pub fn generated_package(&self) -> Package {
        let (name, membership) = match &self.package {
            Some(name) => (name, Membership::Published),
            None => (&self.name, Membership::Inheriting),
        };
        Package { name: name.clone(), runtime: Runtime::Workspace, membership }
    }

    /// The line with the version in `contract.toml`; the start of the file if there is none.
    pub(crate) fn version_place(&self, sources: &mut Sources) -> Span {
        let path = self.folder.join(MANIFEST);
        let text = FileText::read(&path).unwrap_or_default();
        let starts =
            |line: &str| line.split_once('=').is_some_and(|(key, _)| key.trim() == "version");
        let mut start = 0;
        let mut found = (0, 0);
        for line in text.split_inclusive('\n') {
            if starts(line) {
                found = (start, start + line.trim_end().len());
            }
            start += line.len();
        }
        let byte = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
        Span::new(sources.add(path.display().to_string(), text), byte(found.0), byte(found.1))
    }
}

/// Creates a build for [`Project::generated_package`].
impl From<&Project> for Build {
    fn from(project: &Project) -> Self {
        let build = match &project.kind {
            ProjectKind::OpenApi { document } => Self::new(document),
            ProjectKind::Proto { document } => {
                Self::new(project.folder.join(document)).include(&project.folder)
            }
        };
        let build = build.name(&project.name).layout(Layout::Crate(project.generated_package()));
        let mut build = build.published(project.published.clone());
        build.settings.version.clone_from(&project.version);
        build.settings.project = Some(project.clone());
        build
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Manifest {
    name: String,
    document: String,
    version: Option<String>,
    package: Option<String>,
    /// Has no effect, but old revisions have it.
    #[serde(rename = "interface")]
    _interface: Option<InterfaceName>,
}

/// Returns the contracts in the subdirectories of `folder`, sorted by path.
///
/// # Errors
///
/// Fails if a `contract.toml` can't be read, or contains an unknown key.
pub fn projects(folder: &Path) -> Result<Vec<Project>, String> {
    let entries =
        std::fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut folders: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    folders.sort();
    folders
        .into_iter()
        .filter(|folder| folder.join(MANIFEST).is_file())
        .map(|folder| project(&folder))
        .collect()
}

/// Returns true if the `contract.toml` next to a document names it.
pub(crate) fn is_project_document(document: &Path) -> bool {
    let text = FileText::read(&document.with_file_name(MANIFEST)).unwrap_or_default();
    toml::from_str::<Manifest>(&text)
        .is_ok_and(|manifest| document.with_file_name(manifest.document) == document)
}

fn project(folder: &Path) -> Result<Project, String> {
    let path = folder.join(MANIFEST);
    let fault = |message: &dyn std::fmt::Display| format!("{}: {message}", path.display());
    let text = FileText::read(&path).map_err(|error| fault(&error))?;
    let manifest: Manifest = toml::from_str(&text).map_err(|error| fault(&error))?;
    let is_proto = counterpart_proto::is_proto_file(Path::new(&manifest.document));
    let kind = match &manifest.document {
        document if is_proto => ProjectKind::Proto { document: document.clone() },
        document => ProjectKind::OpenApi { document: folder.join(document) },
    };
    let published = match &kind {
        ProjectKind::OpenApi { document } => published_versions(document),
        ProjectKind::Proto { .. } => entries(&folder.join("published")),
    };
    let Manifest { name, version, package, .. } = manifest;
    Ok(Project { name, folder: folder.to_owned(), kind, version, package, published })
}
