//! The cargo project around a folder.
//!
//! Cargo is not asked, because it fails as long as a member is missing, and may use the network.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_build::config::{self, Owner, SavedCrate, Side, Workspace, is_boundary};
use glob::{MatchOptions, Pattern};
use itertools::Itertools;

use crate::arguments::Format;
use crate::diagnostics;
use crate::exit_status::ExitStatus;

/// The project's generated crates, unless the current folder is one of them.
pub(crate) fn generated_crates() -> Option<Vec<SavedCrate>> {
    if Path::new(config::FILE).exists() {
        return None;
    }
    let crates = config::saved_crates(Path::new(".")).ok()?;
    (!crates.is_empty()).then_some(crates)
}

/// The crate in a folder, if it has a `counterpart.toml`. A mistake in that is reported in `format`.
pub(crate) fn owner_in(folder: &Path, format: Format) -> Result<Option<Owner>, String> {
    Owner::read(folder).map_err(|error| diagnostics::unreadable(error, format, &str::to_owned))
}

/// The crate in the current folder, or else the crates of the project's only contract.
pub(crate) fn owners_of_contract(format: Format) -> Result<Vec<Owner>, String> {
    let owners = owners_of_contracts(format)?;
    require_one_contract(&owners)?;
    Ok(owners)
}

/// The crate in the current folder, or else the crates of all the project's contracts.
pub(crate) fn owners_of_contracts(format: Format) -> Result<Vec<Owner>, String> {
    let Some(crates) = generated_crates() else {
        return Ok(Vec::from_iter(owner_in(Path::new(""), format)?));
    };
    let mut owners = Vec::new();
    for saved in &crates {
        owners.extend(owner_in(&saved.folder, format)?);
    }
    // A file of shared schemas has no operations.
    owners.retain(|owner| crates.len() == 1 || owner.options.only != Some(Side::Types));
    owners.retain(|owner| !owner.documents().is_empty());
    Ok(owners)
}

/// Fails if the crates are generated from different documents.
pub(crate) fn require_one_contract(owners: &[Owner]) -> Result<(), String> {
    let contracts: BTreeSet<Vec<PathBuf>> = owners.iter().map(Owner::documents).collect();
    if contracts.len() > 1 {
        return Err(several_documents(contracts.iter().flatten()));
    }
    Ok(())
}

/// The error for a command that takes only one of these documents.
pub(crate) fn several_documents<'p>(documents: impl Iterator<Item = &'p PathBuf>) -> String {
    let names = documents.map(|path| path.to_string_lossy()).join("`, `");
    format!("the project has multiple documents; specify one of `{names}`")
}

/// Goes on after a broken crate, so that one run reports the problems of all.
pub(crate) fn for_each_crate(
    crates: &[SavedCrate],
    activity: &str,
    mut run: impl FnMut(&SavedCrate) -> Result<ExitStatus, String>,
) -> Result<ExitStatus, String> {
    let mut failed = Vec::new();
    let mut has_wrong_usage = false;
    for saved in crates {
        let shown = format!("`{}`", saved.folder.display());
        eprintln!("{activity} {shown}");
        match run(saved) {
            Ok(ExitStatus::Success) => {}
            Ok(ExitStatus::Failure) => failed.push(shown),
            Err(message) => {
                eprintln!("error: {message}");
                failed.push(shown);
                has_wrong_usage = true;
            }
        }
    }
    if failed.is_empty() {
        return Ok(ExitStatus::Success);
    }
    let summary =
        format!("{} of {} crates failed: {}", failed.len(), crates.len(), failed.join(", "));
    if has_wrong_usage {
        return Err(summary);
    }
    eprintln!("error: {summary}");
    Ok(ExitStatus::Failure)
}

/// The nearest folder at or above this one that has a `Cargo.toml`. The search does not leave a
/// repository or build output.
pub(crate) fn nearest_manifest(folder: &Path) -> Option<PathBuf> {
    for above in normalized(folder).ancestors() {
        if exists(&above.join("Cargo.toml")) {
            return Some(above.to_owned());
        }
        if is_boundary(above) {
            break;
        }
    }
    None
}

/// What others get together with a folder: its git repository, else the workspace that lists it,
/// else only itself.
pub(crate) fn shared_root(folder: &Path) -> PathBuf {
    if let Some(repository) = repository_around(folder) {
        return repository;
    }

    let folder = folder.canonicalize().unwrap_or_default();
    if is_member_of_workspace(&folder)
        && let Ok(workspace) = Workspace::around(&folder)
    {
        return workspace.root;
    }
    folder
}

