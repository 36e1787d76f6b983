//! Errors of a lock on one subject in a database, such as an application or a stack.

/// Why a process does not have the lock of a subject.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum LockError {
    /// Another process holds the lock.
    #[error(
        "another process is working on `{subject}`{}; try again once it finishes, or pass \
         `--lock-timeout`",
        .holder.as_ref().map_or_default(|holder| format!(", run by {holder}"))
    )]
    Held {
        /// What the lock protects.
        subject: String,
        /// Who runs that process, if it is known.
        holder: Option<String>,
    },
    /// The lock has ended with its connection, and another process has locked the subject since.
    #[error(
        "lost the connection that held the lock on `{subject}`, and another process has taken over"
    )]
    TakenOver {
        /// What the lock protects.
        subject: String,
    },
    /// The lock has ended with its connection, and could not be taken again.
    #[error(
        "lost the connection that held the lock on `{subject}`, and failed to reacquire the lock: \
         {reason}"
    )]
    Lost {
        /// What the lock protects.
        subject: String,
        /// Why the last attempt failed.
        reason: String,
    },
}
