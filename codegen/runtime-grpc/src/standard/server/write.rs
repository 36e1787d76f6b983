//! Lets the handler of a unary method with side effects finish after its caller has gone.
//!
//! A call's future is dropped when its caller disconnects, or when any of several timers expires.
//! The handler is polled in place, and only gets a task of its own if that happens. So the
//! deadline's error is sent on time, and a call whose caller stays needs no task.

use std::future::poll_fn;
use std::pin::Pin;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use tokio::runtime::Handle;
use tracing::Instrument;

use super::exchange::{catch_panic, conclude};
use super::{Call, Failure};
use crate::standard::MethodError;

/// How many abandoned handlers a service runs at once. Without a limit, a caller could start any
/// number of them by calling and leaving.
pub(super) const MAX_ABANDONED: usize = 1000;
/// How long a handler may run once it's abandoned. Nothing else would end one that hangs.
const GRACE: Duration = Duration::from_secs(20);

/// The number of [`Unfinished`] values in this process.
static UNFINISHED: AtomicUsize = AtomicUsize::new(0);

/// Waits until no handler of a unary method with side effects is running in this process.
///
/// Such a handler [outlives its caller](crate::standard::Server#when-a-caller-leaves), while
/// tonic's graceful shutdown only waits for connections. Await this after the server has stopped,
/// so that exiting doesn't leave a write half done.
#[cfg(feature = "server")]
pub async fn wait_for_writes() {
    // Only a shutdown waits, so it polls. A notification would cost each call a lock.
    while UNFINISHED.load(Ordering::Acquire) > 0 {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

/// A running handler, which moves to a task of its own if this future is dropped.
pub(super) struct Write<'c, R, E> {
    call: &'c Call,
    /// The handler is boxed, because a future can't move once it has been polled.
    running: Option<(Handler<R, E>, Unfinished)>,
    /// [`abandon`], whose bounds `Drop` can't have.
    abandon: fn(&Call, Handler<R, E>, Unfinished),
}

type Handler<R, E> = Pin<Box<dyn Future<Output = Result<R, Failure<E>>> + Send>>;

impl<'c, R: 'static, E: MethodError> Write<'c, R, E> {
    pub(super) fn new(call: &'c Call, handler: Handler<R, E>) -> Self {
        Self { call, running: Some((handler, Unfinished::new())), abandon }
    }
}

impl<R, E> Future for Write<'_, R, E> {
    type Output = Result<R, Failure<E>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        // It's taken out, so that it isn't resumed after a panic.
        let (mut handler, unfinished) =
            self.running.take().expect("a finished future isn't polled");
        let polled = handler.as_mut().poll(context);
        if polled.is_pending() {
            self.running = Some((handler, unfinished));
        }
        polled
    }
}

impl<R, E> Drop for Write<'_, R, E> {
    fn drop(&mut self) {
        if let Some((handler, unfinished)) = self.running.take() {
            (self.abandon)(self.call, handler, unfinished);
        }
    }
}

/// Counts a handler from its start. Counting from its abandonment would be too late for a shutdown,
/// since a connection can end before its calls are dropped, even while a handler blocks its thread.
struct Unfinished(());

impl Unfinished {
    fn new() -> Self {
        UNFINISHED.fetch_add(1, Ordering::Relaxed);
        Self(())
    }
}

impl Drop for Unfinished {
    fn drop(&mut self) {
        UNFINISHED.fetch_sub(1, Ordering::Release);
    }
}

/// Spawns the rest of a handler, unless it has opted out or its service has too many.
#[cold]
fn abandon<R: 'static, E: MethodError>(
    call: &Call,
    handler: Handler<R, E>,
    unfinished: Unfinished,
) {
    let Ok(runtime) = Handle::try_current() else { return };
    if call.cancels_when_abandoned() {
        return;
    }
    let Ok(permit) = call.settings().abandoned.clone().try_acquire_owned() else {
        return warn_of_cancellation(call, "its service has too many of them");
    };

    let call = call.clone();
    let task = async move {
        if tokio::time::timeout(GRACE, finish(&call, handler)).await.is_err() {
            warn_of_cancellation(&call, "it ran for too long");
        }
        drop((permit, unfinished));
    };
    runtime.spawn(task.in_current_span());
}

/// Runs a handler whose response nobody awaits, and logs its internal error or panic.
async fn finish<R, E: MethodError>(call: &Call, mut handler: Handler<R, E>) {
    poll_fn(|context| {
        let poll = || handler.as_mut().poll(context).map(|result| conclude(call, result));
        let is_over = catch_panic(call, poll).is_ready() || call.cancels_when_abandoned();
        if is_over { Poll::Ready(()) } else { Poll::Pending }
    })
    .await;
}

fn warn_of_cancellation(call: &Call, reason: &str) {
    tracing::warn!(
        service = call.service(),
        method = call.method(),
        reason,
        help = "if the handler is safe to stop, as a long poll is, call \
                `cancel_when_abandoned()` at its start",
        "cancelled a handler whose caller has gone, so its work may be half done"
    );
}
