//! A SpiceDB server that keeps its data in memory.

use std::fs;
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::components::component;
use counterpart_test_support::identity::Identity;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::wait::eventually_blocking;
use nix::sys::signal::{Signal, kill};
use nix::sys::wait::{WaitPidFlag, waitpid};
use nix::unistd::Pid;

/// The preshared key.
pub(crate) const TOKEN: &str = "the-token-for-spicedb";

/// A running server with TLS. Dropping it kills the server.
#[derive(Debug)]
pub struct SpiceDb {
    program: PathBuf,
    folder: PathBuf,
    address: SocketAddr,
    process: Program,
}

impl SpiceDb {
    /// Writes the certificates to the folder, with their authority in `spicedb-authority.pem`.
    pub(crate) fn start(folder: &Path) -> Option<Self> {
        let program = component("COUNTERPART_SPICEDB")?;
        let identity = Identity::generate();
        for (name, text) in [
            ("spicedb-authority.pem", identity.authority.pem()),
            ("spicedb.crt", identity.certificate.pem()),
            ("spicedb.key", identity.key.serialize_pem()),
        ] {
            fs::write(folder.join(name), text).expect("a file can be written");
        }
        let address = reserve_address();
        let process = serve(&program, folder, address);
        Some(Self { program, folder: folder.to_owned(), address, process })
    }

    #[must_use]
    pub fn url(&self) -> String {
        format!("https://{}", self.address)
    }

    /// Makes it unreachable without a loss of data. Connections stay open, and their requests are handled after
    /// [`resume`](Self::resume).
    ///
    /// # Panics
    ///
    /// If it is not running.
    pub fn pause(&self) {
        kill(self.id(), Signal::SIGSTOP).expect("SpiceDB runs");
        waitpid(self.id(), Some(WaitPidFlag::WUNTRACED)).expect("SpiceDB is ours");
    }

    /// # Panics
    ///
    /// If it is not running.
    pub fn resume(&self) {
        kill(self.id(), Signal::SIGCONT).expect("SpiceDB runs");
    }

    /// Kills it, so that it loses its schema and all relationships.
    pub fn crash(&mut self) {
        self.process.end();
    }

    /// Starts an empty server on the same address.
    pub fn restart(&mut self) {
        self.crash();
        self.process = serve(&self.program, &self.folder, self.address);
    }

    fn id(&self) -> Pid {
        Pid::from_raw(i32::try_from(self.process.id()).expect("ids are small"))
    }
}

fn serve(program: &Path, folder: &Path, address: SocketAddr) -> Program {
    let mut command = Command::new(program);
    command.args(["serve", "--datastore-engine=memory", "--http-enabled=false", "--metrics-enabled=false"]);
    command.args(["--telemetry-endpoint=", "--skip-release-check", "--log-level=error"]);
    command.args(["--grpc-tls-cert-path=spicedb.crt", "--grpc-tls-key-path=spicedb.key"]);
    command.arg(format!("--grpc-addr={address}")).env("SPICEDB_GRPC_PRESHARED_KEY", TOKEN).current_dir(folder);
    let mut process = Program::start(command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()));
    eventually_blocking("SpiceDB listens", || {
        assert!(matches!(process.try_wait(), Ok(None)), "SpiceDB has ended");
        TcpStream::connect(address).is_ok()
    });
    process
}
