//! The records of stacks, next to the journal of what was done to them: in a file, or on a
//! PostgreSQL server.

pub(crate) mod record;
mod transfer;

use std::collections::BTreeMap;

use counterpart_clients::journal::{
    Author, Entry, EntryId, JournalError, Location, LockWait, Migration, Program, SubjectLock,
    Table, Transaction, Version,
};
use counterpart_grpc::Outcome;
use plugin::method::EXEC;

pub(crate) use self::transfer::{parse_export, rescue, rescued};

use self::record::{Decoded, Facts, Record, Unsettled};
use crate::call_failure::outcome_name;

pub(crate) const SUCCEEDED: &str = "SUCCEEDED";
/// Why the outcome of an operation is unknown if its host has ended first.
pub(crate) const INTERRUPTED: &str = "interrupted";

/// `plan` is an encoded `StoredPlan`, which contains the state of the provider. `sha256` covers it
/// and `facts`.
const STACK: Table =
    Table { name: "stack", columns: &["name", "plan", "sha256", "facts"], entry_column: None };

const PROGRAM: Program = Program {
    schema: "counterpart_plugins",
    migrations: &[
        Migration {
            sqlite: "CREATE TABLE stack (name TEXT PRIMARY KEY, plan BLOB NOT NULL, sha256 BLOB \
                     NOT NULL) STRICT",
            postgres: "CREATE TABLE stack (name text PRIMARY KEY, plan bytea NOT NULL, sha256 \
                       bytea NOT NULL)",
        },
        Migration {
            sqlite: "ALTER TABLE stack ADD COLUMN facts BLOB",
            postgres: "ALTER TABLE stack ADD COLUMN facts bytea",
        },
        Version::MIGRATION,
        Author::MIGRATION,
    ],
    tables: &[STACK],
};

pub(crate) struct Store(counterpart_clients::journal::Store);

#[derive(Debug, thiserror::Error)]
pub(crate) enum StateError {
    /// The file, or the record of a stack, can never be read again.
    #[error("{0}")]
    Damaged(String),
    /// The lock was lost, and another process may have stored a newer record since.
    #[error("{0}")]
    TakenOver(String),
    /// Any other reason, such as a lock or a server that is down.
    #[error("{0}")]
    Unavailable(String),
}

/// The end of an entry in the history.
#[derive(Clone, Copy)]
pub(crate) struct Ending<'e> {
    pub(crate) entry: EntryId,
    pub(crate) outcome: &'e str,
    pub(crate) detail: &'e str,
}

/// What is written to the record of a stack.
#[derive(Clone, Copy)]
pub(crate) enum Update<'r> {
    Keep,
    Replace(&'r Record),
    Forget,
}

impl Store {
    /// Opens a store, and creates it if it is missing.
    pub(crate) async fn open(location: &Location) -> Result<Self, StateError> {
        Ok(Self(counterpart_clients::journal::Store::open(location, &PROGRAM).await?))
    }

    pub(crate) async fn find(location: &Location) -> Result<Option<Self>, StateError> {
        Ok(counterpart_clients::journal::Store::find(location, &PROGRAM).await?.map(Self))
    }

    pub(crate) fn with_lock_wait(mut self, wait: LockWait) -> Self {
        self.0.set_lock_wait(wait);
        self
    }

    /// Whether other projects may use it too.
    pub(crate) fn is_shared(&self) -> bool {
        !matches!(self.0.location(), Location::File(_))
    }

    /// The names of all stacks that have a record, in alphabetical order.
    pub(crate) async fn stacks(&mut self) -> Result<Vec<String>, StateError> {
        let rows = self.0.query("SELECT name FROM stack", &[]).await?;
        let mut names = rows
            .iter()
            .map(|row| row.text("name").map(str::to_owned))
            .collect::<Result<Vec<_>, _>>()?;
        names.sort();
        Ok(names)
    }

