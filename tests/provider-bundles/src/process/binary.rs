//! The program `counterpart-server`.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use counterpart_test_support::programs::program;

/// The path of the program.
pub fn server() -> &'static Path {
    static FILE: OnceLock<PathBuf> = OnceLock::new();
    FILE.get_or_init(|| program("counterpart-server"))
}
