//! Metrics of the provider-bundle service, in addition to the counted HTTP responses.

use counterpart_store::Database;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::registry::Registry;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

/// Clones share their values.
#[derive(Debug, Clone)]
pub(crate) struct ServiceMetrics {
    checks: Histogram,
    lag: Gauge<f64, AtomicU64>,
    pending: Gauge,
    dead: Gauge,
    unsealed: Gauge,
    round_trips: Counter,
    background_round_trips: Counter,
}

impl ServiceMetrics {
    pub(crate) fn new() -> Self {
        // From 4 µs, the time of a check in memory, to 4 s.
        let checks = Histogram::new(exponential_buckets(4e-6, 4.0, 11));
        Self {
            checks,
            lag: Gauge::default(),
            pending: Gauge::default(),
            dead: Gauge::default(),
            unsealed: Gauge::default(),
            round_trips: Counter::default(),
            background_round_trips: Counter::default(),
        }
    }

    pub(crate) fn register(&self, registry: &mut Registry) {
        let help = "Duration of authorization checks; checking the rows of a list counts as one";
        registry.register("counterpart_authz_check_duration_seconds", help, self.checks.clone());
        let help = "Age of the oldest event in the outbox that is not delivered; NaN if the \
                    database does not respond";
        registry.register("counterpart_outbox_lag_seconds", help, self.lag.clone());
        registry.register(
            "counterpart_outbox_pending",
            "Events waiting for delivery",
            self.pending.clone(),
        );
        registry.register(
            "counterpart_outbox_dead",
            "Events given up after too many failures",
            self.dead.clone(),
        );
        let help = "Rows of the audit log that are stored, but not yet part of its hash chain";
        registry.register("counterpart_audit_unsealed_rows", help, self.unsealed.clone());
        registry.register(
            "counterpart_database_round_trips",
            "Round trips to PostgreSQL",
            self.round_trips.clone(),
        );
        let help = "The part of the round trips to PostgreSQL that is for the outbox, \
                    relationships, the hash chain and probes";
        registry.register(
            "counterpart_database_background_round_trips",
            help,
            self.background_round_trips.clone(),
        );
    }

    pub(crate) fn observe_check(&self, duration: Duration) {
        self.checks.observe(duration.as_secs_f64());
    }

    pub(crate) fn set_round_trips(&self, store: &Database) {
        self.round_trips.inner().fetch_max(store.round_trips(), Ordering::Relaxed);
        self.background_round_trips
            .inner()
            .fetch_max(store.background_round_trips(), Ordering::Relaxed);
    }

    pub(crate) fn set_unsealed_rows(&self, rows: u64) {
        self.unsealed.set(i64::try_from(rows).unwrap_or(i64::MAX));
    }

    /// Takes the state of the outbox, or `None` if it could not be read.
    pub(crate) fn set_outbox_lag(&self, lag: Option<counterpart_store::Lag>) {
        let count = |count: u64| i64::try_from(count).unwrap_or(i64::MAX);
        self.lag.set(lag.map_or(f64::NAN, |lag| lag.oldest.as_secs_f64()));
        if let Some(lag) = lag {
            self.pending.set(count(lag.pending));
            self.dead.set(count(lag.dead));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use counterpart_process::Metrics;

    #[test]
    fn metrics_have_the_documented_names() {
        let own = ServiceMetrics::new();
        let metrics = Metrics::new(|registry| own.register(registry));
        own.observe_check(Duration::from_micros(10));
        own.set_outbox_lag(Some(counterpart_store::Lag {
            pending: 2,
            dead: 1,
            oldest: Duration::from_millis(1500),
        }));
        let text = metrics.render();
        for line in [
            "counterpart_authz_check_duration_seconds_count 1",
            r#"counterpart_authz_check_duration_seconds_bucket{le="0.000016"} 1"#,
            "counterpart_outbox_lag_seconds 1.5",
            "counterpart_outbox_pending 2",
            "counterpart_outbox_dead 1",
        ] {
            assert!(text.lines().any(|own| own == line), "{line}\n{text}");
        }
    }
}
