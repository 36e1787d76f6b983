//! The catalogue on a control plane whose endpoints come, fail and go.

mod proxy;

pub(crate) use self::proxy::Shards;

use crate::resilience::{heartbeat, metric, names, rename, wait_for_name, wait_for_reason};
use crate::sdk::{GROUP, KCP, SHOP, init};
use counterpart_hub_tests::{Backend, ENTRIES, ProviderAccess, World, eventually, token};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::{Duration, Instant};

const UNREADABLE: &str = "counterpart_hub_unreadable_shards";
const BANK: (&str, &str) = ("acme", "bank");

async fn hub_behind_front() -> (World, Shards) {
    let mut world = World::without_hub().await;
    let kubeconfig = world.relay.kubeconfig("");
    let shards = Shards::start(&kubeconfig).await;
    std::fs::write(&world.kubeconfig, shards.kubeconfig(&kubeconfig)).unwrap();
    world.restart().await;
    world.wait_until_ready().await;
    (world, shards)
}

/// The provider `one` is on the first shard, and `two` on the second.
async fn sharded_world() -> (World, Shards, [ProviderAccess; 2]) {
    let (world, shards) = hub_behind_front().await;
    let providers = [world.provision("one").await, world.provision("two").await];
    for (shard, provider) in providers.iter().enumerate() {
        shards.place(&provider.cluster, shard);
        provider.export_api().await;
        let spec = json!({
            "displayName": provider.name,
            "ui": { "url": Backend::start().await.url },
            "apiExport": { "name": format!("{}.example.com", provider.name) },
        });
        provider.enter_catalogue(&provider.name, spec).await;
        world.listed(&provider.name).await;
    }
    (world, shards, providers)
}

async fn check_ready_without(world: &World, shards: u64) {
    eventually("the metric counts the shards", async || {
        metric(world, UNREADABLE).await == Some(shards)
    })
    .await;
    world.wait_until_ready().await;
}

/// Declares a claim on the kind of `two`, and returns the identity hash with which the hub
/// completes it.
async fn claim_greetings(one: &ProviderAccess, verb: &str) -> Value {
    let claim = json!({ "group": "two.example.com", "resource": "greetings", "verbs": [verb], "tenantScoped": true });
    let changes = json!({ "spec": { "apiExport": { "permissionClaims": [claim] } } });
    one.account.patch(&format!("{ENTRIES}/one"), &changes).await;
    eventually("the export has the claim", async || {
        let export = one.account.get(&format!("{KCP}/v1alpha2/apiexports/one.example.com")).await?;
        let mut claims = export["spec"]["permissionClaims"].as_array()?.iter();
        let own =
            claims.find(|own| own["resource"] == "greetings" && own["verbs"] == claim["verbs"])?;
        Some(own["identityHash"].clone())
    })
    .await
}

