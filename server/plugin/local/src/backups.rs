//! Copies of an application's database, and of its stack's state.

use std::fs::{DirBuilder, File};
use std::io::{self, Read, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::PathBuf;
use std::time::SystemTime;

use counterpart_plugin_sdk::Outcome;
use counterpart_plugin_sdk::operations::RestoreError;
use counterpart_plugin_sdk::problem::{Integrity, Invalid, NotFound};
use counterpart_plugin_sdk::types::{BackupItem, BackupRequest, DataClass, ProviderState};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::site::{Site, read, replace, write};
use crate::stack::{Stack, machine};

/// The data that a stack consists of.
const CLASSES: [DataClass; 2] = [DataClass::StackState, DataClass::Database];

#[derive(Debug, Clone)]
pub(crate) struct Backups {
    pub(crate) folder: PathBuf,
    site: Site,
}

/// The description of a backup, in a file next to its content.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Backup {
    id: Uuid,
    class: i32,
    bytes: u64,
    sha256: Vec<u8>,
    taken_at: SystemTime,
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
    let message = "stacks of this provider consist of a state and a database, and have no other data";
    let classes: Option<_> = request.classes.iter().map(known).collect();
    classes.ok_or_else(|| Invalid::new(Outcome::NothingChanged, message))
}

impl Backups {
    pub(crate) fn exist(&self) -> bool {
        std::fs::read_dir(&self.folder).is_ok_and(|mut files| files.next().is_some())
    }

    pub(crate) fn create(&self, class: DataClass, state: &ProviderState) -> io::Result<BackupItem> {
        DirBuilder::new().recursive(true).mode(0o700).create(&self.folder)?;
        let (id, mut copied) = (Uuid::new_v4(), Hashed::default());
        replace(&self.content(id), |file| {
            if class == DataClass::Database {
                // Notes that are added from now on do not belong to the backup.
                let length = self.site.database().metadata()?.len();
                return copied.copy(File::open(self.site.database())?.take(length), file);
            }
            copied.copy(&*serde_json::to_vec(&(state.format, &state.content))?, file)
        })?;
        let Hashed { bytes, sha256 } = copied;
        let sha256 = sha256.finalize().to_vec();
        let backup = Backup { id, class: class.into(), bytes, sha256, taken_at: SystemTime::now() };
        write(&self.folder.join(format!("{id}.json")), &backup)?;
        Ok(self.item(&backup))
    }

    /// Finds a backup, and compares its content with its digest.
    pub(crate) fn verified(&self, id: &str) -> Result<Backup, RestoreError> {
        let failed = machine(Outcome::NothingChanged);
        let missing = || NotFound::new(Outcome::NothingChanged, format!("there is no backup `{}`", id.escape_debug()));
        // Anything but an id could lead to another file.
        let id = Uuid::parse_str(id).map_err(|_| missing())?;
        let backup: Backup = read(&self.folder.join(format!("{id}.json"))).map_err(&failed)?.ok_or_else(missing)?;
        let mut content = Hashed::default();
        let copied = File::open(self.content(id)).and_then(|file| content.copy(file, &mut io::sink()));
        copied.map_err(&failed)?;
        if content.sha256.finalize()[..] != backup.sha256 {
            let message = format!("the backup `{id}` does not match its digest");
            return Err(Integrity::new(Outcome::NothingChanged, message).into());
        }
        Ok(backup)
    }

    /// Replaces the database, or returns the restored state. The application must not run.
    pub(crate) fn restore(&self, backup: &Backup) -> io::Result<Option<ProviderState>> {
        let mut content = File::open(self.content(backup.id))?;
        if backup.class == i32::from(DataClass::Database) {
            self.site.create()?;
            replace(&self.site.database(), |file| io::copy(&mut content, file).map(drop))?;
            return Ok(None);
        }
        let (format, content): (u32, Vec<u8>) = serde_json::from_reader(io::BufReader::new(content))?;
        Ok(Some(ProviderState { sha256: Sha256::digest(&content).to_vec(), content, format }))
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

    fn content(&self, id: Uuid) -> PathBuf {
        self.folder.join(format!("{id}.data"))
    }
}

/// The size and the digest of everything that was copied.
#[derive(Default)]
struct Hashed {
    bytes: u64,
    sha256: Sha256,
}

impl Hashed {
    fn copy(&mut self, mut from: impl Read, to: &mut impl Write) -> io::Result<()> {
        let mut buffer = vec![0; 64 << 10];
        loop {
            let length = from.read(&mut buffer)?;
            if length == 0 {
                return Ok(());
            }
            self.sha256.update(&buffer[..length]);
            self.bytes += length as u64;
            to.write_all(&buffer[..length])?;
        }
    }
}
