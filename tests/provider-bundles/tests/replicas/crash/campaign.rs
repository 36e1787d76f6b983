//! Runs the clients and the operator, and afterwards checks everything that they have seen.

use std::sync::{Arc, Mutex};

use counterpart_provider_bundles_tests::process::eventually;
use counterpart_test_support::random::Random;
use provider_bundles::TAXONOMY;
use tokio::task::JoinSet;

use super::access::Rules;
use super::audit::AuditLog;
use super::cluster::Cluster;
use super::exchange::Exchange;
use super::history::{Histories, Porcupine};
use super::load::Load;
use super::operator::{self, Period};
use super::survivors::Survivors;
use super::{coverage, create_bundle};

const CLIENTS_PER_REPLICA: usize = 3;

pub(super) struct Campaign {
    cluster: Arc<Cluster>,
    load: Arc<Load>,
    tasks: JoinSet<()>,
    periods: Arc<Mutex<Vec<Period>>>,
    first_bundle: String,
}

impl Campaign {
    /// The replicas must be running.
    pub(super) async fn start(cluster: &Arc<Cluster>, random: &mut Random) -> Self {
        operator::create_group(&cluster.world);
        let first_bundle = create_bundle(cluster, "first").await;
        let load = Arc::<Load>::default();
        let periods = Arc::<Mutex<Vec<Period>>>::default();
        let mut tasks = JoinSet::new();
        for replica in
            cluster.replicas().cycle().take(CLIENTS_PER_REPLICA * cluster.replicas().len())
        {
            tasks.spawn(load.clone().run_client(
                cluster.clone(),
                replica,
                Random::new(random.number()),
            ));
        }
        for grant in operator::GRANTS {
            let cluster = cluster.clone();
            let load = load.clone();
            let periods = periods.clone();
            tasks.spawn_blocking(move || operator::alternate(&cluster, &load, grant, &periods));
        }
        Self { cluster: cluster.clone(), load, tasks, periods, first_bundle }
    }

    /// Waits until each operation has succeeded, and grants and revocations have decided requests.
    pub(super) async fn await_coverage(&self) {
        let exchanges = || self.cluster.exchanges();
        eventually(
            "each operation succeeds",
            async || coverage::has_enough_successes(&exchanges()),
        )
        .await;
        let has_decisions =
            async || coverage::has_enough_decisions(&exchanges(), &self.periods.lock().unwrap());
        eventually("decisions follow the commands", has_decisions).await;
    }

    pub(super) async fn end(&mut self) {
        self.load.end();
        std::mem::take(&mut self.tasks).join_all().await;
    }

    /// Asserts that nothing acknowledged is lost, that no caller has gained access, and that the
    /// audit chain is sound. `may_be_lost` selects the requests that need no response.
    pub(super) async fn verify(
        &self,
        porcupine: &Porcupine,
        may_be_lost: impl Fn(&Exchange) -> bool,
    ) -> AuditLog {
        let cluster = &*self.cluster;
        let world = &self.cluster.world;
        eventually("the outbox drains", async || world.done(&["outbox", "list"]).is_empty()).await;
        let audit = AuditLog::read(world);
        audit.assert_complete(&cluster.exchanges());
        let survivors = Survivors::new(cluster, &audit);
        survivors.assert_stored(cluster).await;
        survivors.read_all(cluster).await;

        let exchanges = cluster.exchanges();
        let periods = self.periods.lock().unwrap().clone();
        coverage::print_counts(&exchanges, &audit, &periods);
        let rules = Rules::new(&exchanges, &audit, &periods, &self.first_bundle);
        for exchange in &exchanges {
            let is_expected = if exchange.response.is_some() {
                is_declared(exchange)
            } else {
                may_be_lost(exchange)
            };
            assert!(is_expected, "unexpected response: {exchange:?}");
            rules.assert_kept(exchange);
        }
        let histories = Histories::new(&exchanges, &audit);
        if let Some(id) = porcupine.violations(world, &histories).first() {
            let history: Vec<_> = histories.0[id].iter().map(ToString::to_string).collect();
            panic!("the history of {id} is not linearizable:\n{}", history.join("\n"));
        }
        println!("{} linearizable histories", histories.0.len());
        assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
        audit
    }
}

/// Ends the load also if the test fails: a runtime waits for its blocking tasks.
impl Drop for Campaign {
    fn drop(&mut self) {
        self.load.end();
    }
}

fn is_declared(exchange: &Exchange) -> bool {
    let code = exchange.body()["code"].as_str().unwrap_or_default();
    match exchange.status() {
        Some(200 | 201 | 204) => true,
        Some(status @ (403 | 404 | 409 | 500..)) => {
            TAXONOMY.contains(&(exchange.request.operation().as_str(), status, code))
        }
        _ => false,
    }
}
