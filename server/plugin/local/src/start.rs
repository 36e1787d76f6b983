//! Starts an application, and waits until it is ready.

use std::fs::OpenOptions;
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use counterpart_plugin_sdk::Outcome;
use counterpart_plugin_sdk::problem::Upstream;
use tokio::io::AsyncWriteExt;
use tokio::process::{Child, Command};
use tokio::time::{Instant, sleep};

use crate::command::UserCommand;
use crate::health::Probe;
use crate::process::{PATIENCE, PAUSE, Process};
use crate::site::{Site, write};
use crate::stack::{StackState, machine};
use crate::{application, logs, supervisor};

/// Time for which a command must run to count as ready, if there is no other sign.
const SETTLING: Duration = Duration::from_secs(1);
const BETWEEN_PROBES: Duration = Duration::from_millis(50);

impl Site {
    /// Finds the reasons for which a command could not start, before the running application is
    /// stopped for it.
    pub(crate) async fn check_start(&self, state: &StackState) -> Result<(), String> {
        let Some(command) = &state.command else { return Ok(()) };
        command.launch(self, 0, &state.password).check(self)?;
        let own = self.running().ok().flatten().map(|process| process.port);
        match state.port {
            Some(port) if own != Some(port) => {
                require_free(port).await.map_err(|error| error.to_string())
            }
            _ => Ok(()),
        }
    }

    /// Starts the application. No other one may run. An error has the last lines that the
    /// application has logged.
    pub(crate) async fn start(
        &self,
        program: &Path,
        state: &StackState,
    ) -> Result<Process, Upstream> {
        let earlier = self.log().metadata().map_or(0, |log| log.len());
        match self.start_either(program, state).await {
            Ok(process) => Ok(process),
            Err(error) => {
                let recent_log = logs::last_lines(self, earlier).await.unwrap_or_default();
                Err(Upstream { recent_log, ..machine(Outcome::PartlyChanged)(error) })
            }
        }
    }

    async fn start_either(&self, program: &Path, state: &StackState) -> io::Result<Process> {
        write(&self.settings(), &state.site_settings())?;
        let last = self.last_process()?;
        write(&self.process(), &Process { id: None, ..last })?;
        let log = OpenOptions::new().append(true).create(true).open(self.log())?;
        let mut own = Command::new(program);
        own.env_clear().current_dir("/").stdout(log.try_clone()?).stderr(log);
        let folder = std::path::absolute(&self.folder)?;
        let Some(command) = &state.command else {
            // A signal to the provider's group must not reach the application, which outlives the
            // provider.
            own.arg(application::COMMAND).arg(folder).stdin(Stdio::null()).process_group(0);
            return self.wait_until_running(&mut own.spawn()?).await;
        };
        let launch =
            command.launch(self, choose_port(state.port, last.port).await?, &state.password);
        let mut child = own.arg(supervisor::COMMAND).arg(folder).stdin(Stdio::piped()).spawn()?;
        if let Some(mut input) = child.stdin.take() {
            input.write_all(&serde_json::to_vec(&launch)?).await?;
        }
        let process = self.wait_until_running(&mut child).await?;
        self.wait_until_ready(&mut child, command, process.port).await.map(|()| process)
    }

    async fn wait_until_running(&self, child: &mut Child) -> io::Result<Process> {
        let end = Instant::now() + PATIENCE;
        while Instant::now() < end {
            if let Some(process) = self.running()? {
                return Ok(process);
            }
            require_alive(child)?;
            sleep(PAUSE).await;
        }
        child.kill().await?;
        Err(io::Error::other("the application does not accept requests"))
    }

    async fn wait_until_ready(
        &self,
        child: &mut Child,
        command: &UserCommand,
        port: u16,
    ) -> io::Result<()> {
        let end = Instant::now() + Duration::from_secs(command.start_seconds.into());
        if command.probe == Probe::Process {
            sleep(SETTLING).await;
        }
        loop {
            let checked = command.probe.check(port).await;
            require_alive(child)?;
            match checked {
                Ok(()) => return Ok(()),
                Err(_) if Instant::now() < end => sleep(BETWEEN_PROBES).await,
                Err(reason) => {
                    self.stop().await?;
                    return Err(io::Error::other(format!(
                        "the command was not ready after {} s, and was stopped: {reason}; check \
                         that it listens on `$PORT`, or change `health` or `start_timeout_seconds`",
                        command.start_seconds
                    )));
                }
            }
        }
    }
}

fn require_alive(child: &mut Child) -> io::Result<()> {
    let ended = "the application exited before it was ready; check its log for the reason";
    child.try_wait()?.map_or(Ok(()), |_| Err(io::Error::other(ended)))
}

/// Without a port in the settings, the application keeps its last one if it is still free.
async fn choose_port(configured: Option<u16>, last: u16) -> io::Result<u16> {
    match configured {
        Some(port) => require_free(port).await.map(|()| port),
        None if last != 0 && require_free(last).await.is_ok() => Ok(last),
        None => Ok(TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?.port()),
    }
}

/// Another program on the port would make the command look ready.
async fn require_free(port: u16) -> io::Result<()> {
    // Binding would prove less: macOS allows it next to a listener on all addresses.
    match tokio::net::TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await {
        Ok(_) => Err(io::Error::new(
            io::ErrorKind::AddrInUse,
            format!("another program listens on port {port}"),
        )),
        Err(_) => Ok(()),
    }
}
