//! Keeps a server that must be the only one apart from all others, without an open transaction, for
//! which PgBouncer's `PAUSE` would wait.
//!
//! On a direct connection the lock is an advisory lock of the session, which ends at once with a
//! killed process. A pooler shares its sessions, so there the lock is a row of `server_leases`,
//! which ends if it is not renewed. Each kind respects the other. Earlier releases know only the
//! advisory lock, so a lease also ends when one of them has taken that.

use super::connection::{Connection, Route};
use super::pool::{Pool, Purpose};
use super::{Postgres, SCHEMA_NAME};
use crate::error::StoreError;
use crate::queries::Session;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, oneshot};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use uuid::Uuid;

/// Maximum time between two renewals.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(1);

/// A pooler hides a failover or a restore from its clients. A server must notice both, since its
/// graph may be ahead.
const INCARNATION: &str =
    "concat(extract(epoch FROM pg_postmaster_start_time()), ' ', 'server_leases'::regclass::oid)";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServerRole {
    /// Excludes all other servers.
    Only,
    /// Excludes only a server with the role [`Only`](Self::Only).
    Replica,
}

/// The right to serve a database. It ends when it is dropped, or when the process is silent for the
/// time of a [lease](super::PostgresOptions::lease). Without a pooler it also ends with the
/// process.
#[derive(Debug)]
pub struct ServerLock {
    /// `None` for a file, whose lock cannot be lost.
    keeper: Option<Keeper>,
}

/// The task that renews the lock.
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

    /// Waits until a renewal of the lock has failed.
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
        // The lock of a task that has panicked expires.
        let _ = task.await;
    }
}

impl ServerRole {
    /// The call that tries the advisory lock. On a pooler's session it must end with the
    /// transaction.
    fn try_lock_call(self, route: Route) -> String {
        let scope = if route == Route::Pooler { "_xact" } else { "" };
        let mode = if self == Self::Replica { "_shared" } else { "" };
        format!("pg_try_advisory{scope}_lock{mode}(hashtext('{SCHEMA_NAME} server'))")
    }

    /// Excludes all servers until a transaction ends. Returns `false` if one is running.
    pub(crate) async fn exclude_all(transaction: &mut impl Session) -> Result<bool, StoreError> {
        const LOCK: &str = "SELECT WHERE pg_try_advisory_xact_lock(hashtext($1 || ' server'))";
        const LEASE: &str =
            "SELECT FROM server_leases WHERE renewed_at + duration > clock_timestamp()";
        // The first look spares a running server a failed renewal. The second finds one that has
        // just started.
        Ok(transaction.row(LEASE, &[]).await?.is_none()
            && transaction.row(LOCK, &[SCHEMA_NAME.into()]).await?.is_some()
            && transaction.row(LEASE, &[]).await?.is_none())
    }
}

impl Postgres {
    /// Takes the lock on a connection of its own. Returns `None` if another server excludes this
    /// one.
    pub async fn try_lock(&self, role: ServerRole) -> Result<Option<ServerLock>, StoreError> {
        let options = &self.pool.options;
        let mut outside = self.pool.outside.lock().await;
        let mut connection = Connection::open(options).await?;
        let claim =
            Claim { id: Uuid::now_v7(), role, route: connection.route, pool: self.pool.clone() };
        let lost = self.pool.lost_leases().clone();
        let take = in_turn(&connection, &claim.take_statements(&lost));
        let taken =
            connection.run_script(&take, options.timeout).await.inspect_err(|_| claim.give_up())?;
        self.pool.lost_leases().retain(|id| !lost.contains(id));
        if taken.is_empty() {
            connection.close().await;
            return Ok(None);
        }
        let renewal = claim.renewal(&connection);
        let connection = Arc::new(Mutex::new(connection));
        *outside = Arc::downgrade(&connection);
        let (release, released) = oneshot::channel();
        let task = tokio::spawn(claim.keep(connection, renewal, released));
        Ok(Some(ServerLock { keeper: Some(Keeper { release, task }) }))
    }

    /// Whether a server behind a pooler has stopped renewing its lock, which will then end by
    /// itself.
    pub async fn has_expiring_lock(&self) -> Result<bool, StoreError> {
        const SQL: &str =
            "SELECT FROM server_leases WHERE renewed_at < now() - interval '2 seconds'";
        Ok(self.session(Purpose::Background).await?.row(SQL, &[]).await?.is_some())
    }
}

