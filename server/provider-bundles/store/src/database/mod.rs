//! A database on either engine.

mod administration;
mod operations;
mod session;

use self::session::AnySession;
use crate::error::StoreError;
use crate::location::Location;
use crate::postgres::{Postgres, Purpose, ServerLock, ServerRole};
use crate::queries::{audit, relationships};
use crate::sqlite::Sqlite;
use counterpart_database::OpenError;

/// An open database on either engine. Clones share it.
///
/// Each operation of its traits runs in a span named `database` at the level DEBUG, which names the
/// engine and the operation and contains no values.
#[derive(Debug, Clone)]
pub enum Database {
    Sqlite(Sqlite),
    Postgres(Postgres),
}

/// A write transaction of a [`Database`]. On SQLite, only one exists at a time. On PostgreSQL, it
/// waits only for those that change the same record or use the same slug.
pub struct DatabaseChange {
    session: AnySession<'static>,
    /// Also keeps a file locked until the transaction ends.
    database: Database,
}

impl Database {
    /// Opens a database for a server. Creates the file or the tables, and updates an older schema.
    pub async fn open(location: &Location) -> Result<Self, OpenError> {
        match location {
            Location::File(path) => Sqlite::open(path).await.map(Self::Sqlite),
            Location::Server(address) => Postgres::open(address.clone()).await.map(Self::Postgres),
        }
    }

    /// Opens a database like [`open`](Self::open), even if a server has its file open.
    pub async fn open_shared(location: &Location) -> Result<Self, OpenError> {
        match location {
            Location::File(path) => Sqlite::open_shared(path).await.map(Self::Sqlite),
            Location::Server(_) => Self::open(location).await,
        }
    }

    /// Fails if [`open_shared`](Self::open_shared) has left an older schema, because an older
    /// server has the file open.
    pub async fn check_schema(&self) -> Result<(), OpenError> {
        match self {
            Self::Sqlite(sqlite) => sqlite.check_schema().await,
            Self::Postgres(_) => Ok(()),
        }
    }

    /// Opens a database for a command that reads. Nothing is created or migrated.
    pub async fn open_to_read(location: &Location) -> Result<Self, OpenError> {
        match location {
            Location::File(path) => Sqlite::open_to_read(path).await.map(Self::Sqlite),
            Location::Server(address) => {
                Postgres::open_existing(address.clone()).await.map(Self::Postgres)
            }
        }
    }

    /// Takes the right to serve. Returns `None` if another server excludes this one. For a file,
    /// [`open`](Self::open) has already excluded all others.
    pub async fn try_lock(&self, role: ServerRole) -> Result<Option<ServerLock>, StoreError> {
        match self {
            Self::Sqlite(_) => Ok(Some(ServerLock::of_file())),
            Self::Postgres(postgres) => postgres.try_lock(role).await,
        }
    }

    /// Checks that the database can be read.
    pub async fn probe(&self) -> Result<(), StoreError> {
        audit::head(&mut self.read(Purpose::Background).await?).await.map(drop)
    }

    /// Those of the relationships that are not stored, in the same order.
    pub async fn absent(&self, relationships: &[String]) -> Result<Vec<String>, StoreError> {
        relationships::absent(&mut self.read(Purpose::Background).await?, relationships).await
    }

    /// A random name that the database got with its tables. Its backups and its copy on PostgreSQL
    /// have the same one.
    pub async fn installation(&self) -> Result<String, StoreError> {
        relationships::installation(&mut self.read(Purpose::Background).await?).await
    }

    /// Moves new audit rows into the hash chain, and never returns. A server runs it in a task.
    pub async fn keep_sealing(self) {
        match self {
            // Rows are sealed as they are written.
            Self::Sqlite(_) => std::future::pending().await,
            Self::Postgres(postgres) => postgres.keep_sealing().await,
        }
    }

    /// Number of audit rows that are durable, and not yet in the chain.
    pub async fn unsealed_rows(&self) -> Result<u64, StoreError> {
        match self {
            Self::Sqlite(_) => Ok(0),
            Self::Postgres(postgres) => postgres.unsealed_rows().await,
        }
    }

    /// See [`Postgres::round_trips`]. A file has none.
    pub fn round_trips(&self) -> u64 {
        match self {
            Self::Sqlite(_) => 0,
            Self::Postgres(postgres) => postgres.round_trips(),
        }
    }

    /// See [`Postgres::background_round_trips`]. A file has none.
    pub fn background_round_trips(&self) -> u64 {
        match self {
            Self::Sqlite(_) => 0,
            Self::Postgres(postgres) => postgres.background_round_trips(),
        }
    }

    /// Waits for running operations, and closes the database.
    pub async fn close(&self) {
        match self {
            Self::Sqlite(sqlite) => sqlite.close().await,
            Self::Postgres(postgres) => postgres.close().await,
        }
    }

    /// Inserts a Cloud during the next deletion of a bundle, between counting references and
    /// deleting. Locks keep real races from producing this order.
    #[cfg(feature = "failpoints")]
    pub fn attach_in_next_delete(&self, cloud: crate::NewCloud) {
        self.failpoint().set(cloud);
    }

    #[cfg(feature = "failpoints")]
    fn failpoint(&self) -> &crate::failpoint::Failpoint {
        match self {
            Self::Sqlite(sqlite) => sqlite.failpoint(),
            Self::Postgres(postgres) => &postgres.failpoint,
        }
    }
}

impl From<Sqlite> for Database {
    fn from(sqlite: Sqlite) -> Self {
        Self::Sqlite(sqlite)
    }
}

impl From<Postgres> for Database {
    fn from(postgres: Postgres) -> Self {
        Self::Postgres(postgres)
    }
}
