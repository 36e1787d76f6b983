//! The files of an application. Its provider and the application share them.

use std::collections::BTreeMap;
use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use counterpart_files::write_durably;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::data::remove_folder;
use crate::health::Probe;
use crate::stack::StackState;

/// A folder that only this user can open.
#[derive(Debug, Clone)]
pub(crate) struct Site {
    pub(crate) folder: PathBuf,
}

/// What the application has to know. A running one that was started with other settings is started
/// again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SiteSettings {
    pub(crate) title: String,
    /// Without it, the system chooses a port at the first start.
    pub(crate) port: Option<u16>,
    /// The token that is always valid.
    pub(crate) password: Token,
    /// Without it, the list of notes runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) command: Option<CommandSettings>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CommandSettings {
    /// A digest of each setting that can contain a secret, by its name.
    pub(crate) digests: BTreeMap<String, Vec<u8>>,
    pub(crate) probe: Probe,
    pub(crate) stop_seconds: u16,
}

/// A token that allows to write notes. Only its digest is stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Token {
    sha256: Vec<u8>,
    /// Tokens without it do not expire.
    expires_at: Option<SystemTime>,
}

impl Token {
    pub(crate) fn new(text: &str, expires_at: Option<SystemTime>) -> Self {
        Self { sha256: Sha256::digest(text).to_vec(), expires_at }
    }

    fn is_valid(&self) -> bool {
        self.expires_at.is_none_or(|end| end > SystemTime::now())
    }

    pub(crate) fn matches(&self, text: &str) -> bool {
        self.is_valid() && Sha256::digest(text)[..] == self.sha256
    }
}

impl Site {
    /// Creates the folder and empty data, if they do not exist yet.
    pub(crate) fn create(&self, state: &StackState) -> io::Result<()> {
        self.claim(state)?;
        if state.command.is_some() {
            return counterpart_files::create_private_directory(&self.data());
        }
        OpenOptions::new().append(true).create(true).open(self.database())?.sync_all()
    }

    /// Creates the folder, and records its owner before there is any data.
    pub(crate) fn claim(&self, state: &StackState) -> io::Result<()> {
        counterpart_files::create_private_directory(&self.folder)?;
        OpenOptions::new().append(true).create(true).open(self.log())?;
        write(&self.owner(), &state.owner)
    }

    /// Whether the stack exists, and was created with another state. Sites without a recorded owner
    /// go with such states.
    pub(crate) fn is_foreign(&self, state: &StackState) -> io::Result<bool> {
        Ok(match read::<Option<Uuid>>(&self.owner())? {
            Some(owner) => owner != state.owner,
            None => self.exists() && state.owner.is_some(),
        })
    }

    pub(crate) fn exists(&self) -> bool {
        self.database().is_file() || self.has_folder()
    }

    pub(crate) fn has_data_for(&self, state: &StackState) -> bool {
        if state.command.is_some() { self.has_folder() } else { self.database().is_file() }
    }

    fn has_folder(&self) -> bool {
        self.data().is_dir() || self.is_swapping_data()
    }

    /// The data first: if that fails, the owner is still recorded, and can try again.
    pub(crate) fn delete(&self) -> io::Result<()> {
        self.delete_data()?;
        if self.database().is_file() {
            std::fs::remove_file(self.database())?;
        }
        remove_folder(&self.folder)
    }

    /// The settings of the last start.
    pub(crate) fn started_with(&self) -> io::Result<Option<SiteSettings>> {
        read(&self.settings())
    }

    /// Adds a token, and removes those that have expired. Blocks while another process does the
    /// same.
    pub(crate) fn add_token(&self, token: Token) -> io::Result<()> {
        let lock = File::open(&self.folder)?;
        lock.lock()?;
        let mut tokens: Vec<Token> = read(&self.tokens())?.unwrap_or_default();
        tokens.retain(Token::is_valid);
        tokens.push(token);
        write(&self.tokens(), &tokens)
    }

    /// One note in each line.
    pub(crate) fn database(&self) -> PathBuf {
        self.folder.join("notes.txt")
    }

    /// The data of a command.
    pub(crate) fn data(&self) -> PathBuf {
        self.folder.join("data")
    }

    fn owner(&self) -> PathBuf {
        self.folder.join("owner.json")
    }

    pub(crate) fn log(&self) -> PathBuf {
        self.folder.join("application.log")
    }

    /// A file that the application keeps locked as long as it runs.
    pub(crate) fn lock(&self) -> PathBuf {
        self.folder.join("application.lock")
    }

    pub(crate) fn process(&self) -> PathBuf {
        self.folder.join("process.json")
    }

    pub(crate) fn settings(&self) -> PathBuf {
        self.folder.join("settings.json")
    }

    /// Tokens that expire.
    pub(crate) fn tokens(&self) -> PathBuf {
        self.folder.join("tokens.json")
    }
}

/// Runs work that blocks its thread for a while, such as copying a file.
pub(crate) async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
    tokio::task::spawn_blocking(work)
        .await
        .unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic()))
}

/// Reads a JSON file, or nothing if it does not exist.
pub(crate) fn read<T: DeserializeOwned>(path: &Path) -> io::Result<Option<T>> {
    let Some(text) = counterpart_files::if_found(std::fs::read(path))? else { return Ok(None) };
    Ok(Some(serde_json::from_slice(&text)?))
}

/// Writes a JSON file.
pub(crate) fn write(path: &Path, value: &impl Serialize) -> io::Result<()> {
    write_durably(path, 0o600, |file| file.write_all(&serde_json::to_vec(value)?))
}
