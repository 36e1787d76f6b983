//! Published versions of a document, and the folder that keeps them.
//!
//! The versions of `openapi.yaml` are files next to it: `published/1.0.0.yaml`,
//! `published/1.1.0.yaml`. A document of any other name has a folder of its own,
//! `published/petstore/1.0.0.yaml`, so that several documents can share a folder. A version of
//! several files is a folder that keeps their relative paths: `published/1.0.0/openapi.yaml` and
//! `published/1.0.0/schemas/pet.yaml`. If the root isn't at the top of that folder, its path
//! contains names that a checkout can change, so [`ROOT_FILE`] records it.
//!
//! Protos and CustomResourceDefinitions follow the same rule, for a file or a folder, and each
//! version is a [`Snapshot`](super::snapshot::Snapshot).

use std::path::{Component, Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_document::load::normalize;
use counterpart_model::Contract;

use super::snapshot;
use crate::project::{self, is_project_document};
use crate::settings::Settings;

/// The file in a version's folder that has the relative path of its root document.
pub(super) const ROOT_FILE: &str = "published-root.txt";

/// Returns the root document path for each published version, oldest first.
pub fn published_versions(document: &Path) -> Vec<PathBuf> {
    let versions = entries(&published_folder(document)).into_iter();
    versions
        .filter_map(
            |entry| if entry.is_dir() { root_document(&entry, document) } else { Some(entry) },
        )
        .collect()
}

/// Warns about each folder that looks like a version of a build's document, but has no root.
pub(crate) fn ignored_snapshots(settings: &Settings, contract: &Contract) -> Diagnostics {
    let document = settings.first_input();
    let mut warnings = Diagnostics::default();
    if settings.published.as_ref().is_some_and(|given| *given != published_versions(document)) {
        return warnings;
    }

    for version in entries(&published_folder(document)) {
        let name = version_of(&version);
        let is_of_protos = version.join(snapshot::MANIFEST).exists();
        if !version.is_dir() || is_of_protos || root_document(&version, document).is_some() {
            continue;
        }
        let mut files = crate::write::files_below(&version).unwrap_or_default();
        files.retain(|file| is_document(file) && file.file_stem() == document.file_stem());
        // Other contracts keep their versions here too, in folders that are named after them.
        let has_stem = !files.is_empty() && name.contains(|c: char| c.is_ascii_digit());
        if !has_stem && name != contract.version.text {
            continue;
        }

        files.sort_by_key(|file| (file.file_name() != document.file_name(), file.iter().count()));
        let help = files.first().and_then(|root| rename(&version, root, document));
        let help = help.unwrap_or_else(|| {
            let expected = version.join(document.file_name().unwrap_or_default());
            format!("rename its root document to `{}`", expected.display())
        });
        let message = format!("no root document was found in `{}`", version.display());
        warnings.push(
            Diagnostic::warning(codes::evolution::ROOT_NOT_FOUND, message)
                .at(contract.origin.span, "not compared with that published version")
                .help(help),
        );
    }
    warnings
}

/// Advises renaming the outermost part of a snapshot's `root` that differs from the document's path.
fn rename(version: &Path, root: &Path, document: &Path) -> Option<String> {
    let document = normalize(&std::path::absolute(document).ok()?);
    let names = root.ancestors().take_while(|path| *path != version).zip(document.iter().rev());
    let (path, name) = names.filter(|(path, name)| path.file_name() != Some(*name)).last()?;
    Some(format!("rename `{}` to `{}`", path.display(), path.with_file_name(name).display()))
}

/// The folder that holds the published versions of a document.
pub(crate) fn published_folder(document: &Path) -> PathBuf {
    let folder = document.with_file_name("published");
    match document.file_stem() {
        Some(stem) if stem != "openapi" && !has_legacy_layout(document, &folder.join(stem)) => {
            folder.join(stem)
        }
        _ => folder,
    }
}

/// The folder that holds the published versions of protos or definitions. Of several inputs, it is
/// that of the first which has one, so that their order does not matter later.
pub(crate) fn snapshot_folder(inputs: &[PathBuf]) -> PathBuf {
    let candidates: Vec<PathBuf> =
        inputs.iter().flat_map(|input| snapshot_folders(input)).collect();
    let used = candidates.iter().find(|folder| !snapshots(folder).is_empty());
    used.or(candidates.first()).cloned().unwrap_or_default()
}

/// The possible places, the preferred one first.
fn snapshot_folders(input: &Path) -> Vec<PathBuf> {
    let next_to = |input: &Path, name: Option<&std::ffi::OsStr>| {
        name.map(|name| input.with_file_name("published").join(name))
    };
    if !input.is_dir() {
        return next_to(input, input.file_stem()).into_iter().collect();
    }
    // `.` and `..` have no name.
    let named = if input.file_name().is_some() {
        input.to_owned()
    } else {
        input.canonicalize().unwrap_or_default()
    };
    // Outside is better, because buf and Helm read everything below their folders. A project's root
    // has no outside.
    let mut folders: Vec<PathBuf> = next_to(&named, named.file_name()).into_iter().collect();
    let is_root =
        [".git", "Cargo.toml", project::MANIFEST].iter().any(|name| input.join(name).exists());
    folders.insert(if is_root { 0 } else { folders.len() }, input.join("published"));
    folders
}

/// The versions in such a folder, oldest first.
pub(crate) fn snapshots(folder: &Path) -> Vec<PathBuf> {
    let mut versions = entries(folder);
    versions.retain(|version| version.join(snapshot::MANIFEST).is_file());
    versions
}

/// The first release published the document of a `contract.toml` directly into `published/`,
/// whatever its name was. Such a contract keeps that folder, unless it has its `own` one or the
/// versions can be those of another document.
fn has_legacy_layout(document: &Path, own: &Path) -> bool {
    let has_sibling = |name: &str| document.with_file_name(name).exists();
    !own.exists()
        && is_project_document(document)
        && !["openapi.yaml", "openapi.yml", "openapi.json"].into_iter().any(has_sibling)
        && entries(&document.with_file_name("published")).iter().any(|entry| entry.is_file())
}

/// The documents and folders that are directly in a folder of published versions, in the order of
/// the versions.
pub(crate) fn entries(folder: &Path) -> Vec<PathBuf> {
    let found = std::fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let is_hidden =
        |path: &Path| path.file_name().unwrap_or_default().as_encoded_bytes().starts_with(b".");
    let mut found: Vec<PathBuf> =
        found.filter(|path| !is_hidden(path) && (path.is_dir() || is_document(path))).collect();
    found.sort_by_cached_key(|path| order(&version_of(path)));
    found
}

/// Returns true for the name of a YAML or JSON file.
pub(super) fn is_document(path: &Path) -> bool {
    path.extension().is_some_and(|kind| ["yaml", "yml", "json"].map(AsRef::as_ref).contains(&kind))
}

/// The version that an entry holds: its name, without the extension of a file.
pub(crate) fn version_of(entry: &Path) -> String {
    let name = if entry.is_dir() { entry.file_name() } else { entry.file_stem() };
    name.unwrap_or_default().to_string_lossy().into_owned()
}

/// The root document in the folder of a version. Its path there is the end of its path here; how
/// much of the end depends on the other files: with `../common.yaml` next to it, `api/openapi.yaml`
/// stays in its folder `api`.
pub(super) fn root_document(version: &Path, document: &Path) -> Option<PathBuf> {
    let recorded = std::fs::read_to_string(version.join(ROOT_FILE)).unwrap_or_default();
    let recorded = Path::new(recorded.trim());
    // `api.yaml` and `api.json` publish to the same folder.
    if recorded.file_name() == document.file_name()
        && recorded.components().all(|part| matches!(part, Component::Normal(_)))
    {
        return Some(version.join(recorded)).filter(|root| root.is_file());
    }

    let document = normalize(&std::path::absolute(document).ok()?);
    let names: Vec<Component<'_>> =
        document.components().filter(|part| matches!(part, Component::Normal(_))).collect();
    let ends =
        (0..names.len()).map(|start| version.join(names[start..].iter().collect::<PathBuf>()));
    ends.into_iter().find(|path| path.is_file())
}

pub(crate) fn compare_versions(left: &str, right: &str) -> std::cmp::Ordering {
    order(left).cmp(&order(right))
}

/// One part of a version. Text is that of a pre-release, which comes before the release:
/// `1.0.0-rc.1`, `1.0.0`.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    Text(String),
    End,
    Number(u64),
}

