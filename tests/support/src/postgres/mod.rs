//! A PostgreSQL server for a test.
//!
//! The component `COUNTERPART_POSTGRES` is the folder with `initdb`, `postgres` and `psql`.

#![allow(clippy::panic, reason = "test support fails the test")]

mod copies;
mod pooler;

use std::fs;
use std::net::SocketAddr;
use std::os::unix::fs::{PermissionsExt, chown};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

pub use self::pooler::PgBouncer;
use crate::components::component;

/// The superuser, who needs no password.
const ADMIN: &str = "admin";

/// A running server. Dropping it stops the server and deletes its data.
///
/// It listens on a socket in its folder, so that tests do not compete for ports.
#[derive(Debug)]
pub struct Postgres {
    programs: PathBuf,
    folder: PathBuf,
    /// Where it also listens on TCP.
    address: Option<SocketAddr>,
    server: Child,
}

impl Postgres {
    /// Starts a server with an empty database. `None` if the component is missing.
    ///
    /// # Panics
    ///
    /// If the server does not start.
    #[must_use]
    pub fn start() -> Option<Self> {
        Self::start_on(None, |_, _| {})
    }

    /// Starts a server that also listens on [`address`](Self::address), where it asks for a
    /// password.
    ///
    /// # Panics
    ///
    /// If the server does not start.
    #[must_use]
    pub fn start_on_tcp() -> Option<Self> {
        Self::start_on(Some(crate::ports::reserve_address()), |_, _| {})
    }

    /// Like [`start_on_tcp`](Self::start_on_tcp), and the server offers TLS.
    ///
    /// # Panics
    ///
    /// If the server does not start.
    #[cfg(feature = "certificates")]
    #[must_use]
    pub fn start_with_tls() -> Option<Self> {
        Self::start_on(Some(crate::ports::reserve_address()), |account, folder| {
            let identity = crate::identity::Identity::generate();
            account.write(&folder.join("authority.pem"), &identity.authority.pem());
            account.write(&folder.join("data/server.crt"), &identity.certificate.pem());
            account.write(&folder.join("data/server.key"), &identity.key.serialize_pem());
        })
    }

    fn start_on(
        address: Option<SocketAddr>,
        prepare: impl FnOnce(&Account, &Path),
    ) -> Option<Self> {
        let programs = component("COUNTERPART_POSTGRES")?;
        let account = Account::find();
        let folder = account.create_folder();
        let mut initdb = account.command(&programs.join("initdb"), &folder);
        initdb.args([
            "--username",
            ADMIN,
            "--auth",
            "trust",
            "--encoding",
            "UTF8",
            "--no-sync",
            "--pgdata",
            "data",
        ]);
        let output =
            initdb.output().unwrap_or_else(|error| panic!("`initdb` cannot be started: {error}"));
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let access = format!(
            "local all,replication {ADMIN} trust\nlocal all all scram-sha-256\nhost all all all scram-sha-256\n"
        );
        account.write(&folder.join("data/pg_hba.conf"), &access);
        prepare(&account, &folder);
        let server = account.serve(&programs, &folder, address);
        let server = Self { programs, folder, address, server };
        server.wait();
        Some(server)
    }

    /// The URL for the superuser.
    #[must_use]
    pub fn url(&self) -> String {
        self.url_for(ADMIN, "", "postgres")
    }

    /// The URL for another user and database.
    #[must_use]
    pub fn url_for(&self, user: &str, password: &str, database: &str) -> String {
        let socket = self.folder.display().to_string().replace('/', "%2F");
        // The name of the socket contains the port.
        let port = self.address.map_or_default(|address| format!(":{}", address.port()));
        format!("postgres://{user}:{password}@{socket}{port}/{database}")
    }

