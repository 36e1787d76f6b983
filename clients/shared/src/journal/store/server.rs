//! A journal on a PostgreSQL server.
//!
//! A lock is an advisory lock in an open transaction of a connection of its own, so the server releases it when the process
//! dies. It also does so when only the connection dies, and another process may then take over. Each lock therefore
//! increases the generation of its subject, and a transaction is refused if the generation is no longer ours.

use std::sync::{Arc, Mutex, Weak};

use counterpart_database::postgres::{Address, Schema};
use sqlx::postgres::PgConnection;
use sqlx::{AssertSqlSafe, Connection, Postgres};

use super::{LOCK_PATIENCE, Program};
use crate::journal::sql::{Executor, Row};
use crate::journal::{JournalError, SubjectLock, entry};

/// The code of PostgreSQL for a lock that was not granted in time.
const LOCK_NOT_AVAILABLE: &str = "55P03";

/// Keeps the server's limits from ending a long operation, and lets it notice within a minute that our machine is gone.
const HOLDER_SETTINGS: &str = "SELECT set_config(name, wanted, true) FROM pg_settings JOIN (VALUES
    ('idle_in_transaction_session_timeout', '0'), ('transaction_timeout', '0'), ('statement_timeout', '0'),
    ('tcp_keepalives_idle', '30'), ('tcp_keepalives_interval', '10'), ('tcp_keepalives_count', '3')
) AS holder (name, wanted) USING (name)";

/// A server may be set to confirm a commit before it is on disk. All other values wait at least for that.
const DURABLE: &str =
    "SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'off'";

#[derive(Debug)]
pub(super) struct Server {
    address: Address,
    schema: &'static str,
    connection: PgConnection,
    locks: Vec<Weak<ServerLock>>,
}

#[derive(Debug)]
pub(crate) struct ServerLock {
    subject: String,
    generation: i64,
    /// The mutex only makes it `Sync`.
    _holder: Mutex<PgConnection>,
}

impl Server {
    pub(super) async fn connect(address: &Address, program: &Program) -> Result<Self, JournalError> {
        let connection = address.connect().await?;
        Ok(Self { address: address.clone(), schema: program.schema, connection, locks: Vec::new() })
    }

    pub(super) async fn has_tables(&mut self, program: &Program) -> Result<bool, JournalError> {
        let migrations = migrations(program);
        Ok(Schema::new(self.schema, &migrations).version(&self.address, &mut self.connection).await? > 0)
    }

    pub(super) async fn migrate(&mut self, program: &Program) -> Result<(), JournalError> {
        let migrations = migrations(program);
        Ok(Schema::new(self.schema, &migrations).migrate(&self.address, &mut self.connection).await?)
    }

    /// Begins a transaction, on a new connection if the old one has ended while a provider or provisioner worked.
    pub(super) async fn begin(&mut self) -> Result<sqlx::Transaction<'_, Postgres>, JournalError> {
        let ping = tokio::time::timeout(self.address.timeout(), self.connection.ping()).await;
        if !matches!(ping, Ok(Ok(()))) {
            self.connection = self.address.connect().await?;
        }
        let begin = Schema::new(self.schema, &[]).begin_statement();
        Ok(self.connection.begin_with(AssertSqlSafe(begin)).await?)
    }

    /// Begins a transaction during which no other process can take over a subject that this one has locked.
    pub(super) async fn begin_write(&mut self) -> Result<sqlx::Transaction<'_, Postgres>, JournalError> {
        const SQL: &str = "SELECT name FROM subject WHERE name = $1 AND generation = $2 FOR SHARE";
        self.locks.retain(|lock| lock.strong_count() > 0);
        let locks: Vec<Arc<ServerLock>> = self.locks.iter().filter_map(Weak::upgrade).collect();
        let mut transaction = self.begin().await?;
        Executor::Postgres(&mut transaction).query(DURABLE, &[]).await?;
        for lock in locks {
            let ours = [lock.subject.as_str().into(), lock.generation.into()];
            if Executor::Postgres(&mut transaction).query(SQL, &ours).await?.is_empty() {
                return Err(JournalError::unusable(format!(
                    "the connection that held the lock of `{}` has ended, and another process has taken over",
                    lock.subject
                )));
            }
        }
        Ok(transaction)
    }

    pub(super) async fn lock(&mut self, subject: &str) -> Result<SubjectLock, JournalError> {
        const SQL: &str = "INSERT INTO subject VALUES ($1, 1) \
                           ON CONFLICT (name) DO UPDATE SET generation = subject.generation + 1 RETURNING generation";
        let holder = self.hold(subject).await?;
        let mut transaction = self.begin().await?;
        let rows = Executor::Postgres(&mut transaction).query(SQL, &[subject.into()]).await?;
        transaction.commit().await?;
        let generation = rows.first().unwrap_or(&Row::default()).integer("generation")?;
        let lock = Arc::new(ServerLock { subject: subject.to_owned(), generation, _holder: Mutex::new(holder) });
        self.locks.push(Arc::downgrade(&lock));
        Ok(SubjectLock::on_server(lock))
    }

    pub(super) async fn is_locked(&mut self, subject: &str) -> Result<bool, JournalError> {
        const SQL: &str = "SELECT 'held' AS state WHERE NOT pg_try_advisory_xact_lock_shared(hashtextextended($1, 0))";
        let key = self.lock_key(subject);
        let mut transaction = self.begin().await?;
        let rows = Executor::Postgres(&mut transaction).query(SQL, &[key.into()]).await?;
        transaction.commit().await?;
        Ok(!rows.is_empty())
    }

    /// Opens the connection that holds a lock.
    async fn hold(&self, subject: &str) -> Result<PgConnection, JournalError> {
        const SQL: &str = "SELECT pg_advisory_xact_lock(hashtextextended($1, 0))";
        let mut holder = self.address.connect().await?;
        let patience = LOCK_PATIENCE.as_millis();
        let begin =
            format!("BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = {patience}; {HOLDER_SETTINGS}");
        sqlx::raw_sql(AssertSqlSafe(begin)).execute(&mut holder).await?;
        match sqlx::query(SQL).persistent(false).bind(self.lock_key(subject)).execute(&mut holder).await {
            Ok(_) => Ok(holder),
            Err(sqlx::Error::Database(error)) if error.code().is_some_and(|code| code == LOCK_NOT_AVAILABLE) => {
                Err(JournalError::Busy(subject.to_owned()))
            }
            Err(error) => Err(error.into()),
        }
    }

    /// All programs that use a database share its advisory locks.
    fn lock_key(&self, subject: &str) -> String {
        format!("{} {subject}", self.schema)
    }
}

fn migrations(program: &Program) -> Vec<&'static str> {
    let own = program.migrations.iter().map(|migration| migration.postgres);
    [entry::POSTGRES_TABLE].into_iter().chain(own).collect()
}
