//! Servers in processes of their own.

use std::process::{Command, Stdio};

use counterpart_test_support::programs;

/// A server that prints `listening on URL`. Dropping it sends SIGKILL.
#[derive(Debug)]
pub struct Program {
    pub url: String,
    child: programs::Program,
}

impl Program {
    pub fn start(command: &mut Command) -> Self {
        let mut child = programs::Program::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));
        let address = child.read_address().unwrap_or_else(|line| panic!("{command:?} printed {line:?}"));
        Self { url: format!("http://{address}"), child }
    }

    /// The resident memory in KiB.
    pub fn memory(&self) -> f64 {
        let output = Command::new("ps").args(["-o", "rss=", "-p", &self.child.id().to_string()]).output().unwrap();
        String::from_utf8(output.stdout).unwrap().trim().parse().unwrap()
    }
}
