//! Runs change sets. What takes long continues as an operation.

use std::collections::HashMap;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use counterpart::{JsonObject, Uuid};
use counterpart_process::Failure;
use counterpart_provisioner_protocol::{inspection_limit, sensitive};
use itertools::Itertools;
use parking_lot::Mutex;
use provisioner::types::{
    Change, ChangeSet, InspectOutcome, InspectRequest, InspectResource, InspectResult,
    OperationOutcome, OperationState, Outcome, ResultSchema,
};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use crate::batch::Batch;
use crate::fingerprint::SavedFingerprints;
use crate::operations::{OperationRecord, Operations};
use crate::outcome::{
    change_result, inspect_result, operation_outcome, summarize, without_results,
};
use crate::resource_type::{INSPECTION_LIMIT, ResourceType, Step, Success, Work};
use crate::settings::{to_outputs, to_properties};
use crate::target::{Progress, Target};
use crate::text::shorten_name;
use crate::turns::{Turn, Turns};

/// The control plane stops waiting for an operation after this time. Continuing later could undo
/// newer changes.
const OPERATION_LIMIT: Duration = Duration::from_mins(30);
/// Pause before the database is tried again.
const RETRY: Duration = Duration::from_secs(5);

/// The response to a change set.
pub(crate) enum Answer {
    Done(Outcome),
    Accepted(Uuid),
}

/// A change set in progress.
pub(crate) struct Job {
    step: Step,
    set: ChangeSet,
    /// Whether the results of a plan have effects. It is not saved, so after a restart the effects
    /// are unknown.
    pub(crate) states_effects: bool,
    pub(crate) fingerprints: SavedFingerprints,
    /// In the order of the changes.
    results: Vec<Option<ResultSchema>>,
    deadline: Instant,
    progress: Progress,
    /// Set after the change set was accepted.
    operation: Option<Uuid>,
    /// Set until the response was sent.
    answer: Option<oneshot::Sender<Answer>>,
}

impl Job {
    pub(crate) fn new(step: Step, set: ChangeSet) -> Self {
        let results = set.changes.iter().map(|_| None).collect();
        let deadline = Instant::now() + OPERATION_LIMIT;
        let progress = Progress::default();
        Self {
            step,
            set,
            states_effects: false,
            fingerprints: SavedFingerprints::default(),
            results,
            deadline,
            progress,
            operation: None,
            answer: None,
        }
    }
}

pub(crate) struct Engine {
    pub(crate) types: Vec<Arc<dyn ResourceType>>,
    /// Time after which a change set becomes an operation.
    pub(crate) patience: Duration,
    pub(crate) operations: Operations,
    turns: Turns,
    /// The progress of operations that have not ended.
    running: Mutex<HashMap<Uuid, Progress>>,
}

impl Engine {
    pub(crate) fn new(
        types: Vec<Arc<dyn ResourceType>>,
        patience: Duration,
        operations: Operations,
    ) -> Self {
        Self { types, patience, operations, turns: Turns::default(), running: Mutex::default() }
    }

    /// Starts a change set. The response follows when all changes have ended, or when it has become
    /// an operation.
    pub(crate) async fn start(self: &Arc<Self>, mut job: Job) -> oneshot::Receiver<Answer> {
        let (sender, receiver) = oneshot::channel();
        job.answer = job.operation.is_none().then_some(sender);
        let queue = match job.step {
            // Plans change nothing, and need not wait.
            Step::Plan => Uuid::now_v7().to_string(),
            Step::Apply => format!(
                "{} {} {}",
                job.set.application_id.get(),
                job.set.kind,
                job.set.resource_type
            ),
        };
        let turn = self.turns.join(queue).await;
        tokio::spawn(self.clone().run(job, turn));
        receiver
    }

    /// Continues the operations that had not ended when the process stopped.
    pub(crate) async fn resume(self: &Arc<Self>) -> Result<(), Failure> {
        for unfinished in self.operations.unfinished().await? {
            let Some(set) = unfinished.set else {
                let reason = "the work was interrupted, and the present version of the \
                              provisioner cannot continue it";
                self.operations
                    .end(unfinished.id, &without_results(OperationState::Failed, reason))
                    .await?;
                continue;
            };
            let mut job = Job::new(unfinished.step, set);
            job.deadline = Instant::now() + OPERATION_LIMIT.saturating_sub(unfinished.age);
            job.operation = Some(unfinished.id);
            job.fingerprints = unfinished.fingerprints;
            for (position, result) in unfinished.results {
                job.set_result(position, result);
            }
            self.running.lock().insert(unfinished.id, job.progress.clone());
            tracing::info!(operation = %unfinished.id, "operation continues");
            self.start(job).await;
        }
        Ok(())
    }

