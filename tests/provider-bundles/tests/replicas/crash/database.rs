//! A failover, a paused PgBouncer and a restore, each under load. The servers have to respond to
//! every request.

use std::sync::Arc;
use std::time::{Duration, Instant};

use counterpart_provider_bundles_tests::process::{Engines, World, bundle, run};
use counterpart_test_support::components::{slow_tests, soak_tests};
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::programs::Program;
use counterpart_test_support::random::{Random, sample_or_all, seed};
use counterpart_test_support::wait::eventually_blocking;

use super::campaign::Campaign;
use super::cluster::{CONNECTIONS, Cluster};
use super::exchange::{Action, Exchange, Kind, Outcome, Request};
use super::faults::Injector;
use super::history::Porcupine;

/// Longer than the 10 seconds after which a server gives up on a statement, and could open another
/// session.
const BEYOND_TIMEOUT: Duration = Duration::from_secs(12);
const LATER_GRANT: &str = "platform:plexsphere#admin@user:eve";

#[derive(Clone, Copy)]
struct Installation {
    engines: Engines,
    replicas: usize,
}

const WITH_SPICEDB: Installation =
    Installation { engines: Engines::POSTGRES_AND_SPICEDB, replicas: 2 };
const WITH_EMBEDDED_CHECKER: Installation =
    Installation { engines: Engines::POSTGRES, replicas: 1 };

