//! Keeps track of resources when an apply can't save its state, as after a kill or on a full disk.
//!
//! Any file that's written during such an apply can be missing or cut off, including the log. So
//! the planned creations are stored before OpenTofu starts. Unless OpenTofu is known to have saved
//! its final state, those that aren't in the last whole state may exist, and block all changes.
//!
//! Recovery can itself run out of space. It deletes its evidence last, so it's safe to retry.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use crate::error::Error;
use crate::folder::{APPLY_LOG, CHECKPOINT, Folder, PREVIOUS_STATE, STATE};
use crate::messages::{self, LogEnd};
use crate::snapshot::copy::COPY;
use crate::state::{State, is_cut_off};

/// The addresses that the current apply plans to create, one per line. Releases up to 0.1.7 only
/// leave the log.
const PLANNED: &str = "planned-creations.txt";
/// The file that OpenTofu tries to write in its working directory if it can't save the state.
const ERRORED_STATE: &str = "errored.tfstate";
/// OpenTofu's description of its state lock, which it deletes unless it's killed.
const LOCK_INFO: &str = ".terraform.tfstate.lock.info";
const UNRECORDED: &str = "unrecorded.txt";
/// The log that belongs to [`UNRECORDED`]. Its IDs stay out of messages, since they can be secret.
const KEPT_LOG: &str = "killed-apply.log";

/// Fails if an apply may have created resources that an instance's state doesn't record.
///
/// Call it before deleting an instance's directory without a [`Workspace`](crate::Workspace). It
/// waits up to `lock_wait` for a running operation.
pub async fn check_recorded(directory: &Path, lock_wait: Duration) -> Result<(), Error> {
    if !directory.exists() {
        return Ok(());
    }

    let folder = Folder::lock(directory, lock_wait).await?;
    folder.recover()?;
    folder.check_recorded()
}

impl Folder {
    /// Stores the addresses that the next apply may create, if there's room to start it.
    pub(crate) fn begin_apply(&self, creations: &[&str]) -> Result<(), Error> {
        self.check_space()?;
        self.write(PLANNED, creations.join("\n").as_bytes())
    }

    /// Deletes the evidence of an apply whose resources are all accounted for.
    pub(crate) fn end_apply(&self) -> Result<(), Error> {
        for name in [PLANNED, APPLY_LOG, CHECKPOINT, LOCK_INFO] {
            self.remove(name)?;
        }
        // A later apply mustn't mistake this file for its own, but an operator may need its IDs.
        self.rename(&errored_state(), ERRORED_STATE)
    }

    /// Restores the last whole state after a failed apply, and lists the resources missing from it.
    pub(crate) fn recover(&self) -> Result<(), Error> {
        if self.path(PLANNED).exists() && self.read_whole_state(&errored_state())?.is_some() {
            self.rename(&errored_state(), STATE)?;
            return self.end_apply();
        }

        let state = match State::read(&self.root) {
            // No known apply caused this damage. Using the state fails, but it can be replaced.
            Err(Error::State(_)) => return Ok(()),
            result => result?,
        };
        let log = self.read(APPLY_LOG)?.unwrap_or_default();
        if self.is_state_final(&log)? {
            return self.end_apply();
        }

        let unrecorded = self.find_unrecorded(&log, state.as_ref())?;
        if !unrecorded.is_empty() {
            self.write(UNRECORDED, unrecorded.join("\n").as_bytes())?;
        }
        match &state {
            Some(state) => self.write(STATE, state.as_bytes())?,
            None => self.remove(STATE)?,
        }
        if !unrecorded.is_empty() {
            self.rename(APPLY_LOG, KEPT_LOG)?;
        }
        self.end_apply()
    }

    /// Fails while there may be resources that a change would create again or leave behind.
    pub(crate) fn check_recorded(&self) -> Result<(), Error> {
        let Some(addresses) = self.read(UNRECORDED)? else { return Ok(()) };
        Err(Error::State(format!(
            "OpenTofu ended before it recorded these resources, which may exist: {}; import or \
             delete them ({KEPT_LOG} has the known IDs), and then delete {}",
            String::from_utf8_lossy(&addresses).replace('\n', ", "),
            self.path(UNRECORDED).display()
        )))
    }

    /// Returns true if the state file includes everything that the latest apply did.
    fn is_state_final(&self, log: &[u8]) -> Result<bool, Error> {
        let is_cut_off = self.read(STATE)?.is_some_and(|bytes| is_cut_off(&bytes));
        if is_cut_off || self.path(&errored_state()).exists() {
            return Ok(false);
        }

        Ok(match messages::log_end(log) {
            LogEnd::Orderly => true,
            // OpenTofu changes nothing until it has locked the state.
            LogEnd::Blank => !self.path(LOCK_INFO).exists(),
            LogEnd::Abrupt => false,
        })
    }

    /// Returns the lines of [`UNRECORDED`], with the creations that are known to have begun first.
    fn find_unrecorded(&self, log: &[u8], state: Option<&State>) -> Result<Vec<String>, Error> {
        let before = self.read_whole_state(PREVIOUS_STATE)?;
        let started = messages::attempted_creations(log);
        let planned = self.read(PLANNED)?.unwrap_or_default();
        let planned: BTreeSet<String> =
            String::from_utf8_lossy(&planned).lines().map(str::to_owned).collect();

        let mut lines = Vec::new();
        for address in started.iter().chain(planned.difference(&started)) {
            if state.is_none_or(|state| !state.has_created(address, before.as_ref())) {
                let note = if started.contains(address) { "" } else { " (no start logged)" };
                lines.push(format!("{address}{note}"));
            }
        }
        Ok(lines)
    }

    fn read_whole_state(&self, name: &str) -> Result<Option<State>, Error> {
        Ok(self.read(name)?.and_then(|bytes| State::from_bytes(bytes).ok()))
    }
}

fn errored_state() -> String {
    format!("{COPY}/{ERRORED_STATE}")
}
