//! The list of providers, and their readiness.

use counterpart_hub_protocol::PUBLIC_PATHS;
use counterpart_hub_tests::{
    Backend, ENTRIES, ProviderAccess, Trouble, World, catalogue_entry, eventually, token,
};
use http::StatusCode;
use serde_json::json;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_is_listed_with_everything_that_tenants_need() {
    let world = World::start().await;
    let backend = Backend::start().await;
    let mut spec = catalogue_entry("quickstart", &backend.url);
    spec["dependencies"] = json!([{ "name": "code" }]);
    world.add_provider("quickstart", spec).await;
    let expected = json!({
        "name": "quickstart",
        "displayName": "quickstart",
        "version": "0.1.0",
        "iconURL": "/ui/providers/quickstart/icon.svg",
        "ready": true,
        "hasUI": true,
        "hasBackend": true,
        "dependencies": ["code"],
        "apiExport": "quickstart.example.com",
        "permissionClaims": [{ "group": "", "resource": "configmaps", "verbs": ["get", "list"] }],
        // During a rolling upgrade, replicas of two releases must compute the same digest.
        "claimsDigest": "DWbcUqmtLSzTG594QaRpRH9V06Yryd0txK0ThsVFOYE",
    });
    assert_eq!(world.listed("quickstart").await, expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn no_provider_can_take_the_name_of_another() {
    let world = World::start().await;
    let backend = Backend::start().await;
    world.add_provider("honest", catalogue_entry("honest", &backend.url)).await;
    let other = world.provision("other").await;
    let mut spec = catalogue_entry("honest", "http://127.0.0.1:1");
    spec["displayName"] = json!("forged");
    other.enter_catalogue("honest", spec).await;
    eventually("the entry is refused", async || {
        let entry = other.account.get(&format!("{ENTRIES}/honest")).await?;
        (entry["status"]["conditions"][0]["reason"] == "ForeignName").then_some(())
    })
    .await;
    assert_eq!(world.listed("honest").await["displayName"], "honest");
    let list = world.get("/api/providers", Some(&token("ada"))).await.json();
    assert_eq!(list["items"].as_array().unwrap().len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_status_says_that_a_backend_without_a_valid_annotation_is_closed() {
    async fn wait_for_remark(provider: &ProviderAccess, expected: bool) {
        eventually("the remark follows the entry", async || {
            let entry = provider.account.get(&format!("{ENTRIES}/shop")).await?;
            let ready = &entry["status"]["conditions"][0];
            (ready["status"] == "True"
                && ready["message"].as_str()?.contains(PUBLIC_PATHS) == expected)
                .then_some(())
        })
        .await;
    }
    let world = World::start().await;
    let provider =
        world.add_provider("shop", catalogue_entry("shop", &Backend::start().await.url)).await;
    wait_for_remark(&provider, true).await;
    for (paths, has_remark) in
        [(Some(""), false), (Some("/a/*"), true), (Some("/a"), false), (None, true)]
    {
        let changes = json!({ "metadata": { "annotations": { PUBLIC_PATHS: paths } } });
        provider.account.patch(&format!("{ENTRIES}/shop"), &changes).await;
        wait_for_remark(&provider, has_remark).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn heartbeats_survive_a_restart_and_count_for_the_condition_too() {
    let mut world = World::start().await;
    let backend = Backend::start().await;
    let provider =
        world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    let reply = world
        .heartbeat("quickstart", &provider.token, r#"{"version":"1.2.3","status":"fine"}"#)
        .await;
    assert_eq!((reply.status, reply.text.as_str()), (200, r#"{"status":"ok"}"#));
    eventually("the version is listed", async || {
        (world.listed("quickstart").await["version"] == "1.2.3").then_some(())
    })
    .await;

    // The last heartbeat was long ago.
    let entry = format!("{ENTRIES}/quickstart");
    let old = json!({ "status": { "lastHeartbeat": "2026-01-01T00:00:00Z" } });
    provider.account.patch(&format!("{entry}/status"), &old).await;
    eventually("the condition changes", async || {
        let entry = provider.account.get(&entry).await?;
        (entry["status"]["conditions"][0]["reason"] == "HeartbeatMissing").then_some(())
    })
    .await;
    world.restart().await;
    assert_eq!(world.listed("quickstart").await["ready"], false, "another hub knows it, too");
    assert_eq!(world.heartbeat("quickstart", &provider.token, "{}").await.status, 200);
    eventually("the provider is ready again", async || {
        (world.listed("quickstart").await["ready"] == true).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_heartbeat_from_the_future_is_ignored_and_replaced() {
    let world = World::start().await;
    let backend = Backend::start().await;
    let provider =
        world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    let status = json!({ "lastHeartbeat": "2999-01-01T00:00:00Z", "backendHealthy": true });
    let path = format!("{ENTRIES}/quickstart/status");
    provider.account.patch(&path, &json!({ "status": status })).await;
    eventually("it isn't ready", async || world.listed("quickstart").await["ready"] == false).await;

    assert_eq!(world.heartbeat("quickstart", &provider.token, "{}").await.status, 200);
    eventually("it's ready", async || world.listed("quickstart").await["ready"] == true).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn writes_of_heartbeats_are_throttled() {
    let world = World::start().await;
    let backend = Backend::start().await;
    let provider =
        world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    assert_eq!(world.heartbeat("quickstart", &provider.token, "{}").await.status, 200);
    eventually("the hub has seen its own write", async || {
        let entry = provider.account.get(&format!("{ENTRIES}/quickstart")).await?;
        let has_condition = entry["status"]["conditions"][0]["status"] == "True";
        (has_condition && entry["status"]["lastHeartbeat"].is_string()).then_some(())
    })
    .await;
    // The watch delivers the write within this time, or the next heartbeats are written, too.
    eventually("nothing is written any more", async || {
        world.relay.cause(Trouble::None);
        assert_eq!(world.heartbeat("quickstart", &provider.token, "{}").await.status, 200);
        world.relay.writes().is_empty().then_some(())
    })
    .await;
    for _ in 0..20 {
        assert_eq!(world.heartbeat("quickstart", &provider.token, "{}").await.status, 200);
    }
    assert!(world.relay.writes().len() <= 2, "{:?}", world.relay.writes());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backend_that_fails_its_health_check_is_not_ready() {
    let world = World::start().await;
    let provider = world
        .add_provider("quickstart", catalogue_entry("quickstart", &Backend::start().await.url))
        .await;
    for (path, ready) in [("/missing", false), ("/healthz", true)] {
        let changes = json!({ "spec": { "backend": { "healthPath": path } } });
        provider.account.patch(&format!("{ENTRIES}/quickstart"), &changes).await;
        eventually("readiness follows the health check", async || {
            assert_eq!(world.heartbeat("quickstart", &provider.token, "{}").await.status, 200);
            (world.listed("quickstart").await["ready"] == ready).then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backend_that_becomes_reachable_is_ready_without_another_heartbeat() {
    let checks = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&checks);
    // A Service without endpoints either rejects requests or drops them.
    let respond = async move || match counter.fetch_add(1, Ordering::Relaxed) {
        0 | 1 => StatusCode::SERVICE_UNAVAILABLE,
        2 => std::future::pending().await,
        _ => StatusCode::OK,
    };
    let backend = Backend::serve(axum::Router::new().fallback(respond)).await;
    let world = World::start().await;
    let provider = world.add_provider("late", catalogue_entry("late", &backend.url)).await;
    let status =
        async || provider.account.get(&format!("{ENTRIES}/late")).await.unwrap()["status"].take();

    assert_eq!(world.heartbeat("late", &provider.token, "{}").await.status, 200);
    let heartbeat = status().await["lastHeartbeat"].take();

    eventually("a retry passes", async || status().await["backendHealthy"] == true).await;
    assert!(checks.load(Ordering::Relaxed) > 3, "a failed retry counted as healthy");
    assert_eq!(status().await["lastHeartbeat"], heartbeat);
    eventually("the provider is ready", async || world.listed("late").await["ready"] == true).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_heartbeat_without_a_content_length_is_read() {
    let world = World::start().await;
    let provider = world
        .add_provider("quickstart", catalogue_entry("quickstart", &Backend::start().await.url))
        .await;
    let request = format!(
        "POST /api/providers/quickstart/heartbeat HTTP/1.1\r\nHost: hub\r\nAuthorization: Bearer {}\r\n\
         Content-Type: application/json\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n\
         f\r\n{{\"status\":\"up\"}}\r\n0\r\n\r\n",
        provider.token
    );
    let mut stream = TcpStream::connect(world.url.strip_prefix("http://").unwrap()).await.unwrap();
    stream.write_all(request.as_bytes()).await.unwrap();
    stream.read_to_end(&mut Vec::new()).await.unwrap();
    let entry = provider.account.get(&format!("{ENTRIES}/quickstart")).await.unwrap();
    assert_eq!(entry["status"]["reportedStatus"], "up");
}
