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
use crate::folder::Folder;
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
    correction: Option<(State, History)>,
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
}

/// The starting point for a decision about one address.
pub(crate) struct Baseline {
    /// The state file, with any earlier import to the address undone.
    pub(crate) file: Option<Value>,
    pub(crate) history: History,
    is_correction: bool,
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
}

impl Workspace {
    /// Lists the addresses whose imports can still be replaced or declared absent. That ends when
    /// anything but an import, a correction or a refresh in this directory changes the state.
    pub async fn correctable_imports(&mut self) -> Result<Vec<String>, Error> {
        self.settle().await?;
        let history = self.folder.import_history()?;
        let is_current = history.covers(self.state()?.as_ref());
        Ok(history.originals.into_keys().filter(|_| is_current).collect())
    }

    /// Takes an [unrecorded](Self::unrecorded) resource off the list because it doesn't exist. An
    /// object that was going to be replaced stays recorded.
    ///
    /// For a [correctable import](Self::correctable_imports), it forgets the imported object and
    /// restores what the address held before.
    pub async fn declare_absent(&mut self, address: &str) -> Result<(), Error> {
        let draft = self.draft_absence(address).await?;
        self.finish_absence(&draft)
    }

    /// Checks that [`declare_absent`](Self::declare_absent) would succeed. Changes nothing.
    pub async fn draft_absence(&mut self, address: &str) -> Result<DraftAbsence, Error> {
        let Baseline { file, history, is_correction } = self.baseline(address).await?;
        if !is_correction && !self.folder.is_unrecorded(address)? {
            return Err(Error::State(format!("`{address}` isn't listed as unrecorded")));
        }
        let Some(mut file) = file.filter(|_| is_correction) else {
            return Ok(DraftAbsence { address: address.to_owned(), correction: None });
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
        let correction = Some((to_state(&file)?, history));
        Ok(DraftAbsence { address: address.to_owned(), correction })
    }

    /// Records an absence. The state must not have changed since the draft was made.
    pub fn finish_absence(&mut self, draft: &DraftAbsence) -> Result<(), Error> {
        if let Some((state, history)) = &draft.correction {
            self.store_decision(state, history)?;
        }
        self.folder.remove_unrecorded(&draft.address)
    }

    /// Fails if a decision would replace an object that's neither being replaced by the
    /// interrupted apply, nor a correctable import.
    pub(crate) async fn baseline(&mut self, address: &str) -> Result<Baseline, Error> {
        self.settle().await?;
        let state = self.state()?;
        let mut file = state.as_ref().map(|state| parse(state.as_bytes())).transpose()?;
        let history = self.folder.import_history()?;
        let is_current = history.covers(state.as_ref());

        if is_current && let Some(original) = history.originals.get(address) {
            if let Some(file) = &mut file {
                take_objects(file, address);
                put_objects(file, original);
                file["outputs"] = history.outputs.clone();
            }
            return Ok(Baseline { file, history, is_correction: true });
        }

        // An imported address stays listed if its import was interrupted.
        let is_recorded = state.iter().flat_map(State::resources).any(|it| it == address);
        let is_imported = history.imported.contains(address);
        if is_recorded && (is_imported || !self.folder.is_unrecorded(address)?) {
            return Err(Error::State(format!(
                "`{address}` is already in the state, and `recover` can only correct its own \
                 imports, on the same machine and before an apply changes the state; to forget a \
                 wrong object without deleting it, use `export-state`, `tofu state rm` and \
                 `import-state`"
            )));
        }

        let outputs = file.as_ref().map_or_else(|| json!({}), |file| file["outputs"].clone());
        let history = if is_current { history } else { history.restart(state.as_ref(), outputs) };
        Ok(Baseline { file, history, is_correction: false })
    }

    pub(crate) fn store_decision(&mut self, state: &State, history: &History) -> Result<(), Error> {
        self.folder.extend_import_history(history.clone(), state)?;
        self.replace_state(state)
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
        if self.import_history()?.covers(state.as_ref()) { Ok(()) } else { self.remove(HISTORY) }
    }

    /// Returns an empty history if the file is missing, damaged or about an earlier apply.
    fn import_history(&self) -> Result<History, Error> {
        let log = digest(&self.read(KEPT_LOG)?.unwrap_or_default());
        let stored = serde_json::from_slice(&self.read(HISTORY)?.unwrap_or_default()).ok();
        let stored = stored.filter(|history: &History| history.log == log);
        Ok(stored.unwrap_or(History { log, ..History::default() }))
    }

    fn extend_import_history(&self, mut history: History, state: &State) -> Result<(), Error> {
        history.states.insert(state_digest(Some(state)));
        self.write(HISTORY, &serde_json::to_vec(&history).expect("all keys are strings"))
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

    /// Starts over at a state that this history doesn't cover.
    fn restart(self, state: Option<&State>, outputs: Value) -> Self {
        let states = [state_digest(state)].into();
        Self { states, outputs, originals: BTreeMap::new(), ..self }
    }
}

impl fmt::Debug for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("History").finish_non_exhaustive()
    }
}

fn state_digest(state: Option<&State>) -> String {
    digest(state.map(State::as_bytes).unwrap_or_default())
}
