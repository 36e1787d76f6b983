//! Calls a server at a steady rate while a test disturbs it.

#![allow(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::net::SocketAddr;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use crate::connection::Connection;

/// Together, the callers send 200 requests a second, or fewer if the servers respond too slowly.
const CALLERS: usize = 20;
const CALL_INTERVAL: Duration = Duration::from_millis(100);

/// How long a caller keeps its connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Connections {
    KeptAlive,
    OnePerRequest,
}

/// Sends requests until `disturb` returns, and returns the errors that callers got.
///
/// `request` returns an HTTP/1.1 request for a unique number.
///
/// # Panics
///
/// If a connection is refused.
pub fn errors_under_load(
    address: SocketAddr,
    connections: Connections,
    request: impl Fn(usize) -> String + Sync,
    disturb: impl FnOnce(),
) -> Vec<String> {
    let since = Instant::now();
    let outcomes: Vec<_> = std::thread::scope(|scope| {
        // Dropping a sender stops its caller, also if this thread panics.
        let (running, callers): (Vec<_>, Vec<_>) = (0..CALLERS)
            .map(|caller| {
                let (running, stopped) = mpsc::channel();
                let requests = (caller..).step_by(CALLERS).map(&request);
                (running, scope.spawn(move || call(address, connections, requests, &stopped)))
            })
            .collect();
        disturb();
        drop(running);
        callers.into_iter().flat_map(|caller| caller.join().unwrap()).collect()
    });

    println!("{} requests in {:.1?}", outcomes.len(), since.elapsed());
    outcomes.into_iter().filter_map(Result::err).collect()
}

/// Sends requests at a fixed rate, until `stopped` is disconnected.
fn call(
    address: SocketAddr,
    connections: Connections,
    requests: impl Iterator<Item = String>,
    stopped: &mpsc::Receiver<()>,
) -> Vec<Result<(), String>> {
    let mut outcomes = Vec::new();
    let mut connection = None;
    let mut due = Instant::now();
    for request in requests {
        let open = connection.get_or_insert_with(|| Connection::open(address).unwrap());
        let outcome = open.ask(request.as_bytes()).map(drop);
        if outcome.is_err() || connections == Connections::OnePerRequest {
            connection = None;
        }
        outcomes.push(outcome);

        due += CALL_INTERVAL;
        let pause = due.saturating_duration_since(Instant::now());
        if stopped.recv_timeout(pause) == Err(RecvTimeoutError::Disconnected) {
            break;
        }
    }
    outcomes
}