/// The real path of the git repository that contains a path. Build output isn't part of one.
pub(crate) fn repository_around(path: &Path) -> Option<PathBuf> {
    let path = path.canonicalize().ok()?;
    let boundary = path.ancestors().find(|above| is_boundary(above))?;
    exists(&boundary.join(".git")).then(|| boundary.to_owned())
}

/// Also true for a symbolic link without a target.
pub(crate) fn exists(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}

/// Reads the `Cargo.toml` in a directory. Like Cargo, it only accepts UTF-8.
pub(crate) fn read_manifest(folder: &Path) -> Option<toml::Table> {
    std::fs::read_to_string(folder.join("Cargo.toml")).ok()?.parse().ok()
}

/// The entries of all tables of dependencies in a manifest, also those for a platform.
pub(crate) fn dependencies(
    manifest: &toml::Table,
) -> impl Iterator<Item = (&String, &toml::Value)> {
    let platforms = manifest.get("target").and_then(toml::Value::as_table).into_iter().flatten();
    let owners = platforms.filter_map(|(_, platform)| platform.as_table()).chain([manifest]);
    let kinds = ["dependencies", "dev-dependencies", "build-dependencies"];
    let tables = owners.flat_map(move |owner| kinds.map(|kind| owner.get(kind)?.as_table()));
    tables.flatten().flatten()
}

/// The dependencies of a manifest's package, and those in its `[workspace.dependencies]`.
pub(crate) fn own_and_shared_dependencies(
    manifest: &toml::Table,
) -> impl Iterator<Item = (&String, &toml::Value)> {
    let shared = manifest.get("workspace").and_then(toml::Value::as_table);
    shared.into_iter().chain([manifest]).flat_map(dependencies)
}

/// The name of a package in Rust code.
pub(crate) fn library_name(package: &str) -> String {
    package.replace('-', "_")
}

/// Returns true if code can refer to a package of this name, and cargo accepts it.
pub(crate) fn is_usable_name(package: &str) -> bool {
    /// Names that cargo or the compiler would confuse with another crate or folder. `gen` is a
    /// keyword since edition 2024.
    const RESERVED: &[&str] = &[
        "alloc",
        "build",
        "core",
        "counterpart",
        "deps",
        "examples",
        "gen",
        "incremental",
        "proc_macro",
        "std",
        "test",
    ];

    let library = library_name(package);
    let is_plain = library.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_');
    is_plain
        && !package.starts_with('-')
        && syn::parse_str::<syn::Ident>(&library).is_ok()
        && !RESERVED.contains(&library.as_str())
}

/// Returns true if a workspace around the folder lists it. A workspace of its own would then break
/// that one.
pub(crate) fn is_member_of_workspace(folder: &Path) -> bool {
    workspace_of_member(folder).is_some()
}

/// The root of the nearest workspace that lists the folder, which need not exist.
pub(crate) fn workspace_of_member(folder: &Path) -> Option<PathBuf> {
    let folder = normalized(folder);
    let root = folder.ancestors().skip(1).find(|root| {
        let manifest = read_manifest(root).unwrap_or_default();
        let listed = |key: &str| {
            let list =
                manifest.get("workspace").and_then(|workspace| workspace.get(key)?.as_array());
            list.into_iter().flatten().filter_map(toml::Value::as_str)
        };
        // A member can be `./a`, `../a` or absolute, and the root's own path is no pattern.
        let escaped = PathBuf::from(Pattern::escape(&root.to_string_lossy()));
        let options = MatchOptions { require_literal_separator: true, ..MatchOptions::new() };
        let is_match = |member: &str| {
            Pattern::new(&normalized(&escaped.join(member)).to_string_lossy())
                .is_ok_and(|pattern| pattern.matches_path_with(&folder, options))
        };
        // For Cargo, a member that's spelled out overrides `exclude`, and a pattern doesn't.
        let is_below =
            |key| listed(key).any(|path| folder.starts_with(normalized(&root.join(path))));
        listed("members").any(is_match) && (is_below("members") || !is_below("exclude"))
    });
    root.map(Path::to_owned)
}

/// The absolute path without `..`. The folder need not exist.
pub(crate) fn normalized(path: &Path) -> PathBuf {
    counterpart_document::load::normalize(&std::path::absolute(path).unwrap_or_default())
}
