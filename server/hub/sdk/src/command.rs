//! The commands `init` and `serve`. The doc comments of flags are the texts of `--help`.

use crate::{BootstrapOptions, Error, Hub, Manifest, Provider, files};
use axum::Router;
use clap::builder::BoolishValueParser;
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
use counterpart_process::settings::check_variables;
use counterpart_process::{LogFormat, Signal, Signals, log};
use std::ffi::OsString;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;
use tokio::net::TcpListener;

/// The place at which pods usually mount the Secret with the kubeconfig.
const MOUNTED: &str = "/var/run/secrets/kedge/kedge-provider-kubeconfig";
/// The place at which images usually have their schemas.
const BAKED: &str = "/etc/kedge/schemas";
/// The variables of `serve` that restrict access, so that a typo in one must stop the server.
const ACCESS_VARIABLES: &[&str] = &["KEDGE_HUB_CA_FILE", "KEDGE_LISTEN_ADDRESS"];

/// A provider for a Counterpart hub. Runs `serve` if no command is given
///
/// Empty environment variables are treated as unset.
#[derive(Parser)]
#[command(max_term_width = 110)]
struct CommandLine {
    #[command(flatten)]
    common: CommonFlags,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Args)]
struct CommonFlags {
    /// Provider's kubeconfig, as printed by `counterpart-hub kubeconfig PROVIDER`
    #[arg(long, global = true, env = "KEDGE_PROVIDER_KUBECONFIG", value_name = "FILE", default_value = MOUNTED)]
    kubeconfig: PathBuf,
    /// CatalogEntry to use instead of the built-in one
    #[arg(long, global = true, env = "KEDGE_CATALOGENTRY_FILE", value_name = "FILE")]
    catalog_entry: Option<PathBuf>,
    /// Provider name [default: the name in the catalog entry]
    #[arg(long, global = true, env = "KEDGE_PROVIDER_NAME")]
    name: Option<String>,
}

#[derive(Subcommand)]
enum Command {
    /// Create or update the provider's API and register it in the catalog. Safe to run more than
    /// once
    Init(InitFlags),
    /// Run the controllers, user interface and backend until SIGTERM or SIGINT
    ///
    /// If there's no kubeconfig at the default path, this logs a warning and serves only pages and
    /// public routes. Until the file appears, controllers wait, tools and handlers that take a
    /// `Caller` respond with 503, and heartbeats require `KEDGE_HUB_TOKEN`. A missing file at any
    /// other path is an error.
    ///
    /// If the hub rejects `KEDGE_HUB_TOKEN`, the provider also tries the token in its kubeconfig.
    Serve(ServeFlags),
}

#[derive(Args)]
struct InitFlags {
    /// Directory of CustomResourceDefinitions or APIResourceSchemas (`*.yaml` and `*.yml`) to use
    /// instead of the built-in schemas. Only the default directory may be missing or empty
    #[arg(long, env = "KEDGE_SCHEMAS_DIR", value_name = "FOLDER", default_value = BAKED)]
    schemas: PathBuf,
    /// Address that the hub uses to reach this provider [default: the addresses in the catalog
    /// entry]
    #[arg(long, env = "KEDGE_PROVIDER_URL", hide_env_values = true)]
    url: Option<String>,
    /// Groups that may bind the API directly, bypassing the hub's checks, such as
    /// `system:authenticated`
    ///
    /// Pass this flag on every run, or no groups are granted permission to bind the export. The hub
    /// doesn't need this grant, and users who bind directly bypass its checks.
    #[arg(long, env = "KEDGE_BIND_GROUPS", value_name = "GROUPS", value_delimiter = ',')]
    bind_groups: Vec<String>,
    /// How long to keep retrying while the control plane or the provider's workspace isn't ready
    #[arg(long, env = "KEDGE_INIT_WAIT", value_name = "SECONDS", default_value_t = 120)]
    wait: u64,
    /// Remove the fields that this release doesn't define, and continue even if tenants may lose
    /// objects, for example because a kind or stored version is removed
    ///
    /// If you remove a version that objects are stored in, kcp can no longer list the kind. A
    /// removed kind stays in tenants' workspaces, but your controllers can't reach its objects or
    /// remove their finalizers.
    ///
    /// Without this flag, `init` keeps removed fields as optional. For any other loss, it fails
    /// without changing anything, even if no tenant has any affected objects.
    #[arg(long, env = "KEDGE_ALLOW_DATA_LOSS", value_parser = BoolishValueParser::new())]
    allow_data_loss: bool,
    /// Keep exporting kinds that this release doesn't define, and warn instead of failing
    ///
    /// This lets a release start after a rollback from one that added a kind. `--allow-data-loss`
    /// takes precedence, and removes these kinds.
    #[arg(long, env = "KEDGE_KEEP_REMOVED_KINDS", value_parser = BoolishValueParser::new())]
    keep_removed_kinds: bool,
}

