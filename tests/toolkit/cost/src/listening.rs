//! A server on a free port, and both sides of its conversation with the process that measures it.

use std::io::{BufRead, BufReader, Lines, Write};
use std::net::SocketAddr;
use std::process::{ChildStdin, ChildStdout};

use nix::sys::resource::{UsageWho, getrusage};
use nix::sys::time::TimeValLike;
use tokio::net::TcpListener;
use tokio::runtime::Runtime;

use crate::Outcome;
use crate::callgrind::checkpoint;

/// A server with one worker thread. Dropping it stops the server.
#[derive(Debug)]
pub struct Server {
    pub address: SocketAddr,
    _runtime: Runtime,
}

impl Server {
    /// Starts `axum::serve`.
    pub fn start(router: axum::Router) -> Outcome<Self> {
        Self::start_with(|listener| axum::serve(listener, router).into_future())
    }

    pub fn start_with<F>(serve: impl FnOnce(TcpListener) -> F) -> Outcome<Self>
    where
        F: Future<Output = std::io::Result<()>> + Send + 'static,
    {
        let runtime =
            tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
        let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0"))?;
        let address = listener.local_addr()?;
        runtime.spawn(serve(listener));
        Ok(Self { address, _runtime: runtime })
    }

    /// Prints the address, and serves until the standard input ends. Each line of the input is a
    /// checkpoint, at which the process prints its CPU time in microseconds.
    pub fn report_checkpoints(self) -> Outcome {
        println!("{}", self.address);
        for line in std::io::stdin().lines() {
            line?;
            checkpoint();
            let usage = getrusage(UsageWho::RUSAGE_SELF)?;
            println!("{}", (usage.user_time() + usage.system_time()).num_microseconds());
        }
        Ok(())
    }
}

/// The pipes of a process that behaves like [`Server::report_checkpoints`]. Dropping them stops it.
#[derive(Debug)]
pub struct Remote {
    pub address: SocketAddr,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
}

/// The totals of a process since its start.
#[derive(Debug, Clone, Copy)]
pub struct Usage {
    pub microseconds: f64,
    /// Only the server in Go counts them.
    pub allocations: Option<f64>,
}

impl Remote {
    pub fn new(input: ChildStdin, output: ChildStdout) -> Outcome<Self> {
        let mut output = BufReader::new(output).lines();
        let address = output.next().ok_or("the server has not started")??.parse()?;
        Ok(Self { address, input, output })
    }

    pub fn checkpoint(&mut self) -> Outcome<Usage> {
        writeln!(self.input)?;
        let line = self.output.next().ok_or("the server has stopped")??;
        let mut numbers = line.split(' ').map(str::parse);
        let microseconds = numbers.next().ok_or("the server printed no CPU time")??;
        Ok(Usage { microseconds, allocations: numbers.next().transpose()? })
    }
}
