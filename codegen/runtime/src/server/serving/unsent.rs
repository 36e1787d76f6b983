//! The bytes of responses that hyper has taken but not yet written.
//!
//! hyper drops a body as soon as it has the last frame, and does not poll a body while the window
//! of its stream is closed. So a body can measure neither its memory nor its progress. The
//! [`Chunk`]s that it hands out do both.

use super::watchdog::StallTimer;
use bytes::{Buf, Bytes};
use counterpart_core::guards::budget::Reservation;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak};
use tokio::sync::oneshot;
use tokio::task::AbortHandle;

tokio::task_local! {
    static STREAM: Arc<Progress>;
}

/// Runs each stream of HTTP/2 in a task that the [`UnsentFrames`] can abort, which resets the
/// stream.
#[derive(Clone, Copy)]
pub(super) struct StreamExecutor;

impl<F: Future<Output = ()> + Send + 'static> hyper::rt::Executor<F> for StreamExecutor {
    fn execute(&self, stream: F) {
        let progress = Arc::new(Progress::default());
        let task = tokio::spawn(STREAM.scope(progress.clone(), stream));
        let _ = progress.task.set(task.abort_handle());
    }
}

/// The progress of one response.
#[derive(Default)]
pub(super) struct Progress {
    written: AtomicUsize,
    /// HTTP/1 has no task for a response.
    task: OnceLock<AbortHandle>,
}

impl Progress {
    pub(super) fn of_this_task() -> Arc<Self> {
        STREAM.try_with(Arc::clone).unwrap_or_default()
    }

    pub(super) fn written(&self) -> usize {
        self.written.load(Relaxed)
    }

    /// Resets the stream of the response. Returns false with HTTP/1, and if it is too late because
    /// hyper has the last frame.
    pub(super) fn reset_stream(&self) -> bool {
        let Some(task) = self.task.get().filter(|task| !task.is_finished()) else { return false };
        task.abort();
        // Restarts the time, since the frames are only freed when the connection has sent the
        // reset.
        self.written.fetch_add(1, Relaxed);
        true
    }
}

/// A frame of a body. All of its memory is in use until its last chunk is dropped.
pub(super) struct UnsentFrame {
    pub(super) reservation: Reservation,
    pub(super) progress: Arc<Progress>,
    /// Dropping it wakes a body that waits until this frame is written.
    pub(super) _on_drop: Option<oneshot::Sender<()>>,
}

/// A piece of a frame. `frame` is `None` if that is too small to be counted.
pub(super) struct Chunk {
    pub(super) bytes: Bytes,
    pub(super) frame: Option<Arc<UnsentFrame>>,
}

impl Buf for Chunk {
    fn remaining(&self) -> usize {
        self.bytes.len()
    }

    fn chunk(&self) -> &[u8] {
        &self.bytes
    }

    fn advance(&mut self, count: usize) {
        self.bytes.advance(count);
        if let Some(frame) = &self.frame {
            frame.progress.written.fetch_add(count, Relaxed);
        }
    }
}

/// The frames of a connection that are not completely written.
#[derive(Default)]
pub(super) struct UnsentFrames(Mutex<Vec<Entry>>);

struct Entry {
    frame: Weak<UnsentFrame>,
    stall: StallTimer,
}

impl UnsentFrames {
    pub(super) fn add(&self, frame: UnsentFrame) -> Arc<UnsentFrame> {
        let frame = Arc::new(frame);
        let mut entries = self.entries();
        // Written frames are only removed when the list would grow, which keeps adding cheap.
        if entries.len() == entries.capacity() {
            entries.retain(|entry| entry.frame.strong_count() > 0);
        }
        entries.push(Entry { frame: Arc::downgrade(&frame), stall: StallTimer::default() });
        frame
    }

    pub(super) fn is_empty(&self) -> bool {
        self.all(|_, _| false)
    }

    pub(super) fn has_overdraft(&self) -> bool {
        !self.all(|frame, _| !frame.reservation.is_overdraft())
    }

    /// Returns true if `check` does so for each frame, which it gets with the watchdog's timer.
    pub(super) fn all(&self, mut check: impl FnMut(&UnsentFrame, &mut StallTimer) -> bool) -> bool {
        self.entries()
            .iter_mut()
            .all(|entry| entry.frame.upgrade().is_none_or(|frame| check(&frame, &mut entry.stall)))
    }

    fn entries(&self) -> MutexGuard<'_, Vec<Entry>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
