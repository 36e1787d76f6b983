//! Runs a command in the application's folder, with its input and output sent over the network.

use counterpart_plugin_sdk::events::ExecEventSender;
use counterpart_plugin_sdk::exec::relay;
use counterpart_plugin_sdk::operations::ExecError;
use counterpart_plugin_sdk::problem::NotFound;
use counterpart_plugin_sdk::types::{ExecDone, ExecInput, ExecStart};
use counterpart_plugin_sdk::{Call, Interrupted, Outcome, Receiver};
use tokio::process::Command;

use crate::group::Group;
use crate::site::Site;
use crate::stack::{StackState, refusal, unchanged};

/// The command of a request, with the folder and the variables of the application.
pub(crate) fn command(
    site: &Site,
    state: &StackState,
    start: &ExecStart,
) -> Result<Command, ExecError> {
    let [program, arguments @ ..] = start.command.as_slice() else {
        return Err(refusal("the command is empty").into());
    };
    let mut command = Command::new(program);
    if let Some(application) = &state.command {
        let process = site.last_process().map_err(unchanged)?;
        command = application.launch(site, process.port, &state.password).command(program).into();
    } else {
        command.current_dir(&site.folder).env("DATABASE", site.database());
    }
    command.args(arguments);
    Ok(command)
}

pub(crate) async fn run(
    mut command: Command,
    call: &Call,
    input: Receiver<ExecInput>,
    events: &ExecEventSender,
) -> Result<ExecDone, ExecError> {
    let (mut child, group) = Group::spawn(&mut command).map_err(|error| {
        NotFound::new(Outcome::NothingChanged, format!("the command cannot be started: {error}"))
    })?;
    let done = tokio::select! {
        done = relay(&mut child, input, events) => done?,
        () = call.cancelled() => return Err(Interrupted::Cancelled.into()),
    };
    // What the command has left in the background on purpose keeps running.
    group.release();
    Ok(done)
}
