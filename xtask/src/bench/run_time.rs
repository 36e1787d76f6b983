//! Measures requests, calls, routing, encoding and decoding, and gRPC, with the programs in `tests/toolkit`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::Arguments;
use crate::components;
use crate::workspace::{Outcome, cargo, output, root, run as run_command, target};

const OGEN: &str = "github.com/ogen-go/ogen";
const OGEN_VERSION: &str = "v1.25.0";

pub(super) fn run(arguments: &Arguments) -> Outcome {
    let quick = arguments.quick.then_some("--quick");

    let mut requests = program(&["--package", "counterpart-cost"], arguments);
    match components::require("COUNTERPART_GO").and_then(|go| build_ogen_server(&go)) {
        Ok(server) => _ = requests.arg("--ogen").arg(server),
        Err(reason) => println!("ogen is not measured: {reason}"),
    }
    run_command(requests.args(quick))?;

    match arguments.corpus().and_then(|folder| folder.canonicalize().ok()) {
        Some(corpus) => {
            let selection =
                ["--package", "counterpart-cost", "--features", "corpus", "--bin", "counterpart-cost-corpus"];
            run_command(program(&selection, arguments).env("COUNTERPART_COST_CORPUS", corpus))?;
        }
        None => {
            println!("\nbodies and routes of public documents are not measured without --corpus or COUNTERPART_CORPUS");
        }
    }

    println!();
    run_command(program(&["--package", "counterpart-bench"], arguments).args(quick))
}

pub(super) fn run_rest(arguments: &Arguments) -> Outcome {
    components::require("COUNTERPART_GRPC_GATEWAY")?;
    let mut bench = program(&["--package", "counterpart-bench"], arguments);
    if arguments.only.is_none() {
        bench.args(["--only", "REST"]);
    }
    run_command(bench.args(arguments.quick.then_some("--quick")))
}

/// Runs the program that the arguments for cargo select, built with the default optimisations of a user's project.
fn program(selection: &[&str], arguments: &Arguments) -> Command {
    let mut command = cargo();
    command.args(["run", "--profile", "comparison", "--quiet"]).args(selection).arg("--");
    command.args(arguments.only.iter().flat_map(|only| ["--only", only]));
    command
}

/// Generates a server for the same contract in a new Go module, and returns its program.
fn build_ogen_server(go: &Path) -> Outcome<PathBuf> {
    let (sources, module) = (root().join("tests/toolkit/cost"), target().join("bench/ogen"));
    let prepared = fs::create_dir_all(&module)
        .and_then(|()| fs::write(module.join("go.mod"), format!("module orders\n\nrequire {OGEN} {OGEN_VERSION}\n")))
        .and_then(|()| fs::copy(sources.join("ogen/main.go"), module.join("main.go")));
    prepared.map_err(|error| format!("{}: {error}", module.display()))?;

    let go = |subcommand: &str| {
        let mut command = Command::new(go);
        command.arg("-C").arg(&module).arg(subcommand);
        command
    };
    let mut generate = go("run");
    generate.args([&format!("{OGEN}/cmd/ogen@{OGEN_VERSION}"), "--clean", "--target", "api", "--config"]);
    output(generate.arg(sources.join("ogen/ogen.yml")).arg(sources.join("contracts/orders.yaml")))?;
    output(go("build").args(["-mod=mod", "-buildvcs=false", "-o", "server", "."]))?;
    Ok(module.join("server"))
}
