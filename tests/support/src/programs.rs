//! Finds and starts the programs of this repository.

#![allow(clippy::panic, reason = "test support fails the test")]

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::ops::{Deref, DerefMut};
use std::path::PathBuf;
use std::process::{Child, Command};
use std::sync::{Mutex, PoisonError};

use crate::cargo::{cargo, messages};
use crate::root;
use crate::wait::eventually_blocking;

/// The path of a program such as `counterpart-server`, or of an example such as `examples/seed`.
///
/// `cargo xtask test` has built all programs, and names their folder in `COUNTERPART_PROGRAMS`.
/// Under a plain `cargo test`, the first call builds the program. A variable named after the
/// program, such as `COUNTERPART_SERVER`, selects another build of it.
///
/// # Panics
///
/// If it cannot be built.
#[must_use]
pub fn program(name: &str) -> PathBuf {
    static BUILT: Mutex<BTreeMap<String, PathBuf>> = Mutex::new(BTreeMap::new());
    let variable = name.to_uppercase().replace('-', "_");
    if let Some(path) = std::env::var_os(&variable).filter(|_| variable.starts_with("COUNTERPART_"))
    {
        return path.into();
    }
    if let Some(folder) = std::env::var_os("COUNTERPART_PROGRAMS") {
        return PathBuf::from(folder).join(name);
    }
    let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    built.entry(name.to_owned()).or_insert_with(|| build(name)).clone()
}

/// A child process that is killed when this is dropped, so that a failing test leaves none behind.
#[derive(Debug)]
pub struct Program(Child);

impl Program {
    /// Starts a command.
    ///
    /// # Panics
    ///
    /// If it cannot be started.
    pub fn start(command: &mut Command) -> Self {
        Self(
            command
                .spawn()
                .unwrap_or_else(|error| panic!("{}: {error}", command.get_program().display())),
        )
    }

    /// Reads the line `listening on http://ADDRESS` from the piped output. The error is the line
    /// that came instead.
    pub fn read_address(&mut self) -> Result<String, String> {
        self.read_line_after("listening on http://")
    }

    /// Reads the next line of the output, and returns what follows `prefix`.
    ///
    /// # Errors
    ///
    /// If the line doesn't start with `prefix`.
    pub fn read_line_after(&mut self, prefix: &str) -> Result<String, String> {
        let output = self.0.stdout.as_mut().ok_or("the output is not piped")?;
        let mut line = String::new();
        // A larger buffer would swallow later lines.
        let mut output = BufReader::with_capacity(1, output);
        output.read_line(&mut line).map_err(|error| error.to_string())?;
        line.trim().strip_prefix(prefix).map(str::to_owned).ok_or(line)
    }

    /// Sends a signal such as `HUP`, and returns true if that succeeds.
    #[must_use]
    pub fn signal(&self, name: &str) -> bool {
        let kill = format!("kill -{name} {}", self.0.id());
        Command::new("sh").args(["-c", &kill]).status().is_ok_and(|status| status.success())
    }

    /// Sends SIGTERM, and waits for the process.
    ///
    /// # Panics
    ///
    /// If it doesn't exit successfully.
    pub fn terminate(&mut self) {
        assert!(self.signal("TERM"));
        let status = eventually_blocking("the program exits", || self.0.try_wait().ok().flatten());
        assert!(status.success(), "the program ended with {status}");
    }

    /// Kills the process, unless it has ended, and waits for it.
    pub fn end(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl From<Child> for Program {
    fn from(child: Child) -> Self {
        Self(child)
    }
}

impl Deref for Program {
    type Target = Child;

    fn deref(&self) -> &Child {
        &self.0
    }
}

impl DerefMut for Program {
    fn deref_mut(&mut self) -> &mut Child {
        &mut self.0
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        self.end();
    }
}

fn build(name: &str) -> PathBuf {
    let target =
        name.strip_prefix("examples/").map_or(["--bin", name], |example| ["--example", example]);
    let messages = messages(
        cargo().args(["build", "--quiet", "--workspace"]).args(target).current_dir(root()),
    );
    let executable = messages.iter().rev().find_map(|message| message["executable"].as_str());
    executable.unwrap_or_else(|| panic!("`{name}` does not compile")).into()
}
