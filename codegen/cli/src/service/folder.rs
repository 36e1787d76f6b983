//! The folder of a new project. It may exist and hold other files, and it may be inside a cargo
//! workspace.

use std::io;
use std::path::{Path, PathBuf};

use counterpart_build::config::package_name;
use counterpart_build::write::{self, File};

use super::image::IGNORE_FILE;
use crate::project::{self, exists, library_name, read_manifest, workspace_of_member};

/// Cargo would take these for parts of the new package.
const PARTS_OF_A_PACKAGE: &[&str] =
    &["Cargo.toml", "build.rs", "src", "tests", "examples", "benches"];

/// Files that a new repository often has already, and that the project does not need.
const KEPT: &[&str] =
    &["README.md", ".gitignore", "Containerfile", "Dockerfile", ".dockerignore", IGNORE_FILE];

/// The table without which Cargo warns about a member of a workspace that has lints. It's empty,
/// since the templates may not pass them.
const LINTS: &str = "\n[lints]\n# Add `workspace = true` to use the workspace's lints.\n";

/// A file or folder that cargo would take for a part of a new package in this folder.
pub(crate) fn part_of_package(folder: &Path) -> Option<PathBuf> {
    let mut paths = PARTS_OF_A_PACKAGE.iter().map(|name| folder.join(name));
    if folder.is_file() { Some(folder.to_owned()) } else { paths.find(|path| exists(path)) }
}

/// The name of the folder, unless the package could not have it next to the dependencies in the
/// template of its manifest.
pub(crate) fn name_of_package(folder: &Path, manifest: &str) -> String {
    let name = package_name(folder);
    let manifest: toml::Table = manifest.parse().unwrap_or_default();
    let is_dependency =
        project::dependencies(&manifest).any(|(key, _)| library_name(key) == library_name(&name));
    // The templates' own dependency gets another name with the package.
    let is_taken = is_dependency && !name.starts_with("my-");
    if project::is_usable_name(&name) && !is_taken { name } else { format!("{name}-app") }
}

/// Fails if another file is at this place.
fn check_free(path: &Path, content: &[u8]) -> io::Result<()> {
    if std::fs::read(path).is_ok_and(|present| present == content) {
        Ok(())
    } else {
        check_absent(path)
    }
}

pub(crate) fn check_absent(path: &Path) -> io::Result<()> {
    if exists(path) {
        let message = format!("`{}` already exists; nothing was written", path.display());
        return Err(io::Error::new(io::ErrorKind::AlreadyExists, message));
    }
    Ok(())
}

/// Creates a symbolic link to a file. Where the system has none, it warns and copies the file.
pub(crate) fn link(path: &Path, target: &str) -> io::Result<()> {
    #[cfg(unix)]
    let linked = std::os::unix::fs::symlink(target, path);
    #[cfg(windows)]
    let linked = std::os::windows::fs::symlink_file(target.replace('/', "\\"), path);
    linked.or_else(|error| {
        eprintln!("warning: `{}` is a copy of `{target}`, not a link: {error}", path.display());
        std::fs::copy(path.with_file_name(target), path).map(drop)
    })
}

/// Writes the files of a project, unless that would replace one.
pub(crate) fn write_project(folder: &Path, files: Vec<File>) -> io::Result<()> {
    let files = fitted(folder, files);
    files.iter().try_for_each(|file| check_free(&folder.join(&file.path), file.text.as_bytes()))?;
    write::write(folder, &files).map(drop)
}

/// The files of a project without those that the folder has already and may keep, and for the
/// workspace around it.
pub(crate) fn fitted(folder: &Path, mut files: Vec<File>) -> Vec<File> {
    files.retain(|file| !(KEPT.contains(&file.path.as_str()) && exists(&folder.join(&file.path))));
    if let Some(root) = workspace_of_member(folder)
        && let Some(manifest) = files.iter_mut().find(|file| file.path == "Cargo.toml")
    {
        manifest.text = without_root_tables(&manifest.text);
        let root = read_manifest(&root).unwrap_or_default();
        if root.get("workspace").is_some_and(|workspace| workspace.get("lints").is_some()) {
            manifest.text += LINTS;
        }
    }
    files
}

/// Removes the tables that only belong in a workspace's root manifest. The generated crate joins
/// the outer workspace, because the package depends on it.
fn without_root_tables(manifest: &str) -> String {
    let mut is_inside = false;
    let kept = manifest.split_inclusive('\n').filter(|line| {
        if line.starts_with('[') {
            is_inside = line.trim_end() == "[workspace]" || line.starts_with("[profile.");
        }
        !is_inside
    });
    kept.collect()
}
