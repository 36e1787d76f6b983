//! The repository's folder, and commands that run in it.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

/// The error is a message for the user of the command.
pub(crate) type Outcome<T = ()> = Result<T, String>;

/// The variable with the folder of programs that `cargo xtask test` has built.
pub(crate) const PROGRAMS: &str = "COUNTERPART_PROGRAMS";

/// The variable that enables the tests that take minutes.
pub(crate) const SLOW_TESTS: &str = "COUNTERPART_SLOW_TESTS";

/// The root of the repository. Tests that change a contract work on a copy, which
/// `COUNTERPART_ROOT` names.
pub(crate) fn root() -> PathBuf {
    if let Some(root) = std::env::var_os("COUNTERPART_ROOT") {
        return root.into();
    }
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .expect("xtask is a folder of the repository")
        .to_owned()
}

/// Gives a command the root of the repository as its directory, unless it has one.
fn located(command: &mut Command) -> &mut Command {
    if command.get_current_dir().is_none() { command.current_dir(root()) } else { command }
}

/// Runs a command, by default in the root of the repository.
pub(crate) fn run(command: &mut Command) -> Outcome {
    let shown = shown(command);
    let status = located(command)
        .status()
        .map_err(|error| format!("`{shown}` cannot be started: {error}"))?;
    if status.success() { Ok(()) } else { Err(format!("`{shown}` failed")) }
}

/// Like [`run`], but returns the command's standard output.
pub(crate) fn output(command: &mut Command) -> Outcome<String> {
    let shown = shown(command);
    let output = located(command)
        .output()
        .map_err(|error| format!("`{shown}` cannot be started: {error}"))?;
    if !output.status.success() {
        return Err(format!("`{shown}` failed:\n{}", String::from_utf8_lossy(&output.stderr)));
    }
    String::from_utf8(output.stdout)
        .map_err(|_| format!("`{shown}` printed something that is not UTF-8"))
}

/// The cargo that runs this program.
pub(crate) fn cargo() -> Command {
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    // These variables describe this package. The build script of `ring` watches them, so
    // alternating between `cargo` and `cargo xtask` would compile it and all of its dependents
    // again.
    for (name, _) in std::env::vars_os() {
        if name.to_str().is_some_and(|name| {
            name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_")
        }) {
            command.env_remove(name);
        }
    }
    command
}

/// Cargo for generated crates outside the workspace, with the target folder and the profile that
/// the tests use for them.
pub(crate) fn nested_cargo() -> Command {
    let mut command = cargo();
    command.env("CARGO_TARGET_DIR", target().join("generated-crates"));
    command.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "0");
    command
}

pub(crate) fn git() -> Command {
    Command::new("git")
}

pub(crate) fn processors() -> usize {
    std::thread::available_parallelism().map_or(1, Into::into)
}

/// The members of the workspace, as `cargo metadata` describes them.
pub(crate) fn packages() -> Outcome<Vec<Value>> {
    packages_in(&root())
}

pub(crate) fn packages_in(workspace: &Path) -> Outcome<Vec<Value>> {
    let manifest = workspace.join("Cargo.toml");
    listed_packages(cargo().args(["metadata", "--no-deps", "--manifest-path"]).arg(manifest))
}

/// Runs a `cargo metadata`, and returns its packages.
pub(crate) fn listed_packages(metadata: &mut Command) -> Outcome<Vec<Value>> {
    let text = output(metadata.arg("--format-version=1"))?;
    let metadata: Value =
        serde_json::from_str(&text).map_err(|error| format!("`cargo metadata`: {error}"))?;
    Ok(metadata["packages"].as_array().cloned().unwrap_or_default())
}

/// The target directory.
pub(crate) fn target() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR")
        .map_or_else(|| root().join("target"), |path| root().join(path))
}

fn shown(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

/// All files below a folder with this extension, sorted, without build output and links to folders.
pub(crate) fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut open = vec![folder.to_owned()];
    while let Some(folder) = open.pop() {
        for entry in std::fs::read_dir(&folder).into_iter().flatten().flatten() {
            let path = entry.path();
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                if !matches!(
                    path.file_name().and_then(|name| name.to_str()),
                    Some("target" | ".git")
                ) {
                    open.push(path);
                }
            } else if path.extension().is_some_and(|found| found == extension) {
                found.push(path);
            }
        }
    }
    found.sort();
    found
}

/// The name and version of each crate that `cargo tree` lists for Linux with these arguments.
pub(crate) fn dependency_tree(arguments: &[&str]) -> Outcome<BTreeSet<String>> {
    let format = ["--target=x86_64-unknown-linux-gnu", "--prefix=none", "--color=never"];
    let tree = output(cargo().arg("tree").args(arguments).args(format))?;
    // A folder or a remark such as `(*)` follows the version.
    let without_remark = |line: &str| line.split(" (").next().unwrap_or(line).to_owned();
    Ok(tree.lines().map(without_remark).collect())
}
