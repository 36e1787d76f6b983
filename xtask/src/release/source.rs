//! The sources of releases.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::workspace::{self, Outcome, git};

pub(super) const LAST_RELEASE: &str = "29296e9e";

/// Writes the sources to a folder below this one, and returns its path.
pub(super) fn export_release(commit: &str, folder: &Path) -> Outcome<PathBuf> {
    let source = folder.join(commit);
    std::fs::create_dir_all(&source).map_err(|error| format!("{}: {error}", source.display()))?;
    let archive = source.with_extension("tar");
    workspace::run(git().args(["archive", commit, "--output"]).arg(&archive))?;
    workspace::run(Command::new("tar").arg("-xf").arg(&archive).arg("-C").arg(&source))?;
    Ok(source)
}
