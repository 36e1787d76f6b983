//! Tests of what operators change.

use super::world::{TestClock, entry};
use counterpart_store::{
    AccessChange, Actor, AuditHead, AuditLog, Database, RelationshipLog, Relationships, Verdict,
};

pub(crate) fn actor() -> Actor {
    Actor { subject: "operator:grace".to_owned(), operation: "Test" }
}

fn viewers(subjects: &[&str]) -> Vec<String> {
    subjects.iter().map(|subject| format!("cloud:1#viewer@{subject}")).collect()
}

pub(crate) async fn change(store: &Database, change: AccessChange<'_>) -> Vec<String> {
    store.change_access(change, &actor()).await.expect("a change").changed
}

async fn assert_sound(store: &Database, rows: i64) {
    let verdict = store.verify().await.expect("verify");
    assert!(matches!(&verdict, Verdict::Sound(head) if head.sequence == rows), "{verdict:?}");
}

pub(crate) async fn only_real_changes_of_access_are_audited(store: Database, _: TestClock) {
    let ada = viewers(&["user:ada", "user:ada"]);
    let both = viewers(&["user:ada", "user:bob"]);
    for step in [
        AccessChange::LoadFile(&ada),
        AccessChange::Revoke(&ada),
        AccessChange::LoadFile(&both),
        AccessChange::Grant(&both),
    ] {
        assert_eq!(change(&store, step).await.len(), 1, "{step:?}");
        assert!(change(&store, step).await.is_empty(), "{step:?}");
    }
    let rows = store.rows(0, 10).await.expect("rows");
    let rows: Vec<_> =
        rows.iter().map(|row| format!("{} {} {}", row.subject, row.relation, row.object)).collect();
    let expected = [
        "operator:grace relationship.grant cloud:1#viewer@user:ada",
        "operator:grace relationship.revoke cloud:1#viewer@user:ada",
        "operator:grace relationship.grant cloud:1#viewer@user:bob",
        "operator:grace relationship.grant cloud:1#viewer@user:ada",
    ];
    assert_eq!(rows, expected);
    assert_eq!(store.load().await.expect("load"), both);
    assert_sound(&store, 4).await;
}

pub(crate) async fn a_subject_is_removed_without_its_namesakes(store: Database, _: TestClock) {
    let kept = viewers(&["group:ada#member", "user:adam"]);
    store.touch([kept.clone(), viewers(&["user:ada"])].concat()).await.expect("touch");
    let pending = vec!["cloud:2#cloud_admin@user:ada".to_owned()];
    let removed =
        change(&store, AccessChange::RemoveSubject { subject: "user:ada", pending: &pending })
            .await;
    assert_eq!(removed, [viewers(&["user:ada"]), pending].concat());
    assert_eq!(store.revoked().await.expect("revoked"), removed);
    store.touch(removed).await.expect("touch");
    assert_eq!(store.load().await.expect("load"), kept);
    let removed =
        change(&store, AccessChange::RemoveSubject { subject: "group:ada", pending: &[] }).await;
    assert_eq!(removed, viewers(&["group:ada#member"]));
}

pub(crate) async fn the_log_verifies_at_each_step_of_an_archive(store: Database, _: TestClock) {
    // More than one statement writes or deletes.
    let many: Vec<_> = (0..5_001).map(|number| format!("cloud:{number}#viewer@user:ada")).collect();
    change(&store, AccessChange::LoadFile(&many)).await;
    let end = store.head().await.expect("head");
    store.append(entry("kept").into()).await.expect("append");
    let other = AuditHead { hash: [1; 32], ..end };
    assert!(store.record_archive(&AuditHead::EMPTY, &other, &actor()).await.is_err());
    store.delete_archived_rows().await.expect("delete");
    assert_sound(&store, 5_002).await;

    store.record_archive(&AuditHead::EMPTY, &end, &actor()).await.expect("record");
    assert_sound(&store, 5_003).await;
    let head = store.head().await.expect("head");
    let error = store
        .record_archive(&AuditHead::EMPTY, &head, &actor())
        .await
        .expect_err("the anchor has moved");
    assert!(error.to_string().contains("another archive"), "{error}");
    store.delete_archived_rows().await.expect("delete");
    assert_sound(&store, 5_003).await;
    assert_eq!(store.rows(0, 10).await.expect("rows").len(), 2);
    assert_eq!(store.audit_anchor().await.expect("anchor"), end);
}
