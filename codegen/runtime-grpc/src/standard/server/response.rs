//! Responses in the form that tonic sends: a stream of messages, whose error becomes the trailers.

use std::pin::Pin;
use std::task::{Context, Poll, ready};

use futures_core::Stream;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tonic::{Extensions, Response, Status};
use tracing::Instrument;

use super::Call;
use super::failure::internal_error;
use super::sender::{Outbox, Queued};

/// A response of one message.
pub(super) struct Single<R> {
    message: Option<R>,
    trailers: Option<Status>,
}

impl<R> Single<R> {
    pub(super) fn respond(
        call: &Call,
        result: Result<R, Status>,
    ) -> Result<Response<Self>, Status> {
        let message = result.map_err(|status| refusal(call, status))?;
        let headers = call.take_headers();
        let body = Self { message: Some(message), trailers: call.final_status(None) };
        Ok(Response::from_parts(headers, body, Extensions::new()))
    }
}

impl<R: Unpin> Stream for Single<R> {
    type Item = Result<R, Status>;

    fn poll_next(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        Poll::Ready(self.message.take().map(Ok).or_else(|| self.trailers.take().map(Err)))
    }
}

/// A response stream. Dropping it aborts the handler's task.
pub(super) struct Streamed<R> {
    messages: mpsc::UnboundedReceiver<Queued<R>>,
    handler: Handler,
    call: Call,
}

enum Handler {
    /// In a task of its own, because tonic does not poll a response while the caller is not
    /// reading. A handler that stood still with it could hold a lock or a database connection for
    /// as long as the caller likes.
    Running(JoinHandle<Result<(), Status>>),
    /// With its error, until that is sent.
    Returned(Option<Status>),
}

impl<R: Unpin> Streamed<R> {
    /// Runs the handler in place, like one without a stream, until it opens its stream or returns.
    pub(super) async fn respond(
        call: Call,
        mut outbox: Outbox<R>,
        handling: impl Future<Output = Result<(), Status>> + Send + 'static,
    ) -> Result<Response<Self>, Status> {
        let mut handling = Box::pin(handling);
        // The stream can only be opened while its handler is being polled, so that needs no waker.
        let (headers, polled) = std::future::poll_fn(|context| {
            match (handling.as_mut().poll(context), outbox.headers.try_recv().ok()) {
                (Poll::Pending, None) => Poll::Pending,
                (polled, headers) => Poll::Ready((headers, polled)),
            }
        })
        .await;

        let handler = match polled {
            Poll::Pending => Handler::Running(tokio::spawn(handling.in_current_span())),
            Poll::Ready(Err(status)) if headers.is_none() => return Err(refusal(&call, status)),
            Poll::Ready(result) => Handler::Returned(result.err()),
        };
        let headers = headers.unwrap_or_else(|| call.take_headers());
        let body = Self { messages: outbox.messages, handler, call };
        Ok(Response::from_parts(headers, body, Extensions::new()))
    }

    /// The next message, or `None` if the handler has returned and all its messages are sent.
    fn poll_message(&mut self, context: &mut Context<'_>) -> Poll<Option<Queued<R>>> {
        if let Handler::Running(task) = &mut self.handler {
            if let Poll::Ready(Some(message)) = self.messages.poll_recv(context) {
                return Poll::Ready(Some(message));
            }
            let result =
                ready!(Pin::new(task).poll(context)).unwrap_or_else(|_| Err(internal_error()));
            self.handler = Handler::Returned(result.err());
        }
        Poll::Ready(self.messages.try_recv().ok())
    }
}

impl<R: Unpin> Stream for Streamed<R> {
    type Item = Result<R, Status>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if let Some((message, _share)) = ready!(self.poll_message(context)) {
            return Poll::Ready(Some(Ok(message)));
        }
        let error = match &mut self.handler {
            Handler::Returned(error) => error.take(),
            Handler::Running(_) => None,
        };
        Poll::Ready(self.call.final_status(error).map(Err))
    }
}

impl<R> Drop for Streamed<R> {
    fn drop(&mut self) {
        if let Handler::Running(task) = &self.handler {
            task.abort();
        }
    }
}

/// A response without messages, whose status carries all metadata.
pub(super) fn refusal(call: &Call, status: Status) -> Status {
    call.final_status(Some(status)).expect("an error is kept")
}