    /// The address of a server that listens on TCP.
    ///
    /// # Panics
    ///
    /// If it was started without.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address.expect("the server was started on TCP")
    }

    /// The file with the authority that has signed the certificate for [`address`](Self::address).
    #[must_use]
    pub fn authority(&self) -> PathBuf {
        self.folder.join("authority.pem")
    }

    /// A URL over TCP, with which the client verifies the certificate of the server.
    #[must_use]
    pub fn tls_url_for(&self, user: &str, password: &str, database: &str) -> String {
        let address = self.address();
        let authority = self.authority();
        format!(
            "postgres://{user}:{password}@{address}/{database}?sslmode=verify-full&sslrootcert={}",
            authority.display()
        )
    }

    /// Ends all processes of the server without a shutdown, so that it has to recover from its log.
    pub fn crash(&mut self) {
        if matches!(self.server.try_wait(), Ok(Some(_))) {
            return;
        }
        let quit = format!("kill -QUIT {}", self.server.id());
        if !Command::new("sh").args(["-c", &quit]).status().is_ok_and(|status| status.success()) {
            let _ = self.server.kill();
        }
        let _ = self.server.wait();
    }

    /// Starts the server again after a [`crash`](Self::crash), with the same data and addresses.
    pub fn restart(&mut self) {
        self.server = Account::find().serve(&self.programs, &self.folder, self.address);
        self.wait();
    }

    /// Runs SQL and returns the values, with a line for each row and `|` between columns. An error
    /// contains the message of the server.
    ///
    /// # Errors
    ///
    /// If the server refuses the connection or a statement.
    ///
    /// # Panics
    ///
    /// If `psql` cannot be started.
    pub fn query(&self, url: &str, sql: &str) -> Result<String, String> {
        let mut psql = Command::new(self.client("psql"));
        psql.args(["--no-psqlrc", "--no-align", "--tuples-only", "--quiet", "--command", sql, url]);
        let output =
            psql.output().unwrap_or_else(|error| panic!("`psql` cannot be started: {error}"));
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim_end().to_owned();
        if output.status.success() { Ok(text(&output.stdout)) } else { Err(text(&output.stderr)) }
    }

    /// The log of the server, with all statements.
    #[must_use]
    pub fn log(&self) -> String {
        let log = fs::read(self.folder.join("log")).unwrap_or_default();
        String::from_utf8_lossy(&log).into_owned()
    }

    /// The path of a client program. Some distributions have them only on the `PATH`.
    fn client(&self, name: &str) -> PathBuf {
        Some(self.programs.join(name)).filter(|path| path.exists()).unwrap_or_else(|| name.into())
    }

    fn wait(&self) {
        let since = Instant::now();
        while let Err(error) = self.query(&self.url(), "SELECT 1") {
            assert!(
                since.elapsed() < Duration::from_mins(1),
                "PostgreSQL does not start: {error}\n{}",
                self.log()
            );
            std::thread::sleep(Duration::from_millis(50));
        }
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        self.crash();
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// The account that runs the server, which refuses to run as root.
struct Account(Option<(u32, u32)>);

impl Account {
    /// Another account is only needed by root.
    fn find() -> Self {
        let is_root =
            Command::new("id").arg("-u").output().is_ok_and(|output| output.stdout == b"0\n");
        if !is_root {
            return Self(None);
        }
        let accounts = fs::read_to_string("/etc/passwd").unwrap_or_default();
        let ids = ["postgres", "nobody"].iter().find_map(|name| {
            let mut fields = accounts
                .lines()
                .find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))?
                .split(':');
            Some((fields.nth(1)?.parse().ok()?, fields.next()?.parse().ok()?))
        });
        Self(Some(ids.expect("there is an account for the server besides root")))
    }

    /// Paths of sockets are limited to about 100 bytes, so the folder cannot be in the target
    /// directory.
    fn create_folder(&self) -> PathBuf {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let name = format!(
            "counterpart-pg-{}-{}",
            std::process::id(),
            COUNT.fetch_add(1, Ordering::Relaxed)
        );
        let folder = std::env::temp_dir().join(name);
        fs::create_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
        self.own(&folder);
        folder
    }

    fn own(&self, path: &Path) {
        if let Self(Some((user, group))) = self {
            chown(path, Some(*user), Some(*group))
                .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        }
    }

    /// The server refuses a key that others can read.
    fn write(&self, path: &Path, text: &str) {
        let written = fs::write(path, text)
            .and_then(|()| fs::set_permissions(path, fs::Permissions::from_mode(0o600)));
        written.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        self.own(path);
    }

    fn command(&self, program: &Path, folder: &Path) -> Command {
        let mut command = Command::new(program);
        command.current_dir(folder);
        if let Self(Some((user, group))) = self {
            command.uid(*user).gid(*group);
        }
        command
    }

    fn serve(&self, programs: &Path, folder: &Path, address: Option<SocketAddr>) -> Child {
        let log = fs::File::options().create(true).append(true).open(folder.join("log"));
        let log = log.unwrap_or_else(|error| panic!("log: {error}"));
        let mut postgres = self.command(&programs.join("postgres"), folder);
        postgres.args(["-D", "data", "-k"]).arg(folder);
        for setting in [
            "listen_addresses=",
            "fsync=off",
            "log_statement=all",
            "dynamic_shared_memory_type=mmap",
        ] {
            postgres.args(["-c", setting]);
        }
        if let Some(address) = address {
            postgres.args(["-h", &address.ip().to_string(), "-p", &address.port().to_string()]);
        }
        if folder.join("data/server.crt").exists() {
            postgres.args(["-c", "ssl=on"]);
        }
        let started = postgres.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log).spawn();
        started.unwrap_or_else(|error| panic!("`postgres` cannot be started: {error}"))
    }
}
