//! The progress of a body: what happens to it while other code reads it, and how long it may pause.

use crate::clock::{Instant, PeerTimeout};
use crate::json::decoding::meter::Room;
use crate::message::body::{BodyError, ByteStream, NoRoom};
use bytes::Bytes;
use futures_core::Stream;
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// Lets a client see that its upload advances, and a server that the body of a request has failed
/// in a handler.
#[derive(Debug, Default)]
pub(crate) struct Watch {
    last_chunk: Mutex<Option<Instant>>,
    first_error: Mutex<Option<BodyError>>,
    /// The source of memory for the items of a stream, until its reader takes it.
    room: Mutex<Option<Arc<dyn Room>>>,
}

impl Watch {
    pub(crate) fn set_room(&self, room: Arc<dyn Room>) {
        *self.room.lock().unwrap_or_else(PoisonError::into_inner) = Some(room);
    }

    pub(crate) fn take_room(&self) -> Option<Arc<dyn Room>> {
        self.room.lock().unwrap_or_else(PoisonError::into_inner).take()
    }

    pub(crate) fn note_chunk(&self) {
        *self.last_chunk.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    #[cfg(feature = "client")]
    pub(crate) fn last_chunk(&self) -> Option<Instant> {
        *self.last_chunk.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records an error for which the sender of the body is responsible.
    pub(crate) fn note_error(&self, error: &BodyError) {
        let mut first = self.first_error.lock().unwrap_or_else(PoisonError::into_inner);
        // A reader may have skipped an invalid item, which must not hide a later failure.
        first.take_if(|first| {
            matches!(first, BodyError::Decode(_)) && !matches!(error, BodyError::Decode(_))
        });
        first.get_or_insert_with(|| match error {
            BodyError::TooLarge(limit) => BodyError::TooLarge(*limit),
            BodyError::TimedOut => BodyError::TimedOut,
            BodyError::Sent => BodyError::Sent,
            BodyError::Decode(error) => BodyError::Decode(error.clone()),
            BodyError::Malformed(sentence) => BodyError::Malformed(sentence),
            BodyError::Failed(error) => match error.downcast_ref::<NoRoom>() {
                Some(no_room) => no_room.into_error(),
                None => BodyError::Failed(error.to_string().into()),
            },
        });
    }

    #[cfg(feature = "server")]
    pub(crate) fn take_error(&self) -> Option<BodyError> {
        self.first_error.lock().unwrap_or_else(PoisonError::into_inner).take()
    }
}

/// A stream that ends with [`BodyError::TimedOut`] if its reader has to wait for too long. Time
/// that the reader spends otherwise does not count.
pub(crate) struct Paced {
    stream: Option<ByteStream>,
    longest_pause: Duration,
    /// Kept between pauses, since a new timer for each event takes 5% of its instructions.
    pause: Option<PeerTimeout>,
    is_paused: bool,
}

impl Paced {
    pub(crate) fn new(stream: ByteStream, longest_pause: Duration) -> Self {
        Self { stream: Some(stream), longest_pause, pause: None, is_paused: false }
    }
}

impl Stream for Paced {
    type Item = Result<Bytes, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let Some(stream) = &mut self.stream else { return Poll::Ready(None) };
        if let Poll::Ready(item) = stream.as_mut().poll_next(context) {
            self.is_paused = false;
            return Poll::Ready(item);
        }

        let longest_pause = self.longest_pause;
        if !std::mem::replace(&mut self.is_paused, true)
            && let Some(pause) = &mut self.pause
        {
            pause.restart(longest_pause);
        }
        let pause = self.pause.get_or_insert_with(|| PeerTimeout::new(longest_pause));
        ready!(Pin::new(pause).poll(context));
        self.stream = None;
        Poll::Ready(Some(Err(BodyError::TimedOut)))
    }
}
