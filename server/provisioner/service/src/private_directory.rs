//! The directories where the provisioner keeps secrets and state.

use std::io;
use std::path::Path;

use counterpart_files::{create_private_directory, ignore_in_git};

/// The default of `--secrets`.
pub(crate) const SECRETS: &str = "secrets";
/// The default of `--module-states`.
pub(crate) const MODULE_STATES: &str = "module-states";

/// Creates a directory that only its owner can read, unless it exists, and keeps it out of Git.
///
/// An existing directory gets no `.gitignore` unless it's a default one, since it may hold the
/// operator's own files.
pub(crate) fn create(directory: &Path) -> io::Result<()> {
    let is_default = [SECRETS, MODULE_STATES].iter().any(|name| directory == Path::new(name));
    let is_own = is_default || !directory.exists();
    create_private_directory(directory)?;
    if is_own {
        // The secrets may be mounted read-only.
        let _ = ignore_in_git(directory);
    }
    Ok(())
}
