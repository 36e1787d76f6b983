//! The processes of the servers that are measured, and the requests that they get.

use std::path::PathBuf;

use counterpart_cost::Outcome;
use counterpart_cost::connection::Connection;
use counterpart_cost::listening::Server;
use counterpart_cost::requests::{BASE_PATH, Request};
use counterpart_cost::stack::Stack;

use crate::Arguments;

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

/// Explains the allocators above a table of servers.
pub(crate) const ALLOCATOR_NOTE: &str = "Servers in Rust have mimalloc; those with `-system` have the \
                                         system's allocator, and ratios only to each other";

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
    pub(crate) const FROM_INIT: &'static str = "ours-from-init";
    pub(crate) const IN_ROUTER: &'static str = "ours-in-router";
    pub(crate) const BASELINE: &'static str = "axum-serde_json";
    pub(crate) const WITH_METRICS: &'static str = "axum-with-metrics";
    pub(crate) const SONIC: &'static str = "axum-sonic-rs";
    pub(crate) const SYSTEM_FROM_INIT: &'static str = "ours-init-system";
    pub(crate) const SYSTEM_BASELINE: &'static str = "axum-system";

    pub(crate) fn in_rust(arguments: &Arguments) -> Outcome<Vec<Self>> {
        let this = std::env::current_exe()?;
        let with_mimalloc = this.with_file_name("counterpart-cost-mimalloc");
        if !with_mimalloc.exists() {
            return Err("a server is missing; run `cargo xtask bench --part run-time`".into());
        }

        let own = |name, stack| Self {
            arguments: vec![stack],
            ..Self::external(name, with_mimalloc.clone())
        };
        let with_system_allocator = |name, stack| Self {
            arguments: vec!["serve", stack],
            ..Self::external(name, this.clone())
        };
        let mut programs = vec![
            own(Self::OURS, "ours"),
            own(Self::FROM_INIT, "ours-from-init"),
            Self { base_path: BASE_PATH, ..own("ours-base-path", "ours-with-base-path") },
            own(Self::IN_ROUTER, "ours-in-router"),
            own("hyper-alone", "hyper"),
            own(Self::BASELINE, "baseline"),
            own(Self::WITH_METRICS, "baseline-with-metrics"),
        ];
        programs.extend(arguments.sonic.clone().map(|path| Self::external(Self::SONIC, path)));
        programs.push(with_system_allocator(Self::SYSTEM_FROM_INIT, "ours-from-init"));
        programs.push(with_system_allocator(Self::SYSTEM_BASELINE, "baseline"));
        Ok(programs)
    }

    /// Returns true for the servers with the system's allocator, which are only compared with each
    /// other. The others in Rust have mimalloc.
    pub(crate) fn has_system_allocator(&self) -> bool {
        matches!(self.name, Self::SYSTEM_FROM_INIT | Self::SYSTEM_BASELINE)
    }

    pub(crate) fn external(name: &'static str, path: PathBuf) -> Self {
        Self { name, path, arguments: Vec::new(), base_path: "" }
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
