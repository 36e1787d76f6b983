//! Clients and an operator use three replicas, while replicas and engines fail. Afterwards
//! everything that they have seen is compared with the audit log, the relationships, the database,
//! and a model that Porcupine checks.
//!
//! The seed determines the faults and the choices of each client, but not their timing.

mod access;
mod audit;
mod campaign;
mod cluster;
mod coverage;
mod database;
mod exchange;
mod faults;
mod history;
mod load;
mod operator;
mod survivors;

use std::sync::Arc;
use std::time::Instant;

use counterpart_provider_bundles_tests::process::{Engines, World, bundle, content};
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::random::{Random, seed};

use self::audit::AuditLog;
use self::campaign::Campaign;
use self::cluster::Cluster;
use self::exchange::{Action, Exchange, Kind, Outcome, Request};
use self::faults::Injector;
use self::history::{Histories, Porcupine};

const REPLICAS: usize = 3;

#[tokio::test(flavor = "multi_thread")]
async fn faults_lose_nothing_and_grant_nothing() {
    if !slow_tests() {
        return;
    }
    let Some(porcupine) = Porcupine::build() else { return };
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let cluster = Arc::new(Cluster::new(world, REPLICAS));
    let world = &cluster.world;
    let mut injector = Injector::start(&cluster);
    let mut random = Random::new(seed());
    let mut campaign = Campaign::start(&cluster, &mut random).await;
    injector.await_changes(None);
    for faults in faults::plan(&mut random) {
        let start = Instant::now();
        injector.inject(&faults);
        println!("recovered from {faults:?} after {:.1?}", start.elapsed());
    }
    println!("{} faults", injector.outages.len());
    campaign.await_coverage().await;
    campaign.end().await;
    let may_be_lost =
        |exchange: &Exchange| injector.outages.iter().any(|outage| outage.explains_loss(exchange));
    let audit = campaign.verify(&porcupine, may_be_lost).await;

    let uncertain = Histories::new(&without_some_acknowledgements(cluster.exchanges()), &audit);
    assert_eq!(porcupine.violations(world, &uncertain), Vec::<String>::new());

    let damaged = lose_an_update(&cluster).await;
    let histories = Histories::new(&cluster.exchanges(), &AuditLog::read(world));
    assert_eq!(porcupine.violations(world, &histories), [damaged]);

    injector.stop().await;
    assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
}

/// A fault rarely falls between a commit and its response, so most campaigns would not try the
/// checker on that case.
fn without_some_acknowledgements(mut exchanges: Vec<Exchange>) -> Vec<Exchange> {
    let changes = exchanges
        .iter_mut()
        .filter(|exchange| exchange.request.action.is_change() && exchange.succeeded());
    changes.step_by(20).for_each(|exchange| exchange.response = None);
    exchanges
}

/// Returns its id when it can be read.
async fn create_bundle(cluster: &Cluster, slug: &str) -> String {
    let create = Request::new(Action::Create, Kind::Bundle, None).with_body(bundle(slug, 0));
    let id = cluster.insist(0, create, Outcome::Success).await.object().unwrap().to_owned();
    cluster.insist(0, Request::new(Action::Read, Kind::Bundle, Some(&id)), Outcome::Success).await;
    id
}

/// Undoes an acknowledged patch in the database, and lets another replica patch the bundle. Returns
/// its id.
async fn lose_an_update(cluster: &Cluster) -> String {
    let id = create_bundle(cluster, "damaged").await;
    let patch =
        |number| Request::new(Action::Patch, Kind::Bundle, Some(&id)).with_body(content(number));
    cluster.insist(1, patch(1), Outcome::Success).await;
    let undo = format!(
        "DELETE FROM versions WHERE bundle_id = '{id}' AND version > 1; \
         UPDATE bundles SET latest_version = 1, packages = versions.packages FROM versions \
         WHERE id = '{id}' AND bundle_id = id"
    );
    cluster.query(&undo);
    cluster.insist(2, patch(2), Outcome::Success).await;
    id
}
