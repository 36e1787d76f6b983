//! A server on a free port, and its side of the conversation with the process that measures it.

use std::net::SocketAddr;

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
