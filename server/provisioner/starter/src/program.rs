//! The program of a provisioner: flags, HTTP server, and shutdown.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use clap::Parser;
use counterpart::server::Service;
use counterpart_process::command::{CommandResult, exit_code, print};
use counterpart_process::settings::{
    ConfigFlag, IdleTimeoutFlag, InvalidSettings, SettingsCheck, check_variables, parse,
    parse_listen,
};
use counterpart_process::{
    ApiDocument, Application, Failure, HttpServer, Limits, LogFormat, Metrics, Signal, Signals, log,
};
use tokio::net::TcpListener;

use crate::authentication::Authenticated;
use crate::operations::Operations;
use crate::provisioner_service::Provisioner;
use crate::readiness::Readiness;
use crate::token::{TOKEN_VARIABLES, Token, TokenFlag};

/// The document that clients are written against.
const DOCUMENT: &str = include_str!("../openapi.json");

/// Serve version 0.2.0 of the provisioner API
#[derive(Debug, Parser)]
#[command(max_term_width = 110)]
struct CommandLine<Own: clap::Args> {
    #[command(flatten)]
    config: ConfigFlag,
    #[command(flatten)]
    server: ServerFlags,
    #[command(flatten)]
    own: Own,
}

/// Flags that every provisioner has.
#[derive(Debug, Clone, clap::Args)]
pub struct ServerFlags {
    /// Address and port to listen on; port 0 selects a free port
    #[arg(long, env = "COUNTERPART_LISTEN", hide_env_values = true, value_name = "ADDRESS")]
    #[arg(default_value = "127.0.0.1:8080")]
    listen: String,
    /// Database for background operations. Created if missing [default:
    /// `.provisioner/provisioner.db`, or `provisioner.db` if that exists]
    #[arg(long, env = "COUNTERPART_DATABASE", hide_env_values = true, value_name = "FILE")]
    database: Option<PathBuf>,
    /// Log format on stderr: `text` or `json`
    #[arg(
        long,
        env = "COUNTERPART_LOG",
        hide_env_values = true,
        value_name = "FORMAT",
        default_value = "text"
    )]
    log: String,
    #[command(flatten)]
    token: TokenFlag,
    /// Without a token, listen on a non-loopback address, or accept requests through a proxy.
    /// Anyone who can connect can then remove resources
    #[arg(long, env = "COUNTERPART_ALLOW_ANONYMOUS_CALLERS", hide_env_values = true)]
    allow_anonymous_callers: bool,
    #[command(flatten)]
    idle_timeout: IdleTimeoutFlag,
}

/// The validated values of [`ServerFlags`].
struct ServerSettings {
    log: LogFormat,
    addresses: Vec<SocketAddr>,
    token: Option<Token>,
    idle_timeout: Option<Duration>,
}

/// The whole `main` of a provisioner. `create` receives the flags that the program has
/// besides [`ServerFlags`]: a struct that derives [`clap::Args`], or `()`.
///
/// Values from the settings file or from variables appear neither in `--help` nor in the errors of
/// your flags' parsers.
pub fn run<Own: clap::Args>(
    create: impl AsyncFnOnce(Own) -> Result<Provisioner, Failure>,
) -> ExitCode {
    exit_code(parse::<CommandLine<Own>>().map_err(Into::into).and_then(
        |CommandLine { server, own, .. }| {
            server.block_on_with_flags::<Own>(async |server| {
                let provisioner = create(own).await?;
                let readiness = provisioner.readiness();
                let service = provisioner.into_service(server.operations().await?).await?;
                server.serve_with_readiness(service, readiness).await
            })
        },
    ))
}

/// The database if `--database` isn't set. It holds settings with their secrets, so it has a
/// directory that Git ignores, unless a release up to 0.2.0 has started in this directory.
pub fn default_database() -> &'static Path {
    // The list of module resources belongs to the database, and still matters if that is lost.
    let is_old = ["provisioner.db", "provisioner.db.modules"].map(Path::new).map(Path::exists);
    Path::new(if is_old.contains(&true) { "provisioner.db" } else { ".provisioner/provisioner.db" })
}

impl ServerFlags {
    /// Starts the log and a Tokio runtime, and runs a command in it.
    ///
    /// When the command ends, this drops unfinished tasks and waits for blocking ones. That's how
    /// `counterpart-tofu` keeps the process alive until OpenTofu has saved its state.
    pub fn block_on(&self, command: impl AsyncFnOnce(&Self) -> CommandResult) -> CommandResult {
        self.block_on_with_flags::<()>(command)
    }