/// One attempt to hold the lock. Its scripts return a row if the lock is held.
struct Claim {
    id: Uuid,
    role: ServerRole,
    route: Route,
    pool: Arc<Pool>,
}

impl Claim {
    fn take_statements(&self, lost: &[Uuid]) -> String {
        let id = self.id;
        let is_exclusive = self.role == ServerRole::Only;
        let millis = super::setting_millis(self.pool.options.lease);
        let lost = lost.iter().map(Uuid::to_string).collect::<Vec<_>>().join(",");
        let clear = format!(
            "DELETE FROM server_leases WHERE renewed_at + duration < clock_timestamp() \
             OR incarnation <> {INCARNATION} OR id = ANY ('{{{lost}}}')"
        );
        let is_free = format!(
            "CASE WHEN EXISTS (SELECT FROM server_leases WHERE is_exclusive OR {is_exclusive}) \
             THEN false ELSE {} END",
            self.role.try_lock_call(self.route)
        );
        match self.route {
            // PostgreSQL 13 lacks the setting, and frees the lock of a silent process only when TCP
            // gives up.
            Route::Direct => format!(
                "{clear}; SELECT FROM pg_settings WHERE CASE WHEN name = 'idle_session_timeout' \
                 THEN set_config(name, '{millis}', false) IS NULL END; SELECT WHERE {is_free}"
            ),
            Route::Pooler => format!(
                "{clear}; INSERT INTO server_leases SELECT '{id}', {is_exclusive}, {INCARNATION}, \
                 clock_timestamp(), interval '{millis} milliseconds' WHERE {is_free} RETURNING id"
            ),
        }
    }

    fn renewal(&self, connection: &Connection) -> String {
        if self.route == Route::Direct {
            // The lock has to move to the host that takes the writes.
            return "SELECT WHERE NOT current_setting('transaction_read_only')::boolean".to_owned();
        }
        let update = format!(
            "UPDATE server_leases SET renewed_at = clock_timestamp() \
             WHERE id = '{}' AND incarnation = {INCARNATION} AND {} RETURNING id",
            self.id,
            self.role.try_lock_call(self.route)
        );
        in_turn(connection, &update)
    }

    /// Renews the lock until it is released. A silence is noticed before the server gives the lock
    /// to another process.
    async fn keep(
        self,
        connection: Arc<Mutex<Connection>>,
        renewal: String,
        mut released: oneshot::Receiver<()>,
    ) {
        let lease = self.pool.options.lease;
        let interval = RENEWAL_INTERVAL.min(lease / 4);
        let patience = lease / 2;
        while timeout(interval, &mut released).await.is_err() {
            let renewed = timeout(patience, async {
                connection.lock().await.run_script(&renewal, lease).await
            })
            .await;
            let reason = match renewed.unwrap_or_else(|_| Err(super::no_response(patience))) {
                Ok(rows) if !rows.is_empty() => continue,
                Ok(_) => "another server has it, or the database was restarted, replaced or made \
                          read-only"
                    .to_owned(),
                Err(error) => error.to_string(),
            };
            tracing::warn!(%reason, "the lock of this server cannot be renewed");
            self.give_up();
            return;
        }
        let mut connection = connection.lock().await;
        let release = match self.route {
            Route::Direct => "SELECT pg_advisory_unlock_all()".to_owned(),
            Route::Pooler => {
                in_turn(&connection, &format!("DELETE FROM server_leases WHERE id = '{}'", self.id))
            }
        };
        // If this fails, the lock ends with its connection, or expires.
        let _ = connection.run_script(&release, patience).await;
    }

    /// Lets the next attempt of this process remove the lease, instead of waiting until it expires.
    fn give_up(&self) {
        if self.route == Route::Pooler {
            self.pool.lost_leases().push(self.id);
        }
    }
}

/// A transaction that takes turns with those of other servers. It is one message, so it never waits
/// for this process, and it does not wait for a standby either.
fn in_turn(connection: &Connection, statements: &str) -> String {
    format!(
        "{}; SET LOCAL synchronous_commit = off; SELECT WHERE \
         pg_advisory_xact_lock(hashtext('{SCHEMA_NAME} leases')) IS NULL; {statements}; COMMIT",
        connection.begin.as_str()
    )
}
