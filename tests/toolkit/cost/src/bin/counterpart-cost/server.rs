//! Measures the generated server and the handwritten one.

use std::io::{BufRead, BufReader, Lines, Write};
use std::net::SocketAddr;
use std::process::{ChildStdin, ChildStdout};

use counterpart_cost::callgrind::{Profile, Run, checkpoint, warm_up};
use counterpart_cost::requests::Request;
use counterpart_cost::table::{Side, argument};
use counterpart_cost::{Outcome, by_hand, generated};
use nix::sys::resource::{UsageWho, getrusage};
use nix::sys::time::TimeValLike;
use tokio::runtime::Runtime;

use crate::connection::Connection;

#[derive(Debug, Clone, Copy)]
pub(crate) enum Load {
    Small,
    Large,
}

impl Load {
    pub(crate) fn request(self) -> Vec<u8> {
        match self {
            Self::Small => Request::small().to_bytes(),
            Self::Large => Request::large().to_bytes(),
        }
    }

    /// The number of requests under callgrind.
    pub(crate) fn repetitions(self) -> u32 {
        match self {
            Self::Small => 1000,
            Self::Large => 100,
        }
    }
}

/// A server with one worker thread. Dropping it stops the server.
#[derive(Debug)]
pub(crate) struct Server {
    pub(crate) address: SocketAddr,
    _runtime: Runtime,
}

impl Server {
    pub(crate) fn start(router: axum::Router) -> Outcome<Self> {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
        let listener = runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))?;
        let address = listener.local_addr()?;
        runtime.spawn(axum::serve(listener, router).into_future());
        Ok(Self { address, _runtime: runtime })
    }

    fn of(side: Side) -> Outcome<Self> {
        Self::start(match side {
            Side::Ours => generated::router(),
            Side::Baseline => by_hand::router(),
        })
    }
}

/// The child process. Each line of its input is a checkpoint, at which it prints its CPU time in microseconds.
pub(crate) fn serve(side: Side) -> Outcome {
    let server = Server::of(side)?;
    println!("{}", server.address);
    for line in std::io::stdin().lines() {
        line?;
        checkpoint();
        let usage = getrusage(UsageWho::RUSAGE_SELF)?;
        println!("{}", (usage.user_time() + usage.system_time()).num_microseconds());
    }
    Ok(())
}

/// The pipes of a process that behaves like [`serve`]. Dropping them stops it.
#[derive(Debug)]
pub(crate) struct Remote {
    pub(crate) address: SocketAddr,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
}

/// The totals of a process since its start.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Usage {
    pub(crate) microseconds: f64,
    /// Only the server in Go counts them.
    pub(crate) allocations: Option<f64>,
}

impl Remote {
    pub(crate) fn new(input: ChildStdin, output: ChildStdout) -> Outcome<Self> {
        let mut output = BufReader::new(output).lines();
        let address = output.next().ok_or("the server has not started")??.parse()?;
        Ok(Self { address, input, output })
    }

    pub(crate) fn checkpoint(&mut self) -> Outcome<Usage> {
        writeln!(self.input)?;
        let line = self.output.next().ok_or("the server has stopped")??;
        let mut numbers = line.split(' ').map(str::parse);
        let microseconds = numbers.next().ok_or("the server printed no CPU time")??;
        Ok(Usage { microseconds, allocations: numbers.next().transpose()? })
    }
}

pub(crate) fn profile(side: Side, load: Load) -> Outcome<Profile> {
    let mut run = Run::start(&["serve", &argument(&side)])?;
    let (input, output) = run.pipes()?;
    let mut server = Remote::new(input, output)?;
    let mut connection = Connection::open(server.address)?;
    let request = load.request();
    for times in [warm_up(load.repetitions()), load.repetitions()] {
        connection.repeat(&request, times)?;
        server.checkpoint()?;
    }
    drop(server);
    run.finish(load.repetitions())
}

/// Fails unless both servers give equal responses to the valid requests, and reject all invalid ones.
pub(crate) fn check_agreement() -> Outcome {
    let (ours, theirs) = (Server::of(Side::Ours)?, Server::of(Side::Baseline)?);
    // A server may close the connection after it rejects a request.
    let send = |server: &Server, request: &Request| Connection::open(server.address)?.send(&request.to_bytes());
    for request in [Request::small(), Request::large()] {
        let (ours, theirs) = (send(&ours, &request)?, send(&theirs, &request)?);
        if ours.status != 200 || ours != theirs {
            return Err(format!("{}: the servers respond with {ours:?} and {theirs:?}", request.target).into());
        }
    }
    for request in Request::invalid() {
        let statuses = [send(&ours, &request)?.status, send(&theirs, &request)?.status];
        if !statuses.iter().all(|status| matches!(status, 400 | 422)) {
            return Err(format!("the servers respond with {statuses:?} to the invalid {request:?}").into());
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn both_servers_accept_and_reject_the_same_requests() {
        super::check_agreement().unwrap();
    }
}
