//! Runs Spector's mock server and mock client.

use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;

use crate::spector::score::Run;

/// The address of the relay. The mock server uses the same port of another address, so that the
/// links in its responses are those that the mock client expects.
const RELAY: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 2);

/// Makes `localhost` the address of the relay for the mock client.
const LOOKUP: &str = "const dns = require('node:dns');
const lookup = dns.lookup;
dns.lookup = (name, ...more) => lookup(name === 'localhost' ? '127.0.0.2' : name, ...more);
";

/// The running mock server.
pub struct Spector {
    tools: PathBuf,
    folder: PathBuf,
    port: u16,
    _server: Program,
}

impl Spector {
    /// Starts the mock server. Its logs are written to the folder.
    ///
    /// # Panics
    ///
    /// If it cannot be started.
    #[must_use]
    pub fn start(tools: &Path, folder: &Path) -> Self {
        std::fs::create_dir_all(folder).expect("the folder can be made");
        let port = reserve_address().port();
        let mut command = program(tools, "serve");
        command
            .args(["--port", &port.to_string()])
            .arg("--coverageFile")
            .arg(folder.join("coverage.json"));
        let server = start(&mut command, &folder.join("serve.log"));
        reached((Ipv4Addr::LOCALHOST, port).into());
        Self { tools: tools.to_owned(), folder: folder.to_owned(), port, _server: server }
    }

    /// Runs the mock client against the relay of an OpenAPI version.
    ///
    /// # Panics
    ///
    /// If a program cannot be started.
    #[must_use]
    pub fn knock(&self, relay: &Path, set: &str) -> Run {
        let address = SocketAddr::from((RELAY, self.port));
        let mock = format!("http://127.0.0.1:{}", self.port);
        let mut command = Command::new(relay);
        command.args([set, &address.to_string(), &mock]);
        let log = self.folder.join(format!("relay-{set}.log"));
        let running = start(&mut command, &log);
        reached(address);
        let lookup = self.folder.join("lookup.cjs");
        std::fs::write(&lookup, LOOKUP).expect("it can be written");
        let mut command = program(&self.tools, "knock");
        command.args(["--baseUrl", &format!("http://localhost:{}", self.port)]);
        command.env("NODE_OPTIONS", format!("--require \"{}\"", lookup.display()));
        let output = command.output().expect("the mock client can be started");
        drop(running);
        let said = String::from_utf8_lossy(&output.stdout).into_owned();
        std::fs::write(self.folder.join(format!("knock-{set}.log")), &said)
            .expect("it can be written");
        assert!(said.contains(" passed"), "{said}{}", String::from_utf8_lossy(&output.stderr));
        Run { said, log: std::fs::read_to_string(log).expect("the log can be read") }
    }
}

/// A command of Spector for all its scenarios.
fn program(tools: &Path, command: &str) -> Command {
    let programs = tools.join("node_modules/.bin");
    let own = std::env::var_os("PATH").unwrap_or_default();
    let path =
        std::env::join_paths(std::iter::once(programs.clone()).chain(std::env::split_paths(&own)));
    let mut program = Command::new(programs.join("tsp-spector"));
    program.args([command, "node_modules/@typespec/http-specs/specs"]).current_dir(tools);
    program.env("PATH", path.expect("the path can be longer")).env("NO_COLOR", "1");
    program
}

/// Starts a program whose output goes to a file.
///
/// # Panics
///
/// If it cannot be started.
#[must_use]
pub fn start(command: &mut Command, log: &Path) -> Program {
    let log = std::fs::File::create(log).expect("the log can be written");
    let other = log.try_clone().expect("the log can be written twice");
    command.stdin(Stdio::null()).stdout(log).stderr(other);
    Program::start(command)
}

/// Waits until a server listens at the address.
///
/// # Panics
///
/// If none does within a minute.
pub fn reached(address: SocketAddr) {
    let begun = Instant::now();
    while TcpStream::connect(address).is_err() {
        assert!(begun.elapsed() < Duration::from_mins(1), "nobody listens at {address}");
        std::thread::sleep(Duration::from_millis(50));
    }
}
