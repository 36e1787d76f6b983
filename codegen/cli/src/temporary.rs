//! Temporary folders.

use std::io;
use std::path::Path;

use tempfile::{Builder, TempDir};

/// Creates a folder that only the user can read, and whose path has no links.
pub(crate) fn temporary_folder() -> io::Result<TempDir> {
    let mut builder = Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder.prefix("counterpart-").tempdir_in(std::env::temp_dir().canonicalize()?)
}

pub(crate) fn write_with_folders(file: &Path, content: &[u8]) -> io::Result<()> {
    file.parent().into_iter().try_for_each(std::fs::create_dir_all)?;
    std::fs::write(file, content)
}
