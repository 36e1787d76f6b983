//! Relays another service's stream as server-sent events.

use super::events::{SharedPosition, WAS_CUT_OFF};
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
    /// If the upstream's contract lists `[DONE]` and its [`Events`] end without it, the relayed
    /// stream omits it too. This works through adapters such as `filter` and `map`, but not if
    /// another task reads the events and passes them on through a channel.
    ///
    /// Open a gRPC stream with `ForwardOpeningDeadline::with_opening_deadline_from`, since
    /// `with_deadline_from` would end it at the handler's deadline.
    ///
    /// ```
    /// use counterpart::server::Call;
    /// use counterpart::{BodyError, Event, Events};
    ///
    /// async fn progress(call: &Call, pages: Events<i64>) -> Result<Events<String>, BodyError> {
    ///     Events::relay(call, pages, |page| Event::from(format!("page {}", page.data))).await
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
        let position = SharedPosition::default();
        let next = poll_fn(|context| poll_upstream(messages.as_mut(), &position, context));

        let (first, rest) = match tokio::time::timeout(wait, next).await {
            Ok(Some(message)) => (Some(Box::new(to_event(message?))), Some(messages)),
            Ok(None) => (None, None),
            Err(_silent) => (None, Some(messages)),
        };
        let relay = Relay { first, rest, to_event: Box::new(to_event), position: position.clone() };
        let mut events = Self::try_new(relay);
        events.position = position;
        Ok(events)
    }
}

/// Polls the upstream's messages, and records if an [`Events`] inside them ends without `[DONE]`.
fn poll_upstream<S: Stream>(
    messages: Pin<&mut S>,
    position: &SharedPosition,
    context: &mut Context<'_>,
) -> Poll<Option<S::Item>> {
    WAS_CUT_OFF.set(position.lock().is_cut_off);
    let polled = messages.poll_next(context);
    position.lock().is_cut_off = WAS_CUT_OFF.get();
    polled
}

/// The events of a relayed stream. Its fields are boxed to make it `Unpin`.
struct Relay<T, S, F> {
    first: Option<Box<Event<T>>>,
    /// `None` once the upstream has ended or failed.
    rest: Option<Pin<Box<S>>>,
    to_event: Box<F>,
    position: SharedPosition,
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
        let Self { rest: Some(rest), position, .. } = &mut *self else { return Poll::Ready(None) };

        let message = ready!(poll_upstream(rest.as_mut(), position, context));
        if !matches!(message, Some(Ok(_))) {
            self.rest = None;
        }
        Poll::Ready(message.map(|message| {
            message.map(&mut self.to_event).map_err(|error| BodyError::Failed(error.into()))
        }))
    }
}
