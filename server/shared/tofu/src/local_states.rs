//! Finds the states that plain OpenTofu has left in a module. Snapshots skip them.

use std::fs;
use std::path::{Path, PathBuf};

use crate::folder::STATE;
use crate::state::State;

/// Has a folder for each workspace except `default`.
const WORKSPACES: &str = "terraform.tfstate.d";

/// The state files in a module that may have resources, by their paths from there. That includes
/// those that cannot be read, such as encrypted ones.
pub fn local_states(module: &Path) -> Vec<PathBuf> {
    let workspaces = fs::read_dir(module.join(WORKSPACES)).into_iter().flatten().flatten();
    let mut folders: Vec<PathBuf> =
        workspaces.map(|entry| Path::new(WORKSPACES).join(entry.file_name())).collect();
    folders.push(PathBuf::new());
    folders.sort();

    folders.retain(|folder| match State::read(&module.join(folder)) {
        Ok(state) => state.is_some_and(|state| !state.resources().is_empty()),
        Err(_) => module.join(folder).is_dir(),
    });
    folders.into_iter().map(|folder| folder.join(STATE)).collect()
}
