//! Conduit, the backend of the RealWorld project, on SQLite.

mod errors;
mod handlers;
mod sessions;

use std::path::Path;

use conduit_api::prelude::*;
use sqlx::SqlitePool;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode};

use crate::errors::Mistake;

/// Everything that handlers share. It implements the traits of `conduit_api::server`.
#[derive(Debug, Clone)]
pub struct App {
    database: SqlitePool,
}

impl App {
    /// Opens the database, and creates it if the file does not exist.
    pub async fn open(database: impl AsRef<Path>) -> Result<Self, sqlx::Error> {
        let options = SqliteConnectOptions::new().filename(database).create_if_missing(true);
        let database =
            SqlitePool::connect_with(options.journal_mode(SqliteJournalMode::Wal)).await?;
        sqlx::raw_sql(include_str!("schema.sql")).execute(&database).await?;
        Ok(Self { database })
    }

    /// The service of the contract, whose paths begin with `/api` in production.
    pub fn into_service(self) -> Service {
        Router::shared(self)
            .map_error(|mistake: &Mistake| Some(mistake.to_problem()))
            .into_service()
    }
}
