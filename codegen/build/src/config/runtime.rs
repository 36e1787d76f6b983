//! The dependency of generated crates on the crate `counterpart`, and its default.

use std::path::{Path, PathBuf};
use std::str::FromStr;

use counterpart_build::{Language, Runtime};
use semver::{Version, VersionReq};
use serde::{Deserialize, Serialize};

use crate::path::relative;

/// Source of the dependency `counterpart` in a generated crate: the value of `--runtime`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub(crate) enum RuntimeSource {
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
        if let Some((url, revision)) = git_repository(text) {
            return Ok(Self::Git { url: url.to_owned(), revision: revision.map(str::to_owned) });
        }
        let Ok(requirement) = VersionReq::parse(text) else { return Ok(Self::Folder(text.into())) };
        let own = Version::parse(env!("CARGO_PKG_VERSION")).map_err(|error| error.to_string())?;
        if requirement.matches(&own) {
            Ok(Self::Version(requirement))
        } else {
            Err(format!("generated code needs the version of this command, {own}, which `{text}` does not allow"))
        }
    }
}

/// The URL and the revision of `https://…` or `https://…#REVISION`.
pub(crate) fn git_repository(text: &str) -> Option<(&str, Option<&str>)> {
    let parts = text.split_once('#').map_or((text, None), |(url, revision)| (url, Some(revision)));
    (text.contains("://") || text.starts_with("git@")).then_some(parts)
}

impl TryFrom<String> for RuntimeSource {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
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
    /// The source that this command was installed from, so that a generated crate and the command fit.
    pub(crate) fn of_this_command() -> Self {
        let program = std::env::current_exe().unwrap_or_default();
        Self::of_checkout(&program).or_else(|| Self::of_installation(&program)).unwrap_or_else(|| {
            Self::Version(VersionReq::parse(env!("CARGO_PKG_VERSION")).expect("cargo checks the version of a package"))
        })
    }

    /// For a program in the `target` folder of a checkout.
    fn of_checkout(program: &Path) -> Option<Self> {
        program
            .ancestors()
            .map(|folder| folder.join("codegen/runtime"))
            .find(|folder| is_runtime(folder))
            .map(Self::Folder)
    }

    /// For a program that `cargo install` put into a `bin` folder. Cargo records the source of each one next to it.
    fn of_installation(program: &Path) -> Option<Self> {
        let records = std::fs::read_to_string(program.parent()?.parent()?.join(".crates.toml")).ok()?;
        Self::of_records(&records)
    }

    /// Finds `"counterpart-cli 0.1.0 (path+file:///home/me/counterpart/codegen/cli)" = ["counterpart"]`. A version from a
    /// registry is `None`.
    fn of_records(records: &str) -> Option<Self> {
        let records: toml::Table = records.parse().ok()?;
        let package = format!("{} {} (", env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));
        let mut sources = records.get("v1")?.as_table()?.keys().filter_map(|key| key.strip_prefix(&package));
        let (kind, location) = sources.next()?.trim_end_matches(')').split_once('+')?;
        match kind {
            "path" => {
                let folder = Path::new(location.strip_prefix("file://")?).parent()?.join("runtime");
                is_runtime(&folder).then_some(Self::Folder(folder))
            }
            "git" => {
                let (url, revision) = location.split_once('#')?;
                let url = url.split_once('?').map_or(url, |(url, _)| url);
                Some(Self::Git { url: url.to_owned(), revision: Some(revision.to_owned()) })
            }
            _ => None,
        }
    }

    /// The same source for this process, if a file in `folder` names it.
    pub(crate) fn in_folder(self, folder: &Path) -> Self {
        match self {
            Self::Folder(path) => Self::Folder(folder.join(path)),
            other => other,
        }
    }

    /// The same source for a file in `folder`, if this process names it.
    pub(crate) fn relative_to(self, folder: &Path) -> Result<Self, String> {
        match self {
            Self::Folder(path) => relative(&path, folder).map(|path| Self::Folder(path.into())),
            other => Ok(other),
        }
    }

    /// The shell command that installs `counterpart` from the same source, for a file in `folder`.
    pub(crate) fn installation(&self, folder: &Path) -> Result<String, String> {
        let source = match self {
            Self::Version(requirement) => format!("counterpart-cli --version '{requirement}'"),
            Self::Git { url, revision: None } => format!("counterpart-cli --git {url}"),
            Self::Git { url, revision: Some(revision) } => format!("counterpart-cli --git {url} --rev {revision}"),
            Self::Folder(path) => format!("--path {}", relative(&path.with_file_name("cli"), folder)?),
        };
        Ok(format!("cargo install --locked {source}"))
    }

    /// Replaces each `folder = "codegen/cli"` in the manifest of a crate in `folder` with the source of that crate of this
    /// repository: `path = "…"`, `version = "…"` or `git = "…"`.
    pub(crate) fn fill_in(&self, manifest: &str, folder: &Path) -> Result<String, String> {
        let mut parts = manifest.split("folder = \"");
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (path, rest) = part.split_once('"').unwrap_or((part, ""));
            let source = match self {
                Self::Version(requirement) => {
                    format!("version = \"{}\"", requirement.to_string().trim_start_matches('^'))
                }
                Self::Git { url, revision: None } => format!("git = \"{url}\""),
                Self::Git { url, revision: Some(revision) } => format!("git = \"{url}\", rev = \"{revision}\""),
                Self::Folder(runtime) => format!("path = \"{}\"", relative(&runtime.join("../..").join(path), folder)?),
            };
            filled = filled + &source + rest;
        }
        Ok(filled)
    }

    /// The dependency of a crate in `folder` that is generated from a language.
    pub(crate) fn dependency(self, folder: &Path, language: Language) -> Result<Runtime, String> {
        match self {
            Self::Version(requirement) => {
                Ok(Runtime::Version(requirement.to_string().trim_start_matches('^').to_owned()))
            }
            Self::Git { url, revision } => Ok(Runtime::Git { url, revision }),
            Self::Folder(path) => relative(&runtime_folder(&path, language)?, folder).map(Runtime::Path),
        }
    }
}

