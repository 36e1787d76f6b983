//! The work for a request, which may outlive its caller.

use super::acceptor::{Phase, Shutdown};
use super::log::loggable_method;
use http::Method;
use std::pin::Pin;
use std::task::{Context, Poll};
use tokio::runtime::Handle;

/// hyper drops this future when the caller disconnects. Unless the method is safe, the rest of it then gets a task of its
/// own, so that a change is not left half done. Requests whose callers stay need no task.
pub(super) struct Work<F: Future + Send + 'static> {
    future: Option<Pin<Box<F>>>,
    method: Method,
    shutdown: Shutdown,
}

impl<F: Future + Send + 'static> Work<F> {
    pub(super) fn new(method: Method, shutdown: Shutdown, future: F) -> Self {
        Self { future: Some(Box::pin(future)), method, shutdown }
    }
}

impl<F: Future + Send + 'static> Future for Work<F> {
    type Output = F::Output;
    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<F::Output> {
        // It is taken out, so that it is not continued after a panic.
        let Some(mut future) = self.future.take() else { return Poll::Pending };
        let poll = future.as_mut().poll(context);
        if poll.is_pending() {
            self.future = Some(future);
        }
        poll
    }
}

impl<F: Future + Send + 'static> Drop for Work<F> {
    fn drop(&mut self) {
        let (Some(future), Ok(runtime)) = (self.future.take(), Handle::try_current()) else { return };
        let method = loggable_method(&self.method);
        if self.method.is_safe() {
            tracing::info!(method, "the connection has ended; the request is cancelled");
            return;
        }
        tracing::info!(method, "the connection has ended; the request runs to its end");
        let stopped = self.shutdown.reached(Phase::Stopped);
        runtime.spawn(async move {
            tokio::select! {
                biased;
                () = stopped => tracing::warn!("the shutdown has cancelled a request"),
                _ = future => {}
            }
        });
    }
}
