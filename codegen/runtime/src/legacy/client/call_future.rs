//! The future of a call before the interface `v4`. It borrows its client.

use super::{CallError, DetailedFuture};
use crate::client::Client;
use crate::client::incoming::{ExpectedResponses, Failure, Side};
use crate::client::send::{Outcome, UnsentCall};
use crate::client::span::{self, CallName};
use crate::client::verdict::{History, Idempotence};
use crate::json::Mode;
use crate::message::{Draft, Read, Request, Response, Write};
use http::{HeaderName, HeaderValue};
use std::borrow::Cow;
use std::fmt;
use std::marker::PhantomData;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// The future of a call. The request is sent when it is first polled; until then, its settings can
/// be changed.
#[doc(hidden)]
#[must_use = "a call is sent when it is awaited"]
pub struct CallFuture<'c, R, E> {
    pub(super) call: Call<'c>,
    outcome: PhantomData<fn() -> (R, E)>,
}

/// The part of the future that does not depend on the types of the operation.
pub(super) struct Call<'c> {
    pub(super) client: &'c Client,
    pub(super) name: CallName,
    state: State<'c>,
    /// It is set at the end of a call that can have several attempts.
    pub(super) history: Option<History>,
}

enum State<'c> {
    Unsent(Option<Box<UnsentCall<'c>>>),
    Sent(Sending<'c>, tracing::Span),
}

/// The future of a call that has been started.
enum Sending<'c> {
    Once(Pin<Box<dyn Future<Output = Outcome> + Send + 'c>>),
    Repeatedly(Pin<Box<dyn Future<Output = (Outcome, History)> + Send + 'c>>),
}

impl Client {
    /// Calls an operation. The request is encoded immediately and sent when the future is awaited.
    pub fn call<Q, R, E>(&self, request: &Q) -> CallFuture<'_, R, E>
    where
        Q: Request + Write,
        R: Response + Read,
        E: Response + Read,
    {
        self.call_encoded::<Q, R, E>(self.encode(request))
    }

    #[inline]
    pub(super) fn call_encoded<Q, R, E>(&self, mut draft: Draft) -> CallFuture<'_, R, E>
    where
        Q: Request,
        R: Response + Read,
        E: Response + Read,
    {
        self.validate::<Q>(&mut draft);
        let client = Q::SERVER.map_or(self, |url| self.routed_to(url));
        let expected = ExpectedResponses::of::<R, E>(self.mode());
        CallFuture::new(client, UnsentCall::new(Cow::Borrowed(client), Q::SPEC, draft, expected))
    }
}

impl<'c, R, E> CallFuture<'c, R, E> {
    fn new(client: &'c Client, call: UnsentCall<'c>) -> Self {
        let name = call.name;
        let call = Call { client, name, state: State::Unsent(Some(Box::new(call))), history: None };
        Self { call, outcome: PhantomData }
    }

    /// Makes the call return the status, header fields and body next to the decoded response, and
    /// errors with a [`Verdict`](crate::client::Verdict) and the message of the server. Call it
    /// after the methods that change settings.
    pub fn detailed(self) -> DetailedFuture<'c, R, E> {
        let idempotence = match &self.call.state {
            State::Unsent(Some(call)) => {
                call.outgoing.as_ref().ok().map(|outgoing| call.idempotence(outgoing))
            }
            State::Unsent(None) | State::Sent(..) => None,
        };
        // The request of a call that was polled before is gone, so the most cautious assumption
        // applies.
        DetailedFuture {
            future: self,
            idempotence: idempotence.unwrap_or(Idempotence::GeneratedKey),
        }
    }

    /// Replaces the timeout of the client's options for this call. It limits each attempt, so a
    /// call with retries can take longer; [`with_deadline`](Self::with_deadline) limits the whole
    /// call.
    pub fn with_timeout(self, timeout: Duration) -> Self {
        self.change(|call| call.timeout = Some(timeout))
    }

    /// Limits the whole call to this time from its start, with all attempts, delays and requests
    /// for tokens. For a streamed response, the call ends when the header fields have arrived.
    ///
    /// An attempt that is still running then fails with
    /// [`TimedOut`](crate::client::TransportError::TimedOut). If a delay would last until the
    /// deadline, the call fails at once with the error of its last attempt.
    pub fn with_deadline(self, deadline: Duration) -> Self {
        self.change(|call| call.deadline = Some(deadline))
    }

    /// Declares that receiving this request twice has the same effect as receiving it once, as for
    /// a query that is sent with `POST`. A [`Repetition`](crate::client::Repetition) then
    /// treats it like a `PUT`.
    pub fn idempotent(self) -> Self {
        self.change(|call| call.is_declared_idempotent = true)
    }

    /// Sets a header field of the request, in place of one with the same name. An invalid name or
    /// value is reported when the call is awaited.
    pub fn with_header(
        self,
        name: impl TryInto<HeaderName>,
        value: impl TryInto<HeaderValue>,
    ) -> Self {
        self.change(|call| call.set_header(name.try_into().ok(), value.try_into().ok()))
    }

    /// The call, unless it was sent.
    pub(super) fn unsent(&mut self) -> Option<&mut UnsentCall<'c>> {
        if let State::Unsent(call) = &mut self.call.state { call.as_deref_mut() } else { None }
    }

    /// Resumes an event stream after the event with this id, which
    /// [`Events::last_event_id`](crate::Events::last_event_id) returns. With `None`, the stream
    /// starts as usual.
    pub fn with_last_event_id(self, id: Option<&str>) -> Self {
        match id {
            Some(id) => self.with_header("last-event-id", id.as_bytes()),
            None => self,
        }
    }

    fn change(mut self, change: impl FnOnce(&mut UnsentCall<'c>)) -> Self {
        if let State::Unsent(Some(call)) = &mut self.call.state {
            change(call);
        }
        self
    }
}

impl Call<'_> {
    pub(super) fn poll(&mut self, context: &mut Context<'_>) -> Poll<Outcome> {
        if let State::Unsent(call) = &mut self.state
            && let Some(mut call) = call.take()
        {
            let span = self.name.span();
            span::begin(&span, &mut call);
            self.state = State::Sent(send(self.client, *call), span);
        }
        let State::Sent(sending, span) = &mut self.state else { return Poll::Pending };
        let _entered = span.enter();
        let outcome = match sending {
            Sending::Once(attempt) => ready!(attempt.as_mut().poll(context)),
            Sending::Repeatedly(attempts) => {
                let (outcome, history) = ready!(attempts.as_mut().poll(context));
                self.history = Some(history);
                outcome
            }
        };
        span::end(span, &outcome, self.history.as_ref());
        Poll::Ready(outcome)
    }
}

