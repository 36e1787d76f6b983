//! The packages of the workspace, and the limits for the number of those that are tests.
//!
//! A new suite is a test program in the package of its system. It needs a package only if its
//! dependencies would change what a benchmark measures, or slow down a command that builds it.

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::Value;

use crate::workspace::{self, Outcome};

/// The suite, and a benchmark or a tool.
const MOST_FOR_A_SYSTEM: usize = 2;
const MOST_FOR_THE_TOOLKIT: usize = 6;

pub(super) struct Package {
    pub(super) name: String,
    /// Relative to the root of the repository.
    pub(super) folder: String,
    pub(super) dependencies: Vec<Dependency>,
}

pub(super) struct Dependency {
    pub(super) name: String,
    pub(super) is_for_tests: bool,
}

pub(super) fn all() -> Outcome<Vec<Package>> {
    Ok(workspace::packages()?.iter().filter_map(package).collect())
}

/// A sentence for each folder of `tests/` that has too many packages.
pub(super) fn check_counts<'f>(folders: impl Iterator<Item = &'f str>) -> Vec<String> {
    let mut counts = BTreeMap::<&str, usize>::new();
    for part in folders.filter_map(|folder| folder.strip_prefix("tests/")?.split('/').next()) {
        *counts.entry(part).or_default() += 1;
    }
    let finding = |(part, count)| {
        let most = if part == "toolkit" { MOST_FOR_THE_TOOLKIT } else { MOST_FOR_A_SYSTEM };
        (count > most).then(|| {
            format!(
                "tests/{part}: {count} packages, but {most} are allowed: add a test program to one"
            )
        })
    };
    counts.into_iter().filter_map(finding).collect()
}

fn package(value: &Value) -> Option<Package> {
    let manifest = Path::new(value["manifest_path"].as_str()?);
    let folder =
        manifest.parent()?.strip_prefix(workspace::root()).ok()?.to_string_lossy().into_owned();
    let dependency = |value: &Value| {
        Some(Dependency {
            name: value["name"].as_str()?.to_owned(),
            is_for_tests: value["kind"] == "dev",
        })
    };
    let dependencies = value["dependencies"].as_array()?.iter().filter_map(dependency).collect();
    Some(Package { name: value["name"].as_str()?.to_owned(), folder, dependencies })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_third_test_package_of_a_system_is_a_finding() {
        let allowed = ["server/hub/sdk", "tests/hub", "tests/hub/bench", "tests/plugin"];
        assert_eq!(check_counts(allowed.into_iter().chain(["tests/toolkit/a"; 6])), [""; 0]);
        assert_eq!(
            check_counts(allowed.into_iter().chain(["tests/hub/portal"])),
            ["tests/hub: 3 packages, but 2 are allowed: add a test program to one"]
        );
        assert_eq!(check_counts(["tests/toolkit/a"; 7].into_iter()).len(), 1);
    }
}
