//! A folder with everything that `counterpart-server` needs.

use std::collections::BTreeMap;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard};
use std::time::{Duration, Instant};

use counterpart_test_support::postgres::{PgBouncer, Postgres};
use counterpart_test_support::spicedb;
use counterpart_test_support::wait::PATIENCE;
use tempfile::TempDir;

use crate::process::binary;
use crate::process::caller::Caller;
use crate::process::engines::Engines;
use crate::process::known::Known;
use crate::process::server::Server;
use crate::process::spicedb::SpiceDb;

/// The format of the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Log {
    Text,
    /// One JSON object on each line.
    Json,
}

/// Ada and Zoe administer the platform, Oscar audits it, and Eve has no permissions.
pub(crate) const RELATIONSHIPS: &str = "\
relationships: |-
  platform:plexsphere#admin@user:ada
  platform:plexsphere#admin@user:zoe
  platform:plexsphere#auditor@user:oscar
";

const PASSWORD: &str = "the-password-for-postgres";

/// A temporary folder with secret, relationships, database and logs.
#[derive(Debug)]
pub struct World {
    postgres: Option<Mutex<Postgres>>,
    spicedb: Option<Mutex<SpiceDb>>,
    database_url: String,
    spicedb_url: Option<String>,
    folder: TempDir,
    known: Known,
    tokens: Mutex<BTreeMap<String, String>>,
    servers: AtomicUsize,
}

impl Default for World {
    fn default() -> Self {
        Self::new()
    }
}

