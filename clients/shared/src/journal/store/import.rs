//! Writes an export into a store.
//!
//! The rows of a subject replace the present ones. Its entries are merged with the present history,
//! so that none is lost and none appears twice.

use std::collections::{BTreeMap, VecDeque};
use std::time::SystemTime;

use super::export::{Cell, Export, JOURNAL, Tables};
use super::{Program, Store, Table, Transaction};
use crate::journal::sql::{Row, Value};
use crate::journal::{Entry, JournalError, entry};

const ENTRIES: Table = Table {
    name: JOURNAL,
    columns: &[
        "subject",
        "id",
        "action",
        "detail",
        "begun_at",
        "outcome",
        "outcome_detail",
        "ended_at",
        "author",
    ],
    entry_column: None,
};

/// What happens to a subject that already has rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Existing {
    Refuse,
    Replace,
}

/// Why an import was refused. Nothing was changed.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ImportError {
    /// The document is no export of this program, for this reason.
    #[error("failed to import the file: {0}")]
    Invalid(String),
    /// This subject already has rows.
    #[error("the state already contains `{0}`, so nothing was imported")]
    Exists(String),
    #[error(transparent)]
    Store(#[from] JournalError),
}

impl Export {
    /// Reads a document, and checks that it belongs to the program.
    pub fn parse(document: &[u8], program: &Program) -> Result<Self, ImportError> {
        let text = counterpart_files::decode_text(document)
            .map_err(|error| invalid(format!("it is {error}")))?;
        // The message of the parser could quote a secret.
        let export: Self = serde_json::from_str(&text).map_err(|error| {
            let problem = if error.is_eof() {
                "it is truncated"
            } else {
                "it is not the output of `state export`"
            };
            invalid(format!("{problem} (line {}, column {})", error.line(), error.column()))
        })?;
        if export.program != program.schema {
            return Err(invalid("it was written by another program"));
        }
        if export.version > program.migrations.len() {
            return Err(invalid("it was written by a newer version of this program"));
        }
        Ok(export)
    }

    /// The rows of a subject in a table, so that a program can check them before they replace its
    /// own.
    pub fn rows(&self, subject: &str, table: &Table) -> Result<Vec<Row>, ImportError> {
        self.subjects.get(subject).map_or(Ok(Vec::new()), |tables| rows(subject, table, tables))
    }
}

impl Store {
    /// Locks the subjects of an export, and writes all of them or none. Each gets an entry
    /// `state import` with this outcome.
    ///
    /// It uses the locks that the caller has taken from this store, for example to ask about a
    /// [`Setback`](super::Setback).
    pub async fn import(
        &mut self,
        export: &Export,
        existing: Existing,
        outcome: &str,
    ) -> Result<(), ImportError> {
        let program = self.program;
        let mut locks = Vec::new();
        for subject in export.subjects() {
            if !self.has_locked(subject) {
                locks.push(self.lock(subject).await?);
            }
        }
        let mut transaction = self.change().await?;
        for (subject, tables) in &export.subjects {
            let mut import =
                Import { transaction: &mut transaction, subject, entries: BTreeMap::new() };
            import.subject(program, tables, existing).await?;
            let entry = transaction.begin(subject, "state import", "").await?;
            transaction.finish(entry, outcome, "").await?;
        }
        transaction.commit().await?;
        self.merge_log().await;
        Ok(())
    }
}

/// The import of one subject.
struct Import<'i, 's> {
    transaction: &'i mut Transaction<'s>,
    subject: &'i str,
    /// The IDs of entries in the store, by their IDs in the export.
    entries: BTreeMap<i64, i64>,
}

impl Import<'_, '_> {
    async fn subject(
        &mut self,
        program: &Program,
        tables: &Tables,
        existing: Existing,
    ) -> Result<(), ImportError> {
        let is_known = |name: &String| {
            name == JOURNAL || program.tables.iter().any(|table| table.name == name)
        };
        if !tables.keys().all(is_known) {
            return Err(invalid("it contains an unknown table"));
        }
        for table in program.tables {
            let sql = format!(
                "DELETE FROM {0} WHERE {1} = $1 RETURNING {1}",
                table.name,
                table.subject_column()
            );
            let deleted = self.transaction.executor().query(&sql, &[self.subject.into()]).await?;
            if existing == Existing::Refuse && !deleted.is_empty() {
                return Err(ImportError::Exists(self.subject.to_owned()));
            }
        }
        self.merge_entries(rows(self.subject, &ENTRIES, tables)?).await?;
        for table in program.tables {
            for mut row in rows(self.subject, table, tables)? {
                if let Some(Value::Integer(id)) =
                    table.entry_column.and_then(|column| row.0.get_mut(column))
                {
                    // No entry has the ID 0, so the row cannot refer to an entry of another
                    // subject.
                    *id = self.entries.get(id).copied().unwrap_or(0);
                }
                self.insert(table, row, "").await?;
            }
        }
        Ok(())
    }

