//! Starts, finds and stops the process of an application.
//!
//! A process id alone proves nothing, since the system uses it again after the process has ended. But the application keeps
//! a file locked as long as it runs. While the file is locked, the id in `process.json` belongs to the application.

use std::fs::{File, OpenOptions, TryLockError};
use std::io;
use std::net::Ipv4Addr;
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use counterpart_plugin_sdk::types::Health;
use rustix::process::{Pid, Signal};
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::process::Command;
use tokio::time::{Instant, sleep, timeout};

use crate::application;
use crate::site::{Site, read, write};

/// Time that the application has to start, and to stop.
const PATIENCE: Duration = Duration::from_secs(30);
/// Time that the application has to respond.
const RESPONSE: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(10);

/// The content of `process.json`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct Process {
    /// Nothing until the application has written it.
    pub(crate) id: Option<i32>,
    /// The port that the application uses, or has used before.
    pub(crate) port: u16,
}

impl Site {
    /// The running application.
    pub(crate) fn running(&self) -> io::Result<Option<Process>> {
        let lock = match File::open(self.lock()) {
            Ok(lock) => lock,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(error),
        };
        match lock.try_lock_shared() {
            Ok(()) => lock.unlock().map(|()| None),
            Err(TryLockError::WouldBlock) => {
                Ok(read(&self.process())?.filter(|process: &Process| process.id.is_some()))
            }
            Err(TryLockError::Error(error)) => Err(error),
        }
    }

    /// The application's health, with an explanation.
    pub(crate) async fn health(&self) -> io::Result<(Health, String)> {
        let Some(process) = self.running()? else {
            return Ok((Health::Unavailable, "the application is not running".to_owned()));
        };
        let status = timeout(RESPONSE, status_of(process.port)).await;
        Ok(match status {
            Ok(Ok(line)) if line.ends_with(" 200") => {
                (Health::Healthy, format!("it responds on port {}", process.port))
            }
            Ok(Ok(_)) => (Health::Unhealthy, "the application reports that its database is missing".to_owned()),
            Ok(Err(error)) => (Health::Unhealthy, format!("the application does not accept requests: {error}")),
            Err(_) => (Health::Unhealthy, "the application does not respond in time".to_owned()),
        })
    }

    /// Starts the application, and waits until it accepts requests. No other one may run.
    pub(crate) async fn start(&self, program: &Path) -> io::Result<Process> {
        let last: Process = read(&self.process())?.unwrap_or_default();
        write(&self.process(), &Process { id: None, ..last })?;
        let log = OpenOptions::new().append(true).create(true).open(self.log())?;
        let mut command = Command::new(program);
        command.arg(application::COMMAND).arg(&self.folder).env_clear();
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        // A signal to the provider's group must not reach the application, which outlives the provider.
        let mut child = command.process_group(0).spawn()?;
        let end = Instant::now() + PATIENCE;
        while Instant::now() < end {
            if let Some(process) = self.running()? {
                return Ok(process);
            }
            if let Some(status) = child.try_wait()? {
                return Err(io::Error::other(format!(
                    "the application has ended with {status}; its log has the reason"
                )));
            }
            sleep(PAUSE).await;
        }
        child.kill().await?;
        Err(io::Error::other("the application does not accept requests"))
    }

    /// Stops the application. Returns whether it was running.
    pub(crate) async fn stop(&self) -> io::Result<bool> {
        let Some(process) = self.running()? else { return Ok(false) };
        let Some(target) = process.id.and_then(Pid::from_raw).map(Target::open).transpose()? else { return Ok(false) };
        // The file was still locked after `open`, so this is the application, and not another process with its id.
        if self.running()? != Some(process) {
            return Ok(true);
        }
        for signal in [Signal::TERM, Signal::KILL] {
            target.send(signal)?;
            let end = Instant::now() + PATIENCE;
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

/// The first characters of the response to `GET /health`, such as `HTTP/1.0 200`.
async fn status_of(port: u16) -> io::Result<String> {
    let mut connection = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await?;
    connection.write_all(b"GET /health HTTP/1.0\r\n\r\n").await?;
    let mut status = [0; "HTTP/1.0 200".len()];
    connection.read_exact(&mut status).await?;
    Ok(String::from_utf8_lossy(&status).into_owned())
}

/// A process that keeps its identity even if it ends and its id is used again.
#[cfg(target_os = "linux")]
struct Target(std::os::fd::OwnedFd);

#[cfg(target_os = "linux")]
impl Target {
    fn open(id: Pid) -> io::Result<Self> {
        Ok(Self(rustix::process::pidfd_open(id, rustix::process::PidfdFlags::empty())?))
    }

    fn send(&self, signal: Signal) -> io::Result<()> {
        ignore_ended(rustix::process::pidfd_send_signal(&self.0, signal))
    }
}

/// Other systems only have the id, which could be used again between the check and the signal.
#[cfg(not(target_os = "linux"))]
struct Target(Pid);

#[cfg(not(target_os = "linux"))]
impl Target {
    #[expect(clippy::unnecessary_wraps, reason = "it can fail on Linux")]
    fn open(id: Pid) -> io::Result<Self> {
        Ok(Self(id))
    }

    fn send(&self, signal: Signal) -> io::Result<()> {
        ignore_ended(rustix::process::kill_process(self.0, signal))
    }
}

fn ignore_ended(sent: rustix::io::Result<()>) -> io::Result<()> {
    match sent {
        Err(rustix::io::Errno::SRCH) => Ok(()),
        other => Ok(other?),
    }
}
