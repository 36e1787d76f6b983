//! The copy of relationships from the database to SpiceDB.

use std::sync::atomic::Ordering;

use counterpart_provider_bundles::LiveGraph;
use counterpart_provider_bundles_tests::spicedb::plain::Answer;
use counterpart_provider_bundles_tests::spicedb::server::{Question, Server};
use counterpart_relationships::{Checker, Decision, Writer};
use counterpart_spicedb::SpiceDb;
use counterpart_store::Relationships;
use counterpart_test_support::components::component;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::spicedb;
use counterpart_test_support::wait::eventually;
use tokio::task::JoinSet;

use super::slow_log::SlowLog;
use super::{Backends, ada, cloud, observes, parsed, revoke, schema, viewer};

/// Asks SpiceDB itself for its newest state.
pub(super) async fn is_stored(server: &mut Server, id: usize) -> bool {
    let question = Question {
        object: cloud(id).to_string(),
        name: "viewer".to_owned(),
        subject: ada().to_string(),
    };
    server.ask(&question).await == Answer::Yes
}

#[tokio::test]
async fn writes_and_deletions_beyond_the_limit_of_a_request_are_complete() {
    let Some(backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    let others = (0..1500).map(|user| format!("cloud:big#viewer@user:{user}"));
    replica.touch(parsed(others.chain([viewer("big"), viewer("big")]))).await.unwrap();
    assert!(observes(&replica, "big").await);
    replica.delete_object(&cloud("big")).await.unwrap();
    for user in ["user:0", "user:999", "user:1499", "user:ada"] {
        assert_eq!(
            replica.check(&user.parse().unwrap(), &cloud("big"), "observe").await,
            Ok(Decision::NotHeld)
        );
    }
}

#[tokio::test]
async fn one_invalid_relationship_rejects_the_whole_write() {
    let Some(backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    assert!(replica.touch(parsed([&*viewer(1), "cloud:1#manage@user:ada"])).await.is_err());
    assert_eq!(backends.store.load().await.unwrap(), Vec::<String>::new());
}

#[tokio::test]
async fn an_interrupted_move_continues_without_what_was_revoked() {
    let Some(mut backends) = Backends::start().await else { return };
    backends.store.touch((0..2500).map(viewer).collect()).await.unwrap();
    revoke(&backends.store, viewer(1)).await;
    let failing = SlowLog::new(&backends.store);
    failing.control.fail_from.store(1500, Ordering::SeqCst);
    assert!(backends.connect(failing).await.is_err());
    assert!(is_stored(&mut backends.server, 0).await && !is_stored(&mut backends.server, 1).await);

    revoke(&backends.store, viewer(0)).await;
    let log = SlowLog::new(&backends.store);
    let replica = backends.connect(log.clone()).await.unwrap();
    assert_eq!(
        log.control.changes_read.load(Ordering::SeqCst),
        2500 - 998 + 1,
        "only the first batch was recorded"
    );
    let decisions = replica
        .check_bulk(&ada(), &(0..2500).map(cloud).collect::<Vec<_>>(), "observe")
        .await
        .unwrap();
    assert_eq!((0..2500).filter(|id| decisions[*id] != Decision::Held).collect::<Vec<_>>(), [0, 1]);
}

#[tokio::test]
async fn a_late_write_does_not_undo_a_revocation() {
    let Some(mut backends) = Backends::start().await else { return };
    let log = SlowLog::new(&backends.store);
    let slow = backends.connect(log.clone()).await.unwrap();
    let other = backends.replica().await;
    // The second write comes after one that was refused.
    for id in 0..2 {
        log.control.stall.store(true, Ordering::SeqCst);
        let revocation = async {
            log.control.stalled.notified().await;
            revoke(&backends.store, viewer(id)).await;
            assert!(!observes(&other, id).await);
            log.control.resume.notify_one();
        };
        let (written, ()) = tokio::join!(slow.touch(parsed([viewer(id)])), revocation);
        assert_eq!(written, Ok(()));
        assert!(!is_stored(&mut backends.server, id).await);
    }
}

#[tokio::test]
async fn a_check_that_reaches_an_emptied_spicedb_is_not_denied() {
    let Some(mut backends) = Backends::start().await else { return };
    let log = SlowLog::new(&backends.store);
    let replica = backends.connect(log.clone()).await.unwrap();
    replica.touch(parsed([viewer("kept")])).await.unwrap();

    log.control.stall_state.store(true, Ordering::SeqCst);
    let lose_data = async {
        log.control.stalled.notified().await;
        backends.server.restart_empty().await;
        log.control.stall.store(true, Ordering::SeqCst);
        tokio::select! {
            () = eventually("the client reconnects", async || replica.compare_and_copy().await.is_ok()) => {
                panic!("the copy did not stall");
            }
            // SpiceDB now has the schema, and no relationships.
            () = log.control.stalled.notified() => {}
        }
        log.control.resume.notify_one();
    };
    let subject = ada();
    let object = cloud("kept");
    let (decision, ()) = tokio::join!(replica.check(&subject, &object, "observe"), lose_data);
    // A failure would be right too.
    assert_ne!(decision, Ok(Decision::NotHeld));
    assert!(observes(&replica, "kept").await);
}

/// The datastore in memory runs one write at a time, so only a real one shows that conditions and
/// retries hold.
#[tokio::test(flavor = "multi_thread")]
async fn replicas_write_at_once_to_a_spicedb_on_postgres() {
    let (Some(program), Some(postgres)) =
        (component("COUNTERPART_SPICEDB"), Postgres::start_with_tls())
    else {
        return;
    };
    for sql in ["CREATE USER spicedb PASSWORD 'spicedb'", "CREATE DATABASE spicedb OWNER spicedb"] {
        postgres.query(&postgres.url(), sql).unwrap();
    }
    let url = postgres.tls_url_for("spicedb", "spicedb", "spicedb");
    let few = ["--datastore-conn-pool-read-min-open=1", "--datastore-conn-pool-write-min-open=1"];
    let mut backends = Backends::on(
        Server::connect(spicedb::SpiceDb::start_on_postgres(&program, &url, &few)).await,
    )
    .await;

    let mut replicas = JoinSet::new();
    for first in [0, 10, 20, 30] {
        let options = backends.options();
        let store = backends.store.clone();
        replicas.spawn(async move {
            let replica = SpiceDb::connect(&options, store.clone(), schema()).await.unwrap();
            for id in first..first + 10 {
                replica.touch(parsed([viewer(id)])).await.unwrap();
                assert!(observes(&replica, id).await);
                if id % 2 == 1 {
                    revoke(&store, viewer(id)).await;
                    assert!(!observes(&replica, id).await);
                }
            }
        });
    }
    replicas.join_all().await;
    let embedded = LiveGraph::load(backends.store.clone(), schema()).await.unwrap();
    for id in 0..40 {
        assert_eq!(
            [is_stored(&mut backends.server, id).await, observes(&embedded, id).await],
            [id % 2 == 0; 2],
            "{id}"
        );
    }
}
