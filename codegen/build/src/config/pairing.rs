//! Warns of a runtime that may be older than the generator.
//!
//! Generated code calls what the runtime of the same commit has. With an earlier one, it lacks the
//! fixes since, or does not compile.

use std::path::Path;
use std::process::Command;

use semver::{Version, VersionReq};

use super::saved_crate::RUNTIMES;
use super::{Config, FILE, RuntimeSource};
use crate::{Build, Layout, Runtime};

const OWN_VERSION: &str = env!("CARGO_PKG_VERSION");

/// The warning for a crate in `folder`, with its help in a second line. `generator` is the source
/// of the program that generates the crate.
pub fn runtime_warning(build: &Build, folder: &Path, generator: &RuntimeSource) -> Option<String> {
    let Layout::Crate(package) = &build.layout else { return None };
    if build.is_for_progenitor() {
        return None;
    }

    let locked = Locked::find(folder, &RUNTIMES.map(|(name, _)| name));
    let (found, help) = match &package.runtime {
        Runtime::Workspace => return None,
        Runtime::Version(requirement) => {
            let version = locked.filter(|locked| locked.repository.is_none())?.version;
            // Otherwise cargo chooses a later version by itself.
            let stays = VersionReq::parse(requirement).ok()?.matches(&version);
            let found = format!("version {version}, which `Cargo.lock` names");
            (stays && is_older(&version)).then(|| (found, "run `cargo update`".to_owned()))?
        }
        Runtime::Path(path) => {
            let version = version_in(&folder.join(path)).filter(is_older)?;
            (format!("version {version} in `{path}`"), replacement(folder, generator))
        }
        Runtime::Git { revision: Some(revision), .. } => {
            let locked = locked.filter(|locked| locked.is_for(revision));
            if is_of_generator(revision, locked.as_ref(), generator) {
                return None;
            }
            (format!("the revision `{revision}`"), replacement(folder, generator))
        }
        Runtime::Git { revision: None, .. } => {
            let locked = locked?;
            let commit = locked.commit()?;
            if is_of_generator(commit, Some(&locked), generator) {
                return None;
            }
            let found = format!("the revision `{commit}`, which `Cargo.lock` names");
            (found, replacement(folder, generator))
        }
    };
    Some(format!(
        "the runtime of `{}` is not that of the generator, but {found}; the crate may lack fixes, \
         or fail to compile\n  help: {help}",
        folder.display()
    ))
}

/// Returns true if the crate of a build takes its runtime from the registry.
pub fn names_version(build: &Build) -> bool {
    let Layout::Crate(package) = &build.layout else { return false };
    matches!(package.runtime, Runtime::Version(_)) && !build.is_for_progenitor()
}

/// The source of this library, for the workspace around a folder.
pub(crate) fn source_of_this_library(folder: &Path) -> RuntimeSource {
    let locked = Locked::find(folder, &[env!("CARGO_PKG_NAME")]);
    let of_git = locked.as_ref().and_then(|locked| {
        let url = locked.repository.as_ref()?.split(['?', '#']).next()?.to_owned();
        Some(RuntimeSource::Git { url, revision: locked.commit().map(str::to_owned) })
    });
    let checkout = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("runtime");
    of_git.unwrap_or_else(|| {
        if super::is_runtime(&checkout) {
            RuntimeSource::Folder(checkout)
        } else {
            RuntimeSource::of_this_version()
        }
    })
}

/// What to write, so that the crate gets the runtime of the generator.
fn replacement(folder: &Path, generator: &RuntimeSource) -> String {
    let is_saved = Config::read(folder).ok().flatten().is_some_and(|saved| saved.runtime.is_some());
    let source = generator.clone().relative_to(folder).unwrap_or_else(|_| generator.clone());
    match source {
        RuntimeSource::Git { url, revision: Some(revision) } if !is_saved => format!(
            "write `git = \"{url}\", rev = \"{revision}\"` for it in `{}`",
            folder.join("Cargo.toml").display()
        ),
        // A copy of the command knows only its version, which crates.io may not have.
        RuntimeSource::Version(_) => format!(
            "name the source of version {OWN_VERSION} in `{}`, as `runtime = \"URL#COMMIT\"` or \
             `runtime = \"FOLDER\"`, and generate again",
            folder.join(FILE).display()
        ),
        source => format!(
            "write `runtime = {}` in `{}`, and generate again",
            toml::Value::from(String::from(source)),
            folder.join(FILE).display()
        ),
    }
}

/// `revision` can be a tag or an abbreviation, which only `Cargo.lock` resolves.
fn is_of_generator(revision: &str, locked: Option<&Locked>, generator: &RuntimeSource) -> bool {
    if revision.strip_prefix('v') == Some(OWN_VERSION) {
        return true;
    }
    let own = match generator {
        RuntimeSource::Git { revision, .. } => revision.clone(),
        RuntimeSource::Folder(folder) => checked_out_commit(folder),
        RuntimeSource::Version(_) => None,
    };
    match own {
        Some(own) => {
            let commit = locked.and_then(Locked::commit).unwrap_or(revision);
            own == revision || own.starts_with(commit) || commit.starts_with(&own)
        }
        None => locked.is_some_and(|locked| !is_older(&locked.version)),
    }
}

fn checked_out_commit(folder: &Path) -> Option<String> {
    let output =
        Command::new("git").args(["rev-parse", "HEAD"]).current_dir(folder).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

fn is_older(version: &Version) -> bool {
    Version::parse(OWN_VERSION).is_ok_and(|own| *version < own)
}

/// The version of the crate in a folder, which can inherit it from its workspace.
fn version_in(folder: &Path) -> Option<Version> {
    let folder = folder.canonicalize().ok()?;
    let mut manifests = folder.ancestors().filter_map(|above| table(&above.join("Cargo.toml")));
    manifests.find_map(|manifest| {
        let package = manifest.get("workspace").and_then(|workspace| workspace.get("package"));
        let package = package.or(manifest.get("package"))?;
        Version::parse(package.get("version")?.as_str()?).ok()
    })
}

fn table(file: &Path) -> Option<toml::Table> {
    std::fs::read_to_string(file).ok()?.parse().ok()
}

/// A package in `Cargo.lock`.
struct Locked {
    version: Version,
    /// `https://git.example/counterpart?rev=v0.1.3#3f2a…`
    repository: Option<String>,
}

impl Locked {
    /// The oldest package with one of these names, in the nearest lock file.
    fn find(folder: &Path, names: &[&str]) -> Option<Self> {
        let folder = std::path::absolute(folder).ok()?;
        let lock = folder.ancestors().find_map(|above| table(&above.join("Cargo.lock")))?;
        let packages = lock.get("package")?.as_array()?.iter().filter_map(|package| {
            let text = |key: &str| package.get(key)?.as_str();
            text("name").filter(|name| names.contains(name))?;
            let repository = text("source").and_then(|source| source.strip_prefix("git+"));
            let version = Version::parse(text("version")?).ok()?;
            Some(Self { version, repository: repository.map(str::to_owned) })
        });
        packages.min_by(|one, other| one.version.cmp(&other.version))
    }

    fn commit(&self) -> Option<&str> {
        Some(self.repository.as_ref()?.rsplit_once('#')?.1)
    }

    /// Returns false if the manifest has changed since cargo wrote the lock file.
    fn is_for(&self, revision: &str) -> bool {
        self.repository.as_ref().is_some_and(|source| source.contains(&format!("?rev={revision}#")))
    }
}
