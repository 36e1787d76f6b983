//! `counterpart-server serve`

use crate::settings::{ServeFlags, Settings};
use crate::start;
use counterpart_identity::flags::ACCESS_VARIABLES;
use counterpart_process::command::{CommandError, CommandResult, print};
use counterpart_process::settings::check_variables;
use counterpart_process::{Signal, Signals, log};
use std::process::ExitCode;

/// Without these, the server trusts all of the issuer's keys, serves its API, and withdraws no
/// relationship.
const OWN_ACCESS_VARIABLES: &[&str] =
    &["COUNTERPART_JWKS_FILE", "COUNTERPART_PROVIDER_BUNDLES", "COUNTERPART_RELATIONSHIPS_FILE"];

pub(super) fn run(flags: ServeFlags) -> CommandResult {
    let settings = flags.into_settings()?;
    log::start(settings.log);
    check_variables::<ServeFlags>(&[ACCESS_VARIABLES, OWN_ACCESS_VARIABLES].concat())?;
    super::moved::refuse_if_moved(&settings.database)?;
    tokio::runtime::Runtime::new()?.block_on(serve(settings))?;
    Ok(ExitCode::SUCCESS)
}

async fn serve(settings: Settings) -> Result<(), CommandError> {
    let mut signals = Signals::listen()?;
    let Some(started) = signals.unless_stopped(start(settings)).await else {
        return Ok(());
    };
    let server = started?;
    _ = print(&format!("listening on http://{}\n", server.address()))?;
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
