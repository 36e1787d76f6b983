//! Startup, shutdown, and the state that survives them.

use crate::support::{ServerFiles, bundle, check, connect, get, request, rest, send, some};
use counterpart_server::settings::ApiSwitch;
use counterpart_server::start;
use counterpart_store::Location;
use counterpart_test_support::wait::eventually;
use std::time::Duration;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;

/// Creates a bundle, and waits until its creator can read it.
async fn create(address: std::net::SocketAddr, slug: &str) {
    let whole = request("POST /v1/provider-bundles", "ada", "Connection: close\r\n", &bundle(slug));
    let answer = send(address, &whole).await;
    assert!(answer.starts_with("HTTP/1.1 201 "), "{answer}");
    let is_listed =
        async || get(address, "/v1/provider-bundles?limit=200", "ada").await.contains(slug);
    eventually("the bundle is listed", is_listed).await;
}

/// A child process that another test is starting shares the listener until it has loaded its
/// program.
async fn wait_until_closed(address: std::net::SocketAddr) {
    eventually("the port is closed", async || TcpStream::connect(address).await.is_err()).await;
}

#[tokio::test]
async fn created_bundles_and_cursors_survive_a_restart() {
    let files = ServerFiles::new();
    let running = files.start().await;
    for slug in ["one", "two"] {
        create(running.address(), slug).await;
    }
    let page = get(running.address(), "/v1/provider-bundles?limit=1", "ada").await;
    let cursor =
        page.split_once(r#""next_cursor":""#).unwrap().1.split('"').next().unwrap().to_owned();
    running.stop().await;

    let running = files.start().await;
    let page =
        get(running.address(), &format!("/v1/provider-bundles?limit=1&cursor={cursor}"), "ada")
            .await;
    assert!(page.contains(r#""slug":"two""#), "{page}");
    check(
        &get(running.address(), &format!("/v1/provider-bundles?cursor={cursor}"), "bob").await,
        403,
        "cursor_binding_mismatch",
    );
    running.stop().await;
}

#[tokio::test]
async fn stop_waits_for_running_requests() {
    let files = ServerFiles::new();
    let running = files.start().await;
    let address = running.address();
    let mut idle = connect(address).await;
    idle.write_all(request("GET /v1/clouds", "ada", "", "").as_bytes()).await.unwrap();
    assert!(some(&mut idle).await.starts_with("HTTP/1.1 200 "));
    let whole =
        request("POST /v1/provider-bundles", "ada", "Expect: 100-continue\r\n", &bundle("late"));
    let (early, late) = whole.split_at(whole.len() - 10);
    let mut stream = connect(address).await;
    stream.write_all(early.as_bytes()).await.unwrap();
    // The interim response shows that the request is running.
    assert_eq!(some(&mut stream).await, "HTTP/1.1 100 Continue\r\n\r\n");

    let stopping = tokio::spawn(running.stop());
    assert_eq!(rest(&mut idle).await, "");
    tokio::time::sleep(Duration::from_millis(100)).await;
    wait_until_closed(address).await;
    assert!(!stopping.is_finished());
    stream.write_all(late.as_bytes()).await.unwrap();
    let answer = rest(&mut stream).await;
    assert!(
        answer.starts_with("HTTP/1.1 201 ") && answer.contains("connection: close\r\n"),
        "{answer}"
    );
    stopping.await.unwrap();

    let running = files.start().await;
    create(running.address(), "later").await;
    assert!(
        get(running.address(), "/v1/provider-bundles", "ada").await.contains(r#""slug":"late""#)
    );
    running.stop().await;
}

#[tokio::test]
async fn stop_gives_up_after_the_drain_timeout() {
    let files = ServerFiles::new();
    let running =
        files.start_with(|limits| limits.drain_timeout = Duration::from_millis(200)).await;
    let whole = request("POST /v1/provider-bundles", "ada", "", &bundle("never"));
    let mut stream = connect(running.address()).await;
    stream.write_all(&whole.as_bytes()[..whole.len() - 10]).await.unwrap();
    tokio::time::sleep(Duration::from_millis(100)).await;
    running.stop().await;
    assert_eq!(rest(&mut stream).await, "");
}

#[tokio::test]
async fn a_failed_start_reports_the_reason_and_releases_the_database() {
    let files = ServerFiles::new();
    let failure = async |settings| start(settings).await.map(|_| ()).unwrap_err().to_string();
    std::fs::write(
        files.file("relationships.yaml"),
        "relationships: |-\n  // who\n  platform:x#owner@user:ada\n",
    )
    .unwrap();
    let reason = failure(files.settings()).await;
    assert!(reason.contains("relationships.yaml") && reason.contains("line 3"), "{reason}");
    let mut settings = files.settings();
    settings.relationships = None;
    settings.cursor_keys = Some(files.file("missing"));
    assert!(failure(settings.clone()).await.contains("missing"));
    settings.cursor_keys = None;
    std::fs::write(files.file("secret"), "short").unwrap();
    assert!(failure(settings.clone()).await.contains("5 bytes"));
    std::fs::write(files.file("secret"), "x".repeat(32)).unwrap();

    let running = start(settings.clone()).await.unwrap();
    let mut other = settings.clone();
    assert!(failure(settings).await.contains("in use by another process"));
    other.database = Location::File(files.file("other.db"));
    other.listen = vec![running.address()];
    assert!(failure(other.clone()).await.contains("failed to listen on 127.0.0.1:"));
    running.stop().await;
    wait_until_closed(other.listen[0]).await;
    start(other).await.unwrap().stop().await;
}

#[tokio::test]
async fn the_relationships_file_can_be_reloaded() {
    let files = ServerFiles::new();
    let running = files.start().await;
    let post = async || {
        let more = "Connection: close\r\n";
        send(running.address(), &request("POST /v1/provider-bundles", "bob", more, "{}")).await
    };
    check(&post().await, 403, "permission_denied");
    let file = files.file("relationships.yaml");
    std::fs::write(&file, "relationships: |-\n  platform:plexsphere#admin@user:bob\n  nonsense\n")
        .unwrap();
    running.reload_relationships().await;
    check(&post().await, 403, "permission_denied");
    std::fs::write(&file, "relationships: |-\n  platform:plexsphere#admin@user:bob\n").unwrap();
    running.reload_relationships().await;
    check(&post().await, 400, "invalid_provider_bundle");
    running.stop().await;
}

#[tokio::test]
async fn a_disabled_api_responds_with_501_to_authenticated_callers() {
    let files = ServerFiles::new();
    let mut settings = files.settings();
    settings.api = ApiSwitch::Off;
    let running = start(settings).await.unwrap();
    let address = running.address();
    let answer = get(address, "/v1/provider-bundles/nonsense", "ada").await;
    check(&answer, 501, "provider_bundles_not_provisioned");
    assert!(answer.contains("GetProviderBundle"), "{answer}");
    check(&get(address, "/v1/clouds", "bob").await, 501, "clouds_not_provisioned");
    check(&get(address, "/v1/clouds", "").await, 401, "unauthenticated");
    assert!(get(address, "/healthz", "ada").await.starts_with("HTTP/1.1 200 "));
    assert!(get(address, "/readyz", "ada").await.starts_with("HTTP/1.1 200 "));
    running.stop().await;
}
