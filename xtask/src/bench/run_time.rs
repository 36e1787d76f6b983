//! Measures requests, calls, routing, encoding and decoding, and gRPC, with the programs in
//! `tests/toolkit`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::Arguments;
use crate::components;
use crate::workspace::{Outcome, cargo, output, root, run as run_command, target};

const OGEN: &str = "github.com/ogen-go/ogen";
const OGEN_VERSION: &str = "v1.25.0";

/// callgrind counts `rep movsb` once for each byte, so glibc has to copy with a loop instead.
const TUNABLES: &str = "glibc.cpu.x86_rep_movsb_threshold=1000000000:\
                        glibc.cpu.x86_rep_stosb_threshold=1000000000";

/// The dependencies of the handwritten server as in `counterpart-cost`, with sonic-rs in the place
/// of serde_json.
const SONIC_MANIFEST: &str = r#"
[workspace]

[package]
name = "sonic"
edition = "2024"

[dependencies]
axum = { version = "0.8", default-features = false, features = ["http1", "json", "matched-path", "original-uri", "query", "tokio"] }
chrono = { version = "0.4", default-features = false, features = ["serde", "std"] }
mimalloc = "3"
nix = { version = "0.32", default-features = false, features = ["resource"] }
prometheus-client = "0.26"
regex = "1"
serde = { version = "1", features = ["derive"] }
serde_json = { package = "sonic-rs", version = "=0.5.12" }
tokio = { version = "1", features = ["net", "rt-multi-thread"] }
uuid = { version = "1", features = ["serde"] }

[profile.release]
package.hyper.codegen-units = 1
"#;

pub(super) fn run(arguments: &Arguments) -> Outcome {
    let quick = arguments.quick.then_some("--quick");

    // The program starts its servers from another one, which `cargo run` would not build.
    let mut build = cargo();
    build.args(["build", "--profile", "comparison", "--quiet", "--package", "counterpart-cost"]);
    run_command(&mut build)?;

    let mut requests = program(&["--package", "counterpart-cost"], arguments);
    match components::require("COUNTERPART_GO").and_then(|go| build_ogen_server(&go)) {
        Ok(server) => _ = requests.arg("--ogen").arg(server),
        Err(reason) => println!("ogen is not measured: {reason}"),
    }
    match build_sonic_server() {
        Ok(server) => _ = requests.arg("--sonic").arg(server),
        Err(reason) => println!("sonic-rs is not measured: {reason}"),
    }
    // The manual has a copy of the chart, in `docs/requests.svg`.
    requests.arg("--chart").arg(target().join("requests.svg"));
    run_command(requests.args(quick))?;
    let selection = ["--package", "counterpart-cost", "--bin", "counterpart-cost-requests"];
    run_command(&mut program(&selection, arguments))?;

    println!();
    run_command(timing_program(arguments).args(quick))
}

pub(super) fn run_calls(arguments: &Arguments) -> Outcome {
    run_command(program(&["--package", "counterpart-cost"], arguments).arg("--catalog"))
}

pub(super) fn run_large_messages(arguments: &Arguments) -> Outcome {
    let selection =
        ["--package", "counterpart-cost", "--features", "grpc", "--bin", "counterpart-cost-grpc"];
    run_command(program(&selection, arguments).env("GLIBC_TUNABLES", TUNABLES))
}

pub(super) fn run_rpc(arguments: &Arguments) -> Outcome {
    let selection =
        ["--package", "counterpart-cost", "--features", "grpc", "--bin", "counterpart-cost-rpc"];
    run_command(program(&selection, arguments).env("GLIBC_TUNABLES", TUNABLES))
}

pub(super) fn run_rest(arguments: &Arguments) -> Outcome {
    components::require("COUNTERPART_GRPC_GATEWAY")?;
    let mut bench = timing_program(arguments);
    if arguments.only.is_none() {
        bench.args(["--only", "REST"]);
    }
    run_command(bench.args(arguments.quick.then_some("--quick")))
}

/// Runs `counterpart-bench`, with the HTTP/2 client that other builds of the workspace leave out.
fn timing_program(arguments: &Arguments) -> Command {
    let selection = ["--package", "counterpart-bench", "--features", "reqwest/http2"];
    let mut command = program(&selection, arguments);
    command.env("COUNTERPART_REQWEST_HTTP2", "1");
    command
}

/// Runs the program that the arguments for cargo select, built with the default optimisations of a
/// user's project.
fn program(selection: &[&str], arguments: &Arguments) -> Command {
    let mut command = cargo();
    command.args(["run", "--profile", "comparison", "--quiet"]).args(selection).arg("--");
    command.args(arguments.only.iter().flat_map(|only| ["--only", only]));
    command
}

/// Builds the handwritten server with sonic-rs in a new project, and returns its program.
fn build_sonic_server() -> Outcome<PathBuf> {
    let source = root().join("tests/toolkit/cost/sonic/main.rs");
    let project = target().join("bench/sonic");
    // A string of JSON is also one of TOML.
    let path = serde_json::Value::from(source.to_string_lossy());
    let manifest = format!("{SONIC_MANIFEST}\n[[bin]]\nname = \"sonic\"\npath = {path}\n");
    // With the lock file of the workspace, all servers have the same versions of axum, hyper and
    // tokio.
    let prepared = fs::create_dir_all(&project)
        .and_then(|()| fs::write(project.join("Cargo.toml"), manifest))
        .and_then(|()| fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")));
    prepared.map_err(|error| format!("{}: {error}", project.display()))?;

    let mut build = cargo();
    build
        .args(["build", "--release", "--quiet", "--manifest-path"])
        .arg(project.join("Cargo.toml"));
    output(build.arg("--target-dir").arg(project.join("target")))?;
    Ok(project.join("target/release/sonic"))
}

/// Generates a server for the same contract in a new Go module, and returns its program.
fn build_ogen_server(go: &Path) -> Outcome<PathBuf> {
    let sources = root().join("tests/toolkit/cost");
    let module = target().join("bench/ogen");
    let prepared = fs::create_dir_all(&module)
        .and_then(|()| {
            fs::write(
                module.join("go.mod"),
                format!("module orders\n\nrequire {OGEN} {OGEN_VERSION}\n"),
            )
        })
        .and_then(|()| fs::copy(sources.join("ogen/main.go"), module.join("main.go")));
    prepared.map_err(|error| format!("{}: {error}", module.display()))?;

    let go = |subcommand: &str| {
        let mut command = Command::new(go);
        command.arg("-C").arg(&module).arg(subcommand);
        command
    };
    let mut generate = go("run");
    generate.args([
        &format!("{OGEN}/cmd/ogen@{OGEN_VERSION}"),
        "--clean",
        "--target",
        "api",
        "--config",
    ]);
    output(generate.arg(sources.join("ogen/ogen.yml")).arg(sources.join("contracts/orders.yaml")))?;
    output(go("build").args(["-mod=mod", "-buildvcs=false", "-o", "server", "."]))?;
    Ok(module.join("server"))
}
