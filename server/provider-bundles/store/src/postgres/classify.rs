//! Interprets the error codes of PostgreSQL. The detail of an error can quote values, so only its message is kept.

use crate::error::StoreError;
use crate::queries::StatementError;

/// Prefixes of the codes that may pass by themselves: connection (08), read-only standby and idle transaction (25),
/// login (28, 3D), deadlock (40), resources (53), lock timeout (55P03), shutdown and timeout (57), and disk (58).
const TEMPORARY: [&str; 10] = ["08", "25006", "25P03", "28", "3D", "40", "53", "55P03", "57", "58"];
const CORRUPT: [&str; 2] = ["XX001", "XX002"];

pub(super) fn failure(error: &sqlx::Error) -> StatementError {
    match error.as_database_error() {
        Some(database) if database.is_foreign_key_violation() => StatementError::ForeignKey,
        _ => StatementError::Store(store_error(error)),
    }
}

pub(super) fn store_error(error: &sqlx::Error) -> StoreError {
    match error {
        sqlx::Error::Database(database) => {
            let (code, message) = (database.code().unwrap_or_default(), database.message().to_owned());
            if TEMPORARY.iter().any(|prefix| code.starts_with(prefix)) {
                StoreError::Unavailable(message)
            } else if CORRUPT.contains(&&*code) {
                StoreError::Corrupt(message)
            } else {
                StoreError::Failed(message)
            }
        }
        sqlx::Error::Io(error) => StoreError::Unavailable(error.to_string()),
        sqlx::Error::Tls(_) | sqlx::Error::Protocol(_) => StoreError::Unavailable(error.to_string()),
        sqlx::Error::ColumnDecode { .. } | sqlx::Error::Decode(_) => {
            StoreError::Corrupt("a column has an unexpected type".to_owned())
        }
        error => StoreError::Failed(error.to_string()),
    }
}
