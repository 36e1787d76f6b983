//! Runs cargo on generated crates, and reads the compiler's errors.
//!
//! All runs share one target directory, so that dependencies are compiled once for all suites.
//! Cargo tells the crates of different workspaces apart by name only, so two suites must not use
//! the same package name for different sources.

#![allow(clippy::panic, reason = "test support fails the test")]

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use serde_json::Value;

use crate::root;

/// A compiler error.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct CompilerError {
    /// The file of the primary span, relative to the workspace.
    pub file: PathBuf,
    /// The line of the primary span.
    pub line: usize,
    /// The error code, such as `E0063`.
    pub code: String,
    /// The first line of the item that contains the primary span, such as `fn get_chest(`.
    pub item: String,
    /// The package's folder, if it is directly below the workspace.
    pub package: String,
    /// The message without spans and notes.
    pub message: String,
    /// The complete text that the compiler prints.
    pub rendered: String,
}

/// The cargo that runs this test.
#[must_use]
pub fn cargo() -> Command {
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    remove_package_variables(&mut command);
    command
}

/// Build scripts watch the variables that describe the running test's package, which would cause
/// rebuilds.
pub(crate) fn remove_package_variables(command: &mut Command) {
    for (name, _) in std::env::vars_os() {
        if name.to_str().is_some_and(|name| {
            name.starts_with("CARGO_PKG_")
                || name.starts_with("CARGO_MANIFEST_")
                || name == "OUT_DIR"
        }) {
            command.env_remove(name);
        }
    }
}

/// The packages of this repository, as `cargo metadata` describes them.
pub(crate) fn members() -> &'static [Value] {
    static METADATA: LazyLock<Value> = LazyLock::new(|| {
        let output = cargo()
            .args(["metadata", "--no-deps", "--format-version=1"])
            .current_dir(root())
            .output();
        serde_json::from_slice(&output.expect("cargo can be started").stdout)
            .expect("cargo prints JSON")
    });
    METADATA["packages"].as_array().expect("a workspace has packages")
}

pub(crate) fn workspace_target() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR")
        .map_or_else(|| root().join("target"), |path| root().join(path))
}

/// The target directory that all nested runs share.
#[must_use]
pub fn shared_target() -> PathBuf {
    workspace_target().join("generated-crates")
}

/// Cargo on generated crates: the shared target directory, and the profile of this repository's own
/// tests.
#[must_use]
pub fn nested_cargo(workspace: &Path) -> Command {
    let mut command = cargo();
    command.current_dir(workspace).env("CARGO_TARGET_DIR", shared_target());
    command.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "0");
    command
}

/// All errors that `cargo check --workspace` reports, each once, in order.
///
/// # Panics
///
/// If cargo checked nothing.
#[must_use]
pub fn check(workspace: &Path, arguments: &[&str]) -> Vec<CompilerError> {
    let mut command = nested_cargo(workspace);
    command.args(["check", "--workspace", "--keep-going"]).args(arguments);
    compiler_errors(workspace, &mut command)
}

/// All errors that a cargo command reports for a workspace, each once, in order.
#[must_use]
pub fn compiler_errors(workspace: &Path, command: &mut Command) -> Vec<CompilerError> {
    let messages = messages(command);
    let mut errors: Vec<CompilerError> =
        messages.iter().filter_map(|message| error(workspace, message)).collect();
    errors.sort();
    errors.dedup_by(|left, right| {
        (&left.file, left.line, &left.message, &left.package)
            == (&right.file, right.line, &right.message, &right.package)
    });
    errors
}

/// Runs a cargo command with JSON messages and returns them.
pub(crate) fn messages(command: &mut Command) -> Vec<Value> {
    let output = command.arg("--message-format=json").output();
    let output = output.unwrap_or_else(|error| panic!("cargo cannot be started: {error}"));
    let text = String::from_utf8_lossy(&output.stdout);
    let messages: Vec<Value> =
        text.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
    assert!(
        messages.len() > 1,
        "cargo compiled nothing: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    messages
}

fn error(workspace: &Path, value: &Value) -> Option<CompilerError> {
    let message = &value["message"];
    if value["reason"] != "compiler-message" || message["level"] != "error" {
        return None;
    }
    let text_of = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let primary = message["spans"].as_array()?.iter().find(|span| span["is_primary"] == true)?;
    let file = PathBuf::from(primary["file_name"].as_str()?);
    let line = usize::try_from(primary["line_start"].as_u64()?).ok()?;
    let source = std::fs::read_to_string(workspace.join(&file)).unwrap_or_default();
    let root = PathBuf::from(value["target"]["src_path"].as_str()?);
    let package =
        root.strip_prefix(workspace).ok()?.components().next()?.as_os_str().to_str()?.to_owned();
    Some(CompilerError {
        file,
        line,
        code: text_of(&message["code"]["code"]),
        item: enclosing_item(&source, line),
        package,
        message: text_of(&message["message"]),
        rendered: text_of(&message["rendered"]),
    })
}

/// The nearest line at or above this one that begins an item.
fn enclosing_item(text: &str, line: usize) -> String {
    let openings = [
        "use ",
        "fn ",
        "async fn ",
        "pub fn ",
        "pub async fn ",
        "pub(crate) fn ",
        "impl ",
        "type ",
    ];
    let above: Vec<&str> = text.lines().take(line).map(str::trim).collect();
    let found =
        above.iter().rev().find(|line| openings.iter().any(|opening| line.starts_with(opening)));
    found.copied().unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_belongs_to_the_item_above_it() {
        let text = "use a::b;\n\nimpl A for B {\n    type C = D;\n\n    fn e(&self) {\n        f()\n    }\n}\n";
        let items: Vec<String> =
            [1, 3, 4, 7].iter().map(|line| enclosing_item(text, *line)).collect();
        assert_eq!(items, ["use a::b;", "impl A for B {", "type C = D;", "fn e(&self) {"]);
    }
}
