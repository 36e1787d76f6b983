//! A process and its temporary folder, which do not outlive this program.
//!
//! Destructors do not run for statics, after Ctrl-C or after SIGKILL. So a shell does the cleaning
//! up: it reads the id of the running process from a pipe, and acts when the pipe closes, which the
//! operating system does in all these cases.

use std::fs::File;
use std::io::{self, Write};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};

/// An empty line means that no process is running. A dying process can still create a file, hence
/// the second attempt.
const JANITOR: &str = r#"
    id=
    while read -r line; do id=$line; done
    [ -z "$id" ] || kill -s KILL "$id"
    rm -rf "$1" || { sleep 1; rm -rf "$1"; }
"#;
const LOG: &str = "log";
const SHOWN_LINES: usize = 20;

#[derive(Debug)]
pub(crate) struct Process {
    folder: PathBuf,
    janitor: Child,
    running: Option<Child>,
}

impl Process {
    pub(crate) fn prepare() -> io::Result<Self> {
        // The folder will contain keys and tokens.
        let private = std::os::unix::fs::PermissionsExt::from_mode(0o700);
        let folder =
            tempfile::Builder::new().prefix("counterpart-kcp-").permissions(private).tempdir()?;
        let mut shell = Command::new("sh");
        shell.args(["-c", JANITOR, "janitor"]).arg(folder.path());
        // Ctrl-C goes to a whole group of processes, and must not end this one.
        shell.process_group(0).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        Ok(Self { janitor: shell.spawn()?, folder: folder.keep(), running: None })
    }

    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }

    /// Ctrl-C does not reach the process either, so that its clients can stop first.
    pub(crate) fn spawn(&mut self, mut command: Command) -> io::Result<()> {
        let log = File::create(self.folder.join(LOG))?;
        command.process_group(0).stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        let id = self.running.insert(command.spawn()?).id();
        self.tell_janitor(&format!("{id}\n"))
    }

    pub(crate) fn id(&mut self) -> Option<u32> {
        self.exit_status();
        self.running.as_ref().map(Child::id)
    }

    /// Returns the status once, if the process has ended by itself.
    pub(crate) fn exit_status(&mut self) -> Option<ExitStatus> {
        let status = self.running.as_mut()?.try_wait().ok()??;
        self.kill();
        Some(status)
    }

    pub(crate) fn kill(&mut self) {
        if let Some(mut child) = self.running.take() {
            let _ = child.kill();
            // After the wait, another process can get the id.
            let _ = self.tell_janitor("\n");
            let _ = child.wait();
        }
    }

    pub(crate) fn end_of_log(&self) -> String {
        let log = std::fs::read(self.folder.join(LOG)).unwrap_or_default();
        let log = String::from_utf8_lossy(&log);
        let lines: Vec<_> = log.lines().collect();
        lines[lines.len().saturating_sub(SHOWN_LINES)..].join("\n")
    }

    fn tell_janitor(&mut self, line: &str) -> io::Result<()> {
        self.janitor.stdin.as_mut().map_or(Ok(()), |pipe| pipe.write_all(line.as_bytes()))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
        // This closes the pipe first.
        let _ = self.janitor.wait();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::os::unix::process::ExitStatusExt;

    #[test]
    fn the_end_of_the_pipe_kills_the_process_and_deletes_the_folder() {
        let mut process = Process::prepare().unwrap();
        let mut sleep = Command::new("sleep");
        sleep.arg("600");
        process.spawn(sleep).unwrap();
        process.janitor.wait().unwrap();
        assert_eq!(process.running.as_mut().unwrap().wait().unwrap().signal(), Some(9));
        assert!(!process.folder().exists());
    }
}
