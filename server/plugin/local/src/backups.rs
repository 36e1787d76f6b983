//! Copies of an application's data, and of its stack's state.

use std::fs::File;
use std::io::{self, BufReader, BufWriter, Read, Write};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use counterpart_files::{remove_partial_files, write_durably};
use counterpart_plugin_sdk::operations::RestoreError;
use counterpart_plugin_sdk::problem::{Integrity, Invalid, NotFound};
use counterpart_plugin_sdk::types::{BackupItem, BackupRequest, DataClass, ProviderState};
use counterpart_plugin_sdk::{Outcome, State};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::site::{Site, read, write};
use crate::stack::{Stack, StackState, refusal, unchanged};

/// The data that a stack consists of.
const CLASSES: [DataClass; 2] = [DataClass::StackState, DataClass::Database];

#[derive(Debug, Clone)]
pub(crate) struct Backups {
    pub(crate) folder: PathBuf,
    site: Site,
}

/// The description of a backup, in a file next to its content.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Backup {
    pub(crate) id: Uuid,
    pub(crate) class: i32,
    /// Whether the content is a tar archive of the data folder of a command.
    #[serde(default)]
    pub(crate) is_folder: bool,
    bytes: u64,
    sha256: Vec<u8>,
    taken_at: SystemTime,
    expires_at: Option<SystemTime>,
}

impl Stack {
    pub(crate) fn backups(&self) -> Backups {
        Backups { folder: self.folder.join("backups"), site: self.site() }
    }
}

/// The requested classes of data. All of them are backed up if the request names none.
pub(crate) fn classes(request: &BackupRequest) -> Result<Vec<DataClass>, Invalid> {
    if request.classes.is_empty() {
        return Ok(CLASSES.to_vec());
    }
    let known = |number: &i32| CLASSES.into_iter().find(|class| i32::from(*class) == *number);
    let message =
        "stacks of this provider consist of a state and a database, and have no other data";
    let classes: Option<_> = request.classes.iter().map(known).collect();
    classes.ok_or_else(|| refusal(message))
}

impl Backups {
    pub(crate) fn exist(&self) -> bool {
        may_have_files(&self.folder)
    }

    /// A command must not run while its data is copied.
    pub(crate) fn create(
        &self,
        class: DataClass,
        state: &StackState,
        expires_at: Option<SystemTime>,
    ) -> io::Result<BackupItem> {
        counterpart_files::create_private_directory(&self.folder)?;
        let id = Uuid::new_v4();
        let is_folder = class == DataClass::Database && state.command.is_some();
        write_durably(&self.content(id), 0o600, |file| match class {
            _ if is_folder => self.site.pack_data(BufWriter::new(file)),
            DataClass::Database => {
                // Notes that are added from now on do not belong to the backup.
                let length = self.site.database().metadata()?.len();
                io::copy(&mut File::open(self.site.database())?.take(length), file).map(drop)
            }
            _ => {
                let stored = state.store().map_err(|error| io::Error::other(error.message))?;
                file.write_all(&serde_json::to_vec(&(stored.format, &stored.content))?)
            }
        })?;
        if is_folder && let Err(error) = self.require_files(id) {
            std::fs::remove_file(self.content(id))?;
            return Err(error);
        }
        let bytes = self.content(id).metadata()?.len();
        let sha256 = digest(&self.content(id))?;
        let taken_at = SystemTime::now();
        let backup =
            Backup { id, class: class.into(), is_folder, bytes, sha256, taken_at, expires_at };
        write(&self.description(id), &backup)?;
        Ok(self.item(&backup))
    }

    /// Fails for an archive without files, as that of a command which writes outside its data
    /// folder. It would look like a backup, and restoring it would only delete data.
    fn require_files(&self, id: Uuid) -> io::Result<()> {
        let mut archive = tar::Archive::new(BufReader::new(File::open(self.content(id))?));
        for entry in archive.entries()? {
            // The target of a link is not in the archive.
            if !is_folder_or_link(entry?.header().entry_type()) {
                return Ok(());
            }
        }
        Err(io::Error::other(format!(
            "the backup contains no files: only the data folder `{}` is backed up and restored, so \
             make the application write to `{{data}}` or `DATA_DIR`",
            self.site.data().display()
        )))
    }

