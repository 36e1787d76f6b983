//! Requests that the hub passes on to the control plane. `lifecycle/through_hub.rs` covers
//! `kubectl` and the SDK.

mod reserved;

use crate::forwarding::SecureBackend;
use crate::proxies::read_until;
use crate::shards::Shards;
use crate::streams::{assert_cut, send};
use axum::Router;
use axum::body::{Body, Bytes};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_hub_tests::{
    Backend, ENTRIES, Identity, PROVIDERS, ProviderAccess, World, eventually,
};
use http::{HeaderMap, Request, StatusCode, Uri};
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{RootCertStore, crypto};

const CONFIG_MAPS: &str = "api/v1/namespaces/default/configmaps";

/// The text of a kubeconfig.
pub(crate) fn kubeconfig(cluster: &Value, user: &Value) -> String {
    let file = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{ "name": "own", "cluster": cluster }],
        "users": [{ "name": "own", "user": user }],
        "contexts": [{ "name": "own", "context": { "cluster": "own", "user": "own" } }],
        "current-context": "own",
    });
    file.to_string()
}

pub(crate) fn admin_token(world: &World) -> String {
    let file: Value = serde_json::from_str(&world.relay.kubeconfig("")).unwrap();
    file["users"][0]["user"]["token"].as_str().unwrap().to_owned()
}

async fn restart_with(world: &mut World, cluster: Value, user: Value) {
    world.end().await;
    std::fs::write(&world.kubeconfig, kubeconfig(&cluster, &user)).unwrap();
    world.restart().await;
}

/// A server that counts its requests.
async fn counting_backend() -> (Backend, Arc<AtomicUsize>) {
    let count = Arc::new(AtomicUsize::new(0));
    let counter = count.clone();
    let respond = move || std::future::ready(counter.fetch_add(1, Ordering::Relaxed).to_string());
    (Backend::serve(Router::new().fallback(respond)).await, count)
}

