//! Reports the state of the database and of SpiceDB to the pages `/readyz` and `/metrics`.

use crate::checker::AnyChecker;
use crate::metrics::ServiceMetrics;
use crate::server_lock::LockStatus;
use counterpart_process::Probe;
use counterpart_store::{Database, Outbox};
use std::time::Duration;
use tokio::time::timeout;

/// Maximum time to wait for an engine. Monitoring systems usually give up after a few seconds.
const TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Debug)]
pub(crate) struct EngineProbe {
    pub(crate) store: Database,
    pub(crate) checker: AnyChecker,
    pub(crate) lock: LockStatus,
    pub(crate) metrics: ServiceMetrics,
}

impl EngineProbe {
    async fn check_database(&self) -> Result<(), &'static str> {
        let sqlite = match &self.store {
            Database::Sqlite(sqlite) => sqlite,
            Database::Postgres(postgres) => {
                return postgres
                    .check_ready(TIMEOUT)
                    .await
                    .map_err(|failure| not_ready(failure.reason, &failure.error));
            }
        };
        let read = timeout(TIMEOUT, self.store.probe())
            .await
            .map_err(|_| "the database does not respond")?;
        read.map_err(|error| not_ready("the database cannot be read", &error))?;
        // Even reads need the write lock, for their audit row.
        let begun = timeout(TIMEOUT, sqlite.probe_write())
            .await
            .map_err(|_| "the database is locked by a long write")?;
        begun.map_err(|error| not_ready("the database cannot be written", &error))
    }
}

impl Probe for EngineProbe {
    async fn check_ready(&self) -> Result<(), &'static str> {
        self.check_database().await?;
        self.lock.require()?;
        if let AnyChecker::SpiceDb(spicedb) = &self.checker {
            let probed = timeout(TIMEOUT, spicedb.probe()).await;
            let probed = probed
                .map_err(|_| "SpiceDB does not respond, or relationships are being copied to it")?;
            probed.map_err(|error| {
                let reason = if error.is_behind() {
                    counterpart_spicedb::Error::BEHIND
                } else {
                    "SpiceDB cannot be used"
                };
                not_ready(reason, &error)
            })?;
        }
        Ok(())
    }

    async fn update_metrics(&self) {
        let (lag, unsealed) = tokio::join!(
            timeout(TIMEOUT, self.store.lag()),
            timeout(TIMEOUT, self.store.unsealed_rows())
        );
        self.metrics.set_outbox_lag(lag.ok().and_then(Result::ok));
        if let Ok(Ok(rows)) = unsealed {
            self.metrics.set_unsealed_rows(rows);
        }
        self.metrics.set_round_trips(&self.store);
    }
}

fn not_ready(reason: &'static str, error: &dyn std::fmt::Display) -> &'static str {
    tracing::error!(%error, "not ready: {reason}");
    reason
}