#[derive(Args)]
struct ServeFlags {
    /// Address to listen on
    #[arg(long, env = "KEDGE_LISTEN_ADDRESS", default_value = "0.0.0.0")]
    address: IpAddr,
    /// Port to listen on
    #[arg(long, env = "PORT", default_value_t = 8081)]
    port: u16,
    /// Hub URL. If unset, no heartbeats are sent. Heartbeats authenticate with KEDGE_HUB_TOKEN,
    /// falling back to the kubeconfig's token
    #[arg(long, env = "KEDGE_HUB_URL", hide_env_values = true, value_name = "URL")]
    hub_url: Option<String>,
    /// PEM file with the hub's CA certificates. If unset, the kubeconfig's CA is also trusted when
    /// its server is the hub [default: the system's certificates, or SSL_CERT_FILE]
    #[arg(long, env = "KEDGE_HUB_CA_FILE", value_name = "FILE")]
    hub_ca_file: Option<PathBuf>,
    /// Skip verifying the hub's certificate. For development only
    #[arg(long, env = "KEDGE_HUB_INSECURE", value_parser = BoolishValueParser::new())]
    hub_insecure: bool,
}

/// Runs the command line of a provider. Call it from `main`.
///
/// For `serve`, `start` is called within a Tokio runtime. It spawns the controllers and returns the
/// routes.
pub fn run(manifest: Manifest, start: impl FnOnce(&Provider) -> Router) -> ExitCode {
    let (common, command) = parse(std::env::args_os().collect());
    // This keeps a subscriber that the program has installed.
    log::start(LogFormat::Text);
    let execute = async {
        match command {
            Command::Init(flags) => flags.init(&common, manifest).await,
            Command::Serve(flags) => flags.serve(&common, manifest, start).await,
        }
    };
    let runtime = tokio::runtime::Runtime::new()
        .map_err(|error| Error::invalid("failed to start the async runtime", error));
    match runtime.and_then(|runtime| runtime.block_on(execute)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            if matches!(error, Error::Configuration(_)) {
                ExitCode::from(2)
            } else {
                ExitCode::FAILURE
            }
        }
    }
}

fn parse(mut arguments: Vec<OsString>) -> (CommonFlags, Command) {
    let matches = ignore_empty_variables(CommandLine::command()).get_matches_from(&arguments);
    let line = CommandLine::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
    let Some(command) = line.command else {
        arguments.push("serve".into());
        return parse(arguments);
    };
    (line.common, command)
}

/// Charts often render a value that is not set as an empty variable.
fn ignore_empty_variables(command: clap::Command) -> clap::Command {
    let is_empty = |flag: &clap::Arg| {
        flag.get_env().and_then(std::env::var_os).is_some_and(|value| value.is_empty())
    };
    command
        .mut_args(|flag| if is_empty(&flag) { flag.env(None) } else { flag })
        .mut_subcommands(ignore_empty_variables)
}

