//! The hub outlasts restarts of the control plane, replaced credentials and expired watches, and
//! reports them.

mod credentials;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_hub_protocol::token::SigningKey;
use counterpart_hub_tests::{
    Backend, ENTRIES, ProviderAccess, Reply, Trouble, World, eventually, token,
};
use http::Request;
use serde_json::json;

const UP: &str = "counterpart_hub_control_plane_up";
const READY: &str = r#"counterpart_hub_provider_ready{provider="one"}"#;
const BROKEN: &str = r#"counterpart_hub_broken_watches{watch="providers"}"#;
const FAILURES: &str = r#"counterpart_hub_watch_failures_total{watch="providers"}"#;

/// The value of a series of `/metrics`.
pub(crate) async fn metric(world: &World, series: &str) -> Option<u64> {
    let text = world.get("/metrics", None).await.text;
    text.lines().find_map(|line| line.strip_prefix(series)?.strip_prefix(' ')?.parse().ok())
}

pub(crate) async fn wait_for_reason(world: &World, reason: &str) {
    eventually(reason, async || {
        let reply = world.get("/readyz", None).await;
        (reply.status, reply.text.trim()) == (503, reason)
    })
    .await;
}

/// The providers that the hub lists now.
pub(crate) async fn names(world: &World) -> Vec<String> {
    let list = world.get("/api/providers", Some(&token("ada"))).await.json();
    list["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["name"].as_str().unwrap().to_owned())
        .collect()
}

pub(crate) async fn rename(provider: &ProviderAccess, display_name: &str) {
    let changes = json!({ "spec": { "displayName": display_name } });
    provider.account.patch(&format!("{ENTRIES}/{}", provider.name), &changes).await;
}

pub(crate) async fn wait_for_name(world: &World, provider: &str, display_name: &str) {
    eventually(display_name, async || world.listed(provider).await["displayName"] == display_name)
        .await;
}

/// A heartbeat with a new version has to be written.
pub(crate) async fn heartbeat(world: &World, provider: &ProviderAccess, version: &str) -> Reply {
    world
        .heartbeat(&provider.name, &provider.token, &json!({ "version": version }).to_string())
        .await
}

/// Sends a heartbeat, and waits until the hub lists the provider as ready with its version. On a
/// busy machine, the health check can take too long, and only another heartbeat repeats it.
pub(crate) async fn report_health(world: &World, provider: &ProviderAccess, version: &str) {
    eventually("the health check succeeds", async || {
        assert_eq!(heartbeat(world, provider, version).await.status, 200);
        let entry = provider.account.get(&format!("{ENTRIES}/{}", provider.name)).await.unwrap();
        entry["status"]["backendHealthy"] == true
    })
    .await;
    eventually("the heartbeat counts", async || {
        let listed = world.listed(&provider.name).await;
        listed["version"] == version && listed["ready"] == true
    })
    .await;
}

async fn add_backend(world: &World) -> ProviderAccess {
    let provider = world.provision("one").await;
    let spec = json!({ "displayName": "one", "backend": { "url": Backend::start().await.url } });
    provider.enter_catalogue("one", spec).await;
    world.listed("one").await;
    provider
}

#[tokio::test(flavor = "multi_thread")]
async fn the_hub_outlasts_expired_watches_and_a_restart_with_new_credentials() {
    let Some(mut world) = World::start_restartable().await else { return };
    let provider = add_backend(&world).await;
    for (series, value) in [(UP, 1), (READY, 1), ("counterpart_hub_leader", 1), (BROKEN, 0)] {
        eventually(series, async || metric(&world, series).await == Some(value)).await;
    }

    let at_first = metric(&world, FAILURES).await.unwrap();
    // The hub renews its watches regularly, and all at about the same time.
    eventually("the open watches expire", async || world.relay.expire_watches() >= 3).await;
    rename(&provider, "after the expiry").await;
    wait_for_name(&world, "one", "after the expiry").await;
    assert_eq!(metric(&world, FAILURES).await, Some(at_first), "an expiry is routine");

    world.stop_control_plane().await;
    wait_for_reason(&world, "the control plane does not respond").await;
    for (series, value) in [(UP, 0), (BROKEN, 1)] {
        eventually(series, async || metric(&world, series).await == Some(value)).await;
    }
    let failures = eventually(FAILURES, async || {
        metric(&world, FAILURES).await.filter(|count| *count > at_first)
    })
    .await;
    assert_eq!(heartbeat(&world, &provider, "1").await.code(), "control_plane_unavailable");
    assert_eq!(names(&world).await, ["one"]);

    world.start_control_plane().await;
    wait_for_reason(&world, "the control plane rejects the credentials of the hub").await;
    assert_eq!(heartbeat(&world, &provider, "2").await.code(), "control_plane_unavailable");
    assert_eq!(world.get("/healthz", None).await.status, 200);
    assert_eq!(metric(&world, FAILURES).await, Some(failures), "an outage is counted once");

    world.renew_kubeconfig();
    eventually("the hub is ready again", async || {
        assert_eq!(names(&world).await, ["one"]);
        world.get("/readyz", None).await.status == 200
    })
    .await;
    assert_eq!(heartbeat(&world, &provider, "3").await.status, 200);
    world.provision("two").await;
    let invalid = json!({ "spec": { "backend": { "url": "ftp://127.0.0.1" } } });
    provider.account.patch(&format!("{ENTRIES}/one"), &invalid).await;
    for (series, value) in [(UP, 1), (READY, 0), (BROKEN, 0)] {
        eventually(series, async || metric(&world, series).await == Some(value)).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replaced_token_of_a_provider_takes_effect() {
    let world = World::start().await;
    let provider = add_backend(&world).await;
    world.add_tenant(("acme", "shop"), "ada").await;
    let is_signed_with = async |key: &str| {
        let request = Request::get("/services/providers/one/")
            .header("authorization", format!("Bearer {}", token("ada")))
            .header("x-kedge-org", "acme")
            .header("x-kedge-workspace", "shop");
        let reply = world.send(request.body(String::new()).unwrap()).await;
        assert_ne!(reply.status, 500, "{reply:?}");
        let received = reply.json();
        let signed = received["headers"]["authorization"]
            .as_str()
            .and_then(|value| value.strip_prefix("Bearer "));
        signed.is_some_and(|signed| SigningKey::new(key.as_bytes()).verify(signed).is_some())
    };
    eventually("the backend can verify its callers", async || {
        is_signed_with(&provider.token).await
    })
    .await;
    report_health(&world, &provider, "1").await;

    let secret =
        format!("/clusters/{}/api/v1/namespaces/default/secrets/provider-token", provider.cluster);
    world.admin.delete(&secret).await;
    let new_token = eventually("the hub signs with a new token", async || {
        let encoded = world.admin.get(&secret).await.unwrap_or_default()["data"]["token"].take();
        let present =
            String::from_utf8(STANDARD.decode(encoded.as_str().unwrap_or_default()).unwrap())
                .unwrap();
        (is_signed_with(&present).await && present != provider.token).then_some(present)
    })
    .await;
    eventually("the former token is rejected", async || {
        heartbeat(&world, &provider, "2").await.status == 401
    })
    .await;
    eventually("the new one is accepted", async || {
        world.heartbeat("one", &new_token, "{}").await.status == 200
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_denials_of_a_starting_control_plane_are_not_passed_on() {
    let world = World::start().await;
    world.relay.cause(Trouble::Starting);
    assert_eq!(
        world.tenant("ada", ("acme", "shop"), "enabled", None).await.code(),
        "control_plane_unavailable"
    );
    assert_eq!(
        world.get("/api/workspaces", Some(&token("ada"))).await.code(),
        "control_plane_unavailable"
    );
    world.relay.cause(Trouble::None);
    assert_eq!(world.tenant("ada", ("acme", "shop"), "enabled", None).await.code(), "not_a_member");
}
