//! The one place that decides whether a connection has made no progress for too long.
//!
//! Requests and writes only increase counters, so they need no clock, timer or lock. A watchdog
//! compares the counters at intervals.
//!
//! Only time in which the server runs counts against a caller. An interval counts with the
//! length that was planned, however long the process was suspended in it. After a timeout, the
//! watchdog waits for one more interval, in which the server reads and writes what a pause has
//! kept it from.

use super::acceptor::Phase;
use super::connection::Connection;
use super::socket::SocketState;
use super::unsent::UnsentFrames;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::oneshot;

/// Time for the header section on a connection beyond the limit.
const OVERLOAD_TIMEOUT: Duration = Duration::from_secs(2);
/// Replaces a longer `send_timeout` for a response that exceeds the budget, since other requests
/// are refused for as long as it waits.
const OVERDRAFT_TIMEOUT: Duration = Duration::from_secs(5);
/// Time for a connection without requests to end in order. hyper would wait forever for the rest of
/// a header section.
const GRACE: Duration = Duration::from_secs(1);
/// A caller gets one `send_timeout` to read this many bytes that the server has already written.
const UNREAD_STEP: usize = 128 << 10;
/// Some idle callers never answer a ping, so the time for that is limited.
const MAX_UNREAD_STEPS: u32 = 10;
/// How often a connection is checked within the shortest of its timeouts. A stall is noticed up to
/// three intervals late, which is a quarter of the timeout.
const CHECKS_PER_TIMEOUT: u32 = 12;
const SHORTEST_INTERVAL: Duration = Duration::from_millis(1);
const LONGEST_INTERVAL: Duration = Duration::from_millis(2500);

/// The way in which the server ends a connection.
pub(super) enum Ending {
    /// The current requests are completed.
    Orderly,
    Abrupt,
}

/// Watches a connection until the receiver is dropped.
///
/// The watchdog has its own task, or each request would poll its timer and take the lock of the
/// shutdown signal.
pub(super) fn spawn(connection: Arc<Connection>) -> oneshot::Receiver<Ending> {
    let longest = if connection.permit.is_overload { OVERLOAD_TIMEOUT } else { Duration::MAX };
    let limits = &connection.server.limits;
    let timeouts = IdleTimeouts {
        first: limits.header_timeout.min(longest),
        further: limits.idle_timeout.min(longest),
    };

    let (mut sender, receiver) = oneshot::channel();
    tokio::spawn(async move {
        let ending = tokio::select! {
            () = sender.closed() => return,
            () = connection.shutdown.reached(Phase::Closing) => Ending::Orderly,
            ending = wait_for_timeout(&connection, timeouts) => ending,
        };
        let _ = sender.send(ending);
    });
    receiver
}

/// Completes when a connection that is ending in order makes no progress.
///
/// A connection with HTTP/2 looks idle while a slow caller still reads the end of a response from
/// the buffers of the kernels. The caller sends frames meanwhile, which a closed socket would
/// answer with a reset that destroys the rest. hyper closes when the caller has read everything and
/// has answered a last ping, so that gets more time, unless the server is shutting down.
pub(super) async fn watch_ending(connection: &Connection) {
    let steps = connection.socket.multiplexed_bytes() / UNREAD_STEP;
    let steps = u32::try_from(steps).unwrap_or(u32::MAX).min(MAX_UNREAD_STEPS);
    let time_to_read = connection.server.limits.send_timeout.saturating_mul(steps).max(GRACE);

    let wait = |time| wait_for_timeout(connection, IdleTimeouts { first: time, further: time });
    tokio::select! {
        _ = wait(time_to_read) => return,
        () = connection.shutdown.reached(Phase::Closing) => {}
    }
    wait(GRACE).await;
}

/// Completes when a socket that the application has taken over accepts no bytes for too long.
pub(super) async fn watch_upgraded(socket: &SocketState, timeout: Duration) {
    let mut writing = StallTimer::default();
    loop {
        let interval = pause(timeout).await;
        if socket.blocked_write().is_some_and(|write| writing.is_over(write, interval, timeout)) {
            return;
        }
    }
}

/// The time in which the header section of a request must arrive, while the connection is idle.
#[derive(Clone, Copy)]
struct IdleTimeouts {
    first: Duration,
    further: Duration,
}

/// Completes when no request has arrived in time, or when a response has stalled and has no stream
/// that could be reset.
async fn wait_for_timeout(connection: &Connection, timeouts: IdleTimeouts) -> Ending {
    let Connection { server, socket, unsent, .. } = connection;
    let send_timeout = server.limits.send_timeout;
    let mut writing = StallTimer::default();
    let mut idle = StallTimer::default();
    let mut interval = Duration::ZERO;
    loop {
        // While the socket is full, a stream may be waiting for the others, so only the socket
        // shows whether the caller reads.
        let is_stuck = match socket.blocked_write() {
            Some(write) if unsent.has_overdraft() => {
                writing.is_over(write, interval, send_timeout.min(OVERDRAFT_TIMEOUT))
            }
            Some(write) => writing.is_over(write, interval, send_timeout),
            None => !reset_stalled_streams(unsent, interval, send_timeout),
        };
        if is_stuck {
            tracing::debug!("a caller does not read; its connection is closed");
            return Ending::Abrupt;
        }

        // Each new request restarts the timer, even one that began and ended between two checks.
        let started = connection.started_requests();
        let timeout = if started == 0 { timeouts.first } else { timeouts.further };
        if connection.is_busy() || !unsent.is_empty() {
            idle = StallTimer::default();
        } else if idle.is_over(started, interval, timeout) {
            return Ending::Orderly;
        }

        interval = pause(timeout.min(timeouts.further).min(send_timeout)).await;
    }
}

/// Resets the streams of HTTP/2 whose windows stay closed. Returns false if it is too late for one.
fn reset_stalled_streams(unsent: &UnsentFrames, interval: Duration, longest: Duration) -> bool {
    unsent.all(|frame, timer| {
        let is_overdraft = frame.reservation.is_overdraft();
        let timeout = if is_overdraft { longest.min(OVERDRAFT_TIMEOUT) } else { longest };
        if !timer.is_over(frame.progress.written(), interval, timeout) {
            return true;
        }
        tracing::debug!("a caller does not read its response");
        frame.progress.reset_stream()
    })
}

/// Waits for the next check, and returns the time that counts against the caller.
async fn pause(shortest_timeout: Duration) -> Duration {
    let interval =
        (shortest_timeout / CHECKS_PER_TIMEOUT).clamp(SHORTEST_INTERVAL, LONGEST_INTERVAL);
    tokio::time::sleep(interval).await;
    interval
}

/// Measures for how long a counter has not moved.
#[derive(Default)]
pub(super) struct StallTimer {
    value: Option<usize>,
    /// It counts from the first check that saw the value, so a stall is never overestimated.
    stalled: Duration,
}

impl StallTimer {
    /// Returns true if the counter had stood still for the `timeout` at the previous check, an
    /// `interval` ago, and has not moved since.
    fn is_over(&mut self, value: usize, interval: Duration, timeout: Duration) -> bool {
        if self.value != Some(value) {
            *self = Self { value: Some(value), stalled: Duration::ZERO };
            return false;
        }

        let is_over = self.stalled >= timeout;
        self.stalled += interval;
        is_over
    }
}
