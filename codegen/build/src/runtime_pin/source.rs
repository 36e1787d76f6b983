//! The dependency of generated crates on the crate `counterpart`.

use std::path::{Path, PathBuf};
use std::str::FromStr;

use semver::{Version, VersionReq};
use serde::{Deserialize, Serialize};

use super::credentials::split_credentials;
use super::version_warnings::OWN_VERSION;
use crate::config::{relative, shell_word};
use crate::{Language, Runtime};

/// Source of the dependency `counterpart` in a generated crate: the value of `--runtime`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub enum RuntimeSource {
    /// A version requirement for the registry.
    Version(VersionReq),
    /// `https://…` or `https://…#REVISION`.
    Git {
        url: String,
        revision: Option<String>,
    },
    Folder(PathBuf),
}

impl FromStr for RuntimeSource {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match Self::from(text.to_owned()) {
            Self::Version(requirement) if !allows_own_version(&requirement) => Err(format!(
                "generated code requires runtime {OWN_VERSION} to match this CLI, but `{text}` \
                 doesn't allow that version"
            )),
            source => Ok(source),
        }
    }
}

/// Accepts any version requirement, since `diff` reads `counterpart.toml` at old revisions.
impl From<String> for RuntimeSource {
    fn from(text: String) -> Self {
        if let Some((url, revision)) = git_repository(&text) {
            return Self::Git { url: url.to_owned(), revision: revision.map(str::to_owned) };
        }
        VersionReq::parse(&text).map_or_else(|_| Self::Folder(text.into()), Self::Version)
    }
}

pub(super) fn allows_own_version(requirement: &VersionReq) -> bool {
    Version::parse(OWN_VERSION).is_ok_and(|own| requirement.matches(&own))
}

/// The URL and the revision of `https://…` or `https://…#REVISION`.
pub fn git_repository(text: &str) -> Option<(&str, Option<&str>)> {
    // A `#` in a password doesn't start the revision, which messages would show.
    let location = split_credentials(text).map_or(text, |(.., after)| after);
    let revision = location.split_once('#').map(|(_, revision)| revision);
    let url = revision.map_or(Some(text), |end| text.strip_suffix(end)?.strip_suffix('#'))?;
    (text.contains("://") || text.starts_with("git@")).then_some((url, revision))
}

/// The location and revision by which Cargo tells sources apart.
pub(super) fn cargo_source(source: &RuntimeSource) -> (&str, Option<&str>) {
    match source {
        RuntimeSource::Version(_) => ("crates-io", None),
        RuntimeSource::Git { url, revision } => (canonical_url(url), revision.as_deref()),
        RuntimeSource::Folder(path) => (path.to_str().unwrap_or_default(), None),
    }
}

pub(super) fn canonical_url(url: &str) -> &str {
    url.trim_end_matches('/').trim_end_matches(".git")
}

impl From<RuntimeSource> for String {
    fn from(source: RuntimeSource) -> Self {
        match source {
            RuntimeSource::Version(requirement) => requirement.to_string(),
            RuntimeSource::Git { url, revision: None } => url,
            RuntimeSource::Git { url, revision: Some(revision) } => format!("{url}#{revision}"),
            RuntimeSource::Folder(folder) => folder.to_string_lossy().into_owned(),
        }
    }
}

impl RuntimeSource {
    /// The version of this library, from the registry.
    pub fn of_this_version() -> Self {
        Self::Version(VersionReq::parse(env!("CARGO_PKG_VERSION")).unwrap_or_default())
    }

    /// The same source for this process, if a file in `folder` names it.
    #[must_use]
    pub fn in_folder(self, folder: &Path) -> Self {
        match self {
            Self::Folder(path) => Self::Folder(folder.join(path)),
            other => other,
        }
    }

    /// The same source for a file in `folder`, if this process names it.
    pub fn relative_to(self, folder: &Path) -> Result<Self, String> {
        match self {
            Self::Folder(path) => relative(&path, folder).map(|path| Self::Folder(path.into())),
            other => Ok(other),
        }
    }

