//! Receiving response streams: the deadline, the sequence of events and the end of the stream are
//! checked.

use std::marker::PhantomData;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, ready};

use futures_core::Stream;
use tokio::task::coop::{cooperative, unconstrained};
use tokio::time::{Instant, Sleep};
use tonic::{Code, Streaming};

use super::call_error::{CallError, TransportError};
use super::contract_violation::ContractViolation;
use super::event_sender::{EventHead, EventMessage};
use super::problem::MethodError;
use super::status::{from_status, poll_checking_details};
use crate::interruption::CancelOnDrop;
use crate::span::RpcSpan;

/// A plain response stream. Dropping it cancels the call.
pub struct MessageStream<R, E> {
    messages: Streaming<R>,
    deadline: Pin<Box<Sleep>>,
    ended: bool,
    _requests: CancelOnDrop,
    span: RpcSpan,
    error: PhantomData<fn() -> E>,
}

impl<R, E: MethodError> MessageStream<R, E> {
    pub(crate) fn new(
        messages: Streaming<R>,
        deadline: Instant,
        requests: CancelOnDrop,
        span: RpcSpan,
    ) -> Self {
        let deadline = Box::pin(tokio::time::sleep_until(deadline));
        Self { messages, deadline, ended: false, _requests: requests, span, error: PhantomData }
    }

    /// Waits for the next message. Returns `None` at the end of the stream.
    pub async fn message(&mut self) -> Option<Result<R, CallError<E>>> {
        std::future::poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    fn poll_message(&mut self, context: &mut Context<'_>) -> Poll<Option<Result<R, CallError<E>>>> {
        // If the server sends faster than the caller receives, a message is always ready. The task
        // must yield anyway, or neither the deadline nor another branch of the caller's `select!`
        // would ever be noticed.
        let next = std::future::poll_fn(|context| {
            poll_checking_details(|| Pin::new(&mut self.messages).poll_next(context))
        });
        let (code, error) = match pin!(cooperative(next)).poll(context) {
            Poll::Ready(Ok(Some(Ok(message)))) => return Poll::Ready(Some(Ok(message))),
            Poll::Ready(Ok(Some(Err(status)))) => (status.code(), Some(from_status(status))),
            Poll::Ready(Ok(None)) => (Code::Ok, None),
            Poll::Ready(Err(violation)) => (Code::Internal, Some(CallError::Violation(violation))),
            Poll::Pending => {
                ready!(pin!(unconstrained(self.deadline.as_mut())).poll(context));
                (Code::DeadlineExceeded, Some(CallError::Transport(TransportError::timeout())))
            }
        };
        self.span.end(code);
        Poll::Ready(error.map(Err))
    }
}

impl<R, E: MethodError> Stream for MessageStream<R, E> {
    type Item = Result<R, CallError<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if self.ended {
            return Poll::Ready(None);
        }
        let next = ready!(self.poll_message(context));
        self.ended = !matches!(next, Some(Ok(_)));
        Poll::Ready(next)
    }
}

impl<R, E> std::fmt::Debug for MessageStream<R, E> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("MessageStream").field("ended", &self.ended).finish_non_exhaustive()
    }
}

/// An event received by a client.
#[derive(Debug, Clone, PartialEq)]
pub struct ReceivedEvent<K> {
    /// The event's sequence number and timestamp.
    pub head: EventHead,
    /// The event itself: a variant of the generated enum.
    pub event: K,
}

/// A stream of events from a long-running operation. Dropping it cancels the call.
pub struct EventStream<V, E> {
    messages: MessageStream<V, E>,
    last_sequence: u64,
    state: State,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    /// `done` has not arrived yet.
    Open,
    /// `done` has arrived; only the end of the stream may follow.
    Done,
    /// The end of the stream or an error was returned.
    Ended,
}

impl<V: EventMessage, E: MethodError> EventStream<V, E> {
    pub(crate) fn new(messages: MessageStream<V, E>) -> Self {
        Self { messages, last_sequence: 0, state: State::Open }
    }

    /// Waits for the next event. Returns `None` after `done`.
    pub async fn event(&mut self) -> Option<Result<ReceivedEvent<V::Kind>, CallError<E>>> {
        std::future::poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// Skips any remaining events and returns the operation's result.
    pub async fn done(self) -> Result<V::Done, CallError<E>> {
        self.done_after(|_| ()).await
    }

    /// Calls `see` for each remaining event, then returns the operation's result.
    pub async fn done_after(
        mut self,
        mut see: impl FnMut(ReceivedEvent<V::Kind>),
    ) -> Result<V::Done, CallError<E>> {
        let mut result = None;
        while let Some(next) = self.event().await {
            let ReceivedEvent { head, event } = next?;
            match V::into_done(event) {
                Ok(done) => result = Some(done),
                Err(event) => see(ReceivedEvent { head, event }),
            }
        }
        result.ok_or(CallError::Violation(ContractViolation::MissingDone))
    }

    fn check(&mut self, event: V) -> Result<ReceivedEvent<V::Kind>, ContractViolation> {
        if self.state == State::Done {
            return Err(ContractViolation::AfterDone);
        }
        let (Some(head), Some(event)) = event.into_parts() else {
            return Err(ContractViolation::IncompleteEvent);
        };
        let expected = self.last_sequence + 1;
        if head.sequence != expected {
            return Err(ContractViolation::WrongSequence { expected, found: head.sequence });
        }
        self.last_sequence = expected;
        if V::is_done(&event) {
            self.state = State::Done;
        }
        Ok(ReceivedEvent { head, event })
    }

    /// Handles the end of the stream, which must follow `done` or come with an error.
    fn end(&mut self, error: Option<CallError<E>>) -> Option<CallError<E>> {
        let state = std::mem::replace(&mut self.state, State::Ended);
        match (state, error) {
            (State::Done, Some(CallError::Problem(_))) => {
                Some(CallError::Violation(ContractViolation::AfterDone))
            }
            (State::Open, None) => Some(CallError::Violation(ContractViolation::MissingDone)),
            (_, error) => error,
        }
    }
}

impl<V: EventMessage, E: MethodError> Stream for EventStream<V, E> {
    type Item = Result<ReceivedEvent<V::Kind>, CallError<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if self.state == State::Ended {
            return Poll::Ready(None);
        }
        let next = match ready!(self.messages.poll_message(context)) {
            Some(Ok(event)) => {
                let checked = self.check(event);
                if checked.is_err() {
                    self.state = State::Ended;
                }
                Some(checked.map_err(CallError::Violation))
            }
            Some(Err(error)) => self.end(Some(error)).map(Err),
            None => self.end(None).map(Err),
        };
        Poll::Ready(next)
    }
}

impl<V, E> std::fmt::Debug for EventStream<V, E> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("EventStream")
            .field("last_sequence", &self.last_sequence)
            .field("state", &self.state)
            .finish_non_exhaustive()
    }
}
