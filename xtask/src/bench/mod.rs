//! `cargo xtask bench`: measures generated code against handwritten code, and how long generating
//! and compiling take.

mod clients;
mod commands;
mod compile;
mod first_run;
mod generation;
mod install;
mod plugin;
mod run_time;
mod scaffold;
mod service;
mod step;

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::components::{KCP, kcp};
use crate::workspace::{Outcome, cargo, run as run_command, target};

pub(crate) use step::{StepArguments, run as run_step};

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// Run fewer and shorter rounds, and do not build large documents.
    #[arg(long)]
    quick: bool,
    /// Only this part.
    #[arg(long)]
    part: Option<Part>,
    /// Only measurements whose name contains this text.
    #[arg(long, value_name = "TEXT")]
    only: Option<String>,
    /// The folder with public documents such as `github-full.json`; by default COUNTERPART_CORPUS.
    #[arg(long, value_name = "FOLDER")]
    corpus: Option<PathBuf>,
}

impl Arguments {
    fn corpus(&self) -> Option<PathBuf> {
        self.corpus.clone().or_else(|| std::env::var_os("COUNTERPART_CORPUS").map(PathBuf::from))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Part {
    /// Requests, calls, routing, encoding and decoding, and gRPC; with COUNTERPART_PROTOS, also
    /// generating gRPC code.
    RunTime,
    /// A tolerant client's calls, lists and events, compared with reqwest, and a server's large
    /// responses, compared with axum.
    Calls,
    /// A REST call of a gRPC service, compared with grpc-gateway. `run-time` includes it if the
    /// gateway is installed.
    Rest,
    /// REST and Connect calls and serde's traits for messages of several shapes, compared with
    /// pbjson, and a large message in gRPC and REST calls, compared with tonic.
    LargeMessages,
    /// gRPC and Connect calls over a socket, compared with tonic.
    Rpc,
    /// Generating and compiling.
    Generation,
    /// The provider-bundle service under load. `--only growth` selects its runs with up to
    /// 1,000,000 bundles.
    Service,
    /// Calls and events of plugins, compared with Go.
    Plugin,
    /// The hub with up to 1,000 providers and 10,000 bindings; with KCP_BIN, also a small platform
    /// on that kcp.
    Hub,
    /// The CLI on small and large inputs, and compared with oasdiff, buf, Prism, json-server and
    /// Schemathesis where these are installed.
    Commands,
    /// Installing the command and generating with it. Runs only if it is named.
    Install,
    /// Compiling the clients of Stripe and GitHub, compared with progenitor and openapi-to-rust.
    /// Runs only if it is named.
    Clients,
    /// A new service's first build and its rebuild after a handler edit, compared with
    /// openapi-generator's rust-axum if Java and Maven are installed. `--only tutorial` builds the
    /// README's program instead. Runs only if it is named.
    Scaffold,
    /// `cargo xtask demo`, `cargo test` and `cargo xtask test` in fresh clones of the last commit.
    /// Runs only if it is named.
    FirstRun,
}

/// `cargo xtask bench`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    let wanted = |part| arguments.part.is_none_or(|only| only == part);
    if wanted(Part::RunTime) {
        run_time::run(arguments)?;
    }
    if wanted(Part::Calls) {
        run_time::run_calls(arguments)?;
    }
    if arguments.part == Some(Part::Rest) {
        run_time::run_rest(arguments)?;
    }
    if wanted(Part::LargeMessages) {
        run_time::run_large_messages(arguments)?;
    }
    if wanted(Part::Rpc) {
        run_time::run_rpc(arguments)?;
    }
    if wanted(Part::Generation) {
        generation::run(arguments)?;
    }
    if wanted(Part::Service) {
        service::run(arguments)?;
    }
    if wanted(Part::Plugin) {
        plugin::run(arguments)?;
    }
    if wanted(Part::Hub) {
        hub(arguments)?;
    }
    if wanted(Part::Commands) {
        commands::run(arguments)?;
    }
    // A build from nothing takes a quarter of an hour of CPU time.
    if arguments.part == Some(Part::Install) {
        install::run(arguments)?;
    }
    // The release builds of the peers take even longer.
    if arguments.part == Some(Part::Clients) {
        clients::run(arguments)?;
    }
    if arguments.part == Some(Part::Scaffold) {
        scaffold::run(arguments)?;
    }
    if arguments.part == Some(Part::FirstRun) {
        first_run::run(arguments)?;
    }
    Ok(())
}

/// Runs `tests/hub/src/bench.rs`, with the programs that it starts.
fn hub(arguments: &Arguments) -> Outcome {
    let packages = ["counterpart-hub", "counterpart-hub-tests", "counterpart-plane"]
        .map(|name| ["--package", name]);
    run_command(cargo().args(["build", "--release", "--quiet"]).args(packages.concat()))?;
    let mut bench = Command::new(target().join("release/counterpart-hub-bench"));
    run_command(
        bench.args(arguments.quick.then_some("--quick")).envs(kcp().map(|program| (KCP, program))),
    )
}

/// The size of a file.
fn megabytes(file: &Path) -> Outcome<f64> {
    let metadata =
        std::fs::metadata(file).map_err(|error| format!("{}: {error}", file.display()))?;
    let kilobytes = u32::try_from(metadata.len() / 1000).unwrap_or(u32::MAX);
    Ok(f64::from(kilobytes) / 1000.0)
}

fn read(path: &Path) -> Outcome<String> {
    std::fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// Writes a file, creating its directory if necessary.
fn write(path: &Path, text: &str) -> Outcome {
    let created = path.parent().map_or(Ok(()), std::fs::create_dir_all);
    created
        .and_then(|()| std::fs::write(path, text))
        .map_err(|error| format!("{}: {error}", path.display()))
}
