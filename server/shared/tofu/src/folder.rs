//! The files of an instance, its lock, and what is left to do after OpenTofu was killed.

use std::fs::{self, File, Permissions, TryLockError};
use std::io::{ErrorKind, Write};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use crate::error::{AtPath, Error};
use crate::messages::attempted_creations;
use crate::process::POLL;
use crate::state::State;

pub(crate) const STATE: &str = "terraform.tfstate";
/// The state before the latest apply or replacement.
pub(crate) const PREVIOUS_STATE: &str = "previous.tfstate";
/// Locked by us, and by each `tofu`, whose standard error it is.
pub(crate) const LOCK: &str = "counterpart-tofu.lock";
pub(crate) const APPLY_LOG: &str = "apply.log";
/// OpenTofu deletes it when it ends in order.
const LOCK_INFO: &str = ".terraform.tfstate.lock.info";
const UNRECORDED: &str = "unrecorded.txt";

/// The locked folder of an instance.
#[derive(Debug)]
pub(crate) struct Folder {
    pub(crate) root: PathBuf,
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
                Ok(()) => return Ok(Self { root, lock }),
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
        Ok(Self { root: self.root.clone(), lock: self.lock.try_clone().at(&self.path(LOCK))? })
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.root.join(name)
    }

    pub(crate) fn read(&self, name: &str) -> Result<Option<Vec<u8>>, Error> {
        read_if_present(&self.path(name))
    }

    /// Replaces a file atomically and durably.
    pub(crate) fn write(&self, name: &str, content: &[u8]) -> Result<(), Error> {
        let draft = self.path("draft");
        let path = self.path(name);
        let mut file = File::create(&draft).at(&draft)?;
        file.write_all(content).and_then(|()| file.sync_all()).at(&draft)?;
        fs::rename(&draft, &path).at(&path)
    }

    pub(crate) fn remove(&self, name: &str) -> Result<(), Error> {
        let path = self.path(name);
        match fs::remove_file(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            result => result.at(&path),
        }
    }

    /// If OpenTofu could not write its state, puts back one that it has truncated, and notes the
    /// resources that it lacks.
    pub(crate) fn recover(&self) -> Result<(), Error> {
        // On a full disk it ends in order but leaves an empty file, from which it would create
        // everything again.
        let is_truncated = self.path(STATE).metadata().is_ok_and(|file| file.len() == 0);
        if is_truncated || self.path(LOCK_INFO).exists() {
            let state = State::read(&self.root)?;
            if let Some(state) = &state {
                self.write(STATE, state.as_bytes())?;
            }
            let before = self.read(PREVIOUS_STATE)?.and_then(|bytes| State::from_bytes(bytes).ok());
            let lines: Vec<String> =
                attempted_creations(&self.read(APPLY_LOG)?.unwrap_or_default())
                    .into_iter()
                    .filter(|address| {
                        state
                            .as_ref()
                            .is_none_or(|state| !state.has_created(address, before.as_ref()))
                    })
                    .collect();
            if !lines.is_empty() {
                self.write(UNRECORDED, lines.join("\n").as_bytes())?;
                // The log has the IDs. They stay out of messages, since an ID can be a secret.
                let kept = self.path("killed-apply.log");
                fs::copy(self.path(APPLY_LOG), &kept).at(&kept)?;
            }
            self.remove(LOCK_INFO)?;
        }
        self.remove(APPLY_LOG)
    }

    /// Fails while there may be resources that a change would create again or leave behind.
    pub(crate) fn check_recorded(&self) -> Result<(), Error> {
        let Some(addresses) = self.read(UNRECORDED)? else { return Ok(()) };
        Err(Error::State(format!(
            "OpenTofu ended before it recorded these resources, which may exist: {}; import or \
             delete them (killed-apply.log has the known IDs), and then delete {}",
            String::from_utf8_lossy(&addresses).replace('\n', ", "),
            self.path(UNRECORDED).display()
        )))
    }
}

pub(crate) fn read_if_present(path: &Path) -> Result<Option<Vec<u8>>, Error> {
    match fs::read(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some).at(path),
    }
}

/// Deletes a folder or a link, if it exists.
pub(crate) fn remove_folder(path: &Path) -> Result<(), Error> {
    if path.symlink_metadata().is_ok() { fs::remove_dir_all(path).at(path) } else { Ok(()) }
}
