//! The states of stacks in SQLite, next to the journal of what was done to them.

use std::path::{Path, PathBuf};

use counterpart_console::Failure;
use counterpart_grpc::{Method, Outcome};
use counterpart_journal::{Entry, EntryId, Journal, JournalError, SubjectLock};
use plugin::method::{APPLY, BACKUP, DESTROY, RESTORE, TEARDOWN};
use plugin::types::StoredPlan;
use prost::Message;
use prost_types::Timestamp;
use sha2::{Digest, Sha256};

use crate::call_failure::{CallFailure, outcome_name};

/// `plan` is an encoded `StoredPlan`, which contains the state of the provider.
const TABLES: &[&str] =
    &["CREATE TABLE stack (name TEXT PRIMARY KEY, plan BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT"];

pub(crate) struct Store {
    path: PathBuf,
    journal: Journal,
}

/// An operation whose begin was recorded.
pub(crate) struct Recorded {
    stack: String,
    entry: EntryId,
    /// Whether nothing was known about the stack before.
    is_first: bool,
}

/// The effect of an operation on the stored plan and state.
pub(crate) enum Change<'p> {
    None,
    Replace(&'p StoredPlan),
    Forget,
}

impl Store {
    pub(crate) async fn open(path: &Path) -> Result<Self, Failure> {
        Ok(Self { path: path.to_owned(), journal: Journal::open(path, TABLES).await? })
    }

    /// The latest plan of a stack, with the last state that the provider has returned.
    pub(crate) async fn read(&mut self, stack: &str) -> Result<Option<StoredPlan>, Failure> {
        const SQL: &str = "SELECT plan, sha256 FROM stack WHERE name = ?";
        let query = sqlx::query_as(SQL).bind(stack).fetch_optional(self.journal.connection());
        let row: Option<(Vec<u8>, Vec<u8>)> = query.await.map_err(JournalError::from)?;
        let Some((plan, sha256)) = row else { return Ok(None) };
        let is_intact = Sha256::digest(&plan).as_slice() == sha256;
        let plan = StoredPlan::decode(plan.as_slice()).ok().filter(|_| is_intact);
        plan.map(Some).ok_or_else(|| {
            let path = self.path.display();
            Failure::work(format!(
                "the stored state of `{stack}` is damaged and was not used; restore a copy of `{path}`"
            ))
        })
    }

    /// Keeps other processes from changing a stack, and ends the entries of those that were killed.
    pub(crate) async fn lock(&mut self, stack: &str) -> Result<SubjectLock, Failure> {
        let lock = match self.journal.lock(stack).await {
            Err(busy @ JournalError::Busy(_)) => {
                let running = self.journal.unfinished(stack).await?.pop();
                let action = running.map(|entry| format!(" (`{}`)", entry.action)).unwrap_or_default();
                return Err(Failure::work(format!("{busy}{action}")));
            }
            locked => locked?,
        };
        for entry in self.journal.unfinished(stack).await? {
            self.journal.finish(entry.id, outcome_name(Outcome::Unknown), "interrupted").await?;
        }
        Ok(lock)
    }

    /// A sentence about the last operation that has affected the stack, if its effect is not certain.
    pub(crate) async fn uncertainty(&mut self, stack: &str) -> Result<Option<String>, Failure> {
        if !self.journal.unfinished(stack).await?.is_empty() {
            // Fails if the operation is still running.
            drop(self.lock(stack).await);
        }
        let history = self.journal.history(stack, 1000).await?;
        let Some(Entry { action, begun_at, end, .. }) = history.into_iter().find(affects_stack) else {
            return Ok(None);
        };
        let time = Timestamp::from(begun_at);
        let text = match end.as_ref().map(|end| end.outcome.as_str()) {
            None => "is still running in another process",
            Some("UNKNOWN") => {
                "was interrupted, and it is unknown what it has changed; `refresh` reads the present state"
            }
            Some("PARTLY_CHANGED") => "has failed after some changes; `refresh` reads the present state",
            Some(_) => return Ok(None),
        };
        Ok(Some(format!("note: `{action}` of {time} {text}")))
    }

