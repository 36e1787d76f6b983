//! PostgreSQL and SpiceDB for `cargo xtask up provider-bundles`, on the loopback interface.

// As a dependency, the test support would be compiled before every `cargo xtask`.
#[path = "../../../../tests/support/src/spicedb/command.rs"]
mod spicedb_command;

use std::fs;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use nix::sys::signal::Signal;

use super::Place;
use crate::components;
use crate::up::process::{random, signal};
use crate::workspace::{Outcome, output};

/// A running engine. Dropping it stops the engine.
pub(super) struct Engine {
    pub(super) url: String,
    process: Child,
}

/// The folder with the programs of PostgreSQL.
pub(super) fn find_postgres() -> Outcome<PathBuf> {
    // Debian keeps the programs of the server out of PATH.
    let versions = fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    let debian = versions.map(|version| version.path().join("bin")).max();
    let initdb = which::which("initdb").or_else(|_| which::which_in("initdb", debian, "."));
    let usual = initdb.ok().and_then(|initdb| Some(initdb.parent()?.to_owned()));
    components::require("COUNTERPART_POSTGRES").or_else(|advice| usual.ok_or(advice))
}

impl Engine {
    /// Keeps its data in the folder `postgres`.
    pub(super) fn postgres(place: &Place, programs: &Path) -> Outcome<Self> {
        place.create("postgres.password", || random(24))?;
        let data = place.file("postgres");
        let password_file = place.file("postgres.password");
        if !data.exists() {
            let mut initdb = without_root(&programs.join("initdb"));
            initdb.args([
                "--username=bundles",
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--no-sync",
                "--pwfile",
            ]);
            output(initdb.arg(&password_file).arg("--pgdata").arg(&data))?;
        }
        let password = fs::read_to_string(&password_file)
            .map_err(|error| format!("the password is lost: {error}"))?;
        let address = free_address()?;
        let mut postgres = without_root(&programs.join("postgres"));
        postgres.arg("-D").arg(&data).args([
            "-k",
            "",
            "-h",
            "127.0.0.1",
            "-p",
            &address.port().to_string(),
        ]);
        let url = format!("postgres://bundles:{password}@{address}/postgres");
        let mut engine = Self::start(place, postgres, "postgres.log", url)?;
        // The server accepts connections before it is ready, and notes its state in this file.
        let is_ready = || {
            fs::read_to_string(data.join("postmaster.pid"))
                .is_ok_and(|text| text.contains("\nready"))
        };
        place.wait_for(&mut engine.process, "postgres.log", || {
            is_ready() && TcpStream::connect(address).is_ok()
        })?;
        Ok(engine)
    }

    /// Keeps its data in memory. The service copies the relationships to it again at each start.
    pub(super) fn spicedb(place: &Place, program: &Path) -> Outcome<Self> {
        place.create("spicedb.token", || random(24))?;
        let token = fs::read_to_string(place.file("spicedb.token"));
        let token = token.map_err(|error| format!("the token of SpiceDB is lost: {error}"))?;
        let address = free_address()?;
        let spicedb = spicedb_command::serve_command(program, address, &token);
        let mut engine = Self::start(place, spicedb, "spicedb.log", format!("http://{address}"))?;
        place
            .wait_for(&mut engine.process, "spicedb.log", || TcpStream::connect(address).is_ok())?;
        Ok(engine)
    }

    fn start(place: &Place, mut command: Command, log: &str, url: String) -> Outcome<Self> {
        // Ctrl-C must not reach the engine, which the servers need until they have ended.
        command
            .process_group(0)
            .stdin(Stdio::null())
            .stdout(place.log(log)?)
            .stderr(place.log(log)?);
        let process = command
            .spawn()
            .map_err(|error| format!("{}: {error}", command.get_program().display()))?;
        Ok(Self { url, process })
    }
}

impl Drop for Engine {
    fn drop(&mut self) {
        // After SIGTERM, PostgreSQL would wait for its clients.
        signal(&self.process, Signal::SIGINT);
        let _ = self.process.wait();
    }
}

/// PostgreSQL refuses to run as root. In a user namespace it has another ID, and still owns the
/// files of this user.
fn without_root(program: &Path) -> Command {
    if !output(Command::new("id").arg("-u")).is_ok_and(|id| id.trim() == "0") {
        return Command::new(program);
    }
    let mut command = Command::new("unshare");
    command.args(["--map-user=65534", "--map-group=65534"]).arg(program);
    command
}

pub(super) fn free_address() -> Outcome<SocketAddr> {
    let address = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).and_then(|listener| {
        let address = listener.local_addr()?;
        // A closed connection keeps the system from giving the port to another program in the
        // meantime.
        let _client = TcpStream::connect(address)?;
        listener.accept().map(|_| address)
    });
    address.map_err(|error| format!("no port is free: {error}"))
}