    async fn merge_entries(&mut self, imported: Vec<Row>) -> Result<(), ImportError> {
        const PRESENT: &str =
            "SELECT id, begun_at, action, detail FROM journal WHERE subject = $1 ORDER BY id";
        const END: &str = "UPDATE journal SET outcome = $1, outcome_detail = $2, ended_at = $3 \
                           WHERE id = $4 AND outcome IS NULL";
        let mut present: BTreeMap<Begin, VecDeque<i64>> = BTreeMap::new();
        for row in self.transaction.query(PRESENT, &[self.subject.into()]).await? {
            present.entry(Begin::of(&row)?).or_default().push_back(row.integer("id")?);
        }
        for mut row in imported {
            for column in ["detail", "outcome_detail", "author"] {
                if let Ok(text) = row.text(column) {
                    row.0.insert(column.to_owned(), entry::storable(text));
                }
            }
            let old_id = row.integer("id")?;
            let id = if let Some(id) =
                present.get_mut(&Begin::of(&row)?).and_then(VecDeque::pop_front)
            {
                if let Some(outcome) = row.optional_text("outcome")? {
                    let detail = row.text("outcome_detail")?;
                    let at = row.integer("ended_at")?;
                    self.transaction
                        .query(END, &[outcome.into(), detail.into(), at.into(), id.into()])
                        .await?;
                }
                id
            } else {
                row.0.remove("id");
                self.insert(&ENTRIES, row, "RETURNING id")
                    .await?
                    .pop()
                    .unwrap_or_default()
                    .integer("id")?
            };
            self.entries.insert(old_id, id);
        }
        Ok(())
    }

    async fn insert(
        &mut self,
        table: &Table,
        row: Row,
        returning: &str,
    ) -> Result<Vec<Row>, JournalError> {
        // A null parameter would have to have the type of its column.
        let (columns, values): (Vec<String>, Vec<Value>) =
            row.0.into_iter().filter(|(_, value)| *value != Value::Null).unzip();
        let places: Vec<String> = (1..=values.len()).map(|number| format!("${number}")).collect();
        let sql = format!(
            "INSERT INTO {} ({}) VALUES ({}) {returning}",
            table.name,
            columns.join(", "),
            places.join(", ")
        );
        self.transaction.executor().query(&sql, &values).await
    }
}

/// The rows of a table, with known columns only and with this subject.
pub(super) fn rows(subject: &str, table: &Table, tables: &Tables) -> Result<Vec<Row>, ImportError> {
    let row = |cells: &BTreeMap<String, Cell>| {
        let value = |(column, cell): (&String, &Cell)| {
            Some((*table.columns.iter().find(|known| *known == column)?, cell.to_value()?))
        };
        let row: Row = cells.iter().map(value).collect::<Option<_>>()?;
        row.text(table.subject_column()).is_ok_and(|found| found == subject).then_some(row)
    };
    let rows: Option<Vec<Row>> = tables.get(table.name).into_iter().flatten().map(row).collect();
    rows.ok_or_else(|| invalid(format!("a row in the `{}` table is damaged", table.name)))
}

/// The entries of a subject in an export, and whether each has an end.
pub(super) struct KnownEntries(BTreeMap<Begin, bool>);

impl KnownEntries {
    pub(super) fn read(export: &Export, subject: &str) -> Result<Self, ImportError> {
        let mut known = BTreeMap::new();
        for row in export.rows(subject, &ENTRIES)? {
            known.insert(Begin::of(&row)?, row.text("outcome").is_ok());
        }
        Ok(Self(known))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// An export that was made during the work lacks its result.
    pub(super) fn contains(&self, entry: &Entry) -> bool {
        let begin = Begin {
            at: entry.begun_at,
            action: entry.action.clone(),
            detail: entry.detail.clone(),
        };
        self.0.get(&begin).is_some_and(|has_end| *has_end || entry.end.is_none())
    }
}

/// What identifies an entry in any store.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Begin {
    at: SystemTime,
    action: String,
    detail: String,
}

impl Begin {
    fn of(row: &Row) -> Result<Self, JournalError> {
        let action = row.text("action")?.to_owned();
        let detail = row.text("detail")?.to_owned();
        Ok(Self { at: entry::time(row.integer("begun_at")?), action, detail })
    }
}

fn invalid(reason: impl Into<String>) -> ImportError {
    ImportError::Invalid(reason.into())
}
