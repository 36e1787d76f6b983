//! Measures the generated server and the handwritten one.

use std::io::{BufRead, BufReader, Write};
use std::net::SocketAddr;

use counterpart_cost::requests::Request;
use counterpart_cost::{by_hand, generated};
use tokio::runtime::Runtime;

use crate::callgrind::{Profile, Run, checkpoint, warm_up};
use crate::connection::Connection;
use crate::{Outcome, Side, argument};

#[derive(Debug, Clone, Copy)]
pub(crate) enum Load {
    Small,
    Large,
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
            Side::Generated => generated::router(),
            Side::ByHand => by_hand::router(),
        })
    }
}

/// The child process. Each line of its input is a checkpoint, which it confirms with a line of output.
pub(crate) fn serve(side: Side) -> Outcome {
    let server = Server::of(side)?;
    println!("{}", server.address);
    for line in std::io::stdin().lines() {
        line?;
        checkpoint();
        println!();
    }
    Ok(())
}

pub(crate) fn profile(side: Side, load: Load) -> Outcome<Profile> {
    let (request, repetitions) = match load {
        Load::Small => (Request::small().to_bytes(), 1000),
        Load::Large => (Request::large().to_bytes(), 100),
    };
    let mut run = Run::start(&["serve", &argument(&side)])?;
    let (mut input, output) = run.pipes()?;
    let mut output = BufReader::new(output).lines();
    let mut next_line = || output.next().ok_or("the server has stopped");
    let mut connection = Connection::open(next_line()??.parse()?)?;
    for times in [warm_up(repetitions), repetitions] {
        connection.repeat(&request, times)?;
        writeln!(input)?;
        next_line()??;
    }
    drop(input);
    run.finish(repetitions)
}

/// Fails unless both servers give equal responses to the valid requests, and reject all invalid ones.
pub(crate) fn check_agreement() -> Outcome {
    let (ours, theirs) = (Server::of(Side::Generated)?, Server::of(Side::ByHand)?);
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
