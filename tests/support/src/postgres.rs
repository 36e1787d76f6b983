//! A PostgreSQL server for a test.
//!
//! The component `COUNTERPART_POSTGRES` is the folder with `initdb`, `postgres` and `psql`.

#![expect(clippy::panic, reason = "test support fails the test")]

use std::fs;
use std::os::unix::fs::chown;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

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
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let programs = component("COUNTERPART_POSTGRES")?;
        // Paths of sockets are limited to about 100 bytes, so the folder cannot be in the target directory.
        let name = format!("counterpart-pg-{}-{}", std::process::id(), COUNT.fetch_add(1, Ordering::Relaxed));
        let folder = std::env::temp_dir().join(name);
        fs::create_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
        let account = Account::find(&folder);
        let mut initdb = account.command(&programs.join("initdb"), &folder);
        initdb.args(["--username", ADMIN, "--auth", "trust", "--encoding", "UTF8", "--no-sync", "--pgdata", "data"]);
        let output = initdb.output().unwrap_or_else(|error| panic!("`initdb` cannot be started: {error}"));
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let access = format!("local all {ADMIN} trust\nlocal all all scram-sha-256\n");
        fs::write(folder.join("data/pg_hba.conf"), access).unwrap_or_else(|error| panic!("pg_hba.conf: {error}"));
        let server = account.serve(&programs, &folder);
        let server = Self { programs, folder, server };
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
        format!("postgres://{user}:{password}@{socket}/{database}")
    }

    /// Runs SQL and returns the values, with a line for each row and `|` between columns. An error contains the message of
    /// the server.
    ///
    /// # Errors
    ///
    /// If the server refuses the connection or a statement.
    ///
    /// # Panics
    ///
    /// If `psql` cannot be started.
    pub fn query(&self, url: &str, sql: &str) -> Result<String, String> {
        let program = Some(self.programs.join("psql")).filter(|path| path.exists()).unwrap_or_else(|| "psql".into());
        let mut psql = Command::new(program);
        psql.args(["--no-psqlrc", "--no-align", "--tuples-only", "--quiet", "--command", sql, url]);
        let output = psql.output().unwrap_or_else(|error| panic!("`psql` cannot be started: {error}"));
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim_end().to_owned();
        if output.status.success() { Ok(text(&output.stdout)) } else { Err(text(&output.stderr)) }
    }

    /// The log of the server, with all statements.
    #[must_use]
    pub fn log(&self) -> String {
        let log = fs::read(self.folder.join("log")).unwrap_or_default();
        String::from_utf8_lossy(&log).into_owned()
    }

    fn wait(&self) {
        let since = Instant::now();
        while let Err(error) = self.query(&self.url(), "SELECT 1") {
            assert!(since.elapsed() < Duration::from_mins(1), "PostgreSQL does not start: {error}\n{}", self.log());
            std::thread::sleep(Duration::from_millis(50));
        }
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        // SIGQUIT ends all processes of the server at once.
        let quit = format!("kill -QUIT {}", self.server.id());
        if !Command::new("sh").args(["-c", &quit]).status().is_ok_and(|status| status.success()) {
            let _ = self.server.kill();
        }
        let _ = self.server.wait();
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// The account that runs the server, which refuses to run as root.
struct Account(Option<(u32, u32)>);

impl Account {
    /// Another account is only needed by root, and gets the folder.
    fn find(folder: &Path) -> Self {
        use std::os::unix::fs::MetadataExt;
        let is_root = fs::metadata(folder).is_ok_and(|metadata| metadata.uid() == 0);
        if !is_root {
            return Self(None);
        }
        let accounts = fs::read_to_string("/etc/passwd").unwrap_or_default();
        let ids = ["postgres", "nobody"].iter().find_map(|name| {
            let mut fields = accounts.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))?.split(':');
            Some((fields.nth(1)?.parse().ok()?, fields.next()?.parse().ok()?))
        });
        let (user, group) = ids.expect("there is an account for the server besides root");
        chown(folder, Some(user), Some(group)).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
        Self(Some((user, group)))
    }

    fn command(&self, program: &Path, folder: &Path) -> Command {
        let mut command = Command::new(program);
        command.current_dir(folder);
        if let Self(Some((user, group))) = self {
            command.uid(*user).gid(*group);
        }
        command
    }

    fn serve(&self, programs: &Path, folder: &Path) -> Child {
        let log = fs::File::create(folder.join("log")).unwrap_or_else(|error| panic!("log: {error}"));
        let mut postgres = self.command(&programs.join("postgres"), folder);
        postgres.args(["-D", "data", "-k"]).arg(folder);
        for setting in ["listen_addresses=", "fsync=off", "log_statement=all", "dynamic_shared_memory_type=mmap"] {
            postgres.args(["-c", setting]);
        }
        let started = postgres.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log).spawn();
        started.unwrap_or_else(|error| panic!("`postgres` cannot be started: {error}"))
    }
}
