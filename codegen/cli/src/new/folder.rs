//! The folder of a new project. It may exist and hold other files, and it may be inside a cargo
//! workspace.

use std::io;
use std::path::{Component, Path, PathBuf};

use counterpart_build::config::package_name;
use counterpart_build::write::{self, File};

/// Cargo would take these for parts of the new package.
const PARTS_OF_A_PACKAGE: &[&str] =
    &["Cargo.toml", "build.rs", "src", "tests", "examples", "benches", "api"];

/// Files that a new repository often has already, and that the project does not need.
const KEPT: &[&str] = &["README.md", ".gitignore", "Containerfile", "Dockerfile", ".dockerignore"];

/// The name of the package, if the folder has none yet.
pub(super) fn new_package(folder: &Path) -> Result<String, String> {
    let mut paths = PARTS_OF_A_PACKAGE.iter().map(|name| folder.join(name));
    let found =
        if folder.is_file() { Some(folder.to_owned()) } else { paths.find(|path| exists(path)) };
    match found {
        Some(path) => Err(format!("`{}` already exists; name a new folder", path.display())),
        None => Ok(package_name(folder)),
    }
}

/// Fails if another file is at this place.
pub(super) fn check_free(path: &Path, content: &[u8]) -> io::Result<()> {
    if std::fs::read(path).is_ok_and(|present| present == content) {
        Ok(())
    } else {
        check_absent(path)
    }
}

pub(super) fn check_absent(path: &Path) -> io::Result<()> {
    if exists(path) {
        let message = format!("`{}` already exists; nothing was written", path.display());
        return Err(io::Error::new(io::ErrorKind::AlreadyExists, message));
    }
    Ok(())
}

/// Creates a symbolic link to a file. Where the system has none, it warns and copies the file.
pub(super) fn link(path: &Path, target: &str) -> io::Result<()> {
    #[cfg(unix)]
    let linked = std::os::unix::fs::symlink(target, path);
    #[cfg(windows)]
    let linked = std::os::windows::fs::symlink_file(target.replace('/', "\\"), path);
    linked.or_else(|error| {
        anstream::eprintln!(
            "warning: `{}` is a copy of `{target}`, not a link: {error}",
            path.display()
        );
        std::fs::copy(path.with_file_name(target), path).map(drop)
    })
}

/// Writes the files of a project, unless that would replace one.
pub(super) fn write_project(folder: &Path, mut files: Vec<File>) -> io::Result<()> {
    files.retain(|file| !(KEPT.contains(&file.path.as_str()) && exists(&folder.join(&file.path))));
    files.iter().try_for_each(|file| check_free(&folder.join(&file.path), file.text.as_bytes()))?;
    if is_member_of_workspace(folder) {
        let manifests = files.iter_mut().filter(|file| file.path == "Cargo.toml");
        manifests.for_each(|manifest| manifest.text = without_workspace(&manifest.text));
    }
    write::write(folder, &files).map(drop)
}

fn exists(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}

/// Returns true if a workspace around the folder lists it. A workspace of its own would then break
/// that one.
fn is_member_of_workspace(folder: &Path) -> bool {
    let folder = normalized(folder);
    folder.ancestors().skip(1).any(|root| {
        let manifest = std::fs::read_to_string(root.join("Cargo.toml")).unwrap_or_default();
        let manifest: toml::Table = manifest.parse().unwrap_or_default();
        let listed = |key: &str| {
            let list =
                manifest.get("workspace").and_then(|workspace| workspace.get(key)?.as_array());
            list.into_iter()
                .flatten()
                .filter_map(toml::Value::as_str)
                .map(|path| normalized(&root.join(path)))
        };
        listed("members").any(|pattern| is_match(&names(&pattern), &names(&folder)))
            && !listed("exclude").any(|excluded| folder.starts_with(excluded))
    })
}

/// The absolute path without `..`. The folder need not exist.
fn normalized(path: &Path) -> PathBuf {
    let mut normal = PathBuf::new();
    for component in std::path::absolute(path).unwrap_or_default().components() {
        if component == Component::ParentDir {
            normal.pop();
        } else {
            normal.push(component);
        }
    }
    normal
}

fn names(path: &Path) -> Vec<String> {
    path.iter().map(|name| name.to_string_lossy().into_owned()).collect()
}

/// Matches a path with a pattern that has `**`, `*` and `?`.
fn is_match(pattern: &[String], path: &[String]) -> bool {
    match (pattern, path) {
        ([any, rest @ ..], _) if any == "**" => {
            (0..=path.len()).any(|at| is_match(rest, path.split_at(at).1))
        }
        ([first, rest @ ..], [name, below @ ..]) => {
            is_name_match(first, name) && is_match(rest, below)
        }
        _ => pattern.is_empty() && path.is_empty(),
    }
}

fn is_name_match(pattern: &str, name: &str) -> bool {
    let mut rest = pattern.chars();
    let mut characters = name.chars();
    match (rest.next(), characters.next()) {
        (Some('*'), first) => {
            is_name_match(rest.as_str(), name)
                || first.is_some() && is_name_match(pattern, characters.as_str())
        }
        (Some(wanted), Some(found)) => {
            (wanted == '?' || wanted == found) && is_name_match(rest.as_str(), characters.as_str())
        }
        (wanted, found) => wanted.is_none() && found.is_none(),
    }
}

/// Removes the table `workspace`. The crate `api` becomes a member of the outer one, because the
/// package depends on it.
fn without_workspace(manifest: &str) -> String {
    let mut is_inside = false;
    let kept = manifest.split_inclusive('\n').filter(|line| {
        if line.starts_with('[') {
            is_inside = line.trim_end() == "[workspace]";
        }
        !is_inside
    });
    kept.collect()
}
