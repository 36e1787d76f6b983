//! One connection, which leads to the server itself or to a pooler such as PgBouncer.
//!
//! A pooler may run each transaction on another of its connections. Settings and prepared
//! statements would then reach other clients, whose statements have the same names. So behind a
//! pooler every statement is unnamed and runs in a transaction that repeats the settings. A read
//! then takes four round trips instead of one.

use super::{PostgresOptions, SCHEMA, SCHEMA_NAME, classify};
use crate::error::StoreError;
use crate::queries::{Arg, Columns};
use sqlx::postgres::{PgArguments, PgConnection, PgRow};
use sqlx::query::Query;
use sqlx::{AssertSqlSafe, Connection as _, Decode, Postgres, Row, SqlSafeStr, SqlStr, Type};
use std::time::Duration;

/// Each statement has one good plan, which follows an index. The planner would prefer a scan while
/// a table is small, and the outbox and the unsealed rows can grow much faster than their
/// statistics.
const PLANNER_SETTINGS: [&str; 8] = [
    "plan_cache_mode = force_generic_plan",
    "enable_seqscan = off",
    "enable_bitmapscan = off",
    "enable_sort = off",
    "enable_hashjoin = off",
    "enable_mergejoin = off",
    "max_parallel_workers_per_gather = 0",
    "jit = off",
];

/// sqlx names a time zone when it connects. A pooler has its own connections, and passes the value
/// on with `SET`. A hot standby would refuse the query if the user's default level is serializable.
const IS_DIRECT: &str = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; \
     SELECT FROM pg_settings WHERE name = 'TimeZone' AND source = 'client'";

/// More than there are statements.
const STATEMENT_CACHE: usize = 128;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Route {
    Direct,
    Pooler,
}

pub(super) struct Connection {
    pub(super) raw: PgConnection,
    pub(super) route: Route,
    /// The statement that begins a transaction.
    pub(super) begin: SqlStr,
}

impl Connection {
    pub(super) async fn open(options: &PostgresOptions) -> Result<Self, StoreError> {
        let address = options
            .address
            .clone()
            .with_options(|host| host.statement_cache_capacity(STATEMENT_CACHE));
        let raw = address.connect_sqlx().await.map_err(|error| classify::store_error(&error))?;
        let timeout = address.timeout();
        let opened = tokio::time::timeout(timeout, Box::pin(Self::configure(raw, options))).await;
        opened
            .map_err(|_| super::no_response(timeout))?
            .map_err(|error| classify::store_error(&error))
    }

    /// Sends statements in one message, and returns the rows of all.
    pub(super) async fn run_script(
        &mut self,
        sql: &str,
        timeout: Duration,
    ) -> Result<Vec<PgRow>, StoreError> {
        let script = sqlx::raw_sql(AssertSqlSafe(sql.to_owned()));
        let response = tokio::time::timeout(timeout, script.fetch_all(&mut self.raw)).await;
        response
            .map_err(|_| super::no_response(timeout))?
            .map_err(|error| classify::store_error(&error))
    }

    pub(super) async fn close(self) {
        // The session ends whether or not the server gets the farewell.
        let _ = self.raw.close().await;
    }

    async fn configure(
        mut raw: PgConnection,
        options: &PostgresOptions,
    ) -> Result<Self, sqlx::Error> {
        if sqlx::raw_sql(IS_DIRECT).fetch_all(&mut raw).await?.is_empty() {
            let begin = format!("{}; {}", SCHEMA.begin_statement(), settings(options, "LOCAL"));
            return Ok(Self {
                raw,
                route: Route::Pooler,
                begin: AssertSqlSafe(begin).into_sql_str(),
            });
        }
        // A stricter default would fail where this level waits for a lock.
        let isolation = "SET default_transaction_isolation = 'read committed'";
        let prepare = format!(
            "SET search_path = {SCHEMA_NAME}; {isolation}; {}",
            settings(options, "SESSION")
        );
        sqlx::raw_sql(AssertSqlSafe(prepare)).execute(&mut raw).await?;
        Ok(Self { raw, route: Route::Direct, begin: SqlStr::from_static("BEGIN") })
    }

    /// Binds the values.
    pub(super) fn query(
        &self,
        sql: SqlStr,
        args: &[Arg<'_>],
    ) -> Query<'static, Postgres, PgArguments> {
        let query = sqlx::query(sql).persistent(self.route == Route::Direct);
        args.iter().fold(query, |query, arg| match *arg {
            Arg::Int(value) => query.bind(value),
            Arg::Text(value) => query.bind(value),
            Arg::Bytes(value) => query.bind(value),
            Arg::Id(value) => query.bind(value),
            Arg::Texts(values) => query.bind(values),
            Arg::Ints(values) => query.bind(values),
        })
    }
}

fn settings(options: &PostgresOptions, scope: &str) -> String {
    let millis = super::setting_millis(options.timeout);
    let timeouts = ["statement_timeout", "idle_in_transaction_session_timeout"]
        .map(|name| format!("{name} = {millis}"));
    // Only a warning reveals a commit that the standby lacks.
    let settings = timeouts
        .iter()
        .map(String::as_str)
        .chain(["client_min_messages = warning"])
        .chain(PLANNER_SETTINGS);
    settings.map(|setting| format!("SET {scope} {setting}")).collect::<Vec<_>>().join("; ")
}

impl Columns for PgRow {
    fn decoded<'r, T>(&'r self, column: usize) -> Result<T, StoreError>
    where
        T: Decode<'r, Postgres> + Type<Postgres>,
    {
        self.try_get(column).map_err(|error| classify::store_error(&error))
    }
}
