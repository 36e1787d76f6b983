//! The `.counterpart` directory, where the CLIs keep files that contain secrets.

use std::io;
use std::path::Path;

use counterpart_files::{create_private_directory, ignore_unless_shared};

/// The directory's name.
pub const NAME: &str = ".counterpart";

/// Creates a directory that only its owner can read, unless it exists. Git ignores it unless it
/// holds the user's own files.
pub fn create(directory: &Path) -> io::Result<()> {
    create_private_directory(directory)?;
    ignore_unless_shared(directory, &[NAME]);
    Ok(())
}
