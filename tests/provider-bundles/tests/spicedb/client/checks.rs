//! Decisions and explanations.

use std::time::Duration;

use counterpart_provider_bundles::{Explainer, LiveGraph};
use counterpart_provider_bundles_tests::spicedb::server::Server;
use counterpart_relationships::{CheckError, Checker, Decision, Object, Writer};
use counterpart_spicedb::SpiceDb;
use counterpart_store::{CopyProgress, RelationshipLog};
use counterpart_test_support::components::component;
use counterpart_test_support::spicedb;
use tokio::task::JoinSet;

use super::{Backends, ada, cloud, observes, parsed, revoke, schema, viewer};

const CYCLE: [&str; 3] = [
    "cloud:deep#viewer@group:a#member",
    "group:a#member@group:b#member",
    "group:b#member@group:a#member",
];

#[tokio::test]
async fn more_checks_than_a_request_allows_keep_their_order() {
    let Some(backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    let held = [0, 999, 1000, 10_000];
    replica.touch(parsed(held.map(viewer))).await.unwrap();
    let clouds: Vec<_> = (0..=10_000).map(cloud).collect();
    let decisions = replica.check_bulk(&ada(), &clouds, "observe").await.unwrap();
    assert_eq!(
        (0..clouds.len()).filter(|id| decisions[*id] == Decision::Held).collect::<Vec<_>>(),
        held
    );
    assert_eq!(replica.check_bulk(&ada(), &[], "observe").await, Ok(Vec::new()));
    assert!(matches!(replica.check(&ada(), &cloud(0), "fly").await, Err(CheckError::Invalid(_))));
}

#[tokio::test]
async fn the_error_of_an_item_is_no_denial() {
    let Some(mut backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    let renamed = backends.server.read_schema().await.replace("observe", "watch");
    backends.server.schema(&renamed).await.unwrap();
    replica.touch(parsed([viewer(1)])).await.unwrap();
    let decisions = replica.check_bulk(&ada(), &[cloud(1), cloud(2)], "observe").await;
    assert!(
        matches!(&decisions, Err(CheckError::Unavailable(reason)) if reason.contains("cannot decide")),
        "{decisions:?}"
    );
    assert!(replica.probe().await.unwrap_err().to_string().contains("cannot decide"));
}

#[tokio::test]
async fn a_refused_token_is_dropped() {
    let Some(backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    replica.touch(parsed([viewer(1)])).await.unwrap();
    // A malformed token, one with a snapshot of PostgreSQL, and a revision of the year 2255.
    for token in ["no token", "GgYKBENBaz0=", "GhUKEzkwMDAwMDAwMDAwMDAwMDAwMDA="] {
        let copy = CopyProgress {
            token: token.to_owned(),
            ..backends.store.log_state().await.unwrap().copy
        };
        assert!(backends.store.record_copy(&copy.marker, &copy).await.unwrap());
        assert!(observes(&replica, 1).await && !observes(&replica, 2).await, "{token}");
        assert_eq!(backends.store.log_state().await.unwrap().copy.token, "", "{token}");
    }
}

#[tokio::test]
async fn a_cycle_is_too_deep_and_hides_no_neighbour() {
    let Some(backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    replica.touch(parsed(CYCLE.into_iter().chain([&*viewer("own")]))).await.unwrap();
    let decisions =
        replica.check_bulk(&ada(), &["own", "deep", "other"].map(cloud), "observe").await;
    assert_eq!(decisions, Ok(vec![Decision::Held, Decision::TooDeep, Decision::NotHeld]));
}

/// SpiceDB can deadlock on these.
#[tokio::test]
async fn concurrent_checks_of_a_cycle_end_without_a_grant() {
    let Some(backends) = Backends::start().await else { return };
    let patient = backends.replica().await;
    patient.touch(parsed(CYCLE.into_iter().chain([&*viewer("own")]))).await.unwrap();
    let options = backends.options().timeout(Duration::from_secs(5));
    let replica = SpiceDb::connect(&options, backends.store.clone(), schema()).await.unwrap();
    let mut checks = JoinSet::new();
    for replica in std::iter::repeat_n(replica, 16) {
        checks.spawn(async move { replica.check(&ada(), &cloud("deep"), "observe").await });
    }
    for decision in checks.join_all().await {
        assert!(
            matches!(decision, Ok(Decision::TooDeep) | Err(CheckError::Unavailable(_))),
            "{decision:?}"
        );
    }
    assert!(observes(&patient, "own").await);
}

#[tokio::test(flavor = "multi_thread")]
async fn connections_that_spicedb_retires_fail_no_call() {
    let Some(program) = component("COUNTERPART_SPICEDB") else { return };
    let backends = Backends::on(
        Server::connect(spicedb::SpiceDb::start(&program, &["--grpc-max-conn-age=200ms"])).await,
    )
    .await;
    let mut callers = JoinSet::new();
    for (id, replica) in std::iter::repeat_n(backends.replica().await, 16).enumerate() {
        callers.spawn(async move {
            replica.touch(parsed([viewer(id)])).await.unwrap();
            for _ in 0..100 {
                assert!(observes(&replica, id).await);
            }
        });
    }
    callers.join_all().await;
}

/// Without a token, SpiceDB would answer from a revision that is up to five seconds old.
#[tokio::test]
async fn another_replica_sees_each_change_at_once() {
    let Some(backends) = Backends::start().await else { return };
    let first = backends.replica().await;
    let second = backends.replica().await;
    for id in 0..10 {
        assert!(!observes(&second, id).await);
        first.touch(parsed([viewer(id)])).await.unwrap();
        assert!(observes(&second, id).await);
        revoke(&backends.store, viewer(id)).await;
        assert!(!observes(&second, id).await && !observes(&first, id).await);
    }
}

#[tokio::test]
async fn every_valid_id_is_valid_in_spicedb() {
    let Some(backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    for id in ["==Az09/_|-+".to_owned(), "i".repeat(1024)] {
        replica.touch(parsed([viewer(&id)])).await.unwrap();
        assert!(observes(&replica, id).await);
    }
}

#[tokio::test]
async fn explanations_are_those_of_the_embedded_checker() {
    let Some(backends) = Backends::start().await else { return };
    let replica = backends.replica().await;
    let arrows = [
        "cloud:a#uses@project:b",
        "cloud:a#uses@project:c",
        "project:c#parent@domain:d",
        "provider_bundle:e#parent@platform:f",
    ];
    replica.touch(parsed(arrows)).await.unwrap();
    let embedded = LiveGraph::load(backends.store.clone(), schema()).await.unwrap();
    for (object, permission, count) in
        [("cloud:a", "observe", 7), ("provider_bundle:e", "manage", 2), ("cloud:z", "manage", 1)]
    {
        let object: Object = object.parse().unwrap();
        let grants = replica.look_up_grants(&object, permission).await.unwrap();
        assert_eq!((grants.len(), grants), (count, embedded.explain(&object, permission)));
    }
}
