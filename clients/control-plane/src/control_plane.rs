//! The control plane of one application.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;
use std::sync::{Arc, OnceLock};

use counterpart::client::ReqwestTransport;
use counterpart_console::{Line, Progress, printable};
use counterpart_journal::{Entry, JournalError, SubjectLock};
use provisioner::client::Client;
use provisioner::types::{Action, ApplicationId, Change, ChangeSet, Description, Name, OperationId};
use provisioner::version::V0_2_0;
use serde::Serialize;
use serde_json::Value;
use tokio::sync::Mutex;
use tokio::task::JoinSet;

use crate::call::{self, Outcome, Polling, Response};
use crate::files::{Application, Catalogue, ResourceType};
use crate::inspect::{Inspection, inspect, object};
use crate::judge::judge;
use crate::plan::{PlannedChange, compare, drift};
use crate::resource::{Pair, Resource, ResourceKey};
use crate::state::{Record, State};

/// The most changes in a request. The contract allows 1000; with fewer, less work is repeated after a crash.
pub(crate) const BATCH: usize = 100;

/// Plans and applies the resources of one application.
#[derive(Debug)]
pub struct ControlPlane {
    pub(crate) application: ApplicationId,
    resources: Vec<Resource>,
    provisioners: BTreeMap<Pair, Arc<Provisioner>>,
    pub(crate) state: Arc<Mutex<State>>,
}

/// Settings that no file contains.
pub struct Options {
    pub polling: Polling,
    pub progress: Progress,
    /// Creates the client of a provisioner from its base URL.
    pub connect: Box<dyn Fn(&str) -> Client>,
}

impl Default for Options {
    fn default() -> Self {
        let connect = |address: &str| Client::new(ReqwestTransport::new(address), V0_2_0);
        Self { polling: Polling::default(), progress: Progress::silent(), connect: Box::new(connect) }
    }
}

impl fmt::Debug for Options {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Options").field("polling", &self.polling).finish_non_exhaustive()
    }
}

/// The provisioner of a pair, and the line that shows its progress.
#[derive(Debug)]
pub(crate) struct Provisioner {
    pub(crate) client: Client,
    pub(crate) known: ResourceType,
    pub(crate) polling: Polling,
    pair: Pair,
    progress: Progress,
    line: OnceLock<Line>,
}

impl Provisioner {
    fn line(&self) -> &Line {
        self.line.get_or_init(|| self.progress.line(&self.pair.to_string()))
    }
    pub(crate) fn show(&self, text: &str) {
        self.line().update(text);
    }
    pub(crate) fn finish(&self, text: &str) {
        self.line().finish(text);
    }
}

/// The result of [`ControlPlane::plan`].
#[derive(Debug, Default, Serialize)]
pub struct Plan {
    /// In the order in which they are applied, except that independent changes are made at the same time.
    pub changes: Vec<PlannedChange>,
    /// Reasons why the present state of resources is unknown. They are planned from the record.
    pub notes: Vec<String>,
}

impl Plan {
    /// Whether a change is not possible. Such a plan removes nothing.
    pub fn has_errors(&self) -> bool {
        self.changes.iter().any(|change| change.objection.is_some())
    }
}

/// A recorded resource with its present state.
#[derive(Debug, Serialize)]
pub struct Inspected {
    #[serde(flatten)]
    pub record: Record,
    pub inspection: Inspection,
    /// The settings whose present values differ from those that were applied, with the present values.
    pub drift: BTreeMap<String, Value>,
}

impl ControlPlane {
    /// Opens the state. The file is created if it is missing.
    pub async fn open(files: (Application, Catalogue), state: &Path, options: Options) -> Result<Self, JournalError> {
        let (Application { id, resources }, catalogue) = files;
        let provisioner = |(pair, known): (Pair, ResourceType)| {
            let provisioner = Provisioner {
                client: (options.connect)(&known.provisioner),
                known,
                polling: options.polling,
                pair: pair.clone(),
                progress: options.progress.clone(),
                line: OnceLock::new(),
            };
            (pair, Arc::new(provisioner))
        };
        let provisioners = catalogue.types.into_iter().map(provisioner).collect();
        let state = Arc::new(Mutex::new(State::open(state, id).await?));
        Ok(Self { application: id, resources, provisioners, state })
    }

    /// Keeps other processes from applying changes to the application.
    pub async fn lock(&self) -> Result<SubjectLock, JournalError> {
        self.state.lock().await.lock().await
    }

    /// The resources that exist, or may exist.
    pub async fn records(&self) -> Result<BTreeMap<ResourceKey, Record>, JournalError> {
        self.state.lock().await.records().await
    }

    /// The latest changes, newest first.
    pub async fn history(&self, limit: u32) -> Result<Vec<Entry>, JournalError> {
        self.state.lock().await.history(limit).await
    }

    pub(crate) fn provisioner(&self, pair: &Pair) -> Result<&Arc<Provisioner>, String> {
        self.provisioners.get(pair).ok_or_else(|| format!("the catalogue has no type `{pair}`"))
    }

