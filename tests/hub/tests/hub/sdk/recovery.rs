//! A running provider while its token, its control plane and its shards change.

use super::program::{get, quickstart};
use super::{GROUP, SHOP, init};
use crate::shards::Shards;
use axum::Router;
use counterpart_hub_protocol::token::{Claims, SigningKey, Tenant};
use counterpart_hub_tests::{Backend, Program, World, eventually};
use counterpart_provider::{Caller, Hub, Provider};
use serde_json::json;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::net::TcpListener;

/// A token as the hub signs it for a user of a cluster.
fn signed(key: &str, cluster: &str) -> String {
    let tenant = Tenant {
        org: "acme".to_owned(),
        workspace: "shop".to_owned(),
        cluster: cluster.to_owned(),
    };
    SigningKey::new(key.as_bytes()).sign(&Claims::new(
        "ada",
        "quickstart",
        Some(tenant),
        Duration::from_hours(1),
    ))
}

async fn wait_for_status(url: &str, status: u16) {
    eventually(&format!("{url} responds with {status}"), async || get(url, "").await.0 == status)
        .await;
}

/// Changes the greeting that `World::greet` has created, and waits for its message.
async fn greet_again(world: &World, cluster: &str, recipient: &str) {
    let path = format!("/clusters/{cluster}/apis/{GROUP}/v1alpha1/greetings/morning");
    eventually("the greeting can be read", async || world.admin.get(&path).await).await;
    world.admin.patch(&path, &json!({ "spec": { "recipient": recipient } })).await;
    let message = async || Some(world.admin.get(&path).await?["status"]["message"].take());
    eventually(recipient, async || message().await == Some(json!(format!("Hello, {recipient}!"))))
        .await;
}

