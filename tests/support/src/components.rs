//! Programs and documents that some tests need and that are not part of this repository.

use std::path::PathBuf;

/// The path in an environment variable such as `COUNTERPART_CORPUS`.
///
/// `cargo xtask test --all` sets these variables for everything that it finds. Without the variable the test returns
/// early. `xtask/src/components.rs` lists all components and how to install them.
///
/// # Panics
///
/// If the component is missing and `COUNTERPART_REQUIRED` is set, as it is in CI.
#[must_use]
pub fn component(variable: &str) -> Option<PathBuf> {
    let found = std::env::var_os(variable).filter(|value| !value.is_empty()).map(PathBuf::from);
    let found = found.filter(|path| path.exists());
    if found.is_none() {
        assert!(std::env::var_os("COUNTERPART_REQUIRED").is_none(), "`{variable}` is required, and names no file");
        eprintln!("skipped: `{variable}` is not set");
    }
    found
}

/// Returns true if tests that take minutes should run: `cargo xtask test --all` sets `COUNTERPART_SLOW_TESTS`.
#[must_use]
pub fn slow_tests() -> bool {
    let enabled = std::env::var_os("COUNTERPART_SLOW_TESTS").is_some();
    if !enabled {
        eprintln!("skipped: `COUNTERPART_SLOW_TESTS` is not set");
    }
    enabled
}
