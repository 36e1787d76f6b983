//! The future of a call.

use super::error::CallError;
use super::incoming::{Failure, Incoming, Side};
use super::send::{Core, UnsentCall, head};
use crate::decode::Mode;
use crate::message::{Read, RequestSpec};
use crate::propagation;
use http::{HeaderName, HeaderValue};
use std::error::Error;
use std::marker::PhantomData;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// The future of a call. The request is sent when it is first polled; until then, its settings can be changed:
///
/// ```
/// # use std::time::Duration;
/// use provisioner::client::Client;
/// use provisioner::operations::GetOperationRequest;
///
/// async fn poll(client: &Client, request: GetOperationRequest) {
///     let call = client.get_operation(&request).with_timeout(Duration::from_secs(2)).with_header("x-tenant", "acme");
///     let outcome = call.await;
/// #   drop(outcome);
/// }
/// ```
#[must_use = "a call is sent when it is awaited"]
pub struct CallFuture<'c, R, E> {
    state: State<'c>,
    mode: Mode,
    outcome: PhantomData<fn() -> (R, E)>,
}

enum State<'c> {
    Unsent(Option<Box<UnsentCall<'c>>>),
    Sent(Core<'c>, tracing::Span),
}

impl<'c, R, E> CallFuture<'c, R, E> {
    pub(super) fn new(call: UnsentCall<'c>) -> Self {
        Self { mode: call.client.mode(), state: State::Unsent(Some(Box::new(call))), outcome: PhantomData }
    }

    /// Replaces the timeout of the client's options for this call. It applies to each attempt.
    pub fn with_timeout(mut self, timeout: Duration) -> Self {
        if let State::Unsent(Some(call)) = &mut self.state {
            call.timeout = Some(timeout);
        }
        self
    }

    /// Sets a header field of the request, in place of one with the same name. An invalid name or value is reported when
    /// the call is awaited.
    pub fn with_header(mut self, name: impl TryInto<HeaderName>, value: impl TryInto<HeaderValue>) -> Self {
        if let State::Unsent(Some(call)) = &mut self.state {
            call.set_header(name.try_into().ok(), value.try_into().ok());
        }
        self
    }

    /// Resumes an event stream after the event with this id, which [`Events::last_event_id`](crate::Events::last_event_id)
    /// returns. With `None`, the stream starts as usual.
    pub fn with_last_event_id(self, id: Option<&str>) -> Self {
        match id {
            Some(id) => self.with_header("last-event-id", id.as_bytes()),
            None => self,
        }
    }
}

impl State<'_> {
    fn poll(&mut self, context: &mut Context<'_>) -> Poll<Result<Incoming, Failure>> {
        if let Self::Unsent(call) = self
            && let Some(mut call) = call.take()
        {
            let RequestSpec { method, path, .. } = call.spec;
            let span = tracing::info_span!("call", otel.kind = "client", method, path, status = tracing::field::Empty);
            if let (Some(propagator), Ok(outgoing)) = (propagation::installed(), &mut call.outgoing) {
                outgoing.add_unless_set(propagator.pass_on(&span));
            }
            *self = Self::Sent(call.send(), span);
        }
        let Self::Sent(core, span) = self else { return Poll::Pending };
        let _entered = span.enter();
        let outcome = ready!(core.as_mut().poll(context));
        match &outcome {
            Err(Failure::Transport(error)) => tracing::debug!(%error, cause = error.source(), "the call failed"),
            outcome => {
                span.record("status", head(outcome).map(|(status, _)| status.as_u16()));
            }
        }
        Poll::Ready(outcome)
    }
}

impl<R: Read, E: Read> Future for CallFuture<'_, R, E> {
    type Output = Result<R, CallError<E>>;
    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let mode = self.mode;
        self.state.poll(context).map(|incoming| {
            let incoming = incoming?;
            match incoming.side {
                Side::Response => Ok(incoming.read(mode)?),
                Side::Problem => Err(CallError::Problem(incoming.read(mode)?)),
            }
        })
    }
}

impl<R, E> std::fmt::Debug for CallFuture<'_, R, E> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("CallFuture")
    }
}
