//! What is known about the resources of an application, in a database that survives every crash.
//!
//! A resource is `running` from before its request is sent until its result is written. A process that is killed in between
//! leaves it like this. The next one continues the operation, if the provisioner had accepted one, and otherwise applies
//! the change again.

use std::collections::BTreeMap;
use std::path::Path;

use counterpart_journal::{Change, Entry, EntryId, Journal, JournalError, SubjectLock};
use provisioner::types::{Action, ApplicationId, Kind, OperationId};
use serde::Serialize;
use sqlx::sqlite::SqliteRow;
use sqlx::{Row, Sqlite};

use crate::resource::{Pair, ResourceKey, Settings};

const TABLES: &[&str] = &["CREATE TABLE resource (
    application TEXT NOT NULL, environment TEXT NOT NULL, kind TEXT NOT NULL, type TEXT NOT NULL, id TEXT NOT NULL,
    action TEXT NOT NULL, progress TEXT NOT NULL, settings TEXT NOT NULL, sent TEXT NOT NULL, outputs TEXT NOT NULL,
    entry INTEGER NOT NULL, operation TEXT,
    PRIMARY KEY (application, environment, kind, type, id)
) STRICT, WITHOUT ROWID"];

/// A resource that exists, or may exist.
#[derive(Debug, Clone, Serialize)]
pub struct Record {
    #[serde(flatten)]
    pub key: ResourceKey,
    /// The last change.
    pub action: Action,
    pub progress: Progress,
    /// The settings of the last change, as in the application file.
    pub settings: Settings,
    /// The same settings with the values of references.
    #[serde(skip)]
    pub sent: Settings,
    /// The outputs of the last successful change.
    pub outputs: Settings,
    #[serde(skip)]
    pub(crate) entry: EntryId,
    /// The operation that the provisioner accepted, while the change is running.
    pub operation: Option<OperationId>,
}

/// How far the last change of a resource has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Progress {
    Running,
    Applied,
    /// The change failed, or its outcome is unknown. It is applied again.
    Failed,
}

impl Progress {
    const ALL: [(Self, &'static str); 3] =
        [(Self::Running, "running"), (Self::Applied, "applied"), (Self::Failed, "failed")];

    pub fn as_str(self) -> &'static str {
        Self::ALL.iter().find(|(progress, _)| *progress == self).map_or("", |(_, name)| name)
    }
}

/// A change that was given up before it was sent.
pub(crate) struct UnsentChange<'a> {
    pub(crate) key: &'a ResourceKey,
    pub(crate) action: Action,
    pub(crate) outcome: &'static str,
    pub(crate) reason: &'a str,
}

/// The state of one application.
#[derive(Debug)]
pub(crate) struct State {
    journal: Journal,
    application: String,
}

impl State {
    pub(crate) async fn open(path: &Path, application: ApplicationId) -> Result<Self, JournalError> {
        Ok(Self { journal: Journal::open(path, TABLES).await?, application: application.get().to_string() })
    }

    /// Keeps other processes from changing the application.
    pub(crate) async fn lock(&mut self) -> Result<SubjectLock, JournalError> {
        self.journal.lock(&self.application).await
    }

    /// The latest changes, newest first.
    pub(crate) async fn history(&mut self, limit: u32) -> Result<Vec<Entry>, JournalError> {
        self.journal.history(&self.application, limit).await
    }

    pub(crate) async fn records(&mut self) -> Result<BTreeMap<ResourceKey, Record>, JournalError> {
        let query = sqlx::query("SELECT * FROM resource WHERE application = ?").bind(&self.application);
        let rows = query.fetch_all(self.journal.connection()).await?;
        let records = rows.iter().map(|row| record(row).map(|record| (record.key.clone(), record)));
        Ok(records.collect::<Result<_, sqlx::Error>>()?)
    }

    /// Records changes before they are sent. Their number in the journal is set.
    pub(crate) async fn begin(&mut self, records: &mut [Record]) -> Result<(), JournalError> {
        let mut change = self.journal.change().await?;
        for record in records {
            let detail = format!("{} {}", record.key.pair, record.key);
            record.entry = change.begin(&self.application, record.action.as_str(), &detail).await?;
            write(&mut change, &self.application, record).await?;
        }
        change.commit().await
    }

