//! Requests that the hub passes on to providers.

use counterpart_hub_protocol::PUBLIC_PATHS;
use counterpart_hub_protocol::token::{Claims, SigningKey};
use counterpart_hub_tests::{Backend, ENTRIES, World, catalogue_entry, eventually, token};
use http::Request;
use serde_json::{Value, json};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

async fn world() -> World {
    let world = World::start().await;
    let backend = Backend::start().await;
    world.add_public_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    world
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backend_receives_the_verified_identity_and_a_token_of_its_own() {
    let world = world().await;
    let cluster = world.add_tenant(("acme", "shop"), "ada").await;
    world.enable(("acme", "shop"), "quickstart").await;
    let request = Request::delete("/services/providers/quickstart/api/a%2Fb?x=1&y=%20")
        .header("authorization", format!("Bearer {}", token("ada")))
        .header("cookie", "portal=session")
        .header("x-kedge-org", "acme")
        .header("x-kedge-workspace", "shop")
        .header("x-kedge-user", "root")
        .header("x-other", "kept");
    let reply = world.send(request.body(String::new()).unwrap()).await;
    assert_eq!(reply.status, 200, "{reply:?}");
    let seen = reply.json();
    assert_eq!(
        (&seen["method"], &seen["target"]),
        (&json!("DELETE"), &json!("/api/a%2Fb?x=1&y=%20"))
    );
    let headers = &seen["headers"];
    for (name, value) in [
        ("x-kedge-user", json!("ada")),
        ("x-kedge-org", json!("acme")),
        ("x-kedge-workspace", json!("shop")),
        ("x-kedge-tenant", json!("root:kedge:tenants:acme:shop")),
        ("x-kedge-cluster", json!(cluster)),
        ("x-other", json!("kept")),
        ("cookie", Value::Null),
    ] {
        assert_eq!(headers[name], value, "{name}");
    }
    let key = SigningKey::new(world.provision("quickstart").await.token.as_bytes());
    let claims = key
        .verify(headers["authorization"].as_str().unwrap().strip_prefix("Bearer ").unwrap())
        .unwrap();
    assert_eq!(
        (&*claims.user, &*claims.provider, claims.tenant.unwrap().cluster),
        ("ada", "quickstart", cluster)
    );
    assert!(
        reply.headers["content-security-policy"].to_str().unwrap().starts_with("sandbox "),
        "it could be HTML"
    );
    assert_eq!(reply.headers.get("x-own").unwrap(), "kept");
    assert!(!reply.headers.contains_key("set-cookie"), "it would be a cookie of the portal");
}

#[tokio::test(flavor = "multi_thread")]
async fn callers_without_a_token_pass_without_an_identity() {
    let world = world().await;
    let reply = world.get("/services/providers/quickstart", None).await;
    assert_eq!(reply.json()["target"], "/");
    assert_eq!(reply.json()["headers"]["x-kedge-user"], Value::Null);
    let missing = world.get("/services/providers/quickstart/missing", None).await;
    assert_eq!((missing.status, missing.code().as_str()), (404, ""), "the provider's own response");
}

#[tokio::test(flavor = "multi_thread")]
async fn no_path_of_a_backend_is_public_until_it_is_listed() {
    let world = World::start().await;
    let entry = json!({ "displayName": "Store", "backend": { "url": Backend::start().await.url } });
    let provider = world.add_provider("store", entry).await;
    let bucket = "/services/providers/store/buckets/1";
    let hook = "/services/providers/store/hooks";
    assert_eq!(
        world.send(Request::delete(bucket).body(String::new()).unwrap()).await.code(),
        "unauthenticated"
    );
    assert_eq!(world.get(hook, None).await.code(), "unauthenticated");
    assert_eq!(world.get(bucket, Some(&token("ada"))).await.status, 200);

    let listed = json!({ "metadata": { "annotations": { PUBLIC_PATHS: "/hooks" } } });
    provider.account.patch(&format!("{ENTRIES}/store"), &listed).await;
    eventually("the listed path is public", async || world.get(hook, None).await.status == 200)
        .await;
    assert_eq!(world.get(bucket, None).await.code(), "unauthenticated");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_page_route_does_not_open_a_backend_at_the_same_address() {
    let world = World::start().await;
    let url = Backend::start().await.url;
    let provider = world.add_provider("shared", catalogue_entry("shared", &url)).await;
    let mut entry = catalogue_entry("apart", &url);
    entry["backend"]["url"] = Backend::start().await.url.into();
    world.add_provider("apart", entry).await;
    let status = async |path: &str| world.get(&format!("/ui/providers/{path}"), None).await.status;
    for (path, expected) in [
        ("shared/api/export.csv", 401),
        ("shared/i18n/de.json", 401),
        ("shared/assets/main.js", 200),
        ("shared/orders/7", 200),
        ("apart/i18n/de.json", 200),
    ] {
        assert_eq!(status(path).await, expected, "{path}");
    }

    let listed = json!({ "metadata": { "annotations": { PUBLIC_PATHS: "/i18n" } } });
    provider.account.patch(&format!("{ENTRIES}/shared"), &listed).await;
    eventually("the listed file is public", async || status("shared/i18n/de.json").await == 200)
        .await;
    assert_eq!(status("shared/api/export.csv").await, 401);
}

#[tokio::test(flavor = "multi_thread")]
async fn pages_are_isolated_and_have_addresses_of_their_own() {
    let world = world().await;
    for (path, target) in [
        ("", "/index.html"),
        ("/", "/index.html"),
        ("/greetings/morning", "/index.html"),
        ("/assets/main.js?v=1", "/assets/main.js?v=1"),
    ] {
        let reply =
            world.get(&format!("/ui/providers/quickstart{path}"), Some(&token("ada"))).await;
        assert_eq!(reply.json()["target"], target, "{path}");
        assert_eq!(reply.json()["headers"]["authorization"], Value::Null);
        assert!(
            reply
                .headers
                .get("content-security-policy")
                .unwrap()
                .to_str()
                .unwrap()
                .starts_with("sandbox ")
        );
    }
    let post = Request::post("/ui/providers/quickstart/x").body(String::new()).unwrap();
    assert_eq!(world.send(post).await.status, 405);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_page_token_only_opens_the_backend_of_its_provider() {
    let mut world = world().await;
    let other =
        world.add_provider("other", catalogue_entry("other", &Backend::start().await.url)).await;
    world.add_tenant(("acme", "shop"), "ada").await;
    world.add_tenant(("acme", "bank"), "ada").await;
    world.enable(("acme", "shop"), "quickstart").await;
    let created = world.tenant("ada", ("acme", "shop"), "quickstart/token", None).await.json();
    let page = created["token"].as_str().unwrap();
    world.restart().await;
    world.wait_until_ready().await;
    let get = async |path: &str, page: &str| {
        let request =
            Request::get(path).header("x-kedge-org", "acme").header("x-kedge-workspace", "bank");
        world.send(request.header("x-kedge-page-token", page).body(String::new()).unwrap()).await
    };
    let seen = &get("/services/providers/quickstart/x", page).await.json()["headers"];
    assert_eq!(
        (&seen["x-kedge-user"], &seen["x-kedge-workspace"]),
        (&json!("ada"), &json!("shop"))
    );
    for path in [
        "/services/providers/other/x",
        "/api/providers",
        "/api/orgs/acme/workspaces/bank/providers/enabled",
    ] {
        assert_eq!(get(path, page).await.status, 401, "{path}");
        assert_eq!(world.get(path, Some(page)).await.status, 401, "{path}");
    }
    let forged = SigningKey::new(other.token.as_bytes()).sign(&Claims::new(
        "ada",
        "other",
        None,
        Duration::from_hours(1),
    ));
    assert_eq!(
        get("/services/providers/other/x", &forged).await.status,
        401,
        "providers cannot sign page tokens"
    );
}

/// Reads until a text has arrived.
pub(crate) async fn read_until(stream: &mut TcpStream, end: &str) -> String {
    let mut text = Vec::new();
    while !text.ends_with(end.as_bytes()) {
        text.push(stream.read_u8().await.unwrap());
    }
    String::from_utf8(text).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn bodies_are_passed_on_as_they_arrive() {
    let world = world().await;
    let mut stream = TcpStream::connect(world.url.strip_prefix("http://").unwrap()).await.unwrap();
    let head = "POST /services/providers/quickstart/stream HTTP/1.1\r\nHost: hub\r\nTransfer-Encoding: chunked\r\n\r\n";
    stream.write_all(head.as_bytes()).await.unwrap();
    stream.write_all(b"5\r\nfirst\r\n").await.unwrap();
    let response = read_until(&mut stream, "first\r\n").await;
    assert!(response.starts_with("HTTP/1.1 200 OK"), "before the request has ended");
    assert!(response.contains("x-accel-buffering: no"), "{response}");
    stream.write_all(b"6\r\nsecond\r\n0\r\n\r\n").await.unwrap();
    read_until(&mut stream, "second\r\n0\r\n\r\n").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn other_protocols_are_passed_on() {
    let world = world().await;
    let mut stream = TcpStream::connect(world.url.strip_prefix("http://").unwrap()).await.unwrap();
    let head = "GET /services/providers/quickstart/upgrade HTTP/1.1\r\nHost: hub\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n";
    stream.write_all(head.as_bytes()).await.unwrap();
    let response = read_until(&mut stream, "\r\n\r\n").await.to_lowercase();
    assert!(
        response.starts_with("http/1.1 101") && response.contains("upgrade: echo"),
        "{response}"
    );
    for text in ["one", "two"] {
        stream.write_all(text.as_bytes()).await.unwrap();
        read_until(&mut stream, text).await;
    }
}
