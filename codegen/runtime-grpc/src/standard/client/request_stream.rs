//! Keeps a request stream for another attempt, as long as none of it has been read.

use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll};

use futures_core::Stream;

/// The place of a request stream between attempts.
pub(super) struct StreamSlot<S>(Mutex<Option<Pin<Box<S>>>>);

impl<S> StreamSlot<S> {
    pub(super) fn new(stream: S) -> Arc<Self> {
        Arc::new(Self(Mutex::new(Some(Box::pin(stream)))))
    }

    /// Returns true if an attempt can send the whole stream.
    pub(super) fn is_filled(&self) -> bool {
        self.lock().is_some()
    }

    /// Hands the stream to an attempt.
    pub(super) fn lend(self: Arc<Self>) -> LentStream<S> {
        let stream = self.lock().take();
        LentStream { stream, slot: Some(self) }
    }

    fn lock(&self) -> MutexGuard<'_, Option<Pin<Box<S>>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A request stream that returns to its slot if it's dropped before its first poll.
pub(super) struct LentStream<S> {
    stream: Option<Pin<Box<S>>>,
    /// `None` once the stream has been polled.
    slot: Option<Arc<StreamSlot<S>>>,
}

impl<S: Stream> Stream for LentStream<S> {
    type Item = S::Item;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<S::Item>> {
        self.slot = None;
        let stream = self.stream.as_mut().expect("an attempt starts from a filled slot");
        stream.as_mut().poll_next(context)
    }
}

impl<S> Drop for LentStream<S> {
    fn drop(&mut self) {
        if let Some(slot) = &self.slot {
            *slot.lock() = self.stream.take();
        }
    }
}
