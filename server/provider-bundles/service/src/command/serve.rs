//! `counterpart-server serve`

use crate::settings::{Options, ServeFlags, Settings};
use crate::start_with_options;
use counterpart_process::command::{CommandError, CommandResult, print};
use counterpart_process::settings::warn_about_unknown_variables;
use counterpart_process::{Signal, Signals, log};
use std::process::ExitCode;

pub(super) fn run(flags: ServeFlags) -> CommandResult {
    let (settings, options) = flags.into_settings()?;
    log::start(settings.log);
    warn_about_unknown_variables::<ServeFlags>();
    if options.postgres.is_none()
        && let Some(warning) = super::moved::warning(&settings.database)
    {
        tracing::warn!("{warning}");
    }
    tokio::runtime::Runtime::new()?.block_on(serve(settings, options))?;
    Ok(ExitCode::SUCCESS)
}

async fn serve(settings: Settings, options: Options) -> Result<(), CommandError> {
    let mut signals = Signals::listen()?;
    let Some(started) = signals.unless_stopped(start_with_options(settings, options)).await else {
        return Ok(());
    };
    let server = started?;
    print(&format!("listening on http://{}\n", server.address()))?;
    loop {
        match signals.next().await {
            Signal::Hangup => server.reload_relationships().await,
            Signal::User1 => server.redrive_events().await,
            Signal::Stop => break,
        }
    }
    server.stop().await;
    Ok(())
}
