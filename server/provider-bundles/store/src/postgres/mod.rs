//! Everything that is specific to PostgreSQL, which any number of processes use at the same time.

pub(crate) mod audit;
mod classify;
mod connection;
mod health;
mod options;
mod outbox;
mod pool;
mod server_lock;
mod session;
mod warnings;

pub use self::health::NotReady;
pub use self::options::PostgresOptions;
pub(crate) use self::pool::Purpose;
pub use self::server_lock::{ServerLock, ServerRole};
pub(crate) use self::session::PooledSession;

use self::pool::Pool;
use crate::error::StoreError;
use crate::queries::columns::corrupt;
use crate::queries::{Clock, Columns, Session};
use counterpart_database::OpenError;
use counterpart_database::postgres::{Address, Schema, explain};
use sqlx::Connection;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use uuid::Uuid;

const SCHEMA_NAME: &str = "counterpart_bundles";
const MIGRATIONS: &[&str] = &[
    include_str!("migrations/0001.sql"),
    include_str!("migrations/0002.sql"),
    include_str!("migrations/0003.sql"),
];
const SCHEMA: Schema = Schema::new(SCHEMA_NAME, MIGRATIONS);

/// A database on a PostgreSQL server. Clones share their connections and their leases.
///
/// An operation fails within the [timeouts](PostgresOptions::timeout) if the server is gone or
/// silent. Later ones connect again.
#[derive(Clone)]
pub struct Postgres {
    pool: Arc<Pool>,
    /// Identifies this process in the leases of the outbox.
    consumer: Uuid,
    #[cfg(feature = "failpoints")]
    pub(crate) failpoint: Arc<crate::failpoint::Failpoint>,
}

/// What to do about missing migrations.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OldSchema {
    Migrate,
    Refuse,
}

impl Postgres {
    /// Opens a database, and creates or updates its schema `counterpart_bundles`. Processes may do
    /// so at the same time.
    pub async fn open(options: impl Into<PostgresOptions>) -> Result<Self, OpenError> {
        Box::pin(Self::open_with(options.into(), OldSchema::Migrate)).await
    }

    /// Opens a database without migrating it. One of an earlier release can only be read.
    pub async fn open_existing(options: impl Into<PostgresOptions>) -> Result<Self, OpenError> {
        Box::pin(Self::open_with(options.into(), OldSchema::Refuse)).await
    }

    pub fn address(&self) -> &Address {
        &self.pool.options.address
    }

    /// The keys for cursors that all replicas share. The first caller's `proposed` text is stored.
    pub async fn cursor_keys(&self, proposed: &str) -> Result<String, StoreError> {
        let mut session = self.session(Purpose::Background).await?;
        session
            .execute(
                "INSERT INTO cursor_keys VALUES (1, $1) ON CONFLICT DO NOTHING",
                &[proposed.into()],
            )
            .await?;
        let row = session.row("SELECT keys FROM cursor_keys WHERE id = 1", &[]).await?;
        Ok(row.ok_or_else(|| corrupt("cursor keys"))?.text(0)?.to_owned())
    }

    /// Number of round trips to the server so far, without those for connecting and for a
    /// [`ServerLock`].
    pub fn round_trips(&self) -> u64 {
        self.pool.round_trips.load(Ordering::Relaxed)
    }

    /// The part of [`round_trips`](Self::round_trips) that no request waits for: sealing, the
    /// outbox, writes of relationships, and probes.
    pub fn background_round_trips(&self) -> u64 {
        self.pool.background_round_trips.load(Ordering::Relaxed)
    }

    /// Waits for running operations, and closes all connections.
    pub async fn close(&self) {
        self.pool.close().await;
    }

    async fn open_with(options: PostgresOptions, old_schema: OldSchema) -> Result<Self, OpenError> {
        let address = &options.address;
        let refused = |reason: String| OpenError::Server { address: address.to_string(), reason };
        let mut connection = address.connect().await?;
        for warning in address.warnings() {
            tracing::warn!("{warning}");
        }
        let is_utf8 =
            sqlx::raw_sql("SELECT WHERE getdatabaseencoding() = 'UTF8'").fetch_all(&mut connection);
        let is_utf8 = tokio::time::timeout(options.timeout, is_utf8).await;
        let is_utf8 = is_utf8.map_err(|_| refused("it does not respond".to_owned()))?;
        if is_utf8.map_err(|error| refused(explain(&error)))?.is_empty() {
            return Err(refused(
                "it cannot store all names; create a database with `ENCODING 'UTF8'`".to_owned(),
            ));
        }
        if old_schema == OldSchema::Migrate {
            SCHEMA.migrate(address, &mut connection).await?;
        } else if SCHEMA.version(address, &mut connection).await? == 0 {
            return Err(refused(
                "its tables are missing; run `migrate`, or start the server".to_owned(),
            ));
        }
        // The work is done, whether or not the server gets the farewell.
        let _ = connection.close().await;
        Ok(Self {
            pool: Arc::new(Pool::new(options)),
            consumer: Uuid::now_v7(),
            #[cfg(feature = "failpoints")]
            failpoint: Arc::default(),
        })
    }

    pub(crate) fn clock(&self) -> &Clock {
        &self.pool.options.clock
    }

    pub(crate) async fn session(&self, purpose: Purpose) -> Result<PooledSession, StoreError> {
        PooledSession::take(&self.pool, purpose).await
    }

    pub(crate) async fn transaction(&self, purpose: Purpose) -> Result<PooledSession, StoreError> {
        let mut session = self.session(purpose).await?;
        session.begin().await?;
        Ok(session)
    }
}

impl fmt::Debug for Postgres {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Postgres({})", self.address())
    }
}

fn no_response(timeout: Duration) -> StoreError {
    StoreError::Unavailable(format!("no response within {timeout:?}"))
}

/// A duration in the range of the server's timeouts, for which 0 would mean none.
fn setting_millis(duration: Duration) -> i32 {
    i32::try_from(duration.as_millis()).unwrap_or(i32::MAX).max(1)
}
