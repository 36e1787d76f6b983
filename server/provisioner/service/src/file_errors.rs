//! Names the file in the error of an operation on it.

use std::error::Error;
use std::path::Path;

use counterpart_provisioner_starter::Failure;

/// The result of an operation on a file.
pub(crate) trait InFile<T> {
    /// Begins the error's message with the file's path.
    fn in_file(self, path: &Path) -> Result<T, Failure>;
}

impl<T, E: Error> InFile<T> for Result<T, E> {
    fn in_file(self, path: &Path) -> Result<T, Failure> {
        self.map_err(|error| Failure::in_file(path, &error))
    }
}
