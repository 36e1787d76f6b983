//! Measures generated code against handwritten code with serde and tonic, as ratios of CPU time.
//!
//! Both sides run in one process and take turns, so that other load on the machine affects both. A
//! ratio is the median over all rounds. A bad ratio is no failure.

mod body;
mod by_hand;
mod codec;
mod distance;
mod grpc;
mod measure;
mod rest;
mod table;
mod transfers;

use std::process::ExitCode;

use clap::Parser;

use measure::Budget;
use table::Row;

/// The error is a message for the user.
type Outcome<T = ()> = Result<T, String>;
type Fallible<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Measures generated code against handwritten code with serde and tonic, as ratios of CPU time.
#[derive(Debug, Parser)]
struct Arguments {
    /// Run fewer and shorter rounds: seconds instead of minutes, with less precise results.
    #[arg(long)]
    quick: bool,
    /// Only measurements whose name contains this text.
    #[arg(long, value_name = "TEXT")]
    only: Option<String>,
}

/// A measurement: its name, the highest acceptable ratio, and the function that measures.
type Case = (String, Option<f64>, Box<dyn FnOnce(Budget) -> Outcome<measure::Comparison>>);

fn main() -> ExitCode {
    match run(&Arguments::parse()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &Arguments) -> Outcome {
    let budget = if arguments.quick { Budget::QUICK } else { Budget::FULL };
    println!(
        "{} rounds a side, taking turns; {}; {}",
        budget.rounds,
        measure::WHOSE,
        table::load()
    );
    table::head();
    let mut left_out = 0;
    let mut met = Vec::new();
    for (name, aim, measure) in cases() {
        if arguments.only.as_ref().is_some_and(|only| !name.contains(only.as_str())) {
            left_out += 1;
            continue;
        }
        let comparison = measure(budget).map_err(|fault| format!("{name}: {fault}"))?;
        let row = Row { name, aim, comparison };
        table::row(&row);
        met.extend(row.is_met());
    }
    if left_out > 0 {
        println!("{left_out} lines left out by --only");
    }
    println!(
        "{} of {} aims met; {}",
        met.iter().filter(|met| **met).count(),
        met.len(),
        table::load()
    );
    Ok(())
}

fn cases() -> Vec<Case> {
    let mut cases = codec::cases();
    cases.extend(transfers::cases());
    cases.extend(grpc::cases());
    cases.extend(rest::case());
    cases
}
