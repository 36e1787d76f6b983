//! The servers that are measured, and the requests that they get.

use std::future::pending;
use std::io::{BufRead, BufReader, Lines, Write};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::{ChildStdin, ChildStdout};

use counterpart::server::{ConnectionLimits, Service, serve};
use counterpart_cost::listening::Server;
use counterpart_cost::requests::{BASE_PATH, Request};
use counterpart_cost::{Outcome, by_hand, generated, v3};

use crate::connection::Connection;
use crate::{Arguments, hyper_alone};

#[derive(Debug, Clone, Copy)]
pub(crate) enum Load {
    Small,
    Large,
}

impl Load {
    pub(crate) fn request(self, base_path: &str) -> Vec<u8> {
        let request = match self {
            Self::Small => Request::small(),
            Self::Large => Request::large(),
        };
        request.below(base_path).to_bytes()
    }

    /// The number of requests under callgrind.
    pub(crate) fn repetitions(self) -> u32 {
        match self {
            Self::Small => 1000,
            Self::Large => 100,
        }
    }
}

/// The servers in this program.
#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub(crate) enum Stack {
    /// The generated service with `counterpart::server::serve`.
    Ours,
    /// The same with the interface `v3`.
    V3,
    /// Ours with the baseline's limit of 100 header fields.
    OursWithFewerFields,
    /// Ours with health and metrics: the service of `counterpart init`, without its log.
    OursFromInit,
    /// The same for a document with a base path.
    OursWithBasePath,
    /// Ours in a router with a further route, and with metrics.
    OursInRouter,
    /// axum, serde_json and validation by hand.
    Baseline,
    /// The same with health and metrics.
    BaselineWithMetrics,
    /// hyper with a fixed response.
    Hyper,
}

impl Stack {
    pub(crate) fn start(self) -> Outcome<Server> {
        match self {
            Self::Ours => start_ours(generated::service(), ConnectionLimits::default()),
            Self::V3 => start_ours(v3::service(), ConnectionLimits::default()),
            Self::OursWithFewerFields => {
                let mut limits = ConnectionLimits::default();
                limits.header_fields = 100;
                start_ours(generated::service(), limits)
            }
            Self::OursFromInit => start_ours_from_init(generated::service()),
            Self::OursWithBasePath => {
                start_ours_from_init(generated::service().with_base_paths([BASE_PATH]))
            }
            Self::OursInRouter => start_ours_in_router(),
            Self::Baseline => Server::start(by_hand::router()),
            Self::BaselineWithMetrics => {
                Server::start(by_hand::with_health_and_metrics(by_hand::router()))
            }
            Self::Hyper => Server::start_with(hyper_alone::serve),
        }
    }
}

fn start_ours(service: Service, limits: ConnectionLimits) -> Outcome<Server> {
    // Without a future for the shutdown, the server would keep Ctrl-C from ending this program.
    Server::start_with(|listener| {
        serve(listener, service).with_limits(limits).with_shutdown(pending()).into_future()
    })
}

fn start_ours_from_init(service: Service) -> Outcome<Server> {
    Server::start_with(|listener| {
        let server = serve(listener, service).with_health("/healthz").with_metrics();
        server.with_shutdown(pending()).into_future()
    })
}

fn start_ours_in_router() -> Outcome<Server> {
    let router = axum::Router::from(generated::service())
        .route("/healthz", axum::routing::get(|| async { "ok" }));
    Server::start_with(|listener| {
        serve(listener, router).with_metrics().with_shutdown(pending()).into_future()
    })
}

/// The command that starts a server in a process of its own.
#[derive(Debug)]
pub(crate) struct Program {
    pub(crate) name: &'static str,
    pub(crate) path: PathBuf,
    pub(crate) arguments: Vec<&'static str>,
    pub(crate) base_path: &'static str,
}

impl Program {
    pub(crate) const OURS: &'static str = "ours";
    pub(crate) const V3: &'static str = "ours-v3";
    pub(crate) const FROM_INIT: &'static str = "ours-from-init";
    pub(crate) const IN_ROUTER: &'static str = "ours-in-router";
    pub(crate) const BASELINE: &'static str = "axum-serde_json";
    pub(crate) const WITH_METRICS: &'static str = "axum-with-metrics";
    pub(crate) const SONIC: &'static str = "axum-sonic-rs";

