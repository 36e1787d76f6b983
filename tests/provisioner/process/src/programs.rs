//! The programs under test.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use counterpart_test_support::cargo::build_program;

/// The path of `counterpart-control`.
pub fn control() -> &'static Path {
    static FILE: OnceLock<PathBuf> = OnceLock::new();
    FILE.get_or_init(|| find("COUNTERPART_CONTROL", "control-plane"))
}

/// The path of `counterpart-provisioner`.
pub fn provisioner() -> &'static Path {
    static FILE: OnceLock<PathBuf> = OnceLock::new();
    FILE.get_or_init(|| find("COUNTERPART_PROVISIONER", "counterpart-provisioner"))
}

/// `cargo xtask test` sets the variables, because it has built the programs with the features of the whole workspace.
fn find(variable: &str, package: &str) -> PathBuf {
    std::env::var_os(variable).map_or_else(|| build_program(package), PathBuf::from)
}
