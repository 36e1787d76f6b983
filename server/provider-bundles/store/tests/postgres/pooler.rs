//! Behind PgBouncer in transaction mode, with fewer connections to the server than the store has to
//! the pooler.

use crate::locks::{RELEASED_LOCK, try_lock};
use crate::server::{self, PASSWORD, TestDatabase, USER, engine, patient};
use crate::suite;
use crate::suite::world::TestClock;
use counterpart_store::{Address, Database, ServerRole};
use counterpart_test_support::postgres::PgBouncer;
use counterpart_test_support::wait::{PATIENCE, eventually};
use std::time::Duration;

pub(crate) struct Pooler {
    pub(crate) address: Address,
    process: PgBouncer,
}

impl Pooler {
    pub(crate) fn start(database: &TestDatabase) -> Option<Self> {
        let process = PgBouncer::start(database.server, USER, PASSWORD, 3)?;
        let address = format!("postgres://{USER}@{}/{}", process.address(), database.name)
            .parse()
            .expect("an address");
        Some(Self { address, process })
    }
}

async fn open(clock: &TestClock) -> Option<(Database, Pooler)> {
    let database = TestDatabase::create()?;
    let pooler = Pooler::start(&database)?;
    let options = patient(pooler.address.clone()).clock(clock.clock()).lease(PATIENCE);
    let store = server::open(options).await;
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
    let Some(pooler) = Pooler::start(&database) else { return };
    let store = server::open(patient(pooler.address.clone()).lease(PATIENCE)).await;
    let _lock = try_lock(&store, ServerRole::Only).await.expect("free");
    pooler.process.command("PAUSE");
    assert!(engine(&store).check_ready(Duration::from_millis(100)).await.is_err());
    pooler.process.command("RESUME");
    engine(&store).check_ready(PATIENCE).await.unwrap();
    assert!(try_lock(&database.open().await, ServerRole::Replica).await.is_none());
}

#[tokio::test]
async fn a_lease_is_lost_to_a_released_server_a_failover_and_a_successor() {
    let Some(database) = TestDatabase::create() else { return };
    let Some(pooler) = Pooler::start(&database) else { return };
    // No lease expires by itself during the test.
    let store = server::open(patient(pooler.address.clone()).lease(PATIENCE * 10)).await;
    let mut lock = try_lock(&store, ServerRole::Only).await.expect("free");
    let released = database.hold(RELEASED_LOCK).await;
    tokio::time::timeout(PATIENCE, lock.lost()).await.expect("it yields");
    assert!(try_lock(&store, ServerRole::Only).await.is_none());
    drop(released);

    let mut lock =
        eventually("it returns", async || try_lock(&store, ServerRole::Only).await).await;
    database.query("UPDATE server_leases SET incarnation = 'of another server'").unwrap();
    tokio::time::timeout(PATIENCE, lock.lost()).await.expect("noticed");

    // A lease that is no longer renewed, as after a kill.
    let _stale = try_lock(&store, ServerRole::Only).await.expect("free");
    database
        .query("UPDATE server_leases SET id = gen_random_uuid(), renewed_at = now() - duration / 2")
        .unwrap();
    let successor = database.open().await;
    assert!(try_lock(&successor, ServerRole::Only).await.is_none());
    assert!(engine(&successor).has_expiring_lock().await.unwrap());
    database.query("UPDATE server_leases SET renewed_at = now() - duration").unwrap();
    eventually("it has expired", async || try_lock(&successor, ServerRole::Only).await).await;
}

#[tokio::test]
async fn nothing_is_left_for_the_next_client() {
    // `SET TRANSACTION` changes the source of `transaction_isolation`, but each transaction resets
    // the value.
    const LEFT: &str = "SELECT name FROM pg_prepared_statements UNION SELECT name FROM \
                        pg_settings WHERE source = 'session' AND name NOT IN ('TimeZone', \
                        'DateStyle', 'client_encoding', 'application_name', \
                        'transaction_isolation')";
    let Some((store, pooler)) = open(&TestClock::default()).await else { return };
    suite::world::insert(&store, suite::world::new_bundle("shop")).await;
    store.probe().await.expect("probe");
    let mut next = pooler.address.connect().await.expect("connect");
    assert!(sqlx::raw_sql(LEFT).fetch_all(&mut next).await.expect("query").is_empty());
}
