//! Locks across processes. The operating system releases them when a process ends, even after a kill.

use counterpart_database::{FileLock, OpenError};

use crate::{Journal, JournalError};

/// Keeps other processes from working on a subject until it is dropped.
#[derive(Debug)]
pub struct SubjectLock {
    _lock: FileLock,
}

impl Journal {
    /// Locks a subject.
    ///
    /// # Errors
    ///
    /// [`JournalError::Busy`] if another process has locked it.
    pub async fn lock(&mut self, subject: &str) -> Result<SubjectLock, JournalError> {
        // The number of the subject names the lock file, since a subject may contain any character.
        const SQL: &str = "INSERT INTO subject (name) VALUES (?) ON CONFLICT DO UPDATE SET name = name RETURNING id";
        let number: i64 = sqlx::query_scalar(SQL).bind(subject).fetch_one(&mut self.connection).await?;
        match FileLock::take(&self.path, &format!("-lock-{number}")) {
            Err(OpenError::InUse(_)) => Err(JournalError::Busy(subject.to_owned())),
            lock => Ok(SubjectLock { _lock: lock? }),
        }
    }
}
