//! A SpiceDB server for a test or a benchmark.

#![expect(clippy::missing_panics_doc, reason = "test support fails the test")]

mod command;

use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::process::{Command, Stdio};

use self::command::serve_command;
use crate::ports::reserve_address;
use crate::programs::Program;
use crate::wait::eventually_blocking;

/// The preshared key of the server and its clients.
pub const KEY: &str = "the-token-for-spicedb";

/// A running server on the loopback interface. Dropping it kills the server.
#[derive(Debug)]
pub struct SpiceDb {
    command: Command,
    address: SocketAddr,
    process: Program,
}

impl SpiceDb {
    /// Starts a server with more flags of `spicedb serve`, and waits until it listens. By default
    /// its data is in memory.
    pub fn start(program: &Path, flags: &[&str]) -> Self {
        Self::start_with_variables(program, flags, &[])
    }

    /// Like [`start`](Self::start), for settings that only exist as variables of the environment.
    pub fn start_with_variables(
        program: &Path,
        flags: &[&str],
        variables: &[(&str, &str)],
    ) -> Self {
        let address = reserve_address();
        let mut command = serve_command(program, address, KEY);
        command
            .args(flags)
            .envs(variables.iter().copied())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        let process = listen(&mut command, address);
        Self { command, address, process }
    }

    /// Like [`start`](Self::start), but creates its tables in an empty database of PostgreSQL, and
    /// keeps its data there.
    pub fn start_on_postgres(program: &Path, database_url: &str, flags: &[&str]) -> Self {
        let uri = format!("--datastore-conn-uri={database_url}");
        let datastore = ["--datastore-engine=postgres", &uri];
        let mut migrate = Command::new(program);
        migrate.args(["datastore", "migrate", "head", "--skip-release-check"]).args(datastore);
        let migration = migrate.output().expect("SpiceDB can be started");
        assert!(migration.status.success(), "SpiceDB cannot create its tables: {migration:?}");
        Self::start(program, &[&datastore, flags].concat())
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// The id of the process.
    pub fn id(&self) -> u32 {
        self.process.id()
    }

    /// Kills the server. One with its data in memory loses its schema and all relationships.
    pub fn crash(&mut self) {
        self.process.end();
    }

    /// Kills the server, and starts another one with the same address and flags.
    pub fn restart(&mut self) {
        self.crash();
        self.process = listen(&mut self.command, self.address);
    }
}

fn listen(command: &mut Command, address: SocketAddr) -> Program {
    let mut process = Program::start(command);
    eventually_blocking("SpiceDB listens", || {
        assert!(matches!(process.try_wait(), Ok(None)), "SpiceDB has ended");
        TcpStream::connect(address).is_ok()
    });
    process
}
