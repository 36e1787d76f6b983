//! Errors of the open database.

use std::fmt;

/// A failure of the database. Expected outcomes, such as a slug that is already used, are not
/// errors but part of the results, for example [`InsertOutcome`](crate::InsertOutcome).
#[derive(Debug, Clone)]
pub enum StoreError {
    /// Temporary: the database is locked or does not respond, the disk is full, or it cannot be
    /// written.
    Unavailable(String),
    /// The file is damaged, or contains values that the contract does not allow.
    Corrupt(String),
    Failed(String),
}

impl fmt::Display for StoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unavailable(reason) => write!(f, "the database is unavailable: {reason}"),
            Self::Corrupt(reason) => write!(f, "the database contains invalid data: {reason}"),
            Self::Failed(reason) => write!(f, "the database failed: {reason}"),
        }
    }
}

impl std::error::Error for StoreError {}
