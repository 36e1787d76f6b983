//! Pass-through operations in a generated server and client.

mod gateway;

use std::convert::Infallible;

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, Request, Response, request};
use counterpart::client::{ErrorKind, Transport};
use counterpart::server::{Operation, Options};
use gateway::whole::client::Client;
use gateway::whole::operations::ProxyError;
use gateway::{SLOW, service};
use http_body_util::{BodyExt, Full};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

fn anonymous(line: &str) -> request::Builder {
    let (method, target) = line.split_once(' ').unwrap();
    Request::builder().method(method).uri(target)
}

fn request(line: &str) -> request::Builder {
    anonymous(line).header("authorization", "Bearer ada")
}

async fn send(transport: &dyn Transport, request: request::Builder) -> Response<counterpart::Body> {
    transport.send(request.body(counterpart::Body::empty()).unwrap()).await.unwrap()
}

/// The status, the operation, and the header fields that tell where the request went.
fn summary<B>(response: &Response<B>) -> String {
    let operation =
        response.extensions().get::<&Operation>().map_or("none", |operation| operation.id);
    let fields = ["x-rest", "allow"].into_iter().filter_map(|name| response.headers().get(name));
    fields.fold(format!("{} {operation}", response.status().as_u16()), |text, value| {
        format!("{text} <{}>", value.to_str().unwrap())
    })
}

#[tokio::test]
async fn the_rest_of_the_path_arrives_as_it_was_sent_unless_another_operation_takes_it() {
    let router = axum::Router::from(service());
    let service = service();
    for (line, expected) in [
        ("GET /backends/q", "200 Proxy <>"),
        ("GET /backends/q/", "200 Proxy <>"),
        ("PUT /backends/q/a/b%2Fc/?d=%zz&d", "200 Proxy <a/b%2Fc/>"),
        ("PROPFIND /backends/%71//../%2e/%41%zz%ff%", "200 Proxy </../%2e/%41%zz%ff%>"),
        ("GET /backends/q/health", "204 GetHealth"),
        ("HEAD /backends/q/health", "204 GetHealth"),
        ("POST /backends/q/health", "200 Proxy <health>"),
        ("GET /backends/q/health/", "200 Proxy <health/>"),
        ("DELETE /backends/q/1/original", "204 Original"),
        ("GET /backends/q/1/original", "200 Proxy <1/original>"),
        ("GET /backends/q/static", "200 GetAsset <>"),
        ("HEAD /backends/q/static/a/b", "200 GetAsset <a/b>"),
        ("PUT /backends/q/static/a", "200 Proxy <static/a>"),
        ("GET /backends/q/statics", "200 Proxy <statics>"),
        ("GET /files", "200 GetFile <>"),
        ("POST /files/a", "405 none <GET, HEAD>"),
        ("GET /filesystem", "404 none"),
        ("GET /backends", "404 none"),
        ("GET /backends//a", "404 none"),
    ] {
        for transport in [&service as &dyn Transport, &router] {
            let response =
                send(transport, request(line).header("accept", "a/b").header("content-type", "?"))
                    .await;
            assert_eq!(summary(&response), expected, "{line}");
            assert!(response.headers().get("x-line").is_none_or(|seen| seen == line), "{line}");
        }
        let sent = request(line).body(()).unwrap();
        assert_eq!(
            service.is_pass_through(sent.method(), sent.uri()),
            expected.starts_with("200"),
            "{line}"
        );
    }
}

#[tokio::test]
async fn a_server_with_one_tag_passes_requests_too() {
    let response = send(&gateway::files_service(), request("GET /files/a/%2F")).await;
    assert_eq!(summary(&response), "200 GetFile <a/%2F>");
}

#[tokio::test]
async fn problems_are_those_of_any_operation() {
    for (request, code, instance) in [
        (anonymous("PUT /backends/q/a/b"), "unauthenticated", "/backends/q/a/b"),
        (request("PUT /backends/far-too-long/a"), "invalid", "/backends/far-too-long/a"),
        (request("PUT /backends/gone/a%2Fb/"), "no_backend", "/backends/gone/a%2Fb/"),
    ] {
        let body = send(&service(), request).await.into_body().bytes(1000).await.unwrap();
        let problem: serde_json::Value = serde_json::from_slice(&body).unwrap();
        assert_eq!(
            (problem["code"].as_str(), problem["instance"].as_str()),
            (Some(code), Some(instance))
        );
    }
}

