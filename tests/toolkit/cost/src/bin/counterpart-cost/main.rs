//! Counts the instructions and allocations of generated servers and clients, and of handwritten ones.
//!
//! Each side runs in a child process under callgrind, and talks to this process over a socket. A bad ratio is no failure.

mod callgrind;
mod client;
mod connection;
mod server;

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Parser, Subcommand, ValueEnum};

use callgrind::Counts;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Counts the instructions and allocations of generated servers and clients, and of handwritten ones.
#[derive(Debug, Parser)]
struct Arguments {
    /// Only measurements whose name contains this text.
    #[arg(long, value_name = "TEXT")]
    only: Option<String>,
    /// Keep the profiles in this folder, for `callgrind_annotate`.
    #[arg(long, value_name = "FOLDER")]
    keep: Option<PathBuf>,
    #[command(subcommand)]
    child: Option<Child>,
}

/// The processes that are measured.
#[derive(Debug, Subcommand)]
enum Child {
    /// Serve on a free port, print the address, and stop at the end of the standard input.
    Serve { side: Side },
    /// Call the server of the parent process.
    #[command(hide = true)]
    Call { side: Side, call: client::Call, address: SocketAddr },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Side {
    Generated,
    ByHand,
}

#[derive(Debug)]
struct Case {
    name: &'static str,
    /// The highest acceptable ratio of instructions.
    aim: f64,
    work: Work,
}

#[derive(Debug, Clone, Copy)]
enum Work {
    Server(server::Load),
    Client(client::Call),
}

const CASES: &[Case] = &[
    Case { name: "server-small", aim: 0.95, work: Work::Server(server::Load::Small) },
    Case { name: "server-large", aim: 0.6, work: Work::Server(server::Load::Large) },
    Case { name: "client-small", aim: 1.0, work: Work::Client(client::Call::Small) },
    Case { name: "client-large-request", aim: 0.6, work: Work::Client(client::Call::LargeRequest) },
    Case { name: "client-large-response", aim: 0.6, work: Work::Client(client::Call::LargeResponse) },
];

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let outcome = match arguments.child {
        Some(Child::Serve { side }) => server::serve(side),
        Some(Child::Call { side, call, address }) => client::repeat(side, call, address),
        None => compare(&arguments),
    };
    if let Err(error) = outcome {
        eprintln!("{error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn compare(arguments: &Arguments) -> Outcome {
    let only = arguments.only.as_deref().unwrap_or_default();
    let cases: Vec<&Case> = CASES.iter().filter(|case| case.name.contains(only)).collect();
    if cases.is_empty() {
        let names: Vec<&str> = CASES.iter().map(|case| case.name).collect();
        return Err(format!("no measurement has `{only}` in its name; there are {}", names.join(", ")).into());
    }
    println!("{:<24}{:^44}{:^22}", "", "instructions", "allocations");
    println!(
        "{:<24}{:>11}{:>11}{:>7}{:>6}{:9}{:>11}{:>11}",
        "", "ours", "by hand", "ratio", "aim", "", "ours", "by hand"
    );
    for case in cases {
        compare_case(case, arguments).map_err(|error| format!("{}: {error}", case.name))?;
    }
    Ok(())
}

fn compare_case(case: &Case, arguments: &Arguments) -> Outcome {
    match case.work {
        Work::Server(_) => server::check_agreement()?,
        Work::Client(call) => client::check_agreement(call)?,
    }
    let count = |side: Side| -> Outcome<Counts> {
        let profile = match case.work {
            Work::Server(load) => server::profile(side, load)?,
            Work::Client(call) => client::profile(side, call)?,
        };
        if let Some(folder) = &arguments.keep {
            profile.save(&folder.join(format!("{}.{}.callgrind", case.name, argument(&side))))?;
        }
        profile.counts()
    };
    let (ours, theirs) = (count(Side::Generated)?, count(Side::ByHand)?);
    let ratio = ours.instructions / theirs.instructions;
    let verdict = if ratio <= case.aim { "met" } else { "not met" };
    println!(
        "{:<24}{:>11.0}{:>11.0}{ratio:>7.3}{:>6.2}  {verdict:<7}{:>11.1}{:>11.1}",
        case.name, ours.instructions, theirs.instructions, case.aim, ours.allocations, theirs.allocations
    );
    Ok(())
}

/// The spelling of a value on the command line.
fn argument(value: &impl ValueEnum) -> String {
    value.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
}
