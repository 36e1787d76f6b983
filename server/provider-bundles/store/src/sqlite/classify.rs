//! Interprets the error codes of SQLite.

use crate::error::StoreError;
use crate::queries::StatementError;
use counterpart_database::result_code::{
    self, BUSY, CANNOT_OPEN, CORRUPT, FULL, INPUT_OUTPUT, LOCKED, NOT_A_DATABASE, READ_ONLY,
};

pub(crate) fn failure(error: &sqlx::Error) -> StatementError {
    let Some(database) = error.as_database_error() else {
        return StatementError::Store(store_error(error));
    };
    if database.is_foreign_key_violation() {
        return StatementError::ForeignKey;
    }
    StatementError::Store(store_error(error))
}

pub(crate) fn store_error(error: &sqlx::Error) -> StoreError {
    match error {
        sqlx::Error::Database(database) => match result_code::primary(&**database) {
            BUSY | LOCKED | READ_ONLY | INPUT_OUTPUT | FULL | CANNOT_OPEN => {
                StoreError::Unavailable(database.to_string())
            }
            CORRUPT | NOT_A_DATABASE => StoreError::Corrupt(database.to_string()),
            _ => StoreError::Failed(database.to_string()),
        },
        sqlx::Error::WorkerCrashed => StoreError::Unavailable("the connection was lost".to_owned()),
        sqlx::Error::Io(error) => StoreError::Unavailable(error.to_string()),
        sqlx::Error::ColumnDecode { .. } | sqlx::Error::Decode(_) => {
            StoreError::Corrupt("a column has an unexpected type".to_owned())
        }
        error => StoreError::Failed(error.to_string()),
    }
}
