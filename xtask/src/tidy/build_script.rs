//! The crates that a user's build script compiles to generate code from an OpenAPI document.

use std::collections::BTreeSet;

use crate::workspace::{self, Outcome};

pub(crate) const MOST_CRATES: usize = 89;

/// Only generated code needs these, and each takes long to compile.
const RUN_TIME_CRATES: [&str; 3] = ["hyper", "tokio", "tonic"];

/// The name and version of `counterpart-build` and of each crate that it needs.
pub(crate) fn crates() -> Outcome<BTreeSet<String>> {
    workspace::dependency_tree(&["--package=counterpart-build", "--edges=normal,build"])
}

pub(super) fn check(crates: &BTreeSet<String>) -> Vec<String> {
    let names = crates.iter().filter_map(|one| one.split(' ').next());
    let mut findings: Vec<String> = names
        .filter(|name| RUN_TIME_CRATES.contains(name))
        .map(|name| format!("counterpart-build: each build script would compile `{name}`"))
        .collect();
    if crates.len() > MOST_CRATES {
        findings.push(format!(
            "counterpart-build: {} crates, but {MOST_CRATES} are allowed: make one optional",
            crates.len()
        ));
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_more_crate_or_a_runtime_is_a_finding() {
        let mut crates: BTreeSet<String> =
            (0..MOST_CRATES).map(|number| format!("tonic-build v0.{number}.0")).collect();
        assert_eq!(check(&crates), [""; 0]);

        crates.insert("tonic v0.14.0".to_owned());
        assert_eq!(
            check(&crates),
            [
                "counterpart-build: each build script would compile `tonic`",
                "counterpart-build: 90 crates, but 89 are allowed: make one optional"
            ]
        );
    }
}
