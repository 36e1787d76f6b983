//! The control plane of one application, which connects its files, state and provisioners.

mod conceal;
mod propose;
mod unchanged_outputs;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use counterpart_clients::journal::{
    Author, Entry, EntryId, JournalError, Location, LockWait, SubjectLock,
};
use provisioner::types::{Action, ApplicationId};
use serde::Serialize;
use serde_json::Value;
use tokio::sync::Mutex;
use tokio::task::JoinSet;

use crate::error::ControlError;
use crate::files::{Application, Files, Lifecycle, ResourceType};
use crate::planning::plan::drift;
use crate::planning::proposal::Scope;
use crate::planning::saved_plan::state_name;
use crate::protocol::inspect::{Inspection, Subject};
use crate::protocol::remote::{Options, Provisioner};
use crate::resource::{Pair, Resource, ResourceKey, Settings};
use crate::secrets::Secrets;
use crate::state::{self, Record, Records, State};

/// Plans and applies the resources of one application.
#[derive(Debug)]
pub struct ControlPlane {
    pub(crate) application: ApplicationId,
    pub(crate) resources: Vec<Resource>,
    pub(crate) lifecycle: Lifecycle,
    pub(crate) files_digest: String,
    /// Identifies the state in saved plans.
    pub(crate) state_name: String,
    provisioners: BTreeMap<Pair, Arc<Provisioner>>,
    secrets: Arc<Secrets>,
    pub(crate) state: Arc<Mutex<State>>,
}

/// A recorded resource with its present state.
#[derive(Debug, Serialize)]
pub struct Inspected {
    #[serde(flatten)]
    pub record: Record,
    pub inspection: Inspection,
    /// The settings whose present values differ from those that were applied, with the present
    /// values, and any [`DAMAGE`](crate::DAMAGE).
    pub drift: BTreeMap<String, Value>,
}

impl Inspected {
    /// Whether others have changed or removed the resource.
    pub fn has_drifted(&self) -> bool {
        !self.drift.is_empty()
            || self.inspection == Inspection::Absent && self.record.should_exist()
    }
}

impl ControlPlane {
    /// Connects to the state. If there is none, it is created by [`lock`](Self::lock) or the first
    /// change.
    pub async fn new(
        files: Files,
        state: &Location,
        options: Options,
    ) -> Result<Self, JournalError> {
        let Files {
            application: Application { id, resources },
            catalogue,
            lifecycle,
            digest,
            folder,
            ..
        } = files;
        let state_name = state_name(state, &folder);
        let secrets = Arc::new(Secrets::new(id.get().to_string()));
        let provisioner = |entry: (Pair, ResourceType)| {
            (entry.0.clone(), Arc::new(Provisioner::new(id, entry, secrets.clone(), &options)))
        };
        let provisioners = catalogue.types.into_iter().map(provisioner).collect();
        let state = Arc::new(Mutex::new(State::find(state, id).await?));
        let control = Self {
            application: id,
            resources,
            lifecycle,
            files_digest: digest,
            state_name,
            provisioners,
            secrets,
            state,
        };
        // Sealing a value makes it known for inspections and for redaction.
        control
            .resources
            .iter()
            .for_each(|resource| drop(control.seal(&resource.key, &resource.settings)));
        Ok(control)
    }

    /// Keeps other processes from applying changes to the application.
    pub async fn lock(&self) -> Result<SubjectLock, JournalError> {
        self.state.lock().await.lock().await
    }

    /// Sets how long [`lock`](Self::lock) waits for another process.
    pub async fn set_lock_wait(&self, wait: LockWait) {
        self.state.lock().await.lock_wait = Some(wait);
    }

    /// The resources that exist, or may exist.
    pub async fn records(&self) -> Result<BTreeMap<ResourceKey, Record>, JournalError> {
        let stored = self.state.lock().await.records().await?;
        Ok(self.sealed(stored))
    }

