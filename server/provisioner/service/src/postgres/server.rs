//! Runs statements as the administrator.
//!
//! A pooler may send each query to another session. So nothing is prepared, no query depends on the
//! session of another, and values are quoted. The statements of one query form a transaction.

use counterpart_database::postgres::{Address, explain};
use counterpart_provisioner_starter::Failure;
use parking_lot::Mutex;
use serde::de::DeserializeOwned;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgDatabaseError, PgRow};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, Executor, Row, raw_sql};
use tokio::time::timeout;

/// As many as the starter runs changes at the same time.
const MOST_IDLE: usize = 8;

#[derive(Debug)]
pub(super) struct Server {
    address: Address,
    /// Not a pool of sqlx, which retries a refused connection until its timeout, and then reports
    /// no reason.
    idle: Mutex<Vec<PgConnection>>,
}

/// The result of an attempt to log in.
pub(super) enum Login<T> {
    /// The password is right. The result of the query is missing if the connection was refused
    /// afterwards.
    Authenticated(Option<T>),
    WrongPassword,
    /// The password was not checked, or the query has failed, for this reason.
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
        parse_json(&self.query(sql).await?)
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

    /// Connects as the application does: with its role, to the database of the same name. Then runs
    /// a query as [`Self::fetch`] does.
    pub(super) async fn log_in<T: DeserializeOwned>(
        &self,
        name: &str,
        password: &str,
        sql: &str,
    ) -> Login<T> {
        let options =
            self.address.options().clone().username(name).password(password).database(name);
        let mut connection = match self.connect(options).await {
            Ok(connection) => connection,
            Err(error) => return refused_login(&error),
        };
        let rows = connection.fetch_all(raw_sql(AssertSqlSafe(sql.to_owned()))).await;
        let _ = connection.close().await;
        match rows.map_err(|error| failure(&error)).and_then(|rows| parse_json(&rows)) {
            Ok(result) => Login::Authenticated(Some(result)),
            Err(failure) => Login::Undecided(failure.to_string()),
        }
    }

    async fn connect(&self, options: PgConnectOptions) -> Result<PgConnection, sqlx::Error> {
        let connected = timeout(self.address.timeout(), options.connect()).await;
        connected.unwrap_or_else(|_| Err(sqlx::Error::Io(std::io::ErrorKind::TimedOut.into())))
    }

    async fn query(&self, sql: &str) -> Result<Vec<PgRow>, Failure> {
        let mut connection = self.connection().await?;
        let rows = connection.fetch_all(raw_sql(AssertSqlSafe(sql.to_owned()))).await;
        let mut idle = self.idle.lock();
        if rows.is_ok() && idle.len() < MOST_IDLE {
            idle.push(connection);
        }
        rows.map_err(|error| failure(&error))
    }

    async fn connection(&self) -> Result<PgConnection, Failure> {
        let idle = self.idle.lock().pop();
        if let Some(mut connection) = idle {
            if matches!(timeout(self.address.timeout(), connection.ping()).await, Ok(Ok(()))) {
                return Ok(connection);
            }
            // The others are older.
            self.idle.lock().clear();
        }
        Ok(self.address.connect().await?)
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

/// What a refused connection tells about the password.
fn refused_login<T>(error: &sqlx::Error) -> Login<T> {
    let reason = explain(error);
    let refusal =
        error.as_database_error().and_then(|error| error.try_downcast_ref::<PgDatabaseError>());
    match refusal.map(|refusal| (refusal.code(), refusal.routine())) {
        Some(("28P01", _)) => Login::WrongPassword,
        // PgBouncer has one code for all errors.
        Some(("08P01", _)) if reason.contains("authentication failed") => Login::WrongPassword,
        // The server checks these after the password: no such database, and the connection limits
        // of database and role. A full server has the same code before the password. Messages are
        // translated, so the routine tells them apart.
        Some(("3D000", _) | ("53300", Some("CheckMyDatabase" | "InitializeSessionUserId"))) => {
            Login::Authenticated(None)
        }
        _ => Login::Undecided(reason),
    }
}

fn parse_json<T: DeserializeOwned>(rows: &[PgRow]) -> Result<T, Failure> {
    let row =
        rows.first().ok_or_else(|| Failure::new("the PostgreSQL server returned no result"))?;
    Ok(serde_json::from_str(row.try_get(0).map_err(|error| failure(&error))?)?)
}

fn failure(error: &sqlx::Error) -> Failure {
    Failure::new(format!("PostgreSQL: {}", explain(error)))
}
