//! Applies changes: those without open dependencies first, and one call at a time for each pair.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use counterpart_clients::journal::JournalError;
use provisioner::types::{Action, OperationId};
use serde::Serialize;
use serde_json::Value;
use tokio::sync::Mutex;
use tokio::task::JoinSet;

use crate::batch::{MOST_CHANGES, batches};
use crate::control_plane::{ControlPlane, next};
use crate::planning::loss::Effect;
use crate::planning::plan::{PlannedChange, Reason, output};
use crate::planning::proposal::Proposal;
use crate::protocol::call::{self, Outcome, Response};
use crate::protocol::judge::{check_outputs, judge};
use crate::protocol::remote::Provisioner;
use crate::reference::{Reference, resolve};
use crate::resource::{Pair, ResourceKey, Settings};
use crate::state::{Amendment, Event, Progress, Record, State};

/// What became of a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase", tag = "outcome", content = "reason")]
pub enum ChangeOutcome {
    Succeeded,
    /// The settings turned out to be the same when their references were known, so nothing was
    /// sent.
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

/// The end of a call for one pair.
struct Batch {
    pair: Pair,
    finished: Finished,
    /// The changes that were not sent, with the reasons.
    refused: Vec<(PlannedChange, String)>,
}

impl ControlPlane {
    /// Completes what a process that was killed has left. Operations continue; the outcome of other
    /// requests is unknown.
    pub async fn resume(&self) -> Result<BTreeMap<ResourceKey, ChangeOutcome>, JournalError> {
        let records = self.records().await?;
        let mut groups: BTreeMap<(Pair, Option<OperationId>), Vec<Record>> = BTreeMap::new();
        for record in records.into_values().filter(|record| record.progress == Progress::Running) {
            groups.entry((record.key.pair.clone(), record.operation)).or_default().push(record);
        }
        let mut calls = JoinSet::new();
        for ((pair, operation), records) in groups {
            let state = self.state.clone();
            let provisioner = self.provisioner(&pair).cloned();
            calls.spawn(async move {
                let outcome = match (&provisioner, operation) {
                    (Ok(provisioner), Some(operation)) => provisioner.wait(operation).await,
                    (Err(reason), _) => Err(reason.clone()),
                    (Ok(_), None) => {
                        Err("the control plane exited before it received a response".to_owned())
                    }
                };
                finish(provisioner.ok().as_deref(), &state, records, outcome).await
            });
        }
        let mut outcomes = BTreeMap::new();
        while let Some(finished) = next(&mut calls).await {
            outcomes
                .extend(finished?.into_iter().map(|(record, result)| (record.key, result.into())));
        }
        Ok(outcomes)
    }

    /// Records the moves and protections of a proposal, and applies its changes.
    ///
    /// Removals delete data, so they come last, and only if the plan has no error and all other
    /// changes have succeeded.
    ///
    /// The caller has held the [lock](Self::lock) since before the proposal, and has the operator's
    /// agreement to its [`renames`](Proposal::renames), [`take_overs`](Proposal::take_overs) and
    /// [`questions`](Proposal::questions).
    ///
    /// # Errors
    ///
    /// If the state cannot be written. Everything that was sent until then is continued by
    /// [`resume`](Self::resume).
    pub async fn execute(
        &self,
        proposal: &Proposal,
    ) -> Result<BTreeMap<ResourceKey, ChangeOutcome>, JournalError> {
        if !proposal.amendment.is_empty() || !proposal.plan.changes.is_empty() {
            self.keep_version("apply").await?;
        }
        self.state.lock().await.amend(&proposal.amendment).await?;

        let mut run = Run::new(self, proposal.plan.changes.clone(), self.records().await?);
        run.start();
        while let Some(finished) = next(&mut run.calls).await {
            run.take(finished?);
            run.start();
        }
        for key in std::mem::take(&mut run.open).into_keys() {
            let reason = "it's part of a dependency cycle".to_owned();
            run.outcomes.insert(key, ChangeOutcome::Blocked(reason));
        }
        let unsent = Amendment { events: run.unsent_changes(), ..Amendment::default() };
        self.state.lock().await.amend(&unsent).await?;
        self.show_summary(&run.outcomes);
        self.state.lock().await.merge_log().await;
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

/// The progress of [`ControlPlane::execute`].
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
    calls: JoinSet<Result<Batch, JournalError>>,
}

impl<'c> Run<'c> {
    fn new(
        control: &'c ControlPlane,
        changes: Vec<PlannedChange>,
        records: BTreeMap<ResourceKey, Record>,
    ) -> Self {
        let unsent = changes.iter().map(|change| (change.key.clone(), change.action)).collect();
        let first = changes
            .iter()
            .filter(|change| change.action != Action::Removed || change.objection.is_some());
        let before_removals = first.map(|change| change.key.clone()).collect();
        let mut open = BTreeMap::new();
        let mut outcomes = BTreeMap::new();
        let owners: BTreeMap<_, _> =
            records.values().map(|record| (&record.known_as, &record.key)).collect();
        for change in changes {
            if let Some(objection) = change.objection {
                outcomes.insert(change.key, ChangeOutcome::Failed(objection));
            } else if let Some(hindrance) = change.hindrance {
                outcomes.insert(change.key, ChangeOutcome::Blocked(hindrance));
            } else if let Some(owner) =
                owners.get(&change.known_as).filter(|owner| ***owner != change.key)
            {
                // With two records for the same data, the removal of one would delete that of the
                // other.
                outcomes.insert(
                    change.key,
                    ChangeOutcome::Failed(format!("it's still recorded in the state as `{owner}`")),
                );
            } else {
                open.insert(change.key.clone(), change);
            }
        }
        Self {
            control,
            open,
            records,
            outcomes,
            unsent,
            before_removals,
            busy: BTreeSet::new(),
            calls: JoinSet::new(),
        }
    }

