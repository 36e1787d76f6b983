//! Warns of a runtime that may be older than the generator, and refuses a requirement that
//! excludes its version.

use std::path::Path;

use semver::{Version, VersionReq};

use super::lock_file::{Locked, locked_packages};
use super::source::{allows_own_version, named_release};
use super::workspace_pins::shortened;
use super::{RUNTIMES, RuntimeSource};
use crate::config::{Config, FILE, is_same_file, read_toml, resolve, shell_word};
use crate::{Build, Layout, Runtime};

pub(super) const OWN_VERSION: &str = env!("CARGO_PKG_VERSION");

/// The warning for a crate in `folder`, with its help in a second line. `generator` is the source
/// of the program that generates the crate.
pub fn runtime_warning(build: &Build, folder: &Path, generator: &RuntimeSource) -> Option<String> {
    let Layout::Crate(package) = &build.settings.layout else { return None };
    if build.settings.is_for_progenitor() {
        return None;
    }

    let headline = format!("`{}` uses a different runtime than the generator", folder.display());
    let locked = Locked::find(folder, &RUNTIMES.map(|(name, _)| name));
    let (found, pinned) = match &package.runtime {
        Runtime::Workspace => return None,
        Runtime::Version(requirement) => {
            // Cargo keeps a locked version for as long as the requirement allows it.
            let allowed: VersionReq = requirement.parse().ok()?;
            let version = locked.map(|locked| locked.version).filter(is_older)?;
            return allowed.matches(&version).then(|| {
                format!(
                    "{headline}: version {version} (from `Cargo.lock`)\n  help: run `cargo update`"
                )
            });
        }
        Runtime::Path(path) => {
            let path = shortened(&folder.join(path));
            let version = version_in(&path).filter(is_older)?;
            (format!("version {version} in `{}`", path.display()), RuntimeSource::Folder(path))
        }
        Runtime::Git { url, revision: Some(revision) } => {
            let locked =
                locked.filter(|locked| locked.is_from_git(&format!("{url}?rev={revision}")));
            if is_of_generator(revision, locked.as_ref(), generator) {
                return None;
            }
            let pinned = RuntimeSource::Git { url: url.clone(), revision: Some(revision.clone()) };
            (format!("revision `{revision}`"), pinned)
        }
        Runtime::Git { url, revision: None } => {
            let locked = locked.filter(|locked| locked.is_from_git(url))?;
            let commit = locked.commit()?;
            if is_of_generator(commit, Some(&locked), generator) {
                return None;
            }
            let found = format!("revision `{commit}` (from `Cargo.lock`)");
            let pinned = RuntimeSource::Git { url: url.clone(), revision: Some(commit.to_owned()) };
            (found, pinned)
        }
    };
    let help = remedies(folder, &pinned, generator);
    Some(format!(
        "{headline}: {found}; the crate may be missing fixes or fail to compile\n  help: {help}"
    ))
}

/// Fails if the `runtime` key selects a version requirement that excludes the generator's runtime.
pub fn check_requirement(build: &Build, options: &Config, folder: &Path) -> Result<(), String> {
    match &options.runtime {
        Some(RuntimeSource::Version(requirement))
            if names_version(build) && !allows_own_version(requirement) =>
        {
            Err(format!(
                "the code for `{}` needs runtime {OWN_VERSION}, but the crate requires \
                 `{requirement}`; nothing was written\n  \
                 help: set `runtime = \"{OWN_VERSION}\"` in `{}`",
                folder.display(),
                folder.join(FILE).display()
            ))
        }
        _ => Ok(()),
    }
}

/// Returns true if the crate of a build takes its runtime from the registry.
pub fn names_version(build: &Build) -> bool {
    let Layout::Crate(package) = &build.settings.layout else { return false };
    matches!(package.runtime, Runtime::Version(_)) && !build.settings.is_for_progenitor()
}

/// The source of this library, for the workspace around a folder.
pub(crate) fn source_of_this_library(folder: &Path) -> RuntimeSource {
    // An xtask may have its own workspace and lock file. Cargo names the package that it runs.
    let running = std::env::var_os("CARGO_MANIFEST_DIR");
    let find = |folder: &Path| Locked::find(folder, &[env!("CARGO_PKG_NAME")]);
    let locked = find(folder).or_else(|| find(running?.as_ref()));
    let of_git = locked.as_ref().and_then(|locked| {
        let url = locked.repository()?.split(['?', '#']).next()?.to_owned();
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
pub(super) fn regeneration_step(
    folder: &Path,
    source: &RuntimeSource,
    generator: &RuntimeSource,
) -> String {
    let command =
        format!("counterpart generate --output {}", shell_word(&folder.to_string_lossy()));
    let relative_to = |folder| source.clone().relative_to(folder).unwrap_or(source.clone());
    let wanted = relative_to(folder);

    match Config::read(folder).ok().flatten().and_then(|saved| saved.runtime) {
        None if !folder.join(FILE).exists() => {
            format!("pass `--runtime {}`", shell_word(&String::from(relative_to(Path::new(".")))))
        }
        // The crate follows the generator, also after the next upgrade.
        None if source == generator || is_source_of_generator(source, generator) => {
            format!("run `{command}`")
        }
        Some(saved) if saved == wanted => format!("run `{command}`"),
        // The next run would undo `--runtime`.
        _ => format!(
            "set `runtime = {}` in `{}` and run `{command}`",
            toml::Value::from(String::from(wanted)),
            folder.join(FILE).display()
        ),
    }
}

/// Returns true if `source` is known to hold the generator's own runtime.
pub fn is_source_of_generator(source: &RuntimeSource, generator: &RuntimeSource) -> bool {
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

/// The instruction that moves the crate in `folder` to the generator's runtime.
fn upgrade_step(folder: &Path, generator: &RuntimeSource) -> String {
    match generator {
        // A copy of the command knows only its version, which crates.io may not have.
        RuntimeSource::Version(_) => {
            let placeholder = RuntimeSource::Git { url: "URL#COMMIT".to_owned(), revision: None };
            let step = regeneration_step(folder, &placeholder, generator);
            format!("{step}, filling in the git URL and commit of version {OWN_VERSION}")
        }
        _ => regeneration_step(folder, generator, generator),
    }
}

/// Both ways to make the runtime and the generator match: move one, or move the other.
fn remedies(folder: &Path, pinned: &RuntimeSource, generator: &RuntimeSource) -> String {
    let step = upgrade_step(folder, generator);
    let mut help = format!("to move the crate to the generator's runtime, {step}");
    if let Ok(install) = pinned.install_command(Path::new(".")) {
        help += &format!("\n  help: to keep its runtime, run `{install}` and regenerate");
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
    let output = crate::config::git_command()
        .args(["rev-parse", "HEAD"])
        .current_dir(folder)
        .output()
        .ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// The version of the package in a directory, which can inherit it from its workspace.
fn version_in(folder: &Path) -> Option<Version> {
    let folder = resolve(folder).ok()?.canonicalize().ok()?;
    let manifest = read_toml(&folder.join("Cargo.toml"))?;
    if let Some(version) = manifest.get("package")?.get("version")?.as_str() {
        return version.parse().ok();
    }
    let mut above = folder.ancestors();
    let workspace =
        above.find_map(|above| read_toml(&above.join("Cargo.toml"))?.remove("workspace"))?;
    workspace.get("package")?.get("version")?.as_str()?.parse().ok()
}

fn is_older(version: &Version) -> bool {
    Version::parse(OWN_VERSION).is_ok_and(|own| *version < own)
}
