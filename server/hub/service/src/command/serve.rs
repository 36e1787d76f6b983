//! `counterpart-hub serve`

use crate::settings::{Options, ServeFlags, Settings};
use crate::start_with;
use counterpart_process::command::{CommandError, CommandResult, print};
use counterpart_process::settings::warn_about_unknown_variables;
use counterpart_process::{Signal, Signals, allow_open_files, log};
use std::process::ExitCode;

/// Enough for callers who wait for several slow providers, next to those of all others.
const CONNECTIONS: usize = 10_000;
/// For the control plane, the log, and connections beyond the limit.
const OTHER_FILES: usize = 512;

pub(super) fn run(flags: ServeFlags) -> CommandResult {
    let (mut settings, options) = flags.into_settings()?;
    settings.limits.connections = settings.limits.connections.max(affordable_connections());
    log::start(settings.log);
    warn_about_unknown_variables::<ServeFlags>();
    if settings.provider_hosts.has_useless_pattern() {
        tracing::warn!(
            "an item of --provider-hosts has a scheme, a port or a path, and matches no host"
        );
    }
    tokio::runtime::Runtime::new()?.block_on(serve(settings, options))?;
    Ok(ExitCode::SUCCESS)
}

/// Each connection of a caller can need another one to a provider.
fn affordable_connections() -> usize {
    let files = allow_open_files(2 * CONNECTIONS + OTHER_FILES);
    CONNECTIONS.min(files.saturating_sub(OTHER_FILES) / 2)
}

async fn serve(settings: Settings, options: Options) -> Result<(), CommandError> {
    let mut signals = Signals::listen()?;
    let Some(started) = signals.unless_stopped(start_with(settings, options)).await else {
        return Ok(());
    };
    let server = started?;
    print(&format!("listening on http://{}\n", server.address()))?;
    while signals.next().await != Signal::Stop {}
    server.stop().await;
    Ok(())
}