    /// The command that installs the CLI from this source when it runs in `folder`.
    pub fn install_command(&self, folder: &Path) -> Result<String, String> {
        let source = match self {
            Self::Version(requirement) => {
                format!("counterpart-cli --version {}", named_release(requirement))
            }
            Self::Git { url, revision: None } => format!("counterpart-cli --git {url}"),
            Self::Git { url, revision: Some(revision) } => {
                format!("counterpart-cli --git {url} --rev {revision}")
            }
            Self::Folder(path) => {
                format!("--path {}", shell_word(&relative(&path.with_file_name("cli"), folder)?))
            }
        };
        Ok(format!("cargo install --locked {source}"))
    }

    /// The dependency of a crate in `folder` that is generated from a language.
    pub fn dependency(self, folder: &Path, language: Language) -> Result<Runtime, String> {
        match self {
            Self::Version(requirement) => {
                Ok(Runtime::Version(requirement.to_string().trim_start_matches('^').to_owned()))
            }
            Self::Git { url, revision } => Ok(Runtime::Git { url, revision }),
            Self::Folder(path) => {
                relative(&runtime_folder(&path, language)?, folder).map(Runtime::Path)
            }
        }
    }
}

/// The release that a requirement such as `^0.1.2` names, or this release for a wider one.
pub(super) fn named_release(requirement: &VersionReq) -> String {
    Version::parse(requirement.to_string().trim_start_matches(['^', '=']))
        .map_or_else(|_| env!("CARGO_PKG_VERSION").to_owned(), |version| version.to_string())
}

/// The folder of `counterpart`, from which the generator finds `counterpart-grpc` or
/// `counterpart-kube` by adding their suffix. `path` can also be the folder of that crate, or a
/// symbolic link.
fn runtime_folder(path: &Path, language: Language) -> Result<PathBuf, String> {
    let suffix = match language {
        Language::Proto => "-grpc",
        Language::Crd => "-kube",
        _ => "",
    };
    let needed = format!("counterpart{suffix}");
    let leads_to_it = |folder: &PathBuf| {
        let sibling = || {
            folder.with_file_name(format!(
                "{}{suffix}",
                folder.file_name().unwrap_or_default().display()
            ))
        };
        is_runtime(folder) && (suffix.is_empty() || is_crate(&sibling(), &needed))
    };
    let real = path.canonicalize().unwrap_or_default();
    let without_suffix =
        real.to_str().and_then(|real| real.strip_suffix(suffix)).unwrap_or_default().into();
    [path.to_owned(), real, without_suffix].into_iter().find(leads_to_it).ok_or_else(|| {
        let next_to_it =
            if suffix.is_empty() { String::new() } else { format!(" with `{needed}` next to it") };
        format!("`{}` is not the `counterpart` crate's directory{next_to_it}", path.display())
    })
}

pub fn is_runtime(folder: &Path) -> bool {
    is_crate(folder, "counterpart")
}

/// Looks for the manifest of a crate in a folder.
fn is_crate(folder: &Path, wanted: &str) -> bool {
    let manifest = std::fs::read_to_string(folder.join("Cargo.toml")).ok();
    let manifest = manifest.and_then(|text| text.parse::<toml::Table>().ok()).unwrap_or_default();
    let name = manifest.get("package").and_then(|package| package.get("name"));
    name.and_then(toml::Value::as_str) == Some(wanted)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_is_a_version_a_repository_or_a_folder() {
        let own = env!("CARGO_PKG_VERSION");
        assert!(matches!(own.parse(), Ok(RuntimeSource::Version(_))));
        assert!("99".parse::<RuntimeSource>().unwrap_err().contains(own));
        let git = |revision: Option<&str>| RuntimeSource::Git {
            url: "https://git.example/counterpart".to_owned(),
            revision: revision.map(str::to_owned),
        };
        assert_eq!("https://git.example/counterpart".parse(), Ok(git(None)));
        assert_eq!("https://git.example/counterpart#3f2a".parse(), Ok(git(Some("3f2a"))));
        assert_eq!("../runtime".parse(), Ok(RuntimeSource::Folder("../runtime".into())));
    }
}
