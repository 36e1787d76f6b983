//! The database engine of a test: SQLite, unless the variable [`SERVER_VARIABLE`] names a
//! PostgreSQL server.

use std::path::Path;

use counterpart_store::{Address, Clock, Database, Options, Postgres, PostgresOptions, Sqlite};
use counterpart_test_support::postgres::Postgres as Server;
use counterpart_test_support::wait::PATIENCE;
use sqlx::AssertSqlSafe;
use uuid::Uuid;

/// Contains the result of [`url`]. Each test then creates a database on that server.
pub const SERVER_VARIABLE: &str = "COUNTERPART_TEST_DATABASE_SERVER";

/// The password `secret` with one iteration. The usual 4,096 take a debug build most of the time of
/// a test.
const VERIFIER: &str = "SCRAM-SHA-256$1:Y291bnRlcnBhcnQtdGVzdA==$j1yDav0bkaV67VGFUSc/D0Cb3uHmPY353MrUjJDW0kA=:LchHveKsE7d6YFQ1muWWp2GBESvPThiGHNTlNFQ8BfU=";

/// Starts a server with TLS, and a user who is no superuser. `None` if PostgreSQL is missing.
///
/// # Panics
///
/// If the server does not start.
#[must_use]
pub fn start_server() -> Option<Server> {
    let server = Server::start_with_tls()?;
    server
        .query(&server.url(), &format!("CREATE USER bundles CREATEDB PASSWORD '{VERIFIER}'"))
        .expect("a user");
    Some(server)
}

/// The URL for that user.
#[must_use]
pub fn url(server: &Server) -> String {
    server.tls_url_for("bundles", "secret", "postgres")
}

/// Creates a database on the server at a [`url`].
///
/// # Panics
///
/// If the server refuses.
pub async fn create_database(url: &str) -> PostgresOptions {
    let address = |url: &str| url.parse::<Address>().expect("an address");
    let name = format!("test_{}", Uuid::now_v7().simple());
    let mut connection = address(url).connect().await.expect("a connection");
    sqlx::raw_sql(AssertSqlSafe(format!("CREATE DATABASE {name}")))
        .execute(&mut connection)
        .await
        .expect("a database");
    PostgresOptions::new(address(&url.replace("/postgres?", &format!("/{name}?"))))
        .timeout(PATIENCE)
}

pub(crate) async fn new_database(folder: &Path, clock: Clock) -> Database {
    let Ok(url) = std::env::var(SERVER_VARIABLE) else {
        return Sqlite::open(Options { clock, ..Options::new(folder.join("world.db")) })
            .await
            .expect("a file")
            .into();
    };
    Postgres::open(create_database(&url).await.clock(clock)).await.expect("a database").into()
}
