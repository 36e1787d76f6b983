//! Repeats calls with increasing pauses.

use std::time::Duration;
use tokio::time::{Instant, sleep};

/// When a call is repeated.
///
/// Access to a new bundle is granted by a background task of the service, so the first reads may be
/// denied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetryPolicy {
    /// The pause before the first repetition. It doubles each time.
    pub first_pause: Duration,
    pub max_pause: Duration,
    /// Total time after which the portal gives up.
    pub timeout: Duration,
}

impl Default for RetryPolicy {
    fn default() -> Self {
        Self {
            first_pause: Duration::from_millis(50),
            max_pause: Duration::from_secs(1),
            timeout: Duration::from_secs(15),
        }
    }
}

impl RetryPolicy {
    pub(crate) fn begin(self) -> Wait {
        Wait { policy: self, since: Instant::now(), pause: self.first_pause }
    }
}

pub(crate) struct Wait {
    policy: RetryPolicy,
    since: Instant,
    pause: Duration,
}

impl Wait {
    /// Waits for the next repetition. Returns `false` if the time is up.
    pub(crate) async fn pause(&mut self) -> bool {
        let left = self.policy.timeout.saturating_sub(self.since.elapsed());
        if left.is_zero() {
            return false;
        }
        sleep(self.pause.min(left)).await;
        self.pause = (self.pause * 2).min(self.policy.max_pause);
        true
    }
}
