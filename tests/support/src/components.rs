//! Programs and documents that some tests need and that are not part of this repository.
//!
//! The test harness of Rust cannot skip a test at run time, so a test without its component returns
//! early. [`skip`] tells `cargo xtask test` about it, which lists the test and does not count it as
//! passed.

use std::fs::File;
use std::io::Write;
use std::path::PathBuf;

use crate::random::is_soak_run;

/// The path in an environment variable such as `COUNTERPART_CORPUS`. Without one, the running test
/// is [skipped](skip).
///
/// `cargo xtask test --all` sets these variables for everything that it finds; with `--sample`,
/// only for some tests.
/// `xtask/src/components.rs` lists all components and how to install them.
#[must_use]
pub fn component(variable: &str) -> Option<PathBuf> {
    let found = std::env::var_os(variable).map(PathBuf::from).filter(|path| path.exists());
    if found.is_none() {
        skip(variable);
    }
    found
}

/// Returns true if tests that take minutes should run. Otherwise, the running test is
/// [skipped](skip).
#[must_use]
pub fn slow_tests() -> bool {
    let enabled = std::env::var_os("COUNTERPART_SLOW_TESTS").is_some();
    if !enabled {
        skip("`cargo xtask test --all`");
    }
    enabled
}

/// Returns true under `cargo xtask soak`. In every other run, also in CI, the running test is
/// listed as skipped.
#[must_use]
pub fn soak_tests() -> bool {
    let enabled = is_soak_run();
    if !enabled {
        list_as_skipped("`cargo xtask soak`");
    }
    enabled
}

/// A [`component`] for a test that [only a soak run](soak_tests) includes.
#[must_use]
pub fn soak_component(variable: &str) -> Option<PathBuf> {
    soak_tests().then(|| component(variable)).flatten()
}

/// Reports that the running test lacks something. Call it on the thread of the test, which has the
/// test's name.
///
/// # Panics
///
/// If `COUNTERPART_REQUIRED` is set, as it is in CI for the tests that get the components, and
/// `needs` is not among the words of `COUNTERPART_OPTIONAL`.
pub fn skip(needs: &str) {
    let optional = std::env::var("COUNTERPART_OPTIONAL").unwrap_or_default();
    let is_optional = optional.split_whitespace().any(|name| name == needs);
    assert!(
        is_optional || std::env::var_os("COUNTERPART_REQUIRED").is_none(),
        "no test may be skipped, and this one needs {needs}"
    );
    list_as_skipped(needs);
}

fn list_as_skipped(needs: &str) {
    let thread = std::thread::current();
    let test = thread.name().unwrap_or("a test");
    let written = match std::env::var_os("COUNTERPART_SKIPPED") {
        // A single write, so that the lines of parallel tests do not mix.
        Some(list) => File::options()
            .append(true)
            .open(list)
            .and_then(|mut list| list.write_all(format!("{test}\t{needs}\n").as_bytes())),
        // The harness would hide the output of `eprintln!`.
        None => writeln!(std::io::stderr(), "skipped: {test} needs {needs}"),
    };
    written.expect("a skipped test can be reported");
}
