//! Connect on a real port, next to the other protocols.

use counterpart_interop_tests::chat::grpc::{self, RequestMetrics};
use counterpart_interop_tests::chat::{REST_BINDINGS, chat};
use tokio::sync::oneshot;

use super::{JSON, JSON_STREAM, envelope, service, text};
use crate::archive::listen;
use crate::rest::http_client;

fn post(url: &str, media_type: &str, body: Vec<u8>) -> reqwest::RequestBuilder {
    let request = http_client().post(url).header("connect-protocol-version", "1");
    request.header("content-type", media_type).body(body)
}

#[tokio::test]
async fn one_port_serves_and_counts_all_protocols() {
    let (incoming, url) = listen();
    let metrics = RequestMetrics::default();
    let builder = grpc::rest::server(REST_BINDINGS).accept_connect().layer(metrics.clone());
    tokio::spawn(builder.add_service(service()).serve_with_incoming(incoming));

    let peek = format!("{url}/chat.v1.Chat/Peek");
    for (request, expected) in [
        (post(&peek, JSON, r#"{"text":"a"}"#.into()), r#"{"text":"a"}"#),
        (post(&peek, "application/grpc-web", envelope(0, "")), "grpc-status:0"),
        (http_client().get(format!("{url}/v1/lines/a")), r#""lineNumber":0"#),
    ] {
        let body = request.send().await.unwrap().text().await.unwrap();
        assert!(body.contains(expected), "{body}");
    }
    let client = chat::Client::new(grpc::connect(url).await.unwrap());
    assert_eq!(client.peek(text("a")).await.unwrap().into_inner(), text("a"));

    let counts = metrics.render("");
    let is_count = |line: &&str| line.contains("_count{") && line.contains("chat.v1.Chat/Peek");
    let count = counts.lines().find(is_count).unwrap();
    assert!(count.contains("\"OK\"") && count.ends_with(" 4"), "{counts}");
}

#[tokio::test]
async fn shutdown_waits_for_an_open_stream() {
    let (incoming, url) = listen();
    let (stop, stopped) = oneshot::channel();
    let router = grpc::rest::server(REST_BINDINGS).accept_connect().add_service(service());
    let signal = async { stopped.await.unwrap() };
    let server = tokio::spawn(router.serve_with_incoming_shutdown(incoming, signal));

    let line = envelope(0, r#"{"text":"wait"}"#);
    let request = post(&format!("{url}/chat.v1.Chat/Follow"), JSON_STREAM, line);
    let response = request.header("connect-timeout-ms", "300").send().await.unwrap();
    stop.send(()).unwrap();

    let body = response.text().await.unwrap();
    assert!(body.contains("deadline_exceeded"), "{body}");
    server.await.unwrap().unwrap();
}
