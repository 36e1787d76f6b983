//! Relays another service's stream as server-sent events.

use super::events::SharedPosition;
use super::{Event, Events};
use crate::message::body::BodyError;
use counterpart_core::forwarding::{IncomingCall, upstream_time};
use futures_core::Stream;
use std::error::Error;
use std::future::poll_fn;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// The longest wait for the first message. Until it ends, the caller receives neither headers nor
/// heartbeats.
const MAX_WAIT: Duration = Duration::from_secs(10);

tokio::task_local! {
    /// The position of the relay that's polling its upstream. A relay accepts any stream, so this
    /// is how it learns that incoming events were cut off, also behind a `filter` or a `map`.
    static RELAY: SharedPosition;
}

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
    /// If your contract lists `[DONE]`, it's sent when `messages` ends without an error. It's
    /// also omitted if `messages` filters out the error of an upstream's [`Events`] that end before
    /// their listed `[DONE]`, unless another task reads them, or other events are merged with them.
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
        let position = SharedPosition::default();
        let next = poll_fn(|context| poll_upstream(messages.as_mut(), &position, context));

        let (first, rest) = match tokio::time::timeout(wait, next).await {
            Ok(Some(message)) => (Some(Box::new(to_event(message?))), Some(messages)),
            Ok(None) => (None, None),
            Err(_silent) => (None, Some(messages)),
        };
        let relay = Relay { first, rest, to_event: Box::new(to_event), position: position.clone() };
        Ok(Self::try_new(relay).with_position(position))
    }

    /// Calls [`relay`](Self::relay) with an upstream's server-sent events.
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
        Self::relay(call, upstream, to_event).await
    }
}

/// Reports the end of incoming events to the relay that's reading them, if there is one.
pub(crate) fn report_end(is_cut_off: bool) {
    let _ = RELAY.try_with(|relay| relay.set_upstream_cut_off(is_cut_off));
}

fn poll_upstream<S: Stream>(
    upstream: Pin<&mut S>,
    relay: &SharedPosition,
    context: &mut Context<'_>,
) -> Poll<Option<S::Item>> {
    RELAY.sync_scope(relay.clone(), || upstream.poll_next(context))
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
        let Self { rest, position, .. } = &mut *self;

        let message = match rest {
            Some(rest) => ready!(poll_upstream(rest.as_mut(), position, context)),
            None => None,
        };
        if !matches!(message, Some(Ok(_))) {
            self.rest = None;
            report_end(self.position.is_cut_off());
        }
        Poll::Ready(message.map(|message| {
            message.map(&mut self.to_event).map_err(|error| BodyError::Failed(error.into()))
        }))
    }
}
