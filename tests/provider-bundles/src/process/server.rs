//! A running `counterpart-server`.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

use counterpart_test_support::programs::Program;
use counterpart_test_support::wait::PATIENCE;
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::process::caller::Caller;
use crate::process::known::Known;

/// Waits until a process ends.
///
/// # Panics
///
/// If that takes too long.
pub async fn wait(child: &mut Child) -> ExitStatus {
    let since = Instant::now();
    loop {
        if let Some(status) = child.try_wait().expect("the process is ours") {
            return status;
        }
        assert!(since.elapsed() < PATIENCE, "the process does not end");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

/// The running program. When it ends, for whatever reason, its log is searched for secrets.
#[derive(Debug)]
pub struct Server {
    child: Program,
    address: String,
    log: PathBuf,
    known: Known,
}

impl Server {
    /// Starts the program with its log in a file.
    ///
    /// # Panics
    ///
    /// If it does not begin to listen.
    pub(crate) fn start(mut command: Command, log: PathBuf, known: Known) -> Self {
        let file = File::create(&log).expect("a log can be written");
        let mut child = Program::start(command.stdout(Stdio::piped()).stderr(file));
        let Ok(address) = child.read_address() else {
            let status = child.wait();
            panic!(
                "the server does not listen, {status:?}: {}",
                std::fs::read_to_string(&log).unwrap_or_default()
            )
        };
        Self { child, address, log, known }
    }

    /// The address on which it listens.
    #[must_use]
    pub fn address(&self) -> &str {
        &self.address
    }

    /// The process ID.
    #[must_use]
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// The path of its log.
    #[must_use]
    pub fn log(&self) -> &Path {
        &self.log
    }

    /// The content of its log so far.
    ///
    /// # Panics
    ///
    /// If there is no log.
    #[must_use]
    pub fn said(&self) -> String {
        std::fs::read_to_string(&self.log).expect("there is a log")
    }

    /// A client without a token.
    #[must_use]
    pub fn caller(&self) -> Caller {
        Caller::new(&self.address, self.known.clone())
    }

    /// Sends a signal.
    ///
    /// # Panics
    ///
    /// If the process does not exist.
    pub fn signal(&self, signal: Signal) {
        let id = i32::try_from(self.child.id()).expect("ids are small");
        kill(Pid::from_raw(id), signal).expect("the server runs");
    }

    /// Waits until the process ends.
    pub async fn ended(mut self) -> ExitStatus {
        wait(&mut self.child).await
    }

    /// Stops the process with SIGTERM and returns its log.
    ///
    /// # Panics
    ///
    /// If it does not end successfully.
    pub async fn stop(mut self) -> String {
        self.signal(Signal::SIGTERM);
        let status = wait(&mut self.child).await;
        let said = self.said();
        assert!(status.success(), "the server ended with {status}: {said}");
        assert!(said.contains("server stopped"), "{said}");
        said
    }

    /// Kills the process with SIGKILL.
    ///
    /// # Panics
    ///
    /// If it cannot be killed.
    pub fn kill(mut self) {
        self.child.kill().expect("the server is ours");
        self.child.wait().expect("the server is ours");
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.child.end();
        if !std::thread::panicking() {
            self.known.check(&self.log);
        }
    }
}
