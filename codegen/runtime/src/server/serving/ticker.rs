//! Wakes the watches of all connections, without a timer of tokio.
//!
//! While any such timer is pending, a worker reads the clock and sets a timer in the kernel each time it goes to sleep.
//! On a server that is idle between requests, that is 4 % of the CPU time for a small one.

use std::sync::{Arc, Weak};
use std::thread;
use std::time::Duration;
use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::sync::Notify;

const TICK: Duration = Duration::from_secs(1);

pub(super) struct Ticker {
    /// `None` if there is no thread, so that all pauses use timers.
    ticks: Option<Arc<Notify>>,
}

impl Ticker {
    /// The thread ends at the first tick after the ticker is dropped.
    pub(super) fn start() -> Self {
        // Tests can pause and advance the clock of such a runtime, which a thread would not notice.
        if Handle::current().runtime_flavor() == RuntimeFlavor::CurrentThread {
            return Self { ticks: None };
        }
        let ticks = Arc::new(Notify::new());
        let weak = Arc::downgrade(&ticks);
        let started = thread::Builder::new().name("serve-ticker".to_owned()).spawn(move || tick(&weak));
        Self { ticks: started.is_ok().then_some(ticks) }
    }

    /// Waits for at most this long. With ticks, the time is rounded down, and the first one may come at once.
    pub(super) async fn pause(&self, longest: Duration) {
        let Some(ticks) = self.ticks.as_ref().filter(|_| longest >= TICK) else {
            return tokio::time::sleep(longest).await;
        };
        for _ in 0..longest.as_millis() / TICK.as_millis() {
            ticks.notified().await;
        }
    }
}

fn tick(ticks: &Weak<Notify>) {
    loop {
        thread::sleep(TICK);
        let Some(ticks) = ticks.upgrade() else { return };
        ticks.notify_waiters();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_pause_needs_no_timer() {
        // A timer would panic in this runtime.
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).build().unwrap();
        let began = std::time::Instant::now();
        runtime.block_on(async { Ticker::start().pause(2 * TICK).await });
        assert!(began.elapsed() >= 2 * TICK);
    }

    #[tokio::test(start_paused = true)]
    async fn a_paused_clock_still_decides() {
        let began = tokio::time::Instant::now();
        Ticker::start().pause(3 * TICK).await;
        assert_eq!(began.elapsed(), 3 * TICK);
    }
}
