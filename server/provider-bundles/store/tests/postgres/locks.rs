//! The locks of servers.

use crate::server::TestDatabase;
use counterpart_store::{Postgres, ServerLock, ServerRole};
use counterpart_test_support::wait::{PATIENCE, eventually};

async fn try_lock(store: &Postgres, role: ServerRole) -> Option<ServerLock> {
    store.try_lock(role).await.expect("a response")
}

/// The store must have a long lease.
pub(crate) async fn check_exclusion(store: &Postgres) {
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
async fn a_lock_does_not_hold_back_vacuum_and_its_loss_is_noticed() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open_with(|options| options.lease(PATIENCE)).await;
    let mut lock = try_lock(&store, ServerRole::Only).await.expect("free");
    let harmless = "state = 'idle in transaction' AND backend_xmin IS NULL AND backend_xid IS NULL";
    database.await_connections(harmless, 1).await;
    let of_this_database = "database = (SELECT oid FROM pg_database WHERE datname = current_database())";
    let end =
        format!("SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND {of_this_database}");
    assert_eq!(database.query(&end).unwrap(), "t");
    tokio::time::timeout(PATIENCE, lock.lost()).await.expect("noticed");
    eventually("the lock is free", async || try_lock(&store, ServerRole::Only).await).await;
}