    /// The record of a stack as it is stored. Without the lock, use [`observe`](Self::observe).
    pub(crate) async fn read(&mut self, stack: &str) -> Result<Option<Record>, StateError> {
        const SQL: &str = "SELECT plan, sha256, facts FROM stack WHERE name = $1";
        let Some(row) = self.0.query(SQL, &[stack.into()]).await?.pop() else { return Ok(None) };
        let Decoded { plan, facts } = Decoded::from_row(&row).ok_or_else(|| {
            StateError::Damaged(format!(
                "the stored state of `{stack}` is damaged and was not used; \
                 restore a copy of `{}`, or run `state import FILE --replace`",
                self.0.location()
            ))
        })?;
        let facts = match facts {
            Some(facts) => facts,
            None => Facts::from_history(&plan, &self.0.history(stack, u32::MAX).await?),
        };
        Ok(Some(Record { plan, facts }))
    }

    /// Reads a record, and tells a running change from an interrupted one. It writes nothing, so it
    /// works on a full disk.
    pub(crate) async fn observe(&mut self, stack: &str) -> Result<Option<Record>, StateError> {
        let first = self.read(stack).await?;
        let running = first
            .as_ref()
            .and_then(|record| record.facts.unsettled.clone())
            .filter(Unsettled::is_running);
        if running.is_none() || self.0.is_locked(stack).await? {
            return Ok(first);
        }
        // The change may have ended in between.
        let mut second = self.read(stack).await?;
        let unsettled = second.as_mut().and_then(|record| record.facts.unsettled.as_mut());
        if let Some(unsettled) =
            unsettled.filter(|unsettled| Some(&**unsettled) == running.as_ref())
        {
            INTERRUPTED.clone_into(&mut unsettled.outcome);
        }
        Ok(second)
    }

    /// Keeps other processes from changing a stack.
    pub(crate) async fn lock(&mut self, stack: &str) -> Result<SubjectLock, StateError> {
        match self.0.lock(stack).await {
            Err(busy) if busy.is_busy() => {
                let running = self.unfinished_changes(stack).await?.pop();
                let action = running.map_or_default(|entry| format!(" (`{}`)", entry.action));
                Err(StateError::Unavailable(format!("{busy}{action}")))
            }
            locked => Ok(locked?),
        }
    }

    /// Reads the record of a stack that was just locked, and ends what killed processes have begun.
    pub(crate) async fn recover(&mut self, stack: &str) -> Result<Option<Record>, StateError> {
        let mut record = self.read(stack).await?;
        if let Some(unsettled) = record.as_mut().and_then(|record| record.facts.unsettled.as_mut())
            && unsettled.is_running()
        {
            INTERRUPTED.clone_into(&mut unsettled.outcome);
        }
        for Entry { id, .. } in self.unfinished_changes(stack).await? {
            let ending =
                Ending { entry: id, outcome: outcome_name(Outcome::Unknown), detail: INTERRUPTED };
            self.end(stack, record.as_ref().map_or(Update::Keep, Update::Replace), ending).await?;
        }
        Ok(record)
    }

    /// Whether a file has no damaged pages.
    pub(crate) async fn is_intact(&mut self) -> bool {
        if self.is_shared() {
            return true;
        }
        let rows = self.0.query("PRAGMA quick_check(1)", &[]).await.unwrap_or_default();
        rows.first().is_some_and(|row| row.text("quick_check").is_ok_and(|result| result == "ok"))
    }

    pub(crate) async fn is_locked(&mut self, stack: &str) -> Result<bool, StateError> {
        Ok(self.0.is_locked(stack).await?)
    }

    /// The latest operations, newest first.
    pub(crate) async fn history(
        &mut self,
        stack: &str,
        limit: u32,
    ) -> Result<Vec<Entry>, StateError> {
        Ok(self.0.history(stack, limit).await?)
    }

