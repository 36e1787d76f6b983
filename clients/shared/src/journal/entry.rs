//! The entries and their table.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use crate::journal::JournalError;
use crate::journal::sql::{Row, Value};

pub(crate) const TABLE: &str = "
CREATE TABLE journal (
    id INTEGER PRIMARY KEY,
    subject TEXT NOT NULL, action TEXT NOT NULL, detail TEXT NOT NULL, begun_at INTEGER NOT NULL,
    outcome TEXT, outcome_detail TEXT, ended_at INTEGER
) STRICT;
CREATE INDEX journal_history ON journal (subject, id);
CREATE INDEX journal_unfinished ON journal (subject, id) WHERE outcome IS NULL;
CREATE TABLE subject (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE) STRICT;
";

/// `generation` counts how often a subject was locked.
pub(crate) const POSTGRES_TABLE: &str = "
CREATE TABLE journal (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    subject text NOT NULL, action text NOT NULL, detail text NOT NULL, begun_at bigint NOT NULL,
    outcome text, outcome_detail text, ended_at bigint
);
CREATE INDEX journal_history ON journal (subject, id);
CREATE INDEX journal_unfinished ON journal (subject, id) WHERE outcome IS NULL;
CREATE TABLE subject (name text PRIMARY KEY, generation bigint NOT NULL);
";

/// The row of an entry, for references from tables of the program.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntryId(pub i64);

/// Work that was begun. Subject, action and details are texts of the program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    pub id: EntryId,
    pub subject: String,
    pub action: String,
    pub detail: String,
    pub begun_at: SystemTime,
    /// `None` if the work goes on, or if the process ended before it.
    pub end: Option<End>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct End {
    pub outcome: String,
    pub detail: String,
    pub at: SystemTime,
}

impl Entry {
    pub(crate) fn from_row(row: &Row) -> Result<Self, JournalError> {
        let end = match row.optional_text("outcome")? {
            None => None,
            Some(outcome) => Some(End {
                outcome: outcome.to_owned(),
                detail: row.text("outcome_detail")?.to_owned(),
                at: time(row.integer("ended_at")?),
            }),
        };
        Ok(Self {
            id: EntryId(row.integer("id")?),
            subject: row.text("subject")?.to_owned(),
            action: row.text("action")?.to_owned(),
            detail: row.text("detail")?.to_owned(),
            begun_at: time(row.integer("begun_at")?),
            end,
        })
    }
}

/// Details quote other programs, and PostgreSQL cannot store the character U+0000.
pub(crate) fn storable(detail: &str) -> Value {
    detail.replace('\0', "\u{fffd}").into()
}

/// Milliseconds since 1970.
pub(crate) fn now() -> i64 {
    let elapsed = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(elapsed.as_millis()).unwrap_or(i64::MAX)
}

pub(crate) fn time(milliseconds: i64) -> SystemTime {
    let since = Duration::from_millis(u64::try_from(milliseconds).unwrap_or_default());
    UNIX_EPOCH.checked_add(since).unwrap_or(UNIX_EPOCH)
}
