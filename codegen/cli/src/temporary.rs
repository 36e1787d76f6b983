//! Temporary folders.

use std::io;

use tempfile::{Builder, TempDir};

/// Creates a folder that only the user can read, and whose path has no links.
pub(crate) fn temporary_folder() -> io::Result<TempDir> {
    let mut builder = Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder.prefix("counterpart-").tempdir_in(std::env::temp_dir().canonicalize()?)
}
