//! `counterpart check` for a document that has no crate yet.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::corpus::{NO_SERVERS, documents_up_to};
use counterpart_test_support::random::{sample_or_all, sample_within};

use crate::command::{DOCUMENT, counterpart};
use crate::init::package;
use crate::workspace::run;

/// A line of JSON for each report about `openapi.yaml`.
fn reports(root: &Path) -> Vec<String> {
    let output = counterpart(root, &["check", "openapi.yaml", "--format", "json"]);
    assert!(matches!(output.status.code(), Some(0 | 1)), "{output:?}");
    String::from_utf8(output.stdout).unwrap().lines().map(str::to_owned).collect()
}

#[test]
fn what_a_crate_would_support_is_not_reported() {
    let root = package("before-init-servers");
    let document = DOCUMENT.replace("listPets", "listPets\n      servers: [{ url: /other }]");
    fs::write(root.join("openapi.yaml"), document).unwrap();
    let check = || run(&root, "check openapi.yaml --fail-on-warnings", 0);

    assert_eq!(check(), "1 of 1 operations are supported\n");
    run(&root, "generate openapi.yaml --output api", 0);
    assert_eq!(check(), "1 of 1 operations are supported\n");
}

#[test]
fn what_a_crate_would_fail_on_is_reported() {
    let root = package("before-init-overloads");
    let paths = "x-ms-paths: { '/pets?all': { $ref: '#/Gone' } }";
    fs::write(root.join("openapi.yaml"), format!("{DOCUMENT}{paths}")).unwrap();

    for command in ["check openapi.yaml", "generate openapi.yaml --output api"] {
        let printed = run(&root, command, 1);
        assert!(printed.contains("CP1001"), "{printed}");
    }
}

#[test]
fn public_documents_get_no_report_that_init_would_end() {
    let size = |path: &PathBuf| path.metadata().unwrap().len();
    for path in sample_within(documents_up_to(sample_or_all(150_000, 2_000_000)), 400_000, size) {
        if NO_SERVERS.iter().any(|name| path.ends_with(name)) {
            continue;
        }
        let root = package("before-init-public");
        fs::copy(&path, root.join("openapi.yaml")).unwrap();
        let before = reports(&root);

        run(&root, "init openapi.yaml", 0);
        let after = reports(&root);
        let ended: Vec<_> = before.iter().filter(|line| !after.contains(line)).collect();
        assert!(ended.is_empty(), "{}: {ended:?}", path.display());
    }
}
