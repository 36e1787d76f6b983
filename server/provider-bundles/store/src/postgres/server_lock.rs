//! Keeps a server that must be the only one apart from all others.
//!
//! The lock is an advisory lock in a transaction that stays open, which also works behind a pooler. The transaction has
//! no snapshot and no id, so it does not hold back `VACUUM`.

use super::connection::Connection;
use super::{Postgres, SCHEMA_NAME, classify};
use crate::error::StoreError;
use crate::queries::{Columns, Session};
use sqlx::AssertSqlSafe;
use sqlx::postgres::{PgConnection, PgRow};
use std::time::Duration;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

/// Maximum time between two checks of the connection.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServerRole {
    /// Excludes all other servers.
    Only,
    /// Excludes only a server with the role [`Only`](Self::Only).
    Replica,
}

/// The right to serve a database. It ends when it is dropped, when the process ends, or when the process is silent for
/// the time of a [lease](super::PostgresOptions::lease).
#[derive(Debug)]
pub struct ServerLock {
    /// `None` for a file, whose lock cannot be lost.
    keeper: Option<Keeper>,
}

/// The task that owns the connection.
#[derive(Debug)]
struct Keeper {
    /// Dropping it ends the task.
    release: oneshot::Sender<()>,
    task: JoinHandle<()>,
}

impl ServerLock {
    pub(crate) fn of_file() -> Self {
        Self { keeper: None }
    }

    /// Waits until the connection that holds the lock has failed.
    pub async fn lost(&mut self) {
        match &mut self.keeper {
            Some(keeper) => keeper.release.closed().await,
            None => std::future::pending().await,
        }
    }

    /// Ends the lock, and waits until others can take it.
    pub async fn release(self) {
        let Some(Keeper { release, task }) = self.keeper else { return };
        drop(release);
        // A task that has panicked has closed the connection too.
        let _ = task.await;
    }
}

impl ServerRole {
    fn try_lock_statement(self) -> String {
        let function = match self {
            Self::Only => "pg_try_advisory_xact_lock",
            Self::Replica => "pg_try_advisory_xact_lock_shared",
        };
        format!("SELECT WHERE {function}(hashtext('{SCHEMA_NAME} server'))")
    }

    /// Excludes all servers until a transaction ends. Returns `false` if one is running.
    pub(crate) async fn exclude_all(transaction: &mut impl Session) -> Result<bool, StoreError> {
        const SQL: &str = "SELECT pg_try_advisory_xact_lock(hashtext($1 || ' server'))::integer::bigint";
        let row = transaction.row(SQL, &[SCHEMA_NAME.into()]).await?;
        Ok(row.map(|row| row.integer(0)).transpose()? == Some(1))
    }
}

impl Postgres {
    /// Takes the lock on a connection of its own. Returns `None` if another server excludes this one.
    pub async fn try_lock(&self, role: ServerRole) -> Result<Option<ServerLock>, StoreError> {
        let options = &self.pool.options;
        let Connection { mut raw, begin, route: _ } = Connection::open(options).await?;
        let limit = format!("SET LOCAL idle_in_transaction_session_timeout = {}", super::setting_millis(options.lease));
        let take = format!("{}; {limit}; {}", begin.as_str(), role.try_lock_statement());
        if run(&mut raw, take, options.timeout).await?.is_empty() {
            // A pooler can reuse its connection only after the end of the transaction.
            run(&mut raw, "ROLLBACK".to_owned(), options.timeout).await?;
            return Ok(None);
        }
        let (release, released) = oneshot::channel();
        let task = tokio::spawn(keep(raw, options.lease, released));
        Ok(Some(ServerLock { keeper: Some(Keeper { release, task }) }))
    }
}

/// Keeps the transaction from being idle. A silence is noticed before the server gives the lock to another process.
async fn keep(mut connection: PgConnection, lease: Duration, mut released: oneshot::Receiver<()>) {
    let (interval, patience) = (CHECK_INTERVAL.min(lease / 4), lease / 2);
    while tokio::time::timeout(interval, &mut released).await.is_err() {
        if let Err(error) = run(&mut connection, "SELECT".to_owned(), patience).await {
            tracing::warn!(%error, "the connection with the lock of this server was lost");
            return;
        }
    }
    // If this fails, closing the connection releases the lock.
    let _ = run(&mut connection, "ROLLBACK".to_owned(), patience).await;
}

async fn run(connection: &mut PgConnection, sql: String, timeout: Duration) -> Result<Vec<PgRow>, StoreError> {
    let response = tokio::time::timeout(timeout, sqlx::raw_sql(AssertSqlSafe(sql)).fetch_all(connection)).await;
    response.map_err(|_| super::no_response(timeout))?.map_err(|error| classify::store_error(&error))
}
