//! Measures the provider-bundle service under load against a handwritten server with axum, sqlx and
//! serde.
//!
//! Each server runs in a process of its own with its own copy of the database. They take turns with
//! the same requests, so that other load on the machine affects all of them. CPU time includes work
//! after the response. A bad result is no failure.

mod by_hand;
mod engines;
mod growth;
mod load;
mod round;
mod seed;
mod table;
mod target;

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use clap::{Parser, Subcommand};

use by_hand::Audit;

/// The error is a message for the user.
type Outcome<T = ()> = Result<T, String>;

/// Measures the provider-bundle service under load against a handwritten server.
#[derive(Debug, Parser)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Measure all servers.
    Measure {
        /// The program of the service, built with optimisations.
        #[arg(long, value_name = "FILE")]
        server: PathBuf,
        /// Run fewer and shorter rounds, with 10,000 bundles instead of 100,000.
        #[arg(long)]
        quick: bool,
        /// Only operations whose name contains this text.
        #[arg(long, value_name = "TEXT")]
        only: Option<String>,
    },
    /// Measure the service with more and more bundles, also on PostgreSQL and SpiceDB if they are
    /// installed.
    Growth {
        /// The program of the service, built with optimisations.
        #[arg(long, value_name = "FILE")]
        server: PathBuf,
        /// End at 10,000 bundles instead of 1,000,000.
        #[arg(long)]
        quick: bool,
    },
    /// Run the handwritten server.
    ByHand {
        #[arg(long)]
        database: PathBuf,
        #[arg(long)]
        secret: PathBuf,
        #[arg(long)]
        audit: Audit,
    },
}

#[derive(Debug, Clone, Copy)]
struct Budget {
    /// Turns of each server for each operation.
    rounds: usize,
    /// The duration of a turn.
    turn: Duration,
    /// The numbers of bundles in the databases.
    sizes: [u64; 2],
}

impl Budget {
    const FULL: Self = Self { rounds: 7, turn: Duration::from_millis(700), sizes: [100, 100_000] };
    const QUICK: Self = Self { rounds: 3, turn: Duration::from_millis(300), sizes: [100, 10_000] };
}

#[tokio::main]
async fn main() -> ExitCode {
    let outcome = match Arguments::parse().command {
        Command::Measure { server, quick, only } => {
            let budget = if quick { Budget::QUICK } else { Budget::FULL };
            round::measure(&server, budget, only.as_deref()).await
        }
        Command::Growth { server, quick: true } => growth::measure(&server, &[1000, 10_000]).await,
        Command::Growth { server, quick: false } => {
            growth::measure(&server, &[1000, 30_000, 1_000_000]).await
        }
        Command::ByHand { database, secret, audit } => {
            by_hand::serve(&database, &secret, audit).await
        }
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}
