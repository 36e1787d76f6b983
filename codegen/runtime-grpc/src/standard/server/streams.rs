//! A handler's request stream, and the error of both its streams.

use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use futures_core::Stream;
use tonic::Status;

use super::Call;
use super::exchange::Check;
use crate::receiving::MessageReader;

/// The error returned when a handler can no longer send or receive messages. Propagate it with `?`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Interrupted {
    /// The caller has gone away, or the call has ended.
    Cancelled,
    /// The caller sent an invalid message, or the stream broke. The call fails with this reason,
    /// regardless of what the handler returns.
    Rejected(String),
}

impl fmt::Display for Interrupted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cancelled => f.write_str("the call was cancelled"),
            Self::Rejected(reason) => f.write_str(reason),
        }
    }
}

impl std::error::Error for Interrupted {}

/// A stream of request messages, each of which is validated before it reaches the handler.
///
/// `None` means the caller has finished sending, and that the handler is now a
/// [write](super::Server#when-a-caller-leaves). A truncated stream ends with an error instead.
///
/// Cancellation can be delayed by backpressure: if the caller is blocked on messages that the
/// handler hasn't read, the cancellation only arrives once the handler resumes reading.
#[doc(alias = "Streaming")]
#[derive(Debug)]
pub struct Receiver<Q> {
    /// It's dropped when the stream ends or fails.
    reader: Option<Box<MessageReader<Q>>>,
    check: Check<Q>,
    call: Call,
    interrupted: Option<Interrupted>,
    /// Whether the checks of the earlier messages have held the thread long enough.
    #[cfg(feature = "cel")]
    must_pause: bool,
}

impl<Q> Receiver<Q> {
    pub(super) fn new(reader: Box<MessageReader<Q>>, check: Check<Q>, call: Call) -> Self {
        Self {
            reader: Some(reader),
            check,
            call,
            interrupted: None,
            #[cfg(feature = "cel")]
            must_pause: false,
        }
    }

    /// Waits for the next message. Once it fails, it keeps returning the same error. This method is
    /// cancel safe.
    pub async fn message(&mut self) -> Result<Option<Q>, Interrupted> {
        if let Some(interrupted) = &self.interrupted {
            return Err(interrupted.clone());
        }
        std::future::poll_fn(|context| self.poll_message(context)).await
    }

    /// Plain matches, because each adapter of `Result` or `Option` copies the message.
    fn poll_message(&mut self, context: &mut Context<'_>) -> Poll<Result<Option<Q>, Interrupted>> {
        #[cfg(feature = "cel")]
        if std::mem::take(&mut self.must_pause) {
            // Unlike a plain wake, this lets tokio poll its sockets and timers first.
            ready!(std::pin::pin!(tokio::task::yield_now()).poll(context));
        }

        let Some(reader) = &mut self.reader else { return Poll::Ready(Ok(None)) };
        let decoded = match ready!(reader.poll_next(context)) {
            Ok(Some(encoded)) => reader.accept(encoded, self.check),
            Ok(None) => {
                if let Some(reader) = self.reader.take() {
                    self.call.progress().end_request(reader.into_charge());
                }
                return Poll::Ready(Ok(None));
            }
            Err(status) => Err(status),
        };
        let status = match decoded {
            Ok(message) => {
                #[cfg(feature = "cel")]
                {
                    self.must_pause = crate::validation::cel::take_pause();
                }
                return Poll::Ready(Ok(Some(message)));
            }
            Err(status) => status,
        };
        Poll::Ready(Err(self.reject(status)))
    }

    #[cold]
    fn reject(&mut self, status: Status) -> Interrupted {
        let interrupted = Interrupted::Rejected(status.message().to_owned());
        self.reader = None;
        self.call.reject(status);
        self.interrupted.insert(interrupted).clone()
    }
}

impl<Q> Stream for Receiver<Q> {
    type Item = Result<Q, Interrupted>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if self.interrupted.is_some() {
            return Poll::Ready(None);
        }
        self.poll_message(context).map(Result::transpose)
    }
}
