//! Who runs a command, for the history and for the messages of a lock.

use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::{env, fmt};

use serde::Serialize;

use crate::console::printable;
use crate::journal::{EntryId, JournalError, Migration, Program, Row, Store};

/// `user@machine`, or the value of the variable `COUNTERPART_AUTHOR`. Each process states it, so it
/// proves nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Author(String);

impl Author {
    /// A program that records the authors of its entries has this among its
    /// [migrations](Program::migrations).
    pub const MIGRATION: Migration = Migration { sqlite: ADD_COLUMN, postgres: ADD_COLUMN };

    /// The name, which is safe for a terminal.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The name that this process records in its entries.
    pub fn of_this_process() -> &'static Self {
        static AUTHOR: LazyLock<Author> = LazyLock::new(|| {
            let name = variable("COUNTERPART_AUTHOR")
                .unwrap_or_else(|| format!("{}@{}", user(), machine()));
            Author(printable(&name, MAX_LENGTH))
        });
        &AUTHOR
    }

    /// Reads a name that another process has stored.
    pub(crate) fn from_stored(name: &str) -> Option<Self> {
        non_empty(&printable(name, MAX_LENGTH)).map(Self)
    }
}

impl fmt::Display for Author {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0)
    }
}

impl Store {
    /// Who began the entries of a subject. Entries from before [`Author::MIGRATION`] are absent.
    pub async fn authors(
        &mut self,
        subject: &str,
    ) -> Result<BTreeMap<EntryId, Author>, JournalError> {
        const SQL: &str =
            "SELECT id, author FROM journal WHERE subject = $1 AND author IS NOT NULL";
        if !self.program().records_authors() {
            return Ok(BTreeMap::new());
        }
        let author = |row: &Row| {
            Ok((EntryId(row.integer("id")?), Author(printable(row.text("author")?, MAX_LENGTH))))
        };
        self.query(SQL, &[subject.into()]).await?.iter().map(author).collect()
    }
}

impl Program {
    pub(crate) fn records_authors(&self) -> bool {
        self.migrations.iter().any(|migration| migration.sqlite == ADD_COLUMN)
    }
}

const ADD_COLUMN: &str = "ALTER TABLE journal ADD COLUMN author TEXT";

/// In characters.
const MAX_LENGTH: usize = 200;

/// Containers and services often lack the variables.
fn user() -> String {
    let name = ["USER", "LOGNAME", "USERNAME"].into_iter().find_map(variable);
    name.or_else(|| whoami::username().ok()).unwrap_or_else(|| "unknown".to_owned())
}

fn machine() -> String {
    whoami::hostname().unwrap_or_else(|_| "unknown".to_owned())
}

fn variable(name: &str) -> Option<String> {
    non_empty(&env::var(name).ok()?)
}

fn non_empty(text: &str) -> Option<String> {
    Some(text.trim().to_owned()).filter(|text| !text.is_empty())
}
