//! Interprets the error codes of PostgreSQL. The detail of an error can quote values, so only its
//! message is kept.

use crate::error::StoreError;
use crate::queries::StatementError;
use counterpart_database::postgres::read_only_help;

/// Prefixes of the codes that may pass by themselves: connection (08), read-only standby and idle
/// transaction (25), login (28, 3D), deadlock (40), resources (53), lock timeout (55P03), shutdown
/// and timeout (57), and disk (58).
const TEMPORARY: [&str; 10] = ["08", "25006", "25P03", "28", "3D", "40", "53", "55P03", "57", "58"];
const CORRUPT: [&str; 2] = ["XX001", "XX002"];

pub(super) fn failure(error: &sqlx::Error) -> StatementError {
    match error.as_database_error() {
        Some(database) if database.is_foreign_key_violation() => StatementError::ForeignKey,
        _ => StatementError::Store(store_error(error)),
    }
}

/// Returns whether the session has ended. In that case, the outcome of the statement is unknown.
pub(super) fn is_disconnection(error: &sqlx::Error) -> bool {
    match error.as_database_error() {
        Some(database) => {
            database.code().is_some_and(|code| code.starts_with("08") || code.starts_with("57P"))
        }
        None => {
            matches!(error, sqlx::Error::Io(_) | sqlx::Error::Tls(_) | sqlx::Error::Protocol(_))
        }
    }
}

/// Extends the error of a commit that the server has neither confirmed nor refused.
pub(super) fn unknown_outcome(error: StoreError) -> StoreError {
    match error {
        StoreError::Unavailable(reason) => StoreError::Unavailable(format!(
            "{reason}; the change may still take effect: check whether a synchronous standby is \
             missing, and later whether the change is stored"
        )),
        other => other,
    }
}

pub(super) fn store_error(error: &sqlx::Error) -> StoreError {
    match error {
        sqlx::Error::Database(database) => {
            let code = database.code().unwrap_or_default();
            let message = format!("{}{}", database.message(), read_only_help(&**database));
            if TEMPORARY.iter().any(|prefix| code.starts_with(prefix)) {
                StoreError::Unavailable(message)
            } else if CORRUPT.contains(&&*code) {
                StoreError::Corrupt(message)
            } else {
                StoreError::Failed(message)
            }
        }
        sqlx::Error::Io(error) => StoreError::Unavailable(error.to_string()),
        sqlx::Error::Tls(_) | sqlx::Error::Protocol(_) => {
            StoreError::Unavailable(error.to_string())
        }
        sqlx::Error::ColumnDecode { .. } | sqlx::Error::Decode(_) => {
            StoreError::Corrupt("a column has an unexpected type".to_owned())
        }
        error => StoreError::Failed(error.to_string()),
    }
}