    async fn run(self: Arc<Self>, mut job: Job, mut turn: Turn) {
        let mut batch = Batch::new(self.remaining_changes(&job));
        let mut guard = None;
        if self.patience.is_zero() {
            self.accept(&mut job).await;
        }
        let mut patience = pin!(sleep(self.patience));
        loop {
            tokio::select! {
                taken = &mut turn, if guard.is_none() => guard = Some(taken),
                next = batch.next(), if guard.is_some() => match next {
                    Some((position, result)) => self.record(&mut job, position, result).await,
                    None => break,
                },
                () = &mut patience, if job.answer.is_some() => {
                    self.accept(&mut job).await;
                    patience.as_mut().reset(Instant::now() + RETRY);
                }
            }
        }
        self.end(job).await;
    }

    /// Turns a change set into an operation, and responds. If that fails, the response is sent at
    /// the end.
    async fn accept(&self, job: &mut Job) {
        if job.answer.is_none() {
            return;
        }
        match self.operations.accept(job.step, &job.set, &job.fingerprints, &job.results).await {
            Ok(id) => {
                self.running.lock().insert(id, job.progress.clone());
                job.operation = Some(id);
                job.respond(Answer::Accepted(id));
            }
            Err(error) => tracing::error!(%error, "a change set cannot become an operation"),
        }
    }

    async fn record(&self, job: &mut Job, position: usize, result: ResultSchema) {
        if let Some(id) = job.operation
            && let Err(error) = self.operations.record(id, position, &result).await
        {
            tracing::error!(%error, "a result was not saved; after a restart, the change is applied again");
        }
        job.set_result(position, result);
    }

    async fn end(&self, mut job: Job) {
        let missing = |change: &Change| {
            change_result(change, Err(Failure::new("the provisioner failed unexpectedly")))
        };
        let results = job.set.changes.iter().zip(std::mem::take(&mut job.results));
        let outcome = summarize(
            job.step,
            results.map(|(change, result)| result.unwrap_or_else(|| missing(change))).collect(),
        );
        let Some(id) = job.operation else { return job.respond(Answer::Done(outcome)) };
        let outcome = operation_outcome(outcome);
        while let Err(error) = self.operations.end(id, &outcome).await {
            tracing::error!(%error, operation = %id, "the outcome of an operation was not saved");
            job.progress.set_note(format!("failed to save the outcome, retrying: {error}"));
            sleep(RETRY).await;
        }
        self.running.lock().remove(&id);
        tracing::info!(operation = %id, outcome = outcome.outcome.as_str(), "operation ended");
    }

    fn remaining_changes(&self, job: &Job) -> Vec<(usize, Work<ResultSchema>)> {
        let ChangeSet { application_id, kind, resource_type, changes } = &job.set;
        let resource_type = self.find(kind.as_str(), resource_type.as_str());
        let remaining = changes
            .iter()
            .zip(&job.results)
            .enumerate()
            .filter(|(_, (_, result))| result.is_none());
        let work = remaining.map(|(position, (change, _))| {
            let Change {
                id,
                environment,
                action: _,
                description: _,
                spec: _,
                unresolved_fields: _,
            } = change;
            let target = Target::new(*application_id.get(), environment.as_deref(), id.as_str());
            let mut target = Target { progress: job.progress.clone(), ..target };
            let saved_fingerprint = job.fingerprints.get(position, changes.len());
            let change = change.clone();
            let step = job.step;
            let deadline = job.deadline;
            let resource_type = resource_type.clone();
            let has_outputs = step == Step::Apply || job.states_effects;
            let work: Work<ResultSchema> = Box::pin(async move {
                let late = || Failure::new("the change did not end within 30 minutes");
                let work = async {
                    let resource_type = resource_type.clone().map_err(Failure::new)?;
                    if Instant::now() >= deadline {
                        return Err(late());
                    }
                    target.saved_fingerprint = saved_fingerprint?;
                    let done =
                        resource_type.run_change(step, change.clone(), target.clone()).await?;
                    match step {
                        Step::Plan => add_reported(done, &target, has_outputs),
                        Step::Apply => Ok(done),
                    }
                };
                let done = timeout_at(deadline, work).await.unwrap_or_else(|_| Err(late()));
                let shows_settings = step == Step::Plan && has_outputs && change.spec.is_some();
                let done = match (done, resource_type) {
                    (Err(failure), Ok(own)) if shows_settings => {
                        let given = change.spec.iter().flat_map(JsonObject::members);
                        let given = given.map(|(name, _)| name).collect();
                        let names = timeout_at(deadline, own.find_sensitive_settings(given)).await;
                        let names = names.ok().and_then(Result::ok);
                        Err(Failure::new(sensitive::add_list(
                            names.as_deref(),
                            &failure.to_string(),
                        )))
                    }
                    (done, _) => done,
                };

                let mut result = change_result(&change, done);
                result.outputs.take_if(|_| !has_outputs);
                result
            });
            (position, work)
        });
        work.collect()
    }

