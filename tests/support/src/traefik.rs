//! Runs Traefik, and restarts two copies of a server under load behind it.

#![allow(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs::{self, File};
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use serde_json::json;

use crate::connection::Connection;
use crate::load::{Connections, errors_under_load};
use crate::ports::reserve_address;
use crate::programs::Program;
use crate::wait::eventually_blocking;

const RESTARTS: usize = 4;
const DOWNTIME: Duration = Duration::from_secs(2);

/// Restarts each of two servers twice with SIGTERM, and returns the errors that callers got.
///
/// `start` gets the number of a copy and its address, and returns once it listens. `request`
/// returns an HTTP/1.1 request for a unique number. Traefik checks `/readyz` every second, and
/// retries nothing.
///
/// # Panics
///
/// If Traefik doesn't start, or a server doesn't exit successfully.
pub fn errors_during_restarts(
    program: &Path,
    folder: &Path,
    start: impl Fn(usize, SocketAddr) -> Program,
    request: impl Fn(usize) -> String + Sync,
) -> Vec<String> {
    let addresses = [reserve_address(), reserve_address()];
    let mut servers = [0, 1].map(|copy| start(copy, addresses[copy]));
    let routes = json!({"http": {
        "routers": {"all": {"rule": "PathPrefix(`/`)", "entryPoints": ["web"], "service": "all"}},
        "services": {"all": {"loadBalancer": {
            "servers": addresses.map(|address| json!({"url": format!("http://{address}")})),
            "healthCheck": {"path": "/readyz", "interval": "1s"},
        }}},
    }});
    let traefik = Traefik::start(program, folder, &routes.to_string(), &[]);
    traefik.wait_until_up(2);

    errors_under_load(traefik.address, Connections::KeptAlive, request, || {
        for copy in (0..2).cycle().take(RESTARTS) {
            servers[copy].terminate();
            traefik.wait_until_up(1);
            std::thread::sleep(DOWNTIME);
            servers[copy] = start(copy, addresses[copy]);
            traefik.wait_until_up(2);
        }
    })
}

/// A Traefik process, which is killed on drop.
#[derive(Debug)]
pub struct Traefik {
    /// The address that Traefik listens on.
    pub address: SocketAddr,
    api: SocketAddr,
    _process: Program,
}

impl Traefik {
    /// Starts Traefik with a dynamic configuration in YAML, for the `web` entry point. `flags` add
    /// to its static configuration.
    ///
    /// # Panics
    ///
    /// If Traefik doesn't start.
    #[must_use]
    pub fn start(program: &Path, folder: &Path, routes: &str, flags: &[&str]) -> Self {
        fs::write(folder.join("routes.yaml"), routes).unwrap();

        let [address, api] = [reserve_address(), reserve_address()];
        let mut command = Command::new(program);
        command.args(["--global.checkNewVersion=false", "--global.sendAnonymousUsage=false"]);
        command.args(["--api.insecure", "--log.level=DEBUG"]).args(flags);
        command.arg("--providers.file.filename=routes.yaml").current_dir(folder);
        command.arg(format!("--entryPoints.web.address={address}"));
        command.arg(format!("--entryPoints.traefik.address={api}"));
        let log = folder.join("traefik.log");
        let process = Program::start(command.stdout(File::create(&log).unwrap()));

        // Traefik prints its addresses, binds them, and then starts its providers.
        let lines = [address.to_string(), api.to_string(), "Starting provider".to_owned()];
        eventually_blocking("Traefik listens", || {
            let said = fs::read_to_string(&log).unwrap();
            lines.iter().all(|line| said.contains(line))
        });
        Self { address, api, _process: process }
    }

    /// Waits until exactly this many servers pass the health check.
    ///
    /// # Panics
    ///
    /// If that never happens.
    pub fn wait_until_up(&self, servers: usize) {
        let request = b"GET /api/http/services HTTP/1.1\r\nHost: traefik\r\n\r\n";
        eventually_blocking(&format!("{servers} servers are up"), || {
            let mut connection = Connection::open(self.api).unwrap();
            connection.ask(request).is_ok_and(|status| status.matches("\"UP\"").count() == servers)
        });
    }
}
