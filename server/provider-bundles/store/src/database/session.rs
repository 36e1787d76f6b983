//! A connection to either engine, on which the shared queries run.

use super::Database;
use crate::error::StoreError;
use crate::postgres::{PooledSession, Purpose};
use crate::queries::{Arg, Columns, Dialects, Session, StatementError};
use crate::sqlite::{Reader, WriteTransaction};
use sqlx::postgres::PgRow;
use sqlx::sqlite::SqliteRow;
use sqlx::{Decode, Postgres, Sqlite, Type};

/// Dropping it rolls back a transaction.
pub(super) enum AnySession<'a> {
    SqliteReader(Reader<'a>),
    SqliteTransaction(WriteTransaction),
    /// Each statement commits by itself.
    Postgres(PooledSession),
    PostgresTransaction(PooledSession),
}

pub(super) enum AnyRow {
    Sqlite(SqliteRow),
    Postgres(PgRow),
}

impl Database {
    pub(super) async fn read(&self, purpose: Purpose) -> Result<AnySession<'_>, StoreError> {
        match self {
            Self::Sqlite(sqlite) => sqlite.reader().await.map(AnySession::SqliteReader),
            Self::Postgres(postgres) => postgres.session(purpose).await.map(AnySession::Postgres),
        }
    }

    /// Like [`read`](Self::read), after sealing the audit rows that aren't in the chain yet.
    pub(super) async fn read_sealed(&self) -> Result<AnySession<'_>, StoreError> {
        match self {
            Self::Sqlite(sqlite) => sqlite.reader().await.map(AnySession::SqliteReader),
            Self::Postgres(postgres) => postgres.sealed_session().await.map(AnySession::Postgres),
        }
    }

    /// Begins a transaction.
    pub(super) async fn write(&self, purpose: Purpose) -> Result<AnySession<'static>, StoreError> {
        match self {
            Self::Sqlite(sqlite) => sqlite.transaction().await.map(AnySession::SqliteTransaction),
            Self::Postgres(postgres) => {
                postgres.transaction(purpose).await.map(AnySession::PostgresTransaction)
            }
        }
    }

    /// For background statements that needn't commit together, which saves PostgreSQL two round
    /// trips. SQLite only writes in transactions, so the caller still has to commit.
    pub(super) async fn write_autocommit(&self) -> Result<AnySession<'_>, StoreError> {
        match self {
            Self::Sqlite(sqlite) => sqlite.transaction().await.map(AnySession::SqliteTransaction),
            Self::Postgres(postgres) => {
                postgres.session(Purpose::Background).await.map(AnySession::Postgres)
            }
        }
    }
}

impl AnySession<'_> {
    /// Ends a transaction. Outside of one, each statement has already committed.
    pub(super) async fn commit(self) -> Result<(), StoreError> {
        match self {
            Self::SqliteReader(_) | Self::Postgres(_) => Ok(()),
            Self::SqliteTransaction(transaction) => transaction.commit().await,
            Self::PostgresTransaction(mut session) => session.commit().await,
        }
    }
}

impl Session for AnySession<'_> {
    type Row = AnyRow;

    fn dialect(&self, sql: &Dialects) -> &'static str {
        match self {
            Self::SqliteReader(_) | Self::SqliteTransaction(_) => sql.sqlite,
            Self::Postgres(_) | Self::PostgresTransaction(_) => sql.postgres,
        }
    }

    async fn rows(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<Vec<AnyRow>, StatementError> {
        let rows = match self {
            Self::SqliteReader(reader) => reader.rows(sql, args).await?,
            Self::SqliteTransaction(transaction) => transaction.session()?.rows(sql, args).await?,
            Self::Postgres(session) | Self::PostgresTransaction(session) => {
                let rows = session.rows(sql, args).await?;
                return Ok(rows.into_iter().map(AnyRow::Postgres).collect());
            }
        };
        Ok(rows.into_iter().map(AnyRow::Sqlite).collect())
    }

    async fn execute(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<u64, StatementError> {
        match self {
            Self::SqliteReader(reader) => reader.execute(sql, args).await,
            Self::SqliteTransaction(transaction) => transaction.session()?.execute(sql, args).await,
            Self::Postgres(session) | Self::PostgresTransaction(session) => {
                session.execute(sql, args).await
            }
        }
    }
}

impl Columns for AnyRow {
    fn decoded<'r, T>(&'r self, column: usize) -> Result<T, StoreError>
    where
        T: Decode<'r, Postgres> + Type<Postgres> + Decode<'r, Sqlite> + Type<Sqlite>,
    {
        match self {
            Self::Sqlite(row) => row.decoded(column),
            Self::Postgres(row) => row.decoded(column),
        }
    }
}
