//! The list of resources that an interrupted apply may have created, and the error that reports it.
//!
//! [`recovery`](crate::recovery) writes the list, and an operator empties it entry by entry.

use std::fmt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::error::Error;
use crate::folder::Folder;
use crate::messages::{self, Creations};
use crate::state::State;
use crate::workspace::Workspace;

/// One address per line. Earlier releases read and write this file too.
const UNRECORDED: &str = "unrecorded.txt";
/// Follows an address in [`UNRECORDED`].
const NOT_STARTED: &str = " (no start logged)";
/// The log that belongs to [`UNRECORDED`]. Its IDs stay out of messages, since they can be secret.
pub(crate) const KEPT_LOG: &str = "killed-apply.log";

/// The provisioner API cuts off the reason for an unknown state after 512 characters.
const IN_REFUSAL: Room = Room { names: 5, characters: 512 };
/// A failed job's log may be all that's left of a CI runner, so it names more resources. The
/// provisioner API cuts off a change's description after 4,096 characters.
const IN_FAILED_APPLY: Room = Room { names: 50, characters: 2500 };

/// How much of a message the resources' names may fill.
#[derive(Clone, Copy)]
struct Room {
    names: usize,
    characters: usize,
}

/// A resource that an interrupted apply may have created without recording it in the state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unrecorded {
    address: String,
    progress: Progress,
    /// Whether the state has an object at this address, which the apply was going to replace.
    is_replacement: bool,
}

/// How far a creation got, according to OpenTofu's log.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Progress {
    /// The log can be cut off, so the creation may still have started.
    Planned,
    Started,
    Finished {
        log: PathBuf,
    },
    /// The log isn't on this machine.
    Unknown,
}

impl Unrecorded {
    /// The resource's address, such as `postgresql_database.main`.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Tells an operator what's known about the resource. The text contains no IDs.
    pub fn status(&self) -> String {
        let progress = match &self.progress {
            Progress::Planned => "no start logged".to_owned(),
            Progress::Started => "creation started".to_owned(),
            Progress::Unknown => "planned; this machine has no log of it".to_owned(),
            Progress::Finished { log } => format!("created; see `{}` for its ID", log.display()),
        };
        if self.is_replacement {
            format!("replacement, {progress}; only a new object counts, not the old one")
        } else {
            progress
        }
    }

    /// Creates an entry for the list, which only stores whether the creation started.
    pub(crate) fn new(address: &str, start: Start) -> Self {
        let progress = match start {
            Start::Logged => Progress::Started,
            Start::NotLogged => Progress::Planned,
        };
        Self { address: address.to_owned(), progress, is_replacement: false }
    }

    fn to_line(&self) -> String {
        let note = if self.progress == Progress::Planned { NOT_STARTED } else { "" };
        format!("{}{note}", self.address)
    }
}

impl fmt::Display for Unrecorded {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let prefix = if self.is_replacement { "the replacement for " } else { "" };
        write!(f, "{prefix}{}", self.to_line())
    }
}

/// Whether OpenTofu logged the start of a creation.
#[derive(Clone, Copy)]
pub(crate) enum Start {
    Logged,
    NotLogged,
}

/// Fails if an apply may have created resources that an instance's state doesn't record.
///
/// Call it before deleting an instance's directory without a [`Workspace`]. It waits up to
/// `lock_wait` for a running operation.
pub async fn check_recorded(directory: &Path, lock_wait: Duration) -> Result<(), Error> {
    RecoveryCommand::default().check_recorded(directory, lock_wait).await
}

/// The command line with which an operator resolves an instance's unrecorded resources. Without
/// one, errors describe the manual steps.
#[derive(Debug, Clone, Default)]
pub struct RecoveryCommand(Option<String>);

impl RecoveryCommand {
    /// Takes a command line that's ready to paste into a shell.
    pub fn new(command_line: String) -> Self {
        let mut way_out = command_line;
        way_out.insert_str(0, "run `");
        way_out.push('`');
        Self(Some(way_out))
    }

    /// Adds words that follow the command in errors, such as "as the server's user".
    #[must_use]
    pub fn with_advice(self, advice: &str) -> Self {
        Self(self.0.map(|way_out| format!("{way_out} {advice}")))
    }

    /// Like [`check_recorded`], but the error names this command.
    pub async fn check_recorded(&self, directory: &Path, lock_wait: Duration) -> Result<(), Error> {
        if !directory.exists() {
            return Ok(());
        }

        let folder = Folder::lock(directory, lock_wait).await?;
        folder.recover()?;
        folder.check_recorded(self)
    }

    /// Puts the way out first, since callers cut off long messages.
    fn explain(&self, unrecorded: &[Unrecorded], room: Room) -> String {
        let manual_steps = "import the resources that were created, then delete the list";
        let way_out = self.0.as_deref().unwrap_or(manual_steps);
        let naming = |count: usize| {
            let names: Vec<String> =
                unrecorded.iter().take(count).map(ToString::to_string).collect();
            let rest = match unrecorded.len().saturating_sub(count) {
                0 => String::new(),
                more => format!(" and {more} more"),
            };
            let names = names.join(", ");
            format!(
                "an apply was interrupted; to recover, {way_out}; these unrecorded resources may \
                 exist: {names}{rest}"
            )
        };

        let mut candidates = (2..=room.names).rev().map(naming);
        let text = candidates.find(|text| text.chars().count() < room.characters);
        text.unwrap_or_else(|| naming(1))
    }
}

impl Workspace {
    /// Treats these addresses as [unrecorded](Self::unrecorded) too, for as long as this workspace
    /// is open. They come from an apply that was interrupted on another machine.
    pub fn add_unrecorded(&mut self, addresses: Vec<String>) {
        self.folder.unrecorded_elsewhere = addresses;
    }

