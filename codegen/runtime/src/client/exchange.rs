//! Sending a request once and receiving its response.
//!
//! The futures are written by hand instead of as `async` blocks, which keep two copies of each
//! value that they move. They are part of every call.

use super::error::{Cause, TransportError};
use super::incoming::{Arrived, Awaited, ExpectedResponses, Head, Incoming, arrived};
use super::outgoing::is_upload;
use super::transport::{Transport, TransportFuture};
use crate::clock::Sleep;
use crate::message::body::watch::{Paced, Watch};
use crate::message::body::{Body, Collect};
use crate::message::received::Received;
use crate::message::{Format, InternalCause};
use http::Method;
use pin_project_lite::pin_project;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// Sends a request and collects the body of the response, unless it is a stream.
pub(super) struct Exchange<'c> {
    transport: &'c dyn Transport,
    expected: ExpectedResponses,
    body_limit: u64,
    head_only: bool,
    state: State<'c>,
    /// What a server in this process has logged about its failure.
    internal_cause: Option<InternalCause>,
}

enum State<'c> {
    /// The request is only sent when the future is polled.
    Written(Option<http::Request<Body>>),
    Sent(TransportFuture<'c>),
    Arriving(Option<Awaited>, Collect),
}

impl<'c> Exchange<'c> {
    pub(super) fn new(
        transport: &'c dyn Transport,
        request: http::Request<Body>,
        expected: ExpectedResponses,
        body_limit: u64,
    ) -> Self {
        let head_only = request.method() == Method::HEAD;
        let state = State::Written(Some(request));
        Self { transport, expected, body_limit, head_only, state, internal_cause: None }
    }
}

impl Future for Exchange<'_> {
    type Output = Result<Incoming, Cause>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let this = &mut *self;
        loop {
            this.state = match &mut this.state {
                State::Written(request) => {
                    if let Some(request) = request {
                        ready!(request.body_mut().poll_empty(context))
                            .map_err(|error| Cause::Transport(TransportError::not_sent(error)))?;
                    }
                    State::Sent(this.transport.send(request.take().unwrap_or_default()))
                }
                State::Sent(sending) => {
                    let response =
                        ready!(sending.as_mut().poll(context)).map_err(Cause::Transport)?;
                    if !response.status().is_success() {
                        this.internal_cause = response.extensions().get().cloned();
                    }
                    match arrived(response, this.expected, this.head_only) {
                        Arrived::Streamed(incoming) => return Poll::Ready(Ok(*incoming)),
                        Arrived::Awaited(awaited, body) => {
                            State::Arriving(Some(awaited), body.collect(this.body_limit))
                        }
                    }
                }
                State::Arriving(awaited, body) => {
                    let bytes = ready!(Pin::new(body).poll(context))?;
                    return match awaited.take() {
                        Some(awaited) => Poll::Ready(awaited.with(bytes)),
                        None => Poll::Pending,
                    };
                }
            };
        }
    }
}

/// How long an attempt waits.
#[derive(Clone, Copy)]
pub(super) struct Timeouts {
    /// For the response, and for each chunk of an upload or a download.
    pub(super) call: Option<Duration>,
    /// For the next bytes of events or lines.
    pub(super) items: Option<Duration>,
}

pin_project! {
    /// An exchange with a timeout, which starts when the future is first polled, and again whenever
    /// an upload advances.
    pub(crate) struct Timed<'c> {
        exchange: Exchange<'c>,
        timeouts: Timeouts,
        upload: Option<Arc<Watch>>,
        #[pin]
        over: Option<Sleep>,
    }
}

impl<'c> Timed<'c> {
    pub(super) fn new(mut exchange: Exchange<'c>, timeouts: Timeouts) -> Self {
        let mut upload = None;
        if let State::Written(Some(request)) = &mut exchange.state
            && is_upload(request.body().whole().map(|bytes| bytes.len() as u64))
        {
            let body = std::mem::take(request.body_mut());
            *request.body_mut() = body.watched(Arc::clone(upload.insert(Arc::default())));
        }
        Self { exchange, timeouts, upload, over: None }
    }

    pub(super) fn take_internal_cause(self: Pin<&mut Self>) -> Option<InternalCause> {
        self.project().exchange.internal_cause.take()
    }

    /// Takes the status and headers of a response whose body didn't arrive in full.
    pub(super) fn take_unfinished_head(self: Pin<&mut Self>) -> Option<Box<Head>> {
        let State::Arriving(awaited, _) = &mut self.project().exchange.state else { return None };
        Some(Box::new(awaited.take()?.head))
    }
}

impl Future for Timed<'_> {
    type Output = Result<Incoming, Cause>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let mut this = self.project();
        if this.over.is_none() {
            this.over.set(this.timeouts.call.map(crate::clock::sleep));
        }
        if let Poll::Ready(outcome) = Pin::new(this.exchange).poll(context) {
            return Poll::Ready(outcome.map(|incoming| limit_pauses(incoming, *this.timeouts)));
        }
        let (Some(mut over), Some(timeout)) = (this.over.as_pin_mut(), this.timeouts.call) else {
            return Poll::Pending;
        };
        loop {
            ready!(over.as_mut().poll(context));
            let later =
                this.upload.as_ref().and_then(|upload| upload.last_chunk()?.checked_add(timeout));
            match later.filter(|later| *later > over.deadline()) {
                Some(later) => over.as_mut().reset(later),
                None => return Poll::Ready(Err(Cause::Transport(TransportError::TimedOut))),
            }
        }
    }
}

/// Limits the pauses of a streamed response.
fn limit_pauses(mut incoming: Incoming, timeouts: Timeouts) -> Incoming {
    let media = incoming.spec.media().get(incoming.message.media);
    let is_file = media.is_some_and(|media| matches!(media.format, Format::Bytes));
    if let Some(longest) = if is_file { timeouts.call } else { timeouts.items }
        && let Some(body) = incoming.message.received.stream()
    {
        let media_type = body.media_type().map(str::to_owned);
        let length = body.length();
        let paced =
            Body::of(Box::pin(Paced::new(Box::pin(body), longest))).with_known_length(length);
        incoming.message.received = Received::streamed(paced, media_type.as_deref());
    }
    incoming
}
