//! Measures generated servers and clients next to handwritten ones.
//!
//! Each side runs in a child process, and talks to this process over a socket: under callgrind for
//! its instructions and allocations, and on its own for CPU time and latency.

mod catalog;
mod chart;
mod client;
mod counting;
mod server;
mod timing;

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Parser, Subcommand};
use counterpart_cost::Outcome;
use counterpart_cost::listening::Server;
use counterpart_cost::stack::Stack;
use counterpart_cost::table::{Case, Selection, Side};

use catalog::calls::{self, Task};
use catalog::data::List;
use catalog::responses::Responder;
use client::{Call, Caller};

/// The name of each call, and the highest acceptable ratio of our instructions to those of the
/// handwritten client.
const CALLS: [(&str, Call, f64); 3] = [
    ("client-small", Call::Small, 1.0),
    ("client-large-request", Call::LargeRequest, 0.6),
    ("client-large-response", Call::LargeResponse, 0.6),
];

/// Measures generated servers and clients next to handwritten ones.
#[derive(Debug, Parser)]
struct Arguments {
    #[command(flatten)]
    selection: Selection,
    /// Time fewer requests.
    #[arg(long)]
    quick: bool,
    /// Measure the tolerant client and large responses instead.
    #[arg(long)]
    catalog: bool,
    /// Also time this server, which is built from the folder `ogen`.
    #[arg(long, value_name = "PROGRAM")]
    ogen: Option<PathBuf>,
    /// Also count and time this server, which is built from the folder `sonic`.
    #[arg(long, value_name = "PROGRAM")]
    sonic: Option<PathBuf>,
    /// Draw the instructions of the servers into this SVG file.
    #[arg(long, value_name = "FILE")]
    chart: Option<PathBuf>,
    #[command(subcommand)]
    child: Option<Child>,
}

/// The processes that are measured.
#[derive(Debug, Subcommand)]
enum Child {
    /// Serve on a free port, print the address, and stop at the end of the standard input.
    Serve { stack: Stack },
    /// Call the server of the parent process.
    #[command(hide = true)]
    Call { caller: Caller, call: Call, address: SocketAddr },
    /// Call the parent process's catalog, and print this process's peak memory.
    #[command(hide = true)]
    CallCatalog { caller: Caller, task: Task, address: SocketAddr, rounds: Vec<u32> },
    /// Like `serve`, but respond with a stored list.
    #[command(hide = true)]
    Respond { responder: Responder, list: List },
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let outcome = match arguments.child {
        Some(Child::Serve { stack }) => stack.start().and_then(Server::report_checkpoints),
        Some(Child::Call { caller, call, address }) => client::repeat(caller, call, address),
        Some(Child::CallCatalog { caller, task, address, ref rounds }) => {
            calls::repeat(caller, task, address, rounds)
        }
        Some(Child::Respond { responder, list }) => {
            responder.start(list).and_then(Server::report_checkpoints)
        }
        None if arguments.catalog => catalog::compare(&arguments.selection),
        None => compare(&arguments),
    };
    if let Err(error) = outcome {
        eprintln!("{error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn compare(arguments: &Arguments) -> Outcome {
    server::check_agreement()?;
    counting::compare(arguments)?;
    timing::compare(arguments)?;

    let selection = &arguments.selection;
    let title = "One call, compared with reqwest and serde without validation or timeout; both \
                 have the system's allocator";
    let cases = CALLS.map(|(name, call, aim)| client_case(name, aim, call));
    selection.count(title, cases.into())
}

fn client_case(name: &str, aim: f64, call: Call) -> Case {
    let profile = move |side| {
        client::check_agreement(call)?;
        client::profile(if side == Side::Ours { Caller::Ours } else { Caller::ByHand }, call)
    };
    Case { name: name.to_owned(), aim: Some(aim), profile: Box::new(profile) }
}
