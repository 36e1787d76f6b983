//! Lets an operator correct an import that named the wrong object.
//!
//! Each decision about an imported address starts from what that address held before its first
//! import. So the wrong object only leaves the state. It's never deposed, which would make the next
//! apply destroy it.
//!
//! That's only safe while nothing has acted on the import. An apply on another machine or by
//! another release leaves no trace in this directory, so the [`History`] lists the states that
//! are known to come from imports and refreshes, and corrections are refused in any other state.
//!
//! A decision writes the history, then the state, and then the unrecorded list. The history covers
//! both the old state and the new one, so an interrupted decision can be repeated or changed.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::error::Error;
use crate::folder::{Folder, read_json, write_json};
use crate::import::duplicates;
use crate::snapshot::copy::digest;
use crate::state::State;
use crate::state_file::{parse, put_objects, take_objects, to_state};
use crate::unrecorded::KEPT_LOG;
use crate::workspace::Workspace;

/// Contains parts of the state, including secrets.
const HISTORY: &str = "imports.json";

/// A decision that a resource doesn't exist. It takes effect in [`Workspace::finish_absence`].
#[derive(Debug)]
pub struct DraftAbsence {
    address: String,
    /// The state without the imported object, if the decision corrects an import.
    correction: Option<State>,
    history: History,
    warning: Option<String>,
}

/// What's needed to undo the imports since the latest interrupted apply.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct History {
    /// The digest of that apply's log. A later apply can be interrupted without changing the state.
    log: String,
    /// The digests of the states in which the imports can be corrected.
    states: BTreeSet<String>,
    /// The outputs before the first import. Later ones can point to the wrong object.
    outputs: Value,
    /// What each imported address held before its first import, from [`take_objects`].
    originals: BTreeMap<String, Value>,
    /// Every address that was imported, even if its import can no longer be corrected.
    imported: BTreeSet<String>,
    /// The addresses that were declared absent, so that this can be repeated or corrected.
    #[serde(default)]
    absent: BTreeSet<String>,
}

/// The starting point for a decision about one address.
pub(crate) struct Baseline {
    /// The state file, with any earlier import to the address undone.
    pub(crate) file: Option<Value>,
    pub(crate) history: History,
    /// The objects that this took out of the file. It's `None` if the import was already undone.
    pub(crate) undone: Option<Value>,
}

impl DraftAbsence {
    /// Returns true if the decision undoes an import, and so changes the state.
    pub fn is_correction(&self) -> bool {
        self.correction.is_some()
    }

    /// Tells an operator that an import was undone, if it was.
    pub fn note(&self) -> Option<String> {
        self.is_correction().then(|| {
            format!("undid the import of `{}`; the object itself wasn't touched", self.address)
        })
    }

    /// Warns if the interrupted apply logged that it created the resource. The text contains no IDs.
    pub fn warning(&self) -> Option<&str> {
        self.warning.as_deref()
    }
}

impl Workspace {
    /// Lists the addresses that were imported or declared absent, and so can be declared absent
    /// again. That ends when an apply succeeds or is interrupted, or when anything but a decision
    /// or a refresh in this directory changes the state. Until then, an import can also be
    /// replaced.
    pub async fn recent_decisions(&mut self) -> Result<Vec<String>, Error> {
        let History { originals, mut absent, .. } = self.current_history().await?;
        absent.extend(originals.into_keys());
        Ok(absent.into_iter().collect())
    }

    /// Takes an [unrecorded](Self::unrecorded) resource off the list because it doesn't exist. An
    /// object that was going to be replaced stays recorded.
    ///
    /// For a [recent import](Self::recent_decisions), it forgets the imported object and restores
    /// what the address held before. Repeating it changes nothing.
    pub async fn declare_absent(&mut self, address: &str) -> Result<(), Error> {
        let draft = self.draft_absence(address).await?;
        self.finish_absence(&draft)
    }

    /// Checks that [`declare_absent`](Self::declare_absent) would succeed. Changes nothing.
    pub async fn draft_absence(&mut self, address: &str) -> Result<DraftAbsence, Error> {
        let history = self.current_history().await?;
        let warning = self.folder.interrupted_creations()?.finished.get(address).map(|_| {
            self.folder.contradiction(&format!(
                "`{address}` was declared absent, but the interrupted apply finished creating it, \
                 so it still exists unless it was deleted"
            ))
        });
        let draft = |correction, history| DraftAbsence {
            address: address.to_owned(),
            correction,
            history,
            warning,
        };

        let is_imported = history.originals.contains_key(address);
        if !is_imported && history.absent.contains(address) {
            return Ok(draft(None, history));
        }

        let Baseline { file, mut history, undone } = self.baseline(address).await?;
        if !is_imported && !self.folder.is_unrecorded(address)? {
            return Err(Error::State(format!("`{address}` isn't listed as unrecorded")));
        }
        history.absent.insert(address.to_owned());
        let Some(mut file) = file.filter(|_| undone.is_some()) else {
            return Ok(draft(None, history));
        };

        // Replacing the old object would delete it from under the other address.
        let others = duplicates(&file, address, "");
        if let Some(other) = others.iter().find(|other| history.originals.contains_key(*other)) {
            return Err(Error::State(format!(
                "failed to undo the import of `{address}`: its previous object has since been \
                 imported as `{other}`; correct that import first"
            )));
        }

        file["serial"] = file["serial"].as_u64().unwrap_or_default().saturating_add(1).into();
        Ok(draft(Some(to_state(&file)?), history))
    }

