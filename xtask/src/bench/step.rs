//! A step of a measurement in a process of its own, so that its peak memory can be read.

use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_build::Build;
use counterpart_build::write::{self, File};
use nix::sys::resource::{Resource, setrlimit};
use serde::{Deserialize, Serialize};

use crate::corpus::{build, crate_name, lines};
use crate::cost::Cost;
use crate::workspace::{Outcome, cargo, output, root};

/// A compiler gets SIGXCPU after this time. A release build with progenitor's client for Stripe
/// takes longer.
pub(super) const CPU_SECONDS: u64 = 1800;

#[derive(Debug, clap::Args)]
pub(crate) struct StepArguments {
    #[command(subcommand)]
    step: Step,
}

#[derive(Debug, clap::Subcommand)]
enum Step {
    /// Generate a contract of this repository without writing files.
    Contract { name: String },
    /// Generate a crate from a document.
    Document {
        path: PathBuf,
        /// Only generate these operations.
        operations: Vec<String>,
    },
    /// Run cargo.
    Cargo {
        #[arg(last = true)]
        arguments: Vec<String>,
    },
}

/// The result of a step.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Found {
    /// Generated lines of Rust.
    pub(crate) lines: usize,
    pub(crate) cost: Cost,
}

/// `cargo xtask bench-step`: prints the result as JSON.
pub(crate) fn run(arguments: &StepArguments) -> Outcome {
    let found = match &arguments.step {
        Step::Contract { name } => contract(name)?,
        Step::Document { path, operations } => document(path, operations)?,
        Step::Cargo { arguments } => run_cargo(arguments)?,
    };
    println!("{}", serde_json::to_string(&found).map_err(|error| error.to_string())?);
    Ok(())
}

fn contract(name: &str) -> Outcome<Found> {
    let projects = counterpart_build::projects(&root().join("contracts"))?;
    let project = projects.iter().find(|project| project.name == name);
    let project = project.ok_or_else(|| format!("there is no contract `{name}`"))?;
    let (product, cost) = Cost::own(|| crate::regenerate::product(project))?;
    Ok(found(&product?.0, cost))
}

fn document(path: &Path, operations: &[String]) -> Outcome<Found> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let selected = operations.iter().fold(build(path, &name), Build::operation);
    let (generation, cost) = Cost::own(|| selected.generate(&mut |_| ()))?;
    let product = generation?.into_product();
    let folder = folder(&name);
    write::write(&folder, &product.files)
        .map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(found(&product.files, cost))
}

fn found(files: &[File], cost: Cost) -> Found {
    Found { lines: lines(files), cost }
}

/// The folder of the crate that is generated from a document.
pub(crate) fn folder(document: &str) -> PathBuf {
    root().join("target/bench").join(crate_name(document))
}

fn run_cargo(arguments: &[String]) -> Outcome<Found> {
    let limit = setrlimit(Resource::RLIMIT_CPU, CPU_SECONDS, CPU_SECONDS + 1);
    limit.map_err(|error| format!("CPU time cannot be limited: {error}"))?;
    let (output, cost) = Cost::children(|| cargo().args(arguments).current_dir(root()).output())?;
    let output = output.map_err(|error| format!("cargo: {error}"))?;
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into_owned());
    }
    Ok(Found { lines: 0, cost })
}

/// Runs a step and returns its result.
pub(super) fn step(arguments: &[&str]) -> Outcome<Found> {
    let own = std::env::current_exe()
        .map_err(|error| format!("this program cannot be found: {error}"))?;
    let text = output(Command::new(own).arg("bench-step").args(arguments))?;
    serde_json::from_str(&text)
        .map_err(|error| format!("the output of a step cannot be read: {error}"))
}

/// Runs cargo as a step.
pub(super) fn cargo_step(arguments: &[String]) -> Outcome<Cost> {
    let own: Vec<&str> =
        ["cargo", "--"].into_iter().chain(arguments.iter().map(String::as_str)).collect();
    Ok(step(&own)?.cost)
}
