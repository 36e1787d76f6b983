//! A server in a child process.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::time::Duration;

use crate::workspace::Outcome;

/// A server that does not listen after this time is given up.
const PATIENCE: Duration = Duration::from_mins(5);

/// The process is stopped on drop.
pub(super) struct Server {
    child: Child,
    pub(super) url: String,
}

impl Server {
    /// Starts a program, and waits for its line that ends with `listening on URL`.
    pub(super) fn start(command: &mut Command) -> Outcome<Self> {
        let spawned =
            command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
        let mut child =
            spawned.map_err(|error| format!("{command:?} cannot be started: {error}"))?;
        let output = BufReader::new(child.stdout.take().expect("the output is piped"));
        let mut server = Self { child, url: String::new() };
        let (sender, receiver) = mpsc::channel();
        // Reads to the end, so that a full pipe never stops the server.
        std::thread::spawn(move || {
            for line in output.lines().map_while(Result::ok) {
                if let Some((_, url)) = line.split_once("listening on ") {
                    let _ = sender.send(url.trim().to_owned());
                }
            }
        });
        server.url = receiver
            .recv_timeout(PATIENCE)
            .map_err(|_| format!("{command:?} did not begin to listen"))?;
        Ok(server)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
