//! Relays another service's stream as server-sent events.

use super::{Event, Events};
use crate::message::body::BodyError;
use counterpart_formats::forwarding::{IncomingCall, upstream_time};
use futures_core::Stream;
use std::error::Error;
use std::future::poll_fn;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// The longest wait for the first message. Until it ends, the caller receives neither headers nor
/// heartbeats.
const MAX_WAIT: Duration = Duration::from_secs(10);

impl<T: Send + 'static> Events<T> {
    /// Relays an upstream's HTTP or gRPC stream, converting each message with `to_event`.
    ///
    /// This waits for the first message and returns any error that comes before it, so the handler
    /// can still respond with an error status. If the upstream stays silent, the response starts
    /// anyway: after ten seconds, or shortly before `call`'s deadline if that's sooner.
    ///
    /// A later error is logged and closes the connection, so the caller can't mistake the stream
    /// for a complete one. When the caller disconnects, `messages` is dropped.
    ///
    /// If your contract lists `[DONE]`, it's sent whenever `messages` ends without an error. For an
    /// upstream's [`Events`], use [`relay_events`](Self::relay_events), which notices if they were
    /// cut off.
    ///
    /// Open a gRPC stream with `ForwardOpeningDeadline::with_opening_deadline_from`, since
    /// `with_deadline_from` would end it at the handler's deadline.
    ///
    /// ```
    /// use counterpart::server::Call;
    /// use counterpart::{BodyError, Event, Events, Lines};
    ///
    /// async fn progress(call: &Call, pages: Lines<i64>) -> Result<Events<String>, BodyError> {
    ///     Events::relay(call, pages, |page| Event::from(format!("page {page}"))).await
    /// }
    /// ```
    pub async fn relay<M, E>(
        call: &impl IncomingCall,
        messages: impl Stream<Item = Result<M, E>> + Send + 'static,
        mut to_event: impl FnMut(M) -> Event<T> + Send + 'static,
    ) -> Result<Self, E>
    where
        E: Into<Box<dyn Error + Send + Sync>>,
    {
        let wait = upstream_time(call).map_or(MAX_WAIT, |time| time.min(MAX_WAIT));
        let mut messages = Box::pin(messages);
        let next = poll_fn(|context| messages.as_mut().poll_next(context));

        let (first, rest) = match tokio::time::timeout(wait, next).await {
            Ok(Some(message)) => (Some(Box::new(to_event(message?))), Some(messages)),
            Ok(None) => (None, None),
            Err(_silent) => (None, Some(messages)),
        };
        Ok(Self::try_new(Relay { first, rest, to_event: Box::new(to_event) }))
    }

    /// Like [`relay`](Self::relay), but for an upstream's server-sent events. It only ends with
    /// `[DONE]` if the upstream did, or if the upstream's contract has no such marker.
    ///
    /// ```
    /// use counterpart::server::Call;
    /// use counterpart::{BodyError, Event, Events};
    ///
    /// async fn progress(call: &Call, pages: Events<i64>) -> Result<Events<String>, BodyError> {
    ///     Events::relay_events(call, pages, |page| Event::from(format!("page {}", page.data))).await
    /// }
    /// ```
    pub async fn relay_events<M: Send + 'static>(
        call: &impl IncomingCall,
        upstream: Events<M>,
        to_event: impl FnMut(Event<M>) -> Event<T> + Send + 'static,
    ) -> Result<Self, BodyError> {
        let position = upstream.position_if_marked();
        let events = Self::relay(call, upstream, to_event).await?;
        Ok(match position {
            Some(position) => events.ending_like(position),
            None => events,
        })
    }
}

/// The events of a relayed stream. Its fields are boxed to make it `Unpin`.
struct Relay<T, S, F> {
    first: Option<Box<Event<T>>>,
    /// `None` once the upstream has ended or failed.
    rest: Option<Pin<Box<S>>>,
    to_event: Box<F>,
}

impl<T, M, E, S, F> Stream for Relay<T, S, F>
where
    E: Into<Box<dyn Error + Send + Sync>>,
    S: Stream<Item = Result<M, E>>,
    F: FnMut(M) -> Event<T>,
{
    type Item = Result<Event<T>, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if let Some(first) = self.first.take() {
            return Poll::Ready(Some(Ok(*first)));
        }
        let Some(rest) = &mut self.rest else { return Poll::Ready(None) };

        let message = ready!(rest.as_mut().poll_next(context));
        if !matches!(message, Some(Ok(_))) {
            self.rest = None;
        }
        Poll::Ready(message.map(|message| {
            message.map(&mut self.to_event).map_err(|error| BodyError::Failed(error.into()))
        }))
    }
}
