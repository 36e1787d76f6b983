//! The sources of the last release.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::workspace::{self, Outcome, git};

pub(crate) const LAST_RELEASE: &str = "f3c8d93";

/// Writes the sources to a folder below this one, and returns its path.
pub(crate) fn export_release(folder: &Path) -> Outcome<PathBuf> {
    let source = folder.join(LAST_RELEASE);
    std::fs::create_dir_all(&source).map_err(|error| format!("{}: {error}", source.display()))?;
    let archive = source.with_extension("tar");
    workspace::run(git().args(["archive", LAST_RELEASE, "--output"]).arg(&archive))?;
    workspace::run(Command::new("tar").arg("-xf").arg(&archive).arg("-C").arg(&source))?;
    Ok(source)
}
