//! `--sample`: runs only some of the tests that need `--all`, because they're slow or use external
//! programs or documents.
//!
//! Nothing marks such a test; it notices by itself that an environment variable is missing. So a
//! test program runs twice: the sampled tests with those variables, and all others without them.

use std::io;
use std::path::Path;
use std::process::Command;

use crate::components;
use crate::workspace::SLOW_TESTS;

/// One test in this many is in the sample.
const STRIDE: usize = 5;

/// One run of a test program. The default runs all tests with all components.
#[derive(Debug, Default)]
pub(super) struct Pass {
    pub(super) omitted_tests: Vec<String>,
    /// Hides the components, and turns the slow tests off.
    is_quick: bool,
}

impl Pass {
    pub(super) fn restrict(&self, command: &mut Command) {
        if !self.omitted_tests.is_empty() {
            command.arg("--exact");
            command.args(self.omitted_tests.iter().flat_map(|test| ["--skip", test]));
        }
        if self.is_quick {
            command.env_remove("COUNTERPART_REQUIRED").env_remove(SLOW_TESTS);
            for component in components::ALL {
                command.env_remove(component.variable);
            }
        }
    }
}

/// Divides the tests of a program into the sample with this number, and the rest.
pub(super) fn passes(program: &Path, number: usize) -> io::Result<[Pass; 2]> {
    let list = Command::new(program).arg("--list").output()?;
    if !list.status.success() {
        return Err(io::Error::other(format!("`--list` has failed: {}", list.status)));
    }
    let list = String::from_utf8_lossy(&list.stdout);
    let tests: Vec<&str> = list.lines().filter_map(|line| line.strip_suffix(": test")).collect();
    Ok(divide(&tests, number))
}

/// The tests are sorted by name, so a fixed stride takes some from each larger module.
fn divide(tests: &[&str], number: usize) -> [Pass; 2] {
    let mut sampled = Vec::new();
    let mut others = Vec::new();
    for (index, test) in tests.iter().enumerate() {
        let group = if index % STRIDE == number % STRIDE { &mut sampled } else { &mut others };
        group.push((*test).to_owned());
    }
    [
        Pass { omitted_tests: others, is_quick: false },
        Pass { omitted_tests: sampled, is_quick: true },
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    const TESTS: [&str; 7] = ["a", "b", "c", "d", "e", "f", "g"];

    fn tests_of(pass: &Pass) -> Vec<&'static str> {
        let is_omitted = |test: &str| pass.omitted_tests.iter().any(|other| other == test);
        TESTS.into_iter().filter(|test| !is_omitted(test)).collect()
    }

    #[test]
    fn tests_outside_the_sample_run_without_components() {
        let [sampled, others] = divide(&TESTS, 11);
        assert_eq!((tests_of(&sampled), sampled.is_quick), (vec!["b", "g"], false));
        assert_eq!(tests_of(&others), ["a", "c", "d", "e", "f"]);
        assert!(others.is_quick);
    }

    #[test]
    fn only_the_sample_has_slow_tests() {
        let has_slow_tests = divide(&TESTS, 0).map(|pass| {
            let mut command = Command::new("tests");
            pass.restrict(command.env(SLOW_TESTS, "1"));
            command.get_envs().any(|(name, value)| name == SLOW_TESTS && value.is_some())
        });
        assert_eq!(has_slow_tests, [true, false]);
    }

    #[test]
    fn consecutive_samples_have_each_test_once() {
        let numbers = 8..8 + STRIDE;
        let mut tests: Vec<_> =
            numbers.flat_map(|number| tests_of(&divide(&TESTS, number)[0])).collect();
        tests.sort_unstable();
        assert_eq!(tests, TESTS);
    }
}
