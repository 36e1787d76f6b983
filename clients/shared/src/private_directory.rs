//! The `.counterpart` directory, where the CLIs keep files that contain secrets.

use std::io;
use std::path::Path;

use counterpart_files::{create_private_directory, ignore_in_git};

/// The directory's name.
pub const NAME: &str = ".counterpart";

/// Creates a directory that only its owner can read, unless it exists.
///
/// If it's called [`NAME`], this also tells Git to ignore it. Any other directory may hold the
/// user's own files, so it gets no `.gitignore`.
pub fn create(directory: &Path) -> io::Result<()> {
    create_private_directory(directory)?;
    if directory.ends_with(NAME) {
        ignore_in_git(directory)?;
    }
    Ok(())
}
