//! Locks across processes. The operating system or the server releases them when a process ends, even after a kill.

use std::sync::Arc;

use counterpart_database::{FileLock, OpenError};

use crate::journal::store::ServerLock;
use crate::journal::{Journal, JournalError};

/// Keeps other processes from working on a subject until it is dropped.
#[derive(Debug)]
pub struct SubjectLock {
    _file: Option<FileLock>,
    _server: Option<Arc<ServerLock>>,
}

impl SubjectLock {
    pub(crate) fn on_server(lock: Arc<ServerLock>) -> Self {
        Self { _file: None, _server: Some(lock) }
    }
}

impl Journal {
    /// Locks a subject.
    ///
    /// # Errors
    ///
    /// [`JournalError::Busy`] if another process has locked it.
    pub async fn lock(&mut self, subject: &str) -> Result<SubjectLock, JournalError> {
        const SQL: &str = "INSERT INTO subject (name) VALUES (?) ON CONFLICT DO UPDATE SET name = name RETURNING id";
        let number = match self.subject_number(subject).await? {
            Some(number) => number,
            None => sqlx::query_scalar(SQL).bind(subject).fetch_one(&mut self.connection).await?,
        };
        let lock = self.lock_file(number)?.ok_or_else(|| JournalError::Busy(subject.to_owned()))?;
        Ok(SubjectLock { _file: Some(lock), _server: None })
    }

    /// Writes nothing, so it also works on a full disk.
    pub(crate) async fn is_locked(&mut self, subject: &str) -> Result<bool, JournalError> {
        let Some(number) = self.subject_number(subject).await? else { return Ok(false) };
        Ok(self.lock_file(number)?.is_none())
    }

    /// The number of a subject names its lock file, since a subject may contain any character.
    async fn subject_number(&mut self, subject: &str) -> Result<Option<i64>, JournalError> {
        let query = sqlx::query_scalar("SELECT id FROM subject WHERE name = ?").bind(subject);
        Ok(query.fetch_optional(&mut self.connection).await?)
    }

    /// Returns nothing if another process has the lock.
    fn lock_file(&self, number: i64) -> Result<Option<FileLock>, JournalError> {
        match FileLock::take(&self.path, &format!("-lock-{number}")) {
            Err(OpenError::InUse(_)) => Ok(None),
            lock => Ok(Some(lock?)),
        }
    }
}
