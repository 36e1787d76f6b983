//! The command `counterpart-plane`.

use clap::Parser;
use counterpart_plane::{Plane, Settings};
use counterpart_process::command::{CommandResult, exit_code, print};
use counterpart_process::{Failure, LogFormat, Signal, Signals, log};
use std::fs::{OpenOptions, Permissions};
use std::io::Write as _;
use std::net::SocketAddr;
use std::os::unix::fs::{OpenOptionsExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// A small kcp-like control plane for evaluation and testing
///
/// It doesn't support TLS, replicas or much of Kubernetes. Use real kcp for anything important.
#[derive(Debug, Parser)]
#[command(name = "counterpart-plane", version, max_term_width = 110)]
struct Flags {
    /// Address to listen on
    #[arg(long, env = "COUNTERPART_PLANE_LISTEN", default_value = "127.0.0.1:6443")]
    listen: SocketAddr,
    /// Address that clients connect to, such as `http://plane:6443`, if it differs from the listen
    /// address
    #[arg(long, env = "COUNTERPART_PLANE_URL", hide_env_values = true)]
    url: Option<String>,
    /// File to store objects in. Without it, they're lost on exit
    ///
    /// The data file survives the process being killed, but not necessarily a power failure. It
    /// contains secrets in plain text, and is compacted at startup.
    #[arg(long, env = "COUNTERPART_PLANE_DATA")]
    data: Option<PathBuf>,
    /// File to write the administrator's kubeconfig to, for `kubectl --kubeconfig`
    #[arg(long, env = "COUNTERPART_PLANE_KUBECONFIG")]
    kubeconfig: Option<PathBuf>,
    /// Administrator token [default: randomly generated]
    #[arg(long, env = "COUNTERPART_PLANE_TOKEN", hide_env_values = true)]
    token: Option<String>,
}

fn main() -> ExitCode {
    exit_code(run(Flags::parse()))
}

fn run(flags: Flags) -> CommandResult {
    log::start(LogFormat::Text);
    tokio::runtime::Runtime::new()?.block_on(serve(flags))
}

async fn serve(flags: Flags) -> CommandResult {
    let mut signals = Signals::listen()?;
    let settings = Settings {
        listen: flags.listen,
        url: flags.url,
        admin_token: flags.token,
        data: flags.data,
    };
    let plane = Plane::start(settings)
        .await
        .map_err(|error| Failure::new(format!("failed to start: {error}")))?;
    tracing::warn!(
        "this control plane is for trying and testing; use a real kcp for everything that matters"
    );
    if let Some(path) = &flags.kubeconfig {
        // Only now does a new data file exist, which may have been given the same path.
        check_replaceable(path)?;
        write_private(path, &plane.kubeconfig()).map_err(|error| Failure::in_file(path, &error))?;
    }
    _ = print(&format!("listening on {}\n", plane.url()))?;
    while signals.next().await != Signal::Stop {}
    Ok(ExitCode::SUCCESS)
}

/// Refuses to replace a file that no plane has written, such as the user's own kubeconfig.
fn check_replaceable(path: &Path) -> Result<(), Failure> {
    let text = path.is_file().then(|| std::fs::read(path)).transpose();
    let text = text.map_err(|error| Failure::in_file(path, &error))?.unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    // The user may have merged the plane's clusters with their own.
    let own_clusters = text.matches("://kcp-admin:").count();
    let clusters = text.replace('"', "").matches("server: ").count();
    if text.is_empty() || own_clusters > 0 && own_clusters == clusters {
        return Ok(());
    }
    Err(Failure::new(format!(
        "`{}` isn't a kubeconfig of this program, and would be replaced; choose another path",
        path.display()
    )))
}

/// Writes a file that only its owner may read, since it contains a token.
fn write_private(path: &Path, text: &str) -> std::io::Result<()> {
    let mut file =
        OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(path)?;
    if file.metadata()?.is_file() {
        file.set_permissions(Permissions::from_mode(0o600))?;
    }
    file.write_all(text.as_bytes())
}
