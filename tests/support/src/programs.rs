//! Finds and starts the programs of this repository.

#![expect(clippy::panic, reason = "test support fails the test")]

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::net::{SocketAddr, TcpListener};
use std::ops::{Deref, DerefMut};
use std::path::PathBuf;
use std::process::{Child, Command};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, PoisonError};

use crate::cargo::{cargo, messages};
use crate::root;

/// The path of a program such as `counterpart-server`, or of an example such as `examples/seed`.
///
/// `cargo xtask test` has built all programs, and names their folder in `COUNTERPART_PROGRAMS`. Under a plain
/// `cargo test`, the first call builds the program. A variable named after the program, such as `COUNTERPART_SERVER`,
/// selects another build of it.
///
/// # Panics
///
/// If it cannot be built.
#[must_use]
pub fn program(name: &str) -> PathBuf {
    static BUILT: Mutex<BTreeMap<String, PathBuf>> = Mutex::new(BTreeMap::new());
    let variable = name.to_uppercase().replace('-', "_");
    if let Some(path) = std::env::var_os(&variable).filter(|_| variable.starts_with("COUNTERPART_")) {
        return path.into();
    }
    if let Some(folder) = std::env::var_os("COUNTERPART_PROGRAMS") {
        return PathBuf::from(folder).join(name);
    }
    let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    built.entry(name.to_owned()).or_insert_with(|| build(name)).clone()
}

/// A free address for a program that cannot choose its port itself.
///
/// The port is below the range from which the system assigns ports, so no other test gets it before the program starts.
///
/// # Panics
///
/// If no port is free.
#[must_use]
pub fn unassigned_address() -> SocketAddr {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let next = || 20_000 + (std::process::id() % 500 * 20 + COUNT.fetch_add(1, Ordering::Relaxed)) % 10_000;
    let free = (0..10_000).find_map(|_| TcpListener::bind(format!("127.0.0.1:{}", next())).ok()?.local_addr().ok());
    free.expect("a port is free")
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
        Self(command.spawn().unwrap_or_else(|error| panic!("{}: {error}", command.get_program().display())))
    }

    /// Reads the line `listening on http://ADDRESS` from the piped output. The error is the line that came instead.
    pub fn read_address(&mut self) -> Result<String, String> {
        let output = self.0.stdout.as_mut().ok_or("the output is not piped")?;
        let mut line = String::new();
        BufReader::new(output).read_line(&mut line).map_err(|error| error.to_string())?;
        line.trim().strip_prefix("listening on http://").map(str::to_owned).ok_or(line)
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
    let target = name.strip_prefix("examples/").map_or(["--bin", name], |example| ["--example", example]);
    let messages = messages(cargo().args(["build", "--quiet", "--workspace"]).args(target).current_dir(root()));
    let executable = messages.iter().rev().find_map(|message| message["executable"].as_str());
    executable.unwrap_or_else(|| panic!("`{name}` does not compile")).into()
}
