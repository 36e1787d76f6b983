//! Runs statements on a connection to SQLite.

use super::classify;
use crate::error::StoreError;
use crate::queries::{Arg, Columns, Dialects, Session, StatementError};
use sqlx::query::Query;
use sqlx::sqlite::{SqliteArguments, SqliteRow};
use sqlx::{Decode, Row, Sqlite, SqliteConnection, Type};

impl Session for SqliteConnection {
    type Row = SqliteRow;

    fn dialect(&self, sql: &Dialects) -> &'static str {
        sql.sqlite
    }

    async fn rows(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<Vec<SqliteRow>, StatementError> {
        query(sql, args).fetch_all(self).await.map_err(|error| classify::failure(&error))
    }

    async fn execute(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<u64, StatementError> {
        let done =
            query(sql, args).execute(self).await.map_err(|error| classify::failure(&error))?;
        Ok(done.rows_affected())
    }
}

/// Binds the values. Each connection caches the prepared statement.
fn query<'q>(sql: &'static str, args: &[Arg<'_>]) -> Query<'q, Sqlite, SqliteArguments> {
    args.iter().fold(sqlx::query(sql), |query, arg| match *arg {
        Arg::Int(value) => query.bind(value),
        Arg::Text(value) => query.bind(value.map(str::to_owned)),
        Arg::Bytes(value) => query.bind(value.to_vec()),
        Arg::Id(value) => query.bind(value),
        Arg::Texts(values) => query.bind(counterpart::encode_to_string(values)),
        Arg::Ints(values) => query.bind(counterpart::encode_to_string(values)),
    })
}

impl Columns for SqliteRow {
    fn decoded<'r, T>(&'r self, column: usize) -> Result<T, StoreError>
    where
        T: Decode<'r, Sqlite> + Type<Sqlite>,
    {
        self.try_get(column).map_err(|error| classify::store_error(&error))
    }
}
