//! Warns of a runtime that may be older than the generator.
//!
//! Generated code calls what the runtime of the same commit has. With an earlier one, it lacks the
//! fixes since, or does not compile.

use std::path::Path;
use std::process::Command;

use semver::{Version, VersionReq};

use super::path::is_same_file;
use super::runtime::named_release;
use super::saved_crate::RUNTIMES;
use super::{Config, FILE, RuntimeSource, shell_word};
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
            let pinned = RuntimeSource::Folder(folder.join(path));
            (format!("version {version} in `{path}`"), remedies(folder, &pinned, generator))
        }
        Runtime::Git { url, revision: Some(revision) } => {
            let locked = locked.filter(|locked| locked.is_for(revision));
            if is_of_generator(revision, locked.as_ref(), generator) {
                return None;
            }
            let pinned = RuntimeSource::Git { url: url.clone(), revision: Some(revision.clone()) };
            (format!("the revision `{revision}`"), remedies(folder, &pinned, generator))
        }
        Runtime::Git { url, revision: None } => {
            let locked = locked?;
            let commit = locked.commit()?;
            if is_of_generator(commit, Some(&locked), generator) {
                return None;
            }
            let found = format!("the revision `{commit}`, which `Cargo.lock` names");
            let pinned = RuntimeSource::Git { url: url.clone(), revision: Some(commit.to_owned()) };
            (found, remedies(folder, &pinned, generator))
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

/// The instruction that moves the generated crate in `folder` to a runtime source.
pub(super) fn regeneration_step(folder: &Path, source: &RuntimeSource) -> String {
    let command =
        format!("counterpart generate --output {}", shell_word(&folder.to_string_lossy()));
    let relative_to = |folder| source.clone().relative_to(folder).unwrap_or(source.clone());
    let wanted = relative_to(folder);

    match Config::read(folder).ok().flatten().and_then(|saved| saved.runtime) {
        None => {
            let argument = shell_word(&String::from(relative_to(Path::new("."))));
            format!("run `{command} --runtime {argument}`")
        }
        Some(saved) if saved == wanted => format!("run `{command}`"),
        // The next run would undo the flag.
        Some(_) => format!(
            "write `runtime = {}` in `{}`, and run `{command}`",
            toml::Value::from(String::from(wanted)),
            folder.join(FILE).display()
        ),
    }
}

/// Returns true if `source` is known to hold the generator's own runtime.
pub(super) fn is_source_of_generator(source: &RuntimeSource, generator: &RuntimeSource) -> bool {
    match source {
        RuntimeSource::Version(requirement) => named_release(requirement) == OWN_VERSION,
        RuntimeSource::Git { revision, .. } => {
            revision.as_ref().is_some_and(|revision| is_of_generator(revision, None, generator))
        }
        RuntimeSource::Folder(path) => {
            matches!(generator, RuntimeSource::Folder(own) if is_same_file(own, path))
        }
    }
}

/// Returns true if `Cargo.lock` shows that Cargo has found the package `name` in a registry.
pub(super) fn is_locked_to_registry(folder: &Path, name: &str) -> bool {
    // Only registry packages have a checksum.
    locked_packages(folder).into_iter().flatten().any(|package| {
        package.get("name") == Some(&name.into()) && package.get("checksum").is_some()
    })
}

/// Both ways to make the runtime and the generator match: move one, or move the other.
fn remedies(folder: &Path, pinned: &RuntimeSource, generator: &RuntimeSource) -> String {
    let step = match generator {
        // A copy of the command knows only its version, which crates.io may not have.
        RuntimeSource::Version(_) => {
            let placeholder = RuntimeSource::Git { url: "URL#COMMIT".to_owned(), revision: None };
            let step = regeneration_step(folder, &placeholder);
            format!("{step}, filling in the git URL and commit of version {OWN_VERSION}")
        }
        _ => regeneration_step(folder, generator),
    };
    let mut help = format!("to move the crate to the generator's runtime, {step}");
    if let Ok(install) = pinned.install_command(Path::new(".")) {
        help += &format!("\n  help: to keep its runtime, run `{install}`, and regenerate");
    }
    help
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

pub(super) fn table(file: &Path) -> Option<toml::Table> {
    std::fs::read_to_string(file).ok()?.parse().ok()
}

/// The packages in the nearest `Cargo.lock`.
fn locked_packages(folder: &Path) -> Option<Vec<toml::Value>> {
    let folder = std::path::absolute(folder).ok()?;
    let lock = folder.ancestors().find_map(|above| table(&above.join("Cargo.lock")))?;
    lock.get("package")?.as_array().cloned()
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
        let packages = locked_packages(folder)?.into_iter().filter_map(|package| {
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