    /// Asks the provisioners for the present state of all recorded resources. Tools cannot be inspected.
    pub async fn inspect(&self) -> Result<Vec<Inspected>, JournalError> {
        let mut groups: BTreeMap<(Pair, String), Vec<Record>> = BTreeMap::new();
        for (key, record) in self.records().await? {
            if let Some(environment) = key.environment {
                groups.entry((key.pair, environment)).or_default().push(record);
            }
        }
        let mut calls = JoinSet::new();
        for ((pair, environment), records) in groups {
            let (application, provisioner) = (self.application, self.provisioner(&pair).cloned());
            calls.spawn(async move {
                let inspections = match provisioner {
                    Ok(provisioner) => inspect(&provisioner.client, application, &environment, &records).await,
                    Err(reason) => vec![Inspection::Unknown(reason); records.len()],
                };
                let pairs = records.into_iter().zip(inspections);
                let inspected = pairs.map(|(record, inspection)| {
                    let drift = drift(&record, &inspection);
                    Inspected { record, inspection, drift }
                });
                inspected.collect::<Vec<_>>()
            });
        }
        let mut all = Vec::new();
        while let Some(inspected) = next(&mut calls).await {
            all.extend(inspected);
        }
        all.sort_by(|left, right| left.record.key.cmp(&right.record.key));
        Ok(all)
    }

    /// Inspects all resources, finds the changes that are necessary, and asks the provisioners whether they can make them.
    pub async fn plan(&self) -> Result<Plan, JournalError> {
        let inspected = self.inspect().await?;
        let mut reasons: BTreeMap<(&Pair, &str), usize> = BTreeMap::new();
        for Inspected { record, inspection, .. } in &inspected {
            if let Inspection::Unknown(reason) = inspection {
                *reasons.entry((&record.key.pair, reason)).or_default() += 1;
            }
        }
        let note = |((pair, reason), count): ((&Pair, &str), usize)| {
            format!("{pair}: the state of {count} resources is unknown, so the plan relies on the record: {reason}")
        };
        let notes = reasons.into_iter().map(note).collect();
        let inspections = inspected.into_iter().map(|found| (found.record.key, found.inspection)).collect();
        let mut changes = compare(&self.resources, &self.records().await?, &inspections);
        self.consult(&mut changes).await;
        Ok(Plan { changes, notes })
    }

    /// Has the provisioners check the changes.
    async fn consult(&self, changes: &mut [PlannedChange]) {
        let mut groups: BTreeMap<Pair, Vec<PlannedChange>> = BTreeMap::new();
        for change in changes.iter() {
            groups.entry(change.key.pair.clone()).or_default().push(change.clone());
        }
        let mut calls = JoinSet::new();
        for (pair, changes) in groups {
            let (application, provisioner) = (self.application, self.provisioner(&pair).cloned());
            calls.spawn(async move {
                let mut objections = Vec::new();
                for batch in changes.chunks(BATCH) {
                    objections.extend(match &provisioner {
                        Ok(provisioner) => provisioner.plan(application, batch).await,
                        Err(reason) => vec![Some(reason.clone()); batch.len()],
                    });
                }
                changes.into_iter().map(|change| change.key).zip(objections).collect::<Vec<_>>()
            });
        }
        let mut objections: BTreeMap<ResourceKey, Option<String>> = BTreeMap::new();
        while let Some(found) = next(&mut calls).await {
            objections.extend(found);
        }
        for change in changes {
            change.objection = objections.remove(&change.key).flatten();
        }
    }
}

impl Provisioner {
    /// Why the provisioner cannot make changes, for each of them.
    async fn plan(&self, application: ApplicationId, changes: &[PlannedChange]) -> Vec<Option<String>> {
        let outcome = match change_set(application, changes) {
            Ok(set) => match call::plan(&self.client, set).await {
                Ok(Response::Finished(outcome)) => Ok(outcome),
                Ok(Response::Accepted(operation)) => self.wait(operation).await,
                Err(reason) => Err(reason),
            },
            Err(reason) => Err(reason),
        };
        let keys: Vec<&ResourceKey> = changes.iter().map(|change| &change.key).collect();
        judge(outcome, &keys).results.into_iter().map(Result::err).collect()
    }

    /// Waits for an operation and shows its progress.
    pub(crate) async fn wait(&self, operation: OperationId) -> Result<Outcome, String> {
        call::wait(&self.client, operation, self.polling, &|text| self.show(&printable(text, 200))).await
    }
}

/// The request for changes of one pair.
pub(crate) fn change_set(application_id: ApplicationId, changes: &[PlannedChange]) -> Result<ChangeSet, String> {
    let invalid = |error: counterpart::Invalid| error.to_string();
    let change = |change: &PlannedChange| {
        let key = &change.key;
        let description = format!("{} {key}", verb(change.action));
        Ok(Change {
            id: Name::new(&*key.id).map_err(invalid)?,
            environment: key.environment.clone(),
            action: change.action,
            description: Description::new(description).map_err(invalid)?,
            spec: if change.action == Action::Removed { None } else { Some(object(&change.resolved)?) },
            unresolved_fields: change.unresolved.clone(),
        })
    };
    let Some(Pair { kind, resource_type }) = changes.first().map(|change| &change.key.pair) else {
        return Err("there are no changes".to_owned());
    };
    Ok(ChangeSet {
        application_id,
        kind: *kind,
        resource_type: Name::new(&**resource_type).map_err(invalid)?,
        changes: changes.iter().map(change).collect::<Result<_, String>>()?,
    })
}

pub(crate) fn verb(action: Action) -> &'static str {
    match action {
        Action::Created => "create",
        Action::Updated => "update",
        Action::Removed => "remove",
    }
}

/// The result of the next task that ends.
pub(crate) async fn next<T: 'static>(tasks: &mut JoinSet<T>) -> Option<T> {
    let joined = tasks.join_next().await?;
    Some(joined.unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic())))
}
