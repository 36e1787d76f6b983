//! A call that owns its request and a clone of its client, so that it can be spawned or returned.

use super::call_options::{CallOptions, CallSettings};
use super::ended::{EndedCall, Sending};
use super::incoming::ExpectedResponses;
use super::send::UnsentCall;
use super::{Client, Error, Reply};
use crate::message::{Draft, Read, Request, Response, Write};
use http::{HeaderName, HeaderValue};
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// Associates an operation's request type with its other types. Only implemented by generated code.
pub trait Operation: Request + Write + Send + Sized + 'static {
    /// The generated client that this operation belongs to.
    type Client;
    /// The operation's call builder.
    type Call;
    /// The operation's success response enum.
    type Response: Response + Read;
    /// The operation's error enum.
    type Problem: Response + Read + Send + Sync + 'static;
    /// What a successful call returns: the body, or the response enum if the success responses have
    /// different bodies.
    type Output;

    #[doc(hidden)]
    const CONVERSIONS: Conversions<Self>;
}

/// The functions of an operation. The compiler checks one constant faster than two methods.
#[doc(hidden)]
pub struct Conversions<Q: Operation> {
    pub into_call: fn(PendingCall<Q>) -> Q::Call,
    pub into_output: fn(Q::Response) -> Q::Output,
}

/// The part that the generated call types of all operations wrap.
pub struct PendingCall<Q>(State<Q>);

enum State<Q> {
    Unsent(Client, Q, CallSettings),
    Sent(Sending),
    Ended,
}

/// The future returned by a call's `reply` method. `R` is the operation's response enum, and `E` is
/// its error enum.
#[must_use = "a call is sent when it is awaited"]
pub struct ReplyFuture<R, E> {
    sending: Sending,
    decode: fn(EndedCall) -> Result<Reply<R>, Error<E>>,
}

impl<Q: Operation> PendingCall<Q> {
    /// Nothing is sent until the call is polled.
    pub fn new(client: &Client, request: Q) -> Self {
        Self(State::Unsent(client.clone(), request, CallSettings::default()))
    }

    /// The request, for a setter; `None` once it has been sent.
    pub fn request(&mut self) -> Option<&mut Q> {
        if let State::Unsent(_, request, _) = &mut self.0 { Some(request) } else { None }
    }

    /// Replaces the timeout of the client.
    #[must_use]
    pub fn with_timeout(self, timeout: Duration) -> Self {
        self.change(|settings| settings.timeout = Some(timeout))
    }

    /// Replaces the deadline of the client.
    #[must_use]
    pub fn with_deadline(self, deadline: Duration) -> Self {
        self.change(|settings| settings.deadline = Some(deadline))
    }

    /// An invalid name or value is reported when the call is awaited.
    #[must_use]
    pub fn with_header(
        self,
        name: impl TryInto<HeaderName>,
        value: impl TryInto<HeaderValue>,
    ) -> Self {
        self.change(|settings| settings.headers.push((name.try_into().ok(), value.try_into().ok())))
    }

    /// Replaces the options of an earlier call of this method.
    #[must_use]
    pub fn with_options(self, options: CallOptions) -> Self {
        self.change(|settings| settings.options = options)
    }

    /// Makes the call give the response as it arrived, next to the decoded one.
    pub fn reply(self) -> ReplyFuture<Q::Response, Q::Problem> {
        let sending = match self.0 {
            State::Unsent(client, request, settings) => begin(&client, &request, &settings),
            State::Sent(sending) => sending,
            State::Ended => unreachable!("a future is not used after it has returned"),
        };
        ReplyFuture { sending, decode: EndedCall::into_reply::<Q> }
    }

    /// Sends the request the first time, and gives the output when the response has arrived.
    pub fn poll(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<Result<Q::Output, Error<Q::Problem>>> {
        if let State::Unsent(client, request, settings) = &self.0 {
            self.0 = State::Sent(begin(client, request, settings));
        }
        let State::Sent(sending) = &mut self.0 else {
            unreachable!("a future is not polled after it has returned")
        };
        let mut ended = ready!(sending.as_mut().poll(context));
        self.0 = State::Ended;
        ended.reject_hidden_redirect::<Q>();
        Poll::Ready(ended.into_value::<Q, _>().map(Q::CONVERSIONS.into_output))
    }

    /// The parts of the call, for a list or a wait, which make several requests.
    pub(super) fn into_unsent(self) -> (Client, Q, CallSettings) {
        let State::Unsent(client, request, settings) = self.0 else {
            unreachable!("a call that has been polled cannot become a list or a wait")
        };
        (client, request, settings)
    }

    fn change(mut self, change: impl FnOnce(&mut CallSettings)) -> Self {
        if let State::Unsent(_, _, settings) = &mut self.0 {
            change(settings);
        }
        self
    }
}

/// The future of a call with this request.
pub(super) fn begin<Q: Operation>(
    client: &Client,
    request: &Q,
    settings: &CallSettings,
) -> Sending {
    let mut call = prepare::<Q>(client, client.encode(request));
    settings.apply(&mut call);
    match &settings.options.observer {
        Some(observer) => observer.clone().observe(call),
        None => call.into_sending(),
    }
}

/// The call for an encoded request, with the credentials and the settings of the client.
pub(super) fn prepare<Q: Operation>(client: &Client, mut draft: Draft) -> UnsentCall {
    client.validate::<Q>(&mut draft);
    let expected = ExpectedResponses::of::<Q::Response, Q::Problem>(client);
    let client = Q::SERVER.map_or(client, |url| client.routed_to(url));
    UnsentCall::new(client.clone(), Q::SPEC, draft, expected)
}

// The request is never pinned: it is encoded before anything is awaited.
impl<Q> Unpin for PendingCall<Q> {}

impl<R, E> Future for ReplyFuture<R, E> {
    type Output = Result<Reply<R>, Error<E>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let decode = self.decode;
        self.sending.as_mut().poll(context).map(decode)
    }
}

impl<R, E> fmt::Debug for ReplyFuture<R, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ReplyFuture")
    }
}
