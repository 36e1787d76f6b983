//! Sending a plain response stream.

use std::pin::Pin;
use std::task::{Context, Poll, ready};

use futures_core::Stream;
use tokio::sync::mpsc;
use tonic::Status;

use super::interrupted::Interrupted;

/// An item that the task of a handler sends to tonic.
#[derive(Debug)]
pub(crate) enum Part<R> {
    Message(R),
    /// The end of the stream: a last message, nothing, or an error. An explicit end is needed
    /// because the handler may have passed on clones of its sender, which keep the channel open.
    Last(Result<Option<R>, Status>),
}

/// A response stream adapted for tonic. Only used by generated server code.
#[derive(Debug)]
pub struct ResponseBody<R> {
    parts: mpsc::Receiver<Part<R>>,
    ended: bool,
}

impl<R> ResponseBody<R> {
    pub(crate) fn new(parts: mpsc::Receiver<Part<R>>) -> Self {
        Self { parts, ended: false }
    }
}

impl<R: Unpin> Stream for ResponseBody<R> {
    type Item = Result<R, Status>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if self.ended {
            return Poll::Ready(None);
        }
        match ready!(self.parts.poll_recv(context)) {
            Some(Part::Message(message)) => Poll::Ready(Some(Ok(message))),
            Some(Part::Last(last)) => {
                self.ended = true;
                Poll::Ready(last.transpose())
            }
            None => Poll::Ready(Some(Err(Status::internal("the handler was aborted")))),
        }
    }
}

/// The sending half of a response stream. The stream ends when the handler returns.
#[derive(Debug)]
pub struct Sender<R> {
    out: mpsc::Sender<Part<R>>,
}

impl<R> Clone for Sender<R> {
    fn clone(&self) -> Self {
        Self { out: self.out.clone() }
    }
}

impl<R> Sender<R> {
    pub(crate) fn new(out: mpsc::Sender<Part<R>>) -> Self {
        Self { out }
    }

    /// Sends a message, waiting if the caller isn't keeping up.
    pub async fn send(&self, message: R) -> Result<(), Interrupted> {
        self.out.send(Part::Message(message)).await.map_err(|_| Interrupted::Cancelled)
    }

    pub(crate) async fn end(&self, ended: Result<(), Status>) {
        // An error means that the caller has disconnected.
        let _ = self.out.send(Part::Last(ended.map(|()| None))).await;
    }

    /// Waits until the caller has disconnected.
    pub(crate) async fn closed(&self) {
        self.out.closed().await;
    }
}
