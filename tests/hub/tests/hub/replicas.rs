//! Hubs in processes of their own: several at once, and killed at any moment.

use crate::resilience::metric;
use crate::sdk::SHOP;
use counterpart_hub_tests::{
    Backend, LEASE, PROVIDERS, Program, SECRETS, Trouble, WORKSPACES, World, catalogue_entry,
    eventually,
};
use counterpart_test_support::programs::program;
use counterpart_test_support::random::seed;
use serde_json::json;
use std::path::PathBuf;
use std::sync::LazyLock;
use std::time::Duration;

static HUB: LazyLock<PathBuf> = LazyLock::new(|| program("counterpart-hub"));

fn spawn(world: &mut World) -> Program {
    world.spawn_hub(&HUB, &world.kubeconfig.clone())
}

#[tokio::test(flavor = "multi_thread")]
async fn both_replicas_serve_and_the_second_takes_over_from_a_killed_leader() {
    let mut world = World::without_hub().await;
    let first = spawn(&mut world);
    let leader = world.next_leader("").await;
    let (relay, kubeconfig) = world.other_relay().await;
    let second = world.spawn_hub(&HUB, &kubeconfig);
    world.wait_until_ready().await;

    relay.cause(Trouble::None);
    let provider =
        world.add_provider("one", catalogue_entry("one", &Backend::start().await.url)).await;
    assert_eq!(relay.writes(), [""; 0], "only the leader runs controllers");
    assert_eq!(metric(&world, "counterpart_hub_leader").await, Some(0));
    assert_eq!(world.heartbeat("one", &provider.token, r#"{"version":"2"}"#).await.status, 200);
    world.add_tenant(SHOP, "ada").await;
    for replica in [&first, &second] {
        world.url.clone_from(&replica.url);
        eventually("it knows the heartbeat", async || {
            (world.listed("one").await["version"] == "2").then_some(())
        })
        .await;
        world.enable(SHOP, "one").await;
    }

    drop(first);
    world.next_leader(&leader).await;
    world.provision("two").await;
    eventually("it reports that it leads", async || {
        metric(&world, "counterpart_hub_leader").await == Some(1)
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_leader_that_is_cut_off_stops_its_controllers() {
    let mut world = World::start().await;
    let leader = world.next_leader("").await;
    world.provision("one").await;
    let (_relay, kubeconfig) = world.other_relay().await;
    let _second = world.spawn_hub(&HUB, &kubeconfig);
    // Watches that are open stay so: a controller that kept running would see the next provider.
    world.relay.cause(Trouble::Outage);
    world.next_leader(&leader).await;
    world.relay.cause(Trouble::None);
    world.provision("two").await;
    assert_eq!(world.relay.writes(), [""; 0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_leader_that_stops_releases_the_lease() {
    let mut world = World::start().await;
    world.next_leader("").await;
    world.end().await;
    assert_eq!(world.admin.get(LEASE).await.unwrap()["spec"]["holderIdentity"], json!(null));
}

/// `COUNTERPART_SEED` selects the changes and the moments.
#[tokio::test(flavor = "multi_thread")]
async fn kills_leave_no_orphans() {
    let mut random = fastrand::Rng::with_seed(seed());
    let mut world = World::without_hub().await;
    let mut hub = spawn(&mut world);
    world.wait_until_ready().await;
    let other_secrets = world.admin.names(SECRETS).await;
    let mut wanted = Vec::new();
    // Each round creates four workspaces, which takes kcp some seconds.
    for round in 0..if world.is_on_kcp() { 4 } else { 10 } {
        drop(hub);
        for number in 0..4 {
            wanted.push(format!("p{round}-{number}"));
            world.create_provider(wanted.last().unwrap()).await;
        }
        for _ in 0..2 {
            world
                .admin
                .delete(&format!("{PROVIDERS}/{}", wanted.remove(random.usize(..wanted.len()))))
                .await;
        }
        // This saves waiting for the expiry.
        world.admin.delete(LEASE).await;
        world.relay.cause(Trouble::None);
        hub = spawn(&mut world);
        // At least two new providers are left, and each takes eight writes.
        let writes = random.usize(1..=16);
        let working = async {
            while world.relay.writes().len() < writes {
                tokio::time::sleep(Duration::from_millis(1)).await;
            }
        };
        tokio::time::timeout(Duration::from_mins(2), working).await.unwrap();
    }
    eventually("deleted providers are gone", async || {
        (world.admin.names(PROVIDERS).await == wanted).then_some(())
    })
    .await;
    for name in &wanted {
        assert!(
            world.provision(name).await.account.get("/api/v1/namespaces").await.is_some(),
            "{name}"
        );
    }
    assert_eq!(world.admin.names(WORKSPACES).await, wanted);
    let mut secrets = world.admin.names(SECRETS).await;
    secrets.retain(|name| !other_secrets.contains(name));
    assert_eq!(secrets, wanted.iter().map(|name| format!("{name}-kubeconfig")).collect::<Vec<_>>());
}
