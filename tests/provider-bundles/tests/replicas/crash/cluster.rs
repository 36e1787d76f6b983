//! The replicas as their clients see them. Every request is recorded.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use counterpart_provider_bundles_tests::process::{Caller, Known, Server, World, eventually};
use counterpart_test_support::ports::reserve_address;

use super::exchange::{Exchange, Outcome, Request};

pub(super) const REPLICAS: usize = 3;
const SUBJECTS: [&str; 5] = ["ada", "zoe", "oscar", "ida", "eve"];

pub(super) struct Cluster {
    pub(super) world: World,
    /// A replica keeps its address when it is started again.
    addresses: [String; REPLICAS],
    callers: [BTreeMap<&'static str, Caller>; REPLICAS],
    requests: AtomicUsize,
    /// In the order of their ends.
    exchanges: Mutex<Vec<Exchange>>,
}

impl Cluster {
    pub(super) fn new(world: World) -> Self {
        let addresses = std::array::from_fn(|_| reserve_address().to_string());
        let callers = addresses.each_ref().map(|address: &String| {
            // With the values of the world, each log would be searched for thousands of cursors.
            let caller = Caller::new(address, Known::default());
            SUBJECTS.map(|subject| (subject, caller.with_token(&world.token(subject)))).into()
        });
        SUBJECTS.iter().for_each(|subject| world.known().token(&world.token(subject)));
        Self { world, addresses, callers, requests: AtomicUsize::new(0), exchanges: Mutex::default() }
    }

    pub(super) fn start(&self, replica: usize) -> Server {
        // A pause of SpiceDB lasts until checks have timed out.
        self.world.serve_with(&[("LISTEN", &self.addresses[replica]), ("SPICEDB_TIMEOUT", "4s")])
    }

    /// Runs SQL on the tables of the service.
    pub(super) fn query(&self, sql: &str) -> String {
        let sql = format!("SET search_path = counterpart_bundles; {sql}");
        self.world.postgres().query(self.world.database_url(), &sql).unwrap()
    }

    pub(super) async fn send(&self, replica: usize, request: Request) -> Exchange {
        let id = format!("request-{}", self.requests.fetch_add(1, Ordering::Relaxed));
        let (caller, start) = (&self.callers[replica][request.subject], Instant::now());
        let response = caller.send(request.method(), &request.path(), &id, &request.body).await.ok().map(Into::into);
        let mut exchanges = self.exchanges.lock().unwrap();
        let exchange = Exchange { id, replica, request, start, end: Instant::now(), response };
        exchanges.push(exchange.clone());
        exchange
    }

    /// Repeats a request until it has this outcome.
    pub(super) async fn insist(&self, replica: usize, request: Request, outcome: Outcome) -> Exchange {
        let attempt = async || Some(self.send(replica, request.clone()).await).filter(|sent| sent.outcome() == outcome);
        eventually(&format!("{outcome:?} of {request:?}"), attempt).await
    }

    /// Counts among the requests that have ended after a moment.
    pub(super) fn count_since(&self, moment: Instant, counts: impl Fn(&Exchange) -> bool) -> usize {
        let exchanges = self.exchanges.lock().unwrap();
        exchanges.iter().rev().take_while(|exchange| exchange.end > moment).filter(|exchange| counts(exchange)).count()
    }

    pub(super) fn exchanges(&self) -> Vec<Exchange> {
        self.exchanges.lock().unwrap().clone()
    }
}
