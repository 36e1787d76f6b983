//! The single connection that writes.

use super::classify;
use super::options::Options;
use crate::error::StoreError;
use crate::queries::Session;
use counterpart_database::FileLock;
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{ConnectOptions, Connection, SqliteConnection};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, OwnedMutexGuard};

/// Waiting changes get the connection in the order of their arrival.
#[derive(Clone)]
pub(crate) struct Writer {
    connect: SqliteConnectOptions,
    timeout: Duration,
    slot: Arc<Mutex<Slot>>,
}

enum Slot {
    /// There is no connection before the first change and after a failed one, and no lock next to a
    /// server.
    Open(Option<SqliteConnection>, Option<FileLock>),
    /// The file lock is released, so another process may be writing.
    Closed,
}

impl Writer {
    pub(crate) fn new(
        options: &Options,
        connect: SqliteConnectOptions,
        lock: Option<FileLock>,
    ) -> Self {
        let slot = Arc::new(Mutex::new(Slot::Open(None, lock)));
        Self { connect, timeout: options.timeout, slot }
    }

    /// Waits for the connection and begins a transaction. `BEGIN IMMEDIATE` takes the write lock at
    /// once: SQLite would otherwise reject a write after a read, if another connection had written
    /// in between.
    pub(crate) async fn begin(&self) -> Result<WriteTransaction, StoreError> {
        let waited = tokio::time::timeout(self.timeout, self.slot.clone().lock_owned()).await;
        let mut slot = waited.map_err(|_| super::timed_out())?;
        let Slot::Open(idle, _) = &mut *slot else { return Err(super::closed()) };
        let connection = match idle.take() {
            Some(connection) => connection,
            None => self.connect.connect().await.map_err(|error| classify::store_error(&error))?,
        };
        let mut transaction = WriteTransaction(Some((connection, slot)));
        transaction.session()?.execute("BEGIN IMMEDIATE", &[]).await?;
        Ok(transaction)
    }

    /// Waits for the running change, and releases the file.
    pub(crate) async fn close(&self) {
        let mut slot = self.slot.lock().await;
        if let Slot::Open(Some(connection), lock) = std::mem::replace(&mut *slot, Slot::Closed) {
            // An error here has no effect: the process ends soon.
            let _ = connection.close().await;
            drop(lock);
        }
    }
}

/// A transaction, which is rolled back if it is dropped. If the rollback fails, the connection is
/// closed.
pub(crate) struct WriteTransaction(Option<(SqliteConnection, OwnedMutexGuard<Slot>)>);

impl WriteTransaction {
    pub(crate) fn session(&mut self) -> Result<&mut SqliteConnection, StoreError> {
        self.0.as_mut().map(|(connection, _)| connection).ok_or_else(super::closed)
    }

    pub(crate) async fn commit(mut self) -> Result<(), StoreError> {
        self.session()?.execute("COMMIT", &[]).await?;
        if let Some((connection, slot)) = self.0.take() {
            return_connection(connection, slot);
        }
        Ok(())
    }
}

impl Drop for WriteTransaction {
    fn drop(&mut self) {
        let Some((mut connection, slot)) = self.0.take() else { return };
        // Without a runtime the connection is closed, which also rolls back.
        let Ok(runtime) = tokio::runtime::Handle::try_current() else { return };
        runtime.spawn(async move {
            // This fails if SQLite has rolled back by itself, as it does on a full disk.
            if connection.execute("ROLLBACK", &[]).await.is_ok() {
                return_connection(connection, slot);
            }
        });
    }
}

fn return_connection(connection: SqliteConnection, mut slot: OwnedMutexGuard<Slot>) {
    if let Slot::Open(idle, _) = &mut *slot {
        *idle = Some(connection);
    }
}
