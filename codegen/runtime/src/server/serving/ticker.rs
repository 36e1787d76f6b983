//! Lets the watchdogs of a few connections pause without a timer of tokio.
//!
//! While any timer is pending, a worker reads the clock and sets a timer in the kernel each time it
//! goes to sleep. That is 4 % of the CPU time of a small request on a quiet server. Nothing is
//! saved if the program has other timers, as it does with HTTP/2 or most database pools.

use std::sync::{Arc, Weak};
use std::thread;
use std::time::Duration;
use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::sync::{Notify, Semaphore};

const TICK: Duration = Duration::from_secs(1);
/// A tick wakes all of its waiters at once, and new connections queue behind them. Further pauses
/// therefore use timers.
const MOST_WAITERS: usize = 64;

pub(super) struct Ticker {
    /// `None` if there is no thread, so that all pauses use timers.
    ticks: Option<Arc<Notify>>,
    waiters: Semaphore,
}

impl Ticker {
    /// The thread ends at the first tick after the ticker is dropped.
    pub(super) fn start() -> Self {
        // Tests can pause and advance the clock of a current-thread runtime, which a thread would
        // not notice.
        if Handle::current().runtime_flavor() == RuntimeFlavor::CurrentThread {
            return Self::new(None);
        }
        let ticks = Arc::new(Notify::new());
        let weak = Arc::downgrade(&ticks);
        let started =
            thread::Builder::new().name("serve-ticker".to_owned()).spawn(move || tick(&weak));
        Self::new(started.is_ok().then_some(ticks))
    }

    fn new(ticks: Option<Arc<Notify>>) -> Self {
        Self { ticks, waiters: Semaphore::new(MOST_WAITERS) }
    }

    /// Waits for at most this long. With ticks, the time is rounded down, and the first one may
    /// come at once.
    pub(super) async fn pause(&self, longest: Duration) {
        if let Some(ticks) = &self.ticks
            && longest >= TICK
            && let Ok(_permit) = self.waiters.try_acquire()
        {
            for _ in 0..longest.as_millis() / TICK.as_millis() {
                ticks.notified().await;
            }
        } else {
            tokio::time::sleep(longest).await;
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
    use std::task::{Context, Waker};

    #[tokio::test(flavor = "multi_thread")]
    async fn the_thread_keeps_ticking() {
        let ticks = Ticker::start().ticks.unwrap();
        for _ in 0..2 {
            tokio::time::timeout(Duration::from_mins(2), ticks.notified()).await.unwrap();
        }
    }

    #[tokio::test(start_paused = true)]
    async fn ticks_end_a_limited_number_of_pauses_and_timers_the_others() {
        let ticks = Arc::new(Notify::new());
        let ticker = Ticker::new(Some(ticks.clone()));
        let lengths = [TICK / 2].into_iter().chain([TICK * 5 / 2; MOST_WAITERS + 1]);
        let mut pauses: Vec<_> = lengths.map(|length| Box::pin(ticker.pause(length))).collect();
        for expected in [MOST_WAITERS + 2, MOST_WAITERS + 2, 2] {
            pauses.retain_mut(|pause| {
                pause.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_pending()
            });
            assert_eq!(pauses.len(), expected);
            ticks.notify_waiters();
        }
        for pause in pauses {
            tokio::time::timeout(3 * TICK, pause).await.unwrap();
        }
        assert_eq!(ticker.waiters.available_permits(), MOST_WAITERS);
    }

    #[tokio::test(start_paused = true)]
    async fn a_paused_clock_still_decides() {
        let began = tokio::time::Instant::now();
        Ticker::start().pause(3 * TICK).await;
        assert_eq!(began.elapsed(), 3 * TICK);
    }
}
