//! Describes the span of a call to the propagator.

use super::error::TransportError;
use super::incoming::Failure;
use super::send::{Outcome, UnsentCall, head};
use super::verdict::History;
use crate::message::body::BodyError;
use crate::propagation;
use crate::propagation::{CallEnd, OutgoingCall};
use tracing::Span;

/// Makes the server continue the trace.
#[inline]
pub(super) fn begin(span: &Span, call: &mut UnsentCall<'_>) {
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

#[inline]
pub(super) fn end(span: &Span, outcome: &Outcome, history: Option<&History>) {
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
        Failure::Undocumented(_) => "undocumented_response",
    }
}
