//! The server for production: connections, callers that leave, shutdown and pages.

use super::harness::logged;
use super::shop::Shop;
use axum::Router;
use axum::body::{Body, Bytes};
use axum::routing::{any, get};
use counterpart::server::{ConnectionLimits, CursorKeys, Serve, serve};
use hyper::client::conn::http2::{Builder, SendRequest};
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Notify, mpsc, oneshot};
use tokio::task::JoinHandle;

pub const SHORT: Duration = Duration::from_millis(50);
pub const NEVER: Duration = Duration::from_secs(3600);

pub struct Running {
    pub address: SocketAddr,
    stop: oneshot::Sender<()>,
    server: JoinHandle<std::io::Result<()>>,
}

impl Running {
    /// No timeout is reached unless `change` shortens it.
    pub async fn new(
        app: impl counterpart::server::Servable,
        change: impl FnOnce(&mut ConnectionLimits),
    ) -> Self {
        let mut limits = ConnectionLimits::default();
        (limits.header_timeout, limits.idle_timeout, limits.shutdown_timeout) =
            (NEVER, NEVER, NEVER);
        change(&mut limits);
        Self::with(app, |server| server.with_limits(limits)).await
    }

    pub async fn with(
        app: impl counterpart::server::Servable,
        change: impl FnOnce(Serve) -> Serve,
    ) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let (stop, stopped) = oneshot::channel();
        let server = change(serve(listener, app)).with_shutdown(async { _ = stopped.await });
        Self { address, stop, server: tokio::spawn(server.into_future()) }
    }

    pub async fn send(&self, text: &str) -> TcpStream {
        send(self.address, text).await
    }

    pub async fn get(&self, path: &str) -> String {
        rest(
            self.send(&format!("GET {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n"))
                .await,
        )
        .await
    }

    pub async fn stop(self) {
        self.stop.send(()).unwrap();
        soon(self.server).await.unwrap().unwrap();
    }
}

pub async fn send(address: SocketAddr, text: &str) -> TcpStream {
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(text.as_bytes()).await.unwrap();
    stream
}

/// A client with a small window for each response.
pub async fn http_2(address: SocketAddr) -> SendRequest<Body> {
    http_2_with_window(address, 16_384).await
}

pub async fn http_2_with_window(address: SocketAddr, window: u32) -> SendRequest<Body> {
    let socket = TcpStream::connect(address).await.unwrap();
    socket.set_nodelay(true).unwrap();
    let mut builder = Builder::new(TokioExecutor::new());
    let (client, connection) =
        builder.initial_stream_window_size(window).handshake(TokioIo::new(socket)).await.unwrap();
    tokio::spawn(connection);
    client
}

struct Feed(mpsc::Receiver<std::io::Result<Bytes>>);

impl futures_core::Stream for Feed {
    type Item = std::io::Result<Bytes>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.0.poll_recv(context)
    }
}

/// A body of unknown length, which ends when the sender is dropped.
pub fn feed() -> (mpsc::Sender<std::io::Result<Bytes>>, Body) {
    let (sender, receiver) = mpsc::channel(1);
    (sender, Body::from_stream(Feed(receiver)))
}

/// Fails instead of hanging.
pub async fn soon<T>(work: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(60), work).await.unwrap()
}

/// Keeps a paused clock from advancing until the result is dropped, for a minute at most.
pub fn hold_clock() -> std::sync::mpsc::Sender<()> {
    let (hold, released) = std::sync::mpsc::channel();
    tokio::task::spawn_blocking(move || released.recv_timeout(Duration::from_secs(60)));
    hold
}

