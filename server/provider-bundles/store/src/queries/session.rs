//! The interface between SQL statements and a database engine.

use super::arguments::Arg;
use super::statement_error::StatementError;
use crate::error::StoreError;
use sqlx::{Decode, Postgres, Sqlite, Type};
use std::future::Future;
use uuid::Uuid;

/// A statement that the engines spell differently.
pub(crate) struct Dialects {
    pub(crate) sqlite: &'static str,
    pub(crate) postgres: &'static str,
}

/// A connection, with or without an open transaction.
pub(crate) trait Session: Send {
    type Row: Columns;

    /// The spelling for this engine.
    fn dialect(&self, sql: &Dialects) -> &'static str;

    /// Runs a statement and returns its rows.
    fn rows(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> impl Future<Output = Result<Vec<Self::Row>, StatementError>> + Send;

    /// Runs a statement and returns the number of affected rows.
    fn execute(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> impl Future<Output = Result<u64, StatementError>> + Send;

    /// Runs a statement that returns at most one row.
    fn row(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> impl Future<Output = Result<Option<Self::Row>, StatementError>> + Send {
        async move { Ok(self.rows(sql, args).await?.into_iter().next()) }
    }
}

/// The columns of a row, by position. The variants with `_if` accept NULL.
pub(crate) trait Columns: Send {
    /// A column of a type that both engines can read.
    fn decoded<'r, T>(&'r self, column: usize) -> Result<T, StoreError>
    where
        T: Decode<'r, Postgres> + Type<Postgres> + Decode<'r, Sqlite> + Type<Sqlite>;

    fn integer(&self, column: usize) -> Result<i64, StoreError> {
        self.decoded(column)
    }

    fn optional_integer(&self, column: usize) -> Result<Option<i64>, StoreError> {
        self.decoded(column)
    }

    fn text(&self, column: usize) -> Result<&str, StoreError> {
        self.decoded(column)
    }

    fn optional_text(&self, column: usize) -> Result<Option<&str>, StoreError> {
        self.decoded(column)
    }

    fn bytes(&self, column: usize) -> Result<&[u8], StoreError> {
        self.decoded(column)
    }

    fn id(&self, column: usize) -> Result<Uuid, StoreError> {
        self.decoded(column)
    }

    fn optional_id(&self, column: usize) -> Result<Option<Uuid>, StoreError> {
        self.decoded(column)
    }
}
