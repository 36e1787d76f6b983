//! The programs under test.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use counterpart_test_support::programs::program;

/// The path of `counterpart-control`.
pub fn control() -> &'static Path {
    static FILE: OnceLock<PathBuf> = OnceLock::new();
    FILE.get_or_init(|| program("counterpart-control"))
}

/// The path of `counterpart-provisioner`.
pub fn provisioner() -> &'static Path {
    static FILE: OnceLock<PathBuf> = OnceLock::new();
    FILE.get_or_init(|| program("counterpart-provisioner"))
}