    /// The latest changes, newest first.
    pub async fn history(&self, limit: u32) -> Result<Vec<Entry>, JournalError> {
        self.state.lock().await.history(limit).await
    }

    /// Who has made the changes of the [`history`](Self::history). Earlier releases have not
    /// recorded that.
    pub async fn authors(&self) -> Result<BTreeMap<EntryId, Author>, JournalError> {
        self.state.lock().await.authors().await
    }

    /// Where the state is. It is printed without a password.
    pub async fn location(&self) -> Location {
        self.state.lock().await.location().clone()
    }

    /// Checks that the state knows the application, so that a wrong state or ID does not look like
    /// an empty application.
    pub async fn require_state(&self) -> Result<(), ControlError> {
        let mut state = self.state.lock().await;
        if !state.history(1).await?.is_empty() || !state.records().await?.is_empty() {
            return Ok(());
        }
        let location = state.location().to_string();
        let id = self.application.get();
        let others: Vec<String> = state.neighbours().await?.into_keys().collect();
        Err(ControlError::Refused(if !state.exists() {
            format!(
                "there is no state at `{location}`; check `--state` and the current directory, or \
                 run `apply` first"
            )
        } else if others.is_empty() {
            format!(
                "the state at `{location}` doesn't contain the application `{id}`; check \
                 `--state`, or run `apply` first"
            )
        } else {
            format!(
                "the state at `{location}` doesn't contain the application `{id}`, only `{}`",
                others.join("`, `")
            )
        }))
    }

    /// Checks that the variables and files are available that [`resume`](Self::resume) and a
    /// proposal need.
    pub async fn require_secrets(&self, scope: &Scope) -> Result<(), ControlError> {
        let records = self.records().await?;
        let includes = self.selection(scope, &records)?;
        let declared: Vec<&ResourceKey> =
            self.resources.iter().map(|it| &it.key).filter(|key| includes(key)).collect();
        let recorded =
            records.values().filter(|record| includes(&record.key) || record.operation.is_some());
        self.require_secrets_of(&declared, &recorded.map(|record| &record.key).collect::<Vec<_>>())
    }

    /// `declared` resources need their settings and a token, `recorded` ones only the token.
    pub(crate) fn require_secrets_of(
        &self,
        declared: &[&ResourceKey],
        recorded: &[&ResourceKey],
    ) -> Result<(), ControlError> {
        let settings =
            declared.iter().filter_map(|key| self.lifecycle.unavailable.get(*key)).flatten();
        let provisioners =
            declared.iter().chain(recorded).filter_map(|key| self.provisioners.get(&key.pair));
        let tokens =
            provisioners.filter_map(|provisioner| provisioner.known.token.as_ref()?.as_ref().err());
        let errors: BTreeSet<&str> = settings.chain(tokens).map(String::as_str).collect();
        if errors.is_empty() {
            return Ok(());
        }
        let errors: Vec<&str> = errors.into_iter().collect();
        Err(ControlError::Refused(format!("some secrets couldn't be read:\n{}", errors.join("\n"))))
    }

    /// The records in a scope.
    pub async fn records_in(&self, scope: &Scope) -> Result<Vec<Record>, ControlError> {
        let records = self.records().await?;
        let includes = self.selection(scope, &records)?;
        Ok(records.into_values().filter(|record| includes(&record.key)).collect())
    }

