//! Applies changes: those without open dependencies first, and one call at a time for each pair.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use counterpart_journal::{EntryId, JournalError};
use provisioner::types::{Action, ChangeSet, OperationId};
use serde::Serialize;
use serde_json::Value;
use tokio::sync::Mutex;
use tokio::task::JoinSet;

use crate::call::{self, Outcome, Response};
use crate::control_plane::{BATCH, ControlPlane, Provisioner, change_set, next};
use crate::judge::{check_outputs, judge};
use crate::plan::{PlannedChange, Reason, output};
use crate::reference::{Reference, resolve};
use crate::resource::{Pair, ResourceKey, Settings};
use crate::state::{Progress, Record, State, UnsentChange};

/// What became of a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase", tag = "outcome", content = "reason")]
pub enum ChangeOutcome {
    Succeeded,
    /// The settings turned out to be the same when their references were known, so nothing was sent.
    Unchanged,
    Failed(String),
    /// The change was not sent, because one that has to succeed first has not.
    Blocked(String),
}

impl ChangeOutcome {
    pub fn is_success(&self) -> bool {
        matches!(self, Self::Succeeded | Self::Unchanged)
    }
}

/// Changes with their results: the outputs, or why they failed.
type Finished = Vec<(Record, Result<Settings, String>)>;

impl ControlPlane {
    /// Completes what a process that was killed has left. Operations continue; the outcome of other requests is unknown.
    pub async fn resume(&self) -> Result<BTreeMap<ResourceKey, ChangeOutcome>, JournalError> {
        let records = self.records().await?;
        let mut groups: BTreeMap<(Pair, Option<OperationId>), Vec<Record>> = BTreeMap::new();
        for record in records.into_values().filter(|record| record.progress == Progress::Running) {
            groups.entry((record.key.pair.clone(), record.operation)).or_default().push(record);
        }
        let mut calls = JoinSet::new();
        for ((pair, operation), records) in groups {
            let (state, provisioner) = (self.state.clone(), self.provisioner(&pair).cloned());
            calls.spawn(async move {
                let outcome = match (&provisioner, operation) {
                    (Ok(provisioner), Some(operation)) => provisioner.wait(operation).await,
                    (Err(reason), _) => Err(reason.clone()),
                    (Ok(_), None) => Err("the control plane ended before the response".to_owned()),
                };
                finish(provisioner.ok().as_deref(), &state, records, outcome).await
            });
        }
        let mut outcomes = BTreeMap::new();
        while let Some(finished) = next(&mut calls).await {
            outcomes.extend(finished?.into_iter().map(|(record, result)| (record.key, result.into())));
        }
        Ok(outcomes)
    }

    /// Applies changes of a plan.
    ///
    /// Removals delete data, so they come last, and only if the plan has no error and all other changes have succeeded.
    ///
    /// # Errors
    ///
    /// If the state cannot be written. Everything that was sent until then is continued by [`resume`](Self::resume).
    pub async fn apply(
        &self,
        changes: Vec<PlannedChange>,
    ) -> Result<BTreeMap<ResourceKey, ChangeOutcome>, JournalError> {
        let mut run = Run::new(self, changes, self.records().await?);
        run.start();
        while let Some(finished) = next(&mut run.calls).await {
            run.take(finished?);
            run.start();
        }
        for key in std::mem::take(&mut run.open).into_keys() {
            let reason = "it waits for a change that waits for it".to_owned();
            run.outcomes.insert(key, ChangeOutcome::Blocked(reason));
        }
        self.state.lock().await.record_unsent(&run.unsent_changes()).await?;
        self.show_summary(&run.outcomes);
        Ok(run.outcomes)
    }

    fn show_summary(&self, outcomes: &BTreeMap<ResourceKey, ChangeOutcome>) {
        let mut counts: BTreeMap<&Pair, (usize, usize)> = BTreeMap::new();
        for (key, outcome) in outcomes {
            let (successes, all) = counts.entry(&key.pair).or_default();
            (*successes, *all) = (*successes + usize::from(outcome.is_success()), *all + 1);
        }
        for (pair, (successes, all)) in counts {
            if let Ok(provisioner) = self.provisioner(pair) {
                provisioner.finish(&format!("{successes} of {all} changes succeeded"));
            }
        }
    }
}

impl From<Result<Settings, String>> for ChangeOutcome {
    fn from(result: Result<Settings, String>) -> Self {
        result.map_or_else(Self::Failed, |_| Self::Succeeded)
    }
}

