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

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

/// How many abandoned handlers an operation may have before its new writes are refused. Without a
/// limit, a caller could start any number of them by calling and leaving.
pub const MAX_ABANDONED: usize = 1000;

/// How long an abandoned handler may run. It's only meant for handlers that hang, which would
/// otherwise fill their operation's backlog for good.
pub const GRACE: Duration = Duration::from_mins(5);

/// The log message for a write that's refused because its [`Backlog`] is full.
pub const REFUSED: &str = "refused a write: the limit of abandoned handlers is reached";

/// The log message for a handler that has used up its [`GRACE`].
pub const CANCELLED: &str =
    "cancelled a handler five minutes after its caller had gone, so its work may be half done";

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

/// The abandoned handlers of one operation. Clones share the count.
///
/// Each operation has its own, so that one that's stuck doesn't block the others.
#[derive(Debug, Clone, Default)]
pub struct Backlog(Arc<AtomicUsize>);

impl Backlog {
    /// Returns true if a new write has to be refused.
    #[inline]
    pub fn is_full(&self) -> bool {
        self.0.load(Ordering::Relaxed) >= MAX_ABANDONED
    }

    /// Counts an abandoned handler. That always succeeds, since the handler has begun.
    pub fn add(&self) -> Abandoned {
        self.0.fetch_add(1, Ordering::Relaxed);
        Abandoned(self.clone())
    }
}

/// A handler's place in a [`Backlog`], until it's dropped.
#[derive(Debug)]
#[must_use]
pub struct Abandoned(Backlog);

impl Drop for Abandoned {
    fn drop(&mut self) {
        self.0.0.fetch_sub(1, Ordering::Relaxed);
    }
}
