//! Finds the programs of this repository.

#![expect(clippy::panic, reason = "test support fails the test")]

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

use crate::cargo::{cargo, messages};
use crate::root;

/// The path of a program such as `counterpart-server`, or of an example such as `examples/seed`.
///
/// `cargo xtask test` has built all programs, and names their folder in `COUNTERPART_PROGRAMS`. Under a plain
/// `cargo test`, the first call builds the program. A variable named after the program, such as `COUNTERPART_SERVER`,
/// selects another build of it.
///
/// # Panics
///
/// If it cannot be built.
#[must_use]
pub fn program(name: &str) -> PathBuf {
    static BUILT: Mutex<BTreeMap<String, PathBuf>> = Mutex::new(BTreeMap::new());
    let variable = name.to_uppercase().replace('-', "_");
    if let Some(path) = std::env::var_os(&variable).filter(|_| variable.starts_with("COUNTERPART_")) {
        return path.into();
    }
    if let Some(folder) = std::env::var_os("COUNTERPART_PROGRAMS") {
        return PathBuf::from(folder).join(name);
    }
    let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    built.entry(name.to_owned()).or_insert_with(|| build(name)).clone()
}

fn build(name: &str) -> PathBuf {
    let target = name.strip_prefix("examples/").map_or(["--bin", name], |example| ["--example", example]);
    let messages = messages(cargo().args(["build", "--quiet", "--workspace"]).args(target).current_dir(root()));
    let executable = messages.iter().rev().find_map(|message| message["executable"].as_str());
    executable.unwrap_or_else(|| panic!("`{name}` does not compile")).into()
}
