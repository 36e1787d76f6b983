//! Runs a command in the application's folder, with its input and output sent over the network.

use std::os::unix::process::ExitStatusExt;

use counterpart_plugin_sdk::events::ExecEventSender;
use counterpart_plugin_sdk::operations::ExecError;
use counterpart_plugin_sdk::problem::{Invalid, NotFound};
use counterpart_plugin_sdk::types::exec_input::Input;
use counterpart_plugin_sdk::types::{ExecDone, ExecInput, ExecStart};
use counterpart_plugin_sdk::{Call, Interrupted, Outcome, Receiver};
use rustix::process::{Signal, kill_process};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWriteExt};
use tokio::process::{ChildStdin, Command};

use crate::group::Group;
use crate::site::Site;
use crate::stack::{StackState, machine};

/// Largest piece of output that is sent as one event.
const CHUNK: usize = 16 << 10;

/// The command of a request, with the folder and the variables of the application.
pub(crate) fn command(
    site: &Site,
    state: &StackState,
    start: &ExecStart,
) -> Result<Command, ExecError> {
    let [program, arguments @ ..] = start.command.as_slice() else {
        return Err(Invalid::new(Outcome::NothingChanged, "the command is empty").into());
    };
    let mut command = Command::new(program);
    if let Some(application) = &state.command {
        let process = site.last_process().map_err(machine(Outcome::NothingChanged))?;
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
    let stdin = child.stdin.take();
    let stdout = child.stdout.take();
    let stderr = child.stderr.take();
    let ended = async {
        tokio::try_join!(
            send(stdout, Output::Stdout, events),
            send(stderr, Output::Stderr, events)
        )?;
        Ok::<_, ExecError>(child.wait().await.map_err(machine(Outcome::Unknown))?)
    };
    let status = tokio::select! {
        status = ended => status?,
        Err(interrupted) = forward(input, stdin, &group) => return Err(interrupted.into()),
        () = call.cancelled() => return Err(Interrupted::Cancelled.into()),
    };
    // What the command has left in the background on purpose keeps running.
    group.release();
    Ok(ExecDone { exit_code: status.code().unwrap_or(-1), signal: status.signal() })
}

enum Output {
    Stdout,
    Stderr,
}

/// Sends everything that the command writes to a stream.
async fn send(
    stream: Option<impl AsyncRead + Unpin>,
    output: Output,
    events: &ExecEventSender,
) -> Result<(), Interrupted> {
    let Some(mut stream) = stream else { return Ok(()) };
    let mut buffer = vec![0; CHUNK];
    // The stream fails when the command has ended.
    while let Ok(length @ 1..) = stream.read(&mut buffer).await {
        let piece = buffer[..length].to_vec();
        match output {
            Output::Stdout => events.stdout(piece).await?,
            Output::Stderr => events.stderr(piece).await?,
        }
    }
    Ok(())
}

/// Passes on input and signals. It never completes without an error, since the end of the input
/// does not end the command.
async fn forward(
    mut input: Receiver<ExecInput>,
    stdin: Option<ChildStdin>,
    group: &Group,
) -> Result<(), Interrupted> {
    let mut stdin = stdin;
    while let Some(message) = input.message().await? {
        match message.input {
            Some(Input::Stdin(bytes)) => {
                // A command can end, or close its input, before it has read everything.
                let written = match &mut stdin {
                    Some(stdin) => stdin.write_all(&bytes).await,
                    None => Ok(()),
                };
                if written.is_err() {
                    stdin = None;
                }
            }
            Some(Input::StdinClosed(_)) => stdin = None,
            Some(Input::Signal(signal)) => {
                let _ =
                    Signal::from_named_raw(signal).map(|signal| kill_process(group.leader, signal));
            }
            // There is no terminal, and `start` is only the first message.
            Some(Input::Resize(_) | Input::Start(_)) | None => {}
        }
    }
    drop(stdin);
    std::future::pending().await
}
