//! Measures the README's commands in fresh clones.

use super::Arguments;
use crate::cost::Cost;
use crate::workspace::{self, Outcome, cargo, git, root, target};

const QUICK_TESTS: &str = "test";
const ALL_TESTS: &str = "xtask test";

/// The arguments of cargo.
const COMMANDS: [&str; 3] = ["xtask demo", QUICK_TESTS, ALL_TESTS];

pub(super) fn run(arguments: &Arguments) -> Outcome {
    let is_wanted = |command: &&str| {
        let name = command.trim_start_matches("xtask ");
        arguments.only.as_deref().is_none_or(|only| name.contains(only))
    };

    let mut results = Vec::new();
    for command in COMMANDS.into_iter().filter(is_wanted) {
        results.extend(cpu_minutes(command)?.map(|minutes| (command, minutes)));
    }

    println!();
    for (command, minutes) in &results {
        println!("cargo {command}: {minutes:.1} CPU minutes");
    }
    let minutes_of = |wanted| results.iter().find(|(command, _)| *command == wanted);
    if let (Some((_, quick)), Some((_, all))) = (minutes_of(QUICK_TESTS), minutes_of(ALL_TESTS)) {
        println!("`cargo {QUICK_TESTS}` takes {:.2} of `cargo {ALL_TESTS}`", quick / all);
    }
    Ok(())
}

/// Runs cargo in a new clone of the last commit. Downloading is not measured, and a command that
/// fails has no result.
///
/// All runs use one folder, since each fills many gigabytes. The last clone stays, with its logs.
fn cpu_minutes(arguments: &str) -> Outcome<Option<f64>> {
    let clone = target().join("bench/first-run");
    let _ = std::fs::remove_dir_all(&clone);
    workspace::run(git().args(["clone", "--quiet"]).arg(root()).arg(&clone))?;
    let manifest = clone.join("Cargo.toml");
    workspace::run(cargo().args(["fetch", "--locked", "--manifest-path"]).arg(manifest))?;

    let mut command = cargo();
    command.args(arguments.split(' ')).current_dir(clone);
    command.env_remove("CARGO_TARGET_DIR").env_remove("CARGO_BUILD_BUILD_DIR");
    let (status, cost) = Cost::children(|| command.status())?;
    let status = status.map_err(|error| format!("cargo cannot be started: {error}"))?;
    let minutes = cost.seconds / 60.0;
    if !status.success() {
        // A failure on a busy machine should not discard the other hours of measuring.
        println!("\n`cargo {arguments}` failed after {minutes:.1} CPU minutes");
    }
    Ok(status.success().then_some(minutes))
}
