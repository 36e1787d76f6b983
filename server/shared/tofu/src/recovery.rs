//! Keeps track of resources when an apply can't save its state, as after a kill or on a full disk.
//!
//! Any file that's written during such an apply can be missing or cut off, including the log. So
//! the planned creations are stored before OpenTofu starts. Unless OpenTofu is known to have saved
//! its final state, those that aren't in the last whole state may exist, and block all changes.
//! Even a saved state is missing the creations that were under way when a provider or OpenTofu
//! crashed, so those block changes too.
//!
//! Recovery can itself run out of space. It deletes its evidence last, so it's safe to retry.

use std::collections::BTreeSet;

use crate::error::Error;
use crate::folder::{APPLY_LOG, CHECKPOINT, Folder, PREVIOUS_STATE, STATE};
use crate::messages::{self, LogEnd};
use crate::snapshot::copy::COPY;
use crate::state::{State, is_cut_off};
use crate::unrecorded::{KEPT_LOG, Start, Unrecorded};

/// The addresses that the current apply plans to create, one per line. Releases up to 0.1.7 only
/// leave the log.
const PLANNED: &str = "planned-creations.txt";
/// The file that OpenTofu tries to write in its working directory if it can't save the state.
/// Since 1.13, it also writes a partial state there when it panics.
const ERRORED_STATE: &str = "errored.tfstate";
/// OpenTofu's description of its state lock, which it deletes unless it's killed.
const LOCK_INFO: &str = ".terraform.tfstate.lock.info";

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
        let log = self.read(APPLY_LOG)?.unwrap_or_default();
        if self.path(PLANNED).exists()
            && let Some(errored) = self.read_whole_state(&errored_state())?
        {
            let unrecorded = self.find_undecided(&log, Some(&errored))?;
            return self.conclude(&unrecorded, || self.rename(&errored_state(), STATE));
        }

        let state = match State::read(&self.root) {
            // No known apply caused this damage. Using the state fails, but it can be replaced.
            Err(Error::State(_)) => return Ok(()),
            result => result?,
        };
        if self.is_state_final(&log)? {
            if !messages::has_lost_provider(&log) {
                return self.end_apply();
            }
            return self.conclude(&self.find_undecided(&log, state.as_ref())?, || Ok(()));
        }

        self.conclude(&self.find_unrecorded(&log, state.as_ref())?, || match &state {
            Some(state) => self.write(STATE, state.as_bytes()),
            None => self.remove(STATE),
        })
    }

    /// Stores the outcome of a recovery, in an order that's safe to interrupt.
    fn conclude(
        &self,
        unrecorded: &[Unrecorded],
        restore_state: impl FnOnce() -> Result<(), Error>,
    ) -> Result<(), Error> {
        if unrecorded.is_empty() {
            restore_state()?;
        } else {
            // Two applies that logged nothing can't be told apart by their logs.
            self.remove_import_history()?;
            self.write_unrecorded(unrecorded)?;
            restore_state()?;
            self.rename(APPLY_LOG, KEPT_LOG)?;
        }
        self.end_apply()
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

    /// Returns the planned creations that are missing from an outdated state, started ones first.
    fn find_unrecorded(&self, log: &[u8], state: Option<&State>) -> Result<Vec<Unrecorded>, Error> {
        let started = messages::creations(log).started;
        let planned = self.read(PLANNED)?.unwrap_or_default();
        let planned: BTreeSet<String> =
            String::from_utf8_lossy(&planned).lines().map(str::to_owned).collect();

        let mut unrecorded = self.missing_from(state, &started, Start::Logged)?;
        unrecorded.extend(self.missing_from(state, &(&planned - &started), Start::NotLogged)?);
        Ok(unrecorded)
    }

    /// Returns the started creations whose outcome neither the log nor OpenTofu's last state shows.
    fn find_undecided(&self, log: &[u8], state: Option<&State>) -> Result<Vec<Unrecorded>, Error> {
        let creations = messages::creations(log);
        let recorded = state.map_or_default(State::resources);
        let mut undecided = &creations.started - &creations.failed;
        // A replacement can have the old object's ID, so only the log shows that it's new.
        undecided.retain(|address| {
            !(creations.finished.contains_key(address) && recorded.contains(address))
        });
        self.missing_from(state, &undecided, Start::Logged)
    }

    fn missing_from(
        &self,
        state: Option<&State>,
        creations: &BTreeSet<String>,
        start: Start,
    ) -> Result<Vec<Unrecorded>, Error> {
        let before = self.read_whole_state(PREVIOUS_STATE)?;
        let missing = creations.iter().filter(|address| {
            state.is_none_or(|state| !state.has_created(address, before.as_ref()))
        });
        Ok(missing.map(|address| Unrecorded::new(address, start)).collect())
    }

    fn read_whole_state(&self, name: &str) -> Result<Option<State>, Error> {
        Ok(self.read(name)?.and_then(|bytes| State::from_bytes(bytes).ok()))
    }
}

fn errored_state() -> String {
    format!("{COPY}/{ERRORED_STATE}")
}
