//! The memory that `docs/reference/limits.md` promises, in a process that cannot allocate more.
//!
//! `cargo xtask soak` uses the default limits, and other runs a fraction of them. With
//! `--nocapture`, the test prints the measured factor of each kind of body. To measure another
//! allocator, name its library in `LD_PRELOAD`.

use super::memory::{CALLERS, Wide, large_when_decoded, list, post, service};
use super::serving::{NEVER, Running, send};
use axum::routing::get;
use counterpart::server::Options;
use counterpart_test_support::programs::Program;
use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::wait::eventually;
use rustix::process::{Resource, Rlimit, setrlimit};
use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::{mpsc, watch};
use tokio::task::JoinHandle;

/// The figures of the manual.
const FACTOR: usize = 3;
const BODIES_PER_WORKER: usize = 20;
const PER_CONNECTION: usize = 512 << 10;

const WORKERS: usize = 2;
/// Makes the test the server of another process.
const CHILD: &str = "COUNTERPART_TEST_CAPPED_SERVER";

struct Sizes {
    budget: usize,
    decoded: usize,
    body: usize,
}

impl Sizes {
    fn of_this_run() -> Self {
        let divisor = sample_or_all(32, 1);
        Self {
            budget: (512 << 20) / divisor,
            decoded: (128 << 20) / divisor,
            body: (2 << 20) / divisor,
        }
    }

    fn promised(&self) -> usize {
        FACTOR * (self.budget + self.decoded)
            + WORKERS * BODIES_PER_WORKER * self.body
            + CALLERS * PER_CONNECTION
    }

    fn worst_bodies(&self) -> Vec<String> {
        let fitting = self.decoded / size_of::<Wide>();
        let strings = vec![r#""a""#; self.body / 4 - 1].join(",");
        let mut requests = vec![
            // The allocator rounds these up the most.
            post("a/strings", &format!("[{strings}]")),
            post("a/list", &list(fitting - 1)),
            post("a/list", &list(self.body / 3 - 10)),
        ];

        // Forms and XML take long without optimisation, and `memory.rs` has every kind.
        let kinds = large_when_decoded(fitting / 3);
        requests.extend(kinds.into_iter().take(sample_or_all(3, usize::MAX)));
        requests
    }
}

/// A size in bytes, such as `VmRSS:`.
fn memory(process: u32, name: &str) -> usize {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).unwrap();
    let size = status.lines().find_map(|line| line.strip_prefix(name)).unwrap();
    size.trim_end_matches("kB").trim().parse::<usize>().unwrap() << 10
}

async fn run_server(sizes: Sizes) {
    let (arrived, arrivals) = mpsc::unbounded_channel();
    let (release, released) = watch::channel(false);
    let mut options = Options::default();
    options.body_limit = sizes.body as u64;
    options.decoded_limit = Some(sizes.decoded);
    options.body_timeout = NEVER;

    let arrivals = Arc::new(arrivals);
    let app = axum::Router::from(service(arrived, released).with_options(options))
        .route("/held", get(move || async move { arrivals.len().to_string() }))
        .route("/release", get(move || async move { release.send_replace(true).to_string() }));
    let running = Running::new(app, |limits| limits.buffered_bytes = sizes.budget).await;

    // An allocation beyond the cap aborts the process.
    let cap = Some((memory(std::process::id(), "VmData:") + sizes.promised()) as u64);
    setrlimit(Resource::Data, Rlimit { current: cap, maximum: cap }).unwrap();
    println!("listening on {}", running.address);
    tokio::time::sleep(NEVER).await;
}

fn start_server() -> (Program, SocketAddr) {
    let name = "http::memory_cap::fifty_of_the_worst_bodies_are_answered_under_a_cap";
    let mut command = Command::new(std::env::current_exe().unwrap());
    command.args(["--exact", name, "--nocapture"]).env(CHILD, "1").stdout(Stdio::piped());
    let mut process = Program::start(&mut command);

    let mut lines = BufReader::new(process.stdout.as_mut().unwrap()).lines().map(Result::unwrap);
    let address = lines.find_map(|line| line.split_once("listening on ")?.1.parse().ok()).unwrap();
    (process, address)
}

async fn get_text(address: SocketAddr, path: &str) -> String {
    let request = format!("GET {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n");
    // The workers may need minutes for the large bodies before it.
    let mut response = String::new();
    let mut stream = send(address, &request).await;
    let reading = stream.read_to_string(&mut response);
    tokio::time::timeout(Duration::from_secs(600), reading).await.unwrap().unwrap();
    response.split_once("\r\n\r\n").expect("the server is alive").1.to_owned()
}

/// Sends a request from a task of its own, which returns the status.
fn call(address: SocketAddr, request: Arc<str>) -> JoinHandle<u16> {
    tokio::spawn(async move {
        let mut stream = TcpStream::connect(address).await.unwrap();
        // The server may refuse the request before its end.
        let _ = stream.write_all(request.as_bytes()).await;
        let mut line = [0; "HTTP/1.1 200".len()];
        stream.read_exact(&mut line).await.unwrap();
        String::from_utf8_lossy(&line["HTTP/1.1 ".len()..]).parse().unwrap()
    })
}

async fn wait_until_held_or_refused(address: SocketAddr, calls: &[JoinHandle<u16>]) {
    eventually("each request is held or refused", async || {
        let held: usize = get_text(address, "/held").await.parse().unwrap();
        held + calls.iter().filter(|call| call.is_finished()).count() == calls.len()
    })
    .await;
}

async fn check_crowd(sizes: &Sizes, request: Arc<str>) {
    let (process, address) = start_server();
    let before = memory(process.id(), "VmRSS:");
    let mut calls: Vec<_> = (0..CALLERS).map(|_| call(address, request.clone())).collect();
    wait_until_held_or_refused(address, &calls).await;

    calls.push(call(address, post("a/list", &list(10)).into()));
    wait_until_held_or_refused(address, &calls).await;
    get_text(address, "/release").await;

    let mut statuses = Vec::new();
    for call in calls {
        statuses.push(call.await.unwrap());
    }
    assert_eq!(statuses.pop(), Some(204), "the small request is served");
    assert!(statuses.iter().all(|status| [204, 400, 413, 503].contains(status)), "{statuses:?}");
    assert!(statuses.iter().any(|status| *status != 503), "all are refused of {request:.100}");

    let growth = memory(process.id(), "VmHWM:") - before;
    // The cap misses memory that the allocator has reserved in advance, as mimalloc does.
    assert!(growth <= sizes.promised(), "{growth} bytes for {request:.100}");
    let percent = 100 * growth / (sizes.budget + sizes.decoded);
    let served = statuses.iter().filter(|status| **status == 204).count();
    let kind = request.lines().nth(2).unwrap();
    println!("{kind:.45}: {served} served, {} MiB, {percent} %", growth >> 20);
}

#[test]
fn fifty_of_the_worst_bodies_are_answered_under_a_cap() {
    let sizes = Sizes::of_this_run();
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    let runtime = builder.worker_threads(WORKERS).enable_all().build().unwrap();
    if std::env::var_os(CHILD).is_some() {
        return runtime.block_on(run_server(sizes));
    }

    for request in sizes.worst_bodies() {
        runtime.block_on(check_crowd(&sizes, request.into()));
    }
}
