//! Finds the crate that is generated from a document, so that other commands read it alike.
//!
//! Only crates with the present interface count. For the documents of others, each command keeps
//! the interface with which it was released.

use std::path::{Path, PathBuf};

use super::{Config, InterfaceName, saved_crates};
use crate::document::FOR_TOOLS;
use crate::{Build, Interface};

/// Returns true if a crate with the present interface is generated from this document.
pub fn is_of_present_crate(document: &Path) -> bool {
    of_document(document).is_some()
}

/// The interface with which `mock` and `conform` read a document.
pub fn interface_for_tools(document: &Path) -> Interface {
    if is_of_present_crate(document) { InterfaceName::PRESENT.into() } else { FOR_TOOLS }
}

/// Gives a build the choices about names of the crate that is generated from this document, if
/// there is one.
pub fn with_names_of_crate(build: Build, document: &Path) -> Build {
    of_document(document).unwrap_or_default().1.with_names(build)
}

/// The folder and the options of a crate that names this document, or has it as its copy. It is
/// looked for in the workspaces around the current folder and around the document.
pub(super) fn of_document(document: &Path) -> Option<(PathBuf, Config)> {
    let document = document.canonicalize().ok()?;
    let is_it = |path: &PathBuf| path.canonicalize().is_ok_and(|path| path == document);
    let starts = [Path::new("."), document.parent()?];
    starts.into_iter().flat_map(crates_around).find(|(folder, saved)| {
        let mut own = saved.document.in_folder(folder);
        own.push(folder.join("openapi.json"));
        saved.is_present() && own.iter().any(is_it)
    })
}

/// The crate of the project around the current folder, if it has no other.
pub(super) fn only_one_of_project() -> Option<(PathBuf, Config)> {
    let [(folder, saved)] = crates_around(Path::new(".")).try_into().ok()?;
    saved.is_present().then_some((folder, saved))
}

/// `generate` reports the crates whose options cannot be read.
fn crates_around(start: &Path) -> Vec<(PathBuf, Config)> {
    let crates = saved_crates(start).unwrap_or_default().into_iter();
    let read = |folder: PathBuf| Config::read(&folder).ok().flatten().map(|saved| (folder, saved));
    crates.filter_map(|found| read(found.folder)).collect()
}
