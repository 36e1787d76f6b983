//! A journal on a PostgreSQL server.
//!
//! A [lock](ServerLock) ends with its connection, and another process may then take over. Each lock
//! therefore increases the generation of its subject, and a transaction is refused if the
//! generation is no longer ours.

use std::io::{self, Write};
use std::sync::{Arc, Once, OnceLock, Weak};

use counterpart_database::LockError;
use counterpart_database::postgres::{Address, Schema};
use sqlx::postgres::PgConnection;
use sqlx::{AssertSqlSafe, Connection, Postgres};

use super::Program;
use super::server_lock::{Claim, HOLDER_PREFIX, ServerLock, lock_key};
use crate::journal::sql::{Executor, Row, Value};
use crate::journal::{Author, JournalError, SubjectLock, entry};

/// A server may be set to confirm a commit before it is on disk. All other values wait at least for
/// that.
const DURABLE: &str = "SELECT set_config('synchronous_commit', 'on', true) WHERE \
                       current_setting('synchronous_commit') = 'off'";

#[derive(Debug)]
pub(super) struct Server {
    address: Address,
    schema: &'static str,
    connection: PgConnection,
    locks: Vec<Weak<ServerLock>>,
}

impl Server {
    pub(super) async fn connect(
        address: &Address,
        program: &Program,
    ) -> Result<Self, JournalError> {
        let connection = address.connect().await?;
        warn(address);
        Ok(Self { address: address.clone(), schema: program.schema, connection, locks: Vec::new() })
    }

    pub(super) async fn has_tables(&mut self, program: &Program) -> Result<bool, JournalError> {
        let migrations = migrations(program);
        Ok(Schema::new(self.schema, &migrations)
            .for_team()
            .version(&self.address, &mut self.connection)
            .await?
            > 0)
    }

    pub(super) async fn migrate(&mut self, program: &Program) -> Result<(), JournalError> {
        let migrations = migrations(program);
        Ok(Schema::new(self.schema, &migrations)
            .for_team()
            .migrate(&self.address, &mut self.connection)
            .await?)
    }

    /// Begins a transaction, on a new connection if the old one has ended while a provider or
    /// provisioner worked.
    pub(super) async fn begin(&mut self) -> Result<sqlx::Transaction<'_, Postgres>, JournalError> {
        let ping = tokio::time::timeout(self.address.timeout(), self.connection.ping()).await;
        if !matches!(ping, Ok(Ok(()))) {
            self.connection = self.address.connect().await?;
        }
        let begin = Schema::new(self.schema, &[]).begin_statement();
        Ok(self.connection.begin_with(AssertSqlSafe(begin)).await?)
    }

    /// Begins a transaction during which no other process can take over a subject that this one has
    /// locked.
    pub(super) async fn begin_write(
        &mut self,
    ) -> Result<sqlx::Transaction<'_, Postgres>, JournalError> {
        const SQL: &str = "SELECT name FROM subject WHERE name = $1 AND generation = $2 FOR SHARE";
        self.locks.retain(|lock| lock.strong_count() > 0);
        let locks: Vec<Arc<ServerLock>> = self.locks.iter().filter_map(Weak::upgrade).collect();
        let mut transaction = self.begin().await?;
        Executor::Postgres(&mut transaction).query(DURABLE, &[]).await?;
        for lock in locks {
            let Claim { subject, generation, .. } = &*lock.claim;
            let ours =
                [subject.as_str().into(), generation.get().copied().unwrap_or_default().into()];
            if Executor::Postgres(&mut transaction).query(SQL, &ours).await?.is_empty() {
                return Err(LockError::TakenOver { subject: subject.clone() }.into());
            }
        }
        Ok(transaction)
    }

    pub(super) async fn lock(&mut self, subject: &str) -> Result<SubjectLock, JournalError> {
        const SQL: &str = "INSERT INTO subject VALUES ($1, 1) ON CONFLICT (name) DO UPDATE SET \
                           generation = subject.generation + 1 RETURNING generation";
        let address = self.address.clone();
        let schema = self.schema;
        let claim =
            Claim { address, schema, subject: subject.to_owned(), generation: OnceLock::new() };
        let lock = Arc::new(Box::pin(ServerLock::take(claim)).await?);
        let rows = self.query(SQL, &[subject.into()]).await?;
        let generation = rows.first().unwrap_or(&Row::default()).integer("generation")?;
        lock.claim.generation.get_or_init(|| generation);
        self.locks.push(Arc::downgrade(&lock));
        Ok(SubjectLock::on_server(subject, lock))
    }

    /// Runs a statement in a transaction of its own.
    async fn query(&mut self, sql: &str, parameters: &[Value]) -> Result<Vec<Row>, JournalError> {
        let mut transaction = self.begin().await?;
        let rows = Executor::Postgres(&mut transaction).query(sql, parameters).await?;
        transaction.commit().await?;
        Ok(rows)
    }

    pub(super) async fn is_locked(&mut self, subject: &str) -> Result<bool, JournalError> {
        const SQL: &str = "SELECT 'held' AS state WHERE NOT \
                           pg_try_advisory_xact_lock_shared(hashtextextended($1, 0))";
        let key = lock_key(self.schema, subject);
        let rows = self.query(SQL, &[key.into()]).await?;
        Ok(!rows.is_empty())
    }

    /// Who holds the lock of a subject. The server shortens the name to 57 bytes, and replaces all
    /// but ASCII.
    pub(super) async fn holder(&mut self, subject: &str) -> Result<Option<Author>, JournalError> {
        const SQL: &str = "SELECT application_name FROM pg_locks JOIN pg_stat_activity USING \
                           (pid) WHERE locktype = 'advisory' AND granted AND datname = \
                           current_database() AND ((classid::bigint << 32) | objid::bigint) = \
                           hashtextextended($1, 0)";
        let key = lock_key(self.schema, subject);
        let rows = self.query(SQL, &[key.into()]).await?;
        let name = rows
            .iter()
            .find_map(|row| row.text("application_name").ok()?.strip_prefix(HOLDER_PREFIX));
        Ok(name.and_then(Author::from_stored))
    }
}

/// A command connects several times, and warns once.
fn warn(address: &Address) {
    static WARNED: Once = Once::new();
    WARNED.call_once(|| {
        for warning in address.warnings() {
            let _ = writeln!(io::stderr(), "warning: {warning}");
        }
    });
}

fn migrations(program: &Program) -> Vec<&'static str> {
    let own = program.migrations.iter().map(|migration| migration.postgres);
    [entry::POSTGRES_TABLE].into_iter().chain(own).collect()
}
