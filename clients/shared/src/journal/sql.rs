//! Statements that run on SQLite and on PostgreSQL.
//!
//! Both accept `$1` for parameters, `ON CONFLICT` and `RETURNING`. Columns are texts, 64-bit
//! integers or bytes.

use std::collections::BTreeMap;

use sqlx::postgres::PgConnection;
use sqlx::query::Query;
use sqlx::{AssertSqlSafe, Column, ColumnIndex, Database, Decode, Encode, SqliteConnection, Type};

use crate::journal::JournalError;

/// A parameter of a statement, or a value in a row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Value {
    /// As a parameter, it has the type of a text.
    Null,
    Integer(i64),
    /// PostgreSQL refuses the character U+0000.
    Text(String),
    Bytes(Vec<u8>),
}

impl From<i64> for Value {
    fn from(value: i64) -> Self {
        Self::Integer(value)
    }
}

impl From<&str> for Value {
    fn from(value: &str) -> Self {
        Self::Text(value.to_owned())
    }
}

impl From<String> for Value {
    fn from(value: String) -> Self {
        Self::Text(value)
    }
}

impl From<Option<String>> for Value {
    fn from(value: Option<String>) -> Self {
        value.map_or(Self::Null, Self::Text)
    }
}

impl From<Vec<u8>> for Value {
    fn from(value: Vec<u8>) -> Self {
        Self::Bytes(value)
    }
}

/// The values of a row by the names of their columns.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Row(pub(crate) BTreeMap<String, Value>);

impl Row {
    pub fn text(&self, column: &str) -> Result<&str, JournalError> {
        self.optional_text(column)?.ok_or_else(|| unexpected(column))
    }

    pub fn optional_text(&self, column: &str) -> Result<Option<&str>, JournalError> {
        match self.0.get(column) {
            Some(Value::Text(text)) => Ok(Some(text)),
            Some(Value::Null) => Ok(None),
            _ => Err(unexpected(column)),
        }
    }

    pub fn integer(&self, column: &str) -> Result<i64, JournalError> {
        if let Some(Value::Integer(number)) = self.0.get(column) {
            Ok(*number)
        } else {
            Err(unexpected(column))
        }
    }

    pub fn bytes(&self, column: &str) -> Result<&[u8], JournalError> {
        if let Some(Value::Bytes(bytes)) = self.0.get(column) {
            Ok(bytes)
        } else {
            Err(unexpected(column))
        }
    }
}

impl<'c> FromIterator<(&'c str, Value)> for Row {
    fn from_iter<I: IntoIterator<Item = (&'c str, Value)>>(values: I) -> Self {
        Self(values.into_iter().map(|(column, value)| (column.to_owned(), value)).collect())
    }
}

fn unexpected(column: &str) -> JournalError {
    JournalError::unusable(format!("the column `{column}` has an unexpected value"))
}

/// A connection of either engine.
pub(crate) enum Executor<'c> {
    Sqlite(&'c mut SqliteConnection),
    Postgres(&'c mut PgConnection),
}

impl Executor<'_> {
    /// `sql` must not contain input.
    pub(crate) async fn query(
        self,
        sql: &str,
        parameters: &[Value],
    ) -> Result<Vec<Row>, JournalError> {
        let sql = AssertSqlSafe(sql.to_owned());
        let rows: Result<Vec<Row>, sqlx::Error> = match self {
            Self::Sqlite(connection) => {
                let query = parameters.iter().fold(sqlx::query(sql), bind);
                query.fetch_all(connection).await?.iter().map(read_row).collect()
            }
            Self::Postgres(connection) => {
                // A pooler may give the next transaction another session, which lacks the prepared
                // statement.
                let query = parameters.iter().fold(sqlx::query(sql).persistent(false), bind);
                query.fetch_all(connection).await?.iter().map(read_row).collect()
            }
        };
        Ok(rows?)
    }
}

fn bind<'q, D: Database>(
    query: Query<'q, D, D::Arguments>,
    value: &'q Value,
) -> Query<'q, D, D::Arguments>
where
    i64: Encode<'q, D> + Type<D>,
    Option<&'q str>: Encode<'q, D> + Type<D>,
    &'q [u8]: Encode<'q, D> + Type<D>,
{
    match value {
        Value::Null => query.bind(None::<&str>),
        Value::Integer(number) => query.bind(*number),
        Value::Text(text) => query.bind(Some(text.as_str())),
        Value::Bytes(bytes) => query.bind(bytes.as_slice()),
    }
}

fn read_row<'r, R: sqlx::Row>(row: &'r R) -> Result<Row, sqlx::Error>
where
    usize: ColumnIndex<R>,
    i64: Decode<'r, R::Database> + Type<R::Database>,
    Option<String>: Decode<'r, R::Database> + Type<R::Database>,
    Vec<u8>: Decode<'r, R::Database> + Type<R::Database>,
{
    let value = |index: usize| {
        let text = row.try_get::<Option<String>, _>(index).map(Value::from);
        text.or_else(|_| row.try_get(index).map(Value::Integer))
            .or_else(|_| row.try_get(index).map(Value::Bytes))
    };
    row.columns().iter().map(|column| Ok((column.name(), value(column.ordinal())?))).collect()
}
