//! A pool of connections for reading.
//!
//! The pools of sqlx check a connection before they reuse it, which is a second round trip for each
//! read. This one drops a connection after an error instead.

use super::classify;
use super::options::Options;
use super::schema::FileSchema;
use crate::error::StoreError;
use crate::queries::{Arg, Dialects, Session, StatementError};
use parking_lot::Mutex;
use sqlx::sqlite::{SqliteConnectOptions, SqliteRow};
use sqlx::{Connection, SqliteConnection};
use std::time::Duration;
use tokio::sync::{Semaphore, SemaphorePermit};

/// Connections are opened on demand.
pub(crate) struct Readers {
    connect: SqliteConnectOptions,
    schema: FileSchema,
    timeout: Duration,
    most: u32,
    permits: Semaphore,
    idle: Mutex<Vec<SqliteConnection>>,
}

impl Readers {
    pub(crate) fn new(
        options: &Options,
        connect: SqliteConnectOptions,
        schema: FileSchema,
    ) -> Self {
        let most = options.max_readers.max(1);
        let permits = Semaphore::new(usize::try_from(most).unwrap_or(1));
        Self { connect, schema, timeout: options.timeout, most, permits, idle: Mutex::default() }
    }

    /// Waits for a free connection.
    pub(crate) async fn get(&self) -> Result<Reader<'_>, StoreError> {
        let waited = tokio::time::timeout(self.timeout, self.permits.acquire()).await;
        let permit = waited.map_err(|_| super::timed_out())?.map_err(|_| super::closed())?;
        let idle = self.idle.lock().pop();
        let connection = match idle {
            Some(connection) => connection,
            None => self
                .schema
                .connect(&self.connect)
                .await
                .map_err(|error| classify::store_error(&error))?,
        };
        Ok(Reader { readers: self, connection: Some(connection), _permit: permit })
    }

    /// Waits for running reads, and closes all connections.
    pub(crate) async fn close(&self) {
        let all = self.permits.acquire_many(self.most).await;
        self.permits.close();
        let idle = std::mem::take(&mut *self.idle.lock());
        for connection in idle {
            // An error here has no effect: the process ends soon.
            let _ = connection.close().await;
        }
        drop(all);
    }
}

/// A connection, borrowed for one read. After an error it is closed instead of being returned to
/// the pool.
pub(crate) struct Reader<'a> {
    readers: &'a Readers,
    connection: Option<SqliteConnection>,
    _permit: SemaphorePermit<'a>,
}

impl Reader<'_> {
    pub(crate) fn connection(&mut self) -> Result<&mut SqliteConnection, StoreError> {
        self.connection.as_mut().ok_or_else(super::closed)
    }

    fn checked<T>(&mut self, done: Result<T, StatementError>) -> Result<T, StatementError> {
        if matches!(done, Err(StatementError::Store(_))) {
            self.connection = None;
        }
        done
    }
}

impl Session for Reader<'_> {
    type Row = SqliteRow;

    fn dialect(&self, sql: &Dialects) -> &'static str {
        sql.sqlite
    }

    async fn rows(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<Vec<SqliteRow>, StatementError> {
        let done = self.connection()?.rows(sql, args).await;
        self.checked(done)
    }

    async fn execute(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<u64, StatementError> {
        let done = self.connection()?.execute(sql, args).await;
        self.checked(done)
    }
}

impl Drop for Reader<'_> {
    fn drop(&mut self) {
        let connection = self.connection.take();
        self.readers.idle.lock().extend(connection);
    }
}