/// Starts a replica that has never seen the second shard.
async fn check_start_after(damage: fn(&Shards)) {
    let (mut world, shards, [one, two]) = sharded_world().await;
    world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "two").await;
    let hash = claim_greetings(&one, "get").await;
    damage(&shards);
    world.restart().await;
    check_ready_without(&world, 1).await;

    assert_eq!(names(&world).await, ["one"]);
    for (provider, status) in [("one", 200), ("two", 503), ("none", 404)] {
        assert_eq!(
            world.get(&format!("/ui/providers/{provider}/icon.svg"), None).await.status,
            status,
            "{provider}"
        );
    }
    assert_eq!(heartbeat(&world, &one, "1").await.status, 200);
    assert_eq!(heartbeat(&world, &two, "1").await.code(), "control_plane_unavailable");

    world.enable(SHOP, "one").await;
    let enabled = world.tenant("ada", SHOP, "enabled", None).await.json();
    assert_eq!(
        enabled["items"][1]["state"], "enabled",
        "`two` is not taken for deleted: {enabled}"
    );
    let disabled = world.tenant("ada", SHOP, "one/disable", None).await;
    assert_eq!(disabled.code(), "control_plane_unavailable", "`two` may require it");
    assert_eq!(claim_greetings(&one, "list").await, hash, "the claim outlasts the shard");

    shards.fail(1, None);
    check_ready_without(&world, 0).await;
    assert_eq!(names(&world).await, ["one", "two"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_starts_without_a_shard_that_refuses() {
    check_start_after(|shards| shards.fail(1, Some(503))).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_starts_without_a_shard_that_hangs() {
    check_start_after(|shards| shards.hang(1)).await;
}

/// kcp does this to the whole shard of an inactive workspace.
#[tokio::test(flavor = "multi_thread")]
async fn a_watch_that_ends_at_once_is_renewed_after_a_pause() {
    let (world, shards, [_, two]) = sharded_world().await;
    let start = Instant::now();
    shards.fail(1, Some(200));
    eventually("the watch is renewed", async || shards.failed_requests("catalogentries") >= 6)
        .await;
    // A slow machine only adds to the pauses.
    assert!(start.elapsed() >= Duration::from_secs(1), "six requests within {:?}", start.elapsed());
    assert_eq!(metric(&world, UNREADABLE).await, Some(0), "the watch goes on without a new list");

    rename(&two, "meanwhile").await;
    shards.fail(1, None);
    wait_for_name(&world, "two", "meanwhile").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_user_finds_the_workspaces_that_can_be_read() {
    let world = World::start().await;
    world.add_tenant(SHOP, "ada").await;
    world.add_tenant(("other", "shop"), "ada").await;
    world.relay.fail_workspace(&world.add_tenant(BANK, "ada").await, StatusCode::BAD_GATEWAY);
    world.relay.fail_workspace("root:kedge:tenants:other", StatusCode::BAD_GATEWAY);
    let found = world.get("/api/workspaces", Some(&token("ada"))).await.json();
    assert_eq!(found, json!({ "items": [{ "org": "acme", "name": "shop" }], "complete": false }));
    let named = world.get("/api/workspaces?organization=other", Some(&token("ada"))).await;
    assert_eq!(named.code(), "control_plane_unavailable");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_reaches_all_shards_through_the_hub() {
    let (world, shards) = hub_behind_front().await;
    let access = world.provision("quickstart").await;
    // Without TLS, a provider only sends its token to the host of its kubeconfig, and the shards
    // are at `127.0.0.1`.
    let hub = world.url.replace("127.0.0.1", "localhost");
    let mut file: Value =
        serde_json::from_str(&std::fs::read_to_string(&access.kubeconfig).unwrap()).unwrap();
    file["clusters"][0]["cluster"]["server"] = json!(format!("{hub}/clusters/{}", access.cluster));
    std::fs::write(&access.kubeconfig, file.to_string()).unwrap();
    let provider = init(&access, quickstart::manifest()).await.unwrap();
    world.listed("quickstart").await;
    let _routes = quickstart::start(&provider);
    for (shard, tenant) in [SHOP, BANK].into_iter().enumerate() {
        let cluster = world.add_tenant(tenant, "ada").await;
        shards.place(&cluster, shard);
        world.enable(tenant, "quickstart").await;
        assert_eq!(world.greet(&cluster, GROUP, "Grace").await, "Hello, Grace!");
        eventually("a backend finds the tenant", async || {
            provider.tenant_workspace(&cluster).await.is_ok()
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shard_that_fails_or_leaves_does_not_affect_the_other() {
    let (world, shards, [one, two]) = sharded_world().await;
    let broken = r#"counterpart_hub_broken_watches{watch="entries"}"#;

    shards.announce(&[0]);
    check_ready_without(&world, 1).await;
    rename(&two, "while away").await;
    rename(&one, "alone").await;
    wait_for_name(&world, "one", "alone").await;
    assert_eq!(world.listed("two").await["displayName"], "two", "the shard is no longer watched");
    shards.announce(&[1, 0]);
    wait_for_name(&world, "two", "while away").await;

    shards.silence(0);
    rename(&one, "after the silence").await;

    shards.fail(1, Some(403));
    eventually("one watch is broken", async || metric(&world, broken).await == Some(1)).await;
    check_ready_without(&world, 1).await;
    two.account.delete(&format!("{ENTRIES}/two")).await;
    assert_eq!(names(&world).await, ["one", "two"]);
    shards.fail(1, None);
    eventually("the new list of the shard replaces only its own", async || {
        names(&world).await == ["one"]
    })
    .await;
    eventually("no watch is broken", async || metric(&world, broken).await == Some(0)).await;
    assert_eq!(metric(&world, r#"counterpart_hub_provider_ready{provider="two"}"#).await, None);
    eventually("it is unknown", async || {
        heartbeat(&world, &two, "1").await.code() == "provider_not_found"
    })
    .await;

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
        assert_eq!(
            heartbeat(&world, &one, "1").await.code(),
            "control_plane_unavailable",
            "{status}"
        );
        assert_eq!(
            world.heartbeat("new", &one.token, "{}").await.code(),
            "control_plane_unavailable",
            "{status}"
        );
        shards.fail_front(None);
        world.wait_until_ready().await;
    }

    shards.announce(&[]);
    check_ready_without(&world, 2).await;
    assert_eq!(names(&world).await, ["one", "two"]);
    assert_eq!(heartbeat(&world, &one, "2").await.status, 200);

    // A hub that starts now has no former content, and must not take the empty slice for an empty
    // catalogue.
    world.restart().await;
    let endpoints = r#"counterpart_hub_broken_watches{watch="endpoints"}"#;
    eventually("the hub watches the slice", async || metric(&world, endpoints).await).await;
    world.provision("three").await;
    assert_eq!(
        world.get("/api/providers", Some(&token("ada"))).await.code(),
        "control_plane_unavailable"
    );
    assert_eq!(heartbeat(&world, &one, "3").await.code(), "control_plane_unavailable");
    shards.announce(&[0, 1]);
    world.wait_until_ready().await;
    assert_eq!(names(&world).await, ["one", "two"]);
}
