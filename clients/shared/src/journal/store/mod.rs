//! A journal with the tables of a program, in a file or on a PostgreSQL server.

mod export;
mod import;
mod location;
mod locking;
mod server;
mod server_lock;
mod setback;
mod versions;

pub use self::export::Export;
pub use self::import::{Existing, ImportError};
pub use self::location::Location;
pub use self::locking::LockWait;
pub(crate) use self::server_lock::ServerLock;
pub use self::setback::Setback;
pub use self::versions::Version;

use std::sync::Weak;

use sqlx::{Connection, Postgres, Sqlite};

use self::server::Server;
use crate::journal::entry::{now, storable};
use crate::journal::sql::{Executor, Row, Value};
use crate::journal::{Author, Entry, EntryId, Journal, JournalError};

/// The tables that a program keeps next to the journal.
#[derive(Debug)]
pub struct Program {
    /// The name of its PostgreSQL schema, which also marks its exports.
    pub schema: &'static str,
    /// Each runs once for a database, in this order. Never change a released one.
    pub migrations: &'static [Migration],
    /// All tables after the last migration. A column that a migration adds needs a default, for the
    /// rows of older exports.
    pub tables: &'static [Table],
}

/// The same change of tables for both engines. In PostgreSQL, columns have the types `text`,
/// `bigint` and `bytea`.
#[derive(Debug)]
pub struct Migration {
    pub sqlite: &'static str,
    pub postgres: &'static str,
}

/// What exports need to know about a table.
#[derive(Debug)]
pub struct Table {
    pub name: &'static str,
    /// All columns. The first one contains the subject.
    pub columns: &'static [&'static str],
    /// The column that contains an [`EntryId`], which changes in an import.
    pub entry_column: Option<&'static str>,
}

/// An open journal with the tables of a program. Several processes can open the same one.
#[derive(Debug)]
pub struct Store {
    location: Location,
    program: &'static Program,
    engine: Engine,
    lock_wait: Option<LockWait>,
    /// The subjects of the locks that it has returned.
    locked: Vec<Weak<str>>,
}

#[derive(Debug)]
enum Engine {
    File(Journal),
    Server(Box<Server>),
}

impl Store {
    /// Opens a store, and creates its file or its tables if they are missing.
    pub async fn open(
        location: &Location,
        program: &'static Program,
    ) -> Result<Self, JournalError> {
        let engine = match location {
            Location::File(path) => {
                let scripts: Vec<&str> =
                    program.migrations.iter().map(|migration| migration.sqlite).collect();
                Engine::File(Journal::open(path, &scripts).await?)
            }
            Location::Postgres(address) => {
                let mut server = Server::connect(address, program).await?;
                server.migrate(program).await?;
                Engine::Server(Box::new(server))
            }
        };
        Ok(Self {
            location: location.clone(),
            program,
            engine,
            lock_wait: None,
            locked: Vec::new(),
        })
    }

    /// Opens a store if it exists, so that a mistyped location does not look like an empty state.
    pub async fn find(
        location: &Location,
        program: &'static Program,
    ) -> Result<Option<Self>, JournalError> {
        let exists = match location {
            // If that cannot be told, opening it reports the reason.
            Location::File(path) => path.is_symlink() || path.try_exists().unwrap_or(true),
            Location::Postgres(address) => {
                Server::connect(address, program).await?.has_tables(program).await?
            }
        };
        if exists { Self::open(location, program).await.map(Some) } else { Ok(None) }
    }

    pub fn location(&self) -> &Location {
        &self.location
    }

