//! Breaks replicas and engines, and repairs them. Each step lasts until the clients have done a
//! number of requests.

use std::time::{Duration, Instant};

use counterpart_provider_bundles_tests::process::Server;
use counterpart_test_support::random::{Random, is_soak_run, sample_or_all};
use counterpart_test_support::wait::eventually_blocking;
use nix::sys::signal::Signal;

use super::REPLICAS;
use super::cluster::Cluster;
use super::exchange::{Exchange, Outcome};

/// The changes that each replica has to acknowledge after a fault, and the others during the fault
/// of one.
const CHANGES: usize = 6;
/// Longer than the lease of an event, and than the life of an idle transaction.
const LONG_PAUSE: Duration = Duration::from_secs(17);
/// A fault can fall between requests, and is then repeated.
const ATTEMPTS: usize = 20;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Kill(usize),
    Pause(usize),
    LongPause(usize),
    CrashPostgres,
    PauseSpiceDb,
    EmptySpiceDb,
}

const ENGINE_FAULTS: [Fault; 3] = [Fault::CrashPostgres, Fault::PauseSpiceDb, Fault::EmptySpiceDb];

impl Fault {
    fn replica(self) -> Option<usize> {
        match self {
            Self::Kill(replica) | Self::Pause(replica) | Self::LongPause(replica) => Some(replica),
            Self::CrashPostgres | Self::PauseSpiceDb | Self::EmptySpiceDb => None,
        }
    }
}

/// Groups of faults that overlap. An engine comes last and is repaired first, since a replica needs
/// it to start.
pub(super) fn plan(random: &mut Random) -> Vec<Vec<Fault>> {
    let mut plan = Vec::new();
    for _ in 0..sample_or_all(1, 3) {
        plan.extend(ENGINE_FAULTS.map(|fault| vec![fault]));
        plan.extend((0..sample_or_all(2, 3)).map(|_| vec![Fault::Kill(random.below(REPLICAS))]));
        plan.push(vec![Fault::Pause(random.below(REPLICAS)), Fault::EmptySpiceDb]);
        let further = [
            vec![Fault::Pause(random.below(REPLICAS))],
            vec![Fault::LongPause(random.below(REPLICAS))],
            vec![Fault::Pause(random.below(REPLICAS)), *random.one(&ENGINE_FAULTS)],
            vec![Fault::Kill(random.below(REPLICAS)), *random.one(&ENGINE_FAULTS)],
        ];
        plan.extend(further.into_iter().take(sample_or_all(0, usize::MAX)));
    }
    random.shuffle(&mut plan);
    if !is_soak_run() {
        // The leases of killed replicas then run out during the other faults, and not while the
        // test waits for them.
        plan.sort_by_key(|faults| !matches!(faults[0], Fault::Kill(_)));
    }
    plan
}

/// A fault that has happened.
#[derive(Debug)]
pub(super) struct Outage {
    pub(super) fault: Fault,
    start: Instant,
    /// When the repair began.
    repair: Instant,
    end: Instant,
}

impl Outage {
    /// Whether the request was running when the fault began, and was affected.
    pub(super) fn interrupted(&self, exchange: &Exchange) -> bool {
        let is_affected = match self.fault {
            Fault::Kill(replica) => {
                exchange.replica == replica && exchange.outcome() == Outcome::Lost
            }
            Fault::Pause(replica) | Fault::LongPause(replica) => {
                exchange.replica == replica && exchange.end > self.repair
            }
            Fault::CrashPostgres | Fault::PauseSpiceDb | Fault::EmptySpiceDb => {
                exchange.outcome() == Outcome::Failed
            }
        };
        exchange.start < self.start && self.start < exchange.end && is_affected
    }

    /// Only a replica that is itself killed or paused may leave a request without a response.
    pub(super) fn explains_loss(&self, exchange: &Exchange) -> bool {
        self.fault.replica() == Some(exchange.replica)
            && exchange.start < self.end
            && self.start < exchange.end
    }
}

