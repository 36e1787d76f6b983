//! Tests of stored relationships.

use super::administration::{actor, change};
use super::world::{TestClock, attach, declaration, insert, new_bundle, new_cloud};
use counterpart_store::{
    AccessChange, Change, CopyProgress, Database, DeleteOutcome, RelationshipLog, Relationships,
    Source, Store,
};
use tokio::task::JoinSet;

fn texts(relationships: &[&str]) -> Vec<String> {
    relationships.iter().map(|&text| text.to_owned()).collect()
}

pub(crate) async fn relationships_are_added_and_deleted(store: Database, _: TestClock) {
    let [first, second] =
        ["platform:plexsphere#admin@user:ada", "provider_bundle:1#viewer@group:a#member"];
    store.touch(texts(&[second, first])).await.expect("touch");
    store.touch(texts(&[first, first])).await.expect("touch");
    assert_eq!(store.load().await.expect("load"), [first, second], "sorted, and once each");
    store.delete(texts(&[first, "platform:plexsphere#admin@user:bob"])).await.expect("delete");
    assert_eq!(store.load().await.expect("load"), [second]);
    store.touch(Vec::new()).await.expect("touch");
}

pub(crate) async fn relationships_of_one_object_are_deleted(store: Database, _: TestClock) {
    store
        .touch(texts(&[
            "provider_bundle:1#viewer@user:ada",
            "provider_bundle:1#auditor@user:ada",
            "provider_bundle:11#viewer@user:ada",
            "cloud:1#viewer@user:ada",
        ]))
        .await
        .expect("touch");
    store.delete_object("provider_bundle", "1").await.expect("delete");
    store.delete_object("provider_bundle", "1").await.expect("twice is once");
    assert_eq!(
        store.load().await.expect("load"),
        ["cloud:1#viewer@user:ada", "provider_bundle:11#viewer@user:ada"]
    );
}

pub(crate) async fn relationships_of_deleted_objects_are_found(store: Database, _: TestClock) {
    let bundle = insert(&store, new_bundle("shop")).await;
    let kept = insert(&store, new_bundle("kept")).await;
    let cloud = attach(&store, new_cloud("c", Source::Own(declaration("v7")))).await;
    let id = bundle.id.get().to_string();
    let kept = kept.id.get().to_string();
    let cloud_id = cloud.id.get().to_string();
    let grants = [
        format!("provider_bundle:{id}#viewer@user:ada"),
        format!("provider_bundle:{id}#auditor@user:ada"),
        format!("provider_bundle:{kept}#viewer@user:ada"),
        format!("cloud:{cloud_id}#viewer@user:ada"),
        "provider_bundle:never-known#viewer@user:ada".to_owned(),
    ];
    store.touch(grants.to_vec()).await.expect("touch");
    assert!(store.revived().await.expect("revived").is_empty());
    let mut change = store.begin().await.expect("begin");
    assert_eq!(change.delete_bundle(bundle.id).await.expect("delete"), DeleteOutcome::Done);
    assert_eq!(change.delete_cloud(cloud.id).await.expect("delete"), DeleteOutcome::Done);
    change.commit().await.expect("commit");
    let cloud = ("cloud".to_owned(), cloud_id);
    let expected = [cloud.clone(), ("provider_bundle".to_owned(), id.clone())];
    assert_eq!(store.revived().await.expect("revived"), expected);
    store.delete_object("provider_bundle", &id).await.expect("delete");
    assert_eq!(store.revived().await.expect("revived"), [cloud]);
}

pub(crate) async fn relationships_that_arrive_after_a_deletion_are_found(
    store: Database,
    _: TestClock,
) {
    let id = insert(&store, new_bundle("shop")).await.id;
    let mut change = store.begin().await.expect("begin");
    change.delete_bundle(id).await.expect("delete");
    change.commit().await.expect("commit");
    let id = id.get().to_string();
    for _ in 0..2 {
        assert!(store.revived().await.expect("revived").is_empty());
        store.touch(vec![format!("provider_bundle:{id}#viewer@user:ada")]).await.expect("touch");
        assert_eq!(
            store.revived().await.expect("revived"),
            [("provider_bundle".to_owned(), id.clone())]
        );
        store.delete_object("provider_bundle", &id).await.expect("delete");
    }
}

const ADA: &str = "cloud:1#viewer@user:ada";
const BOB: &str = "cloud:1#viewer@user:bob";
const EVE: &str = "cloud:2#viewer@user:'eve\"\\";

/// The changes after a sequence number, as `+relationship` or `-relationship`.
async fn logged(store: &Database, after: i64) -> Vec<String> {
    let changes = store.changes(after, 100).await.expect("changes");
    let head = store.log_state().await.expect("state").head;
    assert_eq!(changes.last().map_or(after, |change| change.sequence), head);
    changes
        .iter()
        .map(|change| format!("{}{}", if change.present { '+' } else { '-' }, change.relationship))
        .collect()
}

