//! The commands. The doc comments of flags and commands are the texts of `--help`.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Parser, Subcommand};
use control_plane::{ChangeOutcome, ControlPlane, OnFailure, Options, Plan, Polling, ResourceKey, read_files};
use counterpart_console::{Failure, JsonFlag, Progress, YesFlag, print};
use provisioner::types::Action;
use serde::Serialize;
use serde_json::json;

use crate::text;

/// Plans and applies the resources of an application through provisioners
///
/// The exit code is 0 for success, 1 if the work has failed, and 2 if the command line or a file is wrong.
#[derive(Debug, Parser)]
#[command(name = "counterpart-control", version, max_term_width = 110)]
struct CommandLine {
    #[command(flatten)]
    files: FileFlags,
    #[command(flatten)]
    polling: PollingFlags,
    #[command(flatten)]
    json: JsonFlag,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Ask the provisioners for the present state, and show the changes that `apply` would make
    Plan,
    /// Make the changes; ask before a resource is removed
    ///
    /// If an earlier `apply` was killed, its operations are continued first.
    Apply {
        #[command(flatten)]
        yes: YesFlag,
    },
    /// Show resources that were changed or removed by others
    Drift,
    /// Show the recorded resources with their outputs, without asking the provisioners
    Status,
    /// Show the latest changes with their outcomes
    History {
        /// The number of changes
        #[arg(long, default_value_t = 50)]
        limit: u32,
    },
}

#[derive(Debug, Args)]
struct FileFlags {
    /// The application: its resources and their settings
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_APPLICATION",
        default_value = "application.yaml",
        value_name = "FILE"
    )]
    application: PathBuf,
    /// The catalogue: the known types and their provisioners
    #[arg(long, global = true, env = "COUNTERPART_CATALOGUE", default_value = "catalogue.yaml", value_name = "FILE")]
    catalogue: PathBuf,
    /// The record of what was applied; created if it is missing
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_STATE",
        default_value = ".counterpart/control.db",
        value_name = "FILE"
    )]
    state: PathBuf,
}

#[derive(Debug, Args)]
struct PollingFlags {
    /// The time between two requests for the progress of an operation
    #[arg(long, global = true, env = "COUNTERPART_POLL_INTERVAL", default_value = "10s", value_name = "TIME")]
    poll_interval: humantime::Duration,
    /// The longest time that an operation may take
    #[arg(long, global = true, env = "COUNTERPART_OPERATION_LIMIT", default_value = "30m", value_name = "TIME")]
    operation_limit: humantime::Duration,
    /// Keep polling if a provisioner does not respond properly, instead of giving up its operation
    #[arg(long, global = true)]
    keep_polling: bool,
}

pub(crate) fn run() -> Result<(), Failure> {
    let arguments = CommandLine::parse();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(execute(arguments))
}

async fn execute(arguments: CommandLine) -> Result<(), Failure> {
    let CommandLine { files, polling, json, command } = arguments;
    let read = read_files(&files.application, &files.catalogue).map_err(|error| Failure::usage(error.to_string()))?;
    let options = Options { polling: polling.into(), progress: Progress::new(json), ..Options::default() };
    let control = ControlPlane::open(read, &files.state, options).await?;
    let output = Output(json);
    match command {
        Command::Plan => {
            let plan = control.plan().await?;
            output.show(&plan, text::plan)?;
            let objections = plan.changes.iter().filter(|change| change.objection.is_some()).count();
            fail_if(objections, plan.changes.len(), "changes cannot be made")
        }
        Command::Apply { yes } => apply(&control, yes, output).await,
        Command::Drift => output.show(&control.inspect().await?, |inspected| text::drift(inspected)),
        Command::Status => {
            let records: Vec<_> = control.records().await?.into_values().collect();
            output.show(&records, |records| text::status(records))
        }
        Command::History { limit } => output.show(&text::Entries(control.history(limit).await?), text::history),
    }
}

async fn apply(control: &ControlPlane, yes: YesFlag, output: Output) -> Result<(), Failure> {
    let _lock = control.lock().await?;
    let resumed = control.resume().await?;
    let plan = control.plan().await?;
    if !output.is_json() {
        print(&text::resumed(&resumed))?;
        print(&text::plan(&plan))?;
    }
    let removed = plan.changes.iter().filter(|change| change.action == Action::Removed);
    let removed: Vec<String> = removed.map(|change| format!("`{}`", change.key)).collect();
    let question = format!("A removal deletes all data of a resource. Remove {}?", text::list(&removed));
    if !removed.is_empty() && !plan.has_errors() && !yes.confirm(&question)? {
        return Err(Failure::work("nothing was changed"));
    }
    let Plan { changes, notes } = plan;
    let outcomes = control.apply(changes.clone()).await?;
    if output.is_json() {
        let with_key = |outcomes: &BTreeMap<ResourceKey, ChangeOutcome>| -> Vec<_> {
            outcomes.iter().map(|(resource, outcome)| json!({ "resource": resource, "result": outcome })).collect()
        };
        let report = json!({
            "resumed": with_key(&resumed), "changes": changes, "notes": notes, "outcomes": with_key(&outcomes),
        });
        output.show(&report, |_| String::new())?;
    } else {
        print(&text::outcomes(&outcomes))?;
    }
    let failed = outcomes.values().filter(|outcome| !outcome.is_success()).count();
    fail_if(failed, outcomes.len(), "changes were not made")
}

fn fail_if(count: usize, all: usize, what: &str) -> Result<(), Failure> {
    if count == 0 { Ok(()) } else { Err(Failure::work(format!("{count} of {all} {what}"))) }
}

/// Prints results as text or as JSON.
#[derive(Clone, Copy)]
struct Output(JsonFlag);

impl Output {
    fn is_json(self) -> bool {
        self.0.json
    }
    fn show<T: Serialize>(self, value: &T, text: impl FnOnce(&T) -> String) -> Result<(), Failure> {
        let text = if self.is_json() { serde_json::to_string_pretty(value)? + "\n" } else { text(value) };
        print(&text)
    }
}

impl From<PollingFlags> for Polling {
    fn from(flags: PollingFlags) -> Self {
        let (interval, limit): (Duration, Duration) = (flags.poll_interval.into(), flags.operation_limit.into());
        let on_failure = if flags.keep_polling { OnFailure::Continue } else { OnFailure::Fail };
        Self { interval, limit, on_failure }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn the_command_line_is_consistent() {
        CommandLine::command().debug_assert();
    }
}
