//! The limits in the settings reach the server. The tests of the program cover their defaults.

use crate::support::{ServerFiles, bundle, check, connect, get, request, send, some};
use counterpart_test_support::wait::eventually;
use std::time::Duration;
use tokio::io::AsyncWriteExt;

#[tokio::test]
async fn every_response_has_the_id_of_its_request() {
    let files = ServerFiles::new();
    let close = "Connection: close\r\n";
    let running = files.start().await;
    let address = running.address();
    for line in [
        "GET /v1/clouds",
        "GET /nothing",
        "PUT /v1/clouds",
        "GET /healthz",
        "POST /docs",
        "GET /metrics",
    ] {
        let answer =
            send(address, &request(line, "ada", &format!("X-Request-Id: own-1\r\n{close}"), ""))
                .await;
        assert_eq!(answer.matches("x-request-id: own-1\r\n").count(), 1, "{answer}");
        let answer =
            send(address, &request(line, "ada", &format!("X-Request-Id: a b\r\n{close}"), ""))
                .await;
        assert_eq!(answer.matches("x-request-id: ").count(), 1, "{answer}");
        assert!(!answer.contains("a b"), "{answer}");
    }
    running.stop().await;
}

#[tokio::test]
async fn slow_requests_time_out() {
    let files = ServerFiles::new();
    let running =
        files.start_with(|limits| limits.request_timeout = Duration::from_millis(200)).await;
    let whole = request("POST /v1/provider-bundles", "ada", "", &bundle("slow"));
    let answer = send(running.address(), &whole[..whole.len() - 10]).await;
    check(&answer, 408, "request_timeout");
    assert!(answer.contains("connection: close\r\n"), "{answer}");
    running.stop().await;

    let running =
        files.start_with(|limits| limits.header_timeout = Duration::from_millis(200)).await;
    assert!(!send(running.address(), "GET /healthz HTTP/1.1\r\nHost: te").await.contains("200 OK"));
    running.stop().await;
}

#[tokio::test]
async fn excess_operations_get_503_and_operator_pages_still_work() {
    let files = ServerFiles::new();
    let running = files.start_with(|limits| limits.requests = 0).await;
    let answer = get(running.address(), "/v1/clouds", "ada").await;
    check(&answer, 503, "overloaded");
    assert!(answer.contains("\r\nretry-after: 1\r\n"), "{answer}");
    assert!(get(running.address(), "/readyz", "ada").await.starts_with("HTTP/1.1 200 "));
    let metrics = get(running.address(), "/metrics", "ada").await;
    let counted =
        r#"counterpart_http_requests_total{operation="none",status="503",code="overloaded"} 1"#;
    assert!(metrics.contains(counted), "{metrics}");
    running.stop().await;
}

#[tokio::test]
async fn operations_on_excess_connections_get_503() {
    let files = ServerFiles::new();
    let running = files
        .start_with(|limits| {
            limits.connections = 1;
            limits.overload_connections = 1;
        })
        .await;
    let address = running.address();
    let mut first = connect(address).await;
    first.write_all(request("GET /v1/clouds", "ada", "", "").as_bytes()).await.unwrap();
    assert!(some(&mut first).await.starts_with("HTTP/1.1 200 "));
    // The request does not ask to close the connection, but the server does.
    let answer = send(address, &request("GET /v1/clouds", "ada", "", "")).await;
    check(&answer, 503, "overloaded");
    assert!(answer.contains("connection: close\r\n"), "{answer}");
    drop(first);
    let is_served = async || get(address, "/v1/clouds", "ada").await.starts_with("HTTP/1.1 200 ");
    eventually("the closed connection no longer counts", is_served).await;
    running.stop().await;
}
