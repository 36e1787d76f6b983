//! Many callers that stall: the budget of memory, and the limit on open files.

use super::harness::logged;
use super::serving::{NEVER, Running, feed, hold_clock, http_2, rest, send, soon};
use super::shop::Shop;
use super::surface::SURFACE;
use axum::Router;
use axum::body::{Body, Bytes};
use axum::middleware::map_response;
use axum::response::Response;
use axum::routing::{any, get};
use counterpart::server::{
    ConnectionLimits, Operation, Options, PreparedResponse, Service, ServiceError, Surface,
};
use counterpart_test_support::programs::Program;
use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::wait::eventually;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::any::Any;
use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::process::{Command, Stdio};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

const BUDGET: usize = 16 << 20;
/// More than the buffers of the operating system take.
const DOWNLOAD: usize = 8 << 20;
/// Thirty of them are a little less than the limit of a body.
static PIECE: [u8; 64 << 10] = [b'x'; 64 << 10];
const PIECES: usize = 30;
/// Requests of a caller with HTTP/2.
const STREAMS: usize = 4;
/// Makes a test the server of another process, with this limit on open files.
const CHILD: &str = "COUNTERPART_TEST_SERVER_FILES";

fn app() -> Router {
    let mut options = Options::default();
    options.body_timeout = NEVER;
    // The shop limits uploads to 1,000 bytes, which would never fill the budget.
    let operations =
        SURFACE.operations.iter().map(|operation| Operation { body_limit: None, ..*operation });
    let surface = Box::leak(Box::new(Surface {
        operations: operations.collect::<Vec<_>>().leak(),
        ..SURFACE
    }));
    let shop = Router::from(Service::new(surface, Shop::default().router()).with_options(options));
    shop.route("/large", any(async || "x".repeat(DOWNLOAD)))
        .route("/medium", any(async || "x".repeat(PIECE.len() + 1)))
        .route("/small", any(async || "x"))
}

/// The status of the response. The caller reads no more than that.
async fn status(stream: &mut TcpStream) -> u16 {
    let mut line = [0; "HTTP/1.1 200".len()];
    soon(stream.read_exact(&mut line)).await.unwrap();
    String::from_utf8_lossy(&line["HTTP/1.1 ".len()..]).parse().unwrap()
}

async fn call(address: SocketAddr, line: &str) -> u16 {
    status(&mut send(address, &format!("{line} HTTP/1.1\r\nhost: a\r\n\r\n")).await).await
}

fn upload_head(media_type: &str, length: usize) -> String {
    let content = format!("content-type: {media_type}\r\ncontent-length: {length}");
    format!("POST /v1/upload HTTP/1.1\r\nhost: a\r\nconnection: close\r\n{content}\r\n\r\n")
}

/// A server in a process of its own, so that its memory and its files can be counted.
struct Server {
    process: Program,
    address: SocketAddr,
}

impl Server {
    fn start(files: u64) -> Self {
        let mut command = Command::new(std::env::current_exe().unwrap());
        command.args([
            "--exact",
            "http::crowds::connections_fit_the_limit_on_open_files",
            "--nocapture",
        ]);
        // By default, glibc raises this threshold and then keeps freed buffers, so resident memory
        // would depend on the order in which callers are served. `memory_cap.rs` covers that case.
        command.env("MALLOC_MMAP_THRESHOLD_", (32 << 10).to_string());
        let mut process =
            Program::start(command.env(CHILD, files.to_string()).stdout(Stdio::piped()));
        let mut lines =
            BufReader::new(process.stdout.as_mut().unwrap()).lines().map(Result::unwrap);
        let address =
            lines.find_map(|line| line.split_once("listening on ")?.1.parse().ok()).unwrap();
        Self { process, address }
    }

    async fn run(files: u64) {
        setrlimit(Resource::Nofile, Rlimit { current: Some(64), maximum: Some(files) }).unwrap();
        let running = Running::new(app(), |limits| {
            (limits.buffered_bytes, limits.send_timeout) = (BUDGET, NEVER);
        })
        .await;
        println!("listening on {}", running.address);
        tokio::time::sleep(NEVER).await;
    }

    /// A size in bytes, such as `VmRSS:`.
    fn memory(&self, name: &str) -> usize {
        let status =
            std::fs::read_to_string(format!("/proc/{}/status", self.process.id())).unwrap();
        let size = status.lines().find_map(|line| line.strip_prefix(name)).unwrap();
        size.trim_end_matches("kB").trim().parse::<usize>().unwrap() << 10
    }
}

#[tokio::test]
async fn connections_fit_the_limit_on_open_files() {
    if let Ok(files) = std::env::var(CHILD) {
        return Server::run(files.parse().unwrap()).await;
    }
    // The server raises its limit to 128, and keeps 32 files for the application and 48 for
    // refusals.
    let server = Server::start(128);
    let mut streams = Vec::new();
    let mut statuses = Vec::new();
    for _ in 0..49 {
        let mut stream = send(server.address, "GET /small HTTP/1.1\r\nhost: a\r\n\r\n").await;
        statuses.push(status(&mut stream).await);
        streams.push(stream);
    }
    assert_eq!(statuses, [vec![200; 48], vec![503]].concat());
}

