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
use crate::arguments::{Arguments, Command, Limit, ProjectCommand};
use crate::host::{Host, Project};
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
    match command {
        Command::Providers(command) => Ok(providers::run(&host, command).await?),
        Command::Project(command) => run_in_project(&host.project()?, command).await,
    }
}

async fn run_in_project(project: &Project, command: ProjectCommand) -> Result<(), Exit> {
    Ok(match command {
        ProjectCommand::Validate { environment } => {
            plans::validate(project, environment.as_deref()).await
        }
        ProjectCommand::Plan(arguments) => plans::plan(project, &arguments).await,
        ProjectCommand::Preview(arguments) => return plans::preview(project, &arguments).await,
        ProjectCommand::Cost(stack) => plans::cost(project, &stack).await,
        ProjectCommand::Apply(arguments) => apply::apply(project, &arguments).await,
        ProjectCommand::Deploy(arguments) => deploy::deploy(project, &arguments).await,
        ProjectCommand::Refresh(arguments) => refresh::refresh(project, &arguments).await,
        ProjectCommand::Destroy(arguments) => destroy::destroy(project, &arguments).await,
        ProjectCommand::Teardown(arguments) => teardown::teardown(project, &arguments).await,
        ProjectCommand::Status(arguments) => views::status(project, &arguments).await,
        ProjectCommand::Logs(arguments) => views::logs(project, arguments).await,
        ProjectCommand::Exec(arguments) => return exec::exec(project, arguments).await,
        ProjectCommand::Outputs(arguments) => views::outputs(project, arguments).await,
        ProjectCommand::Credentials(arguments) => views::credentials(project, arguments).await,
        ProjectCommand::Backup(arguments) => data::backup(project, &arguments).await,
        ProjectCommand::Backups(stack) => data::backups(project, &stack).await,
        ProjectCommand::Restore(arguments) => data::restore(project, &arguments).await,
        ProjectCommand::History(arguments) => lists::history(project, &arguments).await,
        ProjectCommand::Stacks => lists::stacks(project).await,
        ProjectCommand::State(command) => state::run(project, command).await,
        ProjectCommand::ImportState(arguments) => native_state::import(project, &arguments).await,
        ProjectCommand::ExportState(arguments) => native_state::export(project, &arguments).await,
        ProjectCommand::Recover(arguments) => recover::recover(project, &arguments).await,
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