    /// Like [`block_on`](Self::block_on), for a program with its own flags. Their `COUNTERPART_`
    /// variables aren't reported as unknown.
    pub fn block_on_with_flags<Own: clap::Args>(
        &self,
        command: impl AsyncFnOnce(&Self) -> CommandResult,
    ) -> CommandResult {
        // A mistake must end the program before it resumes any work.
        let settings = self.settings()?;
        log::start(settings.log);
        match check_variables::<CommandLine<Own>>(TOKEN_VARIABLES) {
            // With a token, a similar variable opens nothing. It may be for the control plane.
            Err(mistakes) if settings.token.is_some() => tracing::warn!("{mistakes}"),
            checked => checked?,
        }
        tokio::runtime::Runtime::new()?.block_on(command(self))
    }

    /// The file of the database of operations.
    pub fn database(&self) -> &Path {
        self.database.as_deref().unwrap_or_else(|| default_database())
    }

    /// Opens the database of operations.
    pub async fn operations(&self) -> Result<Operations, Failure> {
        let directory = counterpart_files::directory(self.database());
        if self.database.is_none() {
            counterpart_files::create_private_directory(directory)
                .map_err(|error| Failure::in_file(directory, &error))?;
        }
        counterpart_files::ignore_unless_shared(directory, &[".provisioner"]);
        Operations::open(self.database()).await
    }

    /// Serves until SIGTERM or SIGINT, and then completes running requests. Work that is not
    /// complete by then continues after the next start. With a [token](TokenFlag), requests without
    /// it get status 401.
    ///
    /// `/readyz` runs the checks from [`Provisioner::readiness`].
    pub async fn serve_with_readiness(&self, service: Service, probe: Readiness) -> CommandResult {
        let mut signals = Signals::listen()?;
        let ServerSettings { addresses, token, idle_timeout, .. } = self.settings()?;
        let listener = TcpListener::bind(&*addresses).await.map_err(|error| {
            Failure::new(format!("failed to listen on {}: {error}", self.listen))
        })?;
        let address = listener.local_addr()?;
        let limits = limits_for(&service);
        let service =
            Authenticated { service, token, allows_proxies: self.allow_anonymous_callers };
        let document = ApiDocument::new(DOCUMENT)?;
        let metrics = Metrics::new(|_| {});
        let application = Application { service, document, probe, metrics, limits };
        let server = HttpServer::builder().idle_timeout(idle_timeout).start(listener, application);
        _ = print(&format!("listening on http://{address}\n"))?;
        while signals.next().await != Signal::Stop {}
        server.drain().await;
        Ok(ExitCode::SUCCESS)
    }

    fn settings(&self) -> Result<ServerSettings, InvalidSettings> {
        let mut check = SettingsCheck::default();
        let log = check.take(LogFormat::parse(Some(&self.log)));
        let addresses = check.take(parse_listen(&self.listen));
        let token = check.take(self.token.read());
        let idle_timeout = check.take(self.idle_timeout.idle_timeout());
        if let (Some(addresses), Some(None)) = (&addresses, &token)
            && !self.allow_anonymous_callers
        {
            check.take(require_loopback(addresses));
        }

        let (((log, addresses), token), idle_timeout) =
            check.finish(log.zip(addresses).zip(token).zip(idle_timeout))?;
        Ok(ServerSettings { log, addresses, token, idle_timeout })
    }
}

/// Checks the addresses of a provisioner that has no token.
fn require_loopback(addresses: &[SocketAddr]) -> Result<(), String> {
    match addresses.iter().find(|address| !address.ip().to_canonical().is_loopback()) {
        None => Ok(()),
        Some(address) => Err(format!(
            "without a token, anyone who can reach {address} could remove resources; set \
             COUNTERPART_PROVISIONER_TOKEN or --provisioner-token-file, or, if the network \
             restricts access, COUNTERPART_ALLOW_ANONYMOUS_CALLERS=true (--allow-anonymous-callers)"
        )),
    }
}

/// The server must not end a request before the deadline of the service, which grows with the
/// patience.
fn limits_for(service: &Service) -> Limits {
    let usual = Limits::default();
    let request_timeout = usual.request_timeout.max(service.options().deadline.unwrap_or_default());
    Limits { requests: 64, request_timeout, ..usual }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_loopback_needs_no_token() {
        let addresses = [
            "127.0.0.1:80",
            "[::1]:80",
            "[::ffff:127.0.0.1]:80",
            "0.0.0.0:80",
            "[::]:80",
            "192.0.2.1:80",
        ];
        let exposed =
            addresses.map(|address| require_loopback(&[address.parse().unwrap()]).is_err());
        assert_eq!(exposed, [false, false, false, true, true, true]);
    }

    #[tokio::test]
    async fn a_request_may_last_longer_than_the_patience() {
        let folder = tempfile::tempdir().unwrap();
        let operations = Operations::open(&folder.path().join("operations.db")).await.unwrap();
        let provisioner = Provisioner::new().with_patience(Duration::from_mins(1));
        let service = provisioner.into_service(operations).await.unwrap();
        assert_eq!(limits_for(&service).request_timeout, Duration::from_secs(85));
    }
}
