//! The span of a call, and its description for the propagator.

use super::error::{Cause, TransportError};
use super::send::{Outcome, UnsentCall, head};
use super::verdict::History;
use crate::message::body::BodyError;
pub(crate) use crate::message::call_name::CallName;
use crate::propagation;
use crate::propagation::{CallEnd, OutgoingCall};
use std::error::Error;
use tracing::Span;

impl CallName {
    pub(crate) fn span(&self) -> Span {
        tracing::info_span!(
            "call",
            otel.kind = "client",
            contract = self.contract,
            operation = self.operation(),
            method = self.spec.method,
            path = self.spec.path,
            status = tracing::field::Empty
        )
    }
}

/// Makes the server continue the trace.
#[inline]
pub(crate) fn begin(span: &Span, call: &mut UnsentCall) {
    let Some(propagator) = propagation::installed() else { return };
    if !span.is_disabled() {
        let spec = call.name.spec;
        let base_url = call.client.0.transport.base_url();
        propagator
            .begin_call(span, &OutgoingCall { method: spec.method, path: spec.path, base_url });
    }
    if let Ok(outgoing) = &mut call.outgoing {
        outgoing.add_unless_set(propagator.pass_on(span));
    }
}

/// Records the outcome. The span has to be entered.
#[inline]
pub(crate) fn end(span: &Span, outcome: &Outcome, history: History) {
    match outcome {
        Err(Cause::Transport(error)) => {
            tracing::debug!(%error, cause = error.source(), "the call failed");
        }
        outcome => {
            span.record("status", head(outcome).map(|(status, _)| status.as_u16()));
        }
    }

    let Some(propagator) = propagation::installed().filter(|_| !span.is_disabled()) else { return };
    let end = CallEnd {
        status: head(outcome).map(|(status, _)| status),
        failure: outcome.as_ref().err().map(kind),
        repetitions: history.attempts.saturating_sub(1),
    };
    propagator.end_call(span, &end);
}

/// The text of an error could contain a URL, so only its kind is reported.
fn kind(cause: &Cause) -> &'static str {
    match cause {
        Cause::Transport(TransportError::TimedOut | TransportError::Body(BodyError::TimedOut)) => {
            "timeout"
        }
        Cause::Transport(TransportError::Body(_)) => "incomplete_body",
        Cause::Transport(TransportError::Token(_)) => "token",
        Cause::Transport(TransportError::Failed(_)) => "transport",
        Cause::InvalidRequest(_) => "invalid_request",
        Cause::Decode(_) => "invalid_response",
        Cause::TooLarge(_) => "too_large",
        Cause::Undocumented(_) => "undocumented_response",
        // These arise after the span has ended.
        Cause::Problem(_) | Cause::Page(_) | Cause::Events(_) | Cause::Unfinished(_) => "_OTHER",
    }
}