pub(crate) async fn the_log_has_the_latest_change_of_each_relationship(
    store: Database,
    _: TestClock,
) {
    store.touch(texts(&[ADA, BOB, ADA])).await.expect("touch");
    assert_eq!(logged(&store, 0).await, [format!("+{ADA}"), format!("+{BOB}")]);
    let seen = store.log_state().await.expect("state").head;
    store.touch(texts(&[ADA])).await.expect("touch");
    store.delete(texts(&[EVE])).await.expect("delete");
    assert!(logged(&store, seen).await.is_empty(), "nothing has changed");
    store.delete(texts(&[ADA])).await.expect("delete");
    store.touch(texts(&[EVE])).await.expect("touch");
    store.delete_object("cloud", "1").await.expect("delete");
    assert_eq!(logged(&store, 0).await, [format!("-{ADA}"), format!("+{EVE}"), format!("-{BOB}")]);
    store.touch(texts(&[ADA])).await.expect("touch");
    assert_eq!(store.load().await.expect("load"), [ADA, EVE]);
    assert_eq!(store.log_state().await.expect("state").urgent, 0);
}

pub(crate) async fn only_a_grant_undoes_a_revocation(store: Database, _: TestClock) {
    store.touch(texts(&[ADA])).await.expect("touch");
    change(&store, AccessChange::Revoke(&texts(&[BOB, ADA]))).await;
    let revoked = store.log_state().await.expect("state");
    assert_eq!(revoked.urgent, revoked.head);
    store.delete(texts(&[ADA])).await.expect("delete");
    store.delete_object("cloud", "1").await.expect("delete");
    store.touch(texts(&[ADA, BOB])).await.expect("touch");
    assert!(store.load().await.expect("load").is_empty());
    assert_eq!(store.revoked().await.expect("revoked"), [ADA, BOB]);
    let report = store.change_access(AccessChange::Grant(&texts(&[ADA, EVE])), &actor()).await;
    assert_eq!(report.expect("grant").restored, [ADA]);
    assert_eq!(logged(&store, revoked.head).await, [format!("+{ADA}"), format!("+{EVE}")]);
    assert_eq!(store.load().await.expect("load"), [ADA, EVE]);
    assert_eq!(store.revoked().await.expect("revoked"), [BOB]);
    assert!(store.log_state().await.expect("state").urgent > revoked.urgent);
}

pub(crate) async fn an_announcement_outlasts_later_ones(store: Database, _: TestClock) {
    for marker in ["a", "b"] {
        assert!(!store.is_announced(marker).await.expect("read"));
        store.announce(marker).await.expect("announce");
    }
    assert!(
        store.is_announced("a").await.expect("read")
            && store.is_announced("b").await.expect("read")
    );
}

pub(crate) async fn the_progress_of_a_copy_needs_the_current_marker(store: Database, _: TestClock) {
    let at = |position, marker: &str| CopyProgress {
        position,
        marker: marker.to_owned(),
        token: "t".to_owned(),
    };
    store.touch(texts(&[ADA, BOB])).await.expect("touch");
    assert!(store.record_copy("", &at(2, "a")).await.expect("record"));
    assert!(!store.record_copy("", &at(1, "b")).await.expect("record"));
    let state = store.log_state().await.expect("state");
    assert_eq!((state.copy, state.urgent), (at(2, "a"), 0));
    assert!(store.record_copy("a", &at(1, "b")).await.expect("record"));
    assert_eq!(
        store.log_state().await.expect("state").urgent,
        state.head,
        "the copy has lost changes"
    );
}

pub(crate) async fn a_follower_of_the_log_misses_no_concurrent_change(
    store: Database,
    _: TestClock,
) {
    let mut writers = JoinSet::new();
    for number in 0..24 {
        let store = store.clone();
        writers.spawn(async move {
            store.touch(vec![format!("cloud:{number}#viewer@user:ada")]).await.expect("touch");
        });
    }
    let mut position = 0;
    let mut seen = 0;
    loop {
        let is_last = writers.join_next().await.transpose().expect("a writer").is_none();
        for change in store.changes(position, 100).await.expect("changes") {
            (position, seen) = (change.sequence, seen + 1);
        }
        if is_last {
            return assert_eq!(seen, 24);
        }
    }
}

pub(crate) async fn more_relationships_than_one_statement_takes(store: Database, _: TestClock) {
    let all: Vec<_> =
        (0..5_001).map(|number| format!("cloud:{number:04}#viewer@user:ada")).collect();
    store.touch(all.clone()).await.expect("touch");
    assert_eq!(store.load().await.expect("load"), all);
}