/// The progress of [`ControlPlane::apply`].
struct Run<'c> {
    control: &'c ControlPlane,
    /// Changes that were not sent yet.
    open: BTreeMap<ResourceKey, PlannedChange>,
    records: BTreeMap<ResourceKey, Record>,
    outcomes: BTreeMap<ResourceKey, ChangeOutcome>,
    /// The actions of changes that are open, or were decided without a request.
    unsent: BTreeMap<ResourceKey, Action>,
    /// The changes that must succeed before anything is removed.
    before_removals: Vec<ResourceKey>,
    /// Pairs with a running call.
    busy: BTreeSet<Pair>,
    calls: JoinSet<Result<Finished, JournalError>>,
}

impl<'c> Run<'c> {
    fn new(control: &'c ControlPlane, changes: Vec<PlannedChange>, records: BTreeMap<ResourceKey, Record>) -> Self {
        let unsent = changes.iter().map(|change| (change.key.clone(), change.action)).collect();
        let first = changes.iter().filter(|change| change.action != Action::Removed || change.objection.is_some());
        let before_removals = first.map(|change| change.key.clone()).collect();
        let (mut open, mut outcomes) = (BTreeMap::new(), BTreeMap::new());
        for change in changes {
            if let Some(objection) = change.objection {
                outcomes.insert(change.key, ChangeOutcome::Failed(objection));
            } else {
                open.insert(change.key.clone(), change);
            }
        }
        Self { control, open, records, outcomes, unsent, before_removals, busy: BTreeSet::new(), calls: JoinSet::new() }
    }

    fn unsent_changes(&self) -> Vec<UnsentChange<'_>> {
        let changes = self.unsent.iter().filter_map(|(key, &action)| match self.outcomes.get(key)? {
            ChangeOutcome::Failed(reason) => Some(UnsentChange { key, action, outcome: "refused", reason }),
            ChangeOutcome::Blocked(reason) => Some(UnsentChange { key, action, outcome: "blocked", reason }),
            ChangeOutcome::Succeeded | ChangeOutcome::Unchanged => None,
        });
        changes.collect()
    }

    /// Sends all changes that can be made now. Some are decided without a request, which may permit or block others.
    fn start(&mut self) {
        loop {
            let decided = self.outcomes.len();
            self.block();
            for (pair, keys) in self.ready() {
                let changes: Vec<PlannedChange> = keys.iter().filter_map(|key| self.open.remove(key)).collect();
                let changes = changes.into_iter().filter_map(|change| self.prepare(change)).collect();
                self.send(&pair, changes);
            }
            if self.outcomes.len() == decided {
                return;
            }
        }
    }

    /// Gives up changes that depend on a failed one.
    fn block(&mut self) {
        let is_failed = |key: &&ResourceKey| self.outcomes.get(*key).is_some_and(|outcome| !outcome.is_success());
        let obstacle = self.before_removals.iter().find(is_failed);
        let blocked = self.open.iter().filter_map(|(key, change)| {
            let reason = match obstacle {
                Some(cause) if change.action == Action::Removed => {
                    format!("nothing is removed, because the change of `{cause}` was not made")
                }
                _ => format!("it depends on `{}`", change.after.iter().find(is_failed)?),
            };
            Some((key.clone(), ChangeOutcome::Blocked(reason)))
        });
        let blocked: Vec<_> = blocked.collect();
        blocked.iter().for_each(|(key, _)| drop(self.open.remove(key)));
        self.outcomes.extend(blocked);
    }

    /// The next batch of each pair without a running call.
    fn ready(&self) -> BTreeMap<Pair, Vec<ResourceKey>> {
        let has_succeeded = |key: &ResourceKey| self.outcomes.get(key).is_some_and(ChangeOutcome::is_success);
        let may_remove = self.before_removals.iter().all(has_succeeded);
        let mut ready: BTreeMap<Pair, Vec<ResourceKey>> = BTreeMap::new();
        for (key, change) in self.open.iter().filter(|(key, _)| !self.busy.contains(&key.pair)) {
            if (may_remove || change.action != Action::Removed) && change.after.iter().all(has_succeeded) {
                let batch = ready.entry(key.pair.clone()).or_default();
                if batch.len() < BATCH {
                    batch.push(key.clone());
                }
            }
        }
        ready
    }

    /// Replaces the references. Returns `None` if the outcome is known without a request.
    fn prepare(&mut self, mut change: PlannedChange) -> Option<PlannedChange> {
        let outcome = match self.resolve(&mut change) {
            Ok(()) if !self.is_same_as_recorded(&change) => return Some(change),
            Ok(()) => ChangeOutcome::Unchanged,
            Err(reason) => ChangeOutcome::Failed(reason),
        };
        self.outcomes.insert(change.key, outcome);
        None
    }

    fn resolve(&self, change: &mut PlannedChange) -> Result<(), String> {
        if change.action == Action::Removed {
            return Ok(());
        }
        let value =
            |reference: Reference<'_>| output(&change.uses, &self.records, reference).map(|(_, value)| value.clone());
        let settings = resolve(&Value::Object(change.settings.clone()), &value);
        match settings.map_err(|missing| format!("there is no output `{missing}`"))? {
            Value::Object(settings) => change.resolved = settings,
            _ => return Err("its settings are not an object".to_owned()),
        }
        change.unresolved.clear();
        self.control.provisioner(&change.key.pair)?.known.check_settings(&change.resolved)
    }

    fn is_same_as_recorded(&self, change: &PlannedChange) -> bool {
        change.reason == Reason::Different
            && change.differences.iter().all(|difference| difference.drifted_from.is_none())
            && self.records.get(&change.key).is_some_and(|record| record.sent == change.resolved)
    }

    fn send(&mut self, pair: &Pair, changes: Vec<PlannedChange>) {
        if changes.is_empty() {
            return;
        }
        let set = change_set(self.control.application, &changes);
        match set.and_then(|set| Ok((set, self.control.provisioner(pair)?.clone()))) {
            Ok((set, provisioner)) => {
                for change in &changes {
                    self.unsent.remove(&change.key);
                }
                let records = changes.into_iter().map(|change| self.record(change)).collect();
                self.calls.spawn(apply_batch(provisioner, self.control.state.clone(), set, records));
                self.busy.insert(pair.clone());
            }
            Err(reason) => {
                let failed = changes.into_iter().map(|change| (change.key, ChangeOutcome::Failed(reason.clone())));
                self.outcomes.extend(failed);
            }
        }
    }

    fn record(&self, change: PlannedChange) -> Record {
        let outputs = self.records.get(&change.key).map(|record| record.outputs.clone()).unwrap_or_default();
        Record {
            key: change.key,
            action: change.action,
            progress: Progress::Running,
            settings: change.settings,
            sent: change.resolved,
            outputs,
            entry: EntryId(0),
            operation: None,
        }
    }

    fn take(&mut self, finished: Finished) {
        for (record, result) in finished {
            self.busy.remove(&record.key.pair);
            self.outcomes.insert(record.key.clone(), result.into());
            self.records.insert(record.key.clone(), record);
        }
    }
}