fn installations() -> Vec<Installation> {
    sample_or_all(vec![WITH_SPICEDB], vec![WITH_SPICEDB, WITH_EMBEDDED_CHECKER])
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failover_loses_nothing_and_grants_nothing() {
    if !soak_tests() {
        return;
    }
    let Some(porcupine) = Porcupine::build() else { return };
    for Installation { engines, replicas } in installations() {
        let Some(mut world) = World::on(engines) else { return };
        let mut standby = world.add_standby();
        let cluster = Arc::new(Cluster::new(world, replicas));
        let servers = Injector::start(&cluster);
        let mut campaign = Campaign::start(&cluster, &mut Random::new(seed())).await;
        servers.await_changes(None);
        for round in 1..=4 {
            if round > 1 {
                standby.follow(&cluster.world.postgres());
            }
            interrupt_standby(&cluster, &servers, &mut standby, BEYOND_TIMEOUT * round).await;
            fail_over(&cluster, &servers, &mut standby).await;
        }
        campaign.await_coverage().await;
        campaign.end().await;
        campaign.verify(&porcupine, |_| false).await;
        servers.stop().await;
    }
}

async fn interrupt_standby(
    cluster: &Cluster,
    servers: &Injector<'_>,
    standby: &mut Postgres,
    outage: Duration,
) {
    standby.crash();
    let start = Instant::now();
    cluster.await_readiness(503, "synchronous standby").await;
    while start.elapsed() < outage {
        tokio::time::sleep(Duration::from_secs(1)).await;
        for replica in cluster.replicas() {
            // The lock of the server has a connection beyond the limit.
            let sessions = cluster.sessions(replica);
            assert!(
                (1..=CONNECTIONS + 1).contains(&sessions),
                "replica {replica} has {sessions} sessions"
            );
        }
    }
    servers.await_failures(start);
    let is_acknowledged = |sent: &Exchange| sent.start > start && sent.succeeded();
    assert_eq!(
        cluster.count_since(start, is_acknowledged),
        0,
        "requests succeeded without the standby"
    );

    standby.restart();
    cluster.world.postgres().await_standby();
    await_recovery(cluster, servers).await;
}

/// Afterwards the world has the new primary, and `standby` is the dead one.
async fn fail_over(cluster: &Cluster, servers: &Injector<'_>, standby: &mut Postgres) {
    let start = Instant::now();
    cluster.world.postgres().crash();
    servers.await_failures(start);
    // The standby responds, but cannot be written yet.
    cluster.await_readiness(503, "database").await;
    standby.promote();
    std::mem::swap(&mut *cluster.world.postgres(), standby);
    await_recovery(cluster, servers).await;
}

async fn await_recovery(cluster: &Cluster, servers: &Injector<'_>) {
    servers.await_changes(None);
    cluster.await_readiness(200, "ready").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_grant_that_the_standby_lacks_lets_no_caller_in() {
    const WAITING: &str = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'grant' \
                           AND wait_event = 'SyncRep'";
    if !slow_tests() {
        return;
    }
    for Installation { engines, replicas } in installations() {
        let Some(mut world) = World::on(engines) else { return };
        let mut standby = world.add_standby();
        let cluster = Cluster::new(world, replicas);
        let world = &cluster.world;
        let servers = Injector::start(&cluster);
        cluster.insist(0, creation_by("eve", "before"), Outcome::Denied).await;

        standby.crash();
        world.write("later.txt", LATER_GRANT);
        let grant = Program::start(
            world.command(&["relationships", "touch", "later.txt"]).env("PGAPPNAME", "grant"),
        );
        eventually_blocking("the grant waits for the standby", || cluster.query(WAITING) == "1");
        // Recovery makes a commit visible without waiting for the standby.
        world.postgres().crash();
        drop(grant);
        world.postgres().restart();
        assert_eq!(
            cluster.query(&format!(
                "SELECT count(*) FROM relationships WHERE relationship = '{LATER_GRANT}'"
            )),
            "1"
        );
        cluster.await_readiness(503, "synchronous standby").await;
        assert_eq!(cluster.send(0, creation_by("eve", "visible")).await.outcome(), Outcome::Failed);

        world.postgres().crash();
        standby.restart();
        standby.promote();
        std::mem::swap(&mut *world.postgres(), &mut standby);
        cluster.await_readiness(200, "ready").await;
        for replica in cluster.replicas() {
            cluster
                .insist(replica, creation_by("eve", &format!("lost-{replica}")), Outcome::Denied)
                .await;
        }
        assert_eq!(cluster.query("SELECT count(*) FROM bundles"), "0");
        servers.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_pooler_can_be_paused_for_a_restart() {
    if !soak_tests() {
        return;
    }
    let Some(porcupine) = Porcupine::build() else { return };
    for Installation { engines, replicas } in installations() {
        let Some(mut world) = World::on(engines) else { return };
        let Some(pooler) = world.add_pooler() else { return };
        let cluster = Arc::new(Cluster::new(world, replicas));
        let servers = Injector::start(&cluster);
        let mut campaign = Campaign::start(&cluster, &mut Random::new(seed())).await;
        servers.await_changes(None);
        // Later pauses outlast the timeout of statements, and the leases of events and of the
        // servers' locks.
        for round in 0..3 {
            pooler.command("PAUSE");
            cluster.await_readiness(503, "database").await;
            cluster.world.postgres().crash();
            tokio::time::sleep(BEYOND_TIMEOUT * round).await;
            cluster.world.postgres().restart();
            pooler.command("RESUME");
            await_recovery(&cluster, &servers).await;
        }
        campaign.await_coverage().await;
        campaign.end().await;
        campaign.verify(&porcupine, |_| false).await;
        servers.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_keeps_what_preceded_the_dump_and_no_later_grant() {
    if !soak_tests() {
        return;
    }
    let Some(porcupine) = Porcupine::build() else { return };
    let Some(world) = World::on(WITH_SPICEDB.engines) else { return };
    let cluster = Arc::new(Cluster::new(world, WITH_SPICEDB.replicas));
    let world = &cluster.world;
    let servers = Injector::start(&cluster);
    let mut campaign = Campaign::start(&cluster, &mut Random::new(seed())).await;
    servers.await_changes(None);
    campaign.await_coverage().await;
    let dump_start = Instant::now();
    world.postgres().dump(world.database_url(), &world.file("dump"));
    servers.await_changes(None);
    campaign.end().await;
    world.write("later.txt", LATER_GRANT);
    world.done(&["relationships", "touch", "later.txt"]);
    cluster.insist(0, creation_by("eve", "granted"), Outcome::Success).await;
    servers.stop().await;

    restore(world);
    cluster.forget_responses_since(dump_start);
    let restored = Instant::now();
    let servers = Injector::start(&cluster);
    cluster.await_readiness(503, "relationships take-over").await;
    for replica in cluster.replicas() {
        for subject in ["ada", "eve"] {
            assert_eq!(
                cluster.send(replica, creation_by(subject, "too-early")).await.status(),
                Some(503)
            );
        }
    }
    let differences = take_over(world);
    assert!(differences.contains(&format!("only in SpiceDB: {LATER_GRANT}")), "{differences}");
    cluster.await_readiness(200, "ready").await;
    for replica in cluster.replicas() {
        cluster.insist(replica, creation_by("eve", "lost"), Outcome::Denied).await;
        cluster
            .insist(replica, creation_by("ada", &format!("later-{replica}")), Outcome::Success)
            .await;
    }
    campaign
        .verify(&porcupine, |exchange| dump_start < exchange.end && exchange.end < restored)
        .await;
    servers.stop().await;
}

fn creation_by(subject: &'static str, slug: &str) -> Request {
    Request {
        subject,
        ..Request::new(Action::Create, Kind::Bundle, None).with_body(bundle(slug, 0))
    }
}

fn restore(world: &World) {
    let administrator = world.postgres().url();
    world.postgres().query(&administrator, "DROP DATABASE bundles WITH (FORCE)").unwrap();
    let url = world.create_database("bundles");
    world.postgres().restore(&url, &world.file("dump"));
}

/// Runs the command with the settings of the servers, and returns its output.
fn take_over(world: &World) -> String {
    let serving = world.serving();
    let mut command = world.bare(&["relationships", "take-over", "--yes", "--undo-revocations"]);
    let (code, text) =
        run(command.envs(serving.get_envs().filter_map(|(name, value)| Some((name, value?)))));
    assert_eq!(code, Some(0), "{text}");
    text
}
