//! Replaces the data and the state of a stack by verified backups.
//!
//! `restore` checks the digest and unpacks the archive next to the data, then stops the command,
//! swaps the folders, and restarts it.

use std::path::Path;

use counterpart_plugin_sdk::operations::RestoreError;
use counterpart_plugin_sdk::problem::{Invalid, Upstream};
use counterpart_plugin_sdk::types::DataClass;
use counterpart_plugin_sdk::{Outcome, State};

use crate::backups::Backup;
use crate::site::{Site, blocking};
use crate::stack::{Stack, StackState, machine, refusal, unchanged};

/// Backups that fit together and to the stack.
pub(crate) struct Restore {
    stack: Stack,
    data: Option<Backup>,
    present: StackState,
    restored: StackState,
}

impl Restore {
    pub(crate) fn new(
        stack: &Stack,
        present: &StackState,
        backups: &[Backup],
    ) -> Result<Self, RestoreError> {
        let mut restored = match only(backups, DataClass::StackState)? {
            Some(backup) => {
                let stored = stack.backups().state(&backup).map_err(unchanged)?;
                StackState {
                    owner: present.owner,
                    adopts: false,
                    ..StackState::load(Some(&stored))?
                }
            }
            None => present.clone(),
        };
        restored.place = Some(stack.place());
        let data = only(backups, DataClass::Database)?;
        if data.as_ref().is_some_and(|backup| backup.is_folder != restored.command.is_some()) {
            let message = "a command and the list of notes cannot use each other's data; \
                           also restore the backup of the state from the same time";
            return Err(refusal(message).into());
        }
        Ok(Self { stack: stack.clone(), data, present: present.clone(), restored })
    }

    /// What is replaced, for the progress.
    pub(crate) fn resource(&self) -> &'static str {
        if self.data.is_some() { "database" } else { "state" }
    }

    /// Returns the new state. An application that was running is started again.
    pub(crate) async fn run(self, program: &Path) -> Result<StackState, Upstream> {
        let site = self.stack.site();
        let backups = self.stack.backups();
        let failed = machine(Outcome::PartlyChanged);
        if let Some(backup) = self.data.clone() {
            site.claim(&self.restored).map_err(unchanged)?;
            let backups = backups.clone();
            blocking(move || backups.stage(&backup)).await.map_err(unchanged)?;
        }
        let was_running = site.stop().await.map_err(machine(Outcome::Unknown))?;
        if let Some(backup) = self.data.clone() {
            blocking(move || backups.put_in_place(&backup)).await.map_err(&failed)?;
        }
        if was_running {
            site.create(&self.restored).map_err(&failed)?;
            if let Err(error) = site.start(program, &self.restored).await {
                return Err(self.undo(&site, program, error).await);
            }
            if self.data.is_some() {
                // It only takes space, and the next restore tries again.
                let _ = blocking(move || site.delete_old_data()).await;
            }
        }
        Ok(self.restored)
    }

    /// Returns to the old data after the application has not started with the new one.
    async fn undo(&self, site: &Site, program: &Path, error: Upstream) -> Upstream {
        let is_back = match &self.data {
            Some(backup) => backup.is_folder && site.swap_data_back().is_ok(),
            None => true,
        };
        if !is_back {
            return error;
        }
        let (outcome, result) = match site.start(program, &self.present).await {
            Ok(_) => (Outcome::NothingChanged, "the application runs with its former data again"),
            Err(_) => (
                Outcome::PartlyChanged,
                "the former data is back, but the application does not start with it either",
            ),
        };
        Upstream {
            outcome,
            message: format!("with the backup, {}; {result}", error.message),
            ..error
        }
    }
}

/// The backup of a class. A second one would overwrite it, and both would be reported as restored.
fn only(backups: &[Backup], class: DataClass) -> Result<Option<Backup>, Invalid> {
    let mut found = backups.iter().filter(|backup| backup.class == i32::from(class));
    let Some(first) = found.next() else { return Ok(None) };
    if let Some(second) = found.find(|other| other.id != first.id) {
        let message = format!(
            "`{}` and `{}` are backups of the same data; name one of them",
            first.id, second.id
        );
        return Err(refusal(message));
    }
    Ok(Some(first.clone()))
}