    /// Whether a deletion has succeeded since the last operation that may have created something.
    pub(crate) async fn is_destroyed(&mut self, stack: &str) -> Result<bool, Failure> {
        let creates = |entry: &Entry| [APPLY.operation, RESTORE.operation].contains(&entry.action.as_str());
        let deletes = |entry: &Entry| [DESTROY.operation, TEARDOWN.operation].contains(&entry.action.as_str());
        let history = self.journal.history(stack, u32::MAX).await?;
        let mut since = history.into_iter().filter(affects_stack).take_while(|entry| !creates(entry));
        Ok(since.any(|entry| deletes(&entry) && entry.end.is_some_and(|end| end.outcome == "SUCCEEDED")))
    }

    /// The latest operations, newest first.
    pub(crate) async fn history(&mut self, stack: &str, limit: u32) -> Result<Vec<Entry>, Failure> {
        Ok(self.journal.history(stack, limit).await?)
    }

    /// Records the begin of an operation. The plan of a new stack is stored already now: if this process is killed, it is
    /// needed to find out what was created.
    pub(crate) async fn begin(
        &mut self,
        stack: &str,
        method: &Method,
        plan: Option<&StoredPlan>,
        detail: &str,
    ) -> Result<Recorded, Failure> {
        const SQL: &str = "INSERT INTO stack VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
        let mut change = self.journal.change().await?;
        let mut is_first = false;
        if let Some(plan) = plan {
            let plan = plan.encode_to_vec();
            let query = sqlx::query(SQL).bind(stack).bind(&plan).bind(Sha256::digest(&plan).to_vec());
            let inserted = query.execute(change.connection()).await.map_err(JournalError::from)?;
            is_first = inserted.rows_affected() > 0;
        }
        let entry = change.begin(stack, method.operation, detail).await?;
        change.commit().await?;
        self.checkpoint().await;
        Ok(Recorded { stack: stack.to_owned(), entry, is_first })
    }

    /// Records the end of an operation together with the new state.
    pub(crate) async fn end(
        &mut self,
        recorded: Recorded,
        result: Result<Change<'_>, &CallFailure>,
    ) -> Result<(), Failure> {
        const REPLACE: &str = "UPDATE stack SET plan = ?, sha256 = ? WHERE name = ?";
        const FORGET: &str = "DELETE FROM stack WHERE name = ?";
        let (outcome, detail) = match &result {
            Ok(_) => ("SUCCEEDED", ""),
            Err(failure) => (outcome_name(failure.outcome), failure.code),
        };
        let is_unchanged = outcome == outcome_name(Outcome::NothingChanged);
        let mut transaction = self.journal.change().await?;
        let query = match result {
            Ok(Change::Replace(plan)) => {
                let plan = plan.encode_to_vec();
                let sha256 = Sha256::digest(&plan).to_vec();
                Some(sqlx::query(REPLACE).bind(plan).bind(sha256).bind(recorded.stack))
            }
            Ok(Change::Forget) => Some(sqlx::query(FORGET).bind(recorded.stack)),
            Err(_) if recorded.is_first && is_unchanged => Some(sqlx::query(FORGET).bind(recorded.stack)),
            _ => None,
        };
        if let Some(query) = query {
            query.execute(transaction.connection()).await.map_err(JournalError::from)?;
        }
        transaction.finish(recorded.entry, outcome, detail).await?;
        transaction.commit().await?;
        self.checkpoint().await;
        Ok(())
    }

    /// Merges the write-ahead log, so that a copy of the main file is a complete backup. A failure loses nothing.
    async fn checkpoint(&mut self) {
        let _ = sqlx::raw_sql("PRAGMA wal_checkpoint(TRUNCATE)").execute(self.journal.connection()).await;
    }
}

/// A backup or a rejected call does not settle what an earlier operation has left uncertain.
fn affects_stack(entry: &Entry) -> bool {
    match entry.end.as_ref().map(|end| end.outcome.as_str()) {
        Some("NOTHING_CHANGED") => false,
        Some("SUCCEEDED") => entry.action != BACKUP.operation,
        _ => true,
    }
}