fn write_kubeconfig(path: &Path, server: &str, token: &str) {
    let file = json!({
        "clusters": [{ "name": "own", "cluster": { "server": format!("{server}/clusters/own") } }],
        "users": [{ "name": "own", "user": { "token": token } }],
        "contexts": [{ "name": "own", "context": { "cluster": "own", "user": "own" } }],
        "current-context": "own",
    });
    std::fs::write(path.with_extension("new"), file.to_string()).unwrap();
    std::fs::rename(path.with_extension("new"), path).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn heartbeats_and_callers_follow_the_token_of_the_kubeconfig() {
    let seen = Arc::new(Mutex::new(Vec::new()));
    let record = seen.clone();
    let hub = Backend::serve(Router::new().fallback(async move |headers: http::HeaderMap| {
        record.lock().unwrap().push(headers["authorization"].to_str().unwrap().to_owned());
        http::StatusCode::UNAUTHORIZED
    }))
    .await;
    let folder = tempfile::tempdir().unwrap();
    let kubeconfig = folder.path().join("kubeconfig");
    write_kubeconfig(&kubeconfig, &hub.url, "first");
    let provider = Provider::open(quickstart::manifest(), &kubeconfig).await.unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let routes = Router::new().route("/", axum::routing::get(async |caller: Caller| caller.user));
    let routes = routes.route("/readyz", axum::routing::get("mine"));
    let stale = Hub::new(&hub.url).with_token("stale");
    tokio::spawn(async move {
        provider.serve_with(listener, routes, Some(stale), std::future::pending()).await
    });
    assert_eq!(get(&format!("{url}/readyz"), "").await, (200, "mine".to_owned()));

    for (token, expected) in
        [("first", [200, 401, 401]), ("second", [200, 200, 401]), ("third", [401, 200, 200])]
    {
        write_kubeconfig(&kubeconfig, &hub.url, token);
        eventually("a heartbeat has the token", async || {
            seen.lock().unwrap().contains(&format!("Bearer {token}"))
        })
        .await;
        for (key, status) in
            ["first", "second", "third", "stale"].into_iter().zip(expected.into_iter().chain([401]))
        {
            assert_eq!(
                get(&url, &signed(key, "tenant")).await.0,
                status,
                "{key} while the token is {token}"
            );
        }
    }
    assert_eq!(seen.lock().unwrap()[0], "Bearer stale");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_outlasts_an_expired_watch_a_restart_and_a_new_token() {
    let Some(mut world) = World::start_restartable().await else { return };
    let access = world.provision("quickstart").await;
    init(&access, quickstart::manifest()).await.unwrap();
    let provider =
        Program::start(quickstart().env("KEDGE_PROVIDER_KUBECONFIG", &access.kubeconfig));
    let readiness = format!("{}/readyz", provider.url);
    world.listed("quickstart").await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "quickstart").await;
    assert_eq!(world.greet(&cluster, GROUP, "Grace").await, "Hello, Grace!");

    eventually("the watches expire", async || world.provider_relay().expire_watches() > 0).await;
    greet_again(&world, &cluster, "Alan").await;
    wait_for_status(&readiness, 200).await;

    world.stop_control_plane().await;
    wait_for_status(&readiness, 503).await;
    world.start_control_plane().await;
    world.renew_kubeconfig();
    wait_for_status(&readiness, 200).await;
    greet_again(&world, &cluster, "Edsger").await;

    let secret =
        format!("/clusters/{}/api/v1/namespaces/default/secrets/provider-token", access.cluster);
    world.admin.delete(&secret).await;
    let renewed = eventually("the kubeconfig has a new token", async || {
        Some(world.provision("quickstart").await.token).filter(|token| *token != access.token)
    })
    .await;
    world.provider_relay().expire_watches();
    greet_again(&world, &cluster, "Barbara").await;
    let url = format!("{}/greetings", provider.url);
    let token = signed(&renewed, &cluster);
    eventually("the backend works", async || get(&url, &token).await.1 == r#"["Hello, Barbara!"]"#)
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn controllers_and_backends_follow_the_shards_of_their_tenants() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    init(&access, quickstart::manifest()).await.unwrap();
    world.listed("quickstart").await;
    let shop = world.add_tenant(SHOP, "ada").await;
    let bank = world.add_tenant(("acme", "bank"), "ada").await;
    let text = std::fs::read_to_string(&access.kubeconfig).unwrap();
    let shards = Shards::start(&text).await;
    shards.place(&bank, 1);
    shards.announce(&[0]);
    std::fs::write(&access.kubeconfig, shards.kubeconfig(&text)).unwrap();
    let provider =
        Program::start(quickstart().env("KEDGE_PROVIDER_KUBECONFIG", &access.kubeconfig));
    let readiness = format!("{}/readyz", provider.url);
    let backend_lists = async |cluster: &str, recipient: &str| {
        let url = format!("{}/greetings", provider.url);
        let token = signed(&access.token, cluster);
        eventually(recipient, async || {
            get(&url, &token).await.1 == format!(r#"["Hello, {recipient}!"]"#)
        })
        .await;
    };
    world.enable(SHOP, "quickstart").await;
    world.enable(("acme", "bank"), "quickstart").await;
    world.greet(&shop, GROUP, "Grace").await;

    shards.announce(&[0, 1]);
    world.greet(&bank, GROUP, "Alan").await;
    backend_lists(&shop, "Grace").await;
    backend_lists(&bank, "Alan").await;
    assert_eq!(
        get(&format!("{}/greetings", provider.url), &signed(&access.token, &access.cluster))
            .await
            .0,
        403
    );

    shards.fail(0, Some(503));
    shards.announce(&[0]);
    wait_for_status(&readiness, 503).await;
    // One working shard suffices.
    shards.announce(&[0, 1]);
    wait_for_status(&readiness, 200).await;
    greet_again(&world, &bank, "Edsger").await;
    backend_lists(&bank, "Edsger").await;

    shards.fail(1, Some(503));
    wait_for_status(&readiness, 503).await;
    // A broken watch ends with its endpoint, so the readiness shows that the provider has seen the
    // empty slice.
    shards.announce(&[]);
    wait_for_status(&readiness, 200).await;
    shards.fail(1, None);
    backend_lists(&bank, "Edsger").await;
    shards.fail(0, None);
    tokio::join!(greet_again(&world, &shop, "Barbara"), async { shards.announce(&[0, 1]) });
}