    /// The reason is a sentence for users.
    fn find(&self, kind: &str, name: &str) -> Result<Arc<dyn ResourceType>, String> {
        let found = self.types.iter().find(|own| own.kind().as_str() == kind && own.name() == name);
        found.cloned().ok_or_else(|| {
            let own =
                self.types.iter().map(|own| format!("{}/{}", own.kind(), own.name())).join(" and ");
            let kind = shorten_name(kind);
            let name = shorten_name(name);
            format!("this provisioner handles {own}, not {kind}/{name}")
        })
    }

    pub(crate) async fn inspect(&self, request: InspectRequest) -> InspectOutcome {
        let InspectRequest { application_id, environment, resources } = request;
        let work = resources.iter().enumerate().map(|(position, resource)| {
            let target = Target::new(
                *application_id.get(),
                Some(environment.as_str()),
                resource.id.as_str(),
            );
            (position, self.inspection(resource.clone(), target))
        });
        let mut batch = Batch::new(work.collect());
        let mut results: Vec<Option<InspectResult>> = resources.iter().map(|_| None).collect();
        let all = async {
            while let Some((position, result)) = batch.next().await {
                if let Some(slot) = results.get_mut(position) {
                    *slot = Some(result);
                }
            }
        };
        // The state of resources without a result is unknown.
        let limit = self.inspection_limit(&resources);
        let _ = timeout(limit, all).await;
        let missing = |resource| {
            let reason =
                format!("the provisioner did not find out in time; its limit is {limit:?}");
            inspect_result(resource, Err(Failure::new(reason)))
        };
        let results = resources.iter().zip(results);
        InspectOutcome {
            results: results
                .map(|(resource, result)| result.unwrap_or_else(|| missing(resource)))
                .collect(),
        }
    }

    /// If an inspection may take longer than control planes wait, the response that tells them so.
    pub(crate) fn announce_limit(&self, resources: &[InspectResource]) -> Option<InspectOutcome> {
        let limit = self.inspection_limit(resources);
        if limit <= INSPECTION_LIMIT {
            return None;
        }

        let reason = inspection_limit::to_reason(limit);
        let unknown = |resource| inspect_result(resource, Err(Failure::new(reason.clone())));
        Some(InspectOutcome { results: resources.iter().map(unknown).collect() })
    }

    /// The longest limit of the types in a request.
    fn inspection_limit(&self, resources: &[InspectResource]) -> Duration {
        let types = resources.iter().filter_map(|resource| {
            self.find(resource.kind.as_str(), resource.resource_type.as_str()).ok()
        });
        types.map(|own| own.inspection_limit()).max().unwrap_or(INSPECTION_LIMIT)
    }

    fn inspection(&self, resource: InspectResource, target: Target) -> Work<InspectResult> {
        let resource_type = self.find(resource.kind.as_str(), resource.resource_type.as_str());
        Box::pin(async move {
            let found = match resource_type {
                Ok(resource_type) => {
                    resource_type.run_inspection(resource.spec.clone(), target).await
                }
                Err(reason) => Err(Failure::new(reason)),
            };
            inspect_result(&resource, found)
        })
    }

    /// The present response for an operation; `None` if there is none with this id.
    pub(crate) async fn operation(&self, id: Uuid) -> Result<Option<OperationOutcome>, Failure> {
        // Read first: the operation may end in the meantime.
        let progress = self.running.lock().get(&id).map_or_default(Progress::describe);
        Ok(self.operations.find(id).await?.map(|state| match state {
            OperationRecord::Running => without_results(OperationState::InProgress, &progress),
            OperationRecord::Ended(outcome) => outcome,
        }))
    }
}

impl Job {
    fn set_result(&mut self, position: usize, result: ResultSchema) {
        self.progress.complete_one();
        if let Some(slot) = self.results.get_mut(position) {
            *slot = Some(result);
        }
    }

    fn respond(&mut self, answer: Answer) {
        if let Some(sender) = self.answer.take() {
            // The client may have closed its connection.
            let _ = sender.send(answer);
        }
    }
}

/// Adds what a resource has reported to its plan.
fn add_reported(
    mut planned: Success,
    target: &Target,
    has_outputs: bool,
) -> Result<Success, Failure> {
    planned.extensions.x_fingerprint = target.reported_fingerprint.get().cloned();
    match target.reported_details.get().cloned() {
        Some(details) if has_outputs => planned.extensions.x_details = Some(details.into_wire()?),
        Some(details) => planned = details.add_to_description(planned),
        None => {}
    }
    planned.outputs = to_outputs(&to_properties(&planned.extensions)?)?;
    Ok(planned)
}
