//! Settings of the program `counterpart-hub serve`.

use crate::access::token_with_claim;
use crate::browser::Browser;
use crate::clusters::{admin_token, kubeconfig};
use crate::proxies::read_until;
use axum::Router;
use axum::body::{Body, Bytes};
use counterpart_hub_tests::{Backend, PROVIDERS, World, token};
use counterpart_test_support::programs::{Program, program};
use counterpart_test_support::wait::eventually;
use http::Request;
use serde_json::json;
use std::fs::File;
use std::process::{Command, Stdio};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// Starts a hub, points `world` at it, and returns it with its start-up log.
fn serve(world: &mut World, flags: &[&str]) -> (Program, String) {
    let log = world.folder.path().join("log");
    let mut command = Command::new(program("counterpart-hub"));
    command.args([
        "serve",
        "--listen",
        "127.0.0.1:0",
        "--jwt-issuer",
        "tests",
        "--jwt-secret-file",
        "secret",
    ]);
    command.args(flags).arg("--kubeconfig").arg(&world.kubeconfig).current_dir(&world.folder);
    let mut hub =
        Program::start(command.stdout(Stdio::piped()).stderr(File::create(&log).unwrap()));
    world.url = format!("http://{}", hub.read_address().unwrap());
    (hub, std::fs::read_to_string(log).unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn the_flag_for_closed_backends_is_still_accepted() {
    let mut world = World::without_hub().await;
    let (_hub, _) = serve(&mut world, &["--closed-backends"]);
    assert_eq!(world.get("/healthz", None).await.status, 200);
}

#[test]
fn a_misspelled_variable_that_restricts_access_stops_the_hub() {
    for (typo, intended) in [
        ("COUNTERPART_REQUIRED_CLAIMS", "COUNTERPART_REQUIRED_CLAIM"),
        ("COUNTERPART_NO_PASSTHROUGH", "COUNTERPART_NO_PASS_THROUGH"),
        ("COUNTERPART_PROVIDER_HOST", "COUNTERPART_PROVIDER_HOSTS"),
        ("COUNTERPART_GROUP_PREFIX", "COUNTERPART_GROUPS_PREFIX"),
        ("COUNTERPART_OIDC_GROUPS_PREFIX", "COUNTERPART_GROUPS_PREFIX"),
        ("COUNTERPART_USER_NAME_PREFIX", "COUNTERPART_USERNAME_PREFIX"),
    ] {
        let mut command = Command::new(program("counterpart-hub"));
        command.args(["serve", "--kubeconfig", "missing", "--jwt-secret-file", "missing"]);
        let output = command.env_clear().env(typo, "a").output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        let expected = format!("`{typo}` looks like `{intended}`");
        assert!(output.status.code() == Some(2) && errors.contains(&expected), "{errors}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn metrics_are_hidden_from_requests_through_a_proxy() {
    let world = World::start().await;
    assert!(world.get("/metrics", None).await.text.contains("counterpart_hub_leader"));
    let through_sidecar = Request::get("/metrics").header("x-forwarded-proto", "http");
    assert_eq!(world.send(through_sidecar.body(String::new()).unwrap()).await.status, 200);
    for (name, value) in [
        ("x-forwarded-for", "192.0.2.1"),
        ("forwarded", "for=192.0.2.1"),
        ("x-forwarded-host", "hub.example"),
        ("x-real-ip", "192.0.2.1"),
    ] {
        let request = |path| Request::get(path).header(name, value).body(String::new()).unwrap();
        assert_eq!(world.send(request("/metrics")).await.code(), "route_not_found");
        assert_eq!(world.send(request("/readyz")).await.status, 200);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_hub_warns_unless_its_groups_have_a_prefix_of_their_own() {
    let mut world = World::without_hub().await;
    for (flags, expected) in [
        (&[][..], true),
        (&["--groups-prefix", "system"], true),
        (&["--groups-prefix", "system:oidc:"], true),
        (&["--groups-prefix", "oidc:"], false),
    ] {
        let (_hub, log) = serve(&mut world, flags);
        let has_warning =
            log.lines().any(|line| line.contains("WARN") && line.contains("--groups-prefix"));
        assert_eq!(has_warning, expected, "{flags:?}: {log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_hub_warns_unless_its_users_have_a_prefix() {
    let mut world = World::without_hub().await;
    for (flags, expected) in [
        (&[][..], true),
        (&["--username-claim", "login", "--username-prefix=-"], true),
        (&["--username-claim", "login"], false),
        (&["--username-prefix", "oidc:"], false),
    ] {
        let (_hub, log) = serve(&mut world, flags);
        let has_warning =
            log.lines().any(|line| line.contains("WARN") && line.contains("--username-prefix"));
        assert_eq!(has_warning, expected, "{flags:?}: {log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_log_has_the_id_of_a_request_whose_token_is_refused() {
    let mut world = World::without_hub().await;
    let (_hub, _) = serve(&mut world, &[]);
    let reply = world.get(PROVIDERS, Some(&token("kcp-admin"))).await;
    assert_eq!(reply.status, 403, "{reply:?}");

    let id = reply.headers["x-request-id"].to_str().unwrap();
    counterpart_hub_tests::eventually("the line is written", async || {
        let log = std::fs::read_to_string(world.folder.path().join("log")).unwrap();
        log.lines().any(|line| line.contains("a token is not sent") && line.contains(id))
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_hub_without_tls_warns_about_tokens_in_addresses() {
    let mut world = World::without_hub().await;
    for (url, has_warning) in [("http://127.0.0.1:1", true), ("https://127.0.0.1:1", false)] {
        let (_hub, log) = serve(&mut world, &["--public-url", url]);
        assert_eq!(log.contains("the token in their server URL"), has_warning, "{log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_flag_turns_the_pass_through_off() {
    let mut world = World::without_hub().await;
    let (_hub, _) = serve(&mut world, &["--no-pass-through"]);
    world.wait_until_ready().await;

    let export = "/services/apiexport/root/widgets/clusters/*/api";
    for path in [PROVIDERS, export, &format!("/shards/127.0.0.1:1{export}")] {
        let reply = world.get(path, Some(&admin_token(&world))).await;
        assert!(reply.status == 403 && reply.text.contains("passes no requests on"), "{reply:?}");
    }

    world.add_tenant(("acme", "shop"), "ada").await;
    let Some(browser) = Browser::start().await else { return };
    browser.open(&format!("{}/#token={}&org=acme&workspace=shop", world.url, token("ada"))).await;
    browser.sees("#kubectl:not(:has(button)) .names code", "ada").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_larger_header_section_admits_a_token_with_many_groups() {
    let mut world = World::without_hub().await;
    let group = "CN=team-001-developers,OU=Groups,OU=Engineering,DC=example,DC=com";
    let token = token_with_claim(&world, "ada", "groups", json!(vec![group; 200]));
    for (flags, expected) in [(&[][..], 431), (&["--header-bytes", "32768"], 200)] {
        let (_hub, _) = serve(&mut world, flags);
        assert_eq!(world.get("/api/portal/user", Some(&token)).await.status, expected);
    }
}

/// The end of the slow connection shows that the time for a header section has passed.
#[tokio::test(flavor = "multi_thread")]
async fn an_idle_connection_can_outlast_the_time_for_a_header_section() {
    let mut world = World::without_hub().await;
    let (_hub, _) = serve(&mut world, &["--idle-timeout", "1h"]);
    let address = world.url.replace("http://", "");
    let request = b"GET /healthz HTTP/1.1\r\nHost: hub\r\n\r\n";
    let mut idle = TcpStream::connect(&address).await.unwrap();
    idle.write_all(request).await.unwrap();
    read_until(&mut idle, "alive").await;

    let mut slow = TcpStream::connect(&address).await.unwrap();
    slow.write_all(b"GET /healthz HT").await.unwrap();
    // A reset ends it too.
    let _ = slow.read_to_end(&mut Vec::new()).await;

    idle.write_all(request).await.unwrap();
    assert!(read_until(&mut idle, "alive").await.contains("200 OK"));
}

#[tokio::test(flavor = "multi_thread")]
async fn only_readiness_fails_during_the_shutdown_delay() {
    let mut world = World::without_hub().await;
    let (hub, _) = serve(&mut world, &["--shutdown-delay", "1h"]);
    let status = async |path: &str| world.get(path, None).await.status;
    eventually("it's ready", async || status("/readyz").await == 200).await;

    let signal = format!("kill -TERM {}", hub.id());
    assert!(Command::new("sh").args(["-c", &signal]).status().unwrap().success());
    eventually("it isn't ready", async || status("/readyz").await == 503).await;
    assert_eq!(status("/healthz").await, 200);
}

#[test]
fn providers_cannot_be_sent_to_a_pass_through_that_is_off() {
    let mut command = Command::new(program("counterpart-hub"));
    command.args(["serve", "--public-url", "https://hub.example", "--kubeconfigs-through-hub"]);
    let output = command.env_clear().env("COUNTERPART_NO_PASS_THROUGH", "true").output().unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.code() == Some(2) && errors.contains("turns off"), "{errors}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shutdown_ends_watches_and_waits_for_other_responses() {
    let mut world = World::without_hub().await;
    let endless = || {
        std::future::ready(Body::from_stream(futures::stream::pending::<std::io::Result<Bytes>>()))
    };
    let plane =
        Backend::serve(Router::new().route("/clusters/a/api", axum::routing::get(endless))).await;
    std::fs::write(
        &world.kubeconfig,
        kubeconfig(&json!({ "server": plane.url }), &json!({ "token": "own" })),
    )
    .unwrap();
    let (hub, _) = serve(&mut world, &[]);
    let open = async |query: &str| {
        let mut stream = TcpStream::connect(world.url.replace("http://", "")).await.unwrap();
        let head = format!(
            "GET /clusters/a/api?{query} HTTP/1.1\r\nHost: hub\r\nAuthorization: Bearer ada\r\n\r\n"
        );
        stream.write_all(head.as_bytes()).await.unwrap();
        let response = read_until(&mut stream, "\r\n\r\n").await;
        assert!(response.contains("x-accel-buffering: no"), "{response}");
        stream
    };
    let mut watch = open("limit=1&watch=true").await;
    let list = open("watch=false").await;
    assert!(
        Command::new("sh").args(["-c", &format!("kill {}", hub.id())]).status().unwrap().success()
    );
    assert!(watch.read_u8().await.is_err());
    let log = std::fs::read_to_string(world.folder.path().join("log")).unwrap();
    assert!(!log.contains("shutdown timeout"), "{log}");
    assert_eq!(list.try_read(&mut [0]).unwrap_err().kind(), std::io::ErrorKind::WouldBlock);
}

#[tokio::test(flavor = "multi_thread")]
async fn problems_have_the_base_of_the_operator() {
    let mut world = World::without_hub().await;
    let (_hub, _) = serve(&mut world, &["--problem-type-base", "urn:shop:"]);
    for path in ["/api/providers", "/api/portal/user"] {
        assert_eq!(
            world.get(path, None).await.json()["type"],
            "urn:shop:unauthenticated",
            "{path}"
        );
    }
    assert!(!world.get("/openapi.json", None).await.text.contains("errors.example.com"));
}
