//! Changes to a stack, which are recorded together with its new state.

use std::convert::Infallible;
use std::env;
use std::path::PathBuf;

use counterpart_clients::console::Failure;
use counterpart_clients::journal::{EntryId, JournalError, SubjectLock};
use counterpart_grpc::{CallError, EventMessage, EventStream, Method, MethodError, Outcome};
use plugin::method::{APPLY, BACKUP};
use plugin::types::{
    CallContext, PreviewOwnership, ProviderState, StackRequest, StatusRequest, StoredPlan,
};
use plugin_deploy::method::DEPLOY_APP_PHASE;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::call_failure::{CallFailure, outcome_name};
use crate::event::Event;
use crate::interrupt::Reason;
use crate::session::Session;
use crate::store::record::{Record, Unrecorded, Unsettled};
use crate::store::{Ending, SUCCEEDED, StateError, Store, Update, rescue};

/// A stack that no other process can change meanwhile.
pub(crate) struct Stack {
    pub(crate) name: String,
    /// Nothing for a new stack.
    pub(crate) record: Option<Record>,
    pub(crate) store: Store,
    /// The first choice for a result that the store does not accept.
    folder: PathBuf,
    lock: SubjectLock,
}

/// An operation whose begin was recorded. It can consist of several calls, each of which is made
/// exactly once.
pub(crate) struct Change<'c> {
    stack: &'c mut Stack,
    session: &'c Session<'c>,
    method: &'static Method,
    id: Uuid,
    entry: EntryId,
    /// The record with all states that the provider has sent since the begin.
    pub(crate) record: Option<Record>,
    calls: usize,
    /// Whether a call has succeeded or sent a checkpoint, so that a failure cannot be undone by
    /// forgetting the change.
    has_progress: bool,
    /// What the history shows for a success.
    pub(crate) summary: String,
}

impl Stack {
    /// Locks a stack without reading its record.
    pub(crate) async fn lock(
        mut store: Store,
        name: String,
        folder: PathBuf,
    ) -> Result<Self, StateError> {
        let lock = store.lock(&name).await?;
        Ok(Self { name, record: None, store, folder, lock })
    }

    /// Stores `record` before the provider is called: if this process is killed, it is needed to
    /// find what was changed.
    pub(crate) async fn begin<'c>(
        &'c mut self,
        session: &'c Session<'c>,
        method: &'static Method,
        mut record: Option<Record>,
    ) -> Result<Change<'c>, Failure> {
        if session.interrupt.reason().is_some() {
            return Err(Failure::work("cancelled; nothing was changed"));
        }
        let id = Uuid::now_v7();
        let keeps_state =
            [BACKUP.operation, DEPLOY_APP_PHASE.operation].contains(&method.operation);
        if let Some(record) = record.as_mut().filter(|_| !keeps_state) {
            // It depends on the incomplete operation, which this one replaces.
            let expectation = record.expectation();
            record.facts.set_expectation(expectation);
            record.facts.unsettled = Some(Unsettled::new(session.reporter.name_of(method), id));
        }
        let update = record.as_ref().map_or(Update::Keep, Update::Replace);
        let entry = self
            .store
            .begin(&self.name, update, method.operation, &entry_detail(session, id))
            .await;
        let entry =
            entry.map_err(|error| Failure::work(format!("{error}; nothing was changed")))?;
        let summary = String::new();
        Ok(Change {
            stack: self,
            session,
            method,
            id,
            entry,
            record,
            calls: 0,
            has_progress: false,
            summary,
        })
    }
}

