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
    /// A message that was received in order to delay the headers.
    first: Option<R>,
    messages: mpsc::Receiver<R>,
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
    /// Runs the handler until it waits, so that its headers, or an immediate error, begin the
    /// response.
    pub(super) async fn respond(
        call: Call,
        messages: mpsc::Receiver<R>,
        handling: impl Future<Output = Result<(), Status>> + Send + 'static,
    ) -> Result<Response<Self>, Status> {
        let mut handling = Box::pin(handling);
        let handler = match std::future::poll_fn(|context| {
            Poll::Ready(handling.as_mut().poll(context))
        })
        .await
        {
            Poll::Ready(result) => Handler::Returned(result.err()),
            Poll::Pending => Handler::Running(tokio::spawn(handling.in_current_span())),
        };
        let mut body = Self { first: None, messages, handler, call };
        std::future::poll_fn(|context| body.poll_start(context)).await;

        let has_started =
            body.first.is_some() || !body.messages.is_empty() || body.call.has_committed_headers();
        if !has_started
            && let Handler::Returned(error) = &mut body.handler
            && let Some(status) = error.take()
        {
            return Err(refusal(&body.call, status));
        }
        body.call.progress().allow_cancellation();
        Ok(Response::from_parts(body.call.take_headers(), body, Extensions::new()))
    }

    /// Waits until the response can start, which is immediately unless the headers are delayed.
    fn poll_start(&mut self, context: &mut Context<'_>) -> Poll<()> {
        if self.call.poll_headers(context).is_pending() {
            self.first = ready!(self.poll_message(context));
        }
        Poll::Ready(())
    }

    /// The next message, or `None` if the handler has returned and all its messages are sent.
    fn poll_message(&mut self, context: &mut Context<'_>) -> Poll<Option<R>> {
        if let Handler::Running(task) = &mut self.handler {
            if let Poll::Ready(Some(message)) = self.messages.poll_recv(context) {
                return Poll::Ready(Some(message));
            }
            let result =
                ready!(Pin::new(task).poll(context)).unwrap_or_else(|_| Err(internal_error()));
            self.handler = Handler::Returned(result.err());
        }
        // The handler may have passed clones of its sender to other tasks.
        self.messages.close();
        Poll::Ready(self.messages.try_recv().ok())
    }
}

impl<R: Unpin> Stream for Streamed<R> {
    type Item = Result<R, Status>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if let Some(message) = self.first.take() {
            return Poll::Ready(Some(Ok(message)));
        }
        if let Some(message) = ready!(self.poll_message(context)) {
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
