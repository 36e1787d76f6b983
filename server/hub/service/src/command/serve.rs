//! `counterpart-hub serve`

use crate::settings::{ACCESS_VARIABLES, ServeFlags, Settings};
use crate::start;
use counterpart_identity::flags::ACCESS_VARIABLES as TOKEN_VARIABLES;
use counterpart_process::command::{CommandError, CommandResult, print};
use counterpart_process::settings::check_variables;
use counterpart_process::{Signal, Signals, allow_open_files, log};
use std::process::ExitCode;

/// Enough for callers who wait for several slow providers, next to those of all others.
const CONNECTIONS: usize = 10_000;
/// For the control plane, the log, and connections beyond the limit.
const OTHER_FILES: usize = 512;

pub(super) fn run(flags: ServeFlags) -> CommandResult {
    let mut settings = flags.into_settings()?;
    settings.limits.connections = settings.limits.connections.max(affordable_connections());
    log::start(settings.log);
    check_variables::<ServeFlags>(&[ACCESS_VARIABLES, TOKEN_VARIABLES].concat())?;
    if settings.provider_hosts.has_useless_pattern() {
        tracing::warn!(
            "an item of --provider-hosts has a scheme, a port or a path, and matches no host"
        );
    }
    tokio::runtime::Runtime::new()?.block_on(serve(settings))?;
    Ok(ExitCode::SUCCESS)
}

/// Each connection of a caller can need another one to a provider.
fn affordable_connections() -> usize {
    let files = allow_open_files(2 * CONNECTIONS + OTHER_FILES);
    CONNECTIONS.min(files.saturating_sub(OTHER_FILES) / 2)
}

async fn serve(settings: Settings) -> Result<(), CommandError> {
    let mut signals = Signals::listen()?;
    let Some(started) = signals.unless_stopped(start(settings)).await else {
        return Ok(());
    };
    let server = started?;
    _ = print(&format!("listening on http://{}\n", server.address()))?;
    while signals.next().await != Signal::Stop {}
    server.stop().await;
    Ok(())
}