/// The folder of `counterpart`, from which the generator finds `counterpart-grpc` or `counterpart-kube` by adding their
/// suffix. `path` can also be the folder of that crate, or a symbolic link.
fn runtime_folder(path: &Path, language: Language) -> Result<PathBuf, String> {
    let suffix = match language {
        Language::Proto => "-grpc",
        Language::Crd => "-kube",
        _ => "",
    };
    let needed = format!("counterpart{suffix}");
    let leads_to_it = |folder: &PathBuf| {
        let sibling = || folder.with_file_name(format!("{}{suffix}", folder.file_name().unwrap_or_default().display()));
        is_runtime(folder) && (suffix.is_empty() || is_crate(&sibling(), &needed))
    };
    let real = path.canonicalize().unwrap_or_default();
    let without_suffix = real.to_str().and_then(|real| real.strip_suffix(suffix)).unwrap_or_default().into();
    [path.to_owned(), real, without_suffix].into_iter().find(leads_to_it).ok_or_else(|| {
        let next_to_it = if suffix.is_empty() { String::new() } else { format!(" with `{needed}` next to it") };
        format!("`{}` is not the folder of the crate `counterpart`{next_to_it}", path.display())
    })
}

fn is_runtime(folder: &Path) -> bool {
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

    #[test]
    fn the_command_is_installed_from_the_same_source() {
        let check = |source: &str, command: &str| {
            let source: RuntimeSource = source.parse().unwrap();
            assert_eq!(source.installation(Path::new("service")).unwrap(), format!("cargo install --locked {command}"));
        };
        check(env!("CARGO_PKG_VERSION"), concat!("counterpart-cli --version '^", env!("CARGO_PKG_VERSION"), "'"));
        let git = "https://git.example/counterpart";
        check(git, &format!("counterpart-cli --git {git}"));
        check(&format!("{git}#3f2a"), &format!("counterpart-cli --git {git} --rev 3f2a"));
        check("codegen/runtime", "--path ../codegen/cli");
    }

    #[test]
    fn crates_of_a_manifest_have_the_same_source() {
        let check = |source: &str, expected: &str| {
            let source: RuntimeSource = source.parse().unwrap();
            let manifest = "[dependencies]\na = { folder = \"server/a\", optional = true }\nb = \"1\"\n";
            let expected = format!("[dependencies]\na = {{ {expected}, optional = true }}\nb = \"1\"\n");
            assert_eq!(source.fill_in(manifest, Path::new("project")), Ok(expected));
        };
        let version = env!("CARGO_PKG_VERSION");
        check(version, &format!("version = \"{version}\""));
        check("https://git.example/a", "git = \"https://git.example/a\"");
        check("https://git.example/a#3f2a", "git = \"https://git.example/a\", rev = \"3f2a\"");
        check("codegen/runtime", "path = \"../server/a\"");
    }

    #[test]
    fn the_default_is_the_source_of_the_installation() {
        let records = |source: &str| {
            let package = format!("{} {}", env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));
            format!(
                "[v1]\n\"ripgrep 14.1.1 (registry+https://x)\" = [\"rg\"]\n\"{package} ({source})\" = [\"counterpart\"]\n"
            )
        };
        let found = |source: &str| RuntimeSource::of_records(&records(source)).map(String::from);
        assert_eq!(found("registry+https://github.com/rust-lang/crates.io-index"), None);
        let git = found("git+https://git.example/counterpart?branch=main#3f2a");
        assert_eq!(git.as_deref(), Some("https://git.example/counterpart#3f2a"));
        let own = env!("CARGO_MANIFEST_DIR");
        let runtime = Path::new(own).with_file_name("runtime").display().to_string();
        assert_eq!(found(&format!("path+file://{own}")), Some(runtime));
        assert_eq!(found("path+file:///no/longer/there/codegen/cli"), None);
    }
}
