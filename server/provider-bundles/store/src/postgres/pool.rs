//! A pool of connections.
//!
//! The pools of sqlx check a connection when it is returned, which is a second round trip for each
//! read, and one without a timeout. This one drops its connections after an error instead.
//!
//! Closing a connection does not end a commit that waits for a standby. So a connection whose
//! statement was given up keeps its place until the statement has ended; otherwise each request
//! would leave one more session on the server.

use super::PostgresOptions;
use super::connection::Connection;
use crate::error::StoreError;
use parking_lot::{Mutex, MutexGuard};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};
use tokio::sync::{Mutex as AsyncMutex, OwnedSemaphorePermit, Semaphore};
use uuid::Uuid;

/// Firewalls forget idle connections without telling either side.
const MAX_IDLE_TIME: Duration = Duration::from_mins(1);

/// How often the database is asked about a statement that does not end.
const OBSERVATION_INTERVAL: Duration = Duration::from_secs(2);

/// What a round trip is counted for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    Request,
    Background,
}

/// Connections are opened on demand.
pub(super) struct Pool {
    pub(super) options: PostgresOptions,
    permits: Arc<Semaphore>,
    idle: Mutex<Vec<IdleConnection>>,
    /// The connection that holds the server's lock, which does not count towards `max_connections`.
    /// Without that lock, a task may open a temporary connection instead. It holds this mutex
    /// meanwhile, so that the limit is exceeded by at most one.
    pub(super) outside: AsyncMutex<Weak<AsyncMutex<Connection>>>,
    lost_leases: Mutex<Vec<Uuid>>,
    pub(super) round_trips: AtomicU64,
    pub(super) background_round_trips: AtomicU64,
}

struct IdleConnection {
    connection: Connection,
    since: Instant,
}

impl Pool {
    pub(super) fn new(options: PostgresOptions) -> Self {
        Self {
            permits: Arc::new(Semaphore::new(options.max_connections as usize)),
            options,
            idle: Mutex::default(),
            outside: AsyncMutex::new(Weak::new()),
            lost_leases: Mutex::default(),
            round_trips: AtomicU64::new(0),
            background_round_trips: AtomicU64::new(0),
        }
    }

    /// Waits for the right to use a connection.
    pub(super) async fn permit(&self) -> Result<OwnedSemaphorePermit, StoreError> {
        let unavailable = |reason: &str| StoreError::Unavailable(reason.to_owned());
        let waited =
            tokio::time::timeout(self.options.timeout, self.permits.clone().acquire_owned()).await;
        let permit = waited.map_err(|_| unavailable("timed out while waiting for a connection"))?;
        permit.map_err(|_| unavailable("it was closed"))
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.permits.available_permits() == 0
    }

    /// Waits for the end of a running statement, sends `reset`, and puts the connection back. The
    /// caller holds its permit.
    ///
    /// A dead host never responds. So the connection is closed once the database shows no session
    /// that could be this one.
    pub(super) async fn recover(&self, mut connection: Connection, reset: &'static str) {
        let mut resetting = Box::pin(async {
            // The first attempt may receive the error of the running statement.
            let is_reset = sqlx::raw_sql(reset).execute(&mut connection.raw).await.is_ok()
                || sqlx::raw_sql(reset).execute(&mut connection.raw).await.is_ok();
            if is_reset {
                self.put_back(connection);
            }
        });
        let mut patience = self.options.timeout;
        while tokio::time::timeout(patience, &mut resetting).await.is_err() {
            if self.permits.is_closed()
                || self.observe().await.is_ok_and(|server| !server.has_stuck_sessions)
            {
                return;
            }
            patience = patience.min(OBSERVATION_INTERVAL);
        }
    }

    /// The leases in `server_leases` that this process may still have, and no longer renews.
    pub(super) fn lost_leases(&self) -> MutexGuard<'_, Vec<Uuid>> {
        self.lost_leases.lock()
    }

    /// The connection that was used last.
    pub(super) fn take_idle(&self) -> Option<Connection> {
        let mut idle = self.idle.lock();
        idle.retain(|idle| idle.since.elapsed() < MAX_IDLE_TIME);
        idle.pop().map(|idle| idle.connection)
    }

    pub(super) fn put_back(&self, connection: Connection) {
        self.idle.lock().push(IdleConnection { connection, since: Instant::now() });
    }

    /// What has broken one connection has probably broken all, and each would fail a request.
    pub(super) fn drop_idle(&self) {
        self.idle.lock().clear();
    }

    pub(super) fn count(&self, purpose: Purpose, round_trips: u64) {
        self.round_trips.fetch_add(round_trips, Ordering::Relaxed);
        if purpose == Purpose::Background {
            self.background_round_trips.fetch_add(round_trips, Ordering::Relaxed);
        }
    }

    /// Waits up to the timeout for running operations, and closes all connections.
    pub(super) async fn close(&self) {
        let closing = async {
            let all = self.permits.acquire_many(self.options.max_connections).await;
            self.permits.close();
            let idle = std::mem::take(&mut *self.idle.lock());
            for IdleConnection { connection, since: _ } in idle {
                connection.close().await;
            }
            drop(all);
        };
        if tokio::time::timeout(self.options.timeout, closing).await.is_err() {
            self.permits.close();
        }
    }
}
