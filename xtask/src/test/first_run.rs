//! `--after`: leaves out the tests that a plain `cargo test` has just run.
//!
//! A test that reported itself as skipped runs again, since it may do more with all features and
//! components. So does any test whose result can't be found in the log.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::workspace::Outcome;

/// The tests that have passed, by the name of their program.
#[derive(Debug, Default)]
pub(super) struct FirstRun(BTreeMap<String, Vec<String>>);

impl FirstRun {
    pub(super) fn read(log: &Path) -> Outcome<Self> {
        let read = |path: &Path| match fs::read(path) {
            Ok(bytes) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
            Err(error) => Err(format!("{}: {error}", path.display())),
        };
        Ok(Self::new(&read(log)?, &read(&log.with_extension("skipped"))?))
    }

    fn new(log: &str, skipped: &str) -> Self {
        let skipped: Vec<&str> =
            skipped.lines().filter_map(|line| line.split('\t').next()).collect();
        // A test on the main thread can't report its name, so any test may have skipped something.
        if skipped.iter().any(|test| !log.contains(&format!("test {test} ... "))) {
            return Self::default();
        }

        let mut passed = BTreeMap::<_, Vec<_>>::new();
        let mut program = None;
        for line in log.lines().map(str::trim) {
            if let Some(target) = line.strip_circumfix("Running ", ')') {
                program = program_name(Path::new(target));
            } else if line.starts_with("Doc-tests ") {
                program = None;
            } else if let Some((program, test)) =
                program.clone().zip(line.strip_circumfix("test ", " ... ok"))
                && !skipped.contains(&test)
            {
                passed.entry(program).or_default().push(test.to_owned());
            }
        }
        Self(passed)
    }

    /// Returns the tests that have passed in another build of this program.
    pub(super) fn passed_in(&self, program: &Path) -> Vec<String> {
        program_name(program).and_then(|name| self.0.get(&name)).cloned().unwrap_or_default()
    }

    pub(super) fn count(&self) -> usize {
        self.0.values().map(Vec::len).sum()
    }
}

/// Turns `…/PACKAGE/HASH/out/NAME-HASH` into `PACKAGE/NAME`, which is the same in every build.
fn program_name(path: &Path) -> Option<String> {
    let package = path.ancestors().nth(3)?.file_name()?.display();
    let (name, _) = path.file_name()?.to_str()?.rsplit_once('-')?;
    Some(format!("{package}/{name}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_tests_that_passed_completely_are_left_out() {
        let log = "     Running unittests src/lib.rs (target/debug/build/emit/0a1b/out/emit-0a1b)
test print::wraps ... ok
     Running tests/load/main.rs (target/debug/build/document/2c3d/out/load-2c3d)
test corpus::loads ... ok
test files::on_disk ... ok
test files::large ... FAILED
   Doc-tests counterpart_emit
test src/lib.rs - (line 7) ... ok
";
        let run = FirstRun::new(log, "corpus::loads\tCOUNTERPART_CORPUS\n");

        assert_eq!(run.passed_in("emit/ff/out/emit-ff".as_ref()), ["print::wraps"]);
        assert_eq!(run.passed_in("document/ff/out/load-ff".as_ref()), ["files::on_disk"]);
        assert_eq!(run.passed_in("proto/ff/out/load-ff".as_ref()), [""; 0]);
        assert_eq!(run.count(), 2);
        assert_eq!(FirstRun::new(log, "main\tCOUNTERPART_CORPUS\n").count(), 0);
    }
}
