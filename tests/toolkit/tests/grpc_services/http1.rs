//! Connect, REST and gRPC-Web over HTTP/1, as a proxy sees them.

use std::net::SocketAddr;

use counterpart_grpc::{RestBindings, rest_bindings};
use counterpart_test_support::wait::eventually;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tonic::service::Routes;

use crate::generated::services::grpc::{self, Call, Failure, RequestMetrics, Status, StatusError};
use crate::generated::services::{FILE_DESCRIPTOR_SET, shop};
use crate::logs::Logs;
use crate::shop::{Shop, serve_with};

const BINDINGS: RestBindings = rest_bindings! {
    FILE_DESCRIPTOR_SET;
    "POST" "/items" => "/shop.v1.Shop/Get" body "*",
    "PUT" "/items" => "/shop.v1.Shop/Get" body "*",
    "POST" "/trades" => "/shop.v1.Shop/Trade" body "*",
};

const GET: &str = "/shop.v1.Shop/Get";
const TRADE: &str = "/shop.v1.Shop/Trade";
pub(crate) const CLOSE: &str = "\r\nconnection: close\r\n";

/// A field that announces five bytes, and has one.
const CORRUPT: &str = "\x0a\x05a";

pub(crate) struct Caller(TcpStream);

impl Caller {
    pub(crate) async fn connect(address: SocketAddr) -> Self {
        Self(TcpStream::connect(address).await.unwrap())
    }

    pub(crate) async fn send(&mut self, text: &str) {
        self.0.write_all(text.as_bytes()).await.unwrap();
    }

    /// Reads up to and including `end`.
    pub(crate) async fn read_until(&mut self, end: &str) -> String {
        let mut received = Vec::new();
        while !received.ends_with(end.as_bytes()) {
            received.push(self.0.read_u8().await.unwrap());
        }
        String::from_utf8_lossy(&received).into_owned()
    }

    /// Reads a response's headers and, if it has a `Content-Length`, its body.
    pub(crate) async fn response(&mut self) -> String {
        let head = self.read_until("\r\n\r\n").await;
        let length = head.lines().find_map(|line| line.strip_prefix("content-length: "));
        let mut body = vec![0; length.map_or(0, |length| length.parse().unwrap())];
        self.0.read_exact(&mut body).await.unwrap();
        head + &String::from_utf8_lossy(&body)
    }

    pub(crate) async fn post(&mut self, path: &str, media_type: &str, body: &str) -> String {
        self.send(&(head(path, media_type, body.len()) + body)).await;
        self.response().await
    }
}

fn head(path: &str, media_type: &str, length: usize) -> String {
    format!(
        "POST {path} HTTP/1.1\r\nhost: shop\r\ncontent-type: {media_type}\r\n\
         content-length: {length}\r\n\r\n"
    )
}

/// Frames a short message.
fn envelope(message: &str) -> String {
    format!("\0\0\0\0{}{message}", char::from(u8::try_from(message.len()).unwrap()))
}

async fn serve(routes: Routes, metrics: RequestMetrics) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let server = grpc::rest::server(BINDINGS).accept_connect().layer(metrics).add_routes(routes);
    tokio::spawn(server.serve_with_incoming(grpc::incoming(listener)));
    address
}

fn open_shop() -> Routes {
    Routes::new(shop::service(Shop::default()))
}

#[tokio::test]
async fn another_site_cannot_post_a_form_with_the_users_credentials() {
    let address = serve(open_shop(), RequestMetrics::default()).await;
    let foreign = "cookie: a=b\r\nsec-fetch-site: cross-site";
    let typed = |media_type: &str| format!("{foreign}\r\ncontent-type: {media_type}");
    let authorized = |value: &str| format!("authorization: {value}\r\nsec-fetch-site: cross-site");
    for (method, headers, body, status) in [
        ("POST", authorized("Basic YTpi"), "{}", 415),
        ("POST", authorized("Negotiate YTpi"), "{}", 415),
        ("POST", authorized("NTLM YTpi"), "{}", 415),
        ("POST", authorized("bearer a"), "{}", 200),
        ("POST", authorized("Token a"), "", 200),
        ("POST", authorized("basic-key"), "", 200),
        ("POST", typed("text/plain"), "{}", 415),
        ("POST", typed("text/plain; a=application/json"), "{}", 415),
        ("POST", typed("text/plain,a+json"), "{}", 415),
        ("POST", typed("application/x-www-form-urlencoded"), "", 415),
        ("POST", foreign.to_owned(), "{}", 415),
        ("POST", foreign.to_owned(), "", 415),
        ("POST", typed("Application/JSON; charset=utf-8"), "{}", 200),
        ("PUT", typed("text/plain"), "{}", 200),
        ("POST", "cookie: a=b\r\nsec-fetch-site: same-origin".to_owned(), "{}", 200),
        ("POST", "cookie: a=b".to_owned(), "{}", 200),
        ("POST", "sec-fetch-site: cross-site".to_owned(), "{}", 200),
    ] {
        let length = body.len();
        let head = format!("{method} /items HTTP/1.1\r\nhost: shop\r\ncontent-length: {length}");
        let mut caller = Caller::connect(address).await;
        caller.send(&format!("{head}\r\n{headers}\r\n\r\n{body}")).await;
        let response = caller.response().await;
        assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{headers}: {response}");
    }
}

