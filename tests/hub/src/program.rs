//! Servers in processes of their own.

use std::process::{Command, Stdio};

use counterpart_test_support::programs;
use tempfile::NamedTempFile;

const SHOWN_LINES: usize = 30;

/// A server that prints `listening on URL`. Dropping it sends SIGKILL, and shows the end of its log
/// if the test has failed.
#[derive(Debug)]
pub struct Program {
    pub url: String,
    child: programs::Program,
    log: NamedTempFile,
}

impl Program {
    pub fn start(command: &mut Command) -> Self {
        let log = NamedTempFile::new().unwrap();
        let child =
            programs::Program::start(command.stdout(Stdio::piped()).stderr(log.reopen().unwrap()));
        let mut program = Self { url: String::new(), child, log };
        let address = program
            .child
            .read_address()
            .unwrap_or_else(|line| panic!("{command:?} printed {line:?}"));
        program.url = format!("http://{address}");
        program
    }

    pub fn id(&self) -> u32 {
        self.child.id()
    }

    pub fn log(&self) -> String {
        std::fs::read_to_string(&self.log).unwrap_or_default()
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let log = self.log();
            let lines: Vec<_> = log.lines().collect();
            eprintln!(
                "the log of {} ends with:\n{}",
                self.url,
                lines[lines.len().saturating_sub(SHOWN_LINES)..].join("\n")
            );
        }
    }
}
