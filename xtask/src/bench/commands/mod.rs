//! Times the CLI on large inputs, and next to the tools that teams use for the same work.
//!
//! A comparison is skipped with a note if its peer is not installed.

mod conform;
mod diff;
mod growth;
mod mock;
mod responses;
mod server;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use super::Arguments;
use crate::cost::Cost;
use crate::workspace::{self, Outcome, cargo, target};

/// Names an optimised `counterpart` to measure, instead of building one.
const PROGRAM: &str = "COUNTERPART_BENCH_PROGRAM";

/// The inputs that all comparisons share.
struct Bench {
    counterpart: PathBuf,
    corpus: Option<PathBuf>,
    /// For temporary files.
    folder: PathBuf,
    rounds: usize,
}

type Comparison = fn(&Bench) -> Outcome;

pub(super) fn run(arguments: &Arguments) -> Outcome {
    let folder = target().join("bench/commands");
    std::fs::create_dir_all(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let rounds = if arguments.quick { 1 } else { 5 };
    let bench = Bench { counterpart: program()?, corpus: arguments.corpus(), folder, rounds };
    let all: [(&str, Comparison); 10] = [
        ("diff", diff::run),
        ("diff-unedited", diff::unedited),
        ("growth", growth::run),
        ("temporal", growth::temporal),
        ("mock-start", mock::run),
        ("mock-state", responses::stateful),
        ("mock-list", responses::whole_list),
        ("mock-example", responses::example),
        ("conform-time", conform::run),
        ("conform-memory", responses::conform_memory),
    ];
    let mut wanted = all
        .iter()
        .filter(|(name, _)| arguments.only.as_deref().is_none_or(|only| name.contains(only)));
    wanted.try_for_each(|(_, compare)| compare(&bench))
}

pub(super) fn program() -> Outcome<PathBuf> {
    if let Some(program) = std::env::var_os(PROGRAM) {
        return std::path::absolute(program).map_err(|error| format!("{PROGRAM}: {error}"));
    }
    workspace::run(cargo().args([
        "build",
        "--release",
        "--quiet",
        "--package",
        "counterpart-cli",
    ]))?;
    Ok(target().join("release/counterpart"))
}

impl Bench {
    fn counterpart(&self) -> Command {
        Command::new(&self.counterpart)
    }

    fn corpus(&self) -> Outcome<&Path> {
        self.corpus.as_deref().ok_or_else(|| {
            "pass the folder of the corpus with --corpus or COUNTERPART_CORPUS".to_owned()
        })
    }

    /// Measures both in turns, so that a changing load affects them alike, and prints the medians.
    fn compare(
        &self,
        work: &str,
        ours: impl Fn() -> Outcome<Duration>,
        peer: impl Fn() -> Outcome<Duration>,
    ) -> Outcome {
        let rounds = (0..self.rounds).map(|_| Ok((ours()?, peer()?)));
        let (ours, peer): (Vec<_>, Vec<_>) = rounds.collect::<Outcome<_>>()?;
        print_row(work, median(ours), median(peer));
        Ok(())
    }
}

/// The value, or a note on why the comparison is skipped.
fn available<T>(command: &str, needed: Outcome<T>) -> Option<T> {
    needed.inspect_err(|reason| println!("\n{command} is skipped: {reason}")).ok()
}

fn print_heading(title: &str, peer: &str) {
    println!("\n{title:<56} {:>11} {peer:>12} {:>7}", "counterpart", "ratio");
}

fn print_row(work: &str, ours: Duration, peer: Duration) {
    let ours = ours.as_secs_f64();
    let peer = peer.as_secs_f64();
    println!("{work:<56} {ours:>11.3} {peer:>12.3} {:>7.3}", ours / peer);
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort();
    times.get(times.len() / 2).copied().unwrap_or_default()
}

/// A finished run of a tool that exits with 1, or buf's 100, if it finds something.
struct Run {
    time: Duration,
    cpu_time: Duration,
    has_findings: bool,
}

impl Run {
    fn of(command: &mut Command) -> Outcome<Self> {
        let start = Instant::now();
        let (output, cost) = Cost::children(|| command.output())?;
        let output = output.map_err(|error| format!("{command:?} cannot be started: {error}"))?;
        let cpu_time = Duration::from_secs_f64(cost.seconds);
        match output.status.code() {
            Some(code @ (0 | 1 | 100)) => {
                Ok(Self { time: start.elapsed(), cpu_time, has_findings: code != 0 })
            }
            _ => Err(format!("{command:?} failed:\n{}", String::from_utf8_lossy(&output.stderr))),
        }
    }
}