    pub(crate) fn program(&self) -> &'static Program {
        self.program
    }

    /// Starts a transaction that writes. It can block other processes, so do not wait for anything
    /// else meanwhile.
    pub async fn change(&mut self) -> Result<Transaction<'_>, JournalError> {
        let author = self.program.records_authors().then(Author::of_this_process);
        let open = match &mut self.engine {
            Engine::File(journal) => {
                Open::Sqlite(journal.connection.begin_with("BEGIN IMMEDIATE").await?)
            }
            Engine::Server(server) => Open::Postgres(server.begin_write().await?),
        };
        Ok(Transaction { open, author })
    }

    /// Reads from the program's tables, with parameters `$1`, `$2` and so on.
    pub async fn query(
        &mut self,
        sql: &'static str,
        parameters: &[Value],
    ) -> Result<Vec<Row>, JournalError> {
        let mut transaction = self.read().await?;
        let rows = transaction.query(sql, parameters).await?;
        transaction.commit().await.map(|()| rows)
    }

    /// The entries without an end, oldest first.
    pub async fn unfinished(&mut self, subject: &str) -> Result<Vec<Entry>, JournalError> {
        const SQL: &str =
            "SELECT * FROM journal WHERE subject = $1 AND outcome IS NULL ORDER BY id";
        self.query(SQL, &[subject.into()]).await?.iter().map(Entry::from_row).collect()
    }

    /// The latest entries, newest first.
    pub async fn history(&mut self, subject: &str, limit: u32) -> Result<Vec<Entry>, JournalError> {
        const SQL: &str = "SELECT * FROM journal WHERE subject = $1 ORDER BY id DESC LIMIT $2";
        let rows = self.query(SQL, &[subject.into(), i64::from(limit).into()]).await?;
        rows.iter().map(Entry::from_row).collect()
    }

    /// The subjects that have entries or rows, in alphabetical order.
    pub async fn subjects(&mut self) -> Result<Vec<String>, JournalError> {
        let mut sql = "SELECT DISTINCT subject FROM journal".to_owned();
        for table in self.program.tables {
            sql.push_str(&format!(" UNION SELECT {} FROM {}", table.subject_column(), table.name));
        }
        let mut transaction = self.read().await?;
        let rows = transaction.executor().query(&sql, &[]).await?;
        transaction.commit().await?;
        let mut subjects = rows
            .iter()
            .map(|row| row.text("subject").map(str::to_owned))
            .collect::<Result<Vec<_>, _>>()?;
        subjects.sort();
        Ok(subjects)
    }

    /// Merges the write-ahead log of a file, so that a copy of the main file is a complete backup.
    /// A failure loses nothing.
    pub async fn merge_log(&mut self) {
        if let Engine::File(journal) = &mut self.engine {
            let _ = sqlx::raw_sql("PRAGMA wal_checkpoint(TRUNCATE)")
                .execute(&mut journal.connection)
                .await;
        }
    }

    async fn read(&mut self) -> Result<Transaction<'_>, JournalError> {
        let open = match &mut self.engine {
            Engine::File(journal) => Open::Sqlite(journal.connection.begin().await?),
            Engine::Server(server) => Open::Postgres(server.begin().await?),
        };
        Ok(Transaction { open, author: None })
    }
}

impl Table {
    fn subject_column(&self) -> &'static str {
        self.columns.first().expect("a table has a column for the subject")
    }

    /// The query for the rows of the subject `$1`.
    fn select_statement(&self) -> String {
        format!(
            "SELECT {} FROM {} WHERE {} = $1",
            self.columns.join(", "),
            self.name,
            self.subject_column()
        )
    }
}

/// A transaction on the entries and on the program's tables. Dropping it undoes all of it.
#[derive(Debug)]
pub struct Transaction<'s> {
    open: Open<'s>,
    /// Nothing if the program records no authors.
    author: Option<&'static Author>,
}

#[derive(Debug)]
enum Open<'s> {
    Sqlite(sqlx::Transaction<'s, Sqlite>),
    Postgres(sqlx::Transaction<'s, Postgres>),
}

impl Transaction<'_> {
    /// Writes an entry before its work begins.
    pub async fn begin(
        &mut self,
        subject: &str,
        action: &str,
        detail: &str,
    ) -> Result<EntryId, JournalError> {
        const SQL: &str = "INSERT INTO journal (subject, action, detail, begun_at) VALUES ($1, $2, \
                           $3, $4) RETURNING id";
        const SIGN: &str = "UPDATE journal SET author = $1 WHERE id = $2";
        let rows = self
            .query(SQL, &[subject.into(), action.into(), storable(detail), now().into()])
            .await?;
        let entry = EntryId(rows.first().unwrap_or(&Row::default()).integer("id")?);
        if let Some(author) = self.author {
            self.query(SIGN, &[author.as_str().into(), entry.0.into()]).await?;
        }
        Ok(entry)
    }

    /// Writes the end of an entry. The first end counts: finishing it again has no effect.
    pub async fn finish(
        &mut self,
        entry: EntryId,
        outcome: &str,
        detail: &str,
    ) -> Result<(), JournalError> {
        const SQL: &str = "UPDATE journal SET outcome = $1, outcome_detail = $2, ended_at = $3 \
                           WHERE id = $4 AND outcome IS NULL";
        self.query(SQL, &[outcome.into(), storable(detail), now().into(), entry.0.into()])
            .await
            .map(drop)
    }

    /// Runs a statement with parameters `$1`, `$2` and so on, and returns its rows, such as those
    /// of `RETURNING`. After an error, the transaction must be dropped.
    pub async fn query(
        &mut self,
        sql: &'static str,
        parameters: &[Value],
    ) -> Result<Vec<Row>, JournalError> {
        self.executor().query(sql, parameters).await
    }

    /// Returns when everything is on disk.
    pub async fn commit(self) -> Result<(), JournalError> {
        Ok(match self.open {
            Open::Sqlite(transaction) => transaction.commit().await,
            Open::Postgres(transaction) => transaction.commit().await,
        }?)
    }

    fn executor(&mut self) -> Executor<'_> {
        match &mut self.open {
            Open::Sqlite(transaction) => Executor::Sqlite(transaction),
            Open::Postgres(transaction) => Executor::Postgres(transaction),
        }
    }
}