impl Change<'_> {
    /// The context of the next call. A provider skips a call whose key it has seen.
    pub(crate) fn context(&self) -> CallContext {
        let mut context = call_context(self.id);
        if self.calls > 0 {
            context.idempotency_key = Uuid::now_v7().to_string();
        }
        context
    }

    /// Makes a call. Its checkpoints and the `state` in its result belong to this one of
    /// [`Record::plans`].
    pub(crate) async fn call<V, E>(
        &mut self,
        plan: usize,
        call: impl Future<Output = Result<EventStream<V, E>, CallError<E>>>,
        state: impl FnOnce(&V::Done) -> Option<ProviderState>,
    ) -> Result<V::Done, CallFailure>
    where
        V: EventMessage<Kind: Into<Event>>,
        E: MethodError,
    {
        self.calls += 1;
        let session = self.session;
        let watch = cancel_when(self.stack.lock.lost(), session);
        // A checkpoint that cannot be stored stays in the record, and is stored or rescued at the
        // end.
        let store = async |checkpoint: ProviderState| {
            self.accept(plan, Some(checkpoint));
            let Some(record) = &self.record else {
                return Err("the stack has no stored state".to_owned());
            };
            self.stack.store.save(&self.stack.name, record).await.map_err(|error| error.to_string())
        };
        let mut done = tokio::select! {
            biased;
            never = watch => match never {},
            done = Box::pin(session.follow_with_checkpoints(Box::pin(call), store, |_| {})) => done,
        };
        if let Err(failure) = &mut done {
            Box::pin(self.check_for_unrecorded(plan, failure)).await;
        }

        let done = done?;
        let state = state(&done);
        if !state.as_ref().is_none_or(is_intact) {
            return Err(CallFailure::violation(
                E::METHOD,
                "the new state does not match its digest",
            ));
        }
        self.accept(plan, state);
        Ok(done)
    }

    /// Records the end. After a success, `complete` turns the record into the one that is stored,
    /// if any is.
    pub(crate) async fn end<T>(
        mut self,
        mut result: Result<T, CallFailure>,
        complete: impl FnOnce(Record, &T) -> Option<Record>,
    ) -> Result<T, Failure> {
        let before = self.stack.record.take();
        let record = match &mut result {
            Ok(done) => self.record.take().and_then(|mut record| {
                record.facts.unsettled =
                    before.as_ref().and_then(|before| before.facts.unsettled.clone());
                complete(record, done)
            }),
            Err(failure) if failure.outcome == Outcome::NothingChanged && !self.has_progress => {
                before.clone()
            }
            Err(failure) => self.incomplete(failure),
        };
        let (outcome, detail) = match &result {
            Ok(_) => (SUCCEEDED, self.summary.as_str()),
            Err(failure) => (outcome_name(failure.outcome), failure.code),
        };
        let update = match &record {
            Some(record) => Update::Replace(record),
            // A record that could not be read stays, unless the stack is gone.
            None if result.is_err() && self.method.operation != APPLY.operation => Update::Keep,
            None => Update::Forget,
        };
        let stored = self
            .stack
            .store
            .end(&self.stack.name, update, Ending { entry: self.entry, outcome, detail })
            .await;
        self.stack.record = record;
        match stored {
            Ok(()) => result.map_err(|failure| self.session.reporter.failed(&failure)),
            Err(error) => {
                if let Err(failure) = &result {
                    let reporter = self.session.reporter;
                    reporter.note(&failure.to_text_for(reporter.name_of(self.method)));
                }
                Err(self.rescue(&error))
            }
        }
    }

    /// Puts the previous record back after a call that has changed only the state, since its result
    /// is not accepted.
    pub(crate) async fn reject(self) -> Result<(), Failure> {
        let Stack { name, record, store, .. } = self.stack;
        let ending = Ending {
            entry: self.entry,
            outcome: outcome_name(Outcome::NothingChanged),
            detail: "rejected",
        };
        Ok(store.end(name, record.as_ref().map_or(Update::Keep, Update::Replace), ending).await?)
    }

    /// Finds out whether a failed call left unrecorded resources, and keeps an `apply`'s in the
    /// record, where other machines see them.
    async fn check_for_unrecorded(&mut self, plan: usize, failure: &mut CallFailure) {
        let is_reported = failure.needs_recovery();
        let is_interrupted = (failure.is_cancelled() || failure.is_cut_off())
            && failure.outcome != Outcome::NothingChanged;
        let Some(record) = self.record.as_mut().filter(|_| is_reported || is_interrupted) else {
            return;
        };
        let Some(plan) = record.plans().nth(plan) else { return };

        let addresses = self.session.unrecorded(plan).await;
        if !is_reported {
            if addresses.is_empty() {
                return;
            }
            failure.note_unrecorded();
        }
        if self.method.operation == APPLY.operation {
            record.facts.unrecorded = Some(Unrecorded::on_this_machine(addresses));
        }
    }

    /// Without a state, the provider has not changed the one that it received.
    fn accept(&mut self, plan: usize, state: Option<ProviderState>) {
        self.has_progress = true;
        if let Some(plan) = self.record.as_mut().and_then(|record| record.plan_mut(plan)) {
            plan.state = state.or(plan.state.take());
        }
    }

    /// The record after a failure that may have changed something.
    fn incomplete(&mut self, failure: &mut CallFailure) -> Option<Record> {
        if failure.outcome == Outcome::NothingChanged {
            failure.outcome = Outcome::PartlyChanged;
        }
        let mut record = self.record.take()?;
        if let Some(unsettled) =
            record.facts.unsettled.as_mut().filter(|unsettled| unsettled.is_running())
        {
            outcome_name(failure.outcome).clone_into(&mut unsettled.outcome);
        }
        Some(record)
    }

    fn rescue(&self, error: &StateError) -> Failure {
        let Stack { name, record, folder, .. } = &*self.stack;
        let advice = match record
            .as_ref()
            .map(|record| rescue(folder, name, &self.id.to_string(), record))
        {
            // An import would discard the result of the other process.
            Some(Some(path)) if matches!(error, StateError::TakenOver(_)) => format!(
                "it was written to `{}`, which contains secrets; the state now holds the other \
                 process's result, so compare `history` and `preview` with the cloud to find any \
                 duplicate resources",
                path.display()
            ),
            None => "rerun the command once the state is writable".to_owned(),
            Some(None) => "it could not be written to a file either, so run `refresh` once the \
                           state is available"
                .to_owned(),
            Some(Some(path)) => {
                format!(
                    "it was written to a file that contains secrets; run `state import {} \
                     --replace`",
                    path.display()
                )
            }
        };
        Failure::work(format!(
            "`{}` finished, but its result could not be stored: {error}\n{advice}",
            self.session.reporter.name_of(self.method)
        ))
    }
}