    /// Asks the provisioners for the present state of the recorded resources in a scope. Tools
    /// cannot be inspected.
    ///
    /// # Errors
    ///
    /// If the file declares resources in the scope and the state has none, since nothing could be
    /// compared.
    pub async fn inspect_in(&self, scope: &Scope) -> Result<Vec<Inspected>, ControlError> {
        let records = self.records().await?;
        let includes = self.selection(scope, &records)?;
        let records: Vec<Record> =
            records.into_values().filter(|record| includes(&record.key)).collect();
        if records.is_empty() && self.resources.iter().any(|resource| includes(&resource.key)) {
            let location = self.location().await;
            return Err(ControlError::Refused(format!(
                "the state at `{location}` contains none of the declared resources; check \
                 `--state`, or run `apply` first"
            )));
        }
        self.require_secrets_of(
            &[],
            &records.iter().map(|record| &record.key).collect::<Vec<_>>(),
        )?;

        let mut inspections =
            self.inspect_subjects(records.iter().map(Subject::from).collect()).await;
        let inspected = records.into_iter().filter_map(|record| {
            let inspection = inspections.remove(&record.key)?;
            Some(Inspected { drift: drift(&record, &inspection), record, inspection })
        });
        Ok(inspected.collect())
    }

    pub(crate) fn provisioner(&self, pair: &Pair) -> Result<&Arc<Provisioner>, String> {
        self.provisioners
            .get(pair)
            .ok_or_else(|| format!("the catalog doesn't define the type `{pair}`"))
    }

    /// Replaces the sensitive settings of a resource by their digests.
    pub(crate) fn seal(&self, key: &ResourceKey, settings: &Settings) -> Settings {
        self.provisioner(&key.pair)
            .map_or_else(|_| settings.clone(), |provisioner| provisioner.seal(key, settings))
    }

    pub(crate) fn sealed(&self, mut records: Records) -> Records {
        for record in records.values_mut() {
            if let Ok(provisioner) = self.provisioner(&record.key.pair) {
                provisioner.secrets.seal_record(&provisioner.known.sensitive, record);
                for (name, value) in &record.outputs {
                    self.secrets.learn_output(&provisioner.known.sensitive_outputs, name, value);
                }
            }
        }
        records
    }

    /// The record of a declared resource before its first change.
    pub(crate) fn new_record(&self, key: &ResourceKey, known_as: &ResourceKey) -> Record {
        Record {
            key: key.clone(),
            known_as: known_as.clone(),
            action: Action::Created,
            progress: state::Progress::Running,
            imported: false,
            protection: self.lifecycle.protections.of(key),
            settings: Settings::new(),
            sent: Settings::new(),
            outputs: Settings::new(),
            earlier: None,
            sensitive: BTreeSet::new(),
            past_moves: self.lifecycle.moves.names(),
            entry: EntryId(0),
            operation: None,
        }
    }

    /// Tools are omitted from the result.
    pub(crate) async fn inspect_subjects(
        &self,
        subjects: Vec<Subject>,
    ) -> BTreeMap<ResourceKey, Inspection> {
        let mut groups: BTreeMap<(Pair, String), Vec<Subject>> = BTreeMap::new();
        for subject in subjects {
            if let Some(environment) = subject.known_as.environment.clone() {
                groups.entry((subject.key.pair.clone(), environment)).or_default().push(subject);
            }
        }
        let mut calls = JoinSet::new();
        for ((pair, environment), subjects) in groups {
            let provisioner = self.provisioner(&pair).cloned();
            calls.spawn(async move {
                let keys: Vec<ResourceKey> =
                    subjects.iter().map(|subject| subject.key.clone()).collect();
                let inspections = match provisioner {
                    Ok(provisioner) => provisioner.inspect(&environment, subjects).await,
                    Err(reason) => vec![Inspection::Unknown(reason); keys.len()],
                };
                keys.into_iter().zip(inspections)
            });
        }
        let mut all = BTreeMap::new();
        while let Some(inspections) = next(&mut calls).await {
            all.extend(inspections);
        }
        all
    }
}

impl From<&Record> for Subject {
    fn from(record: &Record) -> Self {
        let settings = record.applied_settings().unwrap_or(&record.settings).clone();
        Self { key: record.key.clone(), known_as: record.known_as.clone(), settings }
    }
}

/// The result of the next task that ends.
pub(crate) async fn next<T: 'static>(tasks: &mut JoinSet<T>) -> Option<T> {
    let joined = tasks.join_next().await?;
    Some(joined.unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic())))
}
