//! A stand-in for a real cloud API. It stores each stack as a text file (a "page") in a directory.

use std::path::PathBuf;
use std::{fs, io};

pub struct Cloud {
    folder: PathBuf,
}

impl Cloud {
    pub fn new(folder: impl Into<PathBuf>) -> Self {
        Self { folder: folder.into() }
    }

    /// Returns the path to a stack's file, validating the host-supplied name to prevent path
    /// traversal.
    pub(crate) fn path(&self, stack: &str) -> io::Result<PathBuf> {
        if stack.is_empty() || stack.starts_with('.') || stack.contains('/') {
            return Err(io::Error::other("invalid stack name"));
        }
        Ok(self.folder.join(stack))
    }

    pub(crate) fn read(&self, stack: &str) -> io::Result<Option<String>> {
        match fs::read_to_string(self.path(stack)?) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            text => text.map(Some),
        }
    }

    pub(crate) fn write(&self, stack: &str, text: &str) -> io::Result<()> {
        fs::create_dir_all(&self.folder)?;
        fs::write(self.path(stack)?, text)
    }

    /// Deletes a stack's file, returning `true` if it existed.
    pub(crate) fn delete(&self, stack: &str) -> io::Result<bool> {
        match fs::remove_file(self.path(stack)?) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(false),
            deleted => deleted.map(|()| true),
        }
    }
}