    /// Lists the resources that block changes after an interrupted apply, with the creations that
    /// are known to have started first.
    pub async fn unrecorded(&mut self) -> Result<Vec<Unrecorded>, Error> {
        self.settle().await?;
        self.folder.unrecorded()
    }

    /// Returns the names and contents of the files that describe the
    /// [unrecorded](Self::unrecorded) resources: their list, and OpenTofu's log if there is one.
    /// The log can contain secrets.
    pub fn unrecorded_files(&self) -> Result<Vec<(&'static str, Vec<u8>)>, Error> {
        let Some(list) = self.folder.read(UNRECORDED)? else { return Ok(Vec::new()) };
        let mut files = vec![(UNRECORDED, list)];
        files.extend(self.folder.read(KEPT_LOG)?.map(|log| (KEPT_LOG, log)));
        Ok(files)
    }

    /// Fails while there are [unrecorded](Self::unrecorded) resources, as plans and deletions do.
    pub async fn check_recorded(&mut self) -> Result<(), Error> {
        self.settle().await?;
        self.folder.check_recorded(&self.tofu.recovery_command)
    }
}

impl Folder {
    /// Fails while there may be resources that a change would create again or leave behind.
    pub(crate) fn check_recorded(&self, command: &RecoveryCommand) -> Result<(), Error> {
        let unrecorded = self.unrecorded()?;
        if unrecorded.is_empty() {
            return Ok(());
        }

        let list = self.path(UNRECORDED);
        let resources: Vec<String> = unrecorded.iter().map(ToString::to_string).collect();
        let resources = resources.join(", ");
        // Not a warning, which a plugin host would print in addition to the error.
        tracing::info!(list = %list.display(), resources, "unrecorded resources block changes");
        let mut text = command.explain(&unrecorded, IN_REFUSAL);
        if list.exists() {
            text.push_str(&format!("; the full list is in `{}`", list.display()));
        }
        Err(Error::State(text))
    }

    /// Adds the way out to an apply's error, if that apply left resources unrecorded.
    pub(crate) fn report_unrecorded(&self, error: Error, command: &RecoveryCommand) -> Error {
        let unrecorded = self.unrecorded().unwrap_or_default();
        if unrecorded.is_empty() {
            return error;
        }

        let text = command.explain(&unrecorded, IN_FAILED_APPLY);
        match error {
            Error::Failed(diagnostics) => Error::Failed(format!("{text}; cause: {diagnostics}")),
            // This cause is short, and has to be fixed first, as with a full disk.
            Error::Io(cause) => Error::Io(format!("{cause}; {text}")),
            // A cancellation has no text, and its caller may have stopped waiting for the result.
            other => {
                // A plugin host shows the target, so use the prefix of the provider's other lines.
                tracing::warn!(target: "tofu", "{text}");
                other
            }
        }
    }

    /// Reads the log of the latest apply that left resources unrecorded.
    pub(crate) fn interrupted_creations(&self) -> Result<Creations, Error> {
        Ok(messages::creations(&self.read(KEPT_LOG)?.unwrap_or_default()))
    }

    /// Warns about a decision that the log contradicts, and points to the ID without showing it.
    pub(crate) fn contradiction(&self, problem: &str) -> String {
        format!(
            "{problem}; until the next apply, you can correct this with `--import` and the \
             resource's `id_value` from `{}`",
            self.path(KEPT_LOG).display()
        )
    }

    pub(crate) fn is_unrecorded(&self, address: &str) -> Result<bool, Error> {
        Ok(self.unrecorded()?.iter().any(|entry| entry.address == address))
    }

    /// Replaces the list, or deletes it if there are no entries.
    pub(crate) fn write_unrecorded(&self, entries: &[Unrecorded]) -> Result<(), Error> {
        if entries.is_empty() {
            return self.remove(UNRECORDED);
        }
        let lines: Vec<String> = entries.iter().map(Unrecorded::to_line).collect();
        self.write(UNRECORDED, lines.join("\n").as_bytes())
    }

    pub(crate) fn remove_unrecorded(&mut self, address: &str) -> Result<(), Error> {
        self.unrecorded_elsewhere.retain(|other| other != address);
        let mut entries = self.unrecorded()?;
        entries.retain(|entry| entry.address != address && entry.progress != Progress::Unknown);
        self.write_unrecorded(&entries)
    }

    /// Reads the list, and adds what the state and the log say about each entry.
    fn unrecorded(&self) -> Result<Vec<Unrecorded>, Error> {
        let list = self.read(UNRECORDED)?.unwrap_or_default();
        if list.is_empty() && self.unrecorded_elsewhere.is_empty() {
            return Ok(Vec::new());
        }
        let state = State::read(&self.root).ok().flatten();
        let recorded = state.as_ref().map_or_default(State::resources);
        let finished = self.interrupted_creations()?.finished;

        let entry = |address: &str, progress| {
            let is_replacement = recorded.iter().any(|recorded| recorded == address);
            Unrecorded { address: address.to_owned(), progress, is_replacement }
        };
        let parse = |line: &str| match line.strip_suffix(NOT_STARTED) {
            Some(address) => entry(address, Progress::Planned),
            None if finished.contains_key(line) => {
                entry(line, Progress::Finished { log: self.path(KEPT_LOG) })
            }
            None => entry(line, Progress::Started),
        };
        let list = String::from_utf8_lossy(&list);
        let mut entries: Vec<_> = list.lines().filter(|line| !line.is_empty()).map(parse).collect();
        for address in &self.unrecorded_elsewhere {
            if entries.iter().all(|own| own.address != *address) {
                entries.push(entry(address, Progress::Unknown));
            }
        }
        Ok(entries)
    }
}
