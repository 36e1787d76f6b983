//! Runs statements on a connection from the pool, each within the timeout.

use super::connection::{Connection, Route};
use super::pool::{Pool, Purpose};
use super::{classify, warnings};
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
    connection: Option<Connection>,
    /// While a statement has no response: the statement that makes the connection reusable after
    /// it.
    reset: Option<&'static str>,
    state: State,
    permit: Option<OwnedSemaphorePermit>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    /// Nothing was sent yet.
    Unused,
    NoTransaction,
    Transaction,
    /// A statement of the transaction has failed. The server would respond to `COMMIT` with a
    /// rollback, and no error.
    Aborted,
}

#[derive(Clone, Copy)]
enum Command<'a> {
    Begin,
    Commit,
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
        Ok(Self {
            pool: pool.clone(),
            purpose,
            connection: None,
            reset: None,
            state: State::Unused,
            permit,
        })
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
        self.send(Command::Commit).await?;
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
        let has_pooler =
            self.connection.as_ref().is_some_and(|connection| connection.route == Route::Pooler);
        if !has_pooler || matches!(self.state, State::Transaction | State::Aborted) {
            return self.send(command).await;
        }
        self.begin().await?;
        let response = self.send(command).await?;
        self.commit().await?;
        Ok(response)
    }

    /// The server may have closed a connection while it was idle. A command without effects is then
    /// sent on a new one.
    async fn send(&mut self, command: Command<'_>) -> Result<Response, StatementError> {
        if self.reset.is_some() {
            self.hand_back();
        }
        let mut may_repeat = self.state == State::Unused && command.is_repeatable();
        // Until a response arrives, the transaction must count as failed.
        let on_success =
            if self.state == State::Unused { State::NoTransaction } else { self.state };
        self.state = if on_success == State::Transaction { State::Aborted } else { on_success };
        let commits = command.commits(self.state);
        loop {
            let timeout = self.pool.options.timeout;
            let Ok(result) = tokio::time::timeout(timeout, Box::pin(self.attempt(command))).await
            else {
                self.pool.drop_idle();
                self.hand_back();
                let error = super::no_response(timeout);
                return Err(StatementError::Store(if commits {
                    classify::unknown_outcome(error)
                } else {
                    error
                }));
            };
            if !matches!(result, Err(StatementError::Store(StoreError::Unavailable(_)))) {
                return result.inspect(|_| self.state = on_success);
            }
            self.connection = None;
            self.pool.drop_idle();
            if !std::mem::take(&mut may_repeat) {
                return result;
            }
            self.connection = Some(Connection::open(&self.pool.options).await?);
        }
    }

    async fn attempt(&mut self, command: Command<'_>) -> Result<Response, StatementError> {
        let closed = || StoreError::Unavailable("the connection was lost".to_owned());
        let connection = self.connection.as_mut().ok_or_else(closed)?;
        let is_alone = self.state == State::NoTransaction && !matches!(command, Command::Begin);
        self.reset = Some(if is_alone { "SELECT" } else { "ROLLBACK" });
        let exchange = command.exchange(connection, &self.pool, self.purpose);
        let commits = command.commits(self.state);
        let (result, mut warning) =
            if commits { warnings::listen(exchange).await } else { (exchange.await, None) };
        self.reset = None;
        let response = result.map_err(|error| {
            if commits && classify::is_disconnection(&error) {
                StatementError::Store(classify::unknown_outcome(classify::store_error(&error)))
            } else {
                classify::failure(&error)
            }
        })?;
        if let Some(first) = warning {
            self.reset = Some("ROLLBACK");
            warning = Box::pin(warnings::confirm(connection, first))
                .await
                .unwrap_or_else(|error| Some(error.to_string()));
            self.reset = None;
        }
        match warning {
            Some(warning) => {
                let error =
                    StoreError::Unavailable(format!("the commit was not confirmed: {warning}"));
                Err(classify::unknown_outcome(error).into())
            }
            None => Ok(response),
        }
    }

    /// Returns the connection to the pool. Its place is free when it has neither a statement nor a
    /// transaction.
    fn hand_back(&mut self) {
        let Some(connection) = self.connection.take() else { return };
        let rollback =
            matches!(self.state, State::Transaction | State::Aborted).then_some("ROLLBACK");
        let Some(reset) = self.reset.take().or(rollback) else {
            return self.pool.put_back(connection);
        };
        // Without a runtime the connection is closed, which also rolls back.
        let Ok(runtime) = tokio::runtime::Handle::try_current() else { return };
        let pool = self.pool.clone();
        let permit = self.permit.take();
        pool.count(self.purpose, 1);
        runtime.spawn(async move {
            pool.recover(connection, reset).await;
            drop(permit);
        });
    }
}

impl Command<'_> {
    async fn exchange(
        self,
        connection: &mut Connection,
        pool: &Pool,
        purpose: Purpose,
    ) -> Result<Response, sqlx::Error> {
        pool.count(purpose, 1);
        let prepared_before = connection.raw.cached_statements_size();
        let mut response = Response::default();
        match self {
            Self::Begin => {
                sqlx::raw_sql(connection.begin.clone()).execute(&mut connection.raw).await?;
            }
            Self::Commit => {
                sqlx::raw_sql("COMMIT").execute(&mut connection.raw).await?;
            }
            Self::Rows(sql, args) => {
                response.rows = connection
                    .query(SqlStr::from_static(sql), args)
                    .fetch_all(&mut connection.raw)
                    .await?;
            }
            Self::Execute(sql, args) => {
                let query = connection.query(SqlStr::from_static(sql), args);
                response.affected = query.execute(&mut connection.raw).await?.rows_affected();
            }
            Self::Copy(statement, data) => {
                let mut copy = connection.raw.copy_in_raw(statement).await?;
                copy.send(data).await?;
                response.affected = copy.finish().await?;
            }
        }
        // Preparing is a round trip of its own.
        let is_unnamed =
            connection.route == Route::Pooler && matches!(self, Self::Rows(..) | Self::Execute(..));
        let was_prepared = is_unnamed || connection.raw.cached_statements_size() > prepared_before;
        pool.count(purpose, u64::from(was_prepared));
        Ok(response)
    }

    fn commits(self, state: State) -> bool {
        matches!(self, Self::Commit) || (state == State::NoTransaction && !self.is_repeatable())
    }

    fn is_repeatable(self) -> bool {
        match self {
            Self::Begin => true,
            Self::Rows(sql, _) => sql.starts_with("SELECT "),
            Self::Commit | Self::Execute(..) | Self::Copy(..) => false,
        }
    }
}

impl Session for PooledSession {
    type Row = PgRow;

    fn dialect(&self, sql: &Dialects) -> &'static str {
        sql.postgres
    }

    async fn rows(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<Vec<PgRow>, StatementError> {
        Ok(self.run(Command::Rows(sql, args)).await?.rows)
    }

    async fn execute(
        &mut self,
        sql: &'static str,
        args: &[Arg<'_>],
    ) -> Result<u64, StatementError> {
        Ok(self.run(Command::Execute(sql, args)).await?.affected)
    }
}

impl Drop for PooledSession {
    fn drop(&mut self) {
        self.hand_back();
    }
}
