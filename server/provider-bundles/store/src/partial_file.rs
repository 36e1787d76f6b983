//! New files that appear completely or not at all.

use counterpart_database::{private_file, with_suffix};
use counterpart_files::sync_directory;
use std::fs::{File, remove_file, rename};
use std::io;
use std::path::{Path, PathBuf};

/// An empty file called `<name>.partial`, which only its owner can read. It is removed unless it is
/// published.
#[derive(Debug)]
pub struct PartialFile {
    path: PathBuf,
    target: PathBuf,
    is_published: bool,
}

impl PartialFile {
    /// Fails if a file has either name.
    pub fn create(target: &Path) -> io::Result<Self> {
        let path = with_suffix(target, ".partial");
        private_file().create_new(true).write(true).open(&path).map_err(|error| {
            let is_taken = error.kind() == io::ErrorKind::AlreadyExists;
            let help =
                if is_taken { "; delete it unless another command is writing it" } else { "" };
            io::Error::new(
                error.kind(),
                format!("failed to create `{}`: {error}{help}", path.display()),
            )
        })?;
        let file = Self { path, target: target.to_owned(), is_published: false };
        // From here on, no other process can publish a file with this name. A link counts even
        // if it leads nowhere, since the file would replace it instead of reaching its target.
        if target.is_symlink() || target.try_exists()? {
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, "the file already exists"));
        }
        Ok(file)
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Gives the file its name. Name and content are durable when this returns.
    pub fn publish(mut self) -> io::Result<()> {
        File::open(&self.path)?.sync_all()?;
        rename(&self.path, &self.target)?;
        self.is_published = true;
        sync_directory(&self.target)
    }
}

impl Drop for PartialFile {
    fn drop(&mut self) {
        if !self.is_published {
            // If this fails too, the name tells that the file is incomplete.
            let _ = remove_file(&self.path);
        }
    }
}
