//! A SpiceDB server that keeps its data in memory.

use std::fs;
use std::path::Path;

use counterpart_test_support::components::component;
use counterpart_test_support::identity::Identity;
use counterpart_test_support::spicedb;
use nix::sys::signal::{Signal, kill};
use nix::sys::wait::{WaitPidFlag, waitpid};
use nix::unistd::Pid;

/// A running server with TLS. Dropping it kills the server.
#[derive(Debug)]
pub struct SpiceDb(spicedb::SpiceDb);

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
        let certificate = format!("--grpc-tls-cert-path={}", folder.join("spicedb.crt").display());
        let key = format!("--grpc-tls-key-path={}", folder.join("spicedb.key").display());
        Some(Self(spicedb::SpiceDb::start(&program, &[&certificate, &key])))
    }

    #[must_use]
    pub fn url(&self) -> String {
        format!("https://{}", self.0.address())
    }

    /// Makes it unreachable without a loss of data. Connections stay open, and their requests are
    /// handled after [`resume`](Self::resume).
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
        self.0.crash();
    }

    /// Starts an empty server on the same address.
    pub fn restart(&mut self) {
        self.0.restart();
    }

    fn id(&self) -> Pid {
        Pid::from_raw(i32::try_from(self.0.id()).expect("ids are small"))
    }
}
