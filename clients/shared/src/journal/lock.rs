//! Locks across processes. The operating system or the server releases them when a process ends,
//! even after a kill.

use std::fs;
use std::sync::{Arc, Weak};

use counterpart_database::{FileLock, OpenError, with_suffix};

use crate::journal::store::ServerLock;
use crate::journal::{Author, Journal, JournalError};

/// Keeps other processes from working on a subject until it is dropped.
#[derive(Debug)]
pub struct SubjectLock {
    subject: Arc<str>,
    _file: Option<FileLock>,
    server: Option<Arc<ServerLock>>,
}

impl SubjectLock {
    /// Ends when another process has taken over, or when a server was out of reach for a minute.
    /// The work should then stop.
    ///
    /// After a shorter break of the connection, the lock takes itself again. The lock of a file is
    /// never lost.
    pub fn lost(&self) -> impl Future<Output = JournalError> + Send + use<> {
        let loss = self.server.as_ref().map(|lock| lock.loss.clone());
        async move {
            if let Some(mut loss) = loss {
                let error =
                    loss.wait_for(Option::is_some).await.ok().and_then(|error| (*error).clone());
                if let Some(error) = error {
                    return JournalError::from(error);
                }
            }
            std::future::pending().await
        }
    }

    /// Whether [`lost`](Self::lost) would end at once.
    pub fn is_lost(&self) -> bool {
        self.server.as_ref().is_some_and(|lock| lock.loss.borrow().is_some())
    }

    pub(crate) fn on_server(subject: &str, lock: Arc<ServerLock>) -> Self {
        Self { subject: subject.into(), _file: None, server: Some(lock) }
    }

    /// The subject, for as long as the lock exists.
    pub(crate) fn subject(&self) -> Weak<str> {
        Arc::downgrade(&self.subject)
    }
}

impl Journal {
    /// Locks a subject.
    ///
    /// # Errors
    ///
    /// [`JournalError::Busy`] if another process has locked it.
    pub(crate) async fn lock(&mut self, subject: &str) -> Result<SubjectLock, JournalError> {
        const SQL: &str = "INSERT INTO subject (name) VALUES (?) ON CONFLICT DO UPDATE SET name = \
                           name RETURNING id";
        let number = match self.subject_number(subject).await? {
            Some(number) => number,
            None => sqlx::query_scalar(SQL).bind(subject).fetch_one(&mut self.connection).await?,
        };
        let lock = self.lock_file(number)?.ok_or_else(|| JournalError::Busy(subject.to_owned()))?;
        // The name only improves a message, so a full disk does not matter here.
        let _ = fs::write(
            with_suffix(&self.path, &lock_suffix(number)),
            Author::of_this_process().as_str(),
        );
        Ok(SubjectLock { subject: subject.into(), _file: Some(lock), server: None })
    }

    /// Who has last locked a subject.
    pub(crate) async fn holder(&mut self, subject: &str) -> Result<Option<Author>, JournalError> {
        let Some(number) = self.subject_number(subject).await? else { return Ok(None) };
        let name =
            fs::read_to_string(with_suffix(&self.path, &lock_suffix(number))).unwrap_or_default();
        Ok(Author::from_stored(&name))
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
        match FileLock::take(&self.path, &lock_suffix(number)) {
            Err(OpenError::InUse(_)) => Ok(None),
            lock => Ok(Some(lock?)),
        }
    }
}

fn lock_suffix(number: i64) -> String {
    format!("-lock-{number}")
}
