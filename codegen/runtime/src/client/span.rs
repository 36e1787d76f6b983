//! The span of a call, and its description for the propagator.

use super::error::TransportError;
use super::incoming::Failure;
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
pub(crate) fn begin(span: &Span, call: &mut UnsentCall<'_>) {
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
pub(crate) fn end(span: &Span, outcome: &Outcome, history: Option<&History>) {
    match outcome {
        Err(Failure::Transport(error)) => {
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
        repetitions: history.map_or(0, |history| history.attempts.saturating_sub(1)),
    };
    propagator.end_call(span, &end);
}

/// The text of an error could contain a URL, so only its kind is reported.
fn kind(failure: &Failure) -> &'static str {
    match failure {
        Failure::Transport(
            TransportError::TimedOut | TransportError::Body(BodyError::TimedOut),
        ) => "timeout",
        Failure::Transport(TransportError::Body(_)) => "incomplete_body",
        Failure::Transport(TransportError::Token(_)) => "token",
        Failure::Transport(TransportError::Failed(_)) => "transport",
        Failure::InvalidRequest(_) => "invalid_request",
        Failure::Decode(_) => "invalid_response",
        Failure::TooLarge(_) => "too_large",
        Failure::Undocumented(_) => "undocumented_response",
    }
}
