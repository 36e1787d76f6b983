//! The processes of a command, which end with the process that has started them.

use std::io;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};

use rustix::process::{Pid, Signal, kill_process_group};

/// Waits for the end of its input, and then kills its own group.
const GUARD: &str = "trap '' HUP INT QUIT TERM USR1 USR2; read -r line; kill -s KILL 0";

/// A process group that is killed when this value is dropped, or when this process is killed.
///
/// A shell joins the group as its guard, and reads from a pipe that only this process can write to.
/// As long as the guard is a member, the system cannot give the id of the group to other processes.
pub(crate) struct Group {
    pub(crate) leader: Pid,
    /// Some systems let no process join a group whose leader has already ended.
    pub(crate) guard: Option<Child>,
    is_released: bool,
}

impl Group {
    /// The leader must be a child that has not been waited for. The guard keeps `held` open until
    /// the group has ended.
    pub(crate) fn new(leader: Pid, held: Stdio) -> Self {
        let mut guard = Command::new("/bin/sh");
        guard.args(["-c", GUARD]).env_clear().current_dir("/").process_group(leader.as_raw_pid());
        let guard = guard.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(held).spawn();
        Self { leader, guard: guard.ok(), is_released: false }
    }

    /// Starts a command as the leader of a new group, with pipes for its standard streams.
    pub(crate) fn spawn(
        command: &mut tokio::process::Command,
    ) -> io::Result<(tokio::process::Child, Self)> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let child = command.process_group(0).spawn()?;
        let leader = child.id().and_then(|id| Pid::from_raw(id.cast_signed()));
        let group = Self::new(leader.expect("the child has not been waited for"), Stdio::null());
        Ok((child, group))
    }

    pub(crate) fn signal(&self, signal: Signal) {
        let _ = kill_process_group(self.leader, signal);
    }

    /// Lets the remaining processes run on.
    pub(crate) fn release(mut self) {
        self.is_released = true;
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        if !self.is_released {
            self.signal(Signal::KILL);
        }
        // It is not killed if it has been waited for, since its id can then belong to another
        // process.
        if let Some(guard) = &mut self.guard
            && matches!(guard.try_wait(), Ok(None))
        {
            let _ = guard.kill().and_then(|()| guard.wait());
        }
    }
}
