//! The audit chain with several replicas.

use crate::server::{TestDatabase, VERIFIER, patient};
use crate::suite::administration::actor;
use crate::suite::world::{entry, insert, new_bundle};
use counterpart::server::Transaction;
use counterpart_store::{AuditHead, AuditLog, Change, Database, Postgres, Store, Verdict};
use counterpart_test_support::wait::eventually;
use tokio::task::JoinSet;

async fn objects(store: &Database) -> Vec<String> {
    let rows = store.rows(0, 1000).await.expect("rows");
    rows.iter().map(|row| row.object.replace("provider_bundle:", "")).collect()
}

async fn verified_rows(store: &Database) -> i64 {
    match store.verify().await.expect("verify") {
        Verdict::Sound(head) => head.sequence,
        broken @ Verdict::Broken { .. } => unreachable!("{broken:?}"),
    }
}

#[tokio::test]
async fn requests_do_not_wait_for_the_head_of_the_chain() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    let paused_sealer = database.hold("SELECT FROM audit_head FOR UPDATE").await;
    let mut change = store.begin().await.expect("begin");
    change.append(Some(entry("change")), None).await.expect("append");
    store.append(entry("read").into()).await.expect("append");
    change.commit().await.expect("commit");
    store.probe().await.expect("probe");
    assert_eq!(store.unsealed_rows().await.expect("count"), 2);
    drop(paused_sealer);
    assert_eq!(verified_rows(&store).await, 2);
    assert_eq!(store.unsealed_rows().await.expect("count"), 0);
}

#[tokio::test]
async fn a_row_with_a_lower_id_that_is_committed_later_is_sealed() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    let mut slow = store.begin().await.expect("begin");
    slow.append(Some(entry("slow")), None).await.expect("append");
    store.append(entry("fast").into()).await.expect("append");
    assert_eq!(objects(&store).await, ["fast"]);
    slow.commit().await.expect("commit");
    assert_eq!(objects(&store).await, ["fast", "slow"]);
    assert_eq!(verified_rows(&store).await, 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn replicas_append_and_seal_at_the_same_time() {
    let Some(database) = TestDatabase::create() else { return };
    let mut replicas = JoinSet::new();
    for replica in ["a", "b", "c"] {
        let store = database.open().await;
        replicas.spawn(async move {
            for number in 0..30 {
                store.append(entry(&format!("{replica}{number:02}")).into()).await.expect("append");
                if number % 3 == 0 {
                    store.head().await.expect("head");
                }
            }
        });
    }
    replicas.join_all().await;
    let store = database.open().await;
    assert_eq!(verified_rows(&store).await, 90);
    let objects = objects(&store).await;
    for replica in ["a", "b", "c"] {
        assert!(
            objects.iter().filter(|object| object.starts_with(replica)).is_sorted(),
            "{objects:?}"
        );
    }
}

#[tokio::test]
async fn another_replica_seals_the_rows_of_a_dead_one() {
    let Some(database) = TestDatabase::create() else { return };
    database.open().await.append(entry("1").into()).await.expect("append");
    let store = database.open().await;
    tokio::spawn(store.clone().keep_sealing());
    eventually("the row is sealed", async || store.unsealed_rows().await.expect("count") == 0)
        .await;
    assert_eq!(database.query("SELECT object FROM audit").as_deref(), Ok("provider_bundle:1"));
}

#[tokio::test]
async fn a_user_who_may_only_read_verifies_the_sealed_rows() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    let server = database.server;
    store.append(entry("sealed").into()).await.expect("append");
    store.head().await.expect("head");
    store.append(entry("unsealed").into()).await.expect("append");
    server
        .query(
            &server.url(),
            &format!("CREATE USER auditor PASSWORD '{VERIFIER}' IN ROLE pg_read_all_data"),
        )
        .unwrap();
    let address =
        server.tls_url_for("auditor", "secret", &database.name).parse().expect("an address");
    let auditor = Database::from(Postgres::open_existing(patient(address)).await.expect("open"));
    assert_eq!(
        (verified_rows(&auditor).await, auditor.unsealed_rows().await.expect("count")),
        (1, 1)
    );
}

#[tokio::test]
async fn changes_by_sql_are_refused_or_found() {
    let Some(database) = TestDatabase::create() else { return };
    let store = database.open().await;
    insert(&store, new_bundle("shop")).await;
    for id in ["1", "2", "3"] {
        store.append(entry(id).into()).await.expect("append");
    }
    let first = store.rows(0, 1).await.expect("rows").remove(0);
    let start = AuditHead::EMPTY;
    store.record_archive(&start, &start.followed_by(&first), &actor()).await.expect("record");
    for (sql, reason) in [
        ("UPDATE audit SET subject = 'user:eve'", "only grows"),
        ("DELETE FROM audit", "only grows"),
        ("TRUNCATE audit", "only grows"),
        ("UPDATE audit_unsealed SET subject = 'user:eve'", "only grows"),
        ("UPDATE versions SET created_by = 'user:eve'", "never changes"),
        ("UPDATE bundles SET slug = 'other'", "never change"),
    ] {
        assert!(database.query(sql).is_err_and(|error| error.contains(reason)), "{sql}");
    }
    database
        .query(
            "DROP TRIGGER audit_only_grows ON audit; UPDATE audit SET object = 'x' WHERE sequence \
             = 2",
        )
        .unwrap();
    assert!(matches!(store.verify().await, Ok(Verdict::Broken { sequence: 2, .. })));
}
