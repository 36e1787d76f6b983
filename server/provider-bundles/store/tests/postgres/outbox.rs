//! The outbox with several consumers.

use crate::server::TestDatabase;
use crate::suite::world::{TestClock, event, tell};
use counterpart::server::Transaction;
use counterpart_store::{Change, Clock, Database, Event, Outbox, Store};
use counterpart_test_support::wait::eventually;
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime};
use tokio::task::JoinSet;

/// Two replicas with leases of 15 seconds, on a server whose clock the test moves.
async fn replicas() -> Option<(Database, Database, TestClock)> {
    let database = TestDatabase::create()?;
    let clock = TestClock::default();
    let one = database.open().await;
    let other = database.open().await;
    database.follow(&clock);
    Some((one, other, clock))
}

async fn claim(store: &Database) -> Vec<Event> {
    store.claim(10).await.expect("claim")
}

async fn claimed_names(store: &Database) -> Vec<String> {
    claim(store).await.iter().map(|event| format!("{} {}", event.name, event.aggregate)).collect()
}

#[tokio::test]
async fn a_claimed_event_and_its_successors_are_skipped_by_others() {
    let Some((one, other, _)) = replicas().await else { return };
    tell(&one, &[("Created", "a"), ("Deleted", "a"), ("Created", "b")]).await;
    let first = one.claim(1).await.expect("claim").remove(0);
    assert_eq!(claimed_names(&other).await, ["Created b"]);
    one.delivered(&[first.id]).await.expect("delivered");
    assert_eq!(claimed_names(&other).await, ["Deleted a", "Created b"]);
}

#[tokio::test]
async fn a_replica_that_cannot_deliver_loses_its_lease() {
    let Some((stuck, other, clock)) = replicas().await else { return };
    tell(&stuck, &[("Created", "a")]).await;
    claim(&stuck).await;
    clock.jump(14);
    assert_eq!((claim(&stuck).await.len(), claim(&other).await.len()), (1, 0));
    clock.jump(1);
    assert_eq!((claim(&other).await.len(), claim(&stuck).await.len()), (1, 0));
}

#[tokio::test]
async fn the_results_of_a_paused_replica_do_not_count() {
    let Some((paused, other, clock)) = replicas().await else { return };
    tell(&paused, &[("Created", "a"), ("Deleted", "a")]).await;
    let id = claim(&paused).await[0].id;
    clock.jump(15);
    assert_eq!(claim(&other).await[0].id, id);
    paused.delivered(&[id]).await.expect("delivered");
    assert!(claim(&paused).await.is_empty(), "the deletion waits for the running delivery");
    for store in [&paused, &other, &paused, &other] {
        store.refused(id, "no", Some(Duration::ZERO)).await.expect("refused");
    }
    assert_eq!(claim(&paused).await[0].attempts, 1);
}

#[tokio::test]
async fn the_clocks_of_replicas_have_no_effect() {
    let Some(database) = TestDatabase::create() else { return };
    let hour = Duration::from_hours(1);
    let year = Duration::from_hours(24 * 365);
    let slow = Clock::new(move || SystemTime::now() - year);
    let behind = database.open_with(|options| options.lease(hour).clock(slow)).await;
    let ahead = database
        .open_with(|options| options.clock(Clock::new(move || SystemTime::now() + year)))
        .await;
    tell(&behind, &[("Created", "a"), ("Created", "b")]).await;
    let claimed = claim(&behind).await;
    behind.refused(claimed[0].id, "no", Some(hour)).await.expect("refused");
    assert!(claim(&ahead).await.is_empty());
    assert!(ahead.lag().await.expect("lag").oldest < hour);
}

#[tokio::test]
async fn an_event_with_a_lower_id_that_is_committed_later_is_claimed() {
    let Some((one, other, _)) = replicas().await else { return };
    let mut slow = one.begin().await.expect("begin");
    slow.append(None, Some(event("Created", "slow"))).await.expect("append");
    tell(&other, &[("Created", "fast")]).await;
    other.delivered(&[claim(&other).await[0].id]).await.expect("delivered");
    slow.commit().await.expect("commit");
    assert_eq!(claimed_names(&other).await, ["Created slow"]);
}

#[tokio::test]
async fn the_events_of_a_dead_replica_are_taken_over() {
    let Some(database) = TestDatabase::create() else { return };
    let dead = database.open_with(|options| options.lease(Duration::from_millis(100))).await;
    tell(&dead, &[("Created", "a")]).await;
    assert_eq!(claim(&dead).await.len(), 1);
    let other = database.open().await;
    eventually("the lease ends", async || claim(&other).await.len() == 1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_consumers_deliver_each_event_once_and_in_order() {
    let Some((one, other, _)) = replicas().await else { return };
    let aggregates = ["a", "b", "c", "d", "e", "f"];
    tell(&one, &aggregates.map(|aggregate| ("Updated", aggregate)).repeat(10)).await;
    let deliveries = Arc::new(Mutex::new(Vec::new()));
    let mut consumers = JoinSet::new();
    for store in [one, other] {
        let deliveries = deliveries.clone();
        consumers.spawn(async move {
            while !store.events(None, 1).await.expect("events").is_empty() {
                for event in store.claim(2).await.expect("claim") {
                    deliveries.lock().unwrap().push(event.clone());
                    store.delivered(&[event.id]).await.expect("delivered");
                }
            }
        });
    }
    consumers.join_all().await;
    for aggregate in aggregates {
        let deliveries = deliveries.lock().unwrap();
        let ids: Vec<_> = deliveries
            .iter()
            .filter(|event| event.aggregate == aggregate)
            .map(|event| event.id)
            .collect();
        assert!(ids.len() == 10 && ids.is_sorted_by(|one, next| one < next), "{ids:?}");
    }
}