pub(super) struct Injector<'a> {
    cluster: &'a Cluster,
    servers: Vec<Option<Server>>,
    pub(super) outages: Vec<Outage>,
}

impl<'a> Injector<'a> {
    /// Starts all replicas at once.
    pub(super) fn start(cluster: &'a Cluster) -> Self {
        let servers = std::thread::scope(|scope| {
            let starting: Vec<_> = cluster
                .replicas()
                .map(|replica| scope.spawn(move || cluster.start(replica)))
                .collect();
            starting.into_iter().map(|thread| Some(thread.join().unwrap())).collect()
        });
        Self { cluster, servers, outages: Vec::new() }
    }

    /// Returns when the faults have interrupted requests, and all replicas have recovered.
    pub(super) fn inject(&mut self, faults: &[Fault]) {
        for _ in 0..ATTEMPTS {
            let earlier = self.outages.len();
            self.overlap(faults);
            self.await_changes(None);
            let has_hit = |outage: &Outage| {
                self.cluster.count_since(outage.start, |sent| outage.interrupted(sent)) > 0
            };
            if self.outages[earlier..].iter().all(has_hit) {
                return;
            }
        }
        panic!("{faults:?} never interrupted a request");
    }

    /// Waits until each replica acknowledges new changes.
    pub(super) fn await_changes(&self, except: Option<usize>) {
        let since = Instant::now();
        for replica in self.cluster.replicas().filter(|replica| Some(*replica) != except) {
            let is_change = |sent: &Exchange| {
                sent.replica == replica
                    && sent.start > since
                    && sent.request.action.is_change()
                    && sent.succeeded()
            };
            let claim = format!("replica {replica} acknowledges changes");
            eventually_blocking(&claim, || self.cluster.count_since(since, is_change) >= CHANGES);
        }
    }

    pub(super) fn await_failures(&self, since: Instant) {
        let has_failed = |sent: &Exchange| sent.outcome() == Outcome::Failed;
        let enough = self.cluster.replicas().len();
        eventually_blocking("requests fail", || {
            self.cluster.count_since(since, has_failed) >= enough
        });
    }

    pub(super) async fn stop(self) {
        for server in self.servers.into_iter().flatten() {
            server.stop().await;
        }
    }

    fn overlap(&mut self, faults: &[Fault]) {
        let Some((&fault, further)) = faults.split_first() else { return };
        let start = Instant::now();
        self.begin(fault);
        if fault.replica().is_some() {
            self.await_changes(fault.replica());
        } else {
            self.await_failures(start);
        }
        if matches!(fault, Fault::LongPause(_)) {
            std::thread::sleep(LONG_PAUSE.saturating_sub(start.elapsed()));
        }
        self.overlap(further);
        let repair = Instant::now();
        self.repair(fault);
        self.outages.push(Outage { fault, start, repair, end: Instant::now() });
    }

    fn begin(&mut self, fault: Fault) {
        let world = &self.cluster.world;
        match fault {
            Fault::Kill(replica) => self.servers[replica].take().unwrap().kill(),
            Fault::Pause(replica) | Fault::LongPause(replica) => {
                self.signal(replica, Signal::SIGSTOP);
            }
            Fault::CrashPostgres => world.postgres().crash(),
            Fault::PauseSpiceDb => world.spicedb().pause(),
            Fault::EmptySpiceDb => world.spicedb().crash(),
        }
    }

    fn repair(&mut self, fault: Fault) {
        let world = &self.cluster.world;
        match fault {
            Fault::Kill(replica) => self.servers[replica] = Some(self.cluster.start(replica)),
            Fault::Pause(replica) | Fault::LongPause(replica) => {
                self.signal(replica, Signal::SIGCONT);
            }
            Fault::CrashPostgres => world.postgres().restart(),
            Fault::PauseSpiceDb => world.spicedb().resume(),
            Fault::EmptySpiceDb => world.spicedb().restart(),
        }
    }

    fn signal(&self, replica: usize, signal: Signal) {
        self.servers[replica].as_ref().unwrap().signal(signal);
    }
}
