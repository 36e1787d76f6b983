//! Several servers on one PostgreSQL.

use counterpart_provider_bundles_tests::process::{Engines, World, bundle, eventually, run};
use counterpart_test_support::wait::eventually_blocking;
use nix::sys::signal::Signal;

use super::{BUNDLES, is_ready, metric, read_status};

const CHECKS: &str = r#"counterpart_spicedb_round_trips_total{method="CheckBulkPermissions"}"#;

#[tokio::test(flavor = "multi_thread")]
async fn replicas_start_together_and_share_cursors() {
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let [first, second, third] = world.replicas(&[]);
    for (server, slug) in [(&first, "amber"), (&second, "birch"), (&third, "cedar")] {
        let id = world.caller(server, "ada").create(BUNDLES, bundle(slug, 0)).await;
        assert_eq!(read_status(&world.caller(&first, "ada"), &id).await, 200);
    }
    let before = metric(&first, CHECKS).await;
    let page = world.caller(&first, "ada").get(&format!("{BUNDLES}?limit=2")).await.json();
    assert_eq!(page["items"].as_array().unwrap().len(), 2);
    assert_eq!(metric(&first, CHECKS).await, before + 1, "a page is filtered in one round trip");
    assert!(metric(&first, "counterpart_database_round_trips_total").await > 0);
    first.kill();

    let next = format!("{BUNDLES}?limit=2&cursor={}", page["next_cursor"].as_str().unwrap());
    let rest = world.caller(&second, "ada").get(&next).await.json();
    assert!(rest["items"][0]["slug"].as_str().unwrap().starts_with("cedar"), "{rest}");

    let mut embedded = world.command(&["serve", "--listen", "127.0.0.1:0"]);
    let (code, text) = run(&mut embedded);
    assert!(code == Some(1) && text.contains("in use by another server"), "{text}");
    let (code, text) = world.run(&["backup", "copy.db"]);
    assert!(code == Some(1) && text.contains("pg_dump"), "{text}");
}

#[tokio::test(flavor = "multi_thread")]
async fn only_one_server_with_the_embedded_checker_serves() {
    let Some(world) = World::on(Engines::POSTGRES) else { return };
    let first = world.serve();
    let ada = world.caller(&first, "ada");
    let id = ada.create(BUNDLES, bundle("kept", 0)).await;
    let (code, text) = run(&mut world.serving());
    assert!(
        code == Some(1) && text.contains("in use by another server") && text.contains("SpiceDB"),
        "{text}"
    );

    // The first one loses its lock, and is too slow to take it again.
    first.signal(Signal::SIGSTOP);
    world.postgres().crash();
    world.postgres().restart();
    let second = world.serve();
    first.signal(Signal::SIGCONT);
    eventually("it notices the other", async || first.said().contains("in use by another server"))
        .await;
    ada.get(&format!("{BUNDLES}/{id}")).await.check(503, "authz_unavailable");
    assert!(!is_ready(&first).await);
    let later = world.caller(&second, "ada").create(BUNDLES, bundle("later", 0)).await;

    second.stop().await;
    eventually("the first serves again", async || is_ready(&first).await).await;
    assert_eq!(read_status(&ada, &later).await, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn behind_a_pooler_a_successor_waits_for_the_lease_of_a_killed_server() {
    let Some(mut world) = World::on(Engines::POSTGRES) else { return };
    let Some(_pooler) = world.add_pooler() else { return };
    let set_lease = |duration: &str| {
        let sql = format!("UPDATE counterpart_bundles.server_leases SET duration = '{duration}'");
        world.postgres().query(world.database_url(), &sql).unwrap();
    };
    let first = world.serve();
    set_lease("1 hour");
    first.kill();
    let successor = std::thread::scope(|scope| {
        let starting = scope.spawn(|| world.serve());
        let log = world.logs().join("1.json");
        let is_waiting = || {
            std::fs::read_to_string(&log).is_ok_and(|log| log.contains("waiting until the lock"))
        };
        eventually_blocking("it waits", || is_waiting() || starting.is_finished());
        assert!(!starting.is_finished());
        set_lease("0");
        starting.join().unwrap()
    });
    world.caller(&successor, "ada").create(BUNDLES, bundle("later", 0)).await;
    successor.stop().await;
}
