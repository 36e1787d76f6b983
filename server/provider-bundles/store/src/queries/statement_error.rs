//! Errors of single statements, with the distinctions that responses depend on.
//!
//! On PostgreSQL any error ends the transaction. So statements avoid the errors that requests can
//! cause, with `ON CONFLICT DO NOTHING` and with row locks.

use crate::error::StoreError;

#[derive(Debug)]
pub(crate) enum StatementError {
    /// The statement refers to a missing row, or deletes a row that others refer to.
    ForeignKey,
    Store(StoreError),
}

impl From<StoreError> for StatementError {
    fn from(error: StoreError) -> Self {
        Self::Store(error)
    }
}

impl From<StatementError> for StoreError {
    fn from(error: StatementError) -> Self {
        match error {
            StatementError::ForeignKey => {
                Self::Failed("a foreign key constraint failed".to_owned())
            }
            StatementError::Store(error) => error,
        }
    }
}
