//! Connects to PostgreSQL servers, and migrates their tables.

mod address;
mod differences;
mod hosts;
mod schema;

pub use self::address::{Address, AddressError};
pub use self::schema::Schema;

use sqlx::postgres::PgDatabaseError;

/// The text of an error for an operator: the server's message with its detail and hint, without the line of its source code.
pub fn explain(error: &sqlx::Error) -> String {
    let from_server = error.as_database_error().and_then(|error| error.try_downcast_ref::<PgDatabaseError>());
    let Some(error) = from_server else {
        return differences::with_remedy(match error {
            sqlx::Error::Io(error) => error.to_string(),
            error => error.to_string(),
        });
    };
    let parts: Vec<&str> = [Some(error.message()), error.detail(), error.hint()].into_iter().flatten().collect();
    parts.join(": ").replace('\n', "; ")
}
