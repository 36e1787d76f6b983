//! The names of entry files, and the places where their imports are looked up.
//!
//! The compiler knows a file by its path below a root: `shop/v1/shop.proto`. An include folder is
//! such a root. For a file outside all of them, the root follows from the file itself, and never
//! from the working directory.

use std::path::{Component, Path, PathBuf};

use crate::documents::Document;
use crate::library;

/// The folder of a file, which is `.` for a bare name.
pub(super) fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// The same for all paths of a file.
pub(super) fn identity(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}

/// The absolute path of a file. Its last name stays, even if it is a symbolic link.
pub(super) fn location(path: &Path) -> PathBuf {
    identity(folder_of(path)).join(path.file_name().unwrap_or_default())
}

/// The name of a file below a root, if it is there.
pub(super) fn name_below(root: &Path, path: &Path) -> Option<String> {
    let below = |root: &Path, path: &Path| {
        let parts = path.strip_prefix(root).ok()?.components().map(|part| match part {
            Component::Normal(name) => Some(name.to_string_lossy()),
            _ => None,
        });
        Some(parts.collect::<Option<Vec<_>>>()?.join("/"))
    };
    // First as written, because a folder below the root can be a symbolic link.
    let written = std::path::absolute(root).ok().zip(std::path::absolute(path).ok());
    written
        .and_then(|(root, path)| below(&root, &path))
        .or_else(|| below(&identity(root), &location(path)))
}

/// The root that a file implies: the one where its imports are, or else the one where its package
/// begins.
pub(super) fn implied_root(path: &Path, document: &Document) -> Option<PathBuf> {
    let own_imports = document.imports().iter().filter(|name| !library::is_shared(name));
    let of_imports = own_imports
        .filter_map(|name| root_above(path, name))
        .min_by_key(|root| root.iter().count());
    of_imports.or_else(|| root_of_package(path, document.package()))
}

/// The nearest folder above a file in which an import exists. It does not lead out of the file's
/// repository.
pub(super) fn root_above(path: &Path, import: &str) -> Option<PathBuf> {
    let location = location(path);
    let repository = repository(&location).unwrap_or(Path::new(""));
    let has_import =
        |root: &&Path| root.join(import).starts_with(repository) && root.join(import).is_file();
    location.ancestors().skip(1).find(has_import).map(Path::to_owned)
}

/// `protos` for the package `shop.v1` in `protos/shop/v1`.
fn root_of_package(path: &Path, package: &str) -> Option<PathBuf> {
    let location = location(path);
    let folders: PathBuf = package.split('.').collect();
    let root = location.ancestors().nth(1 + folders.iter().count())?;
    // A checkout can be named like the package, and have another name on the next machine.
    let is_stable = match repository(&location) {
        Some(repository) => root.starts_with(repository),
        None => package.contains('.'),
    };
    (is_stable && location.parent()?.ends_with(&folders)).then(|| root.to_owned())
}

/// `protos/third_party` for `protos/third_party/google/api/http.proto` in the folder `protos`.
pub(super) fn root_of_library<'a>(folder: &Path, path: &'a Path) -> Option<&'a Path> {
    let mut roots = path.ancestors().skip(1).take_while(|root| root.starts_with(folder));
    roots.find(|root| name_below(root, path).is_some_and(|name| library::is_shared(&name)))
}

/// The nearest file in which buf lists the modules around an input, within its repository.
pub(super) fn buf_file(input: &Path) -> Option<PathBuf> {
    let input = identity(input);
    let repository = repository(&input).unwrap_or(Path::new(""));
    let folders = input.ancestors().take_while(|folder| folder.starts_with(repository));
    let mut files =
        folders.flat_map(|one| ["buf.work.yaml", "buf.yaml"].map(|name| one.join(name)));
    files.find(|file| file.is_file()).map(|file| shortened(&file))
}

fn repository(location: &Path) -> Option<&Path> {
    location.ancestors().find(|folder| folder.join(".git").exists())
}

/// Whether an import stays below the root that it is looked up in. Only a descriptor set can have
/// other ones.
pub(super) fn is_relative_name(name: &str) -> bool {
    Path::new(name).components().all(|part| matches!(part, Component::Normal(_)))
}

/// The path for messages: relative to the working directory, if it is below it.
pub(super) fn shortened(path: &Path) -> PathBuf {
    path.strip_prefix(identity(Path::new("."))).unwrap_or(path).to_owned()
}
