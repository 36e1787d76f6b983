//! One server for all tests, with a database for each. Tests connect with TLS, as a user who is no
//! superuser.

use crate::suite::world::TestClock;
use counterpart_store::{Address, Database, Postgres, PostgresOptions};
use counterpart_test_support::components::component;
use counterpart_test_support::postgres::Postgres as Server;
use counterpart_test_support::wait::{PATIENCE, eventually};
use sqlx::postgres::PgConnection;
use sqlx::{AssertSqlSafe, Row};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, OnceLock};

pub(crate) const USER: &str = "bundles";
pub(crate) const PASSWORD: &str = "secret";
/// The password with one iteration. The usual 4,096 take a debug build most of the time of a test.
pub(crate) const VERIFIER: &str = "SCRAM-SHA-256$1:Y291bnRlcnBhcnQtdGVzdA==$j1yDav0bkaV67VGFUSc/D0Cb3uHmPY353MrUjJDW0kA=:LchHveKsE7d6YFQ1muWWp2GBESvPThiGHNTlNFQ8BfU=";

/// Sorts as `en_US` of glibc does, which ignores hyphens. PostgreSQL 14 lacks the option.
const LOCALE: &str = "TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-US-u-ka-shifted'";

/// Starts a server whose user has a stricter isolation level than the store can work with.
pub(crate) fn start() -> Option<Server> {
    let server = Server::start_with_tls()?;
    let user = format!(
        "CREATE USER {USER} PASSWORD '{VERIFIER}'; ALTER USER {USER} SET \
         default_transaction_isolation = 'serializable'"
    );
    server.query(&server.url(), &user).expect("a user");
    Some(server)
}

pub(crate) fn create_database(server: &Server, name: &str) {
    let create = |options| {
        server.query(&server.url(), &format!("CREATE DATABASE {name} OWNER {USER} {options}"))
    };
    create(LOCALE).or_else(|_| create("")).expect("a database");
}

struct SharedServer {
    server: Server,
    _cleaner: Child,
}

impl SharedServer {
    /// A static is never dropped. So a shell stops the server when the end of this process closes
    /// its input.
    fn start() -> Option<Self> {
        const CLEAN: &str = r#"read _; pid=$(head -n 1 "$1/data/postmaster.pid"); kill -QUIT "$pid"; sleep 1; rm -r "$1""#;
        let server = start()?;
        let mut shell = Command::new("sh");
        shell.args(["-c", CLEAN, "sh"]).arg(server.authority().parent()?);
        let cleaner =
            shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn();
        Some(Self { server, _cleaner: cleaner.expect("a shell") })
    }
}

#[derive(Clone)]
pub(crate) struct TestDatabase {
    pub(crate) server: &'static Server,
    pub(crate) name: String,
}

impl TestDatabase {
    /// An empty database. `None` if PostgreSQL is missing.
    pub(crate) fn create() -> Option<Self> {
        static SHARED: OnceLock<Option<SharedServer>> = OnceLock::new();
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        component("COUNTERPART_POSTGRES")?;
        let server = &SHARED.get_or_init(SharedServer::start).as_ref()?.server;
        let name = format!("test_{}", COUNT.fetch_add(1, Ordering::Relaxed));
        create_database(server, &name);
        Some(Self { server, name })
    }

    pub(crate) fn url(&self) -> String {
        self.server.tls_url_for(USER, PASSWORD, &self.name)
    }

    pub(crate) fn address(&self) -> Address {
        self.url().parse().expect("an address")
    }

    /// Opens the store as one more replica.
    pub(crate) async fn open(&self) -> Database {
        self.open_with(|options| options).await
    }

    pub(crate) async fn open_with(
        &self,
        adjust: impl FnOnce(PostgresOptions) -> PostgresOptions,
    ) -> Database {
        open(adjust(patient(self.address()))).await
    }

    /// Runs SQL in the schema of the store, and returns its values.
    pub(crate) fn query(&self, sql: &str) -> Result<String, String> {
        let url = self.server.url_for(USER, PASSWORD, &self.name);
        self.server.query(&url, &format!("SET search_path = counterpart_bundles; {sql}"))
    }

    /// Runs SQL in a transaction that stays open.
    pub(crate) async fn hold(&self, sql: &str) -> PgConnection {
        let mut connection = self.address().connect().await.expect("connect");
        let sql = format!("SET search_path = counterpart_bundles; BEGIN; {sql}");
        sqlx::raw_sql(AssertSqlSafe(sql)).execute(&mut connection).await.expect("run");
        connection
    }

    /// Waits until a query counts this many other connections to the database.
    pub(crate) async fn await_connections(&self, condition: &str, expected: i64) {
        let sql = format!(
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND usename \
             = current_user AND pid <> pg_backend_pid() AND {condition}"
        );
        eventually(&sql, async || {
            let mut connection = self.address().connect().await.expect("connect");
            let row = sqlx::raw_sql(AssertSqlSafe(sql.clone()))
                .fetch_one(&mut connection)
                .await
                .expect("count");
            row.get::<i64, _>(0) == expected
        })
        .await;
    }

    /// Stops the clock of the server. It then moves only when the test's clock jumps.
    pub(crate) fn follow(&self, clock: &TestClock) {
        let database = self.clone();
        let set = move |micros| {
            let function =
                "CREATE OR REPLACE FUNCTION now_micros() RETURNS bigint LANGUAGE sql STABLE";
            database.query(&format!("{function} AS 'SELECT {micros}::bigint'")).expect("a clock");
        };
        assert!(clock.follower.set(Box::new(set)).is_ok());
        clock.jump(0);
    }
}

/// A database that is emptied for the next test, which is several times faster than creating one.
pub(crate) struct ReusedDatabase(pub(crate) TestDatabase);

static UNUSED: Mutex<Vec<TestDatabase>> = Mutex::new(Vec::new());

impl ReusedDatabase {
    pub(crate) fn take() -> Option<Self> {
        let unused = UNUSED.lock().expect("a list").pop();
        let Some(database) = unused else { return TestDatabase::create().map(Self) };
        database.query("DROP SCHEMA counterpart_bundles CASCADE").expect("an empty database");
        Some(Self(database))
    }
}

impl Drop for ReusedDatabase {
    fn drop(&mut self) {
        // The tasks of a failed test may still be running.
        if !std::thread::panicking() {
            UNUSED.lock().expect("a list").push(self.0.clone());
        }
    }
}

pub(crate) async fn open(options: PostgresOptions) -> Database {
    Postgres::open(options).await.expect("open").into()
}

pub(crate) fn engine(store: &Database) -> &Postgres {
    let Database::Postgres(postgres) = store else { unreachable!("{store:?}") };
    postgres
}

/// Options with a timeout that a busy machine does not reach.
pub(crate) fn patient(address: Address) -> PostgresOptions {
    PostgresOptions::new(address).timeout(PATIENCE).max_connections(6)
}
