//! The commands.

mod apply;
mod arguments;
mod state;

use std::io::Write;
use std::process::ExitCode;

use clap::Parser;
use control_plane::{
    ControlError, ControlPlane, Files, Inspected, Inspection, Options, Scope, mask_secrets,
};
use counterpart_clients::console::{Failure, JsonFlag, Progress, print};
use counterpart_clients::journal::LockWait;
use counterpart_core::redaction::redact;
use serde::Serialize;

use self::arguments::{Command, CommandLine};
use crate::text;

/// The exit code of `drift --exit-code` if a resource has drifted.
const DRIFTED: u8 = 3;

pub(crate) fn run() -> Result<ExitCode, Failure> {
    let arguments = CommandLine::try_parse().map_err(|error| {
        let message = error.to_string();
        if hide_passwords(&message) == message {
            error.exit();
        }
        Failure::usage(message.trim_start_matches("error: ").trim_end())
    });
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    arguments.and_then(|arguments| runtime.block_on(execute(arguments))).map_err(|failure| {
        match failure {
            Failure::Work(message) => Failure::Work(hide_passwords(&message)),
            Failure::Usage(message) => Failure::Usage(hide_passwords(&message)),
        }
    })
}

/// Errors repeat an argument that is in the wrong place, and it may be the address of the state.
fn hide_passwords(message: &str) -> String {
    let arguments = std::env::args_os().map(|argument| argument.to_string_lossy().into_owned());
    let addresses = arguments.filter(|argument| has_password(argument)).map(|argument| {
        let flag = argument.strip_prefix("--").and_then(|flag| flag.split_once('='));
        flag.map_or(argument.as_str(), |(_, value)| value).to_owned()
    });
    redact(message, addresses, "(a URL containing a password)")
}

/// Whether an argument looks like an address with a password, even a mistyped one.
fn has_password(argument: &str) -> bool {
    argument.contains("password=")
        || argument.rsplit_once('@').is_some_and(|(user, _)| user.matches(':').count() > 1)
}

async fn execute(arguments: CommandLine) -> Result<ExitCode, Failure> {
    let CommandLine { files, polling, json, lock, command } = arguments;
    let read = Files::read(&files.application, &files.catalogue)
        .map_err(|error| Failure::usage(error.to_string()))?;
    read.warnings().iter().for_each(|warning| inform(warning));
    let location = files.state(&read)?;
    let options =
        Options { polling: polling.into(), progress: Progress::new(json), ..Options::default() };
    let unknown_effects = read.unknown_effects();
    let control = ControlPlane::new(read, &location, options).await?;
    control.set_lock_wait(LockWait::new(lock, inform)).await;
    let output = Output(json);
    let result = match command {
        Command::Plan { planning, out } => {
            apply::plan(&control, &planning.scope(), out.as_deref(), output).await
        }
        Command::Apply(flags) => apply::apply(&control, &flags, output).await,
        Command::Drift { environment, exit_code } => {
            let inspected = drift(&control, &environment.scope(), output).await?;
            if exit_code && inspected.iter().any(Inspected::has_drifted) {
                return Ok(ExitCode::from(DRIFTED));
            }
            Ok(())
        }
        Command::Status { environment, show_secrets } => {
            control.require_state().await.map_err(failure)?;
            let mut records = control.records_in(&environment.scope()).await.map_err(failure)?;
            for record in &mut records {
                let outputs = record.outputs.clone();
                control.conceal(record);
                if show_secrets {
                    record.outputs = outputs;
                }
            }
            output.show(&records, |records| text::status(records))
        }
        Command::History { limit } => {
            control.require_state().await.map_err(failure)?;
            let history = text::History {
                entries: control.history(limit).await?,
                authors: control.authors().await?,
            };
            output.show(&history, text::history)
        }
        Command::Import { resource, known_as } => {
            state::import(&control, &resource, known_as.as_deref(), output).await
        }
        Command::Forget { resource, yes } => state::forget(&control, &resource, yes, output).await,
        Command::State(command) => state::run(&control, command, unknown_effects, output).await,
    };
    result.map(|()| ExitCode::SUCCESS)
}

async fn drift(
    control: &ControlPlane,
    scope: &Scope,
    output: Output,
) -> Result<Vec<Inspected>, Failure> {
    control.require_state().await.map_err(failure)?;
    let mut inspected = control.inspect_in(scope).await.map_err(failure)?;
    inspected.iter_mut().for_each(|found| control.conceal_inspected(found));
    let records = control.records_in(scope).await.map_err(failure)?;
    let tools = records.iter().filter(|record| record.key.environment.is_none()).count();
    output.show(&inspected, |inspected| text::drift(inspected, tools))?;
    fail_if_unknown(
        inspected.iter().filter(|found| matches!(found.inspection, Inspection::Unknown(_))).count(),
    )?;
    Ok(inspected)
}

fn fail_if_unknown(count: usize) -> Result<(), Failure> {
    if count == 0 {
        Ok(())
    } else {
        Err(Failure::work(format!("failed to determine the state of {count} resource(s)")))
    }
}

fn failure(error: ControlError) -> Failure {
    if let ControlError::Refused(reason) = error { Failure::Usage(reason) } else { error.into() }
}

/// Writes a line to standard error. If that is closed, there is no other place.
fn inform(line: &str) {
    let _ = writeln!(std::io::stderr(), "{line}");
}

/// Prints results as text or as JSON.
#[derive(Clone, Copy)]
struct Output(JsonFlag);

impl Output {
    fn is_json(self) -> bool {
        self.0.json
    }

    fn show<T: Serialize>(self, value: &T, text: impl FnOnce(&T) -> String) -> Result<(), Failure> {
        if !self.is_json() {
            return print(&text(value));
        }
        let mut json = serde_json::to_value(value)?;
        mask_secrets(&mut json);
        print(&format!("{json:#}\n"))
    }
}
