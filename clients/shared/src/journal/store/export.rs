//! The state of some subjects as a JSON document, which either engine can import.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use counterpart_database::private_file;
use serde::{Deserialize, Serialize};

use super::{Open, Program, Store};
use crate::journal::JournalError;
use crate::journal::sql::{Row, Value};

/// The name of the entries among the tables of an export.
pub(super) const JOURNAL: &str = "journal";

/// Rows and entries of subjects. It contains all secrets of the state.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Export {
    pub(super) program: String,
    /// The number of migrations of the program that wrote it.
    pub(super) version: usize,
    pub(super) subjects: BTreeMap<String, Tables>,
}

pub(super) type Tables = BTreeMap<String, Vec<BTreeMap<String, Cell>>>;

#[derive(Debug, Serialize, Deserialize)]
#[serde(untagged, expecting = "expected null, an integer, a string, or an object with `base64`")]
pub(super) enum Cell {
    Null,
    Integer(i64),
    Text(String),
    Bytes { base64: String },
}

impl Export {
    /// An export without subjects, for a state that could not be stored.
    pub fn new(program: &Program) -> Self {
        Self {
            program: program.schema.to_owned(),
            version: program.migrations.len(),
            subjects: BTreeMap::new(),
        }
    }

    /// Adds a row to a table of a subject.
    pub fn add(&mut self, subject: &str, table: &str, row: Row) {
        let cells = row.0.into_iter().map(|(column, value)| (column, value.into())).collect();
        self.subjects
            .entry(subject.to_owned())
            .or_default()
            .entry(table.to_owned())
            .or_default()
            .push(cells);
    }

    /// The subjects in alphabetical order.
    pub fn subjects(&self) -> impl Iterator<Item = &str> {
        self.subjects.keys().map(String::as_str)
    }

    /// Writes the document.
    pub fn write(&self, output: impl Write) -> io::Result<()> {
        let mut output = io::BufWriter::new(output);
        serde_json::to_writer_pretty(&mut output, self)?;
        output.write_all(b"\n")?;
        output.flush()
    }

    /// Writes the document to a new file that only its owner can read. An existing file is an
    /// error, and a failure leaves no file.
    pub fn save(&self, path: &Path) -> io::Result<()> {
        let file = private_file().write(true).create_new(true).open(path)?;
        if let Err(error) = self.write(&file).and_then(|()| file.sync_all()) {
            let _ = fs::remove_file(path);
            return Err(error);
        }
        // Makes the name durable too. Not every file system can do that.
        let _ = counterpart_files::sync_directory(path);
        Ok(())
    }
}

impl Store {
    /// Reads the rows and entries of subjects as they are at one moment. Subjects without any are
    /// omitted.
    pub async fn export(&mut self, subjects: &[String]) -> Result<Export, JournalError> {
        let mut export = Export::new(self.program);
        let mut queries =
            vec![(JOURNAL, "SELECT * FROM journal WHERE subject = $1 ORDER BY id".to_owned())];
        queries
            .extend(self.program.tables.iter().map(|table| (table.name, table.select_statement())));
        let mut transaction = self.read().await?;
        if let Open::Postgres(connection) = &mut transaction.open {
            sqlx::raw_sql("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
                .execute(&mut **connection)
                .await?;
        }
        for subject in subjects {
            for (table, sql) in &queries {
                let rows = transaction.executor().query(sql, &[subject.as_str().into()]).await?;
                for mut row in rows {
                    // An entry without an author is exported as the release that wrote it did.
                    row.0.retain(|column, value| {
                        *table != JOURNAL || column != "author" || *value != Value::Null
                    });
                    export.add(subject, table, row);
                }
            }
        }
        transaction.commit().await.map(|()| export)
    }
}

impl From<Value> for Cell {
    fn from(value: Value) -> Self {
        match value {
            Value::Null => Self::Null,
            Value::Integer(number) => Self::Integer(number),
            Value::Text(text) => Self::Text(text),
            Value::Bytes(bytes) => Self::Bytes { base64: STANDARD.encode(bytes) },
        }
    }
}

impl Cell {
    /// Returns nothing if the Base64 is invalid.
    pub(super) fn to_value(&self) -> Option<Value> {
        Some(match self {
            Self::Null => Value::Null,
            Self::Integer(number) => Value::Integer(*number),
            Self::Text(text) => Value::Text(text.clone()),
            Self::Bytes { base64 } => Value::Bytes(STANDARD.decode(base64).ok()?),
        })
    }
}
