//! Earlier states of a subject, to which an operator can return.
//!
//! A version has the rows of all tables in the form of an export, so a migration of the program
//! need not change it.

use std::time::SystemTime;

use super::export::Tables;
use super::{Export, Migration, Program, Store, Table, Transaction, import};
use crate::journal::sql::Row;
use crate::journal::{JournalError, entry};

/// The number of versions that are kept of each subject.
const KEPT: i64 = 20;

/// The state of a subject before an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Version {
    /// Increases with each version of the subject.
    pub number: i64,
    pub kept_at: SystemTime,
    /// What was about to change the state.
    pub action: String,
}

impl Version {
    /// A program that keeps versions has this among its [migrations](Program::migrations).
    pub const MIGRATION: Migration = Migration {
        sqlite: "CREATE TABLE state_version (
    subject TEXT NOT NULL, number INTEGER NOT NULL, kept_at INTEGER NOT NULL, action TEXT NOT NULL, content TEXT NOT NULL,
    PRIMARY KEY (subject, number)
) STRICT",
        postgres: "CREATE TABLE state_version (
    subject text NOT NULL, number bigint NOT NULL, kept_at bigint NOT NULL, action text NOT NULL, content text NOT NULL,
    PRIMARY KEY (subject, number)
)",
    };
}

impl Store {
    /// The versions of a subject, newest first.
    pub async fn versions(&mut self, subject: &str) -> Result<Vec<Version>, JournalError> {
        const SQL: &str = "SELECT number, kept_at, action FROM state_version WHERE subject = $1 \
                           ORDER BY number DESC";
        let version = |row: &Row| {
            let number = row.integer("number")?;
            let kept_at = entry::time(row.integer("kept_at")?);
            Ok(Version { number, kept_at, action: row.text("action")?.to_owned() })
        };
        self.query(SQL, &[subject.into()]).await?.iter().map(version).collect()
    }

    /// The rows of a table in a version. Returns nothing if there is no such version.
    pub async fn version_rows(
        &mut self,
        subject: &str,
        number: i64,
        table: &Table,
    ) -> Result<Option<Vec<Row>>, JournalError> {
        const SQL: &str = "SELECT content FROM state_version WHERE subject = $1 AND number = $2";
        let Some(row) = self.query(SQL, &[subject.into(), number.into()]).await?.pop() else {
            return Ok(None);
        };
        // The message of the parser could quote a secret.
        let tables = serde_json::from_str::<Tables>(row.text("content")?).ok();
        let rows = tables.and_then(|tables| import::rows(subject, table, &tables).ok());
        rows.map(Some).ok_or_else(|| {
            JournalError::unusable(format!("version {number} of `{subject}` is damaged"))
        })
    }
}

impl Transaction<'_> {
    /// Keeps the rows of a subject as a version, unless it has none, or the latest version has the
    /// same.
    ///
    /// The caller holds the lock of the subject.
    pub async fn keep_version(
        &mut self,
        program: &Program,
        subject: &str,
        action: &str,
    ) -> Result<(), JournalError> {
        const LATEST: &str = "SELECT number, content FROM state_version WHERE subject = $1 ORDER \
                              BY number DESC LIMIT 1";
        const INSERT: &str = "INSERT INTO state_version VALUES ($1, $2, $3, $4, $5)";
        const PRUNE: &str = "DELETE FROM state_version WHERE subject = $1 AND number <= $2";
        let mut export = Export::new(program);
        for table in program.tables {
            let rows = self.executor().query(&table.select_statement(), &[subject.into()]).await?;
            rows.into_iter().for_each(|row| export.add(subject, table.name, row));
        }
        let Some(tables) = export.subjects.get(subject) else { return Ok(()) };
        let content = serde_json::to_string(tables)
            .map_err(|error| JournalError::unusable(error.to_string()))?;
        let number = match self.query(LATEST, &[subject.into()]).await?.pop() {
            Some(latest) if latest.text("content")? == content => return Ok(()),
            Some(latest) => latest.integer("number")? + 1,
            None => 1,
        };
        self.query(
            INSERT,
            &[subject.into(), number.into(), entry::now().into(), action.into(), content.into()],
        )
        .await?;
        self.query(PRUNE, &[subject.into(), (number - KEPT).into()]).await.map(drop)
    }

    /// Deletes all versions of a subject.
    pub async fn discard_versions(&mut self, subject: &str) -> Result<(), JournalError> {
        self.query("DELETE FROM state_version WHERE subject = $1", &[subject.into()])
            .await
            .map(drop)
    }
}