    /// Deletes the backups that have expired and that one of the new ones succeeds. Returns their
    /// ids.
    pub(crate) fn delete_expired(&self, new: &[BackupItem]) -> io::Result<Vec<Uuid>> {
        let mut deleted = Vec::new();
        for file in std::fs::read_dir(&self.folder)? {
            let path = file?.path();
            let is_description = path.extension().is_some_and(|extension| extension == "json");
            let Some(Ok(Some(backup))) = is_description.then(|| read::<Backup>(&path)) else {
                continue;
            };
            let successor = new.iter().find(|item| item.data_class == backup.class);
            let is_old =
                successor.is_some() && new.iter().all(|item| item.id != backup.id.to_string());
            if is_old && backup.expires_at.is_some_and(|end| end <= SystemTime::now()) {
                std::fs::remove_file(path)?;
                std::fs::remove_file(self.content(backup.id))?;
                deleted.push(backup.id);
            }
        }
        Ok(deleted)
    }

    /// Finds a backup, and compares its content with its digest.
    pub(crate) fn verified(&self, id: &str) -> Result<Backup, RestoreError> {
        let missing = || {
            NotFound::new(
                Outcome::NothingChanged,
                format!("there is no backup `{}`", id.escape_debug()),
            )
        };
        // Anything but an id could lead to another file.
        let id = Uuid::parse_str(id).map_err(|_| missing())?;
        let backup: Backup = read(&self.description(id)).map_err(unchanged)?.ok_or_else(missing)?;
        if digest(&self.content(id)).map_err(unchanged)? != backup.sha256 {
            let message = format!("the backup `{id}` does not match its digest");
            return Err(Integrity::new(Outcome::NothingChanged, message).into());
        }
        if backup.is_folder {
            self.require_files(id).map_err(unchanged)?;
        }
        Ok(backup)
    }

    pub(crate) fn state(&self, backup: &Backup) -> io::Result<ProviderState> {
        let (format, content): (u32, Vec<u8>) =
            serde_json::from_slice(&std::fs::read(self.content(backup.id))?)?;
        Ok(ProviderState { sha256: Sha256::digest(&content).to_vec(), content, format })
    }

    /// Does the part of a restore during which the application can still run.
    pub(crate) fn stage(&self, backup: &Backup) -> io::Result<()> {
        if backup.is_folder {
            self.site.stage_data(BufReader::new(File::open(self.content(backup.id))?))
        } else {
            Ok(())
        }
    }

    /// Replaces the data by a staged backup. The application must not run.
    pub(crate) fn put_in_place(&self, backup: &Backup) -> io::Result<()> {
        if backup.is_folder {
            return self.site.swap_data();
        }
        let mut content = File::open(self.content(backup.id))?;
        remove_partial_files(&self.site.database())?;
        write_durably(&self.site.database(), 0o600, |file| io::copy(&mut content, file).map(drop))
    }

    pub(crate) fn item(&self, backup: &Backup) -> BackupItem {
        BackupItem {
            id: backup.id.to_string(),
            data_class: backup.class,
            location: self.content(backup.id).display().to_string(),
            bytes: backup.bytes,
            sha256: backup.sha256.clone(),
            taken_at: Some(backup.taken_at.into()),
        }
    }

    fn description(&self, id: Uuid) -> PathBuf {
        self.folder.join(format!("{id}.json"))
    }

    fn content(&self, id: Uuid) -> PathBuf {
        self.folder.join(format!("{id}.data"))
    }
}

fn is_folder_or_link(kind: tar::EntryType) -> bool {
    kind.is_dir() || kind.is_symlink()
}

fn digest(path: &Path) -> io::Result<Vec<u8>> {
    let mut file = File::open(path)?;
    let mut sha256 = Sha256::new();
    let mut buffer = vec![0; 64 << 10];
    while let length @ 1.. = file.read(&mut buffer)? {
        sha256.update(&buffer[..length]);
    }
    Ok(sha256.finalize().to_vec())
}

/// A folder that cannot be read counts, so that a teardown keeps it.
fn may_have_files(folder: &Path) -> bool {
    match std::fs::read_dir(folder) {
        Ok(mut files) => files.next().is_some(),
        Err(error) => error.kind() != io::ErrorKind::NotFound,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_missing_or_empty_folder_has_no_backups() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("backups");
        assert!(!may_have_files(folder.path()) && !may_have_files(&path));
        // Unlike missing permissions, this also keeps root from listing it.
        std::fs::write(&path, "").unwrap();
        assert!(may_have_files(&path));
    }
}
