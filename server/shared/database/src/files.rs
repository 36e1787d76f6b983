//! The database file and its lock files.

use crate::open_error::OpenError;
use std::ffi::OsString;
use std::fs::{File, OpenOptions, TryLockError};
use std::path::{Path, PathBuf};

/// A lock on a file whose name is that of a database with a suffix. It ends when it is dropped or
/// the process ends, even after a crash.
///
/// The file is never deleted: a process could otherwise lock the deleted file while another one
/// locks its successor.
#[derive(Debug)]
pub struct FileLock {
    file: File,
}

impl FileLock {
    /// Takes the lock, or fails with [`OpenError::InUse`].
    pub fn take(database: &Path, suffix: &str) -> Result<Self, OpenError> {
        let file = open_or_create(database, suffix)?;
        match file.try_lock() {
            Ok(()) => Ok(Self { file }),
            Err(TryLockError::WouldBlock) => Err(OpenError::InUse(database.to_owned())),
            Err(TryLockError::Error(error)) => Err(OpenError::from_io(database, &error)),
        }
    }

    /// Blocks the thread until it has the lock.
    pub fn wait(database: &Path, suffix: &str) -> Result<Self, OpenError> {
        let file = open_or_create(database, suffix)?;
        file.lock().map_err(|error| OpenError::from_io(database, &error))?;
        Ok(Self { file })
    }
}

impl Drop for FileLock {
    fn drop(&mut self) {
        // Closing is not enough: a child process that another thread is starting shares the lock
        // until it has loaded its program. If this fails, closing still releases the lock.
        let _ = self.file.unlock();
    }
}

/// Options for files that only their owner can read and write.
pub fn private_file() -> OpenOptions {
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options
}

/// Appends a suffix to the name of a file.
pub fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = OsString::from(path);
    name.push(suffix);
    name.into()
}

/// Creates the database file if it is missing. SQLite gives its `-wal` and `-shm` files the same
/// permissions.
pub(crate) fn create(database: &Path) -> Result<(), OpenError> {
    // Closing a file releases all POSIX locks that this process has on it, including those of
    // SQLite.
    if database.exists() { Ok(()) } else { open_or_create(database, "").map(drop) }
}

fn open_or_create(database: &Path, suffix: &str) -> Result<File, OpenError> {
    let path = with_suffix(&counterpart_files::link_target(database), suffix);
    let file = private_file().create(true).truncate(false).write(true).open(path);
    file.map_err(|error| OpenError::from_io(database, &error))
}
