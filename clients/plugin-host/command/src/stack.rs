//! Changes to a stack, which are recorded together with its new state.

use std::env;

use counterpart_console::Failure;
use counterpart_grpc::{CallError, EventMessage, EventStream, MethodError};
use counterpart_journal::SubjectLock;
use plugin::types::{CallContext, OperationError, ProviderState, StackRequest, StoredPlan};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::call_failure::CallFailure;
use crate::event::Event;
use crate::host::not_applied;
use crate::reporter::Reporter;
use crate::session::Session;
use crate::store::{Change, Store};

/// A stack that no other process can change meanwhile.
pub(crate) struct Stack {
    pub(crate) name: String,
    /// The latest plan with the last state that the provider has returned, or nothing for a new stack.
    pub(crate) plan: Option<StoredPlan>,
    store: Store,
    operation: Uuid,
    _lock: SubjectLock,
}

/// The effect of a successful operation on the stored state.
pub(crate) enum Effect {
    None,
    /// Without a state, the provider has not changed the one that it received.
    NewState(Option<ProviderState>),
    /// Nothing is left of the stack.
    Forget,
}

impl Stack {
    /// Locks a stack without reading its plan.
    pub(crate) async fn lock(mut store: Store, name: String, reporter: &Reporter) -> Result<Self, Failure> {
        let lock = store.lock(&name).await?;
        if let Some(note) = store.uncertainty(&name).await? {
            reporter.note(&note);
        }
        Ok(Self { name, plan: None, store, operation: Uuid::now_v7(), _lock: lock })
    }

    pub(crate) async fn read_plan(&mut self) -> Result<(), Failure> {
        self.plan = self.store.read(&self.name).await?;
        Ok(())
    }

    /// The plan of a stack that must exist.
    pub(crate) fn applied(&self) -> Result<&StoredPlan, Failure> {
        self.plan.as_ref().ok_or_else(|| not_applied(&self.name))
    }

    /// Whether the stack may have live resources, and the plan that `destroy` needs to delete them.
    pub(crate) async fn needs_destroy(&mut self) -> Result<bool, Failure> {
        Ok(self.plan.is_some() && !self.store.is_destroyed(&self.name).await?)
    }

    pub(crate) fn request(&self) -> StackRequest {
        stack_request(self.context(), self.plan.clone())
    }

    pub(crate) fn context(&self) -> CallContext {
        call_context(self.operation)
    }

    /// Calls an operation that changes the stack, exactly once, and records its begin, its end and the new state.
    pub(crate) async fn change<V, E>(
        &mut self,
        session: &Session<'_>,
        call: impl Future<Output = Result<EventStream<V, E>, CallError<E>>>,
        effect: impl FnOnce(&V::Done) -> Effect,
    ) -> Result<V::Done, Failure>
    where
        V: EventMessage<Kind: Into<Event>>,
        E: MethodError<Detail = OperationError>,
    {
        let description = session.provider.description();
        let detail = format!("{} {}, {}", description.provider_id, description.provider_version, self.operation);
        let recorded = self.store.begin(&self.name, E::METHOD, self.plan.as_ref(), &detail).await?;
        let result = session.follow(call).await.and_then(|done| match effect(&done) {
            Effect::NewState(Some(state)) if !is_intact(&state) => {
                Err(CallFailure::violation(E::METHOD, "the new state does not match its digest"))
            }
            effect => Ok((done, effect)),
        });
        let (result, change) = match result {
            Ok((done, effect)) => (Ok(done), update(&mut self.plan, effect)),
            Err(failure) => (Err(failure), Change::None),
        };
        let end = result.as_ref().map(|_| change);
        self.store.end(recorded, end).await.map_err(|error| {
            Failure::work(format!("`{}` has ended, but its result could not be stored: {error}", E::METHOD.operation))
        })?;
        result.map_err(|failure| session.reporter.failed(&failure))
    }
}

fn update(plan: &mut Option<StoredPlan>, effect: Effect) -> Change<'_> {
    match (effect, plan) {
        (Effect::NewState(state), Some(plan)) => {
            plan.state = state.or(plan.state.take());
            Change::Replace(plan)
        }
        (Effect::Forget, _) => Change::Forget,
        _ => Change::None,
    }
}

pub(crate) fn is_intact(state: &ProviderState) -> bool {
    Sha256::digest(&state.content).as_slice() == state.sha256
}

pub(crate) fn stack_request(context: CallContext, plan: Option<StoredPlan>) -> StackRequest {
    let envelope = plan.as_ref().and_then(|plan| plan.envelope.clone());
    StackRequest { context: Some(context), envelope, plan, ownership: None }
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
