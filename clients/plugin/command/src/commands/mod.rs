//! The commands, one function each.

mod apply;
mod consent;
mod data;
mod deploy;
mod destroy;
mod exec;
mod lists;
mod missing;
mod native_state;
mod plans;
mod preview;
mod providers;
mod recover;
mod refresh;
mod renames;
mod review;
mod state;
mod teardown;
mod unapplied_edits;
mod views;
mod words;

use std::process::ExitCode;
use std::sync::Arc;

use counterpart_clients::console::{Failure, JsonFlag, exit_code};
use plugin::client::Client;
use plugin::types::StackResult;

use self::words::Words;
use crate::arguments::{Arguments, Command, Limit};
use crate::host::Host;
use crate::reporter::Reporter;
use crate::session::Session;

/// Why the program ends without success.
struct Exit {
    failure: Failure,
    /// Replaces the exit code of the failure.
    code: Option<u8>,
}

impl From<Failure> for Exit {
    fn from(failure: Failure) -> Self {
        Self { failure, code: None }
    }
}

pub(crate) async fn run(Arguments { common, command }: Arguments) -> ExitCode {
    let reporter = Arc::new(Reporter::new(JsonFlag { json: common.json }, &command));
    let host = Host::new(common, Arc::clone(&reporter));
    let Err(Exit { failure, code }) = Box::pin(dispatch(host, command)).await else {
        return ExitCode::SUCCESS;
    };
    let usual = exit_code(Err(reporter.end_with(failure)));
    code.map_or(usual, ExitCode::from)
}

async fn dispatch(host: Host, command: Command) -> Result<(), Exit> {
    Ok(match command {
        Command::Providers(command) => providers::run(&host, command).await,
        Command::Validate { environment } => {
            plans::validate(&host.project()?, environment.as_deref()).await
        }
        Command::Plan(arguments) => plans::plan(&host.project()?, &arguments).await,
        Command::Preview(arguments) => return plans::preview(&host.project()?, &arguments).await,
        Command::Cost(stack) => plans::cost(&host.project()?, &stack).await,
        Command::Apply(arguments) => apply::apply(&host.project()?, &arguments).await,
        Command::Deploy(arguments) => deploy::deploy(&host.project()?, &arguments).await,
        Command::Refresh(arguments) => refresh::refresh(&host.project()?, &arguments).await,
        Command::Destroy(arguments) => destroy::destroy(&host.project()?, &arguments).await,
        Command::Teardown(arguments) => teardown::teardown(&host.project()?, &arguments).await,
        Command::Status(arguments) => views::status(&host.project()?, &arguments).await,
        Command::Logs(arguments) => views::logs(&host.project()?, arguments).await,
        Command::Exec(arguments) => return exec::exec(&host.project()?, arguments).await,
        Command::Outputs(arguments) => views::outputs(&host.project()?, arguments).await,
        Command::Credentials(arguments) => views::credentials(&host.project()?, arguments).await,
        Command::Backup(arguments) => data::backup(&host.project()?, &arguments).await,
        Command::Backups(stack) => data::backups(&host.project()?, &stack).await,
        Command::Restore(arguments) => data::restore(&host.project()?, &arguments).await,
        Command::History(arguments) => lists::history(&host.project()?, &arguments).await,
        Command::Stacks => lists::stacks(&host.project()?).await,
        Command::State(command) => state::run(&host.project()?, command).await,
        Command::ImportState(arguments) => native_state::import(&host.project()?, &arguments).await,
        Command::ExportState(arguments) => native_state::export(&host.project()?, &arguments).await,
        Command::Recover(arguments) => recover::recover(&host.project()?, &arguments).await,
    }?)
}

/// The provider, with the limit that the user has chosen.
fn client(session: &Session<'_>, limit: Limit) -> Client {
    limit.timeout.map_or_else(
        || (*session.provider).clone(),
        |timeout| session.provider.with_timeout(timeout),
    )
}

/// Prints the result of an operation and its warnings.
fn report(session: &Session<'_>, summary: &str, done: &StackResult) -> Result<(), Failure> {
    report_with(session, summary, done, &Words::default())
}

fn report_with(
    session: &Session<'_>,
    summary: &str,
    done: &StackResult,
    words: &Words,
) -> Result<(), Failure> {
    for warning in &done.warnings {
        session.reporter.note(&format!("warning: {}", warning.message));
    }
    session.reporter.done(&words.counts(summary, done.counts))
}
