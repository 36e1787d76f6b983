//! Tests with concurrent changes.

use super::world::{
    TestClock, attach, content, declaration, entry, event, insert, new_bundle, new_cloud, version,
};
use counterpart::server::Transaction;
use counterpart_store::{
    AuditLog, Change, Database, DeleteOutcome, InsertOutcome, Outbox, Pin, Source, Store,
    UpdateOutcome, Verdict,
};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::task::JoinSet;

/// Updates a bundle as a handler does: reads it first, and writes with the revision that was read.
/// Returns the published version, or `None` if another update was faster.
async fn patch(
    store: Database,
    id: provider_bundles::types::ProviderBundleId,
    tag: String,
) -> Option<i64> {
    let read = store.bundle(id).await.expect("read").expect("there");
    tokio::task::yield_now().await;
    let mut change = store.begin().await.expect("begin");
    match change.update_bundle(id, read.revision, content(&tag)).await.expect("update") {
        UpdateOutcome::Done(bundle) => {
            let told = event("ProviderBundleUpdated", &id.get().to_string());
            change.append(Some(entry(&tag)), Some(told)).await.expect("append");
            change.commit().await.expect("commit");
            assert_eq!(bundle.latest_version.into_inner(), read.latest_version.into_inner() + 1);
            Some(bundle.latest_version.into_inner())
        }
        UpdateOutcome::Stale => None,
        other => unreachable!("{other:?}"),
    }
}

pub(crate) async fn concurrent_updates_lose_no_version(store: Database, _: TestClock) {
    let bundle = insert(&store, new_bundle("shop")).await;
    let mut writers = JoinSet::new();
    for writer in 0..64 {
        let store = store.clone();
        let id = bundle.id;
        writers.spawn(async move {
            let mut outcomes = Vec::new();
            for round in 0..3 {
                outcomes.push(patch(store.clone(), id, format!("w{writer}-{round}")).await);
            }
            outcomes
        });
    }
    let outcomes = writers.join_all().await.concat();
    let published: BTreeSet<i64> = outcomes.iter().flatten().copied().collect();
    let accepted = outcomes.iter().flatten().count();
    assert!(accepted < outcomes.len(), "somebody lost");
    // There is exactly one version for each accepted update.
    assert_eq!(published, (2..=i64::try_from(accepted).expect("few") + 1).collect());
    let bundle = store.bundle(bundle.id).await.expect("read").expect("there");
    assert_eq!(bundle.latest_version, version(i64::try_from(accepted).expect("few") + 1));
    let versions = store.versions(bundle.id, None, 1000).await.expect("versions").rows;
    assert_eq!((versions.len(), &versions[0].declaration), (accepted + 1, &bundle.declaration));
    assert_eq!(store.events(None, 1000).await.expect("events").len(), accepted);
    let Verdict::Sound(head) = store.verify().await.expect("verify") else { unreachable!("sound") };
    assert_eq!(head.sequence, i64::try_from(accepted).expect("few"));
}

pub(crate) async fn deletions_race_with_new_clouds(store: Database, _: TestClock) {
    for round in 0..12 {
        let bundle = insert(&store, new_bundle(&format!("b{round}"))).await;
        let mut attaches = JoinSet::new();
        for number in 0..4 {
            let store = store.clone();
            let id = bundle.id;
            attaches.spawn(async move {
                let mut change = store.begin().await.expect("begin");
                let new = new_cloud(&format!("c{round}-{number}"), Source::Bundle(id, None));
                let inserted = change.insert_cloud(new).await.expect("insert");
                change.commit().await.expect("commit");
                inserted
            });
        }
        let mut change = store.begin().await.expect("begin");
        let deleted = change.delete_bundle(bundle.id).await.expect("delete");
        if deleted == DeleteOutcome::Done {
            change.commit().await.expect("commit");
        } else {
            drop(change);
        }
        let outcomes = attaches.join_all().await;
        let done =
            outcomes.iter().filter(|outcome| matches!(outcome, InsertOutcome::Done(_))).count();
        let there = store.bundle(bundle.id).await.expect("read").is_some();
        assert_eq!(there, deleted != DeleteOutcome::Done);
        assert_eq!(done, if there { 4 } else { 0 }, "no Cloud points at nothing");
    }
}

pub(crate) async fn one_of_many_equal_slugs_wins(store: Database, _: TestClock) {
    let bundle = insert(&store, new_bundle("shop")).await;
    let mut attaches = JoinSet::new();
    for _ in 0..16 {
        let store = store.clone();
        let id = bundle.id;
        attaches.spawn(async move {
            let mut change = store.begin().await.expect("begin");
            let inserted = change
                .insert_cloud(new_cloud("one", Source::Bundle(id, None)))
                .await
                .expect("insert");
            if matches!(inserted, InsertOutcome::Done(_)) {
                change.commit().await.expect("commit");
            }
            inserted
        });
    }
    let outcomes = attaches.join_all().await;
    assert_eq!(
        outcomes.iter().filter(|outcome| matches!(outcome, InsertOutcome::Done(_))).count(),
        1
    );
    assert_eq!(
        outcomes.iter().filter(|outcome| matches!(outcome, InsertOutcome::SlugTaken)).count(),
        15
    );
}

/// Cancels changes at random moments. Each is either complete or absent, and later changes do not
/// have to wait.
pub(crate) async fn cancelled_changes_are_complete_or_absent(store: Database, _: TestClock) {
    let bundle = insert(&store, new_bundle("shop")).await;
    let mut tasks = Vec::new();
    for number in 0..60_u64 {
        let store = store.clone();
        let id = bundle.id;
        let task = tokio::spawn(async move {
            let mut change = store.begin().await.expect("begin");
            let new = new_cloud(&format!("c{number}"), Source::Bundle(id, None));
            let told = event("CloudCreated", &new.id.get().to_string());
            change.insert_cloud(new).await.expect("insert");
            change.append(Some(entry("c")), Some(told)).await.expect("append");
            change.commit().await.expect("commit");
        });
        tasks.push(task);
        tokio::time::sleep(Duration::from_micros(number * 37 % 900)).await;
        if number % 2 == 0 {
            tasks[usize::try_from(number).expect("few")].abort();
        }
    }
    let mut finished = 0;
    for task in tasks {
        finished += usize::from(task.await.is_ok());
    }
    attach(&store, new_cloud("last", Source::Own(declaration("v7")))).await;
    let clouds = store.bundle_clouds(bundle.id, None, 1000).await.expect("page").rows.len();
    let events = store.events(None, 1000).await.expect("events").len();
    let Verdict::Sound(head) = store.verify().await.expect("verify") else { unreachable!("sound") };
    assert!(clouds >= finished && finished >= 30, "{clouds} Clouds, {finished} acknowledged");
    assert_eq!((events, head.sequence), (clouds, i64::try_from(clouds).expect("few")));
    let last = store.clouds(None, 1000).await.expect("Clouds").rows;
    assert!(last.iter().all(|cloud| cloud.pin.is_none_or(|pin: Pin| pin.bundle == bundle.id)));
}
