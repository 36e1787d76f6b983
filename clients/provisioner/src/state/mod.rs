//! What is known about the resources of an application, in a database that survives every crash.
//!
//! A resource is `running` from before its request is sent until its result is written. A process
//! that is killed in between leaves it like this. The next one continues the operation, if the
//! provisioner had accepted one, and otherwise applies the change again.

mod record;
mod tables;
mod transfer;

pub use self::record::{Progress, Record};

use std::collections::BTreeMap;

use counterpart_clients::journal::{
    Author, Entry, EntryId, JournalError, Location, LockWait, Store, SubjectLock, Transaction,
    Value,
};
use provisioner::types::{Action, ApplicationId, OperationId};

use self::tables::PROGRAM;
use crate::resource::{ResourceKey, Settings};

pub(crate) type Records = BTreeMap<ResourceKey, Record>;

/// An entry of the history for which nothing was sent to a provisioner.
#[derive(Debug)]
pub(crate) struct Event {
    pub(crate) key: ResourceKey,
    pub(crate) action: &'static str,
    pub(crate) outcome: &'static str,
    pub(crate) detail: String,
}

impl Event {
    pub(crate) fn succeeded(key: &ResourceKey, action: &'static str, detail: String) -> Self {
        Self { key: key.clone(), action, outcome: "succeeded", detail }
    }
}

/// Changes of the state that need no provisioner.
#[derive(Debug, Default)]
pub(crate) struct Amendment {
    pub(crate) deleted: Vec<ResourceKey>,
    pub(crate) written: Vec<Record>,
    pub(crate) events: Vec<Event>,
    /// Whether the earlier states are deleted.
    pub(crate) discards_versions: bool,
}

impl Amendment {
    /// Turns the stored records into the wanted ones.
    pub(crate) fn between(stored: &Records, wanted: &Records) -> Self {
        Self {
            deleted: stored.keys().filter(|key| !wanted.contains_key(key)).cloned().collect(),
            written: wanted
                .values()
                .filter(|record| stored.get(&record.key) != Some(record))
                .cloned()
                .collect(),
            ..Self::default()
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.deleted.is_empty() && self.written.is_empty() && self.events.is_empty()
    }
}

/// The state of one application.
#[derive(Debug)]
pub(crate) struct State {
    location: Location,
    /// `None` until something is written, so that reading a mistyped location leaves nothing
    /// behind.
    store: Option<Store>,
    application: String,
    pub(crate) lock_wait: Option<LockWait>,
}

impl State {
    pub(crate) async fn find(
        location: &Location,
        application: ApplicationId,
    ) -> Result<Self, JournalError> {
        let store = Store::find(location, &PROGRAM).await?;
        Ok(Self {
            location: location.clone(),
            store,
            application: application.get().to_string(),
            lock_wait: None,
        })
    }

    pub(crate) fn location(&self) -> &Location {
        &self.location
    }

    pub(crate) fn exists(&self) -> bool {
        self.store.is_some()
    }

    /// Creates the file or the tables if they are missing.
    pub(crate) async fn create(&mut self) -> Result<&mut Store, JournalError> {
        let mut store = match self.store.take() {
            Some(store) => store,
            None => Store::open(&self.location, &PROGRAM).await?,
        };
        if let Some(wait) = self.lock_wait.take() {
            store.set_lock_wait(wait);
        }
        Ok(self.store.insert(store))
    }

    /// Keeps other processes from changing the application.
    pub(crate) async fn lock(&mut self) -> Result<SubjectLock, JournalError> {
        let application = self.application.clone();
        self.create().await?.lock(&application).await
    }

    /// The latest changes, newest first.
    pub(crate) async fn history(&mut self, limit: u32) -> Result<Vec<Entry>, JournalError> {
        let Some(store) = &mut self.store else { return Ok(Vec::new()) };
        store.history(&self.application, limit).await
    }

    pub(crate) async fn authors(&mut self) -> Result<BTreeMap<EntryId, Author>, JournalError> {
        let Some(store) = &mut self.store else { return Ok(BTreeMap::new()) };
        store.authors(&self.application).await
    }

    pub(crate) async fn records(&mut self) -> Result<Records, JournalError> {
        const SQL: &str = "SELECT * FROM resource WHERE application = $1";
        let Some(store) = &mut self.store else { return Ok(Records::new()) };
        let rows = store.query(SQL, &[self.application.as_str().into()]).await?;
        rows.iter()
            .map(|row| Record::from_row(row).map(|record| (record.key.clone(), record)))
            .collect()
    }

