//! An event stream that reconnects.
//!
//! This file has the stream. Its calls are made by the user's closure, so `observer.rs` travels in
//! their options to find out how they went. `position.rs` decides whether and when to reconnect,
//! and `error.rs` says why the stream has failed.

mod error;
mod observer;
mod position;

pub(crate) use error::EventsError;
pub(super) use observer::{CallObserver, CallSummary, SentId};

use self::error::Reason;
use self::position::Position;
use super::{CallOptions, Error};
use crate::clock::{Instant, Sleep, sleep};
use crate::message::body::{BodyError, NoRoom};
use crate::message::streams::{Event, Events};
use futures_core::Stream;
use http::StatusCode;
use std::fmt;
use std::future::poll_fn;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// A stream of server-sent events that reconnects with `Last-Event-ID`, like a browser's
/// `EventSource`. `T` is the events' data, and `E` is the operation's error enum.
///
/// ```
/// use counterpart::Events;
/// use counterpart::client::{CallOptions, Error, ResumableEvents};
///
/// # struct Call;
/// # impl Call {
/// #     async fn with_options(self, _: CallOptions) -> Result<Events<i64>, Error> { loop {} }
/// # }
/// # struct Client;
/// # impl Client { fn watch(&self) -> Call { Call } }
/// # async fn example(client: Client) -> Result<(), Error> {
/// let mut events = ResumableEvents::new(|options| client.watch().with_options(options));
/// while let Some(event) = events.next().await {
///     println!("{}", event?.data);
/// }
/// # Ok(())
/// # }
/// ```
///
/// To start after a saved ID, set it on the call, with the operation's own setter or
/// `with_header("last-event-id", id)`. The stream resumes from it until the server sets or clears
/// the ID. To return the stream from a function or spawn it, `move` a clone of the client into the
/// closure.
///
/// Since a second `with_options` replaces the first, add other options to the closure's argument,
/// as in `with_options(options.idempotent())`.
///
/// # Reconnecting
///
/// The stream reconnects if the response ends, the connection breaks or times out, or the call
/// fails with a transient error such as a 503. It only does so if it has an ID to send, or if the
/// call is idempotent and no event has arrived yet.
///
/// **A server that ignores `Last-Event-ID` runs a `POST` again.** If a new connection repeats the
/// stream's first ID, the stream fails instead of yielding duplicates, but by then the server has
/// done the work twice. Random IDs, such as better-sse's default ones, never repeat, so the `POST`
/// and its events are repeated until the server sends `[DONE]` or a 204.
///
/// Before reconnecting, the stream waits as long as the server's `retry` field says, or up to a
/// second if there's none. After each attempt without progress, it backs off for up to 2, 4, 8 and
/// 16 seconds, or longer if the server asks for that. Each attempt is an ordinary call, with the
/// client's timeouts and [retries](super::Repetition).
///
/// An attempt makes progress if its stream stays open for five seconds or advances the ID. Once the
/// server has set an ID, any event counts too, but heartbeats don't. Until then, a call that isn't
/// idempotent makes no progress by staying open if it yields events, since the server may be
/// ignoring the saved ID and running it again.
///
/// # The end of the stream
///
/// The stream ends without an error at `[DONE]`, or at a 204 response, whether or not the contract
/// documents it. It also does if a response ends and the stream may not reconnect, unless the
/// contract promises `[DONE]`. A stream of strings yields `[DONE]` if its schema doesn't list it,
/// and doesn't reconnect if that was the last event.
///
/// It ends with an error if a failure isn't transient, if a connection breaks and it may not
/// reconnect, or after five attempts in a row without progress.
///
/// An event that violates the contract yields an
/// [`InvalidResponse`](super::ErrorKind::InvalidResponse) error, after which you can keep reading.
#[doc(alias = "EventSource", alias = "reconnect")]
#[must_use = "a stream does nothing unless it is polled"]
pub struct ResumableEvents<'c, T, E> {
    connect: Box<dyn FnMut(CallOptions) -> Connecting<'c, T, E> + Send + 'c>,
    position: Position,
    step: Step<'c, T, E>,
}

/// A call's future. Its output is `None` for a success without events.
type Connecting<'c, T, E> =
    Pin<Box<dyn Future<Output = Result<Option<Events<T>>, Error<E>>> + Send + 'c>>;

enum Step<'c, T, E> {
    Starting,
    Connecting(Connecting<'c, T, E>, CallObserver),
    /// The instant is when the response arrived.
    Reading(Events<T>, CallSummary, Instant),
    Waiting(Pin<Box<Sleep>>),
    Ended,
}