    fn unsent_changes(&self) -> Vec<Event> {
        let changes = self.unsent.iter().filter_map(|(key, action)| {
            let (outcome, reason) = match self.outcomes.get(key)? {
                ChangeOutcome::Failed(reason) => ("refused", reason),
                ChangeOutcome::Blocked(reason) => ("blocked", reason),
                ChangeOutcome::Succeeded | ChangeOutcome::Unchanged => return None,
            };
            Some(Event {
                key: key.clone(),
                action: action.as_str(),
                outcome,
                detail: reason.clone(),
            })
        });
        changes.collect()
    }

    /// Sends all changes that can be made now. Some are decided without a request, which may permit
    /// or block others.
    fn start(&mut self) {
        loop {
            let decided = self.outcomes.len();
            self.block();
            for (pair, keys) in self.ready() {
                let changes: Vec<PlannedChange> =
                    keys.iter().filter_map(|key| self.open.remove(key)).collect();
                let changes =
                    changes.into_iter().filter_map(|change| self.prepare(change)).collect();
                self.send(&pair, changes);
            }
            if self.outcomes.len() == decided {
                return;
            }
        }
    }

    /// Gives up changes that depend on a failed one.
    fn block(&mut self) {
        let is_failed = |key: &&ResourceKey| {
            self.outcomes.get(*key).is_some_and(|outcome| !outcome.is_success())
        };
        let obstacle = self.before_removals.iter().find(is_failed);
        let blocked = self.open.iter().filter_map(|(key, change)| {
            let reason = match obstacle {
                Some(cause) if change.action == Action::Removed => {
                    format!("removals were skipped because the change to `{cause}` wasn't applied")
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
        let has_succeeded =
            |key: &ResourceKey| self.outcomes.get(key).is_some_and(ChangeOutcome::is_success);
        let may_remove = self.before_removals.iter().all(has_succeeded);
        let mut ready: BTreeMap<&Pair, Vec<&PlannedChange>> = BTreeMap::new();
        for (key, change) in self.open.iter().filter(|(key, _)| !self.busy.contains(&key.pair)) {
            if (may_remove || change.action != Action::Removed)
                && change.after.iter().all(has_succeeded)
            {
                ready.entry(&key.pair).or_default().push(change);
            }
        }
        let first_batch = |changes: &[&PlannedChange]| {
            let batch = batches(changes, MOST_CHANGES, |change| change.bytes).into_iter().next();
            batch.unwrap_or_default().iter().map(|change| change.key.clone()).collect()
        };
        ready.into_iter().map(|(pair, changes)| (pair.clone(), first_batch(&changes))).collect()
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
        let value = |reference: Reference<'_>| {
            output(&change.uses, &self.records, reference).map(|(_, value)| value.clone())
        };
        let settings = resolve(&Value::Object(change.settings.clone()), &value);
        match settings.map_err(|missing| format!("the output `{missing}` doesn't exist"))? {
            Value::Object(settings) => change.resolved = settings,
            _ => return Err("its settings are not an object".to_owned()),
        }
        // The provisioner has planned with placeholders, or before other changes were made, and may
        // only see now that it has to replace the resource.
        change.needs_second_plan = !(change.unresolved.is_empty() && change.after.is_empty())
            && change.presence.may_have_data()
            && change.effect != Effect::MayDeleteData;
        change.unresolved.clear();
        self.control.provisioner(&change.key.pair)?.known.check_settings(&change.resolved)
    }

    fn is_same_as_recorded(&self, change: &PlannedChange) -> bool {
        let resolved = || self.control.seal(&change.key, &change.resolved);
        change.reason == Reason::Different
            && !change.is_forced
            && change.differences.iter().all(|difference| difference.drifted_from.is_none())
            && self.records.get(&change.key).is_some_and(|record| record.sent == resolved())
    }

    fn send(&mut self, pair: &Pair, changes: Vec<PlannedChange>) {
        if changes.is_empty() {
            return;
        }
        match self.control.provisioner(pair) {
            Ok(provisioner) => {
                for change in &changes {
                    self.unsent.remove(&change.key);
                }
                let others = self.open.keys().chain(self.outcomes.keys());
                let total = changes.len() + others.filter(|key| key.pair == *pair).count();
                let changes =
                    changes.into_iter().map(|change| (self.record(&change), change)).collect();
                self.calls.spawn(apply_batch(
                    provisioner.clone(),
                    self.control.state.clone(),
                    changes,
                    total,
                ));
                self.busy.insert(pair.clone());
            }
            Err(reason) => {
                let failed = changes
                    .into_iter()
                    .map(|change| (change.key, ChangeOutcome::Failed(reason.clone())));
                self.outcomes.extend(failed);
            }
        }
    }

    fn record(&self, change: &PlannedChange) -> Record {
        let last = self.records.get(&change.key);
        Record {
            action: change.action,
            progress: Progress::Running,
            imported: false,
            settings: self.control.seal(&change.key, &change.settings),
            sent: self.control.seal(&change.key, &change.resolved),
            earlier: last.and_then(Record::applied),
            sensitive: change.sensitive.clone(),
            operation: None,
            ..last
                .cloned()
                .unwrap_or_else(|| self.control.new_record(&change.key, &change.known_as))
        }
    }

    fn take(&mut self, batch: Batch) {
        self.busy.remove(&batch.pair);
        for (change, reason) in batch.refused {
            self.unsent.insert(change.key.clone(), change.action);
            self.outcomes.insert(change.key, ChangeOutcome::Failed(reason));
        }
        for (record, result) in batch.finished {
            self.outcomes.insert(record.key.clone(), result.into());
            self.records.insert(record.key.clone(), record);
        }
    }
}

/// Sends changes of one pair, and waits until they are made. `total` counts all of that pair's
/// changes in this run.
async fn apply_batch(
    provisioner: Arc<Provisioner>,
    state: Arc<Mutex<State>>,
    mut changes: Vec<(Record, PlannedChange)>,
    total: usize,
) -> Result<Batch, JournalError> {
    let doubtful = changes.iter().filter(|(_, change)| change.needs_second_plan);
    let refused =
        plan_again(&provisioner, doubtful.map(|(_, change)| change.clone()).collect()).await;
    changes.retain(|(_, change)| !refused.iter().any(|(other, _)| other.key == change.key));
    let mut batch = Batch { pair: provisioner.pair.clone(), finished: Vec::new(), refused };
    let (mut records, changes): (Vec<Record>, Vec<PlannedChange>) = changes.into_iter().unzip();
    let set = match provisioner.change_set(&changes) {
        Ok(set) => set,
        Err(reason) => {
            batch.refused.extend(changes.into_iter().map(|change| (change, reason.clone())));
            return Ok(batch);
        }
    };
    let count = if total == 1 {
        "1 change".to_owned()
    } else {
        format!("{} of {total} changes", records.len())
    };
    provisioner.show(&format!("applying {count}"));
    state.lock().await.begin(&mut records).await?;
    let fingerprints: Vec<_> = changes.iter().map(|change| change.fingerprint.as_deref()).collect();
    let outcome = match call::apply(&provisioner.client, set, &fingerprints).await {
        Ok(Response::Finished(outcome)) => Ok(outcome),
        Ok(Response::Accepted(operation)) => {
            state.lock().await.accept(&mut records, operation).await?;
            provisioner.wait(operation).await
        }
        Err(reason) => Err(reason),
    };
    batch.finished = finish(Some(&provisioner), &state, records, outcome).await?;
    Ok(batch)
}

/// The changes that must not be sent now that their settings are complete, with the reasons.
async fn plan_again(
    provisioner: &Provisioner,
    mut changes: Vec<PlannedChange>,
) -> Vec<(PlannedChange, String)> {
    let accepted = changes.clone();
    provisioner.plan(&mut changes).await;
    let refusal = |(change, accepted): (PlannedChange, PlannedChange)| {
        let reason = if let Some(objection) = &change.objection {
            objection.clone()
        } else if change.effect > accepted.effect {
            "now that its references are resolved, this change may delete data; run `plan` to \
             review it"
                .to_owned()
        } else if change.creates_missing && !accepted.creates_missing {
            "some of its parts are missing, and would be recreated without their data; run `plan` \
             to review this change"
                .to_owned()
        } else {
            return None;
        };
        Some((change, reason))
    };
    changes.into_iter().zip(accepted).filter_map(refusal).collect()
}

/// Judges and records the outcome of a call.
async fn finish(
    provisioner: Option<&Provisioner>,
    state: &Mutex<State>,
    records: Vec<Record>,
    outcome: Result<Outcome, String>,
) -> Result<Finished, JournalError> {
    let keys: Vec<&ResourceKey> = records.iter().map(|record| &record.known_as).collect();
    let outcome = match provisioner {
        Some(provisioner) => provisioner.redact(outcome),
        None => outcome,
    };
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