fn send<'c>(client: &'c Client, mut call: UnsentCall<'c>) -> Sending<'c> {
    match call.take_outgoing() {
        Err(sentences) => {
            Sending::Once(Box::pin(std::future::ready(Err(Failure::InvalidRequest(sentences)))))
        }
        Ok(mut outgoing) if call.may_be_repeated(&outgoing) => {
            Sending::Repeatedly(Box::pin(async move {
                let mut history = History::EMPTY;
                call.add_key(&mut outgoing);
                let outcome = call.repeatedly(&mut outgoing, &mut history).await;
                (outcome, history)
            }))
        }
        // A request that is sent only once needs no copy.
        Ok(outgoing) => Sending::Once(Box::pin(call.once(client, outgoing.into_request()))),
    }
}

impl<R: Read, E: Read> Future for CallFuture<'_, R, E> {
    type Output = Result<R, CallError<E>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let client = self.call.client;
        self.call.poll(context).map(|outcome| decode(outcome, client.mode(), self.call.name))
    }
}

#[inline]
pub(super) fn decode<R: Read, E: Read>(
    outcome: Outcome,
    mode: Mode,
    name: CallName,
) -> Result<R, CallError<E>> {
    let incoming = outcome?;
    match incoming.side {
        Side::Response => Ok(incoming.read(mode, name)?),
        Side::Problem => Err(CallError::Problem(incoming.read(mode, name)?)),
    }
}

impl<R, E> fmt::Debug for CallFuture<'_, R, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CallFuture")
    }
}