impl<'c, T: 'c, E: 'static> ResumableEvents<'c, T, E> {
    /// Wraps a streaming operation. `call` makes a new call for each connection, and must pass its
    /// argument to that call's `with_options`. Nothing is sent until the stream is read.
    ///
    /// If the call returns an enum, use [`from_variant`](Self::from_variant).
    pub fn new<C>(call: impl FnMut(CallOptions) -> C + Send + 'c) -> Self
    where
        C: Future<Output = Result<Events<T>, Error<E>>> + Send + 'c,
    {
        Self::from_variant(call, Some)
    }

    /// Like [`new`](Self::new), for a call that returns an enum, because its operation also
    /// documents a 204 or JSON. `select` takes the events out of it.
    ///
    /// ```
    /// # use counterpart::Events;
    /// # use counterpart::client::{CallOptions, Error, ResumableEvents};
    /// # enum WatchResponse { Ok(Events<i64>), NoContent }
    /// # struct Call;
    /// # impl Call {
    /// #     async fn with_options(self, _: CallOptions) -> Result<WatchResponse, Error> { loop {} }
    /// # }
    /// # struct Client;
    /// # impl Client { fn watch(&self) -> Call { Call } }
    /// # let client = Client;
    /// let events = ResumableEvents::from_variant(
    ///     |options| client.watch().with_options(options),
    ///     |response| if let WatchResponse::Ok(events) = response { Some(events) } else { None },
    /// );
    /// ```
    ///
    /// If `select` returns `None` for any status but 204, the stream fails.
    pub fn from_variant<C, R: 'c>(
        mut call: impl FnMut(CallOptions) -> C + Send + 'c,
        select: fn(R) -> Option<Events<T>>,
    ) -> Self
    where
        C: Future<Output = Result<R, Error<E>>> + Send + 'c,
    {
        let connect = move |options| -> Connecting<'c, T, E> {
            let call = call(options);
            Box::pin(async move { call.await.map(select) })
        };
        Self { connect: Box::new(connect), position: Position::default(), step: Step::Starting }
    }

    /// Returns the next event. This method is cancel safe.
    pub async fn next(&mut self) -> Option<Result<Event<T>, Error<E>>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// Returns the next event, or the reason for an invalid one. The outer error ends the stream.
    fn advance(&mut self, context: &mut Context<'_>) -> Poll<Result<Next<T, E>, Error<E>>> {
        let position = &mut self.position;
        loop {
            self.step = match &mut self.step {
                Step::Starting => {
                    let observer = CallObserver::default();
                    let options = CallOptions::observed_by(observer.clone());
                    let call = (self.connect)(options.last_event_id(position.begin_attempt()));
                    Step::Connecting(call, observer)
                }
                Step::Connecting(call, observer) => {
                    let result = ready!(call.as_mut().poll(context));
                    Step::after_call(result, observer.summary(), position)?
                }
                Step::Reading(events, call, opened) => {
                    let item = ready!(Pin::new(&mut *events).poll_next(context));
                    position.follow(events);
                    match item {
                        Some(Ok(event)) => {
                            let event = position.accept(event).map_err(|it| it.into_error(call))?;
                            return Poll::Ready(Ok(Some(Ok(event))));
                        }
                        Some(Err(error @ BodyError::Decode(_))) => {
                            let id = events.last_event_id();
                            position
                                .count_event(id.as_deref())
                                .map_err(|it| it.into_error(call))?;
                            let error = Reason::Unreadable(error).into_error(call);
                            return Poll::Ready(Ok(Some(Err(error))));
                        }
                        end => {
                            position.end_response(opened.elapsed(), call);
                            Step::after_response(events, end.and_then(Result::err), call, position)
                                .map_err(|reason| reason.into_error(call))?
                        }
                    }
                }
                Step::Waiting(delay) => {
                    ready!(delay.as_mut().poll(context));
                    Step::Starting
                }
                Step::Ended => return Poll::Ready(Ok(None)),
            };
        }
    }
}

type Next<T, E> = Option<Result<Event<T>, Error<E>>>;

impl<T, E: 'static> Step<'_, T, E> {
    /// `call` is `None` if no call was made with the stream's options.
    fn after_call(
        result: Result<Option<Events<T>>, Error<E>>,
        call: Option<CallSummary>,
        position: &Position,
    ) -> Result<Self, Error<E>> {
        let Some(call) = call else {
            return Err(result.err().unwrap_or_else(EventsError::unused_options));
        };
        if call.status == Some(StatusCode::NO_CONTENT) {
            // This completes the stream, even if the last connection was cut off.
            #[cfg(feature = "server")]
            crate::message::streams::relay::report_end(false);
            return Ok(Self::Ended);
        }

        match result {
            Ok(Some(events)) => Ok(Self::Reading(events, call, Instant::now())),
            Ok(None) => Err(Reason::NoStream.into_error(&call)),
            Err(error) if call.is_transient && position.may_reconnect(&call) => position
                .delay(&call)
                .map(|delay| Self::Waiting(Box::pin(sleep(delay))))
                .ok_or(error),
            Err(error) => Err(error),
        }
    }

    /// `error` is `None` if the response has ended cleanly.
    fn after_response(
        events: &Events<T>,
        error: Option<BodyError>,
        call: &CallSummary,
        position: &Position,
    ) -> Result<Self, Reason> {
        match error {
            Some(error) if !is_network_error(&error) => Err(Reason::Unreadable(error)),
            _ if events.is_complete() => Ok(Self::Ended),
            _ if position.may_reconnect(call) => match position.delay(call) {
                Some(delay) => Ok(Self::Waiting(Box::pin(sleep(delay)))),
                None if position.has_attempts_left() => Err(Reason::Deadline(error)),
                None => Err(Reason::NoProgress(error)),
            },
            None => Ok(Self::Ended),
            Some(error) => Err(Reason::NoId(error)),
        }
    }
}

impl<'c, T: 'c, E: 'static> Stream for ResumableEvents<'c, T, E> {
    type Item = Result<Event<T>, Error<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        Poll::Ready(ready!(self.advance(context)).unwrap_or_else(|error| {
            self.step = Step::Ended;
            Some(Err(error))
        }))
    }
}

impl<T, E> fmt::Debug for ResumableEvents<'_, T, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ResumableEvents").finish_non_exhaustive()
    }
}

/// Returns false for a fault in the content, which a new connection would have too.
fn is_network_error(error: &BodyError) -> bool {
    match error {
        BodyError::TimedOut => true,
        BodyError::Failed(cause) => !cause.is::<NoRoom>(),
        _ => false,
    }
}
