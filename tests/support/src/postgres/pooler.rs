//! A PgBouncer in transaction mode. The component `COUNTERPART_PGBOUNCER` is the program.

#![expect(clippy::missing_panics_doc, reason = "test support fails the test")]

use std::fs;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use super::{ADMIN, Account, Postgres};
use crate::components::component;
use crate::ports::reserve_address;
use crate::programs::Program;
use crate::wait::eventually_blocking;

/// A running pooler. Dropping it kills the pooler.
#[derive(Debug)]
pub struct PgBouncer {
    address: SocketAddr,
    psql: PathBuf,
    _process: Program,
}

impl PgBouncer {
    /// Starts a pooler for a server on TCP. It lets every client in as this user, and has up to
    /// `sessions` sessions in each database. `None` if the component is missing.
    #[must_use]
    pub fn start(postgres: &Postgres, user: &str, password: &str, sessions: usize) -> Option<Self> {
        let program = component("COUNTERPART_PGBOUNCER")?;
        let account = Account::find();
        let server = postgres.address();
        let address = reserve_address();
        let name = format!("pgbouncer-{}", address.port());
        let settings_file = format!("{name}.ini");
        let log = format!("{name}.log");
        let settings = format!(
            "[databases]\n* = host={} port={} user={user} password={password}\n[pgbouncer]\nlisten_addr = {}\n\
             listen_port = {}\nunix_socket_dir =\nauth_type = any\npool_mode = transaction\n\
             default_pool_size = {sessions}\nadmin_users = {ADMIN}\nlogfile = {log}\n",
            server.ip(),
            server.port(),
            address.ip(),
            address.port()
        );
        account.write(&postgres.folder.join(&settings_file), &settings);
        let mut command = account.command(&program, &postgres.folder);
        let process = Program::start(command.arg(&settings_file).stderr(Stdio::null()));
        let log = postgres.folder.join(&log);
        let greeting = format!("listening on {address}");
        eventually_blocking("PgBouncer listens", || {
            fs::read_to_string(&log).is_ok_and(|log| log.contains(&greeting))
        });
        Some(Self { address, psql: postgres.client("psql"), _process: process })
    }

    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Runs a command of the console, such as `PAUSE`. The test fails if it does not end.
    pub fn command(&self, command: &str) {
        let console = format!("postgres://{ADMIN}@{}/pgbouncer", self.address);
        let arguments = ["--no-psqlrc", "--quiet", "--command", command, &console];
        let mut psql = Program::start(Command::new(&self.psql).args(arguments));
        let status = eventually_blocking(&format!("{command} ends"), || {
            psql.try_wait().expect("the process is ours")
        });
        assert!(status.success(), "PgBouncer refuses {command}");
    }
}
