//! Access to files: on disk, or in memory for tests.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, ErrorKind, Read as _};
use std::path::{Path, PathBuf};

/// Reads whole files. The generator reads documents only through this trait.
pub trait Files {
    /// Reads a file. Returns an error of kind `FileTooLarge` if it has more than `limit` bytes.
    fn read(&self, path: &Path, limit: u64) -> io::Result<Vec<u8>>;

    /// Resolves symbolic links, which could give a private file a harmless name.
    fn real_path(&self, path: &Path) -> PathBuf {
        path.canonicalize().unwrap_or_else(|_| path.to_owned())
    }

    /// Returns true for a file that belongs to the contract whatever it contains, because it has
    /// already been committed or published.
    fn is_public(&self, _path: &Path) -> bool {
        false
    }
}

/// Marks the files below a directory as [public](Files::is_public).
#[derive(Debug)]
pub struct Public<'d, F> {
    pub files: F,
    pub directory: Option<&'d Path>,
}

impl<F: Files> Files for Public<'_, F> {
    fn read(&self, path: &Path, limit: u64) -> io::Result<Vec<u8>> {
        self.files.read(path, limit)
    }

    fn is_public(&self, path: &Path) -> bool {
        self.directory.is_some_and(|top| self.real_path(path).starts_with(self.real_path(top)))
    }
}

#[derive(Debug, Default, Clone, Copy)]
pub struct Disk;

impl Files for Disk {
    fn read(&self, path: &Path, limit: u64) -> io::Result<Vec<u8>> {
        let kind = path.metadata()?;
        if kind.is_dir() {
            return Err(io::Error::new(ErrorKind::IsADirectory, "is a directory"));
        }
        if !kind.is_file() {
            return Err(io::Error::new(ErrorKind::InvalidInput, "not a regular file"));
        }
        let mut content = Vec::new();
        File::open(path)?.take(limit.saturating_add(1)).read_to_end(&mut content)?;
        bounded(content, limit)
    }
}

impl Files for BTreeMap<PathBuf, Vec<u8>> {
    fn read(&self, path: &Path, limit: u64) -> io::Result<Vec<u8>> {
        let content =
            self.get(path).ok_or_else(|| io::Error::new(ErrorKind::NotFound, "no such file"))?;
        bounded(content.clone(), limit)
    }
}

impl<F: Fn(&Path) -> io::Result<Vec<u8>>> Files for F {
    fn read(&self, path: &Path, limit: u64) -> io::Result<Vec<u8>> {
        bounded(self(path)?, limit)
    }
}

fn bounded(content: Vec<u8>, limit: u64) -> io::Result<Vec<u8>> {
    if content.len() as u64 > limit {
        return Err(io::Error::new(ErrorKind::FileTooLarge, "too large"));
    }
    Ok(content)
}
