//! A request body whose bytes are charged as they arrive, and which can't stall.

use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use bytes::Bytes;
use counterpart_core::guards::budget::{Reservation, SPENT};
use http_body::Body as _;
use tokio::time::{Sleep, sleep};
use tonic::Status;
use tonic::body::Body;

use super::{Count, MessageSettings};
use crate::frames::{Frame, FrameBuffer};

pub(crate) struct RequestBody {
    /// It's never locked. The mutex only lets a handler's `Receiver` be `Sync`.
    body: Mutex<Body>,
    /// Turns the body's own error into the one for the caller.
    explain: fn(Status) -> Status,
    frames: FrameBuffer,
    pub(super) reservation: Reservation,
    longest_pause: Option<Duration>,
    /// It only exists during a pause, so a request that arrives promptly needs none.
    timer: Option<Pin<Box<Sleep>>>,
}

impl RequestBody {
    pub(crate) fn new(
        body: Body,
        settings: &MessageSettings,
        longest_pause: Option<Duration>,
        explain: fn(Status) -> Status,
    ) -> Self {
        Self {
            body: Mutex::new(body),
            explain,
            frames: FrameBuffer::default(),
            reservation: Reservation::for_request(Arc::clone(&settings.budget)),
            longest_pause,
            timer: None,
        }
    }

    /// Reads the next chunk. A stream may stay quiet between its messages.
    pub(crate) fn poll_chunk(
        &mut self,
        context: &mut Context<'_>,
        count: Count,
    ) -> Poll<Result<Option<Bytes>, Status>> {
        let body = self.body.get_mut().unwrap_or_else(PoisonError::into_inner);
        while let Poll::Ready(frame) = Pin::new(&mut *body).poll_frame(context) {
            // Trailers end the body too.
            let frame = frame.transpose().map_err(self.explain)?;
            let Some(Ok(chunk)) = frame.map(http_body::Frame::into_data) else {
                return Poll::Ready(Ok(None));
            };
            if !chunk.is_empty() {
                self.timer = None;
                return Poll::Ready(self.charge(chunk.len()).map(|()| Some(chunk)));
            }
        }

        let is_due = matches!(count, Count::One) || self.is_inside_frame();
        let Some(pause) = self.longest_pause.filter(|_| is_due) else { return Poll::Pending };
        let timer = self.timer.get_or_insert_with(|| Box::pin(sleep(pause)));
        timer.as_mut().poll(context).map(|()| Err(too_slow()))
    }

    /// Reads the next frame. After `None`, check [`Self::is_inside_frame`].
    pub(crate) fn poll_frame(
        &mut self,
        context: &mut Context<'_>,
        count: Count,
        limit: usize,
    ) -> Poll<Result<Option<Frame>, Status>> {
        loop {
            if let Some(frame) = self.frames.take(limit) {
                return Poll::Ready(Ok(Some(frame)));
            }
            let Some(chunk) = ready!(self.poll_chunk(context, count))? else {
                return Poll::Ready(Ok(None));
            };
            self.frames.push(chunk);
        }
    }

    pub(crate) fn is_inside_frame(&self) -> bool {
        self.frames.held_bytes() > 0
    }

    /// Ends the charge for the frames that have been read.
    pub(crate) fn release_frames(&self) {
        self.reservation.resize(self.frames.held_bytes());
    }

    pub(super) fn charge(&self, bytes: usize) -> Result<(), Status> {
        if self.reservation.grant(bytes) { Ok(()) } else { Err(no_room()) }
    }
}

pub(crate) fn too_slow() -> Status {
    Status::deadline_exceeded("the request body did not arrive in time")
}

#[cold]
fn no_room() -> Status {
    tracing::warn!(limit = "buffered_bytes", "{SPENT}");
    Status::unavailable("the server has no memory left for this request; try again later")
}
