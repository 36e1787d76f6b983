//! `exec`. It takes no lock, so that a shell does not block a deployment.

use std::io::Read;
use std::time::Duration;

use counterpart_clients::console::Failure;
use nix::sys::termios::{SetArg, Termios, cfmakeraw, tcgetattr, tcsetattr};
use plugin::method::EXEC;
use plugin::types::exec_input::Input;
use plugin::types::{ExecDone, ExecInput, ExecStart, TerminalSize};
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use uuid::Uuid;

use super::Exit;
use crate::arguments::Exec;
use crate::call_failure::{CallFailure, outcome_name};
use crate::host::Project;
use crate::report::Report;
use crate::session::Session;
use crate::stack::{call_context, entry_detail};
use crate::store::{Ending, SUCCEEDED, Update};

pub(super) async fn exec(project: &Project, arguments: Exec) -> Result<(), Exit> {
    let record = project.existing(&arguments.stack.environment).await?;
    let stack = project.stack_name(&arguments.stack.environment);
    let id = Uuid::now_v7();
    let work = async |session: &Session<'_>| {
        let plan = project.renew(session, &record).await?.plan;
        let start = ExecStart {
            context: Some(call_context(id)),
            envelope: plan.envelope.clone(),
            plan: Some(plan),
            workload: arguments.workload,
            container: arguments.container,
            command: arguments.command,
            tty: arguments.tty,
            size: terminal_size().filter(|_| arguments.tty),
            wait_for_ready: false,
        };
        // The command may be what repairs a full disk, so it also runs unrecorded. Its arguments
        // can be secrets.
        let unrecorded = |error| {
            session
                .reporter
                .note(&format!("warning: failed to record this command in the history: {error}"));
        };
        let mut store = project.store().await?;
        let entry =
            store.begin(&stack, Update::Keep, EXEC.operation, &entry_detail(session, id)).await;
        let entry = entry.map_err(unrecorded);
        let result = run(session, start, arguments.timeout).await?;
        if let Ok(entry) = entry {
            let (outcome, detail) = match result.as_ref().map(problem) {
                Ok(None) => (SUCCEEDED, String::new()),
                Ok(Some(problem)) => ("FAILED", problem),
                Err(failure) => (outcome_name(failure.outcome), failure.code.to_owned()),
            };
            store
                .end(&stack, Update::Keep, Ending { entry, outcome, detail: &detail })
                .await
                .unwrap_or_else(unrecorded);
        }
        let done = result.map_err(|failure| session.reporter.failed(&failure))?;
        session.reporter.done(
            &Report::default().value("exit_code", done.exit_code).value("signal", done.signal),
        )?;
        Ok(done)
    };
    let done = project.with_provider_of(&record.plan, &EXEC, work).await?;
    let Some(problem) = problem(&done) else { return Ok(()) };
    // As a shell does it. A code that does not fit into a byte must not wrap to 0.
    let code = done.signal.map_or(done.exit_code, |signal| signal.saturating_add(128));
    let code = u8::try_from(code).ok().filter(|code| *code != 0);
    Err(Exit { failure: Failure::work(format!("the command failed with {problem}")), code })
}

async fn run(
    session: &Session<'_>,
    start: ExecStart,
    timeout: Duration,
) -> Result<Result<ExecDone, CallFailure>, Failure> {
    let (input, messages) = mpsc::channel(4);
    let has_terminal = start.tty;
    input.send(ExecInput { input: Some(Input::Start(start)) }).await?;
    let _raw_mode = has_terminal.then(RawMode::enter);
    if has_terminal {
        forward_sizes(input.downgrade())?;
    }
    // Not a task: the program would wait for a read that never ends.
    std::thread::spawn(move || forward_input(&input));
    Ok(session
        .follow(session.provider.with_timeout(timeout).exec(ReceiverStream::new(messages)))
        .await)
}

fn problem(done: &ExecDone) -> Option<String> {
    match (done.signal, done.exit_code) {
        (Some(signal), _) => Some(format!("signal {signal}")),
        (None, 0) => None,
        (None, code) => Some(format!("exit code {code}")),
    }
}

/// Sends standard input to the command until one of them ends.
fn forward_input(input: &mpsc::Sender<ExecInput>) {
    let mut buffer = vec![0; 32 << 10];
    loop {
        let message = match std::io::stdin().read(&mut buffer) {
            Ok(0) | Err(_) => Input::StdinClosed(true),
            Ok(size) => Input::Stdin(buffer[..size].to_vec()),
        };
        let is_last = matches!(message, Input::StdinClosed(_));
        if input.blocking_send(ExecInput { input: Some(message) }).is_err() || is_last {
            return;
        }
    }
}

/// The sender is weak, so that the stream still ends with the standard input.
fn forward_sizes(input: mpsc::WeakSender<ExecInput>) -> std::io::Result<()> {
    let mut changes = signal(SignalKind::window_change())?;
    drop(tokio::spawn(async move {
        while changes.recv().await.is_some() {
            if let Some((input, size)) = input.upgrade().zip(terminal_size()) {
                // The call reports it if the command has ended.
                let _ = input.send(ExecInput { input: Some(Input::Resize(size)) }).await;
            }
        }
    }));
    Ok(())
}

fn terminal_size() -> Option<TerminalSize> {
    terminal_size::terminal_size()
        .map(|(columns, rows)| TerminalSize { columns: columns.0.into(), rows: rows.0.into() })
}

/// Passes on each key at once, even Ctrl-C, until it is dropped.
struct RawMode(Termios);

impl RawMode {
    /// Returns nothing if the standard input is no terminal.
    fn enter() -> Option<Self> {
        let before = tcgetattr(std::io::stdin()).ok()?;
        let mut raw = before.clone();
        cfmakeraw(&mut raw);
        tcsetattr(std::io::stdin(), SetArg::TCSANOW, &raw).ok().map(|()| Self(before))
    }
}

impl Drop for RawMode {
    fn drop(&mut self) {
        // It fails only if the terminal is gone.
        let _ = tcsetattr(std::io::stdin(), SetArg::TCSANOW, &self.0);
    }
}
