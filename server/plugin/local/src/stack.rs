//! The state of a stack, and its place on the machine.

use std::fmt;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};

use counterpart_plugin_sdk::problem::{Conflict, Invalid, Upstream};
use counterpart_plugin_sdk::{Migration, Outcome, Secret, State};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::command::UserCommand;
use crate::settings::Settings;
use crate::site::{Site, SiteSettings, Token};

/// What the provider has to know about a stack. The host stores it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct StackState {
    pub(crate) title: String,
    pub(crate) port: Option<u16>,
    pub(crate) password: Secret,
    /// Without it, the list of notes runs.
    pub(crate) command: Option<UserCommand>,
    /// Chosen with the first plan and recorded in the site, so that a checkout with another state
    /// cannot change the stack. States of format 1 have none.
    pub(crate) owner: Option<Uuid>,
    /// Whether `apply` may take the site over from another owner.
    #[serde(default)]
    pub(crate) adopts: bool,
    #[serde(default)]
    pub(crate) deletes_expired_backups: bool,
    /// Where the stack was planned, until it is destroyed. A shared state also reaches other users
    /// and machines, where a missing folder does not mean that the stack is gone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) place: Option<Place>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Place {
    folder: String,
    /// Only known on Linux.
    machine: Option<String>,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}`", self.folder)?;
        self.machine.as_ref().map_or(Ok(()), |machine| write!(f, " on `{machine}`"))
    }
}

impl State for StackState {
    // Format 2 only adds properties. It has its own number because a reader of format 1 would
    // ignore the command.
    const MIGRATIONS: &[Migration] = &[Ok];
}

impl StackState {
    /// The state for new settings. A random password stays the same.
    pub(crate) fn new(settings: Settings, prior: Option<Self>) -> io::Result<Self> {
        let command = UserCommand::new(&settings)?;
        let owner = prior.as_ref().map_or_else(|| Some(Uuid::new_v4()), |prior| prior.owner);
        let place = prior.as_ref().and_then(|prior| prior.place.clone());
        let password = settings.password.or_else(|| prior.map(|prior| prior.password));
        Ok(Self {
            title: settings.title.unwrap_or_else(|| "Notes".to_owned()),
            port: settings.port,
            password: password.unwrap_or_else(|| Secret::new(Uuid::new_v4().simple().to_string())),
            command,
            owner,
            adopts: settings.adopt,
            deletes_expired_backups: settings.delete_expired_backups,
            place,
        })
    }

    pub(crate) fn site_settings(&self) -> SiteSettings {
        let password = Token::new(self.password.reveal(), None);
        let command = self.command.as_ref().map(UserCommand::site_settings);
        SiteSettings { title: self.title.clone(), port: self.port, password, command }
    }
}

/// The folder of a stack. It contains the application's files and, next to them, the backups, which
/// remain when the stack is destroyed.
#[derive(Debug, Clone)]
pub(crate) struct Stack {
    pub(crate) folder: PathBuf,
}

impl Stack {
    /// The name comes from the host, and must not lead to another folder.
    pub(crate) fn new(root: &Path, name: &str) -> Result<Self, Invalid> {
        let is_safe = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
        if name.is_empty()
            || name.len() > 100
            || name.starts_with('.')
            || !name.bytes().all(is_safe)
        {
            let message = "the name of the stack must consist of letters, digits, `-`, `_` and `.`";
            return Err(refusal(message));
        }
        Ok(Self { folder: root.join(name) })
    }

    pub(crate) fn place(&self) -> Place {
        // Elsewhere, the name can change with the network.
        let machine = whoami::hostname().ok().filter(|_| cfg!(target_os = "linux"));
        Place { folder: self.folder.display().to_string(), machine }
    }

    pub(crate) fn site(&self) -> Site {
        Site { folder: self.folder.join("site") }
    }

    /// Rejects other operations on the stack as long as the result exists.
    pub(crate) fn lock(&self) -> Result<StackLock, Conflict> {
        let conflict = |message: String| Conflict {
            retryable: true,
            ..Conflict::new(Outcome::NothingChanged, message)
        };
        let created = counterpart_files::create_ignored_directory(&self.folder);
        let lock = created.and_then(|()| File::create(self.folder.join("operation.lock")));
        let lock =
            lock.map_err(|error| conflict(format!("the stack cannot be locked: {error}")))?;
        match lock.try_lock() {
            Ok(()) => Ok(StackLock(lock)),
            Err(_) => Err(conflict("another operation is changing the stack".to_owned())),
        }
    }
}

pub(crate) struct StackLock(File);

/// Closing the file is not enough: a process that another thread is just starting shares it for a
/// moment.
impl Drop for StackLock {
    fn drop(&mut self) {
        let _ = self.0.unlock();
    }
}

/// Converts errors of the machine, which is the cloud of this provider.
pub(crate) fn machine(outcome: Outcome) -> impl Fn(io::Error) -> Upstream {
    move |error| Upstream::new(outcome, error.to_string())
}

/// Converts an error of the machine that occurred before anything was changed.
pub(crate) fn unchanged(error: io::Error) -> Upstream {
    machine(Outcome::NothingChanged)(error)
}

/// The error for a request that's rejected before anything was changed.
pub(crate) fn refusal(message: impl Into<String>) -> Invalid {
    Invalid::new(Outcome::NothingChanged, message)
}