    /// Records an absence. The state must not have changed since the draft was made.
    pub fn finish_absence(&mut self, draft: &DraftAbsence) -> Result<(), Error> {
        match &draft.correction {
            Some(state) => self.store_decision(state, &draft.history)?,
            None => self.folder.write_import_history(&draft.history)?,
        }
        self.folder.remove_unrecorded(&draft.address)
    }

    /// Fails if a decision would replace an object that's neither being replaced by the
    /// interrupted apply, nor a correctable import.
    pub(crate) async fn baseline(&mut self, address: &str) -> Result<Baseline, Error> {
        let mut history = self.current_history().await?;
        let state = self.state()?;
        let mut file = state.as_ref().map(|state| parse(state.as_bytes())).transpose()?;

        if let Some(original) = history.originals.get(address) {
            let mut undone = None;
            if let Some(file) = &mut file {
                undone = Some(take_objects(file, address)).filter(|objects| objects != original);
                put_objects(file, original);
                file["outputs"] = history.outputs.clone();
            }
            return Ok(Baseline { file, history, undone });
        }

        // An imported address stays listed if its import was interrupted.
        let is_recorded = state.iter().flat_map(State::resources).any(|it| it == address);
        let is_imported = history.imported.contains(address);
        let is_replaced = history.absent.contains(address) || self.folder.is_unrecorded(address)?;
        if is_recorded && (is_imported || !is_replaced) {
            return Err(Error::State(format!(
                "`{address}` is already in the state, and `recover` can only correct its own \
                 imports, on the same machine and before the next apply; to forget a wrong object \
                 without deleting it, follow \"Correcting an import\" in the manual \
                 (`docs/reference/opentofu.md`)"
            )));
        }

        if history.originals.is_empty() {
            history.outputs =
                file.as_ref().map_or_else(|| json!({}), |file| file["outputs"].clone());
        }
        Ok(Baseline { file, history, undone: None })
    }

    pub(crate) fn store_decision(&mut self, state: &State, history: &History) -> Result<(), Error> {
        self.folder.extend_import_history(history.clone(), state)?;
        self.replace_state(state)
    }

    /// Returns the history, which starts over if it doesn't cover the state.
    async fn current_history(&mut self) -> Result<History, Error> {
        self.settle().await?;
        let state = self.state()?;
        let history = self.folder.import_history()?;
        if history.covers(state.as_ref()) {
            return Ok(history);
        }
        let states = [state_digest(state.as_ref())].into();
        Ok(History { log: history.log, imported: history.imported, states, ..History::default() })
    }
}

impl Folder {
    /// Keeps imports correctable in the state that a refresh has just made from `before`.
    pub(crate) fn note_refresh(&self, before: &State) -> Result<(), Error> {
        let history = self.import_history()?;
        let Some(after) = State::read(&self.root)? else { return Ok(()) };
        // After a `moved` block has taken effect, an address can refer to another object.
        let has_moves = after.resources().iter().any(|it| !before.resources().contains(it));
        if has_moves || !history.covers(Some(before)) {
            return Ok(());
        }
        self.extend_import_history(history, &after)
    }

    /// Deletes the history if an apply has outdated it, so that returning to an earlier state
    /// doesn't revive it.
    pub(crate) fn expire_import_history(&self) -> Result<(), Error> {
        let state = State::read(&self.root)?;
        if self.import_history()?.covers(state.as_ref()) {
            return Ok(());
        }
        self.remove_import_history()
    }

    /// Deletes the history, so earlier imports can no longer be corrected.
    pub(crate) fn remove_import_history(&self) -> Result<(), Error> {
        self.remove(HISTORY)
    }

    /// Returns an empty history if the file is missing, damaged or about an earlier apply.
    fn import_history(&self) -> Result<History, Error> {
        let log = digest(&self.read(KEPT_LOG)?.unwrap_or_default());
        let stored: Option<History> = read_json(&self.path(HISTORY))?;
        let stored = stored.filter(|history| history.log == log);
        Ok(stored.unwrap_or(History { log, ..History::default() }))
    }

    fn extend_import_history(&self, mut history: History, state: &State) -> Result<(), Error> {
        history.states.insert(state_digest(Some(state)));
        self.write_import_history(&history)
    }

    fn write_import_history(&self, history: &History) -> Result<(), Error> {
        write_json(&self.path(HISTORY), history)
    }
}

impl History {
    /// Notes what an address holds, unless it was imported before.
    pub(crate) fn keep_original(&mut self, address: &str, objects: &Value) {
        self.originals.entry(address.to_owned()).or_insert_with(|| objects.clone());
        self.imported.insert(address.to_owned());
    }

    fn covers(&self, state: Option<&State>) -> bool {
        self.states.contains(&state_digest(state))
    }
}

impl fmt::Debug for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("History").finish_non_exhaustive()
    }
}

fn state_digest(state: Option<&State>) -> String {
    digest(state.map_or_default(State::as_bytes))
}
