//! The replicas as their clients see them. Every request is recorded.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use counterpart_provider_bundles_tests::process::{Caller, Known, Server, World, eventually};
use counterpart_test_support::ports::reserve_address;

use super::exchange::{Exchange, Outcome, Request};

/// The limit of each replica. It is small, so that a few clients use it up.
pub(super) const CONNECTIONS: usize = 6;
const SUBJECTS: [&str; 5] = ["ada", "zoe", "oscar", "ida", "eve"];

pub(super) struct Cluster {
    pub(super) world: World,
    /// A replica keeps its address when it is started again.
    addresses: Vec<String>,
    callers: Vec<BTreeMap<&'static str, Caller>>,
    requests: AtomicUsize,
    /// In the order of their ends.
    exchanges: Mutex<Vec<Exchange>>,
}

impl Cluster {
    pub(super) fn new(world: World, replicas: usize) -> Self {
        let addresses: Vec<_> = (0..replicas).map(|_| reserve_address().to_string()).collect();
        let callers = addresses.iter().map(|address| {
            // With the values of the world, each log would be searched for thousands of cursors.
            let caller = Caller::new(address, Known::default());
            BTreeMap::from(
                SUBJECTS.map(|subject| (subject, caller.with_token(&world.token(subject)))),
            )
        });
        let callers = callers.collect();
        SUBJECTS.iter().for_each(|subject| world.known().token(&world.token(subject)));
        Self {
            world,
            addresses,
            callers,
            requests: AtomicUsize::new(0),
            exchanges: Mutex::default(),
        }
    }

    pub(super) fn replicas(&self) -> Range<usize> {
        0..self.addresses.len()
    }

    pub(super) fn start(&self, replica: usize) -> Server {
        let mut command = self.world.serving();
        command
            .env("COUNTERPART_LISTEN", &self.addresses[replica])
            .env("PGAPPNAME", format!("replica-{replica}"));
        command.env("COUNTERPART_DATABASE_CONNECTIONS", CONNECTIONS.to_string());
        if command.get_envs().any(|(name, _)| name == "COUNTERPART_SPICEDB_URL") {
            // A pause of SpiceDB lasts until checks have timed out.
            command.env("COUNTERPART_SPICEDB_TIMEOUT", "4s");
        }
        self.world.start(command)
    }

    /// The sessions that PostgreSQL has for a replica, including those that the replica has
    /// abandoned.
    pub(super) fn sessions(&self, replica: usize) -> usize {
        let sql = format!(
            "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'replica-{replica}'"
        );
        let postgres = self.world.postgres();
        postgres.query(&postgres.url(), &sql).unwrap().parse().unwrap()
    }

    /// Waits until `/readyz` of each replica has this status, and contains this text.
    pub(super) async fn await_readiness(&self, status: u16, text: &str) {
        for callers in &self.callers {
            let has_state = async || {
                let answer = callers["ada"].get("/readyz").await;
                answer.status == status && answer.text.contains(text)
            };
            eventually(&format!("`/readyz` responds with {status} and `{text}`"), has_state).await;
        }
    }

    /// Runs SQL on the tables of the service.
    pub(super) fn query(&self, sql: &str) -> String {
        let sql = format!("SET search_path = counterpart_bundles; {sql}");
        self.world.postgres().query(self.world.database_url(), &sql).unwrap()
    }

    pub(super) async fn send(&self, replica: usize, request: Request) -> Exchange {
        let id = format!("request-{}", self.requests.fetch_add(1, Ordering::Relaxed));
        let caller = &self.callers[replica][request.subject];
        let start = Instant::now();
        let response = caller
            .send(request.method(), &request.path(), &id, &request.body)
            .await
            .ok()
            .map(Into::into);
        let mut exchanges = self.exchanges.lock().unwrap();
        let exchange = Exchange { id, replica, request, start, end: Instant::now(), response };
        exchanges.push(exchange.clone());
        exchange
    }

    /// Repeats a request until it has this outcome.
    pub(super) async fn insist(
        &self,
        replica: usize,
        request: Request,
        outcome: Outcome,
    ) -> Exchange {
        let attempt = async || {
            Some(self.send(replica, request.clone()).await).filter(|sent| sent.outcome() == outcome)
        };
        eventually(&format!("{outcome:?} of {request:?}"), attempt).await
    }

    /// Counts among the requests that have ended after a moment.
    pub(super) fn count_since(&self, moment: Instant, counts: impl Fn(&Exchange) -> bool) -> usize {
        let exchanges = self.exchanges.lock().unwrap();
        exchanges
            .iter()
            .rev()
            .take_while(|exchange| exchange.end > moment)
            .filter(|exchange| counts(exchange))
            .count()
    }

    /// Treats the requests that have ended after a moment as unanswered, so that only the audit log
    /// tells their effect.
    pub(super) fn forget_responses_since(&self, moment: Instant) {
        let mut exchanges = self.exchanges.lock().unwrap();
        exchanges
            .iter_mut()
            .filter(|exchange| exchange.end > moment)
            .for_each(|exchange| exchange.response = None);
    }

    pub(super) fn exchanges(&self) -> Vec<Exchange> {
        self.exchanges.lock().unwrap().clone()
    }
}
