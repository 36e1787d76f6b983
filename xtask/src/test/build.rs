//! Builds all programs and test programs.

use std::path::Path;
use std::process::Stdio;

use serde_json::Value;

use super::suite::{Kind, Suite};
use crate::workspace::{self, Outcome, cargo, root, target};

/// The same selection in every cargo command. A smaller one would change the features of
/// third-party crates, and compile most of them again.
pub(super) const WORKSPACE: [&str; 2] = ["--workspace", "--all-features"];

/// Cargo shows its progress, and writes the time of each crate to `cargo-timings` in the target
/// folder.
pub(super) fn test_programs() -> Outcome<Vec<Suite>> {
    // The tests run cargo offline, which needs the crates of other platforms too.
    workspace::run(cargo().arg("fetch"))?;
    let mut build = cargo();
    build.arg("build").args(WORKSPACE).args([
        "--bins",
        "--examples",
        "--tests",
        "--keep-going",
        "--timings",
    ]);
    build
        .arg("--message-format=json-render-diagnostics")
        .env("CARGO_TARGET_DIR", target())
        .stderr(Stdio::inherit());
    let messages = workspace::output(&mut build)?;
    Ok(messages.lines().filter_map(test_program).collect())
}

fn test_program(line: &str) -> Option<Suite> {
    let message: Value = serde_json::from_str(line).ok()?;
    let executable =
        message["executable"].as_str().filter(|_| message["profile"]["test"] == true)?;
    let folder = Path::new(message["manifest_path"].as_str()?).parent()?;
    let target = match message["target"]["kind"][0].as_str()? {
        "lib" => "--lib".to_owned(),
        kind => format!("--{kind} {}", message["target"]["name"].as_str()?),
    };
    let name = format!("{} {target}", folder.strip_prefix(root()).unwrap_or(folder).display());
    Some(Suite { name, folder: folder.to_owned(), kind: Kind::Program(executable.into()) })
}