    pub(crate) fn in_rust(arguments: &Arguments) -> Outcome<Vec<Self>> {
        let this = std::env::current_exe()?;
        let own = |name, stack| Self {
            arguments: vec!["serve", stack],
            ..Self::external(name, this.clone())
        };
        let mut programs = vec![
            own(Self::OURS, "ours"),
            own(Self::V3, "v3"),
            own("ours-100-fields", "ours-with-fewer-fields"),
            own(Self::FROM_INIT, "ours-from-init"),
            Self { base_path: BASE_PATH, ..own("ours-base-path", "ours-with-base-path") },
            own(Self::IN_ROUTER, "ours-in-router"),
            own("hyper-alone", "hyper"),
            own(Self::BASELINE, "baseline"),
            own(Self::WITH_METRICS, "baseline-with-metrics"),
        ];
        programs.extend(arguments.sonic.clone().map(|path| Self::external(Self::SONIC, path)));
        Ok(programs)
    }

    pub(crate) fn external(name: &'static str, path: PathBuf) -> Self {
        Self { name, path, arguments: Vec::new(), base_path: "" }
    }
}

/// The pipes of a process that behaves like [`Server::report_checkpoints`]. Dropping them stops it.
#[derive(Debug)]
pub(crate) struct Remote {
    pub(crate) address: SocketAddr,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
}

/// The totals of a process since its start.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Usage {
    pub(crate) microseconds: f64,
    /// Only the server in Go counts them.
    pub(crate) allocations: Option<f64>,
}

impl Remote {
    pub(crate) fn new(input: ChildStdin, output: ChildStdout) -> Outcome<Self> {
        let mut output = BufReader::new(output).lines();
        let address = output.next().ok_or("the server has not started")??.parse()?;
        Ok(Self { address, input, output })
    }

    pub(crate) fn checkpoint(&mut self) -> Outcome<Usage> {
        writeln!(self.input)?;
        let line = self.output.next().ok_or("the server has stopped")??;
        let mut numbers = line.split(' ').map(str::parse);
        let microseconds = numbers.next().ok_or("the server printed no CPU time")??;
        Ok(Usage { microseconds, allocations: numbers.next().transpose()? })
    }
}

/// Fails unless both servers give equal responses to the valid requests, and reject all invalid
/// ones.
pub(crate) fn check_agreement() -> Outcome {
    let ours = Stack::Ours.start()?;
    let theirs = Stack::Baseline.start()?;
    // A server may close the connection after it rejects a request.
    let send = |server: &Server, request: &Request| {
        Connection::open(server.address)?.send(&request.to_bytes())
    };
    for request in [Request::small(), Request::large()] {
        let ours = send(&ours, &request)?;
        let theirs = send(&theirs, &request)?;
        if ours.status != 200 || ours != theirs {
            return Err(format!(
                "{}: the servers respond with {ours:?} and {theirs:?}",
                request.target
            )
            .into());
        }
    }
    for request in Request::invalid() {
        let statuses = [send(&ours, &request)?.status, send(&theirs, &request)?.status];
        if !statuses.iter().all(|status| matches!(status, 400 | 422)) {
            return Err(format!(
                "the servers respond with {statuses:?} to the invalid {request:?}"
            )
            .into());
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Connection, Load, Stack};

    #[test]
    fn hyper_alone_keeps_the_connection_after_a_large_body() {
        let server = Stack::Hyper.start().unwrap();
        Connection::open(server.address).unwrap().repeat(&Load::Large.request(""), 2).unwrap();
    }

    #[test]
    fn the_handwritten_metrics_count_a_request() {
        let server = Stack::BaselineWithMetrics.start().unwrap();
        let mut connection = Connection::open(server.address).unwrap();
        connection.repeat(&Load::Small.request(""), 2).unwrap();

        let page = connection.send(b"GET /metrics HTTP/1.1\r\nHost: orders\r\n\r\n").unwrap();
        assert!(page.body.contains(r#"status="200"} 2"#), "{page:?}");
    }

    #[test]
    fn both_servers_accept_and_reject_the_same_requests() {
        super::check_agreement().unwrap();
    }
}
