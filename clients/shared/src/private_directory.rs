//! The `.counterpart` directory, where the CLIs keep files that contain secrets.

use std::fs::{self, DirBuilder};
use std::io;
use std::path::Path;

/// The directory's name.
pub const NAME: &str = ".counterpart";

/// Creates a directory that only its owner can read, unless it exists.
///
/// If it's called [`NAME`], this also tells Git to ignore it. Any other directory may hold the
/// user's own files, so it gets no `.gitignore`.
pub fn create(directory: &Path) -> io::Result<()> {
    let mut builder = DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(directory)?;

    let ignore = directory.join(".gitignore");
    // A crash can leave the file empty.
    let is_written = ignore.metadata().is_ok_and(|file| file.len() > 0);
    if directory.ends_with(NAME) && !is_written {
        fs::write(ignore, "*\n")?;
    }
    Ok(())
}
