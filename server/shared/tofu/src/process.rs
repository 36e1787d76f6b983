//! Runs a process so that it stops in order, whatever happens to us.
//!
//! During an apply, OpenTofu writes its state at most every 20 seconds, and at the end. SIGKILL, a
//! second SIGINT, or a closed pipe as standard output end it without that. So it writes to a file,
//! has a process group of its own, which Ctrl-C in a terminal does not reach, and gets its only
//! signal from a [`Lifeline`].

use std::fs::File;
use std::io::{self, Read};
use std::os::unix::process::ExitStatusExt as _;
use std::path::Path;
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use tokio::process::{Child, ChildStdin, Command};
use tokio::sync::watch;

use crate::error::{AtPath, Error};

/// How often files and locks are checked.
pub(crate) const POLL: Duration = Duration::from_millis(50);

/// Cancels the operations of a [`Workspace`](crate::Workspace).
#[derive(Debug, Clone)]
pub struct Canceller(watch::Sender<bool>);

impl Canceller {
    /// Sends OpenTofu one SIGINT. The running call returns when OpenTofu has stopped, and later
    /// calls start nothing.
    pub fn cancel(&self) {
        self.0.send_replace(true);
    }

    pub(crate) fn new() -> Self {
        Self(watch::Sender::new(false))
    }

    pub(crate) fn check(&self) -> Result<(), Error> {
        if *self.0.borrow() { Err(Error::Cancelled) } else { Ok(()) }
    }

    pub(crate) async fn cancelled(&self) {
        let mut receiver = self.0.subscribe();
        _ = receiver.wait_for(|is_cancelled| *is_cancelled).await;
    }
}

/// An OpenTofu process that keeps the Tokio runtime from shutting down until it has ended.
///
/// If we're a container's first process, our exit kills OpenTofu. Dropping a runtime drops its
/// tasks, and so their lifelines, but waits for blocking tasks like the one that owns this process.
#[derive(Debug)]
pub(crate) struct Process(watch::Receiver<Option<io::Result<ExitStatus>>>);

impl Process {
    /// Starts a command in its own process group.
    pub(crate) fn start(mut command: Command) -> Result<(Self, Lifeline), Error> {
        let command = command.process_group(0).as_std_mut();
        let mut child = command.spawn().at(Path::new(command.get_program()))?;
        let lifeline = Lifeline::interrupting(child.id());
        if lifeline.is_err() {
            // It hasn't changed anything yet, and nothing could stop it later.
            _ = child.kill();
        }

        let (sender, receiver) = watch::channel(None);
        tokio::task::spawn_blocking(move || _ = sender.send(Some(child.wait())));
        Ok((Self(receiver), lifeline?))
    }

    pub(crate) fn has_ended(&self) -> bool {
        self.0.borrow().is_some()
    }

    pub(crate) async fn wait(&mut self) -> Result<ExitStatus, Error> {
        match self.0.wait_for(Option::is_some).await.as_deref() {
            Ok(Some(Ok(status))) => Ok(*status),
            Ok(Some(Err(error))) => Err(Error::Io(format!("failed to wait for OpenTofu: {error}"))),
            // The runtime is shutting down, and never started the task.
            Ok(None) | Err(_) => Err(Error::Cancelled),
        }
    }
}

/// A shell that sends a signal when its input closes: when this value is dropped, or when our
/// process ends in any way.
pub(crate) struct Lifeline {
    leader: u32,
    shell: Child,
    input: Option<ChildStdin>,
}

impl Lifeline {
    /// Sends SIGINT only to the leader of a process group. OpenTofu stops its providers itself.
    fn interrupting(leader: u32) -> Result<Self, Error> {
        Self::start(leader, r#"read -r line; kill -s INT "$1""#)
    }

    /// Sends SIGTERM to the whole group.
    pub(crate) fn terminating(leader: &Child) -> Result<Self, Error> {
        let leader = leader.id().expect("the process has not been awaited");
        Self::start(leader, "read -r line; kill -s TERM 0")
    }

    /// Ends the shell without a signal to the others.
    pub(crate) async fn release(mut self) {
        _ = self.shell.kill().await;
    }

    /// Sends SIGTERM to the rest of a killed leader's group. Its providers would otherwise keep
    /// creating resources, even after an operator has declared them absent.
    async fn terminate_orphans(&self) {
        // Joining the group fails if none of its processes is left.
        if let Ok(mut sender) = Self::start(self.leader, "kill -s TERM 0") {
            _ = sender.shell.wait().await;
        }
    }

    fn start(leader: u32, script: &str) -> Result<Self, Error> {
        let id = leader.cast_signed();
        let program = Path::new("/bin/sh");
        let mut command = Command::new(program);
        // In the leader's group, the shell survives a signal to ours, and keeps the leader's ID
        // from being used again.
        command.args(["-c", script, "sh"]).arg(id.to_string()).process_group(id).env_clear();
        let mut shell = command
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .at(program)?;
        Ok(Self { leader, input: shell.stdin.take(), shell })
    }
}

/// Waits for OpenTofu. Meanwhile it calls `report` regularly, with the new complete lines of the
/// file `output`.
pub(crate) async fn follow(
    (tofu, mut lifeline): (&mut Process, Lifeline),
    output: &Path,
    canceller: &Canceller,
    mut report: impl FnMut(&[u8]),
) -> Result<ExitStatus, Error> {
    let mut file = File::open(output).at(output)?;
    let mut pending = Vec::new();
    loop {
        let status = tokio::time::timeout(POLL, tofu.wait()).await.ok();
        file.read_to_end(&mut pending).at(output)?;
        let complete = pending.iter().rposition(|byte| *byte == b'\n').map_or(0, |last| last + 1);
        report(&pending[..complete]);
        pending.drain(..complete);
        if let Some(status) = status {
            if status.as_ref().is_ok_and(|status| status.signal().is_some()) {
                lifeline.terminate_orphans().await;
            }
            lifeline.release().await;
            return status;
        }
        if canceller.check().is_err() {
            drop(lifeline.input.take());
        }
    }
}
