//! Measures the provider-bundle service under load: next to the same routes written by hand, and as
//! its data grows.

use std::process::Command;

use super::Arguments;
use crate::components;
use crate::workspace::{Outcome, cargo, run as run_command, target};

/// Runs each server as an optimised program in a process of its own, so that CPU time and memory
/// can be told apart.
pub(super) fn run(arguments: &Arguments) -> Outcome {
    let packages = ["--package", "counterpart-server", "--package", "counterpart-bench-service"];
    run_command(cargo().args(["build", "--release", "--quiet", "--bins"]).args(packages))?;
    let bench = |subcommand: &str| {
        let mut command = Command::new(target().join("release/counterpart-bench-service"));
        command.args([subcommand, "--server"]).arg(target().join("release/counterpart-server"));
        command.args(arguments.quick.then_some("--quick"));
        command
    };
    let only = arguments.only.as_deref();
    if only != Some("growth") {
        println!(
            "\nthe provider-bundle service, and the same routes written by hand with axum, sqlx and serde"
        );
        run_command(bench("measure").args(only.into_iter().flat_map(|only| ["--only", only])))?;
    }
    if only.is_none_or(|only| only == "growth") {
        println!("\nthe provider-bundle service with more and more bundles");
        let engines = ["COUNTERPART_POSTGRES", "COUNTERPART_SPICEDB"];
        let found = engines
            .into_iter()
            .filter_map(|variable| Some((variable, components::require(variable).ok()?)));
        run_command(bench("growth").envs(found))?;
    }
    Ok(())
}
