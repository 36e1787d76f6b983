//! The files of an instance, and its lock.

use std::fs::{self, File, Permissions, TryLockError};
use std::io::Write;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use counterpart_files::{if_found, remove_partial_files, sync_directory, write_durably};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::error::{AtPath, Error};
use crate::process::POLL;

pub(crate) const STATE: &str = "terraform.tfstate";
/// The state before the latest apply or replacement.
pub(crate) const PREVIOUS_STATE: &str = "previous.tfstate";
/// Locked by us, and by each `tofu`, whose standard error it is.
pub(crate) const LOCK: &str = "counterpart-tofu.lock";
pub(crate) const APPLY_LOG: &str = "apply.log";
/// The latest whole state seen during the current apply. OpenTofu overwrites its file in place.
pub(crate) const CHECKPOINT: &str = "checkpoint.tfstate";
/// Written and removed to find out whether the disk is full.
const SPACE_PROBE: &str = "space-probe";

/// The free bytes below which a disk counts as full. OpenTofu frees a few blocks when it exits.
const MIN_SPACE: usize = 64 * 1024;

/// The locked folder of an instance.
#[derive(Debug)]
pub(crate) struct Folder {
    pub(crate) root: PathBuf,
    /// The unrecorded resources that only the caller knows of. They aren't stored here.
    pub(crate) unrecorded_elsewhere: Vec<String>,
    lock: File,
}

impl Folder {
    pub(crate) async fn lock(root: &Path, limit: Duration) -> Result<Self, Error> {
        fs::create_dir_all(root).at(root)?;
        // States, plans and variables contain secrets.
        fs::set_permissions(root, Permissions::from_mode(0o700)).at(root)?;
        let root = root.canonicalize().at(root)?;
        let path = root.join(LOCK);
        let lock = File::options().create(true).append(true).open(&path).at(&path)?;
        let since = Instant::now();
        loop {
            match lock.try_lock() {
                Ok(()) => return Ok(Self { root, unrecorded_elsewhere: Vec::new(), lock }),
                Err(TryLockError::WouldBlock) if since.elapsed() < limit => {}
                Err(TryLockError::WouldBlock) => return Err(Error::Busy),
                Err(TryLockError::Error(error)) => return Err(error).at(&path),
            }
            tokio::time::sleep(POLL).await;
        }
    }

    /// An empty file for standard error. A process that has it open shares our lock, and keeps it
    /// if we are killed.
    pub(crate) fn share_lock(&self) -> Result<File, Error> {
        self.lock.set_len(0).and_then(|()| self.lock.try_clone()).at(&self.path(LOCK))
    }

    /// A second handle, which keeps the lock too.
    pub(crate) fn try_clone(&self) -> Result<Self, Error> {
        let lock = self.lock.try_clone().at(&self.path(LOCK))?;
        let unrecorded_elsewhere = self.unrecorded_elsewhere.clone();
        Ok(Self { root: self.root.clone(), unrecorded_elsewhere, lock })
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.root.join(name)
    }

    pub(crate) fn read(&self, name: &str) -> Result<Option<Vec<u8>>, Error> {
        read_if_present(&self.path(name))
    }

    /// Replaces a file atomically and durably.
    pub(crate) fn write(&self, name: &str, content: &[u8]) -> Result<(), Error> {
        replace_file(&self.path(name), content)
    }

    /// Moves a file durably, if it exists.
    pub(crate) fn rename(&self, from: &str, to: &str) -> Result<(), Error> {
        let path = self.path(from);
        if !path.exists() {
            return Ok(());
        }
        fs::rename(&path, self.path(to)).and_then(|()| sync_directory(&path)).at(&path)
    }

    pub(crate) fn remove(&self, name: &str) -> Result<(), Error> {
        let path = self.path(name);
        if_found(fs::remove_file(&path)).map(drop).at(&path)
    }

    /// Fails if the disk is full. A trial write also detects quotas and a lack of inodes.
    pub(crate) fn check_space(&self) -> Result<(), Error> {
        let written = write_durably(&self.path(SPACE_PROBE), 0o600, |file| {
            file.write_all(&vec![1; MIN_SPACE])
        });
        written.at(&self.root).and(self.remove(SPACE_PROBE))
    }
}

/// Replaces a file atomically and durably. The caller holds the instance's lock.
pub(crate) fn replace_file(path: &Path, content: &[u8]) -> Result<(), Error> {
    // What a killed process left may contain secrets that are never meant to be stored.
    remove_partial_files(path).at(path)?;
    write_durably(path, 0o600, |file| file.write_all(content)).at(path)
}

pub(crate) fn read_if_present(path: &Path) -> Result<Option<Vec<u8>>, Error> {
    if_found(fs::read(path)).at(path)
}

/// Reads a JSON file. One that is missing or invalid yields the default value.
pub(crate) fn read_json<T: DeserializeOwned + Default>(path: &Path) -> Result<T, Error> {
    let bytes = read_if_present(path)?.unwrap_or_default();
    Ok(serde_json::from_slice(&bytes).unwrap_or_default())
}

/// Replaces a file with the JSON of a value, whose paths must be in UTF-8.
pub(crate) fn write_json(path: &Path, value: &impl Serialize) -> Result<(), Error> {
    replace_file(path, &serde_json::to_vec(value).expect("keys are strings, and paths are UTF-8"))
}

/// Deletes a folder or a link, if it exists.
pub(crate) fn remove_folder(path: &Path) -> Result<(), Error> {
    if path.symlink_metadata().is_ok() { fs::remove_dir_all(path).at(path) } else { Ok(()) }
}
