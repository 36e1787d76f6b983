//! Builds the programs and test programs of a run.

use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::Value;

use super::Arguments;
use super::part::{self, Part};
use super::suite::{Kind, Suite};
use crate::workspace::{self, Outcome, cargo, root, target};

/// The packages that a run builds.
///
/// It is the same in every cargo command of the run. Cargo unites the features of the selected
/// packages, so another selection would compile most third-party crates again.
#[derive(Debug, Clone, Default)]
pub(super) struct Selection {
    /// The members of the workspace that are only built if a selected one depends on them.
    pub(super) excluded: Vec<String>,
}

impl Selection {
    /// The toolkit needs no system, so its tests build none. A system needs most of the toolkit, so
    /// a selection of its own would cost more in features than it saves. With `--all`, every part
    /// opens the releases' stored data, which needs all systems.
    pub(super) fn of_run(arguments: &Arguments) -> Outcome<Self> {
        if arguments.part != Some(Part::Toolkit) || arguments.all {
            return Ok(Self::default());
        }

        let mut excluded = Vec::new();
        for package in workspace::packages()? {
            let manifest = manifest_path(&package);
            if !Part::Toolkit.contains(manifest) || part::is_compatibility(manifest) {
                excluded.extend(package["name"].as_str().map(str::to_owned));
            }
        }
        Ok(Self { excluded })
    }

    pub(super) fn cargo_arguments(&self) -> impl Iterator<Item = &str> {
        let excluded = self.excluded.iter().flat_map(|name| ["--exclude", name]);
        ["--workspace", "--all-features"].into_iter().chain(excluded)
    }
}

/// Builds all programs and examples, and the test programs that a run of `part` needs.
pub(super) fn test_programs(selection: &Selection, part: Option<Part>) -> Outcome<Vec<Suite>> {
    // The tests run cargo offline, which needs the crates of other platforms too.
    workspace::run(cargo().arg("fetch"))?;
    let programs = ["build", "--keep-going", "--bins", "--examples"];
    // A selection that excludes the other parts has no tests to leave out.
    let Some(part) = part.filter(|_| selection.excluded.is_empty()) else {
        return build(cargo().args(programs).arg("--tests"), selection);
    };

    let targets = TestTargets::of_part(part, &workspace::packages()?);
    let mut suites = build(cargo().args(programs).args(&targets.integration), selection)?;
    // `--lib` can't be limited to some packages without changing the features of all.
    let unit_tests = ["test", "--no-run", "--lib"];
    let unit_suites = build(cargo().args(unit_tests).args(&targets.binaries), selection)?;
    suites.extend(unit_suites);
    Ok(suites)
}

/// The Cargo arguments that name a part's test programs, apart from its libraries' unit tests.
#[derive(Debug, Default)]
struct TestTargets {
    /// `--test=NAME` for each integration test.
    integration: Vec<String>,
    /// `--bin=NAME` for each program that has unit tests.
    binaries: Vec<String>,
}

impl TestTargets {
    fn of_part(part: Part, packages: &[Value]) -> Self {
        let mut found = Self::default();
        let own = packages.iter().filter(|package| part.contains(manifest_path(package)));
        let targets = own.filter_map(|package| package["targets"].as_array()).flatten();
        for target in targets.filter(|target| target["test"] == true) {
            let name = target["name"].as_str().unwrap_or_default();
            match target["kind"][0].as_str() {
                Some("test") => found.integration.push(format!("--test={name}")),
                Some("bin") => found.binaries.push(format!("--bin={name}")),
                _ => {}
            }
        }
        found
    }
}

fn manifest_path(package: &Value) -> &Path {
    Path::new(package["manifest_path"].as_str().unwrap_or_default())
}

/// Runs a Cargo command, and returns the test programs that it built. Cargo shows its progress, and
/// writes the time of each crate to `cargo-timings` in the target directory.
fn build(command: &mut Command, selection: &Selection) -> Outcome<Vec<Suite>> {
    command
        .args(selection.cargo_arguments())
        .args(["--timings", "--message-format=json-render-diagnostics"])
        .env("CARGO_TARGET_DIR", target())
        .stderr(Stdio::inherit());
    Ok(workspace::output(command)?.lines().filter_map(test_program).collect())
}

fn test_program(line: &str) -> Option<Suite> {
    let message: Value = serde_json::from_str(line).ok()?;
    // `--lib` also builds the libraries that have `test = false`.
    let is_test = message["profile"]["test"] == true && message["target"]["test"] == true;
    let executable = message["executable"].as_str().filter(|_| is_test)?;
    let folder = Path::new(message["manifest_path"].as_str()?).parent()?;
    let target = match message["target"]["kind"][0].as_str()? {
        "lib" => "--lib".to_owned(),
        kind => format!("--{kind} {}", message["target"]["name"].as_str()?),
    };
    let name = format!("{} {target}", folder.strip_prefix(root()).unwrap_or(folder).display());
    let kind = Kind::Program { path: executable.into(), passed: Vec::new() };
    Some(Suite { name, folder: folder.to_owned(), kind })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn excluded(part: Option<Part>, all: bool) -> Vec<String> {
        Selection::of_run(&Arguments { all, part, ..Arguments::default() }).unwrap().excluded
    }

    #[test]
    fn the_tests_of_the_toolkit_build_no_system() {
        let names = excluded(Some(Part::Toolkit), false);
        let is_excluded = |name: &str| names.iter().any(|other| other == name);

        assert!(is_excluded("counterpart-hub"));
        assert!(is_excluded("counterpart-compatibility"));
        assert!(!is_excluded("counterpart-cli"));
        assert!(!is_excluded("counterpart-toolkit-tests"));
    }

    #[test]
    fn a_part_builds_only_its_own_integration_tests() {
        let targets = TestTargets::of_part(Part::Hub, &workspace::packages().unwrap());
        let has_test = |name| targets.integration.contains(&format!("--test={name}"));

        assert!(has_test("hub") && has_test("compatibility"));
        assert!(!has_test("toolkit") && !has_test("cli"));
        assert!(!targets.binaries.contains(&"--bin=xtask".to_owned()));
    }

    #[test]
    fn all_other_runs_build_the_whole_workspace() {
        assert!(excluded(None, false).is_empty());
        assert!(excluded(Some(Part::Hub), false).is_empty());
        assert!(excluded(Some(Part::Toolkit), true).is_empty());
    }
}
