//! Runs statements as the administrator.
//!
//! A pooler may send each query to another session. So nothing is prepared, no query depends on the session of another, and
//! values are quoted. The statements of one query form a transaction.

use std::sync::{Mutex, MutexGuard, PoisonError};

use counterpart_database::postgres::{Address, explain};
use counterpart_provisioner_starter::Failure;
use serde::de::DeserializeOwned;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgRow};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, Executor, Row, raw_sql};
use tokio::time::timeout;

/// As many as the starter runs changes at the same time.
const MOST_IDLE: usize = 8;

#[derive(Debug)]
pub(super) struct Server {
    address: Address,
    /// Not a pool of sqlx, which retries a refused connection until its timeout, and then reports no reason.
    idle: Mutex<Vec<PgConnection>>,
}

/// The result of an attempt to log in.
pub(super) enum Login {
    /// The password is right, even if the connection was refused afterwards.
    Authenticated,
    WrongPassword,
    /// The password was not checked, for this reason.
    Undecided(String),
}

impl Server {
    pub(super) fn new(address: Address) -> Self {
        Self { address: address.or_database("postgres"), idle: Mutex::default() }
    }

    pub(super) fn host(&self) -> &str {
        self.address.options().get_host()
    }

    pub(super) fn port(&self) -> u16 {
        self.address.options().get_port()
    }

    pub(super) async fn execute(&self, sql: &str) -> Result<(), Failure> {
        self.query(sql).await.map(drop)
    }

    /// Runs a query whose only value is a JSON text.
    pub(super) async fn fetch<T: DeserializeOwned>(&self, sql: &str) -> Result<T, Failure> {
        let rows = self.query(sql).await?;
        let row = rows.first().ok_or_else(|| Failure::new("the PostgreSQL server returned no result"))?;
        Ok(serde_json::from_str(row.try_get(0).map_err(|error| failure(&error))?)?)
    }

    /// Runs statements in another database than that of the URL.
    pub(super) async fn execute_in(&self, database: &str, sql: &str) -> Result<(), Failure> {
        let connected = self.connect(self.address.options().clone().database(database)).await;
        let mut connection = connected.map_err(|error| failure(&error))?;
        let result = connection.execute(raw_sql(AssertSqlSafe(sql.to_owned()))).await;
        // An error here does not change the result.
        let _ = connection.close().await;
        result.map(drop).map_err(|error| failure(&error))
    }

    /// Connects as the application does: with its role, to the database of the same name.
    pub(super) async fn log_in(&self, name: &str, password: &str) -> Login {
        let error =
            match self.connect(self.address.options().clone().username(name).password(password).database(name)).await {
                Ok(connection) => {
                    let _ = connection.close().await;
                    return Login::Authenticated;
                }
                Err(error) => error,
            };
        let (code, reason) = (error.as_database_error().and_then(sqlx::error::DatabaseError::code), explain(&error));
        match code.as_deref() {
            Some("28P01") => Login::WrongPassword,
            // PgBouncer has one code for all errors.
            Some("08P01") if reason.contains("authentication failed") => Login::WrongPassword,
            // The server checks these after the password: no such database, and its limit of connections.
            Some("3D000" | "53300") => Login::Authenticated,
            _ => Login::Undecided(reason),
        }
    }

    async fn connect(&self, options: PgConnectOptions) -> Result<PgConnection, sqlx::Error> {
        let connected = timeout(self.address.timeout(), options.connect()).await;
        connected.unwrap_or_else(|_| Err(sqlx::Error::Io(std::io::ErrorKind::TimedOut.into())))
    }

    async fn query(&self, sql: &str) -> Result<Vec<PgRow>, Failure> {
        let mut connection = self.connection().await?;
        let rows = connection.fetch_all(raw_sql(AssertSqlSafe(sql.to_owned()))).await;
        let mut idle = self.idle();
        if rows.is_ok() && idle.len() < MOST_IDLE {
            idle.push(connection);
        }
        rows.map_err(|error| failure(&error))
    }

    async fn connection(&self) -> Result<PgConnection, Failure> {
        let idle = self.idle().pop();
        if let Some(mut connection) = idle {
            if matches!(timeout(self.address.timeout(), connection.ping()).await, Ok(Ok(()))) {
                return Ok(connection);
            }
            // The others are older.
            self.idle().clear();
        }
        Ok(self.address.connect().await?)
    }

    fn idle(&self) -> MutexGuard<'_, Vec<PgConnection>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// An identifier in SQL.
pub(super) fn identifier(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

/// A string in SQL, with any value of `standard_conforming_strings`.
pub(super) fn literal(text: &str) -> String {
    format!("E'{}'", text.replace('\\', "\\\\").replace('\'', "''"))
}

fn failure(error: &sqlx::Error) -> Failure {
    Failure::new(format!("PostgreSQL: {}", explain(error)))
}
