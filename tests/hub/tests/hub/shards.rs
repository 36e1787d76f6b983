//! The catalogue on a control plane whose endpoints come, fail and go.

mod proxy;

pub(crate) use self::proxy::Shards;

use crate::resilience::{heartbeat, metric, names, rename, wait_for_name, wait_for_reason};
use counterpart_hub_tests::{ENTRIES, ProviderAccess, World, eventually, token};
use serde_json::json;

/// A hub behind the front, with the provider `one` on the first shard and `two` on the second.
async fn sharded_world() -> (World, Shards, [ProviderAccess; 2]) {
    let mut world = World::without_hub().await;
    let kubeconfig = world.relay.kubeconfig("");
    let shards = Shards::start(&kubeconfig).await;
    std::fs::write(&world.kubeconfig, shards.kubeconfig(&kubeconfig)).unwrap();
    world.restart().await;
    world.wait_until_ready().await;
    let providers = [world.provision("one").await, world.provision("two").await];
    for (shard, provider) in providers.iter().enumerate() {
        shards.place(&provider.cluster, shard);
        let spec = json!({ "displayName": provider.name, "apiExport": { "name": provider.name } });
        provider.enter_catalogue(&provider.name, spec).await;
        world.listed(&provider.name).await;
    }
    (world, shards, providers)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shard_that_fails_or_leaves_does_not_affect_the_other() {
    let (world, shards, [one, two]) = sharded_world().await;
    let broken = r#"counterpart_hub_broken_watches{watch="entries"}"#;

    shards.announce(&[0]);
    wait_for_reason(&world, "a shard with providers is missing from the endpoint slice").await;
    rename(&two, "while away").await;
    rename(&one, "alone").await;
    wait_for_name(&world, "one", "alone").await;
    assert_eq!(world.listed("two").await["displayName"], "two", "the shard is no longer watched");
    shards.announce(&[1, 0]);
    wait_for_name(&world, "two", "while away").await;

    shards.silence(0);
    rename(&one, "after the silence").await;

    shards.fail(1, Some(403));
    wait_for_reason(&world, "the watch for catalogue entries is broken").await;
    eventually("one watch is broken", async || metric(&world, broken).await == Some(1)).await;
    two.account.delete(&format!("{ENTRIES}/two")).await;
    assert_eq!(names(&world).await, ["one", "two"]);
    shards.fail(1, None);
    eventually("the new list of the shard replaces only its own", async || names(&world).await == ["one"]).await;
    eventually("no watch is broken", async || metric(&world, broken).await == Some(0)).await;
    assert_eq!(metric(&world, r#"counterpart_hub_provider_ready{provider="two"}"#).await, None);
    eventually("it is unknown", async || heartbeat(&world, &two, "1").await.code() == "provider_not_found").await;

    wait_for_name(&world, "one", "after the silence").await;
    world.wait_until_ready().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_starting_control_plane_does_not_empty_the_catalogue() {
    let (mut world, shards, [one, _]) = sharded_world().await;
    for status in [404, 403] {
        shards.fail_front(Some(status));
        wait_for_reason(&world, "the watch for providers is broken").await;
        assert_eq!(names(&world).await, ["one", "two"]);
        assert_eq!(heartbeat(&world, &one, "1").await.code(), "control_plane_unavailable", "{status}");
        assert_eq!(world.heartbeat("new", &one.token, "{}").await.code(), "control_plane_unavailable", "{status}");
        shards.fail_front(None);
        world.wait_until_ready().await;
    }

    shards.announce(&[]);
    wait_for_reason(&world, "a shard with providers is missing from the endpoint slice").await;
    assert_eq!(names(&world).await, ["one", "two"]);
    assert_eq!(heartbeat(&world, &one, "2").await.status, 200);

    // A hub that starts now has no former content, and must not take the empty slice for an empty catalogue.
    world.restart().await;
    let endpoints = r#"counterpart_hub_broken_watches{watch="endpoints"}"#;
    eventually("the hub watches the slice", async || metric(&world, endpoints).await).await;
    world.provision("three").await;
    assert_eq!(world.get("/api/providers", Some(&token("ada"))).await.code(), "control_plane_unavailable");
    assert_eq!(heartbeat(&world, &one, "3").await.code(), "control_plane_unavailable");
    shards.announce(&[0, 1]);
    world.wait_until_ready().await;
    assert_eq!(names(&world).await, ["one", "two"]);
}
