//! The commands `init` and `serve`. The doc comments of flags are the texts of `--help`.

use crate::{Error, Manifest, Provider};
use axum::Router;
use clap::{Args, Parser, Subcommand};
use counterpart_process::{Signal, Signals};
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use tokio::net::TcpListener;

/// The place at which pods usually mount the Secret with the kubeconfig.
const MOUNTED: &str = "/var/run/secrets/kedge/kedge-provider-kubeconfig";

/// A provider for a platform with a Counterpart hub
#[derive(Debug, Parser)]
#[command(max_term_width = 110)]
struct CommandLine {
    /// Kubeconfig of the provider, which `counterpart-hub kubeconfig PROVIDER` prints
    #[arg(long, global = true, env = "KEDGE_PROVIDER_KUBECONFIG", value_name = "FILE", default_value = MOUNTED)]
    kubeconfig: PathBuf,
    /// CatalogEntry that replaces the one in the program
    #[arg(long, global = true, env = "KEDGE_CATALOGENTRY_FILE", value_name = "FILE")]
    catalog_entry: Option<PathBuf>,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Create or update the API of the provider, and enter the catalogue. It is safe to run this again
    Init(InitFlags),
    /// Run controllers, user interface and backend until SIGTERM or SIGINT
    Serve(ServeFlags),
}

#[derive(Debug, Args)]
struct InitFlags {
    /// Folder whose `*.yaml` files replace the schemas in the program: CustomResourceDefinitions or APIResourceSchemas
    #[arg(long, env = "KEDGE_SCHEMAS_DIR", value_name = "FOLDER")]
    schemas: Option<PathBuf>,
    /// Address at which the hub reaches this provider [default: the addresses in the catalogue entry]
    #[arg(long, env = "KEDGE_PROVIDER_URL", hide_env_values = true)]
    url: Option<String>,
    /// Groups that may bind the API directly, without the checks of the hub, such as `system:authenticated`
    #[arg(long, env = "KEDGE_BIND_GROUPS", value_name = "GROUPS", value_delimiter = ',')]
    bind_groups: Vec<String>,
}

#[derive(Debug, Args)]
struct ServeFlags {
    /// Address to listen on
    #[arg(long, env = "KEDGE_LISTEN_ADDRESS", default_value = "0.0.0.0")]
    address: IpAddr,
    /// Port to listen on
    #[arg(long, env = "PORT", default_value_t = 8081)]
    port: u16,
    /// Address of the hub. Without it, no heartbeats are sent
    #[arg(long, env = "KEDGE_HUB_URL", hide_env_values = true, value_name = "URL")]
    hub_url: Option<String>,
}

/// Runs the command line of a provider. Call it from `main`.
///
/// For `serve`, `start` is called within a Tokio runtime. It spawns the controllers and returns the routes.
pub fn run(manifest: Manifest, start: impl FnOnce(&Provider) -> Router) -> ExitCode {
    let line = CommandLine::parse();
    // The program may have installed a subscriber of its own.
    let _ = tracing_subscriber::fmt().with_writer(std::io::stderr).try_init();
    let runtime = tokio::runtime::Runtime::new().map_err(|error| Error::invalid("the runtime", error));
    match runtime.and_then(|runtime| runtime.block_on(line.execute(manifest, start))) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            if matches!(error, Error::Configuration(_)) { ExitCode::from(2) } else { ExitCode::FAILURE }
        }
    }
}

impl CommandLine {
    async fn execute(self, mut manifest: Manifest, start: impl FnOnce(&Provider) -> Router) -> Result<(), Error> {
        if let Some(path) = &self.catalog_entry {
            manifest.catalog_entry = read_file(path)?;
        }
        match self.command {
            Command::Init(flags) => {
                if let Some(folder) = &flags.schemas {
                    manifest.schemas = read_schemas(folder)?;
                }
                manifest.url = flags.url.or(manifest.url);
                manifest.bind_groups.extend(flags.bind_groups);
                let provider = Provider::open(manifest, &self.kubeconfig).await?;
                provider.bootstrap(|kind, name| println!("{kind} {name} is up to date")).await
            }
            Command::Serve(flags) => {
                let provider = Provider::open(manifest, &self.kubeconfig).await?;
                flags.serve(&provider, start(&provider)).await
            }
        }
    }
}

impl ServeFlags {
    async fn serve(self, provider: &Provider, routes: Router) -> Result<(), Error> {
        let mut signals = Signals::listen().map_err(|error| Error::invalid("the signal handlers", error))?;
        let shutdown = async move { while signals.next().await != Signal::Stop {} };
        let unusable = |error| Error::invalid(format_args!("port {}", self.port), error);
        let listener = TcpListener::bind((self.address, self.port)).await.map_err(unusable)?;
        println!("listening on http://{}", listener.local_addr().map_err(unusable)?);
        provider.serve(listener, routes, self.hub_url.as_deref().filter(|url| !url.is_empty()), shutdown).await
    }
}

fn read_file(path: &Path) -> Result<String, Error> {
    std::fs::read_to_string(path).map_err(|error| Error::invalid(path.display(), error))
}

fn read_schemas(folder: &Path) -> Result<Vec<String>, Error> {
    let paths = std::fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = paths.map_err(|error| Error::invalid(folder.display(), error))?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    if paths.is_empty() {
        // An export without schemas would take the API away from all tenants.
        return Err(Error::invalid(folder.display(), "the folder has no `*.yaml` file"));
    }
    paths.sort();
    paths.iter().map(|path| read_file(path)).collect()
}