/// Cancels the call as Ctrl-C does, so that two providers do not go on changing one stack.
async fn cancel_when(
    lock_is_lost: impl Future<Output = JournalError>,
    session: &Session<'_>,
) -> Infallible {
    let error = lock_is_lost.await;
    session.reporter.note(&format!("warning: lost the state lock: {error}"));
    session.interrupt.raise(Reason::LockLost);
    std::future::pending().await
}

/// What the history shows about the provider of an operation.
pub(crate) fn entry_detail(session: &Session<'_>, operation: Uuid) -> String {
    let description = session.provider.description();
    format!("{} {}, {operation}", description.provider_id, description.provider_version)
}

pub(crate) fn is_intact(state: &ProviderState) -> bool {
    Sha256::digest(&state.content).as_slice() == state.sha256
}

pub(crate) fn stack_request(
    context: CallContext,
    plan: StoredPlan,
    ownership: Option<&PreviewOwnership>,
) -> StackRequest {
    let ownership = ownership.filter(|ownership| !ownership.owner.is_empty()).cloned();
    StackRequest {
        context: Some(context),
        envelope: plan.envelope.clone(),
        plan: Some(plan),
        ownership,
    }
}

pub(crate) fn status_request(plan: &StoredPlan) -> StatusRequest {
    StatusRequest { envelope: plan.envelope.clone(), plan: Some(plan.clone()) }
}

/// The context of a new operation whose ID the history doesn't record.
pub(crate) fn new_context() -> CallContext {
    call_context(Uuid::now_v7())
}

/// The context of an operation, in the trace of the calling program if it has one.
pub(crate) fn call_context(operation: Uuid) -> CallContext {
    let id = operation.simple().to_string();
    let trace = env::var("TRACEPARENT").unwrap_or_else(|_| format!("00-{id}-{}-01", &id[16..]));
    CallContext {
        operation_id: operation.to_string(),
        idempotency_key: operation.to_string(),
        trace: [("traceparent".to_owned(), trace)].into(),
    }
}
