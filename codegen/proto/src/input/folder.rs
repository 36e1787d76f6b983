//! The files of a folder that is given as the input.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

use super::{declarations, has_extension};

/// The content of a folder and of those below it, sorted.
#[derive(Debug, Default)]
pub(super) struct Folder {
    pub(super) protos: Vec<PathBuf>,
    pub(super) declarations: Vec<PathBuf>,
    pub(super) folders: Vec<PathBuf>,
}

impl Folder {
    pub(super) fn read(path: &Path) -> io::Result<Self> {
        let mut found = Self::default();
        // Symbolic links can form a cycle.
        let mut seen = BTreeSet::new();
        let mut open = vec![path.to_owned()];
        while let Some(folder) = open.pop() {
            if !seen.insert(folder.canonicalize()?) {
                continue;
            }
            for path in visible_entries(&folder)? {
                if path.is_dir() {
                    open.extend(Some(path).filter(|path| !is_passed_over(path)));
                } else if has_extension(&path, &["proto"]) {
                    found.protos.push(path);
                } else if declarations::stem(&path).is_some() {
                    found.declarations.push(path);
                }
            }
            found.folders.push(folder);
        }
        found.protos.sort();
        found.declarations.sort();
        Ok(found)
    }
}

/// Sorted, and without hidden files such as the `._shop.proto` of macOS.
pub(super) fn visible_entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = std::fs::read_dir(folder)?
        .map(|entry| Ok(entry?.path()))
        .collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !path.file_name().unwrap_or_default().as_encoded_bytes().starts_with(b"."));
    paths.sort();
    Ok(paths)
}

/// Folders with copies of protos: build output, installed packages and published versions. They are
/// recognised by their content, since `target` and `published` can also be parts of a package's
/// name.
fn is_passed_over(folder: &Path) -> bool {
    let is_next_to = |name: &str| folder.with_file_name(name).exists();
    folder.join("CACHEDIR.TAG").exists()
        || folder.join("published.toml").exists()
        || folder.ends_with("node_modules")
        || (folder.ends_with("target") && is_next_to("Cargo.toml"))
        || (folder.ends_with("published") && is_next_to("contract.toml"))
}
