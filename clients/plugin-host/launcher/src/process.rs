//! Processes that end with this program, together with the processes that they have started.

use std::io;
use std::os::unix::process::CommandExt;
use std::process::{Child, ChildStderr, ChildStdout, Command, ExitStatus, Stdio};
use std::thread;
use std::time::Duration;

use nix::sys::signal::{Signal, killpg};
use nix::unistd::Pid;
use process_wrap::std::{ChildWrapper, CommandWrap};
use tokio::sync::{oneshot, watch};
use tokio::time::timeout;

/// A running process in a group of its own. Dropping it kills the group.
#[derive(Debug)]
pub(crate) struct Process {
    group: Pid,
    status: watch::Receiver<Option<ExitStatus>>,
}

/// A started process and its output.
pub(crate) struct Started {
    pub(crate) process: Process,
    pub(crate) stdout: ChildStdout,
    pub(crate) stderr: ChildStderr,
}

impl Process {
    pub(crate) async fn start(command: Command) -> io::Result<Started> {
        let (reply, started) = oneshot::channel();
        // Linux kills the process when the thread that has started it ends, so this thread also waits for it.
        thread::Builder::new().spawn(move || match start(command) {
            Ok((started, wait)) => {
                // If the caller has given up, the process is dropped and thereby killed.
                drop(reply.send(Ok(started)));
                wait();
            }
            Err(error) => drop(reply.send(Err(error))),
        })?;
        started.await.map_err(io::Error::other)?
    }

    /// Waits for the end of the process.
    pub(crate) async fn ended(&self, limit: Duration) -> Option<ExitStatus> {
        let mut status = self.status.clone();
        let status = timeout(limit, status.wait_for(Option::is_some)).await.ok()?;
        status.ok().and_then(|status| *status)
    }

    pub(crate) fn kill(&self) {
        // The ID of the group is free for others only after the process has ended.
        if self.status.borrow().is_none() {
            let _ = killpg(self.group, Signal::SIGKILL);
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Also returns a function that blocks until the process has ended, and cleans up after it.
fn start(mut command: Command) -> io::Result<(Started, impl FnOnce())> {
    command.process_group(0).stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = spawn(command)?;
    let (Some(stdout), Some(stderr)) = (child.stdout().take(), child.stderr().take()) else {
        return Err(io::Error::other("the process has no output"));
    };
    let group = Pid::from_raw(child.id().cast_signed());
    let (sender, status) = watch::channel(None);
    let guard = start_guard(group);
    let wait = move || {
        let ended = child.wait();
        // Ends what the process has left behind. This ID is not used again so quickly.
        let _ = killpg(group, Signal::SIGKILL);
        if let Ok(mut guard) = guard {
            let _ = guard.kill().and_then(|()| guard.wait());
        }
        sender.send_replace(ended.ok());
    };
    Ok((Started { process: Process { group, status }, stdout, stderr }, wait))
}

/// Starts a shell that kills the group when its input ends, which is when this program has ended.
///
/// If this program is killed, the kernel ends the provider, but not the processes that the provider has started.
fn start_guard(group: Pid) -> io::Result<Child> {
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", "read -r line; kill -s KILL -- \"-$0\"", &group.to_string()]).process_group(0);
    shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()
}

#[cfg(target_os = "linux")]
fn spawn(command: Command) -> io::Result<Box<dyn ChildWrapper>> {
    let death = process_wrap::std::PropagateThreadDeath::new(Signal::SIGKILL as i32)?;
    CommandWrap::from(command).wrap(death).spawn()
}

#[cfg(not(target_os = "linux"))]
fn spawn(command: Command) -> io::Result<Box<dyn ChildWrapper>> {
    CommandWrap::from(command).spawn()
}
