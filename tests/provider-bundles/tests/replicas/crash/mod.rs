//! Clients and an operator use three replicas, while replicas and engines fail. Afterwards everything that they have
//! seen is compared with the audit log, the relationships, the database, and a model that Porcupine checks.
//!
//! The seed determines the faults and the choices of each client, but not their timing.

mod access;
mod audit;
mod cluster;
mod coverage;
mod exchange;
mod faults;
mod history;
mod load;
mod operator;
mod survivors;

use std::sync::{Arc, Mutex};
use std::time::Instant;

use counterpart_provider_bundles_tests::process::{Engines, World, bundle, content, eventually};
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::random::{Random, seed};
use provider_bundles::TAXONOMY;
use tokio::task::JoinSet;

use self::access::Rules;
use self::audit::AuditLog;
use self::cluster::{Cluster, REPLICAS};
use self::exchange::{Action, Exchange, Kind, Outcome, Request};
use self::faults::{Injector, Outage};
use self::history::{Histories, Porcupine};
use self::load::Load;
use self::operator::Period;
use self::survivors::Survivors;

const CLIENTS: usize = 3 * REPLICAS;

#[tokio::test(flavor = "multi_thread")]
async fn faults_lose_nothing_and_grant_nothing() {
    if !slow_tests() {
        return;
    }
    let Some(porcupine) = Porcupine::build() else { return };
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let cluster = Arc::new(Cluster::new(world));
    let world = &cluster.world;
    let mut injector = Injector::start(&cluster);
    operator::create_group(world);
    let first_bundle = create_bundle(&cluster, "first").await;

    let periods = run_campaign(&cluster, &mut injector).await;

    eventually("the outbox drains", async || world.done(&["outbox", "list"]).is_empty()).await;
    let audit = AuditLog::read(world);
    audit.assert_complete(&cluster.exchanges());
    let survivors = Survivors::new(&cluster, &audit);
    survivors.assert_stored(&cluster).await;
    survivors.read_all(&cluster).await;

    let exchanges = cluster.exchanges();
    coverage::print_counts(&exchanges, &audit, &periods);
    let rules = Rules::new(&exchanges, &audit, &periods, &first_bundle);
    for exchange in &exchanges {
        assert_declared(exchange, &injector.outages);
        rules.assert_kept(exchange);
    }
    let histories = Histories::new(&exchanges, &audit);
    if let Some(id) = porcupine.violations(world, &histories).first() {
        let history: Vec<_> = histories.0[id].iter().map(ToString::to_string).collect();
        panic!("the history of {id} is not linearizable:\n{}", history.join("\n"));
    }
    println!("{} faults, {} linearizable histories", injector.outages.len(), histories.0.len());

    let uncertain = Histories::new(&without_some_acknowledgements(exchanges), &audit);
    assert_eq!(porcupine.violations(world, &uncertain), Vec::<String>::new());

    let damaged = lose_an_update(&cluster).await;
    let histories = Histories::new(&cluster.exchanges(), &AuditLog::read(world));
    assert_eq!(porcupine.violations(world, &histories), [damaged]);

    injector.stop().await;
    assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
}

/// Ends the load also if the test fails: a runtime waits for its blocking tasks.
struct RunningLoad(Arc<Load>);

impl Drop for RunningLoad {
    fn drop(&mut self) {
        self.0.end();
    }
}

async fn run_campaign(cluster: &Arc<Cluster>, injector: &mut Injector<'_>) -> Vec<Period> {
    let (mut random, load) = (Random::new(seed()), RunningLoad(Arc::default()));
    let (mut clients, mut operators) = (JoinSet::new(), JoinSet::new());
    for replica in (0..REPLICAS).cycle().take(CLIENTS) {
        clients.spawn(load.0.clone().run_client(cluster.clone(), replica, Random::new(random.number())));
    }
    let periods = Arc::new(Mutex::default());
    for grant in operator::GRANTS {
        let (cluster, load, periods) = (cluster.clone(), load.0.clone(), periods.clone());
        operators.spawn_blocking(move || operator::alternate(&cluster, &load, grant, &periods));
    }
    injector.await_changes(None);
    for faults in faults::plan(&mut random) {
        let start = Instant::now();
        injector.inject(&faults);
        println!("recovered from {faults:?} after {:.1?}", start.elapsed());
    }
    eventually("each operation succeeds", async || coverage::has_enough_successes(&cluster.exchanges())).await;
    let has_decisions = async || coverage::has_enough_decisions(&cluster.exchanges(), &periods.lock().unwrap());
    eventually("decisions follow the commands", has_decisions).await;
    drop(load);
    clients.join_all().await;
    operators.join_all().await;
    periods.lock().unwrap().clone()
}

fn assert_declared(exchange: &Exchange, outages: &[Outage]) {
    let problem = |status| {
        let code = exchange.body()["code"].as_str().unwrap_or_default();
        TAXONOMY.contains(&(exchange.request.operation().as_str(), status, code))
    };
    let is_declared = match exchange.status() {
        Some(200 | 201 | 204) => true,
        Some(status @ (403 | 404 | 409 | 500..)) => problem(status),
        Some(_) => false,
        None => outages.iter().any(|outage| outage.explains_loss(exchange)),
    };
    assert!(is_declared, "unexpected response: {exchange:?}");
}

/// A fault rarely falls between a commit and its response, so most campaigns would not try the checker on that case.
fn without_some_acknowledgements(mut exchanges: Vec<Exchange>) -> Vec<Exchange> {
    let changes = exchanges.iter_mut().filter(|exchange| exchange.request.action.is_change() && exchange.succeeded());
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

/// Undoes an acknowledged patch in the database, and lets another replica patch the bundle. Returns its id.
async fn lose_an_update(cluster: &Cluster) -> String {
    let id = create_bundle(cluster, "damaged").await;
    let patch = |number| Request::new(Action::Patch, Kind::Bundle, Some(&id)).with_body(content(number));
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
