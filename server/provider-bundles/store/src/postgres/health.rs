//! Finds out whether requests would succeed, and if not, why.

use super::connection::Connection;
use super::pool::{Pool, Purpose};
use super::{Postgres, classify};
use crate::error::StoreError;
use crate::queries::Session;
use sqlx::Row;
use sqlx::postgres::PgRow;
use std::time::Duration;
use tokio::time::timeout;

/// Maximum wait for the connection outside of the pool.
const TURN: Duration = Duration::from_secs(1);

/// Locking a row is a write that waits for the standby, changes nothing, and blocks no other such
/// write.
pub(super) const EMPTY_WRITE: &str = "SELECT FROM migration WHERE version = 1 FOR KEY SHARE";

/// PostgreSQL shows a user what all of its sessions wait for. A commit that waits for a standby or
/// a disk is exempt from `statement_timeout`, and does not notice that its client has left.
const OBSERVE: &str = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; \
     SELECT pg_is_in_recovery(), current_setting('transaction_read_only')::boolean, \
     count(*) FILTER (WHERE wait_event = 'SyncRep') > 0, count(*) > 0 \
     FROM pg_stat_activity WHERE datname = current_database() AND usename = session_user \
     AND (wait_event = 'SyncRep' OR wait_event_type IN ('IO', 'LWLock')) \
     AND coalesce(query_start, '-infinity') < now() - interval '0.25 seconds'";

/// Why a database cannot serve requests.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct NotReady {
    /// The cause, without names or addresses, for a public page.
    pub reason: &'static str,
    /// The details, for the log.
    pub error: StoreError,
}

/// The state of the server, as seen from outside of the pool.
pub(super) struct Observation {
    /// What keeps all commits from succeeding.
    obstacle: Option<&'static str>,
    /// Whether a session of this user is in a wait that no timeout ends.
    pub(super) has_stuck_sessions: bool,
}

impl Postgres {
    /// Checks that a write is committed within `patience`. Finding the reason of a failure can take
    /// as long again.
    pub async fn check_ready(&self, patience: Duration) -> Result<(), NotReady> {
        let write = async {
            self.session(Purpose::Background).await?.rows(EMPTY_WRITE, &[]).await?;
            Ok::<(), StoreError>(())
        };
        let (error, symptom) = match timeout(patience, Box::pin(write)).await {
            Ok(Ok(())) => return Ok(()),
            Ok(Err(error)) => (error, "the database cannot be written"),
            Err(_) => (super::no_response(patience), "the database does not respond"),
        };
        let reason = match timeout(patience, Box::pin(self.pool.observe())).await {
            Ok(Ok(Observation { obstacle: Some(obstacle), .. })) => obstacle,
            Ok(Ok(_)) if self.pool.is_exhausted() => "all connections to the database are in use",
            Ok(Ok(_)) => symptom,
            Ok(Err(_)) => "the database cannot be reached, or none of its hosts accepts writes",
            Err(_) => "the database does not respond",
        };
        Err(NotReady { reason, error })
    }
}

impl Pool {
    pub(super) async fn observe(&self) -> Result<Observation, StoreError> {
        let rows = self.run_outside(OBSERVE).await?;
        let flag = |column: usize| {
            let row = rows.first().ok_or(sqlx::Error::RowNotFound);
            row.and_then(|row| row.try_get::<bool, _>(column))
                .map_err(|error| classify::store_error(&error))
        };
        let obstacles = [
            (flag(0)?, "the database is a hot standby"),
            (flag(1)?, "the database is read-only"),
            (flag(2)?, "the database is waiting for a synchronous standby"),
        ];
        let obstacle =
            obstacles.into_iter().find_map(|(applies, obstacle)| applies.then_some(obstacle));
        Ok(Observation { obstacle, has_stuck_sessions: flag(3)? })
    }

    /// Runs a query on the connection of the server's lock, or on one that takes its place for a
    /// moment.
    async fn run_outside(&self, sql: &str) -> Result<Vec<PgRow>, StoreError> {
        let outside =
            timeout(TURN, self.outside.lock()).await.map_err(|_| super::no_response(TURN))?;
        if let Some(of_lock) = outside.upgrade() {
            return of_lock.lock().await.run_script(sql, self.options.timeout).await;
        }
        let mut connection = Connection::open(&self.options).await?;
        let rows = connection.run_script(sql, self.options.timeout).await?;
        connection.close().await;
        Ok(rows)
    }
}
