//! Errors of the open database.

/// A failure of the database. Expected outcomes, such as a slug that is already used, are not
/// errors but part of the results, for example [`InsertOutcome`](crate::InsertOutcome).
#[derive(Debug, Clone, thiserror::Error)]
pub enum StoreError {
    /// Temporary: the database is locked or does not respond, the disk is full, or it cannot be
    /// written.
    #[error("the database is unavailable: {0}")]
    Unavailable(String),
    /// The file is damaged, or contains values that the contract does not allow.
    #[error("the database contains invalid data: {0}")]
    Corrupt(String),
    #[error("the database failed: {0}")]
    Failed(String),
}