/// Versions compare part by part, and numbers as numbers: `1.10.0` comes after `1.9.0`.
fn order(version: &str) -> Vec<Part> {
    let bare = version
        .strip_prefix(['v', 'V'])
        .filter(|rest| rest.starts_with(|first: char| first.is_ascii_digit()));
    let version = bare.unwrap_or(version);
    let parts = version.split(|c: char| !c.is_alphanumeric()).filter(|part| !part.is_empty());
    let parts =
        parts.map(|part| part.parse().map_or_else(|_| Part::Text(part.to_owned()), Part::Number));
    parts.chain([Part::End]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_ordered_by_their_numbers_and_pre_releases_come_first() {
        let expected = [
            "1.9.0",
            "1.9.1",
            "1.10.0-beta",
            "1.10.0-rc.2",
            "1.10.0-rc.10",
            "1.10.0",
            "2.0",
            "2024-01-31",
        ];
        let mut versions = expected;
        versions.reverse();
        versions.sort_by_cached_key(|version| order(version));
        assert_eq!(versions, expected);
        assert!(order("v9.0.0") < order("v10.0.0") && order("v1beta1") < order("v2"));
    }

    #[test]
    fn documents_in_one_folder_keep_their_versions_apart() {
        let folder = |document: &str| published_folder(Path::new(document)).display().to_string();
        assert_eq!(folder("api/openapi.yaml"), "api/published");
        assert_eq!(folder("openapi.json"), "published");
        assert_eq!(folder("api/petstore.yaml"), "api/published/petstore");
    }
}