    /// Who has begun each operation. Earlier releases have not recorded that.
    pub(crate) async fn authors(
        &mut self,
        stack: &str,
    ) -> Result<BTreeMap<EntryId, Author>, StateError> {
        Ok(self.0.authors(stack).await?)
    }

    /// Records the begin of an operation together with what is needed if this process is killed.
    pub(crate) async fn begin(
        &mut self,
        stack: &str,
        update: Update<'_>,
        action: &str,
        detail: &str,
    ) -> Result<EntryId, StateError> {
        let mut transaction = self.write(stack, update, Some(action)).await?;
        let entry = transaction.begin(stack, action, detail).await?;
        transaction.commit().await?;
        self.0.merge_log().await;
        Ok(entry)
    }

    /// Stores a checkpoint.
    pub(crate) async fn save(&mut self, stack: &str, record: &Record) -> Result<(), StateError> {
        Ok(self.write(stack, Update::Replace(record), None).await?.commit().await?)
    }

    /// Records the end of an operation together with its result.
    pub(crate) async fn end(
        &mut self,
        stack: &str,
        update: Update<'_>,
        ending: Ending<'_>,
    ) -> Result<(), StateError> {
        let mut transaction = self.write(stack, update, None).await?;
        transaction.finish(ending.entry, ending.outcome, ending.detail).await?;
        transaction.commit().await?;
        self.0.merge_log().await;
        Ok(())
    }

    /// Changes a record without a provider, and adds that to the history.
    pub(crate) async fn edit(
        &mut self,
        stack: &str,
        update: Update<'_>,
        action: &str,
    ) -> Result<(), StateError> {
        let mut transaction = self.write(stack, update, Some(action)).await?;
        let entry = transaction.begin(stack, action, "").await?;
        transaction.finish(entry, SUCCEEDED, "").await?;
        transaction.commit().await?;
        self.0.merge_log().await;
        Ok(())
    }

    /// Begins a transaction with an update. The first write of an action names it, and keeps the
    /// record that it replaces.
    async fn write(
        &mut self,
        stack: &str,
        update: Update<'_>,
        new_action: Option<&str>,
    ) -> Result<Transaction<'_>, JournalError> {
        let mut transaction = self.0.change().await?;
        if let Some(action) = new_action
            && !matches!(update, Update::Keep)
        {
            transaction.keep_version(&PROGRAM, stack, action).await?;
        }
        update.write(&mut transaction, stack).await?;
        Ok(transaction)
    }

    /// `exec` runs without the lock, so its entries can belong to a live process.
    async fn unfinished_changes(&mut self, stack: &str) -> Result<Vec<Entry>, JournalError> {
        let mut entries = self.0.unfinished(stack).await?;
        entries.retain(|entry| entry.action != EXEC.operation);
        Ok(entries)
    }
}

impl Update<'_> {
    async fn write(
        self,
        transaction: &mut Transaction<'_>,
        stack: &str,
    ) -> Result<(), JournalError> {
        const REPLACE: &str = "INSERT INTO stack (name, plan, sha256, facts) VALUES ($1, $2, $3, \
                               $4) ON CONFLICT (name) DO UPDATE SET plan = excluded.plan, sha256 \
                               = excluded.sha256, facts = excluded.facts";
        match self {
            Self::Keep => Ok(()),
            Self::Replace(record) => {
                transaction.query(REPLACE, &record.encode(stack)).await.map(drop)
            }
            Self::Forget => transaction
                .query("DELETE FROM stack WHERE name = $1", &[stack.into()])
                .await
                .map(drop),
        }
    }
}

impl From<JournalError> for StateError {
    fn from(error: JournalError) -> Self {
        if error.is_damage() {
            Self::Damaged(format!(
                "{error}; restore a copy of the file, or move it aside and run `state import`"
            ))
        } else if error.is_taken_over() {
            Self::TakenOver(error.to_string())
        } else {
            Self::Unavailable(error.to_string())
        }
    }
}
