//! Slows down and reports writes that keep failing the same precondition.
//!
//! Every precondition states what a fully consistent read just returned. If another replica wins
//! the race, the next read sees its write, and the precondition changes. If it never changes,
//! SpiceDB's reads and writes see different data. That happens after `pg_restore` into a new
//! cluster, because reads depend on PostgreSQL's transaction counter, which a dump doesn't include.

use std::time::Duration;

use spicedb::types::authzed::api::v1 as api;

/// The number of failures after which a race is no longer a plausible cause.
const LIMIT: u32 = 8;

pub(crate) const NEEDS_REPAIR: &str = "SpiceDB keeps rejecting writes based on its own latest \
                                       data; if its PostgreSQL database was restored from a dump, \
                                       run `spicedb datastore repair transaction-ids`";

/// Counts consecutive failures of one precondition.
#[derive(Clone, Default)]
pub(crate) struct Backoff {
    conditions: Vec<api::Condition>,
    failures: u32,
}

impl Backoff {
    pub(crate) fn record_failure(&mut self, conditions: Vec<api::Condition>) {
        if conditions != self.conditions {
            *self = Self { conditions, failures: 0 };
        }
        self.failures = self.failures.saturating_add(1);
        if self.failures == LIMIT {
            tracing::error!("{NEEDS_REPAIR}");
        }
    }

    /// Returns no delay for a single lost race, and about a second once the write is stuck.
    pub(crate) fn delay(&self) -> Duration {
        Duration::from_millis(if self.failures > 1 { 4 << self.failures.min(LIMIT) } else { 0 })
    }

    pub(crate) fn is_stuck(&self) -> bool {
        self.failures >= LIMIT
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::copy::marker::Marker;

    #[test]
    fn only_failures_on_an_unchanged_marker_add_up() {
        let mut backoff = Backoff::default();
        let marker = Marker::default().next();
        for _ in 0..100 {
            backoff.record_failure(marker.replace(&marker.next(), Vec::new()).conditions);
        }
        assert_eq!((backoff.is_stuck(), backoff.delay().as_millis()), (true, 1024));

        backoff.record_failure(marker.next().replace(&marker, Vec::new()).conditions);
        assert_eq!((backoff.is_stuck(), backoff.delay()), (false, Duration::ZERO));
    }
}
