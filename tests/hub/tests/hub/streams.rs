//! Requests that are still open when the access of their caller ends.

use crate::proxies::read_until;
use crate::sdk::SHOP;
use axum::Router;
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use counterpart_hub_tests::{Backend, Trouble, World, catalogue_entry, eventually, token};
use counterpart_identity::{ExpectedClaims, Grant, LEEWAY, PrincipalType, Secret, mint};
use counterpart_test_support::wait::PATIENCE;
use futures::{StreamExt, stream};
use serde_json::{Value, json};
use std::time::{Duration, SystemTime};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

const IN_SHOP: &str = "Host: hub\r\nX-Kedge-Org: acme\r\nX-Kedge-Workspace: shop";
const LAST_CHUNK: &[u8] = b"0\r\n\r\n";

/// Ada's workspace has enabled the providers `echo` and `tools`. Returns the cluster of the
/// workspace too.
async fn world() -> (World, String) {
    let mut world = World::without_hub().await;
    world.settings.access_check_interval = Duration::from_millis(200);
    world.settings.access_lifetime = Duration::from_hours(1);
    world.request_timeout = Duration::from_hours(1);
    world.restart().await;
    world.wait_until_ready().await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    let tools = Backend::serve(Router::new().route("/mcp", post(endless_tool))).await;
    for (name, backend) in [("echo", Backend::start().await), ("tools", tools)] {
        world.add_provider(name, catalogue_entry(name, &backend.url)).await;
        world.enable(SHOP, name).await;
    }
    (world, cluster)
}

async fn endless_tool(body: String) -> Response {
    let message: Value = serde_json::from_str(&body).unwrap();
    if message["method"] != "tools/call" {
        return crate::mcp::respond(&message, 1);
    }
    let params =
        json!({ "progressToken": message["params"]["_meta"]["progressToken"], "progress": 1 });
    let progress =
        json!({ "jsonrpc": "2.0", "method": "notifications/progress", "params": params });
    let events = stream::iter([std::io::Result::Ok(format!("data: {progress}\n\n"))])
        .chain(stream::pending());
    ([("content-type", "text/event-stream")], Body::from_stream(events)).into_response()
}

fn bearer(token: &str) -> String {
    format!("Authorization: Bearer {token}")
}

pub(crate) async fn send(world: &World, request: &str) -> TcpStream {
    let mut stream = TcpStream::connect(world.url.replace("http://", "")).await.unwrap();
    stream.write_all(request.as_bytes()).await.unwrap();
    stream
}

async fn open_stream(world: &World, credentials: &str) -> TcpStream {
    let head =
        format!("POST /services/providers/echo/stream HTTP/1.1\r\n{IN_SHOP}\r\n{credentials}");
    let mut stream =
        send(world, &format!("{head}\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nfirst\r\n")).await;
    assert!(read_until(&mut stream, "\r\n\r\n").await.starts_with("HTTP/1.1 200"));
    read_until(&mut stream, "first\r\n").await;
    stream
}

/// `None` if the hub refuses the request.
async fn open_socket(world: &World, credentials: &str) -> Option<TcpStream> {
    let head =
        format!("GET /services/providers/echo/upgrade HTTP/1.1\r\n{IN_SHOP}\r\n{credentials}");
    let mut stream =
        send(world, &format!("{head}\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n")).await;
    read_until(&mut stream, "\r\n\r\n").await.starts_with("HTTP/1.1 101").then_some(stream)
}

async fn call_tool(world: &World, credentials: &str) -> TcpStream {
    let params = json!({ "name": "tools__tool1", "_meta": { "progressToken": "mine" } });
    let body =
        json!({ "jsonrpc": "2.0", "id": 7, "method": "tools/call", "params": params }).to_string();
    let head =
        format!("POST {} HTTP/1.1\r\nHost: hub\r\n{credentials}", crate::mcp::path("default"));
    let types = "Accept: application/json, text/event-stream\r\nContent-Type: application/json";
    let mut stream =
        send(world, &format!("{head}\r\n{types}\r\nContent-Length: {}\r\n\r\n{body}", body.len()))
            .await;
    assert!(read_until(&mut stream, "\r\n\r\n").await.starts_with("HTTP/1.1 200"));
    read_until(&mut stream, "notifications/progress").await;
    stream
}

async fn assert_open(socket: &mut TcpStream) {
    socket.write_all(b"x").await.unwrap();
    assert_eq!(socket.read_u8().await.unwrap(), b'x');
}

/// The connection closes before the end of the response.
pub(crate) async fn assert_cut(mut stream: TcpStream) {
    let mut rest = Vec::new();
    // A reset counts too.
    let _ = tokio::time::timeout(PATIENCE, stream.read_to_end(&mut rest)).await.unwrap();
    assert!(!rest.ends_with(LAST_CHUNK), "{}", String::from_utf8_lossy(&rest));
}

#[tokio::test(flavor = "multi_thread")]
async fn disable_cuts_the_open_requests_of_its_provider() {
    let (world, _) = world().await;
    let ada = bearer(&token("ada"));
    let page = world.tenant("ada", SHOP, "echo/token", None).await.json();
    let page = format!("X-Kedge-Page-Token: {}", page["token"].as_str().unwrap());
    let mut sockets =
        [open_socket(&world, &ada).await.unwrap(), open_socket(&world, &page).await.unwrap()];
    let stream = open_stream(&world, &ada).await;
    let tool = call_tool(&world, &ada).await;
    let head = format!("GET /services/providers/echo/never HTTP/1.1\r\n{IN_SHOP}\r\n{ada}\r\n\r\n");
    let mut waiting = send(&world, &head).await;

    world.tenant("ada", SHOP, "tools/disable", None).await;
    assert_cut(tool).await;
    for socket in &mut sockets {
        assert_open(socket).await;
    }

    world.tenant("ada", SHOP, "echo/disable", None).await;
    for stream in sockets.into_iter().chain([stream]) {
        assert_cut(stream).await;
    }
    assert!(read_until(&mut waiting, "\r\n\r\n").await.starts_with("HTTP/1.1 403"));
}

#[tokio::test(flavor = "multi_thread")]
async fn an_expired_token_and_a_withdrawn_right_cut_them_but_a_short_outage_does_not() {
    let (world, cluster) = world().await;
    let mut lasting = open_socket(&world, &bearer(&token("ada"))).await.unwrap();
    let secret =
        Secret::parse(&std::fs::read(world.folder.path().join("secret")).unwrap()).unwrap();
    let expected = ExpectedClaims { issuer: "tests".to_owned(), audience: "hub".to_owned() };
    let expiring = eventually("a token is accepted in its last seconds", async || {
        let from = SystemTime::now() - Duration::from_secs_f64(LEEWAY);
        let ttl = Duration::from_secs(3);
        let grant = Grant { subject: "ada", principal_type: PrincipalType::User, from, ttl };
        open_socket(&world, &bearer(&mint(&secret, &expected, &grant))).await
    })
    .await;

    world.relay.cause(Trouble::Outage);
    assert_cut(expiring).await;
    eventually("a check is repeated after it has failed", async || {
        world
            .relay
            .requests()
            .iter()
            .filter(|request| request.ends_with("/workspaces/shop"))
            .count()
            > 2
    })
    .await;
    world.relay.cause(Trouble::None);
    assert_open(&mut lasting).await;

    let bindings =
        format!("/clusters/{cluster}/apis/rbac.authorization.k8s.io/v1/clusterrolebindings");
    world.admin.delete(&format!("{bindings}/member-ada")).await;
    assert_cut(lasting).await;
}