/// `stall` returns whatever keeps its connection open.
async fn check_crowd(bytes_per_connection: usize, stall: impl AsyncFn(SocketAddr) -> Box<dyn Any>) {
    let maximum = getrlimit(Resource::Nofile).maximum;
    setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }).unwrap();
    let callers = sample_or_all(64, 1000);
    let server = Server::start(2048);
    let address = server.address;
    assert_eq!(call(address, "GET /small").await, 200);
    let before = server.memory("VmRSS:");
    let mut crowd = Vec::new();
    // The server may be behind with reading, so the crowd grows until it has used up the budget.
    // A large response that isn't refused takes half of the budget, and so evicts the upload that's
    // being read. A medium one, just above a connection's allowance, has to be refused first.
    while crowd.len() < callers
        || call(address, "GET /medium").await != 503
        || call(address, "GET /large").await != 503
    {
        assert!(crowd.len() < callers + 64, "large responses are not refused");
        crowd.push(soon(stall(address)).await);
    }

    assert_eq!(call(address, "GET /small").await, 200);
    let mut small_upload = send(address, &(upload_head("text/plain", 2) + "hi")).await;
    assert_eq!(status(&mut small_upload).await, 200);
    // One response may exceed the budget, and another one exists before it is refused.
    let allowed = BUDGET + 2 * DOWNLOAD + crowd.len() * bytes_per_connection;
    let growth = server.memory("VmHWM:") - before;
    assert!(growth <= allowed, "the server grew by {growth} bytes, and may grow by {allowed}");

    drop(crowd);
    eventually("the budget is free again", async || call(address, "GET /large").await == 200).await;
}

#[tokio::test]
async fn stalled_uploads_stay_within_the_budget() {
    let part = "--b\r\ncontent-disposition: form-data; name=file; filename=a\r\n\r\n";
    for (media_type, start) in [("text/plain", ""), ("multipart/form-data; boundary=b", part)] {
        let stall = async |address| {
            let mut stream = send(address, &(upload_head(media_type, 2 << 20) + start)).await;
            for _ in 0..PIECES {
                // The server may refuse the upload at any time.
                let _ = stream.write_all(&PIECE).await;
            }
            Box::new(stream) as Box<dyn Any>
        };
        check_crowd(512 << 10, stall).await;
    }
}

#[tokio::test]
async fn callers_that_do_not_read_stay_within_the_budget() {
    let stall = async |address| {
        let mut stream = send(address, "GET /large HTTP/1.1\r\nhost: a\r\n\r\n").await;
        assert!([200, 503].contains(&status(&mut stream).await));
        Box::new(stream) as Box<dyn Any>
    };
    check_crowd(512 << 10, stall).await;
}

#[tokio::test]
async fn stalled_uploads_of_http_2_stay_within_the_budget() {
    let stall = async |address| {
        let mut client = http_2(address).await;
        let mut uploads = Vec::new();
        for _ in 0..STREAMS {
            let (source, body) = feed();
            let request =
                http::Request::post("http://a/v1/upload").header("content-type", "text/plain");
            let response = client.send_request(request.body(body).unwrap());
            for _ in 0..PIECES {
                let _ = source.send(Ok(Bytes::from_static(&PIECE))).await;
            }
            uploads.push((source, response));
        }
        Box::new((client, uploads)) as Box<dyn Any>
    };
    check_crowd(2 << 20, stall).await;
}

#[tokio::test]
async fn callers_of_http_2_that_do_not_read_stay_within_the_budget() {
    let stall = async |address| {
        let mut client = http_2(address).await;
        let mut responses = Vec::new();
        for _ in 0..STREAMS {
            let request = http::Request::get("http://a/large").body(Body::empty()).unwrap();
            let response = client.send_request(request).await.unwrap();
            assert!([200, 503].contains(&response.status().as_u16()));
            responses.push(response);
        }
        Box::new((client, responses)) as Box<dyn Any>
    };
    check_crowd(2 << 20, stall).await;
}

#[tokio::test(start_paused = true)]
async fn a_change_is_refused_before_it_begins_or_not_at_all() {
    let _hold = hold_clock();
    let running = Running::new(app(), |limits| {
        (limits.buffered_bytes, limits.send_timeout) = (1 << 20, NEVER);
    })
    .await;
    let mut first = running.send("GET /large HTTP/1.1\r\nhost: a\r\n\r\n").await;
    assert_eq!(status(&mut first).await, 200, "a single response may exceed the budget");
    let mut upload = running.send(&upload_head("text/plain", 2 * PIECE.len())).await;
    upload.write_all(&PIECE.repeat(2)).await.unwrap();
    let refusal = rest(upload).await;
    assert!(
        refusal.starts_with("HTTP/1.1 503 ") && refusal.contains("retry-after: 1\r\n"),
        "{refusal}"
    );

    let mut change = running.send("POST /large HTTP/1.1\r\nhost: a\r\n\r\n").await;
    assert_eq!(status(&mut change).await, 200);
    assert_eq!(call(running.address, "POST /small").await, 503);
    assert_eq!(call(running.address, "GET /small").await, 200);
    // The response that keeps others out does not get the whole `send_timeout`.
    let mut latest = 503;
    for _ in 0..15 {
        tokio::time::advance(Duration::from_secs(4)).await;
        latest = call(running.address, "POST /small").await;
    }
    assert_eq!(latest, 200);
    assert!(rest(change).await.len() < DOWNLOAD);
}

