//! Errors, with advice for the person at the terminal.

use std::path::Path;

use counterpart_database::postgres::explain;
use counterpart_database::{LockError, OpenError};
use sqlx::sqlite::SqliteError;

#[derive(Debug, thiserror::Error)]
pub enum JournalError {
    /// Another process holds the lock of this subject. See also [`is_busy`](Self::is_busy).
    #[error("another process is working on `{0}`; try again once it finishes")]
    Busy(String),
    #[error(transparent)]
    Open(#[from] OpenError),
    /// A statement failed. Nothing of its transaction was written. It has no source, because the
    /// errors of sqlx repeat theirs, so a chain would print the same message several times.
    #[error("failed to read or write the state: {}", explain(.0))]
    Statement(sqlx::Error),
}

impl JournalError {
    /// The stored data cannot be used, for this reason.
    pub fn unusable(reason: impl Into<String>) -> Self {
        Self::Statement(sqlx::Error::InvalidArgument(reason.into()))
    }

    /// Whether another process holds the lock, be its author known or not.
    pub fn is_busy(&self) -> bool {
        matches!(self, Self::Busy(_) | Self::Open(OpenError::Lock(LockError::Held { .. })))
    }

    /// Whether another process has locked the subject after this one, so that the state may have a
    /// newer result.
    pub fn is_taken_over(&self) -> bool {
        matches!(self, Self::Open(OpenError::Lock(LockError::TakenOver { .. })))
    }

    /// Whether the file is damaged, so that neither waiting nor other permissions help.
    pub fn is_damage(&self) -> bool {
        match self {
            Self::Open(error) => matches!(error, OpenError::Corrupt(..)),
            Self::Statement(sqlx::Error::Database(database))
                if database.try_downcast_ref::<SqliteError>().is_none() =>
            {
                false
            }
            Self::Statement(error) => {
                matches!(OpenError::from_sqlx(Path::new(""), error), OpenError::Corrupt(..))
            }
            Self::Busy(_) => false,
        }
    }
}

impl From<LockError> for JournalError {
    fn from(error: LockError) -> Self {
        Self::Open(OpenError::Lock(error))
    }
}

impl From<sqlx::Error> for JournalError {
    fn from(error: sqlx::Error) -> Self {
        Self::Statement(error)
    }
}
