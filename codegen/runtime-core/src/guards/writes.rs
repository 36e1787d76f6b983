//! Lets a handler with side effects finish after its caller has gone, without a backlog that grows
//! forever.
//!
//! A runtime polls a handler in place, and only moves it to a task of its own when its call is
//! *abandoned*: the caller has left, or a deadline has passed. Callers mostly leave during
//! overload, which is no reason to leave a write half done. So the limit on abandoned handlers
//! never cancels one. It refuses new writes of the same operation before they start.
//!
//! ```
//! use counterpart_core::guards::writes::{Backlog, MAX_ABANDONED};
//!
//! let transfers = Backlog::default();
//! let mut abandoned: Vec<_> = (0..MAX_ABANDONED).map(|_| transfers.add()).collect();
//! assert!(transfers.is_full());
//!
//! abandoned.pop();
//! assert!(!transfers.is_full());
//! ```

use std::collections::BTreeMap;
use std::future::poll_fn;
use std::pin::pin;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::Poll;
use std::time::Duration;

/// How many abandoned handlers an operation may have before its new writes are refused. Without a
/// limit, a caller could start any number of them by calling and leaving.
pub const MAX_ABANDONED: usize = 1000;

/// How long an abandoned handler may run before it [counts as hung](Abandoned::finish). Such
/// handlers would otherwise fill their operation's backlog for good.
pub const GRACE: Duration = Duration::from_mins(5);

/// The log message for a write that's refused because its [`Backlog`] is full.
pub const REFUSED: &str = "refused a write: the limit of abandoned handlers is reached";

/// The log message for a handler that has used up its [`GRACE`].
pub const CANCELLED: &str =
    "cancelled an abandoned handler that hung for five minutes, so its work may be half done";

/// The advice that goes with both messages.
pub const HELP: &str = "if the handler is safe to stop, as a long poll is, call `cancel_when_abandoned()` at its start";

static UNFINISHED: AtomicUsize = AtomicUsize::new(0);

/// Returns the number of writes that are running in this process, in either runtime.
pub fn unfinished() -> usize {
    UNFINISHED.load(Ordering::Acquire)
}

/// Waits until no write is running in this process. `sleep` is the async runtime's.
pub async fn wait_for_all<F: Future<Output = ()>>(sleep: impl Fn(Duration) -> F) {
    // Only a shutdown waits, so it polls. A notification would cost each call a lock.
    while unfinished() > 0 {
        sleep(Duration::from_millis(10)).await;
    }
}

/// Counts a write as [`unfinished`] until it's dropped.
///
/// It counts from the write's start. Counting from its abandonment would be too late for a
/// shutdown, since a connection can end before its calls are dropped.
#[derive(Debug)]
#[must_use]
pub struct Unfinished(());

impl Unfinished {
    /// Starts counting.
    #[inline]
    pub fn begin() -> Self {
        UNFINISHED.fetch_add(1, Ordering::Relaxed);
        Self(())
    }
}

impl Drop for Unfinished {
    #[inline]
    fn drop(&mut self) {
        UNFINISHED.fetch_sub(1, Ordering::Release);
    }
}

/// The abandoned handlers of one operation. Clones share them.
///
/// Each operation has its own, so that one that's stuck doesn't block the others.
#[derive(Debug, Clone, Default)]
pub struct Backlog(Arc<Handlers>);

#[derive(Debug, Default)]
struct Handlers {
    /// The length of `queue`, which a new write can read without the lock.
    count: AtomicUsize,
    next_ticket: AtomicU64,
    /// Tells for each handler whether an older one has finished during its current [`GRACE`].
    queue: Mutex<BTreeMap<u64, bool>>,
}

impl Backlog {
    /// Returns true if a new write has to be refused.
    #[inline]
    pub fn is_full(&self) -> bool {
        self.0.count.load(Ordering::Relaxed) >= MAX_ABANDONED
    }

    /// Counts an abandoned handler. That always succeeds, since the handler has begun.
    pub fn add(&self) -> Abandoned {
        let ticket = self.0.next_ticket.fetch_add(1, Ordering::Relaxed);
        self.queue().insert(ticket, false);
        self.0.count.fetch_add(1, Ordering::Relaxed);
        Abandoned { backlog: self.clone(), ticket, has_hung: false }
    }

    fn queue(&self) -> MutexGuard<'_, BTreeMap<u64, bool>> {
        self.0.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A handler's place in a [`Backlog`], until it's dropped.
#[derive(Debug)]
#[must_use]
pub struct Abandoned {
    backlog: Backlog,
    ticket: u64,
    has_hung: bool,
}

impl Abandoned {
    /// Runs the rest of the handler, or returns `None` if it hangs. `sleep` is the async runtime's.
    ///
    /// Its [`GRACE`] is renewed as long as older handlers keep finishing. It may then be waiting
    /// for their database connection, and a fixed limit would cut it just after it got one.
    pub async fn finish<T, S: Future<Output = ()>>(
        &mut self,
        handler: impl Future<Output = T>,
        sleep: impl Fn(Duration) -> S,
    ) -> Option<T> {
        let mut handler = pin!(handler);
        loop {
            let mut grace = pin!(sleep(GRACE));
            let period = poll_fn(|context| {
                // The timer goes first, since a busy handler can use up its task's turn.
                let timer = grace.as_mut().poll(context);
                match handler.as_mut().poll(context) {
                    Poll::Ready(output) => Poll::Ready(Some(output)),
                    Poll::Pending => timer.map(|()| None),
                }
            });
            if let Some(output) = period.await {
                return Some(output);
            }

            let has_advanced = self.backlog.queue().insert(self.ticket, false);
            if has_advanced != Some(true) {
                self.has_hung = true;
                return None;
            }
        }
    }
}

impl Drop for Abandoned {
    fn drop(&mut self) {
        let mut queue = self.backlog.queue();
        queue.remove(&self.ticket);
        if !self.has_hung {
            queue.range_mut(self.ticket..).for_each(|(_, has_advanced)| *has_advanced = true);
        }
        self.backlog.0.count.fetch_sub(1, Ordering::Relaxed);
    }
}