#[tokio::test]
async fn metrics_can_have_a_port_of_their_own() {
    let metrics = RequestMetrics::default();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let mut scraper = Caller::connect(listener.local_addr().unwrap()).await;
    tokio::spawn(metrics.clone().serve(listener));
    let mut caller = Caller::connect(serve(open_shop(), metrics).await).await;
    caller.post("/items", "application/json", "{}").await;

    let scrape = "GET /metrics HTTP/1.1\r\nhost: shop\r\n\r\n";
    caller.send(scrape).await;
    assert!(caller.response().await.starts_with("HTTP/1.1 404"));
    scraper.send(scrape).await;
    let page = scraper.response().await;
    assert!(page.contains(r#"{method="shop.v1.Shop/Get",status="OK",error="none"} 1"#), "{page}");
}

#[tokio::test]
async fn a_refused_caller_can_finish_sending_and_learns_that_the_connection_closes() {
    let refuse =
        async |_: Call| Err::<(), Failure<StatusError>>(Status::unauthenticated("").into());
    let routes = Routes::new(shop::service(Shop::default()).authenticate(refuse));
    let with_rest = serve(routes.clone(), RequestMetrics::default()).await;
    let without_rest = serve_with(grpc::server().accept_http1(true), routes);

    for (address, path, media_type, expected) in [
        (with_rest, GET, "application/proto", "HTTP/1.1 401"),
        (with_rest, "/items", "application/json", "HTTP/1.1 401"),
        (with_rest, "/unknown", "application/json", "HTTP/1.1 404"),
        (with_rest, GET, "application/grpc-web", "grpc-status: 16"),
        // This is what a service receives from tonic's `GrpcWebLayer`.
        (without_rest, GET, "application/grpc", "grpc-status: 16"),
    ] {
        let mut caller = Caller::connect(address).await;
        caller.send(&head(path, media_type, 200_000)).await;
        let response = caller.response().await;
        assert!(response.contains(expected) && response.contains(CLOSE), "{response}");

        // If the server had closed its socket here, the second write would fail.
        caller.0.read_to_end(&mut Vec::new()).await.unwrap();
        for _ in 0..10 {
            caller.send(&"a".repeat(20_000)).await;
        }
    }
}

#[tokio::test]
async fn a_call_whose_body_was_read_keeps_its_connection() {
    let mut caller = Caller::connect(serve(open_shop(), RequestMetrics::default()).await).await;
    for (path, media_type, body, status) in [
        (GET, "application/proto", "", "200"),
        (GET, "application/proto", "\x0a\x01a", "200"),
        ("/items", "application/json", "{", "400"),
        ("/items", "application/json", "{}", "200"),
    ] {
        let response = caller.post(path, media_type, body).await;
        assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{response}");
        assert!(!response.contains(CLOSE), "{response}");
    }
}

#[tokio::test]
async fn a_stream_reads_its_request_after_its_response_has_started() {
    let messages = ["tea", "rum"].map(|name| envelope(&format!(r#"{{"name":"{name}"}}"#)));
    let mut caller = Caller::connect(serve(open_shop(), RequestMetrics::default()).await).await;
    caller.send(&head(TRADE, "application/connect+json", messages.concat().len())).await;
    assert!(caller.response().await.starts_with("HTTP/1.1 200"));

    for message in messages {
        caller.send(&message).await;
        caller.read_until(&message).await;
    }
    let end = caller.read_until("\r\n0\r\n\r\n").await;
    assert!(end.contains("\x02\0\0\0\x02{}"), "{end:?}");
}

#[tokio::test(start_paused = true)]
async fn an_idle_connection_does_not_delay_a_shutdown() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let mut caller = Caller::connect(listener.local_addr().unwrap()).await;
    let mut stopped_at = None;
    let stop = async {
        caller.post("/items", "application/json", "{}").await;
        stopped_at = Some(tokio::time::Instant::now());
    };
    let router = grpc::rest::server(BINDINGS).add_routes(open_shop());
    router.serve_with_incoming_shutdown(grpc::incoming(listener), stop).await.unwrap();

    // The paused clock only advances if the server waits for a timer.
    assert_eq!(stopped_at.unwrap().elapsed().as_secs(), 0);
}

#[tokio::test]
async fn a_corrupt_message_is_the_callers_fault_only_over_connect() {
    for (path, media_type, body, status) in [
        (GET, "application/proto", CORRUPT.to_owned(), "INVALID_ARGUMENT"),
        (TRADE, "application/connect+proto", envelope(CORRUPT), "INVALID_ARGUMENT"),
        (GET, "application/grpc-web", envelope(CORRUPT), "INTERNAL"),
        (GET, "application/grpc", envelope(CORRUPT), "INTERNAL"),
        // The handler fails.
        (GET, "application/proto", "\x0a\x02io".to_owned(), "INTERNAL"),
    ] {
        let logs = Logs::capture_calls();
        let metrics = RequestMetrics::default();
        let mut caller = Caller::connect(serve(open_shop(), metrics.clone()).await).await;
        let mut response = caller.post(path, media_type, &body).await;

        if response.contains("chunked") {
            response += &caller.read_until("0\r\n\r\n").await;
        }
        let expected = match media_type.strip_prefix("application/grpc") {
            Some(_) => "grpc-status: 13".to_owned(),
            None => format!(r#""code":"{}""#, status.to_lowercase()),
        };
        assert!(response.contains(&expected), "{response}");

        let is_counted = || metrics.render("").contains(&format!(r#"status="{status}""#));
        let is_logged = || logs.count(&format!(r#"rpc.status_code="{status}""#)) == 1;
        eventually("the call is counted and logged", async || is_counted() && is_logged()).await;
    }
}
