//! Receiving a response stream.

use std::marker::PhantomData;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use futures_core::Stream;
use tokio::time::Sleep;
use tonic::metadata::MetadataMap;
use tonic::{Code, Streaming};

use super::{CallError, Limits};
use crate::interruption::CancelOnDrop;
use crate::standard::MethodError;

/// A stream of response messages. Dropping it cancels the call.
#[doc(alias = "Streaming")]
#[derive(Debug)]
pub struct Messages<R, E> {
    /// `None` after an error.
    open: Option<Open<R>>,
    error: PhantomData<fn() -> E>,
}

#[derive(Debug)]
struct Open<R> {
    messages: Streaming<R>,
    /// Removed at the end of the stream, which is complete then however late it is polled again.
    timer: Option<Pin<Box<Sleep>>>,
    limits: Limits,
    _requests: Option<CancelOnDrop>,
}

impl<R, E: MethodError> Messages<R, E> {
    pub(super) fn new(
        messages: Streaming<R>,
        limits: Limits,
        requests: Option<CancelOnDrop>,
    ) -> Self {
        let timer = limits.deadline.map(|deadline| Box::pin(tokio::time::sleep_until(deadline)));
        Self {
            open: Some(Open { messages, timer, limits, _requests: requests }),
            error: PhantomData,
        }
    }

    /// Waits for the next message. Returns `None` once the stream has ended or returned an error.
    /// This method is cancel safe.
    ///
    /// A stream has no idle timeout, so wrap `message()` in `tokio::time::timeout` to limit the
    /// wait for each message.
    pub async fn message(&mut self) -> Result<Option<R>, CallError<E>> {
        std::future::poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await.transpose()
    }

    /// Skips any remaining messages and returns the trailers.
    ///
    /// To read the headers, call `response.metadata()` before `into_inner()`. For a non-streaming
    /// response, that metadata includes the trailers too.
    pub async fn trailers(&mut self) -> Result<Option<MetadataMap>, CallError<E>> {
        while self.message().await?.is_some() {}
        let Some(open) = &mut self.open else { return Ok(None) };
        CallError::<E>::register_eraser();
        open.messages.trailers().await.map_err(CallError::from_status)
    }
}

impl<R, E: MethodError> Stream for Messages<R, E> {
    type Item = Result<R, CallError<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let Some(open) = &mut self.open else { return Poll::Ready(None) };
        // The timer comes first, since messages can keep arriving.
        let error =
            if open.timer.as_mut().is_some_and(|timer| timer.as_mut().poll(context).is_ready()) {
                open.limits.timeout()
            } else {
                match ready!(Pin::new(&mut open.messages).poll_next(context)) {
                    Some(Ok(message)) => return Poll::Ready(Some(Ok(message))),
                    Some(Err(status)) => open.limits.explain(status),
                    None => {
                        open.timer = None;
                        open.limits.span.end(Code::Ok);
                        return Poll::Ready(None);
                    }
                }
            };
        self.open = None;
        Poll::Ready(Some(Err(error)))
    }
}
