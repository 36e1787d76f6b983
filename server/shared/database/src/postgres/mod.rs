//! Connects to PostgreSQL servers, and migrates their tables.

mod address;
mod differences;
mod hosts;
mod lock_wait;
mod schema;

pub use self::address::{Address, AddressError};
pub use self::schema::Schema;

use sqlx::error::DatabaseError;
use sqlx::postgres::PgDatabaseError;

/// The text of an error for an operator: the server's message with its detail and hint, without the
/// line of its source code.
pub fn explain(error: &sqlx::Error) -> String {
    let from_server =
        error.as_database_error().and_then(|error| error.try_downcast_ref::<PgDatabaseError>());
    let Some(error) = from_server else {
        return differences::with_remedy(match error {
            sqlx::Error::Io(error) => error.to_string(),
            error => error.to_string(),
        });
    };
    let parts: Vec<&str> =
        [Some(error.message()), error.detail(), error.hint()].into_iter().flatten().collect();
    parts.join(": ").replace('\n', "; ") + read_only_help(error)
}

/// The text to append to an error of a standby or a read-only server; empty for other errors.
pub fn read_only_help(error: &dyn DatabaseError) -> &'static str {
    const HELP: &str = "; this server accepts no writes: name the primary, or list all hosts and \
                        add `target_session_attrs=read-write` to the URL";
    match error.code().as_deref() {
        Some("25006") => HELP,
        // A standby shares these codes with unrelated errors.
        Some("0A000" | "55000")
            if ["recovery", "standby"].iter().any(|word| error.message().contains(*word)) =>
        {
            HELP
        }
        _ => "",
    }
}
