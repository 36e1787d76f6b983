//! Finds out whether Cargo will build a generated crate with a runtime from an earlier release.
//!
//! This only reads files. Running Cargo would need the network, and fails as long as a generated
//! manifest names a feature that the runtime doesn't have.

use std::path::{Path, PathBuf};

use semver::{Version, VersionReq};
use toml::Value;

use super::lock_file::Locked;
use super::source::{canonical_url, cargo_source, named_release};
use super::version_warnings::{OWN_VERSION, is_older};
use super::workspace_pins::{VersionCaps, dependency_source, shortened};
use super::{RUNTIMES, RuntimeSource};
use crate::config::{read_toml, resolve, root_around};
use crate::{Build, Language, Layout, Runtime};

/// Each release's commit, and the version in its manifest.
const RELEASED_COMMITS: &[(&str, &str)] = &[
    ("58d03e5f11fa91b7158f396c496226549bf09f31", "0.1.0"),
    ("f3c8d9336b6200aaedcb7826574cb2d795a3e3e5", "0.1.0"),
    ("50d1d47167de6a3c4ec2bb5e5569dc809abf3c8c", "0.1.0"),
    ("29a69570fb7ef4cf10ddf9db286dcae808002b1f", "0.1.3"),
    ("6d36906d9126864d77b802957c6849d1544b1373", "0.1.4"),
    ("b3994ddc6fb43bc4a142a73f2bbf54fef9fa7374", "0.1.5"),
    ("73bfd134fac742397f980916ad766da9c6f776cd", "0.1.6"),
    ("38fd86464696505ec4e9189bc1da358ef55c3408", "0.1.7"),
    ("7e8d2eb9a6f49633944c1987de0863d5991e9c25", "0.1.8"),
    ("c0f3959743dcbe72f3f6986a1a29b98e0e2cba53", "0.1.9"),
    ("5ef1a01e7d4a607384fc47c87bf151db79abdd3f", "0.1.10"),
    ("4973a093f2ac8dbf8f74c3dea9acbba5a17dce7e", "0.1.11"),
    ("769c0acfbc88913100da13a3417cb86bed5356ab", "0.1.12"),
    ("29296e9e736ebd5a0f46ffb90152c78ebf313241", "0.2.0"),
];

/// A runtime that is known to be older than the generator.
#[derive(Debug, Clone)]
pub(super) struct OlderRuntime {
    pub(super) version: Version,
    /// The source in the generated manifest.
    pub(super) source: RuntimeSource,
    /// An edit outside the generated crate, without which moving its pin wouldn't help.
    pub(super) first_step: Option<String>,
}

/// Returns true if the workspace may stop resolving once the crate in `folder` requires the
/// generator's version from the registry.
pub(crate) fn is_held_back(folder: &Path, language: Language, caps: &VersionCaps) -> bool {
    let packages = runtime_packages(language);
    match Patch::find(folder, &RuntimeSource::of_this_version(), packages) {
        Some(patch) => version_at(&patch.source, folder, packages).as_ref().is_none_or(is_older),
        None => caps.find(folder, packages).is_some(),
    }
}

impl OlderRuntime {
    pub(super) fn find(build: &Build, folder: &Path, caps: &VersionCaps) -> Option<Self> {
        let Layout::Crate(package) = &build.settings.layout else { return None };
        let source = match &package.runtime {
            _ if build.settings.is_for_progenitor() => return None,
            Runtime::Workspace => return None,
            Runtime::Version(requirement) if requirement == OWN_VERSION => return None,
            Runtime::Version(requirement) => RuntimeSource::Version(requirement.parse().ok()?),
            Runtime::Path(path) => RuntimeSource::Folder(shortened(&folder.join(path))),
            Runtime::Git { url, revision } => {
                RuntimeSource::Git { url: url.clone(), revision: revision.clone() }
            }
        };

        Self::in_source(source, build.language().ok()?, folder, caps)
    }

    pub(super) fn in_source(
        source: RuntimeSource,
        language: Language,
        folder: &Path,
        caps: &VersionCaps,
    ) -> Option<Self> {
        let packages = runtime_packages(language);
        let (version, first_step) = resolved_version(&source, folder, packages, caps)?;
        is_older(&version).then_some(Self { version, source, first_step })
    }
}