#[tokio::test]
async fn a_refused_response_is_reported_once_with_its_operation_and_id() {
    // While the budget is full, even an empty stream is refused.
    let into_stream = |response: Response| std::future::ready(response.map(|_| feed().1));
    let shop = Router::from(Shop::default().service()).layer(map_response(into_stream));
    let app = shop.route("/large", get(async || "x".repeat(DOWNLOAD)));
    let mut limits = ConnectionLimits::default();
    (limits.buffered_bytes, limits.send_timeout) = (1 << 20, NEVER);
    let log = logged(async {
        let running = Running::with(app, |server| server.with_limits(limits).with_metrics()).await;
        let mut unread = running.send("GET /large HTTP/1.1\r\nhost: a\r\n\r\n").await;
        assert_eq!(status(&mut unread).await, 200);
        let fields =
            "host: a\r\nconnection: close\r\nauthorization: Bearer ada\r\nx-request-id: mine";
        let refusal =
            rest(running.send(&format!("GET /v1/pets HTTP/1.1\r\n{fields}\r\n\r\n")).await).await;
        assert!(
            refusal.starts_with("HTTP/1.1 503 ") && refusal.contains("x-request-id: mine\r\n"),
            "{refusal}"
        );

        let metrics = running.get("/metrics").await;
        let counts: Vec<_> = metrics
            .lines()
            .filter_map(|line| line.strip_prefix("counterpart_http_requests_total"))
            .collect();
        let expected = [
            r#"{operation="ListPets",status="503",code="none"} 1"#,
            r#"{operation="none",status="200",code="none"} 1"#,
        ];
        assert_eq!(counts, expected);
    });
    let log = log.await;
    assert!(
        log.contains(r#"request completed request_id="mine" operation="ListPets" status=503"#),
        "{log}"
    );
    assert_eq!(log.matches("request completed").count(), 3, "{log}");
}

#[tokio::test]
async fn refusals_are_those_of_the_contract() {
    const fn response(
        status: u16,
        headers: &'static [(&'static str, &'static str)],
    ) -> PreparedResponse {
        PreparedResponse { status, code: None, media_type: None, members: &[], headers }
    }
    static RESPONSES: [PreparedResponse; 2] =
        [response(429, &[("Retry-After", "7")]), response(400, &[("X-Fault", "large")])];
    let service_errors = &[(ServiceError::Overloaded, 0), (ServiceError::HeadersTooLarge, 1)];
    let surface = Surface { responses: &RESPONSES, service_errors, operations: &[], ..SURFACE };
    let service = Service::new(Box::leak(Box::new(surface)), super::ping::Router);

    let full = Running::new(service.clone(), |limits| limits.connections = 0).await;
    let refusal = full.get("/").await;
    assert!(
        refusal.starts_with("HTTP/1.1 429 ") && refusal.contains("retry-after: 7\r\n"),
        "{refusal}"
    );

    let app = Router::new().nest_service("/api", service.clone()).route("/", get(async || "x"));
    let nested = Running::with(app, |server| server.with_refusals_of(service)).await;
    let long = |length| format!("x: {}\r\n", "x".repeat(length));
    let many = |count| "x: x\r\n".repeat(count);
    for (fields, is_refused) in
        [(long(60_000), false), (long(70_000), true), (many(398), false), (many(399), true)]
    {
        let request = format!("GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n{fields}\r\n");
        let response = rest(nested.send(&request).await).await;
        assert!(
            response.contains(if is_refused { "x-fault: large\r\n" } else { " 200 OK" }),
            "{response}"
        );
    }
}

#[tokio::test]
async fn the_number_of_header_fields_is_a_setting() {
    const WITHOUT_BODY: &str = "HTTP/1.1 431 ";
    for (limit, sent, expected) in [
        (20, 20, " 200 OK"),
        (20, 21, "the header section is too large"),
        (100, 100, " 200 OK"),
        (100, 101, WITHOUT_BODY),
        (101, 111, "the header section is too large"),
        (101, 112, WITHOUT_BODY),
        (usize::MAX, 1000, " 200 OK"),
    ] {
        let mut limits = ConnectionLimits::default();
        limits.header_fields = limit;
        let app = Router::new().route("/", get(async || "x"));
        let running = Running::with(app, |server| server.with_limits(limits)).await;
        let further = "x: x\r\n".repeat(sent - 2);
        let request = format!("GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n{further}\r\n");
        let response = rest(running.send(&request).await).await;
        assert!(response.contains(expected), "{sent} of {limit}: {response}");
        assert_eq!(
            response.ends_with("\r\n\r\n"),
            expected == WITHOUT_BODY,
            "{sent} of {limit}: {response}"
        );
    }
}
