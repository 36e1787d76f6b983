//! Connects the user's command to the input and output of `exec`.

use std::os::unix::process::ExitStatusExt;
use std::process::Stdio;

use counterpart_plugin_sdk::events::ExecEventSender;
use counterpart_plugin_sdk::operations::ExecError;
use counterpart_plugin_sdk::problem::Upstream;
use counterpart_plugin_sdk::types::exec_input::Input;
use counterpart_plugin_sdk::types::{ExecDone, ExecInput};
use counterpart_plugin_sdk::{Interrupted, Outcome, Receiver};
use rustix::process::{Pid, Signal, kill_process};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWriteExt};
use tokio::process::{ChildStdin, Command};

use crate::failure::machine;

/// Largest piece of output that is sent as one event.
const CHUNK: usize = 16 << 10;

/// The command stays in the provider's process group, so the host ends whatever it leaves behind.
pub(crate) async fn run(
    mut command: Command,
    input: Receiver<ExecInput>,
    events: &ExecEventSender,
) -> Result<ExecDone, ExecError> {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().map_err(machine("start `commands.exec`"))?;
    let process = child.id().and_then(|id| Pid::from_raw(id.cast_signed()));
    let stdin = child.stdin.take();
    let stdout = child.stdout.take();
    let stderr = child.stderr.take();
    let ended = async {
        tokio::try_join!(
            send(stdout, Stream::Output, events),
            send(stderr, Stream::Errors, events)
        )?;
        Ok::<_, ExecError>(
            child
                .wait()
                .await
                .map_err(|error| Upstream::new(Outcome::Unknown, error.to_string()))?,
        )
    };
    let status = tokio::select! {
        status = ended => status?,
        Err(interrupted) = forward(input, stdin, process) => return Err(interrupted.into()),
    };
    Ok(ExecDone { exit_code: status.code().unwrap_or(-1), signal: status.signal() })
}

enum Stream {
    Output,
    Errors,
}

async fn send(
    pipe: Option<impl AsyncRead + Unpin>,
    stream: Stream,
    events: &ExecEventSender,
) -> Result<(), Interrupted> {
    let Some(mut pipe) = pipe else { return Ok(()) };
    let mut buffer = vec![0; CHUNK];
    while let Ok(length @ 1..) = pipe.read(&mut buffer).await {
        let piece = buffer[..length].to_vec();
        match stream {
            Stream::Output => events.stdout(piece).await?,
            Stream::Errors => events.stderr(piece).await?,
        }
    }
    Ok(())
}

async fn forward(
    mut input: Receiver<ExecInput>,
    mut stdin: Option<ChildStdin>,
    process: Option<Pid>,
) -> Result<(), Interrupted> {
    while let Some(message) = input.message().await? {
        match message.input {
            Some(Input::Stdin(bytes)) => {
                if let Some(stdin) = &mut stdin {
                    // A command need not read all of its input.
                    let _ = stdin.write_all(&bytes).await;
                }
            }
            Some(Input::StdinClosed(_)) => stdin = None,
            Some(Input::Signal(signal)) => {
                if let Some((process, signal)) = process.zip(Signal::from_named_raw(signal)) {
                    let _ = kill_process(process, signal);
                }
            }
            Some(Input::Resize(_) | Input::Start(_)) | None => {}
        }
    }
    Ok(())
}
