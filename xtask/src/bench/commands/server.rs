//! A server in a child process.

use std::cell::Cell;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::TcpStream;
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
    connection: Cell<Option<BufReader<TcpStream>>>,
}

impl Server {
    /// Starts a program, and waits for its line that ends with `listening on URL`.
    pub(super) fn start(command: &mut Command) -> Outcome<Self> {
        Self::start_with_marker(command, "listening on http://")
    }

    /// Starts a program that prints its address after `marker`.
    pub(super) fn start_with_marker(command: &mut Command, marker: &'static str) -> Outcome<Self> {
        let spawned =
            command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
        let mut child =
            spawned.map_err(|error| format!("{command:?} cannot be started: {error}"))?;
        let output = BufReader::new(child.stdout.take().expect("the output is piped"));
        let mut server = Self { child, url: String::new(), connection: Cell::new(None) };
        let (sender, receiver) = mpsc::channel();
        // Reads to the end, so that a full pipe never stops the server.
        std::thread::spawn(move || {
            for line in output.lines().map_while(Result::ok) {
                if let Some((_, rest)) = line.split_once(marker) {
                    let address = rest.split('/').next().unwrap_or_default();
                    let _ = sender.send(format!("http://{}", address.trim()));
                }
            }
        });
        server.url = receiver
            .recv_timeout(PATIENCE)
            .map_err(|_| format!("{command:?} did not begin to listen"))?;
        Ok(server)
    }

    /// Sends a request such as `GET /todos` on a persistent connection, and returns the status.
    pub(super) fn send(&self, request: &str, json: &str) -> Outcome<u16> {
        self.exchange(request, json).map_err(|error| format!("{request} to {}: {error}", self.url))
    }

    /// The CPU time that the server needs for `count` requests, which must succeed. Linux only.
    pub(super) fn cpu_time(&self, count: usize, request: &str, json: &str) -> Outcome<Duration> {
        let used = || {
            let threads = std::fs::read_dir(format!("/proc/{}/task", self.child.id())).ok()?;
            let nanos = threads.map(|thread| {
                let text = std::fs::read_to_string(thread.ok()?.path().join("schedstat")).ok()?;
                text.split(' ').next()?.parse::<u64>().ok()
            });
            nanos.sum::<Option<u64>>().map(Duration::from_nanos)
        };

        let before = used();
        for _ in 0..count {
            if let status @ 300.. = self.send(request, json)? {
                return Err(format!("{request} to {} returned {status}", self.url));
            }
        }
        let spent = used().zip(before).and_then(|(after, before)| after.checked_sub(before));
        spent.ok_or_else(|| "failed to read the server's CPU time from `/proc`".to_owned())
    }

    fn exchange(&self, request: &str, json: &str) -> io::Result<u16> {
        let address = self.url.trim_start_matches("http://");
        let mut stream = match self.connection.take() {
            Some(stream) => stream,
            None => BufReader::new(TcpStream::connect(address)?),
        };
        stream.get_ref().set_read_timeout(Some(Duration::from_mins(1)))?;
        let kind = if json.is_empty() { "" } else { "Content-Type: application/json\r\n" };
        let head = format!("Host: {address}\r\n{kind}Content-Length: {}\r\n", json.len());
        stream.get_mut().write_all(format!("{request} HTTP/1.1\r\n{head}\r\n{json}").as_bytes())?;

        let mut head = String::new();
        while stream.read_line(&mut head)? > "\r\n".len() {}
        let head = head.to_lowercase();
        let number_after =
            |text: &str| head.split_once(text)?.1.split_whitespace().next()?.parse::<u64>().ok();
        let length = number_after("content-length:").unwrap_or(0);
        io::copy(&mut stream.by_ref().take(length), &mut io::sink())?;
        self.connection.set(Some(stream));
        let status = number_after("http/1.1").and_then(|status| u16::try_from(status).ok());
        status.ok_or_else(|| io::Error::other("invalid response"))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
