//! Runs one test program, and counts its results.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use wait4::ResUse;

use super::build::Selection;
use super::part::{self, Part};
use super::sample::{self, Pass};
use super::{Arguments, Variables, watch};
use crate::components;
use crate::workspace::{cargo, processors, target};

#[derive(Debug)]
pub(super) struct Suite {
    pub(super) name: String,
    /// The folder of its package.
    pub(super) folder: PathBuf,
    pub(super) kind: Kind,
}

#[derive(Debug)]
pub(super) enum Kind {
    Program {
        path: PathBuf,
        /// The tests to leave out, because they've already passed.
        passed: Vec<String>,
    },
    Doctests(Selection),
    /// The public documents in the folder that a variable names, and the table of their results.
    /// Counts as one test.
    Corpus {
        variable: &'static str,
        expected: PathBuf,
    },
}

#[derive(Debug, Default)]
pub(super) struct SuiteResult {
    pub(super) name: String,
    pub(super) duration: Duration,
    /// With all processes that the suite has waited for. Unlike the duration, it does not depend on
    /// other suites.
    pub(super) cpu: Duration,
    pub(super) passed: usize,
    pub(super) failed: usize,
    /// What each skipped test needs, by the name of the test.
    pub(super) skipped: BTreeMap<String, String>,
    pub(super) output: String,
}

impl Suite {
    pub(super) fn run(
        &self,
        arguments: &Arguments,
        variables: &Variables,
        logs: &Path,
    ) -> io::Result<SuiteResult> {
        let mut result = SuiteResult { name: self.name.clone(), ..SuiteResult::default() };
        let log = logs.join(self.name.replace(" --", " ").replace(['/', ' '], "-") + ".log");
        let skipped = log.with_extension("skipped");
        File::create(&skipped)?;
        // A file, not a pipe: a process that a test leaves behind would keep a pipe open.
        File::create(&log)?;
        // Append, so that a pass does not write over what `watch` has added after the previous one.
        let output = File::options().append(true).open(&log)?;

        let begun = Instant::now();
        let mut failure = None;
        for mut pass in self.passes(arguments.sample)? {
            if let Kind::Program { passed, .. } = &self.kind {
                pass.omitted_tests.extend_from_slice(passed);
            }
            let mut command = match self.command(arguments, variables) {
                Ok(command) => command,
                Err(variable) => {
                    let line = format!("all documents\t{variable}\n");
                    fs::write(&skipped, &line)?;
                    result.count(&line);
                    return Ok(result);
                }
            };
            pass.restrict(&mut command);
            command
                .env("COUNTERPART_SKIPPED", &skipped)
                .stdin(Stdio::null())
                .stdout(output.try_clone()?)
                .stderr(output.try_clone()?);
            let ResUse { status, rusage } = run_watched(&mut command, variables, &log)?;
            result.cpu += rusage.utime + rusage.stime;
            if !status.success() {
                failure = Some(status);
            }
        }

        result.duration = begun.elapsed();
        result.output = String::from_utf8_lossy(&fs::read(&log)?).into_owned();
        result.count(&fs::read_to_string(&skipped)?);
        if let Some(status) = failure {
            // A program that crashes reports no counts.
            result.failed = result.failed.max(1);
            result.output += &format!("\n{status}");
        } else if matches!(self.kind, Kind::Corpus { .. }) {
            result.passed = 1;
        }
        Ok(result)
    }

    fn passes(&self, sample: Option<usize>) -> io::Result<Vec<Pass>> {
        match (&self.kind, sample) {
            // Each change must keep the programs and the data of the releases working.
            (Kind::Program { path, .. }, Some(number)) if !part::is_compatibility(&self.folder) => {
                // Shift each program by an arbitrary, stable amount. Otherwise one sample would
                // have every program with a single test.
                let offset = self.name.len();
                Ok(sample::passes(path, number.wrapping_add(offset))?.into())
            }
            _ => Ok(vec![Pass::default()]),
        }
    }

