//! The locks of servers.

use crate::server::TestDatabase;
use counterpart_store::{Database, ServerLock, ServerRole};
use counterpart_test_support::wait::{PATIENCE, eventually};

/// What the releases without leases run in a transaction that stays open.
pub(crate) const RELEASED_LOCK: &str =
    "SELECT pg_advisory_xact_lock(hashtext('counterpart_bundles server'))";

pub(crate) async fn try_lock(store: &Database, role: ServerRole) -> Option<ServerLock> {
    store.try_lock(role).await.expect("a response")
}

/// The store must have a long lease.
pub(crate) async fn check_exclusion(store: &Database) {
    let only = try_lock(store, ServerRole::Only).await.expect("free");
    assert!(try_lock(store, ServerRole::Only).await.is_none());
    assert!(try_lock(store, ServerRole::Replica).await.is_none());
    only.release().await;
    let first = try_lock(store, ServerRole::Replica).await.expect("free");
    let second = try_lock(store, ServerRole::Replica).await.expect("shared");
    first.release().await;
    assert!(try_lock(store, ServerRole::Only).await.is_none());
    drop(second);
    eventually("a dropped lock is free", async || try_lock(store, ServerRole::Only).await).await;
}

#[tokio::test]
async fn the_only_server_and_replicas_exclude_each_other() {
    let Some(database) = TestDatabase::create() else { return };
    check_exclusion(&database.open_with(|options| options.lease(PATIENCE)).await).await;
}

#[tokio::test]
async fn a_released_server_excludes_and_is_excluded() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open_with(|options| options.lease(PATIENCE)).await;
    let released = database.hold(RELEASED_LOCK).await;
    assert!(try_lock(&store, ServerRole::Replica).await.is_none());
    drop(released);
    let _lock =
        eventually("the lock is free", async || try_lock(&store, ServerRole::Replica).await).await;
    assert_eq!(database.query(&RELEASED_LOCK.replace("pg_", "pg_try_")).unwrap(), "f");
}

#[tokio::test]
async fn a_lock_needs_no_transaction_and_its_loss_is_noticed() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open_with(|options| options.lease(PATIENCE)).await;
    let mut lock = try_lock(&store, ServerRole::Only).await.expect("free");
    database.await_connections("state = 'idle' AND query LIKE '%transaction_read_only%'", 1).await;
    let of_this_database =
        "database = (SELECT oid FROM pg_database WHERE datname = current_database())";
    let end = format!(
        "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND \
         {of_this_database}"
    );
    assert_eq!(database.query(&end).unwrap(), "t");
    tokio::time::timeout(PATIENCE, lock.lost()).await.expect("noticed");
    eventually("the lock is free", async || try_lock(&store, ServerRole::Only).await).await;
}
