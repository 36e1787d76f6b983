//! Processes that end with this program, together with the processes that they have started.

mod group;

use std::io;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Child, ChildStderr, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use nix::unistd::Pid;
use process_wrap::std::{ChildWrapper, CommandWrap, ProcessSession};
use tokio::sync::{oneshot, watch};
use tokio::time::timeout;

use self::group::{GRACE, Group};
use crate::temporary::PrivateFolder;

/// Time for something that a sound process does at once, such as ending when it is asked to.
///
/// Only a faulty provider makes anyone wait this long, so the limit allows for a very busy machine.
pub(crate) const PATIENCE: Duration = Duration::from_secs(10);

/// Sends SIGTERM to the group `$0` when the input ends, and SIGKILL after about [`GRACE`]. Then
/// removes the folder `$1`.
const GUARD: &str = r#"
    read -r line
    kill -s TERM -- "-$0"
    rounds=0
    while [ "$rounds" -lt 50 ] && kill -s 0 -- "-$0"; do
        sleep 0.1
        rounds=$((rounds + 1))
    done
    kill -s KILL -- "-$0"
    command -p rm -rf -- "$1"
"#;

/// A running process in a session and a group of its own. Dropping it kills the group.
///
/// The session has no terminal. So signals of the terminal reach only this program, and a prompt on
/// `/dev/tty` fails at once. In a background group of this program's session, the prompt would stop
/// the whole group.
#[derive(Debug)]
pub(crate) struct Process {
    group: Arc<Group>,
    status: watch::Receiver<Option<ExitStatus>>,
}

/// A started process and its output.
pub(crate) struct Started {
    pub(crate) process: Process,
    pub(crate) stdout: ChildStdout,
    pub(crate) stderr: ChildStderr,
}

impl Process {
    /// `sockets` is removed when the group has ended, and no earlier: programs such as OpenTofu
    /// inherit its path, and create the sockets of their own plugins there.
    pub(crate) async fn start(command: Command, sockets: PrivateFolder) -> io::Result<Started> {
        let (reply, started) = oneshot::channel();
        // Linux signals the process when the thread that has started it ends, so this thread also
        // waits for it.
        thread::Builder::new().spawn(move || match start(command, sockets) {
            Ok((started, wait)) => {
                // If the caller has given up, the process is dropped and thereby killed.
                drop(reply.send(Ok(started)));
                wait();
            }
            Err(error) => drop(reply.send(Err(error))),
        })?;
        started.await.map_err(io::Error::other)?
    }

    /// Waits for the end of the process and of its group.
    pub(crate) async fn ended(&self, limit: Duration) -> Option<ExitStatus> {
        let mut status = self.status.clone();
        let status = timeout(limit, status.wait_for(Option::is_some)).await.ok()?;
        status.ok().and_then(|status| *status)
    }

    /// Asks the group to end, kills it after [`GRACE`], and waits for its end.
    pub(crate) async fn terminate(&self) -> Option<ExitStatus> {
        if self.is_running() {
            self.group.terminate();
        }
        if self.ended(GRACE).await.is_none() {
            self.kill();
        }
        self.ended(PATIENCE).await
    }

    pub(crate) fn kill(&self) {
        if self.is_running() {
            self.group.kill();
        }
    }

    /// The running processes of the group.
    pub(crate) fn members(&self) -> Vec<Pid> {
        self.group.members()
    }

    /// The bytes that the process has written to files, pipes and sockets, on systems that count
    /// them.
    pub(crate) fn written_bytes(&self) -> Option<u64> {
        let counters = std::fs::read_to_string(format!("/proc/{}/io", self.group.id())).ok()?;
        counters.lines().find_map(|line| line.strip_prefix("wchar: "))?.parse().ok()
    }

    /// Afterwards, the ID of the group is free for others.
    pub(crate) fn is_running(&self) -> bool {
        self.status.borrow().is_none()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Also returns a function that blocks until the process has ended, and cleans up after it.
fn start(mut command: Command, sockets: PrivateFolder) -> io::Result<(Started, impl FnOnce())> {
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = spawn(command)?;
    let (Some(stdout), Some(stderr)) = (child.stdout().take(), child.stderr().take()) else {
        return Err(io::Error::other("the process has no output"));
    };
    let group = Arc::new(Group::new(Pid::from_raw(child.id().cast_signed())));
    let (sender, status) = watch::channel(None);
    let guard = start_guard(group.id(), sockets.path());
    let process = Process { group: Arc::clone(&group), status };
    let wait = move || {
        let ended = child.wait();
        // Ends what the process has left behind. This ID is not used again so quickly.
        group.end();
        // The guard is still there to complete this, should this program end meanwhile.
        drop(sockets);
        if let Ok(mut guard) = guard {
            let _ = guard.kill().and_then(|()| guard.wait());
        }
        sender.send_replace(ended.ok());
    };
    Ok((Started { process, stdout, stderr }, wait))
}

/// Starts a shell that ends the group when its input ends, which is when this program has ended,
/// even by SIGKILL.
///
/// SIGTERM comes first, because only the provider knows which of its processes in other groups have
/// to end with it.
fn start_guard(group: Pid, sockets: &Path) -> io::Result<Child> {
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", GUARD, &group.to_string()]).arg(sockets).process_group(0);
    shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()
}

fn spawn(command: Command) -> io::Result<Box<dyn ChildWrapper>> {
    let mut command = CommandWrap::from(command);
    command.wrap(ProcessSession);
    // For systems without a shell, and for the moment before the guard runs.
    #[cfg(target_os = "linux")]
    command.wrap(process_wrap::std::PropagateThreadDeath::new(
        nix::sys::signal::Signal::SIGTERM as i32,
    )?);
    command.spawn()
}
