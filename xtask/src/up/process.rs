//! Functions for starting and stopping the programs of a system.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::process::Child;
use std::time::Duration;

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::workspace::{Outcome, root};

/// A path as the user of the command would write it.
pub(super) fn shown(path: &Path) -> String {
    path.strip_prefix(root()).unwrap_or(path).display().to_string()
}

pub(super) fn stop(server: &Child) {
    signal(server, Signal::SIGTERM);
}

pub(super) fn signal(server: &Child, signal: Signal) {
    if let Ok(id) = i32::try_from(server.id()) {
        // The server may have ended already.
        let _ = kill(Pid::from_raw(id), signal);
    }
}

/// Random hexadecimal digits, which need no quoting in a shell.
pub(super) fn random(length: usize) -> Outcome<String> {
    let mut bytes = vec![0; length];
    getrandom::fill(&mut bytes).map_err(|error| format!("failed to get random bytes: {error}"))?;
    Ok(hex::encode(bytes))
}

/// The status of a GET request, or `None` if the server does not respond.
pub(super) fn get(listen: SocketAddr, path: &str) -> Option<u16> {
    let mut stream = TcpStream::connect(listen).ok()?;
    stream.set_read_timeout(Some(Duration::from_secs(5))).ok()?;
    write!(stream, "GET {path} HTTP/1.1\r\nHost: {listen}\r\nConnection: close\r\n\r\n").ok()?;
    let mut answer = String::new();
    stream.take(1 << 16).read_to_string(&mut answer).ok()?;
    answer.split(' ').nth(1)?.parse().ok()
}
