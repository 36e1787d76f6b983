//! Takes the lock of a subject on either engine, and waits for its holder.

use std::fmt;
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};

use counterpart_database::LockError;

use super::{Engine, Store};
use crate::console::LockFlag;
use crate::journal::{Author, JournalError, SubjectLock};

/// How long an attempt waits. A reader holds a lock for a moment, and a server needs one to notice
/// that a holder has ended.
pub(super) const LOCK_PATIENCE: Duration = Duration::from_secs(2);

/// How long a [`Store`] waits for a lock, and how it tells the operator.
#[derive(Clone)]
pub struct LockWait {
    timeout: Duration,
    notify: Arc<dyn Fn(&str) + Send + Sync>,
}

impl LockWait {
    /// `notify` gets a line for each holder that is waited for.
    pub fn new(flag: LockFlag, notify: impl Fn(&str) + Send + Sync + 'static) -> Self {
        Self { timeout: flag.lock_timeout.unwrap_or_default(), notify: Arc::new(notify) }
    }

    fn announce(&self, subject: &str, holder: Option<&Author>) {
        let limit = humantime::format_duration(self.timeout);
        let holder = holder
            .map_or_else(|| "another process, which".to_owned(), |holder| format!("{holder}, who"));
        (self.notify)(&format!("waiting up to {limit} for {holder} is working on `{subject}`"));
    }
}

impl fmt::Debug for LockWait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("LockWait").field("timeout", &self.timeout).finish_non_exhaustive()
    }
}

impl Store {
    /// Lets [`lock`](Self::lock) wait for another holder, and name it in its error.
    pub fn set_lock_wait(&mut self, wait: LockWait) {
        self.lock_wait = Some(wait);
    }

    /// Locks a subject, after waiting for another holder: two seconds, or [as long as is
    /// set](Self::set_lock_wait).
    ///
    /// If a server [loses the lock](SubjectLock::lost) and another process takes it, each later
    /// [`change`](Self::change) fails.
    ///
    /// # Errors
    ///
    /// One that [is busy](JournalError::is_busy) if another process has locked it.
    pub async fn lock(&mut self, subject: &str) -> Result<SubjectLock, JournalError> {
        let begun = Instant::now();
        let mut announced = Vec::new();
        loop {
            let wait = match (self.try_lock(subject).await, self.lock_wait.clone()) {
                (Ok(lock), _) => {
                    self.locked.retain(|subject| subject.strong_count() > 0);
                    self.locked.push(lock.subject());
                    return Ok(lock);
                }
                (Err(JournalError::Busy(_)), Some(wait)) => wait,
                (Err(error), _) => return Err(error),
            };
            let holder = self.holder(subject).await?;
            if begun.elapsed() >= wait.timeout {
                let holder = holder.as_ref().map(Author::to_string);
                return Err(LockError::Held { subject: subject.to_owned(), holder }.into());
            }
            if !announced.contains(&holder) {
                wait.announce(subject, holder.as_ref());
                announced.push(holder);
            }
        }
    }

    /// Whether a process holds the lock of a subject. If none does, its unfinished entries were
    /// interrupted.
    pub async fn is_locked(&mut self, subject: &str) -> Result<bool, JournalError> {
        match &mut self.engine {
            Engine::File(journal) => {
                if !journal.is_locked(subject).await? {
                    return Ok(false);
                }
                // Another reader takes the lock for a moment to ask the same.
                tokio::time::sleep(Duration::from_millis(50)).await;
                journal.is_locked(subject).await
            }
            Engine::Server(server) => server.is_locked(subject).await,
        }
    }

    /// Whether a lock that this store has returned for the subject still exists.
    pub(super) fn has_locked(&self, subject: &str) -> bool {
        self.locked.iter().filter_map(Weak::upgrade).any(|locked| &*locked == subject)
    }

    async fn try_lock(&mut self, subject: &str) -> Result<SubjectLock, JournalError> {
        let journal = match &mut self.engine {
            Engine::File(journal) => journal,
            Engine::Server(server) => return server.lock(subject).await,
        };
        let begun = Instant::now();
        loop {
            match journal.lock(subject).await {
                Err(JournalError::Busy(_)) if begun.elapsed() < LOCK_PATIENCE => {
                    tokio::time::sleep(Duration::from_millis(50)).await;
                }
                result => return result,
            }
        }
    }

    async fn holder(&mut self, subject: &str) -> Result<Option<Author>, JournalError> {
        match &mut self.engine {
            Engine::File(journal) => journal.holder(subject).await,
            Engine::Server(server) => server.holder(subject).await,
        }
    }
}
