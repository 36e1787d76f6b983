//! Measures for how long a counter has not moved.

use std::time::Duration;
use tokio::time::Instant;

/// The time counts from the first look that saw the present value, so it is never too long.
#[derive(Default)]
pub(super) struct Standstill {
    value: usize,
    since: Option<Instant>,
}

impl Standstill {
    pub(super) fn observe(&mut self, value: usize, now: Instant) -> Duration {
        if value != self.value {
            *self = Self { value, since: None };
        }
        now - *self.since.get_or_insert(now)
    }
}