impl CommonFlags {
    /// Applies the flags to the manifest. The kubeconfig is not read yet.
    fn provider(&self, mut manifest: Manifest) -> Result<Provider, Error> {
        if let Some(path) = &self.catalog_entry {
            manifest.catalog_entry = files::read_entry(path)?;
        }
        let mut entry = manifest.parse_entry()?.object;
        entry.metadata.name = self.name.clone().or(entry.metadata.name);
        Ok(Provider::new(manifest, entry, &self.kubeconfig))
    }
}

impl InitFlags {
    async fn init(self, common: &CommonFlags, mut manifest: Manifest) -> Result<(), Error> {
        if let Some(schemas) = self.read_schemas()? {
            manifest.schemas = schemas;
        }
        manifest.url = self.url.or(manifest.url);
        manifest.bind_groups.extend(self.bind_groups);
        let provider = common.provider(manifest)?;
        provider.plane()?;
        let options = BootstrapOptions::default().wait(Duration::from_secs(self.wait));
        let options = if self.allow_data_loss { options.allow_data_loss() } else { options };
        let options = if self.keep_removed_kinds { options.keep_removed_kinds() } else { options };
        provider
            .bootstrap_with(&options, |kind, name| println!("{kind} {name} is up to date"))
            .await
    }

    /// Returns `None` if the schemas in the program apply.
    fn read_schemas(&self) -> Result<Option<Vec<String>>, Error> {
        let is_default = self.schemas == Path::new(BAKED);
        if is_default && is_absent(&self.schemas) {
            return Ok(None);
        }
        match files::read_schemas(&self.schemas)? {
            schemas if !schemas.is_empty() => Ok(Some(schemas)),
            _ if is_default => Ok(None),
            // An export without schemas would take the API away from all tenants.
            _ => Err(Error::invalid(
                self.schemas.display(),
                "the directory contains no `*.yaml` files",
            )),
        }
    }
}

impl ServeFlags {
    async fn serve(
        self,
        common: &CommonFlags,
        manifest: Manifest,
        start: impl FnOnce(&Provider) -> Router,
    ) -> Result<(), Error> {
        check_variables::<CommandLine>(ACCESS_VARIABLES)
            .map_err(|invalid| Error::Configuration(invalid.to_string()))?;
        let provider = common.provider(manifest)?;
        // A pod may leave the Secret out of this container. Any other path that is missing is a
        // mistake.
        if common.kubeconfig != Path::new(MOUNTED) || !is_absent(&common.kubeconfig) {
            provider.plane()?;
        }
        let hub = self.hub()?;
        let routes = start(&provider);
        let mut signals = Signals::listen()
            .map_err(|error| Error::invalid("failed to install signal handlers", error))?;
        let shutdown = async move { while signals.next().await != Signal::Stop {} };
        let unusable =
            |error| Error::invalid(format_args!("failed to listen on port {}", self.port), error);
        let listener = TcpListener::bind((self.address, self.port)).await.map_err(unusable)?;
        println!("listening on http://{}", listener.local_addr().map_err(unusable)?);
        provider.serve_with(listener, routes, hub, shutdown).await
    }

    fn hub(&self) -> Result<Option<Hub>, Error> {
        let Some(url) = self.hub_url.as_deref().filter(|url| !url.is_empty()) else {
            tracing::info!("no heartbeats are sent, because KEDGE_HUB_URL is not set");
            return Ok(None);
        };
        let mut hub = Hub::new(url);
        // The token has no flag, since other users of a machine can read arguments.
        if let Some(token) =
            std::env::var("KEDGE_HUB_TOKEN").ok().filter(|token| !token.trim().is_empty())
        {
            hub = hub.with_token(token.trim());
        }
        if let Some(path) = &self.hub_ca_file {
            hub = hub.with_authority(path)?;
        }
        Ok(Some(if self.hub_insecure { hub.without_verification() } else { hub }))
    }
}

/// A path that cannot be examined is not absent, so that reading it reports the reason.
fn is_absent(path: &Path) -> bool {
    matches!(path.try_exists(), Ok(false))
}
