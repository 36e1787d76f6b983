//! Measures for how long a counter has not moved.

use std::time::Duration;
use tokio::time::Instant;

/// The time counts from the first check that saw the present value, so a stall is never
/// overestimated.
#[derive(Default)]
pub(super) struct StallTimer {
    value: usize,
    since: Option<Instant>,
}

impl StallTimer {
    /// Returns for how long the counter has had this value.
    pub(super) fn observe(&mut self, value: usize, now: Instant) -> Duration {
        if value != self.value {
            *self = Self { value, since: None };
        }
        now - *self.since.get_or_insert(now)
    }
}