#[tokio::test(flavor = "multi_thread")]
async fn the_control_plane_decides_by_the_token_of_the_caller() {
    let world = World::start().await;
    let provider = world.provision("one").await;
    let own = format!("/clusters/{}/{CONFIG_MAPS}", provider.cluster);
    let token = Some(provider.token.as_str());
    eventually("it reads its own workspace", async || world.get(&own, token).await.status == 200)
        .await;
    assert_eq!(world.get(PROVIDERS, token).await.status, 403);
    assert_eq!(world.get(PROVIDERS, Some(&admin_token(&world))).await.status, 200);
    for token in [None, Some("wrong")] {
        let reply = world.get(&own, token).await;
        assert_eq!((reply.status, &reply.json()["reason"]), (401, &json!("Unauthorized")));
    }
    assert_eq!(world.get("/clusters/root/../../readyz", token).await.status, 400);

    let password = format!("Basic {}", STANDARD.encode(format!("provider:{}", provider.token)));
    let request = || Request::get(&own).header("authorization", &password);
    assert_eq!(world.send(request().body(String::new()).unwrap()).await.status, 200);
    let refused =
        world.send(request().header("impersonate-user", "ada").body(String::new()).unwrap()).await;
    assert!(
        refused.status == 403 && refused.text.contains("does not pass on impersonation"),
        "{refused:?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn the_hub_adds_no_credentials_and_passes_on_no_claims() {
    let mut world = World::without_hub().await;
    let echo = Backend::start().await;
    let path = format!("/clusters/root/{CONFIG_MAPS}?labelSelector=a%3Db");
    restart_with(&mut world, json!({ "server": echo.url }), json!({ "token": "of-the-hub" })).await;
    let mut request = Request::get(&path)
        .header("authorization", "Bearer own")
        .header("accept", "application/json");
    for name in ["x-remote-user", "x-remote-group", "x-forwarded-for", "x-custom-user", "cookie"] {
        request = request.header(name, "claimed");
    }
    let seen = world.send(request.body(String::new()).unwrap()).await.json();
    let host = echo.url.replace("http://", "");
    assert_eq!(
        seen["headers"],
        json!({ "authorization": "Bearer own", "accept": "application/json", "host": host })
    );
    assert_eq!(seen["target"], path);

    // A proxy in front of the control plane would be adding them.
    restart_with(&mut world, json!({ "server": echo.url }), json!({})).await;
    assert_eq!(world.get(&path, Some("own")).await.status, 403);

    let client = Identity::generate();
    let mut roots = RootCertStore::empty();
    roots.add(client.authority.der().clone()).unwrap();
    let algorithms = Arc::new(crypto::aws_lc_rs::default_provider());
    let clients =
        WebPkiClientVerifier::builder_with_provider(Arc::new(roots), algorithms).build().unwrap();
    let (backend, requests) = counting_backend().await;
    let secure = SecureBackend::with_clients(&backend.url, clients).await;
    let cluster = json!({ "server": secure.url, "certificate-authority-data": STANDARD.encode(&secure.authority) });
    let user = json!({
        "client-certificate-data": STANDARD.encode(client.certificate.pem()),
        "client-key-data": STANDARD.encode(client.key.serialize_pem()),
    });
    restart_with(&mut world, cluster, user).await;
    eventually("the hub's own requests have the certificate", async || {
        requests.load(Ordering::Relaxed) > 0
    })
    .await;
    assert_eq!(
        world.get(&path, Some("own")).await.status,
        503,
        "the server insists on a certificate"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn only_the_api_of_kubernetes_is_passed_on() {
    let mut world = World::without_hub().await;
    let echo = Backend::start().await;
    restart_with(&mut world, json!({ "server": echo.url }), json!({ "token": "of-the-hub" })).await;
    let status = async |path: &str| world.get(path, Some("own")).await.status;

    for workspace in ["/clusters/root:a", "/services/apiexport/root/widgets/clusters/*"] {
        for (rest, expected) in [
            ("/api", 200),
            ("/api/v1/namespaces/debug/configmaps/metrics", 200),
            ("/apis/", 200),
            ("/openapi/v3/apis/a/v1?hash=1", 200),
            ("/version?timeout=32s", 200),
            ("", 404),
            ("/", 404),
            ("/debug/pprof/heap", 404),
            ("/debug/flags/v?/api", 404),
            ("/%64ebug/pprof/", 404),
            ("/metrics/slis", 404),
            ("/readyz?verbose", 404),
            ("/statusz", 404),
            ("/logs/", 404),
            ("/apiserver", 404),
            ("/api;/", 404),
            ("/clusters/root/api", 404),
            ("/services/cache/shards/root/clusters/*/api", 404),
            ("/api/../debug/pprof/", 400),
            ("/api/%2e%2E/debug/pprof/", 400),
            ("/api/..%2Fdebug/pprof/", 400),
            ("%2Fdebug%2Fpprof/api", 400),
            ("//api", 400),
        ] {
            assert_eq!(status(&format!("{workspace}{rest}")).await, expected, "{workspace}{rest}");
        }
    }

    for path in [".well-known/openid-configuration", "openid/v1/jwks"] {
        assert_eq!(status(&format!("/clusters/root:a/{path}")).await, 200, "{path}");
    }

    for path in [
        "/clusters/root:a/.well-known/other",
        "/clusters/root:a/openid/v1/jwks/more",
        "/clusters/",
        "/clusters/api",
        "/services/apiexport/root/widgets/api",
        "/services/apiexport/root/widgets/debug/pprof/api",
        "/shards/127.0.0.1:1/services/apiexport/root/widgets/clusters/*/metrics",
    ] {
        assert_eq!(status(path).await, 404, "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_watches_of_one_caller_leave_room_for_others() {
    let mut world = World::without_hub().await;
    world.settings.provider_requests = 1;
    let endless = || {
        std::future::ready(Body::from_stream(futures::stream::pending::<std::io::Result<Bytes>>()))
    };
    let routes = Router::new()
        .route("/clusters/a/apis", axum::routing::get(endless))
        .fallback(async || "other");
    let plane = Backend::serve(routes).await;
    restart_with(&mut world, json!({ "server": plane.url }), json!({ "token": "of-the-hub" }))
        .await;
    let mut watch = TcpStream::connect(world.url.replace("http://", "")).await.unwrap();
    watch
        .write_all(
            b"GET /clusters/a/apis HTTP/1.1\r\nHost: hub\r\nAuthorization: Bearer ada\r\n\r\n",
        )
        .await
        .unwrap();
    assert!(read_until(&mut watch, "\r\n\r\n").await.starts_with("HTTP/1.1 200"));

    for (token, expected) in [("ada", 429), ("ada again", 401), ("bob", 200)] {
        assert_eq!(world.get("/clusters/a/api", Some(token)).await.status, expected, "{token}");
    }
    drop(watch);
    eventually("the place is free", async || {
        world.get("/clusters/a/api", Some("ada")).await.status == 200
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_watch_is_cut_when_the_control_plane_refuses_its_repetition() {
    const STATUSES: [u16; 5] = [200, 503, 410, 200, 403];
    let mut world = World::without_hub().await;
    world.settings.access_check_interval = Duration::from_millis(10);
    world.settings.access_lifetime = Duration::from_hours(1);
    let requests = Arc::new(AtomicUsize::new(0));
    let counter = requests.clone();
    let respond = move |headers: HeaderMap| {
        assert_eq!(headers["authorization"], "Bearer ada");
        let status =
            StatusCode::from_u16(STATUSES[counter.fetch_add(1, Ordering::Relaxed)]).unwrap();
        std::future::ready((
            status,
            Body::from_stream(futures::stream::pending::<std::io::Result<Bytes>>()),
        ))
    };
    let plane =
        Backend::serve(Router::new().route("/clusters/a/api", axum::routing::get(respond))).await;
    restart_with(&mut world, json!({ "server": plane.url }), json!({ "token": "of-the-hub" }))
        .await;
    let head =
        "GET /clusters/a/api?watch=true HTTP/1.1\r\nHost: hub\r\nAuthorization: Bearer ada\r\n\r\n";
    assert_cut(send(&world, head).await).await;
    assert_eq!(requests.load(Ordering::Relaxed), STATUSES.len());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_watch_lasts_until_its_role_binding_is_deleted() {
    let mut world = World::without_hub().await;
    world.settings.access_check_interval = Duration::from_millis(50);
    world.settings.access_lifetime = Duration::from_hours(1);
    world.restart().await;
    world.wait_until_ready().await;
    let ProviderAccess { cluster, token, .. } = world.provision("one").await;
    let list = format!("/clusters/{cluster}/{CONFIG_MAPS}");
    eventually("it reads its own workspace", async || {
        world.get(&list, Some(&token)).await.status == 200
    })
    .await;
    let head = format!(
        "GET {list}?watch=true HTTP/1.1\r\nHost: hub\r\nAuthorization: Bearer {token}\r\n\r\n"
    );
    let mut watch = send(&world, &head).await;
    assert!(read_until(&mut watch, "\r\n\r\n").await.starts_with("HTTP/1.1 200"));

    // The hub repeats the request several times meanwhile.
    tokio::time::sleep(10 * world.settings.access_check_interval).await;
    world
        .admin
        .create(
            &list,
            &json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "late" } }),
        )
        .await;
    read_until(&mut watch, "\"late\"").await;

    let bindings =
        format!("/clusters/{cluster}/apis/rbac.authorization.k8s.io/v1/clusterrolebindings");
    world.admin.delete(&format!("{bindings}/kedge:providers:sa:provider")).await;
    assert_cut(watch).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn each_listed_shard_is_reached_and_no_other_host() {
    let mut world = World::without_hub().await;
    let direct = world.relay.kubeconfig("");
    let shards = Shards::start(&direct).await;
    std::fs::write(&world.kubeconfig, shards.kubeconfig(&direct)).unwrap();
    world.restart().await;
    world.wait_until_ready().await;
    let provider = world.provision("one").await;
    shards.place(&provider.cluster, 1);
    provider.enter_catalogue("one", json!({ "displayName": "One" })).await;
    world.listed("one").await;

    let token = admin_token(&world);
    let slices =
        "/clusters/root:kedge:system:controllers/apis/apis.kcp.io/v1alpha1/apiexportendpointslices";
    let slice = world.get(&format!("{slices}/providers.kedge.faros.sh"), Some(&token)).await.json();
    let endpoint = |shard: usize| {
        slice["status"]["endpoints"][shard]["url"].as_str().unwrap().parse::<Uri>().unwrap()
    };
    let entries = format!("{}/clusters/*{ENTRIES}", endpoint(0).path());
    for (shard, expected) in [(0, 0), (1, 1)] {
        let reply = world
            .get(
                &format!("/shards/{}{entries}", endpoint(shard).authority().unwrap()),
                Some(&token),
            )
            .await;
        assert_eq!(reply.json()["items"].as_array().map(Vec::len), Some(expected), "{reply:?}");
    }
    assert_eq!(
        world.get(&entries, Some(&token)).await.status,
        200,
        "the server of the hub's kubeconfig"
    );

    // An unknown host makes the hub read its list again, which fails the second time.
    let (other, requests) = counting_backend().await;
    for failure in [None, Some(503)] {
        shards.fail_front(failure);
        let reply = world
            .get(&format!("/shards/{}{entries}", other.url.replace("http://", "")), Some(&token))
            .await;
        assert_eq!((reply.status, requests.load(Ordering::Relaxed)), (503, 0));
    }
    let reply = world
        .get(&format!("/shards/{}{entries}", endpoint(1).authority().unwrap()), Some(&token))
        .await;
    assert_eq!(reply.status, 200, "{reply:?}");
}