    /// Adds changes to the history. The records of their resources stay as they are.
    pub(crate) async fn record_unsent(&mut self, unsent: &[UnsentChange<'_>]) -> Result<(), JournalError> {
        let mut change = self.journal.change().await?;
        for UnsentChange { key, action, outcome, reason } in unsent {
            let entry = change.begin(&self.application, action.as_str(), &format!("{} {key}", key.pair)).await?;
            change.finish(entry, outcome, reason).await?;
        }
        change.commit().await
    }

    /// Records the operation that continues the changes.
    pub(crate) async fn accept(&mut self, records: &mut [Record], id: OperationId) -> Result<(), JournalError> {
        let mut change = self.journal.change().await?;
        for record in records {
            record.operation = Some(id);
            write(&mut change, &self.application, record).await?;
        }
        change.commit().await
    }

    /// Records the results of changes: the outputs, or why they failed.
    pub(crate) async fn finish(
        &mut self,
        results: &mut [(Record, Result<Settings, String>)],
    ) -> Result<(), JournalError> {
        let mut change = self.journal.change().await?;
        for (record, result) in results {
            record.operation = None;
            let (outcome, detail) = match result {
                Ok(outputs) => {
                    outputs.clone_into(&mut record.outputs);
                    record.progress = Progress::Applied;
                    ("succeeded", "")
                }
                Err(reason) => {
                    record.progress = Progress::Failed;
                    ("failed", reason.as_str())
                }
            };
            change.finish(record.entry, outcome, detail).await?;
            if record.action == Action::Removed && result.is_ok() {
                delete(&mut change, &self.application, &record.key).await?;
            } else {
                write(&mut change, &self.application, record).await?;
            }
        }
        change.commit().await
    }
}

async fn write(change: &mut Change<'_>, application: &str, record: &Record) -> Result<(), JournalError> {
    const SQL: &str = "INSERT OR REPLACE INTO resource VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    let text = |settings: &Settings| serde_json::Value::Object(settings.clone()).to_string();
    let query = bind_key(sqlx::query(SQL), application, &record.key)
        .bind(record.action.as_str())
        .bind(record.progress.as_str())
        .bind(text(&record.settings))
        .bind(text(&record.sent))
        .bind(text(&record.outputs))
        .bind(record.entry.0)
        .bind(record.operation.map(|id| id.get().to_string()));
    query.execute(change.connection()).await?;
    Ok(())
}

async fn delete(change: &mut Change<'_>, application: &str, key: &ResourceKey) -> Result<(), JournalError> {
    const SQL: &str =
        "DELETE FROM resource WHERE application = ? AND environment = ? AND kind = ? AND type = ? AND id = ?";
    bind_key(sqlx::query(SQL), application, key).execute(change.connection()).await?;
    Ok(())
}

type Query<'q> = sqlx::query::Query<'q, Sqlite, sqlx::sqlite::SqliteArguments>;

/// Binds the primary key. No environment has an empty name, so that stands for tools.
fn bind_key<'q>(query: Query<'q>, application: &str, key: &ResourceKey) -> Query<'q> {
    let environment = key.environment.clone().unwrap_or_default();
    let query = query.bind(application.to_owned()).bind(environment).bind(key.pair.kind.as_str());
    query.bind(key.pair.resource_type.clone()).bind(key.id.clone())
}

fn record(row: &SqliteRow) -> Result<Record, sqlx::Error> {
    let text = |column: &str| row.try_get::<String, _>(column);
    let invalid = |error: &dyn std::fmt::Display| sqlx::Error::Decode(error.to_string().into());
    let settings = |column: &str| serde_json::from_str(&text(column)?).map_err(|error| invalid(&error));
    let kind = text("kind")?.parse::<Kind>().map_err(|error| invalid(&error))?;
    let environment = Some(text("environment")?).filter(|environment| !environment.is_empty());
    let progress = text("progress")?;
    let progress = Progress::ALL.iter().find(|(_, name)| *name == progress);
    let operation = row.try_get::<Option<String>, _>("operation")?;
    let operation =
        operation.map(|id| serde_json::from_value::<OperationId>(id.into()).map_err(|error| invalid(&error)));
    Ok(Record {
        key: ResourceKey { environment, id: text("id")?, pair: Pair { kind, resource_type: text("type")? } },
        action: text("action")?.parse::<Action>().map_err(|error| invalid(&error))?,
        progress: progress.map_or(Progress::Failed, |(progress, _)| *progress),
        settings: settings("settings")?,
        sent: settings("sent")?,
        outputs: settings("outputs")?,
        entry: EntryId(row.try_get("entry")?),
        operation: operation.transpose()?,
    })
}
