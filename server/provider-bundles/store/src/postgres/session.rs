//! Runs statements on a connection from the pool, each within the timeout.

use super::classify;
use super::connection::{Connection, Route};
use super::pool::{Pool, Purpose};
use crate::error::StoreError;
use crate::queries::{Arg, Dialects, Session, StatementError};
use sqlx::postgres::PgRow;
use sqlx::{Connection as _, SqlStr};
use std::sync::Arc;
use tokio::sync::OwnedSemaphorePermit;

/// A borrowed connection. Dropping it rolls back an open transaction.
pub(crate) struct PooledSession {
    pool: Arc<Pool>,
    purpose: Purpose,
    /// A running statement owns the connection. If it is cancelled or gets no response, the connection is closed.
    connection: Option<Connection>,
    state: State,
    permit: Option<OwnedSemaphorePermit>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    /// Nothing was sent yet.
    Unused,
    NoTransaction,
    Transaction,
    /// A statement of the transaction has failed. The server would respond to `COMMIT` with a rollback, and no error.
    Aborted,
}

#[derive(Clone, Copy)]
enum Command<'a> {
    Begin,
    /// Statements without arguments and results.
    Script(&'static str),
    Rows(&'static str, &'a [Arg<'a>]),
    Execute(&'static str, &'a [Arg<'a>]),
    /// `COPY … FROM STDIN` with its data.
    Copy(&'a str, &'a [u8]),
}

#[derive(Default)]
struct Response {
    rows: Vec<PgRow>,
    affected: u64,
}

impl PooledSession {
    pub(super) async fn take(pool: &Arc<Pool>, purpose: Purpose) -> Result<Self, StoreError> {
        let permit = Some(pool.permit().await?);
        Ok(Self { pool: pool.clone(), purpose, connection: None, state: State::Unused, permit })
    }

    pub(super) async fn begin(&mut self) -> Result<(), StoreError> {
        self.connect().await?;
        if self.state != State::Transaction {
            self.send(Command::Begin).await?;
            self.state = State::Transaction;
        }
        Ok(())
    }

    pub(crate) async fn commit(&mut self) -> Result<(), StoreError> {
        if self.state == State::Aborted {
            return Err(StoreError::Failed("a statement of the transaction has failed".to_owned()));
        }
        self.send(Command::Script("COMMIT")).await?;
        self.state = State::NoTransaction;
        Ok(())
    }

    /// Runs `COPY … FROM STDIN` within a transaction.
    pub(crate) async fn copy_in(&mut self, statement: &str, data: &[u8]) -> Result<(), StoreError> {
        self.send(Command::Copy(statement, data)).await?;
        Ok(())
    }

    async fn connect(&mut self) -> Result<(), StoreError> {
        if self.state == State::Unused && self.connection.is_none() {
            self.connection = self.pool.take_idle();
            if self.connection.is_none() {
                self.connection = Some(Connection::open(&self.pool.options).await?);
                self.state = State::NoTransaction;
            }
        }
        Ok(())
    }

    /// Runs a statement in the open transaction, or as a transaction of its own.
    async fn run(&mut self, command: Command<'_>) -> Result<Response, StatementError> {
        self.connect().await?;
        let has_pooler = self.connection.as_ref().is_some_and(|connection| connection.route == Route::Pooler);
        if !has_pooler || matches!(self.state, State::Transaction | State::Aborted) {
            return self.send(command).await;
        }
        self.begin().await?;
        let response = self.send(command).await?;
        self.commit().await?;
        Ok(response)
    }

    /// The server may have closed a connection while it was idle. A command without effects is then sent on a new one.
    async fn send(&mut self, command: Command<'_>) -> Result<Response, StatementError> {
        let mut may_repeat = self.state == State::Unused && command.is_repeatable();
        // Until a response arrives, the transaction must count as failed.
        let on_success = if self.state == State::Unused { State::NoTransaction } else { self.state };
        self.state = if on_success == State::Transaction { State::Aborted } else { on_success };
        loop {
            let closed = || StoreError::Unavailable("the connection was lost".to_owned());
            let mut connection = self.connection.take().ok_or_else(closed)?;
            let timeout = self.pool.options.timeout;
            let Ok(result) = tokio::time::timeout(timeout, Box::pin(self.exchange(&mut connection, command))).await
            else {
                self.pool.drop_idle();
                return Err(super::no_response(timeout).into());
            };
            let result = result.map_err(|error| classify::failure(&error));
            if !matches!(result, Err(StatementError::Store(StoreError::Unavailable(_)))) {
                self.connection = Some(connection);
                return result.inspect(|_| self.state = on_success);
            }
            self.pool.drop_idle();
            if !std::mem::take(&mut may_repeat) {
                return result;
            }
            self.connection = Some(Connection::open(&self.pool.options).await?);
        }
    }

    async fn exchange(&mut self, connection: &mut Connection, command: Command<'_>) -> Result<Response, sqlx::Error> {
        self.pool.count(self.purpose, 1);
        let prepared_before = connection.raw.cached_statements_size();
        let mut response = Response::default();
        match command {
            Command::Begin => {
                sqlx::raw_sql(connection.begin.clone()).execute(&mut connection.raw).await?;
            }
            Command::Script(sql) => {
                sqlx::raw_sql(sql).execute(&mut connection.raw).await?;
            }
            Command::Rows(sql, args) => {
                response.rows = connection.query(SqlStr::from_static(sql), args).fetch_all(&mut connection.raw).await?;
            }
            Command::Execute(sql, args) => {
                let query = connection.query(SqlStr::from_static(sql), args);
                response.affected = query.execute(&mut connection.raw).await?.rows_affected();
            }
            Command::Copy(statement, data) => {
                let mut copy = connection.raw.copy_in_raw(statement).await?;
                copy.send(data).await?;
                response.affected = copy.finish().await?;
            }
        }
        // Preparing is a round trip of its own.
        let is_unnamed =
            connection.route == Route::Pooler && matches!(command, Command::Rows(..) | Command::Execute(..));
        let was_prepared = is_unnamed || connection.raw.cached_statements_size() > prepared_before;
        self.pool.count(self.purpose, u64::from(was_prepared));
        Ok(response)
    }
}

impl Command<'_> {
    fn is_repeatable(self) -> bool {
        match self {
            Self::Begin => true,
            Self::Rows(sql, _) => sql.starts_with("SELECT "),
            Self::Script(_) | Self::Execute(..) | Self::Copy(..) => false,
        }
    }
}

impl Session for PooledSession {
    type Row = PgRow;

    fn dialect(sql: &Dialects) -> &'static str {
        sql.postgres
    }
    async fn rows(&mut self, sql: &'static str, args: &[Arg<'_>]) -> Result<Vec<PgRow>, StatementError> {
        Ok(self.run(Command::Rows(sql, args)).await?.rows)
    }
    async fn execute(&mut self, sql: &'static str, args: &[Arg<'_>]) -> Result<u64, StatementError> {
        Ok(self.run(Command::Execute(sql, args)).await?.affected)
    }
}

impl Drop for PooledSession {
    fn drop(&mut self) {
        let Some(mut connection) = self.connection.take() else { return };
        if matches!(self.state, State::Unused | State::NoTransaction) {
            return self.pool.put_back(connection);
        }
        // Without a runtime the connection is closed, which also rolls back.
        let Ok(runtime) = tokio::runtime::Handle::try_current() else { return };
        let (pool, permit) = (self.pool.clone(), self.permit.take());
        pool.count(self.purpose, 1);
        runtime.spawn(async move {
            let rollback = sqlx::raw_sql("ROLLBACK").execute(&mut connection.raw);
            if let Ok(Ok(_)) = tokio::time::timeout(pool.options.timeout, rollback).await {
                pool.put_back(connection);
            }
            drop(permit);
        });
    }
}
