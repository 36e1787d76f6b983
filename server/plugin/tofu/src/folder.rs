//! The files of a stack on this machine.

use std::fs::{self, File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use counterpart_plugin_sdk::problem::{Invalid, Upstream};
use counterpart_tofu::Error;
use uuid::Uuid;

use crate::failure::{machine, refusal};

/// OpenTofu's folder, with its state.
pub(crate) const WORK: &str = "work";
pub(crate) const MODULE: &str = "module";
pub(crate) const BACKUPS: &str = "backups";
const STACKS: &str = "stacks";
const MARK: &str = "ahead-of-host";
const APPLY_ID: &str = "apply-id";
const KEY: &str = "fingerprint.key";

/// Leaves time for the work itself within the 60 seconds that the contract gives to `Status`.
pub(crate) const LOCK_WAIT: Duration = Duration::from_secs(40);
const POLL: Duration = Duration::from_millis(50);

/// The locked folder of a stack. The lock of a workspace is not enough, since its module is
/// unpacked before.
pub(crate) struct Folder {
    pub(crate) name: String,
    pub(crate) path: PathBuf,
    _lock: File,
}

impl Folder {
    pub(crate) async fn lock<E: From<Invalid> + From<Upstream>>(name: &str) -> Result<Self, E> {
        let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || "-._".contains(letter);
        if !name.starts_with(|first: char| first.is_ascii_alphanumeric())
            || !name.chars().all(is_allowed)
        {
            let message = "the name of a stack must begin with a letter or digit, and may also \
                           contain `-`, `.` and `_`";
            return Err(refusal(message).into());
        }
        let failed = machine("use the folder of the stack");
        let path = Self::path_of(name).map_err(&failed)?;
        let lock = wait_for_lock(&path).await.map_err(&failed)?;
        Ok(Self { name: name.to_owned(), path, _lock: lock })
    }

    pub(crate) fn path_of(name: &str) -> io::Result<PathBuf> {
        Ok(root()?.join(STACKS).join(name))
    }

    /// Returns the directories of the other stacks that were used on this machine.
    pub(crate) fn other_stacks(&self) -> io::Result<Vec<PathBuf>> {
        let entries = fs::read_dir(root()?.join(STACKS))?;
        let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
        paths.retain(|path| *path != self.path && path.is_dir());
        Ok(paths)
    }

    /// Call it before OpenTofu changes resources.
    pub(crate) fn mark(&self) -> Result<(), Upstream> {
        let mark = self.path.join(MARK);
        let durable = File::create(&mark).and_then(|_| counterpart_files::sync_directory(&mark));
        durable.map_err(machine("write to the folder of the stack"))
    }

    /// Call it when the host has stored the state of the folder.
    pub(crate) fn unmark(&self) {
        // A mark that stays loses nothing, and the next operation tries again.
        let _ = fs::remove_file(self.path.join(MARK));
    }

    /// A random UUID that only this folder has.
    pub(crate) fn key(&self) -> io::Result<String> {
        let path = self.path.join(KEY);
        let stored = fs::read_to_string(&path).ok().filter(|key| Uuid::parse_str(key).is_ok());
        if let Some(key) = stored {
            return Ok(key);
        }

        let key = Uuid::new_v4().to_string();
        fs::write(path, &key)?;
        Ok(key)
    }

    /// Returns a new ID for an apply, and remembers that it runs in this folder.
    pub(crate) fn begin_apply(&self) -> Result<String, Upstream> {
        let id = Uuid::new_v4().to_string();
        fs::write(self.path.join(WORK).join(APPLY_ID), &id)
            .map_err(machine("write to the folder of the stack"))?;
        Ok(id)
    }

    pub(crate) fn apply_id(&self) -> Option<String> {
        fs::read_to_string(self.path.join(WORK).join(APPLY_ID)).ok()
    }

    pub(crate) fn is_ahead(&self) -> bool {
        self.path.join(MARK).exists()
    }
}

/// The folder for all stacks. A temporary one would not outlast the crash that it is needed for.
fn root() -> io::Result<PathBuf> {
    let folder =
        |name: &str| std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    let data = folder("XDG_DATA_HOME").or_else(|| Some(folder("HOME")?.join(".local/share")));
    let root = folder("COUNTERPART_TOFU_ROOT").or_else(|| Some(data?.join("counterpart-tofu")));
    std::path::absolute(
        root.ok_or_else(|| io::Error::other("neither COUNTERPART_TOFU_ROOT nor HOME is set"))?,
    )
}

async fn wait_for_lock(folder: &Path) -> io::Result<File> {
    counterpart_files::create_ignored_directory(folder)?;
    // NFS locks only files that are open for writing.
    let lock = File::options().create(true).append(true).open(folder.join("lock"))?;
    let since = Instant::now();
    loop {
        match lock.try_lock() {
            Ok(()) => return Ok(lock),
            Err(TryLockError::WouldBlock) if since.elapsed() < LOCK_WAIT => {}
            Err(TryLockError::WouldBlock) => return Err(io::Error::other(Error::Busy)),
            Err(TryLockError::Error(error)) => return Err(error),
        }
        tokio::time::sleep(POLL).await;
    }
}
