//! Finds the root of a cargo workspace, and the folders below it that have a `counterpart.toml`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

use serde::Deserialize;

use super::git::{git_command, parse_our_side};
use super::{FILE, SavedCrate};

/// A folder with one of these is build output, another repository or a vendored crate.
const BOUNDARIES: [&str; 3] = ["CACHEDIR.TAG", ".git", ".cargo-checksum.json"];

/// The table `[workspace.metadata.counterpart]`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct Metadata {
    /// Folders that are not searched, relative to the root.
    #[serde(default)]
    exclude: Vec<PathBuf>,
}

/// The generated crates of the workspace around a folder, in the order of their paths. It is an
/// error if there is none.
pub fn saved_crates(start: &Path) -> Result<Vec<SavedCrate>, String> {
    let found = search_crates(start)?;
    if found.is_empty() {
        return Err(format!(
            "could not find `{FILE}` in workspace `{}`; create a crate with `counterpart init \
             CONTRACT`",
            Workspace::around(start)?.root.display()
        ));
    }
    Ok(found)
}

/// Like [`saved_crates`], for a workspace that may have none.
pub fn search_crates(start: &Path) -> Result<Vec<SavedCrate>, String> {
    let Workspace { root, folders } = Workspace::around(start)?;
    let mut found = Vec::new();
    for folder in &folders {
        if folder.join(FILE).is_file() {
            found.push(SavedCrate::new(folder, &root));
        } else if let Some(file) = misnamed_file(folder) {
            return Err(format!(
                "`{}` is ignored because of its name; rename it to `{FILE}`",
                file.display()
            ));
        }
    }
    Ok(found)
}

/// The folders of a cargo workspace that can have sources of its owner. Paths are absolute.
#[derive(Debug)]
pub struct Workspace {
    pub root: PathBuf,
    pub folders: BTreeSet<PathBuf>,
}

impl Workspace {
    /// Searches the workspace that contains a folder.
    pub fn around(start: &Path) -> Result<Self, String> {
        let start =
            start.canonicalize().map_err(|error| format!("`{}`: {error}", start.display()))?;
        let (root, metadata) = workspace_root(&start)?;
        let mut skipped = ignored_by_git(root);
        skipped.extend(metadata.exclude.iter().map(|folder| root.join(folder)));

        let mut folders = BTreeSet::new();
        let mut waiting = vec![root.to_owned()];
        while let Some(folder) = waiting.pop() {
            let below =
                subfolders(&folder).map_err(|error| format!("`{}`: {error}", folder.display()))?;
            waiting.extend(
                below.into_iter().filter(|folder| !skipped.contains(folder) && is_searched(folder)),
            );
            folders.insert(folder);
        }
        Ok(Self { root: root.to_owned(), folders })
    }

    /// Returns true if the search would find a crate in this folder, which doesn't have to exist.
    pub fn covers(&self, folder: &Path) -> bool {
        let metadata = workspace_root(&self.root).map(|(_, metadata)| metadata);
        let excluded = metadata.unwrap_or_default().exclude;
        let is_excluded = |folder: &Path| excluded.iter().any(|one| self.root.join(one) == folder);
        let mut below_root = folder.ancestors().take_while(|above| *above != self.root);
        folder.starts_with(&self.root)
            && below_root.all(|above| is_searched(above) && !is_excluded(above))
    }

    /// Each folder that has a valid `Cargo.toml`, with its content.
    pub fn manifests(&self) -> impl Iterator<Item = (&Path, toml::Table)> {
        self.folders.iter().filter_map(|folder| {
            let text = fs::read_to_string(folder.join("Cargo.toml")).ok()?;
            Some((folder.as_path(), parse_our_side(&text).ok()?))
        })
    }
}

/// The root of the workspace around a directory, which doesn't have to exist yet.
pub fn root_around(folder: &Path) -> Option<PathBuf> {
    let folder = super::path::resolve(folder).ok()?;
    workspace_root(&folder).ok().map(|(root, _)| root.to_owned())
}

/// The nearest folder whose manifest has `[workspace]`, and else that of the outermost package.
///
/// Cargo cannot be asked, because it fails as long as a member is not generated.
fn workspace_root(start: &Path) -> Result<(&Path, Metadata), String> {
    let mut package = None;
    for folder in start.ancestors() {
        let path = folder.join("Cargo.toml");
        let fault = |error: &dyn std::fmt::Display| format!("{}: {error}", path.display());
        if path.is_file() {
            let text = fs::read_to_string(&path).map_err(|error| fault(&error))?;
            let manifest = parse_our_side(&text).map_err(|error| fault(&error))?;
            if let Some(workspace) = manifest.get("workspace") {
                let table =
                    workspace.get("metadata").and_then(|metadata| metadata.get("counterpart"));
                let metadata = table.map(|table| table.clone().try_into::<Metadata>()).transpose();
                return Ok((folder, metadata.map_err(|error| fault(&error))?.unwrap_or_default()));
            }
            package = Some((folder, Metadata::default()));
        }
        if is_boundary(folder) {
            break;
        }
    }
    package.ok_or_else(|| {
        format!("could not find `Cargo.toml` in `{}` or any parent directory", start.display())
    })
}

/// Symbolic links are not followed, since they can form a loop or lead out of the workspace.
fn subfolders(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            found.push(entry.path());
        }
    }
    Ok(found)
}

/// A name such as `Counterpart.toml` works on macOS and Windows, so its crate must not be skipped
/// silently elsewhere.
fn misnamed_file(folder: &Path) -> Option<PathBuf> {
    let entries = fs::read_dir(folder).ok()?.flatten();
    let similar = entries.filter(|entry| entry.file_name().eq_ignore_ascii_case(FILE));
    similar.map(|entry| entry.path()).find(|path| path.is_file())
}

fn is_searched(folder: &Path) -> bool {
    let name = folder.file_name().unwrap_or_default();
    let is_target = name == "target" && folder.with_file_name("Cargo.toml").is_file();
    !(name.as_encoded_bytes().starts_with(b".") || is_target || is_boundary(folder))
}

/// Returns true if a search for a project must not go above this folder, nor enter it from there.
pub fn is_boundary(folder: &Path) -> bool {
    BOUNDARIES.iter().any(|name| folder.join(name).exists())
}

/// Nothing is ignored without git, outside of a repository, or if the repository ignores the whole
/// workspace.
fn ignored_by_git(root: &Path) -> BTreeSet<PathBuf> {
    let git = |arguments: &[&str]| {
        let output = git_command().args(arguments).current_dir(root).output().ok()?;
        output.status.success().then_some(output.stdout)
    };
    if git(&["check-ignore", "--quiet", "."]).is_some() {
        return BTreeSet::new();
    }
    let listed =
        git(&["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"]);
    String::from_utf8_lossy(&listed.unwrap_or_default())
        .split_terminator('\0')
        .map(|path| root.join(path))
        .collect()
}
