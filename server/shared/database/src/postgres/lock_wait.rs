//! How a migration waits for tables that another session uses, as `pg_dump` does for its whole run.
//!
//! While a statement waits for a lock, all later statements on that table wait behind it, including
//! those of running servers. So a migration soon gives up, tells the operator who is in its way,
//! and begins again after a pause.

use std::io::Write;
use std::time::Duration;

use sqlx::postgres::PgConnection;
use sqlx::{AssertSqlSafe, Row};

/// Longer than the default `deadlock_timeout` of one second, after which autovacuum gives way.
const LOCK_TIMEOUT: &str = "2s";
const FIRST_PAUSE: Duration = Duration::from_secs(1);
const LONGEST_PAUSE: Duration = Duration::from_secs(8);
/// The codes of PostgreSQL for a lock timeout and for a deadlock.
const BLOCKED: [&str; 2] = ["55P03", "40P01"];

/// The pauses between the attempts of one migration.
pub(super) struct LockWait {
    schema: &'static str,
    pause: Duration,
}

impl LockWait {
    pub(super) fn new(schema: &'static str) -> Self {
        Self { schema, pause: FIRST_PAUSE }
    }

    /// Limits each wait for a lock, until the end of the transaction.
    pub(super) async fn limit(connection: &mut PgConnection) -> Result<(), sqlx::Error> {
        let statement = format!("SET LOCAL lock_timeout = '{LOCK_TIMEOUT}'");
        sqlx::raw_sql(AssertSqlSafe(statement)).execute(connection).await.map(drop)
    }

    /// Whether another attempt can succeed, once other sessions have released their locks.
    pub(super) fn is_blocked(error: &sqlx::Error) -> bool {
        let code = error.as_database_error().and_then(sqlx::error::DatabaseError::code);
        code.is_some_and(|code| BLOCKED.contains(&&*code))
    }

    /// The connection must not be in a transaction.
    pub(super) async fn report_and_pause(&mut self, connection: &mut PgConnection) {
        // The migration can go on without the names.
        let sessions = self.blocking_sessions(connection).await.unwrap_or_default();
        let blockers =
            if sessions.is_empty() { "another session".to_owned() } else { sessions.join(", ") };
        warn(&format!(
            "the update of the schema `{}` waits for tables that are in use by {blockers}; it \
             goes on by itself when they are free",
            self.schema
        ));

        tokio::time::sleep(self.pause).await;
        self.pause = LONGEST_PAUSE.min(self.pause * 2);
    }

    /// The sessions that have locks on the schema's tables, in a transaction that began before the
    /// wait. PostgreSQL may hide that time for the sessions of other users, so those always count.
    async fn blocking_sessions(
        &self,
        connection: &mut PgConnection,
    ) -> Result<Vec<String>, sqlx::Error> {
        let schema = self.schema;
        let sql = format!(
            "SELECT format('process %s (user %s, application %s)', pid, usename, \
                 coalesce(nullif(application_name, ''), 'unknown')) \
             FROM pg_stat_activity \
             WHERE datname = current_database() AND pid <> pg_backend_pid() \
             AND coalesce(xact_start, '-infinity') <= now() - interval '{LOCK_TIMEOUT}' \
             AND pid IN (SELECT pid FROM pg_locks JOIN pg_class ON pg_class.oid = relation \
                 WHERE granted AND relnamespace = to_regnamespace('{schema}')) \
             ORDER BY xact_start NULLS FIRST, pid"
        );
        let rows = sqlx::raw_sql(AssertSqlSafe(sql)).fetch_all(connection).await?;
        rows.iter().map(|row| row.try_get(0)).collect()
    }
}

/// A server has a log, and a command only has its standard error.
fn warn(text: &str) {
    if tracing::enabled!(tracing::Level::WARN) {
        tracing::warn!("{text}");
    } else {
        // A closed terminal is no reason to fail.
        let _ = writeln!(std::io::stderr(), "warning: {text}");
    }
}