    /// The error is the variable of a missing component.
    fn command(
        &self,
        arguments: &Arguments,
        variables: &Variables,
    ) -> Result<Command, &'static str> {
        let mut command;
        match &self.kind {
            Kind::Program { path, .. } => {
                command = Command::new(path);
                command.args(&arguments.filter);
                command.arg(format!("--test-threads={}", test_threads(arguments.part)));
                command.env("CARGO_MANIFEST_DIR", &self.folder);
            }
            Kind::Doctests(selection) => {
                command = cargo();
                command.args(["test", "--doc", "--no-fail-fast"]).args(selection.cargo_arguments());
                // The code that progenitor writes to `OUT_DIR` has sketches of calls, which are no
                // tests, and so have the front pages of the examples' generated crates.
                command.args([
                    "--",
                    "--skip",
                    "::builder::Client::",
                    "--skip",
                    "_builder::Client::",
                    "--skip",
                    "examples/",
                ]);
            }
            Kind::Corpus { variable, expected } => {
                command = Command::new(target().join("debug/xtask"));
                command
                    .args(["corpus", "--jobs", "1", "--from"])
                    .arg(variables.get(variable).ok_or(*variable)?);
                command.arg("--expect").arg(expected);
                command.args((*variable == "COUNTERPART_CORPUS").then_some("--least-pagers=900"));
                command.args((!variables.contains_key("COUNTERPART_SOAK")).then_some("--quick"));
            }
        }
        for component in components::ALL.iter().chain(components::PEERS) {
            command.env_remove(component.variable);
        }
        command.envs(variables).current_dir(&self.folder);
        Ok(command)
    }
}

/// Returns the value for `--test-threads`. It's never 1, because a test on the main thread
/// can't report its name.
fn test_threads(part: Option<Part>) -> usize {
    match part {
        // Many of the hub's tests wait for a timeout or a lease, and this part has no other long
        // suite to keep the processors busy.
        Some(Part::Hub) => processors() + 2,
        _ => processors().max(2),
    }
}

fn run_watched(command: &mut Command, variables: &Variables, log: &Path) -> io::Result<ResUse> {
    // A single test of a soak run can take hours.
    let silence =
        if variables.contains_key("COUNTERPART_SOAK") { Duration::MAX } else { watch::SILENCE };
    // Tests run cargo in these folders.
    let builds = ["debug", "generated-crates/debug"].map(|folder| target().join(folder));
    watch::wait_unless_silent(command.spawn()?, log, &builds, silence)
}

impl SuiteResult {
    /// Reads the output's lines `test result: ok. 3 passed; 0 failed; …`, and the list that skipped
    /// tests have written.
    fn count(&mut self, skipped: &str) {
        let summaries = self.output.lines().filter(|line| line.starts_with("test result: "));
        let words: Vec<&str> = summaries.flat_map(str::split_whitespace).collect();
        let sum = |label: &str| -> usize {
            words
                .windows(2)
                .filter(|pair| pair[1] == label)
                .filter_map(|pair| pair[0].parse::<usize>().ok())
                .sum()
        };
        let lines = skipped.lines().filter_map(|line| line.split_once('\t'));
        self.skipped = lines.map(|(test, needs)| (test.to_owned(), needs.to_owned())).collect();
        // The harness takes a test that returned early for one that passed.
        self.passed = sum("passed;").saturating_sub(self.skipped.len());
        self.failed = sum("failed;");

        let ignored = self
            .output
            .lines()
            .filter_map(|line| line.strip_prefix("test ")?.split_once(" ... ignored"));
        self.skipped
            .extend(ignored.map(|(test, _)| (test.to_owned(), "to lose its `ignore`".to_owned())));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs a shell script as a test program. The script takes the place of the filter, which is
    /// the first argument.
    fn run_script(name: &str, script: &str) -> SuiteResult {
        let folder = target().join("tmp/xtask-suite");
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join(name), script).unwrap();
        let suite = Suite {
            name: name.to_owned(),
            folder: folder.clone(),
            kind: Kind::Program { path: "sh".into(), passed: Vec::new() },
        };
        let arguments = Arguments { filter: Some(name.to_owned()), ..Arguments::default() };
        suite.run(&arguments, &Variables::new(), &folder).unwrap()
    }

    #[test]
    fn a_test_that_lacks_two_components_is_skipped_once_and_has_not_passed() {
        let script = r#"printf 'a\tGo\na\tPython\n' >> "$COUNTERPART_SKIPPED"
            echo 'test result: ok. 3 passed; 0 failed; 0 ignored'"#;
        let result = run_script("skips", script);
        assert_eq!((result.passed, result.failed), (2, 0));
        assert_eq!(result.skipped.keys().collect::<Vec<_>>(), ["a"]);
    }

    #[test]
    fn failures_and_crashes_are_counted() {
        let result = run_script(
            "fails",
            "echo 'test result: FAILED. 1 passed; 2 failed; 0 ignored'; exit 101",
        );
        assert_eq!((result.passed, result.failed), (1, 2));
        assert_eq!(run_script("crashes", "kill -9 $$").failed, 1);
    }
}
