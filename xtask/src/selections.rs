//! Checks packages with only the features that they select themselves.
//!
//! Cargo unites the features of all packages of a command. So the whole workspace can compile while
//! one of its packages lacks a feature, and fails for the user who builds only that one.

use serde_json::Value;

use crate::up;
use crate::workspace::{self, Outcome, cargo};

/// What the README's `cargo install` builds.
const INSTALLED_COMMAND: &[&str] = &["--package", "counterpart-cli"];

/// Saves compiling macros and C libraries for each selection; see its documentation.
const SHARED_MACROS: [&str; 2] = ["--package", "xtask-macro-features"];

/// `cargo xtask check-readme`. The other commands of the README, `demo` and `test`, run as they
/// are.
pub(crate) fn check_readme() -> Outcome {
    let selections = up::SELECTIONS.into_iter().chain([INSTALLED_COMMAND]);
    check_all(selections.map(|selection| selection.iter().copied().map(str::to_owned).collect()))
}

/// Checks each package alone: with its default features, without them, and with each single
/// feature.
pub(crate) fn check_each_package() -> Outcome {
    check_all(workspace::packages()?.iter().flat_map(selections_of))
}

/// The arguments of cargo for each way to select a package, as `cargo metadata` describes it.
fn selections_of(package: &Value) -> Vec<Vec<String>> {
    let with = |more: &[&str]| -> Vec<String> {
        let name = package["name"].as_str().unwrap_or_default();
        ["--package", name].iter().chain(more).map(|word| (*word).to_owned()).collect()
    };
    let mut selections = vec![with(&[])];
    for feature in package["features"].as_object().into_iter().flat_map(serde_json::Map::keys) {
        selections.push(match feature.as_str() {
            "default" => with(&["--no-default-features"]),
            feature => with(&["--no-default-features", "--features", feature]),
        });
    }
    // k8s-openapi doesn't compile without a Kubernetes version.
    if package["name"] == "counterpart-kube" {
        for selection in &mut selections {
            selection.push("--features=latest".to_owned());
        }
    }
    selections
}

/// Goes on after a failure, since a whole run takes long.
fn check_all(selections: impl Iterator<Item = Vec<String>>) -> Outcome {
    let mut failures = Vec::new();
    for selection in selections {
        println!("cargo check {}", selection.join(" "));
        failures.extend(
            workspace::run(
                cargo().args(["check", "--locked", "--quiet"]).args(selection).args(SHARED_MACROS),
            )
            .err(),
        );
    }
    if failures.is_empty() { Ok(()) } else { Err(failures.join("\n")) }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_package_is_selected_with_default_features_with_none_and_with_each() {
        let package = json!({ "name": "a", "features": { "default": ["tls"], "tls": [] } });
        let lines: Vec<String> =
            selections_of(&package).iter().map(|words| words.join(" ")).collect();
        let expected = [
            "--package a",
            "--package a --no-default-features",
            "--package a --no-default-features --features tls",
        ];
        assert_eq!(lines, expected);
    }

    #[test]
    fn each_command_of_the_readme_is_checked() {
        let readme = std::fs::read_to_string(workspace::root().join("README.md")).unwrap();
        assert_eq!(readme.matches("`cargo xtask up ").count(), up::SELECTIONS.len());
        let mut installations =
            readme.lines().filter(|line| line.starts_with("cargo install ")).peekable();
        assert!(installations.peek().is_some());
        assert!(installations.all(|line| line.ends_with(INSTALLED_COMMAND[1])));
    }
}
