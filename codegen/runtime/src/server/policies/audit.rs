//! Audit entries and events.

use super::policy::Aggregate;
use crate::json::{Encode, Json, Tape, Value};
use crate::message::draft::Payload;
use crate::server::access::authorization::Unavailable;
use crate::server::access::caller::Caller;
use crate::server::context::Context;
use crate::server::responses::response::HandlerResponse;
use std::pin::Pin;
use std::time::SystemTime;

/// The outcome of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AuditOutcome {
    /// The operation responded with a success status.
    Succeeded,
    /// The operation responded with the given error status.
    Failed(u16),
}

/// An audit log entry.
#[derive(Debug, Clone)]
pub struct AuditEntry {
    /// The relation specified in the contract, such as `provider_bundle.update`.
    pub relation: &'static str,
    /// The operation ID.
    pub operation: &'static str,
    /// The authenticated caller.
    pub caller: Caller,
    /// The object type, or an empty string if the contract doesn't specify one.
    pub object: &'static str,
    /// The object ID, if any.
    pub id: Option<String>,
    /// The outcome of the call.
    pub outcome: AuditOutcome,
    /// The request ID, which also appears in the response and the log.
    pub request_id: String,
    /// When the call happened.
    pub at: SystemTime,
    /// Any additional context required by the contract, as a JSON object.
    pub context: Json,
    /// The problem that the caller received, if access was denied.
    pub problem: Option<Json>,
}

impl AuditEntry {
    pub(crate) fn of(
        context: &Context,
        caller: &Caller,
        id: Option<String>,
        outcome: AuditOutcome,
    ) -> Option<Self> {
        let operation = context.operation();
        let gate = operation.gate.map(|gate| gate.object);
        Some(Self {
            relation: operation.audit?.relation,
            operation: operation.id,
            caller: caller.clone(),
            object: gate.or(operation.rows.map(|rows| rows.object)).unwrap_or_default(),
            id,
            outcome,
            request_id: context.request_id.as_str().to_owned(),
            at: SystemTime::now(),
            context: Json::null(),
            problem: None,
        })
    }

    pub(crate) fn with_context(self, context: &dyn Encode) -> Self {
        Self { context: Json::of(context), ..self }
    }

    /// Adds the problem that the caller received, so that the log contains its correlation id.
    pub(crate) fn with_problem(self, response: &HandlerResponse) -> Self {
        let problem = match &response.draft.payload {
            Payload::Whole(bytes) => {
                std::str::from_utf8(bytes).ok().and_then(|text| text.parse().ok())
            }
            Payload::None | Payload::Stream(_) => None,
        };
        Self { problem, ..self }
    }
}

/// An event to publish to other systems.
#[derive(Debug, Clone)]
pub struct EventEntry {
    /// The event name, such as `ProviderBundleUpdated`.
    pub name: &'static str,
    /// The ID of the object that changed.
    pub aggregate: String,
    /// The event as JSON.
    pub event: Json,
    /// The ID of the request that caused the event.
    pub request_id: String,
}

impl EventEntry {
    pub(crate) fn of(context: &Context, event: &[u8]) -> Option<Self> {
        let rule = context.operation().event?;
        let aggregate = match rule.aggregate {
            Aggregate::Path(name) => context.path(name),
            Aggregate::Typed(name, canonical) => context.typed_path(name, canonical),
            Aggregate::Const(id) => Some(id.to_owned()),
            Aggregate::Event(name) => property_text(event, name),
        };
        let name = rule.name;
        let request_id = context.request_id.as_str().to_owned();
        let event = std::str::from_utf8(event).ok()?.parse().ok()?;
        Some(Self { name, aggregate: aggregate.unwrap_or_default(), event, request_id })
    }
}

fn property_text(event: &[u8], name: &str) -> Option<String> {
    let tape = Tape::new(event).ok()?;
    crate::message::scalar_text(Value::root(&tape).get(name)?)
}

/// The future of writing an audit entry.
pub type AuditFuture<'a> = Pin<Box<dyn Future<Output = Result<(), Unavailable>> + Send + 'a>>;