impl World {
    /// # Panics
    ///
    /// If a temporary folder cannot be written.
    #[must_use]
    pub fn new() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let world = Self {
            postgres: None,
            spicedb: None,
            database_url: "sqlite://bundles.db".to_owned(),
            spicedb_url: None,
            folder,
            known: Known::default(),
            tokens: Mutex::default(),
            servers: AtomicUsize::new(0),
        };
        world.write("relationships.yaml", RELATIONSHIPS);
        world.secret("a-secret-of-more-than-thirty-two-bytes");
        fs::create_dir(world.file("logs")).expect("a folder");
        world
    }

    /// A world whose commands use these engines, with TLS and credentials. `None` if one of them is
    /// not installed.
    ///
    /// # Panics
    ///
    /// If an engine does not start.
    #[must_use]
    pub fn on(engines: Engines) -> Option<Self> {
        let mut world = Self::new();
        if engines.spicedb {
            let spicedb = SpiceDb::start(world.folder())?;
            world.known.secret(spicedb::KEY);
            world.write("spicedb-token", format!("{}\n", spicedb::KEY));
            world.spicedb_url = Some(spicedb.url());
            world.spicedb = Some(Mutex::new(spicedb));
        }
        if engines.postgres {
            let postgres = Postgres::start_with_tls()?;
            postgres
                .query(&postgres.url(), &format!("CREATE USER bundles PASSWORD '{PASSWORD}'"))
                .expect("a user");
            world.known.secret(PASSWORD);
            world.postgres = Some(Mutex::new(postgres));
            world.database_url = world.create_database("bundles");
        }
        Some(world)
    }

    /// Creates another empty database in PostgreSQL, and returns its URL.
    ///
    /// # Panics
    ///
    /// If it exists, or the world has no PostgreSQL.
    #[must_use]
    pub fn create_database(&self, name: &str) -> String {
        let postgres = self.postgres();
        postgres
            .query(&postgres.url(), &format!("CREATE DATABASE {name} OWNER bundles"))
            .expect("a database");
        postgres.tls_url_for("bundles", PASSWORD, name)
    }

    /// Starts a synchronous standby. Programs then get a URL with both hosts, the standby first.
    #[must_use]
    pub fn add_standby(&mut self) -> Postgres {
        let standby = self.postgres().start_standby();
        let hosts = self.database_url.replacen('@', &format!("@{},", standby.address()), 1);
        self.database_url = format!("{hosts}&target_session_attrs=read-write");
        standby
    }

    /// Starts a PgBouncer, through which programs then reach PostgreSQL. `None` if it is not
    /// installed.
    #[must_use]
    pub fn add_pooler(&mut self) -> Option<PgBouncer> {
        let pooler = PgBouncer::start(&self.postgres(), "bundles", PASSWORD, 20)?;
        self.database_url = format!("postgres://bundles@{}/bundles", pooler.address());
        Some(pooler)
    }

    #[must_use]
    pub fn database_url(&self) -> &str {
        &self.database_url
    }

    /// # Panics
    ///
    /// If the world has no PostgreSQL.
    pub fn postgres(&self) -> MutexGuard<'_, Postgres> {
        self.postgres
            .as_ref()
            .expect("the world has PostgreSQL")
            .lock()
            .expect("no test fails here")
    }

    /// # Panics
    ///
    /// If the world has no SpiceDB.
    pub fn spicedb(&self) -> MutexGuard<'_, SpiceDb> {
        self.spicedb.as_ref().expect("the world has SpiceDB").lock().expect("no test fails here")
    }

    /// The path of a file in the folder.
    #[must_use]
    pub fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Writes a file in the folder and returns its path.
    ///
    /// # Panics
    ///
    /// If it cannot be written.
    pub fn write(&self, name: &str, content: impl AsRef<[u8]>) -> PathBuf {
        let path = self.file(name);
        fs::write(&path, content).expect("a file can be written");
        path
    }

    /// Replaces the secret for tokens. Cached tokens are removed.
    ///
    /// # Panics
    ///
    /// If it cannot be written.
    pub fn secret(&self, secret: &str) {
        self.known.secret(secret);
        self.write("secret", format!("{secret}\n"));
        self.tokens.lock().expect("no test fails here").clear();
    }

    /// Values that no log may contain.
    #[must_use]
    pub fn known(&self) -> &Known {
        &self.known
    }

    /// The program with these arguments, in this folder and without any setting.
    #[must_use]
    pub fn bare(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(binary::server());
        command.args(arguments).current_dir(self.folder.path()).env_clear();
        command
    }

    /// The program with these arguments and the settings for database and secret.
    #[must_use]
    pub fn command(&self, arguments: &[&str]) -> Command {
        let mut command = self.bare(arguments);
        command
            .env("COUNTERPART_DATABASE_URL", &self.database_url)
            .env("COUNTERPART_JWT_SECRET_FILE", "secret");
        command
    }

    /// Runs the program and returns its exit code and output.
    ///
    /// # Panics
    ///
    /// If it cannot be started.
    #[must_use]
    pub fn run(&self, arguments: &[&str]) -> (Option<i32>, String) {
        run(&mut self.command(arguments))
    }

    /// Runs the program and returns its output.
    ///
    /// # Panics
    ///
    /// If it fails.
    pub fn done(&self, arguments: &[&str]) -> String {
        let (code, text) = self.run(arguments);
        assert_eq!(code, Some(0), "{arguments:?}: {text}");
        text
    }

    /// The token of a user, created by the program.
    ///
    /// # Panics
    ///
    /// If that fails.
    #[must_use]
    pub fn token(&self, subject: &str) -> String {
        let mut tokens = self.tokens.lock().expect("no test fails here");
        let mint = || self.done(&["token", "--subject", subject]).trim().to_owned();
        tokens.entry(subject.to_owned()).or_insert_with(mint).clone()
    }

    /// A client with the token of a user.
    #[must_use]
    pub fn caller(&self, server: &Server, subject: &str) -> Caller {
        server.caller().with_token(&self.token(subject))
    }

    /// The command that starts the server, with a short interval for the outbox.
    #[must_use]
    pub fn serving(&self) -> Command {
        let mut command = self.command(&["serve"]);
        command.env("COUNTERPART_LISTEN", "127.0.0.1:0").env("COUNTERPART_OUTBOX_INTERVAL", "20ms");
        command.env("COUNTERPART_RELATIONSHIPS_FILE", "relationships.yaml");
        if let Some(url) = &self.spicedb_url {
            command
                .env("COUNTERPART_SPICEDB_URL", url)
                .env("COUNTERPART_SPICEDB_TOKEN_FILE", "spicedb-token");
            // A busy machine must not look like an outage.
            command
                .env("COUNTERPART_SPICEDB_CA_FILE", "spicedb-authority.pem")
                .env("COUNTERPART_SPICEDB_TIMEOUT", "25s");
        }
        command
    }

    /// Starts several servers at the same moment, with further settings.
    ///
    /// # Panics
    ///
    /// If one of them does not start.
    #[must_use]
    pub fn replicas<const N: usize>(&self, settings: &[(&str, &str)]) -> [Server; N] {
        std::thread::scope(|scope| {
            let starting: [_; N] =
                std::array::from_fn(|_| scope.spawn(|| self.serve_with(settings)));
            starting.map(|thread| thread.join().expect("each replica starts"))
        })
    }

    /// Starts the server. Every other log is in JSON.
    #[must_use]
    pub fn serve(&self) -> Server {
        self.start(self.serving())
    }

    /// Starts the server with further settings.
    #[must_use]
    pub fn serve_with(&self, settings: &[(&str, &str)]) -> Server {
        let mut command = self.serving();
        command.envs(settings.iter().map(|(name, value)| (format!("COUNTERPART_{name}"), value)));
        self.start(command)
    }

    #[must_use]
    pub fn start(&self, command: Command) -> Server {
        let number = self.servers.load(Ordering::Relaxed);
        self.start_in(command, if number.is_multiple_of(2) { Log::Text } else { Log::Json })
    }

    /// Starts a command of [`serving`](Self::serving) with this format of the log.
    #[must_use]
    pub fn start_in(&self, mut command: Command, log: Log) -> Server {
        let number = self.servers.fetch_add(1, Ordering::Relaxed);
        let format = if log == Log::Text { "text" } else { "json" };
        command.env("COUNTERPART_LOG", format);
        let server = Server::start(
            command,
            self.file(&format!("logs/{number}.{format}")),
            self.known.clone(),
        );
        if let Ok(keys) = fs::read_to_string(self.file("bundles.db.cursor-keys")) {
            self.known.cursor_keys(&keys);
        }
        server
    }

    #[must_use]
    pub fn logs(&self) -> PathBuf {
        self.file("logs")
    }

    #[must_use]
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }
}

/// Runs a command until it ends, and returns its exit code and output.
///
/// # Panics
///
/// If it does not end in time.
#[must_use]
pub fn run(command: &mut Command) -> (Option<i32>, String) {
    let mut child =
        command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the command runs");
    let since = Instant::now();
    // The process would block if nobody read from a full pipe.
    let mut out = child.stdout.take().expect("it is piped");
    let mut err = child.stderr.take().expect("it is piped");
    let reading =
        [std::thread::spawn(move || read(&mut out)), std::thread::spawn(move || read(&mut err))];
    let code = loop {
        if let Some(status) = child.try_wait().expect("the process is ours") {
            break status.code();
        }
        if since.elapsed() > PATIENCE {
            let _ = child.kill();
            panic!("{command:?} does not end");
        }
        std::thread::sleep(Duration::from_millis(2));
    };
    let text = reading.map(|thread| thread.join().expect("a pipe can be read")).concat();
    (code, text)
}

fn read(pipe: &mut impl Read) -> String {
    let mut bytes = Vec::new();
    pipe.read_to_end(&mut bytes).expect("a pipe can be read");
    String::from_utf8_lossy(&bytes).into_owned()
}
