//! Requests that belong to no operation, and connections that the server must close.

use std::net::SocketAddr;
use std::time::Duration;

use counterpart_provider_bundles_tests::service::{UNKNOWN, World, bundle, check_problem, own};
use counterpart_test_http::{HttpMessage, exchange};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// Reads one response.
async fn answer_of(stream: &mut TcpStream) -> HttpMessage {
    let mut bytes = Vec::new();
    let end = loop {
        if let Some(end) = bytes.windows(4).position(|window| window == b"\r\n\r\n") {
            break end;
        }
        assert_ne!(
            stream.read_buf(&mut bytes).await.expect("an answer"),
            0,
            "the connection ended"
        );
    };
    let mut body = bytes.split_off(end + 4);
    let head = String::from_utf8_lossy(&bytes).into_owned();
    let mut lines = head.trim_end().split("\r\n");
    let line = lines.next().unwrap_or_default().to_owned();
    let fields = lines.filter_map(|line| line.split_once(": "));
    let headers: Vec<_> = fields.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    let answer = HttpMessage { line, headers, body: Vec::new() };
    let length =
        answer.header("content-length").and_then(|length| length.parse().ok()).unwrap_or(0);
    while body.len() < length {
        assert_ne!(stream.read_buf(&mut body).await.expect("an answer"), 0, "the connection ended");
    }
    HttpMessage { body, ..answer }
}

/// The head of a request without `Connection: close` and `Content-Length`.
fn head_of(request: &HttpMessage) -> String {
    let field = |(name, value): &(String, String)| format!("{name}: {value}\r\n");
    let fields = request.headers.iter().map(field).collect::<Vec<_>>().concat();
    format!("{}\r\nhost: localhost\r\n{fields}\r\n", request.line)
}

/// Sends head and body exactly as they are.
pub(crate) async fn raw(server: SocketAddr, request: &HttpMessage, body: &str) -> HttpMessage {
    let mut stream = TcpStream::connect(server).await.expect("it listens");
    stream.write_all(format!("{}{body}", head_of(request)).as_bytes()).await.expect("it reads");
    answer_of(&mut stream).await
}

/// Whether the server closes the connection within this time.
async fn is_closed(stream: &mut TcpStream, within: Duration) -> bool {
    let mut rest = [0; 16];
    match tokio::time::timeout(within, stream.read(&mut rest)).await {
        Ok(Ok(0) | Err(_)) => true,
        Ok(Ok(_)) => panic!("more was answered than was asked"),
        Err(_) => false,
    }
}

#[tokio::test]
async fn after_a_denial_the_connection_is_closed_without_reading_the_body() {
    let world = World::new().await;
    let id = world.bundle(bundle("aws")).await;
    let server = world.serve();
    for (who, method, path, status) in [
        ("eve", "POST", "/v1/provider-bundles".to_owned(), 403),
        ("eve", "POST", "/v1/clouds".to_owned(), 403),
        ("eve", "PATCH", format!("/v1/provider-bundles/{id}"), 403),
        ("eve", "PATCH", format!("/v1/clouds/{UNKNOWN}"), 403),
        ("ada", "PATCH", "/v1/clouds/no-id".to_owned(), 400),
        ("ada", "POST", "/v1/provider-bundles".to_owned(), 413),
    ] {
        let request = world.request(who, method, &path).with("Content-Type", "application/json");
        let request = request.with("Content-Length", "1000000000");
        let mut stream = TcpStream::connect(server).await.expect("it listens");
        stream.write_all(head_of(&request).as_bytes()).await.expect("it reads");
        let answer = answer_of(&mut stream).await;
        assert_eq!(answer.status(), status, "{method} {path}: nothing was waited for");
        assert_eq!(answer.header("connection"), Some("close"), "{method} {path}");
        // Shorter than the timeouts of the server, which would close the connection in any case.
        assert!(is_closed(&mut stream, Duration::from_secs(8)).await, "{method} {path}");
    }
}

#[tokio::test]
async fn a_connection_whose_body_was_read_stays_open() {
    let world = World::new().await;
    let mut stream = TcpStream::connect(world.serve()).await.expect("it listens");
    let denied = world.request("eve", "GET", &format!("/v1/clouds/{UNKNOWN}"));
    let small = world.request("eve", "DELETE", &format!("/v1/provider-bundles/{UNKNOWN}"));
    for request in [&denied, &small, &denied] {
        stream.write_all(head_of(request).as_bytes()).await.expect("it reads");
        let answer = answer_of(&mut stream).await;
        assert_eq!((answer.status(), answer.header("connection")), (403, None));
    }
    assert!(!is_closed(&mut stream, Duration::from_millis(500)).await);
}

#[tokio::test]
async fn unknown_paths_and_methods() {
    let world = World::new().await;
    let server = world.serve();
    world.forget();
    for (method, target, code, allow) in [
        ("GET", "/", "route_not_found", None),
        ("GET", "/v1", "route_not_found", None),
        ("GET", "/v1/provider-bundles/", "route_not_found", None),
        ("GET", "/v2/clouds", "route_not_found", None),
        ("GET", "/v1/clouds/", "route_not_found", None),
        ("GET", "/v1/Clouds", "route_not_found", None),
        ("GET", "/v1/clouds/x/versions", "route_not_found", None),
        ("POST", "/v1/provider-bundles/x/clouds/y", "route_not_found", None),
        ("PUT", "/v1/clouds", "method_not_allowed", Some("POST, GET, HEAD")),
        ("POST", "/v1/provider-bundles/x", "method_not_allowed", Some("GET, HEAD, PATCH, DELETE")),
        ("POST", "/v1/clouds/x", "method_not_allowed", Some("GET, HEAD, PATCH, DELETE")),
        ("DELETE", "/v1/provider-bundles/x/clouds", "method_not_allowed", Some("GET, HEAD")),
        ("DELETE", "/v1/provider-bundles/x/versions", "method_not_allowed", Some("GET, HEAD")),
    ] {
        for who in [None, Some("ada")] {
            let request = who.map_or_else(
                || HttpMessage::request(method, target),
                |who| world.request(who, method, target),
            );
            let mut answer = exchange(server, &request).await;
            assert_eq!(answer.header("allow"), allow, "{method} {target}");
            answer = answer.without("allow");
            check_problem(target, &answer, target, code);
        }
    }
    let long = format!("/v1/clouds?x={}", "x".repeat(9000));
    let answer = exchange(server, &world.request("ada", "GET", &long)).await;
    check_problem("a long target", &answer, "/v1/clouds", "uri_too_long");
    assert!(world.log().await.is_empty(), "nothing of it is written down");
    assert!(world.store.taken().is_empty(), "no handler has run");
}

#[tokio::test]
async fn a_body_that_does_not_arrive_times_out() {
    let world = World::new().await;
    let mut options = counterpart::server::Options::default();
    options.body_timeout = Duration::from_millis(50);
    let server = counterpart_test_http::serve(world.service.clone().with_options(options));
    let cloud = format!("/v1/clouds/{}", world.cloud(own("slow")).await);
    for (method, path, beginning) in [("POST", "/v1/clouds", "{"), ("PATCH", &cloud, "")] {
        let request = world.request("ada", method, path).with("Content-Type", "application/json");
        let answer = raw(server, &request.with("Content-Length", "100"), beginning).await;
        check_problem("a slow body", &answer, path, "request_timeout");
    }
}