    /// The resources of the other applications in the same store.
    pub(crate) async fn neighbours(
        &mut self,
    ) -> Result<BTreeMap<String, Vec<ResourceKey>>, JournalError> {
        const SQL: &str = "SELECT * FROM resource WHERE application <> $1";
        let mut neighbours: BTreeMap<String, Vec<ResourceKey>> = BTreeMap::new();
        let Some(store) = &mut self.store else { return Ok(neighbours) };
        for row in store.query(SQL, &[self.application.as_str().into()]).await? {
            neighbours
                .entry(row.text("application")?.to_owned())
                .or_default()
                .push(Record::from_row(&row)?.key);
        }
        Ok(neighbours)
    }

    /// Records changes before they are sent. Their number in the journal is set.
    pub(crate) async fn begin(&mut self, records: &mut [Record]) -> Result<(), JournalError> {
        let mut writer = self.writer().await?;
        for record in records {
            record.entry = writer.begin(&record.key, record.action.as_str()).await?;
            writer.write(record).await?;
        }
        writer.transaction.commit().await
    }

    pub(crate) async fn amend(&mut self, amendment: &Amendment) -> Result<(), JournalError> {
        if amendment.is_empty() {
            return Ok(());
        }
        let mut writer = self.writer().await?;
        if amendment.discards_versions {
            writer.transaction.discard_versions(&writer.application).await?;
        }
        for key in &amendment.deleted {
            writer.delete(key).await?;
        }
        for record in &amendment.written {
            writer.write(record).await?;
        }
        for Event { key, action, outcome, detail } in &amendment.events {
            let entry = writer.begin(key, action).await?;
            writer.transaction.finish(entry, outcome, detail).await?;
        }
        writer.transaction.commit().await
    }

    /// Records the operation that continues the changes.
    pub(crate) async fn accept(
        &mut self,
        records: &mut [Record],
        id: OperationId,
    ) -> Result<(), JournalError> {
        let mut writer = self.writer().await?;
        for record in records {
            record.operation = Some(id);
            writer.write(record).await?;
        }
        writer.transaction.commit().await
    }

    /// Records the results of changes: the outputs, or why they failed.
    pub(crate) async fn finish(
        &mut self,
        results: &mut [(Record, Result<Settings, String>)],
    ) -> Result<(), JournalError> {
        let mut writer = self.writer().await?;
        for (record, result) in results {
            record.operation = None;
            let (outcome, detail) = match result {
                Ok(outputs) => {
                    outputs.clone_into(&mut record.outputs);
                    record.progress = Progress::Applied;
                    record.earlier = None;
                    ("succeeded", "")
                }
                Err(reason) => {
                    record.progress = Progress::Failed;
                    ("failed", reason.as_str())
                }
            };
            writer.transaction.finish(record.entry, outcome, detail).await?;
            if record.action == Action::Removed && result.is_ok() {
                writer.delete(&record.key).await?;
            } else {
                writer.write(record).await?;
            }
        }
        writer.transaction.commit().await
    }

    /// Makes a copy of the file a complete backup.
    pub(crate) async fn merge_log(&mut self) {
        if let Some(store) = &mut self.store {
            store.merge_log().await;
        }
    }

    async fn writer(&mut self) -> Result<Writer<'_>, JournalError> {
        let application = self.application.clone();
        let is_file = matches!(self.location, Location::File(_));
        let mut transaction = self.create().await?.change().await?;
        if is_file {
            // A replaced row may have a setting that was not marked as sensitive when it was
            // written.
            transaction.query("PRAGMA secure_delete = ON", &[]).await?;
        }
        Ok(Writer { transaction, application })
    }
}

struct Writer<'s> {
    transaction: Transaction<'s>,
    application: String,
}

impl Writer<'_> {
    async fn begin(&mut self, key: &ResourceKey, action: &str) -> Result<EntryId, JournalError> {
        self.transaction.begin(&self.application, action, &format!("{} {key}", key.pair)).await
    }

    async fn write(&mut self, record: &Record) -> Result<(), JournalError> {
        const SQL: &str = "INSERT INTO resource VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, \
                           $11, $12, $13, $14, $15, $16, $17, $18)";
        self.delete(&record.key).await?;
        let values: Vec<Value> =
            self.primary_key(&record.key).into_iter().chain(record.values()).collect();
        self.transaction.query(SQL, &values).await.map(drop)
    }

    async fn delete(&mut self, key: &ResourceKey) -> Result<(), JournalError> {
        const SQL: &str = "DELETE FROM resource WHERE application = $1 AND environment = $2 AND \
                           kind = $3 AND type = $4 AND id = $5";
        let key = self.primary_key(key);
        self.transaction.query(SQL, &key).await.map(drop)
    }

    /// No environment has an empty name, so that stands for tools.
    fn primary_key(&self, key: &ResourceKey) -> [Value; 5] {
        let environment = key.environment.as_deref().unwrap_or_default();
        [
            self.application.as_str(),
            environment,
            key.pair.kind.as_str(),
            &key.pair.resource_type,
            &key.id,
        ]
        .map(Value::from)
    }
}
