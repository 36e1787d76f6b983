//! Behind PgBouncer in transaction mode, with fewer connections to the server than the store has to the pooler.

use crate::locks::{RELEASED_LOCK, try_lock};
use crate::server::{PASSWORD, TestDatabase, USER, patient};
use crate::suite;
use crate::suite::world::TestClock;
use counterpart_store::{Address, Postgres, ServerRole};
use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::wait::{PATIENCE, eventually};
use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use tempfile::TempDir;

pub(crate) struct Pooler {
    pub(crate) address: Address,
    console_url: String,
    process: Child,
    _folder: TempDir,
}

impl Pooler {
    pub(crate) async fn start(database: &TestDatabase) -> Option<Self> {
        let program = component("COUNTERPART_PGBOUNCER")?;
        let folder = tempfile::tempdir().expect("a folder");
        let (listen, server, name) = (reserve_address(), database.server.address(), &database.name);
        let settings = format!(
            "[databases]\n{name} = host={} port={} user={USER} password={PASSWORD}\n[pgbouncer]\nlisten_addr = {}\n\
             listen_port = {}\nunix_socket_dir =\nauth_type = any\npool_mode = transaction\ndefault_pool_size = 3\n\
             admin_users = {USER}\n",
            server.ip(),
            server.port(),
            listen.ip(),
            listen.port()
        );
        fs::write(folder.path().join("pgbouncer.ini"), settings).expect("write");
        fs::set_permissions(folder.path(), fs::Permissions::from_mode(0o755)).expect("permissions");
        let mut command = Command::new(program);
        // It refuses to run as root.
        if folder.path().metadata().expect("an owner").uid() == 0 {
            command.args(["--user", "nobody"]);
        }
        let process =
            command.arg(folder.path().join("pgbouncer.ini")).stderr(Stdio::null()).spawn().expect("PgBouncer");
        let address = format!("postgres://{USER}@{listen}/{name}").parse().expect("an address");
        let pooler =
            Self { address, console_url: format!("postgres://{USER}@{listen}/pgbouncer"), process, _folder: folder };
        eventually("PgBouncer listens", async || pooler.address.connect().await.is_ok()).await;
        Some(pooler)
    }

    async fn command(&self, database: &TestDatabase, command: &'static str) {
        let (server, url) = (database.server, self.console_url.clone());
        let done = tokio::task::spawn_blocking(move || server.query(&url, command));
        tokio::time::timeout(PATIENCE, done).await.expect("it returns").unwrap().unwrap();
    }
}

impl Drop for Pooler {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

async fn open(clock: &TestClock) -> Option<(Postgres, Pooler)> {
    let database = TestDatabase::create()?;
    let pooler = Pooler::start(&database).await?;
    let options = patient(pooler.address.clone()).clock(clock.clock()).lease(PATIENCE);
    let store = Postgres::open(options).await.expect("open");
    database.follow(clock);
    Some((store, pooler))
}

crate::suite! { open:
    audit: rows_are_returned_as_written;
    concurrency: deletions_race_with_new_clouds, cancelled_changes_are_complete_or_absent;
    outbox: refused_events_wait_and_finally_die;
    relationships: a_follower_of_the_log_misses_no_concurrent_change;
}

#[tokio::test]
async fn servers_exclude_each_other() {
    let Some((store, _pooler)) = open(&TestClock::default()).await else { return };
    crate::locks::check_exclusion(&store).await;
}

#[tokio::test]
async fn a_pause_does_not_wait_for_the_lock() {
    let Some(database) = TestDatabase::create() else { return };
    let Some(pooler) = Pooler::start(&database).await else { return };
    let store = Postgres::open(patient(pooler.address.clone()).lease(PATIENCE)).await.unwrap();
    let _lock = try_lock(&store, ServerRole::Only).await.expect("free");
    pooler.command(&database, "PAUSE").await;
    assert!(store.check_ready(Duration::from_millis(100)).await.is_err());
    pooler.command(&database, "RESUME").await;
    store.check_ready(PATIENCE).await.unwrap();
    assert!(try_lock(&database.open().await, ServerRole::Replica).await.is_none());
}

#[tokio::test]
async fn a_lease_is_lost_to_a_released_server_a_failover_and_a_successor() {
    let Some(database) = TestDatabase::create() else { return };
    let Some(pooler) = Pooler::start(&database).await else { return };
    // No lease expires by itself during the test.
    let store = Postgres::open(patient(pooler.address.clone()).lease(PATIENCE * 10)).await.unwrap();
    let mut lock = try_lock(&store, ServerRole::Only).await.expect("free");
    let released = database.hold(RELEASED_LOCK).await;
    tokio::time::timeout(PATIENCE, lock.lost()).await.expect("it yields");
    assert!(try_lock(&store, ServerRole::Only).await.is_none());
    drop(released);

    let mut lock = eventually("it returns", async || try_lock(&store, ServerRole::Only).await).await;
    database.query("UPDATE server_leases SET incarnation = 'of another server'").unwrap();
    tokio::time::timeout(PATIENCE, lock.lost()).await.expect("noticed");

    // A lease that is no longer renewed, as after a kill.
    let _stale = try_lock(&store, ServerRole::Only).await.expect("free");
    database.query("UPDATE server_leases SET id = gen_random_uuid(), renewed_at = now() - duration / 2").unwrap();
    let successor = database.open().await;
    assert!(try_lock(&successor, ServerRole::Only).await.is_none());
    assert!(successor.has_expiring_lock().await.unwrap());
    database.query("UPDATE server_leases SET renewed_at = now() - duration").unwrap();
    eventually("it has expired", async || try_lock(&successor, ServerRole::Only).await).await;
}

#[tokio::test]
async fn nothing_is_left_for_the_next_client() {
    const LEFT: &str = "SELECT name FROM pg_prepared_statements \
                        UNION SELECT name FROM pg_settings WHERE source = 'session' AND name NOT IN \
                        ('TimeZone', 'DateStyle', 'client_encoding', 'application_name')";
    let Some((store, pooler)) = open(&TestClock::default()).await else { return };
    suite::world::insert(&store, suite::world::new_bundle("shop")).await;
    store.probe().await.expect("probe");
    let mut next = pooler.address.connect().await.expect("connect");
    assert!(sqlx::raw_sql(LEFT).fetch_all(&mut next).await.expect("query").is_empty());
}
