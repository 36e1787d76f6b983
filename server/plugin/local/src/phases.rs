//! Steps of a deployment: named commands that run like the application, with the inputs as their
//! standard input.

use std::process::ExitStatus;

use counterpart_plugin_sdk::deploy::{Deploy, Phase, PhaseError, PhaseEventSender};
use counterpart_plugin_sdk::event::{Steps, log};
use counterpart_plugin_sdk::problem::{NotFound, Upstream};
use counterpart_plugin_sdk::types::{log_line::Level, progress::Action};
use counterpart_plugin_sdk::{Call, Interrupted, Outcome};
use rustix::process::Signal;
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::process::Command;

use crate::group::Group;
use crate::local::{Local, PROFILE, WORKLOAD, check_workload};
use crate::site::Site;
use crate::stack::{StackState, machine, refusal, unchanged};

/// Bytes that are read of a line. It exceeds what an event keeps, so that the cut does not split a
/// secret in that part.
const MAX_LINE: u64 = 64 << 10;

impl Deploy for Local {
    async fn deploy_app_phase(
        &self,
        call: Call,
        phase: Phase,
        events: PhaseEventSender,
    ) -> Result<(), PhaseError> {
        check_workload(&self.open(phase.envelope.as_ref(), phase.plan.as_ref())?.0, WORKLOAD)?;
        let (stack, state, _lock) =
            self.lock::<PhaseError>(phase.envelope.as_ref(), phase.plan.as_ref())?;
        let command = command(&stack.site(), &state, &phase.name)?;
        let mut steps = Steps::start(events, PROFILE.started(phase.context.as_ref()), 1).await?;
        steps.next(Action::Update, WORKLOAD, &phase.name).await?;
        let status = tokio::select! {
            status = run(command, &phase, &steps) => status?,
            () = call.cancelled() => return Err(Interrupted::Cancelled.into()),
        };
        if status.success() {
            return Ok(());
        }
        Err(Upstream::new(
            Outcome::Unknown,
            format!("the phase `{}` has ended with {status}", phase.name),
        )
        .into())
    }
}

fn command(site: &Site, state: &StackState, name: &str) -> Result<Command, PhaseError> {
    let process = site.last_process().map_err(unchanged)?;
    let Some(phase) = state.command.as_ref().and_then(|application| application.phase(name)) else {
        let message = format!(
            "there is no phase `{}`; add it to `phases`, and run `apply`",
            name.escape_debug()
        );
        return Err(NotFound::new(Outcome::NothingChanged, message).into());
    };
    let launch = phase.launch(site, process.port, &state.password);
    let mut command =
        Command::from(launch.command(launch.arguments.first().map_or_default(String::as_str)));
    command.args(launch.arguments.iter().skip(1));
    Ok(command)
}

/// Dropping the future kills the command with its children.
async fn run(
    mut command: Command,
    phase: &Phase,
    steps: &Steps<PhaseEventSender>,
) -> Result<ExitStatus, PhaseError> {
    let (mut child, group) = Group::spawn(&mut command)
        .map_err(|error| refusal(format!("the phase cannot be started: {error}")))?;
    let stdin = child.stdin.take();
    let stdout = child.stdout.take();
    let stderr = child.stderr.take();
    let write = async {
        if let Some(mut stdin) = stdin {
            // A command need not read its inputs.
            let _ = stdin.write_all(&phase.inputs).await;
        }
    };
    let wait = async {
        let status = child.wait().await;
        // A process in the background would keep the outputs open.
        group.signal(Signal::KILL);
        status
    };
    let (status, (), output, errors) = tokio::join!(
        wait,
        write,
        send_lines(stdout, &phase.name, steps),
        send_lines(stderr, &phase.name, steps)
    );
    output.and(errors)?;
    Ok(status.map_err(machine(Outcome::Unknown))?)
}

/// Sends whole lines, so that secrets can be removed from them.
async fn send_lines(
    stream: Option<impl AsyncRead + Unpin>,
    source: &str,
    steps: &Steps<PhaseEventSender>,
) -> Result<(), Interrupted> {
    let Some(mut stream) = stream.map(BufReader::new) else { return Ok(()) };
    let mut begins_line = true;
    loop {
        let mut line = Vec::new();
        let Ok(1..) = (&mut stream).take(MAX_LINE).read_until(b'\n', &mut line).await else {
            return Ok(());
        };
        if begins_line {
            steps
                .log(log(
                    Level::Info,
                    source,
                    String::from_utf8_lossy(&line).trim_end_matches(['\r', '\n']),
                ))
                .await?;
        }
        begins_line = line.ends_with(b"\n");
    }
}
