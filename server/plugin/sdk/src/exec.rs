//! Connects a local process to the input and output of `exec`.

use std::os::unix::process::ExitStatusExt;

use rustix::process::{Pid, Signal, kill_process};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWriteExt};
use tokio::process::{Child, ChildStdin};

use crate::events::ExecEventSender;
use crate::operations::ExecError;
use crate::problem::Upstream;
use crate::types::exec_input::Input;
use crate::types::{ExecDone, ExecInput};
use crate::{Interrupted, Outcome, Receiver};

/// Largest piece of output that is sent as one event.
const CHUNK: usize = 16 << 10;

/// Passes the host's input and signals to a process, and sends its output as events.
///
/// Only piped streams are connected, and there's no terminal. Signals only reach the process, not
/// its group, and the end of the input closes stdin.
///
/// This returns once the process has ended and its output is closed, so a background job that keeps
/// the output open delays it. A process that a signal has ended has the exit code -1.
///
/// An error or a dropped future leaves the process running, unless it has `kill_on_drop`:
///
/// ```
/// use std::process::Stdio;
///
/// use counterpart_plugin_sdk::events::ExecEventSender;
/// use counterpart_plugin_sdk::operations::ExecError;
/// use counterpart_plugin_sdk::types::{ExecDone, ExecInput};
/// use counterpart_plugin_sdk::{Call, Interrupted, Receiver, exec};
///
/// async fn run_cat(
///     call: Call,
///     input: Receiver<ExecInput>,
///     events: ExecEventSender,
/// ) -> Result<ExecDone, ExecError> {
///     let mut command = tokio::process::Command::new("cat");
///     command.stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true);
///     let mut child = command.spawn().expect("`cat` is installed");
///     tokio::select! {
///         done = exec::relay(&mut child, input, &events) => done,
///         () = call.cancelled() => Err(Interrupted::Cancelled.into()),
///     }
/// }
/// ```
///
/// # Errors
///
/// Fails if the host has gone, or if waiting for the process fails.
pub async fn relay(
    child: &mut Child,
    input: Receiver<ExecInput>,
    events: &ExecEventSender,
) -> Result<ExecDone, ExecError> {
    let process = child.id().and_then(|id| Pid::from_raw(id.cast_signed()));
    let stdin = child.stdin.take();
    let stdout = child.stdout.take();
    let stderr = child.stderr.take();
    let ended = async {
        tokio::try_join!(
            send(stdout, Output::Stdout, events),
            send(stderr, Output::Stderr, events)
        )?;
        let status = child.wait().await;
        Ok::<_, ExecError>(
            status.map_err(|error| Upstream::new(Outcome::Unknown, error.to_string()))?,
        )
    };
    let status = tokio::select! {
        status = ended => status?,
        // The end of the input doesn't end the process.
        Err(interrupted) = forward(input, stdin, process) => return Err(interrupted.into()),
    };
    Ok(ExecDone { exit_code: status.code().unwrap_or(-1), signal: status.signal() })
}

enum Output {
    Stdout,
    Stderr,
}

/// Sends everything that the process writes to a stream.
async fn send(
    stream: Option<impl AsyncRead + Unpin>,
    output: Output,
    events: &ExecEventSender,
) -> Result<(), Interrupted> {
    let Some(mut stream) = stream else { return Ok(()) };
    let mut buffer = vec![0; CHUNK];
    while let Ok(length @ 1..) = stream.read(&mut buffer).await {
        let piece = buffer[..length].to_vec();
        match output {
            Output::Stdout => events.stdout(piece).await?,
            Output::Stderr => events.stderr(piece).await?,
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
                    // A process need not read all of its input.
                    let _ = stdin.write_all(&bytes).await;
                }
            }
            Some(Input::StdinClosed(_)) => stdin = None,
            Some(Input::Signal(signal)) => {
                if let Some((process, signal)) = process.zip(Signal::from_named_raw(signal)) {
                    let _ = kill_process(process, signal);
                }
            }
            // There is no terminal, and `start` is only the first message.
            Some(Input::Resize(_) | Input::Start(_)) | None => {}
        }
    }
    Ok(())
}
