//! A journal for programs that must not lose or repeat work, even if they are killed.
//!
//! A program locks its subject, writes an entry before it begins something, and finishes the entry
//! afterwards. Entries that are still [unfinished](Journal::unfinished) when it starts tell what
//! the previous process may have done.
//!
//! The program keeps its own tables in the same database. In a [`Change`] they are written together
//! with the end of an entry, so that one is never without the other:
//!
//! ```
//! use counterpart_clients::journal::{Journal, JournalError};
//!
//! const TABLES: &[&str] = &["CREATE TABLE stack (name TEXT PRIMARY KEY, state BLOB NOT NULL) STRICT"];
//!
//! async fn deploy(file: &std::path::Path) -> Result<(), JournalError> {
//!     let mut journal = Journal::open(file, TABLES).await?;
//!     let _lock = journal.lock("shop").await?;
//!     for entry in journal.unfinished("shop").await? {
//!         println!("it is not known whether `{}` was completed", entry.action);
//!     }
//!     let entry = journal.begin("shop", "apply", "3 resources").await?;
//!     let state = b"what the provider returned";
//!
//!     let mut change = journal.change().await?;
//!     let query = sqlx::query("INSERT OR REPLACE INTO stack VALUES (?, ?)").bind("shop").bind(&state[..]);
//!     query.execute(change.connection()).await?;
//!     change.finish(entry, "succeeded", "").await?;
//!     change.commit().await
//! }
//! # let folder = tempfile::tempdir().unwrap();
//! # let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
//! # runtime.block_on(deploy(&folder.path().join("stacks.db"))).unwrap();
//! ```
//!
//! A [`Store`] is the same journal either in a file or on a PostgreSQL server, which a team can
//! share.

mod author;
mod entry;
mod error;
mod lock;
mod open;
mod sql;
mod store;

pub use self::author::Author;
pub use self::entry::{End, Entry, EntryId};
pub use self::error::JournalError;
pub use self::lock::SubjectLock;
pub use self::sql::{Row, Value};
pub use self::store::{
    Existing, Export, ImportError, Location, LockWait, Migration, Program, Setback, Store, Table,
    Transaction, Version,
};

use std::path::PathBuf;

use sqlx::{Connection, Sqlite, SqliteConnection};

use self::sql::Executor;

/// An open journal. Several processes can open the same file.
#[derive(Debug)]
pub struct Journal {
    path: PathBuf,
    connection: SqliteConnection,
}

impl Journal {
    /// Starts a transaction. No other process can write until it ends, so do not wait for anything
    /// else meanwhile.
    pub async fn change(&mut self) -> Result<Change<'_>, JournalError> {
        Ok(Change(self.connection.begin_with("BEGIN IMMEDIATE").await?))
    }

    /// Writes an entry before its work begins.
    pub async fn begin(
        &mut self,
        subject: &str,
        action: &str,
        detail: &str,
    ) -> Result<EntryId, JournalError> {
        let mut change = self.change().await?;
        let entry = change.begin(subject, action, detail).await?;
        change.commit().await?;
        Ok(entry)
    }

    /// Writes the end of an entry. The first end counts: finishing it again has no effect.
    pub async fn finish(
        &mut self,
        entry: EntryId,
        outcome: &str,
        detail: &str,
    ) -> Result<(), JournalError> {
        let mut change = self.change().await?;
        change.finish(entry, outcome, detail).await?;
        change.commit().await
    }

    /// The entries without an end, oldest first.
    pub async fn unfinished(&mut self, subject: &str) -> Result<Vec<Entry>, JournalError> {
        entry::unfinished(Executor::Sqlite(&mut self.connection), subject).await
    }

    /// The latest entries, newest first.
    pub async fn history(&mut self, subject: &str, limit: u32) -> Result<Vec<Entry>, JournalError> {
        entry::history(Executor::Sqlite(&mut self.connection), subject, limit).await
    }

    /// For queries on the program's own tables. Use [`change`](Self::change) to write.
    pub fn connection(&mut self) -> &mut SqliteConnection {
        &mut self.connection
    }
}

/// A transaction on the entries and on the program's own tables. Dropping it undoes all of it.
#[derive(Debug)]
pub struct Change<'j>(sqlx::Transaction<'j, Sqlite>);

impl Change<'_> {
    /// See [`Journal::begin`].
    pub async fn begin(
        &mut self,
        subject: &str,
        action: &str,
        detail: &str,
    ) -> Result<EntryId, JournalError> {
        entry::begin(Executor::Sqlite(&mut self.0), subject, action, detail).await
    }

    /// See [`Journal::finish`].
    pub async fn finish(
        &mut self,
        entry: EntryId,
        outcome: &str,
        detail: &str,
    ) -> Result<(), JournalError> {
        entry::finish(Executor::Sqlite(&mut self.0), entry, outcome, detail).await
    }

    /// For statements on the program's own tables.
    pub fn connection(&mut self) -> &mut SqliteConnection {
        &mut self.0
    }

    /// Returns when everything is on disk.
    pub async fn commit(self) -> Result<(), JournalError> {
        Ok(self.0.commit().await?)
    }
}