/// Everything until the server closes the connection.
pub async fn rest(mut stream: TcpStream) -> String {
    let mut bytes = Vec::new();
    soon(stream.read_to_end(&mut bytes)).await.unwrap();
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Reports its end, and whether that was the handler's last line.
struct Trace(mpsc::UnboundedSender<&'static str>, &'static str);

impl Drop for Trace {
    fn drop(&mut self) {
        let _ = self.0.send(self.1);
    }
}

/// A handler that waits to be notified, and its progress.
fn waiting() -> (Router, Arc<Notify>, mpsc::UnboundedReceiver<&'static str>) {
    let go = Arc::new(Notify::new());
    let (progress, seen) = mpsc::unbounded_channel();
    let notified = go.clone();
    let handler = move || async move {
        progress.send("started").unwrap();
        let mut trace = Trace(progress, "dropped");
        notified.notified().await;
        trace.1 = "finished";
        drop(trace);
    };
    (Router::new().route("/", any(handler)), go, seen)
}

#[tokio::test]
async fn connections_without_a_request_are_closed() {
    let running = Running::new(Router::new(), |limits| limits.header_timeout = SHORT).await;
    let mut streams = Vec::new();
    for text in ["", "P", "GET / HT", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"] {
        streams.push(running.send(text).await);
    }
    let idle = Running::new(Router::new(), |limits| limits.idle_timeout = SHORT).await;
    let used = [
        idle.send("GET / HTTP/1.1\r\nhost: a\r\n\r\n").await,
        idle.send("GET / HTTP/1.1\r\nhost: a\r\n\r\nGET / HT").await,
    ];
    for mut stream in streams {
        // If the time is up before the server has read the bytes, closing the connection resets it.
        let mut bytes = Vec::new();
        if let Err(error) = soon(stream.read_to_end(&mut bytes)).await {
            assert_eq!(error.kind(), ErrorKind::ConnectionReset);
        }
        assert!(!String::from_utf8_lossy(&bytes).contains("404"));
    }
    for stream in used {
        assert_eq!(rest(stream).await.matches("404 Not Found").count(), 1);
    }
}

#[tokio::test]
async fn slow_handlers_and_readers_are_not_idle() {
    let slow = async || {
        tokio::time::sleep(SHORT * 3).await;
        "x".repeat(32 << 20)
    };
    let running =
        Running::new(Router::new().route("/", get(slow)), |limits| limits.idle_timeout = SHORT)
            .await;
    let stream = running.send("GET / HTTP/1.1\r\nhost: a\r\n\r\n").await;
    tokio::time::sleep(Duration::from_millis(1500)).await;
    assert_eq!(rest(stream).await.split_once("\r\n\r\n").unwrap().1.len(), 32 << 20);
}

#[tokio::test]
async fn a_caller_that_stops_reading_is_disconnected() {
    let large = get(async || "x".repeat(32 << 20));
    let running =
        Running::new(Router::new().route("/", large), |limits| limits.send_timeout = SHORT).await;
    let mut stream = running.send("GET / HTTP/1.1\r\nhost: a\r\n\r\n").await;
    stream.read_u8().await.unwrap();
    running.stop().await;
    assert!(rest(stream).await.len() < 32 << 20);
}

#[tokio::test]
async fn only_safe_methods_are_cancelled_when_the_caller_leaves() {
    let log = logged(async {
        let (app, go, mut progress) = waiting();
        let running = Running::new(app, |_| ()).await;
        let mut leave = async |request| {
            let mut stream = running.send(request).await;
            assert_eq!(progress.recv().await, Some("started"));
            stream.shutdown().await.unwrap();
            assert_eq!(rest(stream).await, "");
            progress.try_recv().ok()
        };
        assert_eq!(leave("GET / HTTP/1.1\r\nhost: a\r\n\r\n").await, Some("dropped"));
        assert_eq!(leave("POST / HTTP/1.1\r\nhost: a\r\n\r\n").await, None);
        // the shutdown waits for it, too
        let stopping = tokio::spawn(running.stop());
        tokio::time::sleep(SHORT).await;
        assert!(!stopping.is_finished());
        go.notify_one();
        stopping.await.unwrap();
        assert_eq!(progress.recv().await, Some("finished"));
    });
    let log = log.await;
    for line in [
        "is cancelled method=\"GET\"",
        "runs to its end method=\"POST\"",
        "status=200 code=\"none\" method=\"POST\"",
    ] {
        assert!(log.contains(line), "{log}");
    }
}

#[tokio::test]
async fn a_shutdown_ends_unfinished_header_sections() {
    let running = Running::new(Router::new(), |_| ()).await;
    let unfinished = running.send("GET / HT").await;
    running.get("/").await;
    running.stop().await;
    assert_eq!(rest(unfinished).await, "");
}

#[tokio::test(start_paused = true)]
async fn responses_close_their_connections_during_the_delay_of_a_shutdown() {
    let _hold = hold_clock();
    let Running { address, stop, server } =
        Running::new(Router::new(), |limits| limits.shutdown_delay = NEVER).await;
    stop.send(()).unwrap();
    let response = rest(send(address, "GET / HTTP/1.1\r\nhost: a\r\n\r\n").await).await;
    assert!(
        response.starts_with("HTTP/1.1 404 ") && response.contains("connection: close\r\n"),
        "{response}"
    );
    tokio::time::advance(2 * NEVER).await;
    soon(server).await.unwrap().unwrap();
}

#[tokio::test]
async fn a_shutdown_is_bounded() {
    let (app, _go, mut progress) = waiting();
    let running = Running::new(app.merge(Shop::default().service()), |limits| {
        limits.shutdown_timeout = SHORT;
    })
    .await;
    let stream = running.send("POST / HTTP/1.1\r\nhost: a\r\n\r\n").await;
    let mut lines = running.send("POST /v1/stream/lines HTTP/1.1\r\nhost: a\r\n\r\n").await;
    lines.read_u8().await.unwrap();
    assert_eq!(progress.recv().await, Some("started"));
    running.stop().await;
    assert_eq!(progress.recv().await, Some("dropped"));
    assert_eq!(rest(stream).await, "");
    assert!(!rest(lines).await.ends_with("\r\n0\r\n\r\n"), "a part must not pass for the whole");
}

#[tokio::test]
async fn http_2_has_the_header_fields_of_http_1() {
    let echo =
        async |headers: http::HeaderMap| format!("{:?} {:?}", headers["host"], headers["cookie"]);
    let running =
        Running::with(Router::new().route("/", get(echo)), |server| server.with_docs("{}")).await;
    let mut client = http_2(running.address).await;
    let request =
        http::Request::get("http://shop.example/").header("cookie", "a=1").header("cookie", "b=2");
    let response = client.send_request(request.body(Body::empty()).unwrap()).await.unwrap();
    let body = axum::body::to_bytes(Body::new(response.into_body()), 100).await.unwrap();
    assert_eq!(body, r#""shop.example" "a=1; b=2""#);
    let head = client
        .send_request(http::Request::head("http://shop.example/docs").body(Body::empty()).unwrap())
        .await
        .unwrap();
    assert_eq!(head.status(), 200);
    assert_eq!(axum::body::to_bytes(Body::new(head.into_body()), 100).await.unwrap(), "");
    running.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_caller_that_is_still_sending_gets_its_refusal() {
    let _hold = hold_clock();
    let running = Running::new(Shop::default().service(), |_| ()).await;
    let head = "POST /v1/upload HTTP/1.1\r\nhost: a\r\ncontent-type: image/png\r\ncontent-length: 16000000\r\n\r\n";
    let mut stream = running.send(head).await;
    stream.write_all(&vec![0; 16_000_000]).await.unwrap();
    assert!(rest(stream).await.starts_with("HTTP/1.1 413 "));
}

#[tokio::test(start_paused = true)]
async fn a_caller_that_is_still_sending_gets_its_success() {
    let _hold = hold_clock();
    let running = Running::new(Router::new().route("/", any(async || "done")), |_| ()).await;
    let mut stream =
        running.send("POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 16000000\r\n\r\n").await;
    stream.write_all(&vec![0; 16_000_000]).await.unwrap();
    assert!(rest(stream).await.ends_with("\r\n\r\ndone"));
}

/// The window limits the speed of an upload over a link with latency.
#[tokio::test]
async fn a_caller_of_http_2_may_send_a_mebibyte_ahead() {
    let hold = |request: axum::extract::Request| async move {
        std::future::pending::<()>().await;
        drop(request);
    };
    let running = Running::new(Router::new().route("/", any(hold)), |_| ()).await;
    let mut client = http_2(running.address).await;
    let (source, body) = feed();
    let _response = client.send_request(http::Request::post("http://a/").body(body).unwrap());
    for _ in 0..16 {
        soon(source.send(Ok(vec![0; 64 << 10].into()))).await.unwrap();
    }
}

#[tokio::test]
async fn a_request_has_one_host_and_no_other_coding_than_chunks() {
    let running =
        Running::new(Router::new().route("/", any(async |body: String| body)), |_| ()).await;
    for (version, fields, status) in [
        ("1.1", "", 400),
        ("1.1", "host: a\r\nhost: a\r\n", 400),
        ("1.0", "host: a\r\nhost: b\r\n", 400),
        ("1.0", "", 200),
        ("1.1", "host: a\r\ntransfer-encoding: Chunked\r\n", 200),
        ("1.1", "host: a\r\ntransfer-encoding: gzip, chunked\r\n", 501),
        ("1.1", "host: a\r\ntransfer-encoding: gzip\r\ntransfer-encoding: chunked\r\n", 501),
    ] {
        let body = if fields.contains("transfer-encoding") { "0\r\n\r\n" } else { "" };
        let request = format!("POST / HTTP/{version}\r\n{fields}connection: close\r\n\r\n{body}");
        let response = rest(running.send(&request).await).await;
        assert!(response.starts_with(&format!("HTTP/{version} {status} ")), "{request}{response}");
    }
}

#[tokio::test]
async fn limits_of_zero_get_a_warning() {
    let usual = logged(async { Running::new(Router::new(), |_| ()).await.stop().await }).await;
    assert!(!usual.contains("WARN"), "{usual}");
    let zeros = |limits: &mut ConnectionLimits| {
        (limits.connections, limits.buffered_bytes) = (0, 0);
        (limits.header_timeout, limits.send_timeout) = (Duration::ZERO, Duration::ZERO);
    };
    let log = logged(async { Running::new(Router::new(), zeros).await.stop().await }).await;
    for setting in ["connections", "buffered_bytes", "header_timeout", "send_timeout"] {
        assert!(log.contains(&format!("`{setting}` is 0")), "{log}");
    }
}

#[tokio::test]
async fn cursor_keys_are_only_generated_if_their_variable_is_unset() {
    let log = logged(async { drop(CursorKeys::from_env("UNSET_CURSOR_KEYS").unwrap()) }).await;
    assert!(log.contains("WARN") && log.contains("`UNSET_CURSOR_KEYS` is unset"), "{log}");
    assert!(CursorKeys::from_env("PATH").unwrap_err().to_string().starts_with("line 1 "));
}

#[tokio::test]
async fn pages_are_optional_and_yield_to_the_application() {
    let plain = Running::with(Shop::default().service(), |server| server).await;
    let full =
        Running::with(Shop::default().service(), |server| server.with_docs("{}").with_metrics())
            .await;
    let own = Running::with(Router::new().fallback("mine"), |server| {
        server.with_docs("{}").with_metrics()
    })
    .await;
    full.get("/v1/pets").await;
    for (path, text) in [
        ("/openapi.json", "\r\n\r\n{}"),
        ("/docs", "docs/swagger-ui-bundle.js"),
        ("/docs/start.js", "SwaggerUIBundle"),
        (
            "/metrics",
            r#"counterpart_http_requests_total{operation="ListPets",status="401",code="unauthenticated"} 1"#,
        ),
        ("/metrics", r#"counterpart_http_request_duration_seconds_count{operation="ListPets"} 1"#),
    ] {
        assert!(plain.get(path).await.starts_with("HTTP/1.1 404 "), "{path}");
        assert!(full.get(path).await.contains(text), "{path}");
        assert!(own.get(path).await.ends_with("mine"), "{path}");
    }
}

#[tokio::test]
async fn metrics_can_have_a_port_of_their_own() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let server =
        Running::with(Shop::default().service(), |server| server.with_metrics_on(listener)).await;
    let get = async |path: &str| {
        let request = format!("GET {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n");
        rest(send(address, &request).await).await
    };

    server.get("/v1/pets").await;
    assert!(get("/metrics").await.contains(r#"seconds_count{operation="ListPets"} 1"#));
    assert!(get("/v1/pets").await.starts_with("HTTP/1.1 404 "));
    assert!(server.get("/metrics").await.starts_with("HTTP/1.1 404 "));
}

#[tokio::test]
async fn an_operation_with_the_path_of_the_health_page_takes_precedence() {
    let service = Shop::default().service();
    let declared = Running::with(service.clone(), |server| server.with_health("/v1/pets")).await;
    assert!(declared.get("/v1/pets").await.starts_with("HTTP/1.1 401 "));

    let router = Router::new().nest_service("/shop", service.clone());
    let nested =
        Running::with(router, |server| server.with_health("/v1/pets").with_refusals_of(service))
            .await;
    assert!(nested.get("/v1/pets").await.ends_with("\r\n\r\nok"));
}

#[tokio::test]
async fn only_readiness_fails_during_the_shutdown_delay() {
    let mut limits = ConnectionLimits::default();
    limits.shutdown_delay = NEVER;
    // The contract has `GET /v1/pets`, which responds until the shutdown begins.
    for (path, status) in [("/readyz", 200), ("/v1/pets", 401)] {
        let Running { address, stop, server } =
            Running::with(Shop::default().service(), |server| {
                server.with_limits(limits).with_health("/healthz").with_readiness(path)
            })
            .await;
        let responds = async |method: &str, path: &str, status: u16| {
            let request =
                format!("{method} {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n");
            let response = rest(send(address, &request).await).await;
            assert!(response.starts_with(&format!("HTTP/1.1 {status} ")), "{path}: {response}");
        };
        responds("GET", path, status).await;

        stop.send(()).unwrap();
        responds("GET", path, 503).await;
        responds("HEAD", path, 503).await;
        responds("GET", "/healthz", 200).await;
        responds("POST", "/v1/pets", 401).await;
        server.abort();
    }
}

#[tokio::test]
async fn the_path_of_the_health_page_needs_no_leading_slash() {
    let running = Running::with(Router::new(), |server| server.with_health("live")).await;
    assert!(running.get("/live").await.ends_with("\r\n\r\nok"));
}

#[tokio::test]
async fn a_probe_does_not_reach_the_application() {
    let app = || Router::new().fallback(|| async { http::StatusCode::UNAUTHORIZED });
    let plain = Running::with(app(), |server| server).await;
    assert!(plain.get("/healthz").await.starts_with("HTTP/1.1 401 "));

    let probed = Running::with(app(), |server| server.with_health("/healthz")).await;
    for (line, status, end) in [
        ("GET /healthz", 200, "\r\n\r\nok"),
        ("GET /healthz?from=balancer", 200, "\r\n\r\nok"),
        ("HEAD /healthz", 200, "\r\n\r\n"),
        ("DELETE /healthz", 401, "\r\n\r\n"),
        ("GET /healthz/more", 401, "\r\n\r\n"),
    ] {
        let request = format!("{line} HTTP/1.1\r\nHost: shop\r\nConnection: close\r\n\r\n");
        let response = rest(probed.send(&request).await).await;
        assert!(response.starts_with(&format!("HTTP/1.1 {status} ")), "{line}: {response}");
        assert!(response.ends_with(end), "{line}: {response}");
    }
}
