//! Finds and stops the process of an application.
//!
//! A process id alone proves nothing, since the system uses it again after the process has ended.
//! But the application, or the supervisor of a command, keeps a file locked as long as it runs.
//! While the file is locked, the id in `process.json` belongs to the application.

use std::fs::{File, TryLockError};
use std::io;
use std::time::Duration;

use rustix::process::{Pid, Signal};
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, sleep};

use crate::site::{Site, read};

/// Time that the processes of this program have to start, and to stop.
pub(crate) const PATIENCE: Duration = Duration::from_secs(30);
pub(crate) const PAUSE: Duration = Duration::from_millis(10);

/// The content of `process.json`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct Process {
    /// Nothing until the application has written it.
    pub(crate) id: Option<i32>,
    /// The port that the application uses, or has used before. Zero if it has never had one.
    pub(crate) port: u16,
}

impl Site {
    /// The running application.
    pub(crate) fn running(&self) -> io::Result<Option<Process>> {
        let Some(lock) = counterpart_files::if_found(File::open(self.lock()))? else {
            return Ok(None);
        };
        match lock.try_lock_shared() {
            Ok(()) => lock.unlock().map(|()| None),
            Err(TryLockError::WouldBlock) => {
                Ok(read(&self.process())?.filter(|process: &Process| process.id.is_some()))
            }
            Err(TryLockError::Error(error)) => Err(error),
        }
    }

    /// The process of the last start, which may have ended. Its port is zero if there was none.
    pub(crate) fn last_process(&self) -> io::Result<Process> {
        Ok(read(&self.process())?.unwrap_or_default())
    }

    /// Stops the application. Returns whether it was running.
    pub(crate) async fn stop(&self) -> io::Result<bool> {
        let Some(process) = self.running()? else { return Ok(false) };
        let Some(target) = process.id.and_then(Pid::from_raw).map(Target::open) else {
            return Ok(false);
        };
        // The file was still locked after `open`, so this is the application, and not another
        // process with its id.
        if self.running()? != Some(process) {
            return Ok(true);
        }
        // A damaged file must not keep the application alive.
        let command = self.started_with().ok().flatten().and_then(|settings| settings.command);
        let cleanup = Duration::from_secs(command.map_or(0, |command| command.stop_seconds.into()));
        for (signal, limit) in [(Signal::TERM, cleanup + PATIENCE), (Signal::KILL, PATIENCE)] {
            target.send(signal)?;
            let end = Instant::now() + limit;
            while Instant::now() < end {
                if self.running()?.is_none() {
                    return Ok(true);
                }
                sleep(PAUSE).await;
            }
        }
        Err(io::Error::other("the application does not stop"))
    }
}

/// A process to send signals to.
struct Target {
    /// It could be used again between the check of the lock and the signal.
    id: Pid,
    /// Keeps the identity of the process even after its end. Old kernels and some sandboxes provide
    /// none.
    #[cfg(target_os = "linux")]
    handle: Option<std::os::fd::OwnedFd>,
}

impl Target {
    fn open(id: Pid) -> Self {
        Self {
            id,
            #[cfg(target_os = "linux")]
            handle: rustix::process::pidfd_open(id, rustix::process::PidfdFlags::empty()).ok(),
        }
    }

    fn send(&self, signal: Signal) -> io::Result<()> {
        #[cfg(target_os = "linux")]
        if let Some(handle) = &self.handle {
            return ignore_ended(rustix::process::pidfd_send_signal(handle, signal));
        }
        ignore_ended(rustix::process::kill_process(self.id, signal))
    }
}

fn ignore_ended(sent: rustix::io::Result<()>) -> io::Result<()> {
    match sent {
        Err(rustix::io::Errno::SRCH) => Ok(()),
        other => Ok(other?),
    }
}