#[tokio::test]
async fn bodies_keep_their_trailers_and_have_no_limit() {
    let mut options = Options::default();
    options.body_limit = 1;
    let service = service().with_options(options);
    let trailers = HeaderMap::from_iter([("x-sum".parse().unwrap(), 7.into())]);
    let last = std::future::ready(Some(Ok::<_, Infallible>(trailers.clone())));
    let body = Body::new(Full::new(Bytes::from("content")).with_trailers(last));
    let Ok(response) = service
        .handle(request("POST /backends/q").header("x-status", 401).body(body).unwrap())
        .await;
    let mut names: Vec<_> = response.headers().keys().map(ToString::to_string).collect();
    names.sort();
    assert_eq!(summary(&response), "401 Proxy <>");
    assert_eq!(names, ["x-line", "x-request-id", "x-rest"]);
    let body = response.into_body().collect().await.unwrap();
    assert_eq!(body.trailers(), Some(&trailers));
    assert_eq!(body.to_bytes(), "content");
}

#[tokio::test]
async fn responses_to_head_keep_their_length() {
    let router = axum::Router::from(service());
    let response = send(&router, request("HEAD /files/a").header("x-length", 1234)).await;
    assert_eq!(response.headers()["content-length"], "1234");
    assert_eq!(send(&router, request("HEAD /files/a")).await.headers().get("content-length"), None);
}

#[tokio::test(start_paused = true)]
async fn the_deadline_limits_the_authenticator_but_not_the_handler() {
    let mut options = Options::default();
    options.deadline = Some(SLOW / 2);
    let service = service().with_options(options);
    assert_eq!(summary(&send(&service, request("GET /backends/slow/a")).await), "200 Proxy <a>");
    assert_eq!(
        summary(&send(&service, request("GET /backends/slow/health")).await),
        "503 GetHealth"
    );
    let slow_token = anonymous("GET /backends/q/a").header("authorization", "Bearer slow");
    assert_eq!(summary(&send(&service, slow_token).await), "503 Proxy");
}

#[tokio::test]
async fn a_connection_can_be_upgraded() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let mut stream = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
    tokio::spawn(
        counterpart::server::serve(listener, service())
            .with_shutdown(std::future::pending())
            .into_future(),
    );
    let fields = "host: test\r\nauthorization: Bearer ada\r\nconnection: upgrade\r\nupgrade: echo";
    stream
        .write_all(format!("GET /backends/socket/a HTTP/1.1\r\n{fields}\r\n\r\n").as_bytes())
        .await
        .unwrap();
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        head.push(stream.read_u8().await.unwrap().into());
    }
    assert!(
        head.starts_with("HTTP/1.1 101 ") && head.contains("connection: upgrade\r\n"),
        "{head}"
    );
    stream.write_u32(0xC0_FFEE).await.unwrap();
    assert_eq!(stream.read_u32().await.unwrap(), 0xC0_FFEE);
}

#[tokio::test]
async fn a_client_sends_the_rest_as_it_is_and_receives_the_whole_response() {
    let client = Client::new(service());
    let call = |name: &str, path: &str| {
        client.proxy(name, path).with_header("authorization", "Bearer ada")
    };
    let response = call("q", "a//b%2F").with_header("x-status", "206").await.unwrap();
    assert_eq!(response.status(), 206);
    assert_eq!(response.headers()["x-line"], "GET /backends/q/a//b%2F");
    assert_eq!(call("q", "").await.unwrap().headers()["x-line"], "GET /backends/q/");
    let gone = call("gone", "a").await.unwrap_err();
    assert!(matches!(gone.problem(), Some(ProxyError::NoBackend(_))));
    let teapot = call("q", "a").with_header("x-status", "418").await.unwrap_err();
    assert_eq!(teapot.kind(), ErrorKind::Undocumented);
    assert_eq!(teapot.status().unwrap(), 418);
    for path in ["../other", "a/%2E%2e/b", "a?b", "a#b", "a\\..", "a b", "health"] {
        assert_eq!(call("q", path).await.unwrap_err().kind(), ErrorKind::InvalidRequest, "{path}");
    }
}