/// Sends changes of one pair, and waits until they are made.
async fn apply_batch(
    provisioner: Arc<Provisioner>,
    state: Arc<Mutex<State>>,
    set: ChangeSet,
    mut records: Vec<Record>,
) -> Result<Finished, JournalError> {
    let noun = if records.len() == 1 { "change" } else { "changes" };
    provisioner.show(&format!("applying {} {noun}", records.len()));
    state.lock().await.begin(&mut records).await?;
    let outcome = match call::apply(&provisioner.client, set).await {
        Ok(Response::Finished(outcome)) => Ok(outcome),
        Ok(Response::Accepted(operation)) => {
            state.lock().await.accept(&mut records, operation).await?;
            provisioner.wait(operation).await
        }
        Err(reason) => Err(reason),
    };
    finish(Some(&provisioner), &state, records, outcome).await
}

/// Judges and records the outcome of a call.
async fn finish(
    provisioner: Option<&Provisioner>,
    state: &Mutex<State>,
    records: Vec<Record>,
    outcome: Result<Outcome, String>,
) -> Result<Finished, JournalError> {
    let keys: Vec<&ResourceKey> = records.iter().map(|record| &record.key).collect();
    let mut judgement = judge(outcome, &keys);
    if let Some(provisioner) = provisioner {
        judgement.notes.iter().for_each(|note| provisioner.show(note));
        for (record, result) in records.iter().zip(&mut judgement.results) {
            if record.action != Action::Removed {
                check_outputs(result, &provisioner.known);
            }
        }
    }
    let mut finished: Finished = records.into_iter().zip(judgement.results).collect();
    state.lock().await.finish(&mut finished).await?;
    Ok(finished)
}
