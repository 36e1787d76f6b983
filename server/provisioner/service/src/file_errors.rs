//! Handling the errors of operations on files.

use std::error::Error;
use std::io::{self, ErrorKind};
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

/// Turns the error for a missing file into `None`.
pub(crate) fn if_found<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    unless(ErrorKind::NotFound, result)
}

/// Accepts one kind of error.
pub(crate) fn unless<T>(kind: ErrorKind, result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == kind => Ok(None),
        result => result.map(Some),
    }
}
