//! The lock in PostgreSQL that keeps a server with the embedded checker alone. Replicas on SpiceDB
//! share it.
//!
//! An outage releases the lock, and another server may take it. So a server stops serving when it
//! loses the lock, and continues when it has it again.

use counterpart_process::Failure;
use counterpart_store::{Database, ServerLock, ServerRole, StoreError};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};

/// How long a starting server waits for PostgreSQL to notice that its predecessor is dead.
const PATIENCE: Duration = Duration::from_secs(3);
const PAUSE: Duration = Duration::from_millis(250);

const TAKEN: &str = "the database is in use by another server; several servers can only run \
                     together if all of them use SpiceDB (COUNTERPART_SPICEDB_URL)";

/// Keeps the lock until it is released or dropped.
#[derive(Debug)]
pub(crate) struct KeptLock {
    status: LockStatus,
    stop: oneshot::Sender<()>,
    keeper: JoinHandle<()>,
}

/// Counts each loss and each return of the lock, so it is even while the server has the lock.
/// Clones share it.
#[derive(Debug, Clone, Default)]
pub(crate) struct LockStatus(Arc<AtomicU64>);

impl LockStatus {
    /// Returns how often the lock was lost before, or fails if it is lost now.
    pub(crate) fn require(&self) -> Result<u64, &'static str> {
        let changes = self.0.load(Ordering::Relaxed);
        if changes.is_multiple_of(2) {
            Ok(changes / 2)
        } else {
            Err("this server has lost its lock on the database")
        }
    }

    fn toggle(&self) {
        self.0.fetch_add(1, Ordering::Relaxed);
    }
}

impl KeptLock {
    pub(crate) async fn take(store: Database, role: ServerRole) -> Result<Self, Failure> {
        let since = Instant::now();
        let lock = loop {
            match store.try_lock(role).await? {
                Some(lock) => break lock,
                None if since.elapsed() < PATIENCE => sleep(PAUSE).await,
                None if has_expiring_lock(&store).await? => {
                    tracing::info!("waiting until the lock of a silent server expires");
                    sleep(PAUSE * 4).await;
                }
                None => return Err(Failure::new(TAKEN)),
            }
        };
        let status = LockStatus::default();
        let (stop, stopped) = oneshot::channel();
        let keeper = Keeper { store, role, status: status.clone() };
        Ok(Self { status, stop, keeper: tokio::spawn(keeper.run(lock, stopped)) })
    }

    pub(crate) fn status(&self) -> LockStatus {
        self.status.clone()
    }

    pub(crate) async fn release(self) {
        drop(self.stop);
        if self.keeper.await.is_err() {
            tracing::error!("the keeper of the lock had panicked");
        }
    }
}

/// Behind a pooler, the lock of a killed server lasts until the end of its lease.
async fn has_expiring_lock(store: &Database) -> Result<bool, StoreError> {
    match store {
        Database::Postgres(postgres) => postgres.has_expiring_lock().await,
        Database::Sqlite(_) => Ok(false),
    }
}

struct Keeper {
    store: Database,
    role: ServerRole,
    status: LockStatus,
}

impl Keeper {
    async fn run(self, mut lock: ServerLock, mut stopped: oneshot::Receiver<()>) {
        loop {
            tokio::select! {
                _ = &mut stopped => return lock.release().await,
                () = lock.lost() => drop(lock),
            }
            self.status.toggle();
            tracing::error!("lost the lock on the database; not serving until it is taken again");
            lock = tokio::select! {
                _ = &mut stopped => return,
                lock = self.take_again() => lock,
            };
            self.status.toggle();
            tracing::info!("took the lock on the database again");
        }
    }

    async fn take_again(&self) -> ServerLock {
        let mut is_reported = false;
        loop {
            match self.store.try_lock(self.role).await {
                Ok(Some(lock)) => return lock,
                Ok(None) if !is_reported => {
                    tracing::error!("not serving: {TAKEN}");
                    is_reported = true;
                }
                // Requests and the outbox already log the outage.
                Ok(None) | Err(_) => {}
            }
            sleep(PAUSE).await;
        }
    }
}