/// The version that Cargo selects for a dependency on `source`, and its
/// [first step](OlderRuntime::first_step).
fn resolved_version(
    source: &RuntimeSource,
    folder: &Path,
    packages: &[&str],
    caps: &VersionCaps,
) -> Option<(Version, Option<String>)> {
    let requirement = match source {
        RuntimeSource::Version(requirement) => Some(requirement),
        _ => None,
    };
    if let Some(patch) = Patch::find(folder, source, packages) {
        let version = version_at(&patch.source, folder, packages)?;
        // Cargo ignores a patch that doesn't satisfy the requirement.
        if requirement.is_none_or(|requirement| requirement.matches(&version)) {
            let file = patch.file.display();
            let step = format!("update or remove the runtime's `[patch]` entries in `{file}`");
            return Some((version, Some(step)));
        }
    }

    let version = version_at(source, folder, packages);
    let Some((cap, file)) = requirement.and_then(|_| caps.find(folder, packages)) else {
        return Some((version?, None));
    };
    let version = version.or_else(|| named_release(cap).parse().ok())?;
    Some((version, Some(format!("raise the requirement `{cap}` in `{file}` to {OWN_VERSION}"))))
}

/// The version of the runtime in `source`, for the crate in `folder`.
///
/// `Cargo.lock` still lists the previous source after a pin has moved, so only an entry for this
/// very source counts.
fn version_at(source: &RuntimeSource, folder: &Path, packages: &[&str]) -> Option<Version> {
    match source {
        RuntimeSource::Folder(path) => version_in(path),
        RuntimeSource::Version(requirement) => registry_version(requirement, folder, packages),
        RuntimeSource::Git { url, revision } => {
            let location = match revision {
                Some(revision) => format!("{url}?rev={revision}"),
                None => url.clone(),
            };
            // The runtimes in one commit share their version.
            let mut locked = Locked::all(folder, &RUNTIMES.map(|(name, _)| name)).into_iter();
            if let Some(locked) = locked.find(|locked| locked.is_from_git(&location)) {
                return Some(locked.version);
            }
            let tagged = location.rsplit_once("=v").and_then(|(_, tag)| tag.parse().ok());
            let released = tagged.or_else(|| released_version(revision.as_ref()?));
            // Without a revision, Cargo takes the newest commit, whatever `version` says.
            released.or_else(|| revision.as_ref().and(version_beside(source, folder, packages)))
        }
    }
}

/// The version of the release whose commit is `revision`, which may be abbreviated.
fn released_version(revision: &str) -> Option<Version> {
    // git's default abbreviation. A shorter revision is more likely to be a branch or a tag.
    const SHORTEST: usize = 7;
    let prefix = Some(revision.to_ascii_lowercase()).filter(|prefix| prefix.len() >= SHORTEST)?;
    let (_, version) = RELEASED_COMMITS.iter().find(|(commit, _)| commit.starts_with(&prefix))?;
    version.parse().ok()
}

/// The `version` next to `source` in the current manifest, which publishable crates have.
fn version_beside(source: &RuntimeSource, folder: &Path, packages: &[&str]) -> Option<Version> {
    let dependencies = read_toml(&folder.join("Cargo.toml"))?.remove("dependencies")?;
    let mut entries = packages.iter().filter_map(|package| dependencies.get(*package));
    let entry = entries.find(|entry| dependency_source(entry).as_ref() == Some(source))?;
    entry.get("version")?.as_str()?.parse().ok()
}

fn registry_version(requirement: &VersionReq, folder: &Path, packages: &[&str]) -> Option<Version> {
    let locked = Locked::all(folder, packages).into_iter().filter(Locked::is_from_registry);
    locked.map(|locked| locked.version).find(|version| requirement.matches(version))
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

/// The runtime packages that code generated from a language depends on.
fn runtime_packages(language: Language) -> &'static [&'static str] {
    match language {
        Language::OpenApi => &["counterpart"],
        Language::Proto => &["counterpart-grpc"],
        Language::Crd => &["counterpart-kube", "counterpart-kube-any-version"],
    }
}

/// An entry in a `[patch]` table.
struct Patch {
    file: PathBuf,
    source: RuntimeSource,
}

impl Patch {
    /// Finds the patch that overrides one of `packages` in `source`. As in Cargo, configuration
    /// files take precedence over the workspace's manifest.
    fn find(folder: &Path, source: &RuntimeSource, packages: &[&str]) -> Option<Self> {
        let root = root_around(folder)?;
        let configs = root.ancestors().map(|base| (base, ".cargo/config.toml"));
        configs.chain([(root.as_path(), "Cargo.toml")]).find_map(|(base, name)| {
            let file = base.join(name);
            let patches = read_toml(&file)?.remove("patch")?;
            let entry = patch_entry(&patches, source, packages)?;
            Some(Self { file: shortened(&file), source: dependency_source(entry)?.in_folder(base) })
        })
    }
}

fn patch_entry<'p>(
    patches: &'p Value,
    source: &RuntimeSource,
    packages: &[&str],
) -> Option<&'p Value> {
    let mut tables = patches.as_table()?.iter();
    let (_, entries) = tables.find(|(url, _)| canonical_url(url) == cargo_source(source).0)?;
    entries.as_table()?.iter().find_map(|(key, entry)| {
        let package = entry.get("package").and_then(Value::as_str).unwrap_or(key);
        packages.contains(&package).then_some(entry)
    })
}
