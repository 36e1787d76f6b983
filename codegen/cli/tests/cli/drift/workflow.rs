//! The job in a new service's workflow that summarizes a pull request's contract changes.

#![cfg(unix)]

use std::fs;
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

use super::{PROTO, edit};
use crate::command::{DOCUMENT, text};
use crate::diff::revisions::{commit, git};
use crate::init::read;
use crate::workspace::run;

/// Runs the job's script as GitHub does, and returns the summary.
fn summary(root: &Path) -> String {
    let workflow = read(root, ".github/workflows/ci.yml");
    let (_, script) = workflow.split_once("run: |\n").unwrap();
    let programs = Path::new(env!("CARGO_BIN_EXE_counterpart")).parent().unwrap();
    let summary = tempfile::NamedTempFile::new().unwrap();

    let output = Command::new("bash")
        .args(["-e", "-c", script])
        .env("PATH", format!("{}:{}", programs.display(), std::env::var("PATH").unwrap()))
        .env("GITHUB_STEP_SUMMARY", summary.path())
        .current_dir(root)
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", text(&output));
    fs::read_to_string(summary).unwrap()
}

#[test]
fn the_summary_has_each_contracts_changes() {
    let directory = TempDir::with_prefix("service").unwrap();
    let root = directory.path();
    git(root, "init --quiet --initial-branch main");
    fs::write(root.join("pets.yaml"), DOCUMENT).unwrap();
    fs::write(root.join("shop.proto"), PROTO).unwrap();
    fs::write(root.join("zoo.yaml"), DOCUMENT).unwrap();
    run(root, "init pets.yaml", 0);
    run(root, "init shop.proto --only client", 0);
    run(root, "init zoo.yaml --only client", 0);
    run(root, "init pets.yaml --only types --name common", 0);
    run(root, "init pets.yaml --only client --name old", 0);
    commit(root);

    git(root, "switch --quiet --create feature");
    edit(&root.join("pets.yaml"), "/pets:", "/animals:");
    edit(&root.join("shop.proto"), "id = 1;", "id = 1; bool dry_run = 2;");
    fs::write(root.join("zoo.yaml"), "openapi: [").unwrap();
    fs::write(root.join("billing.yaml"), DOCUMENT).unwrap();
    run(root, "init billing.yaml --only client", 0);
    fs::remove_dir_all(root.join("old")).unwrap();
    commit(root);

    // The base branch moves on, and GitHub checks out its merge with the pull request.
    git(root, "switch --quiet main");
    edit(&root.join("pets.yaml"), "maxLength: 40", "maxLength: 50");
    commit(root);
    git(root, "merge --quiet --no-edit feature");

    let summary = summary(root);
    let sections: Vec<&str> = summary.split("\n# ").skip(1).collect();
    let expected = [
        ("`api`", "### Breaking"),
        ("`billing-api`", "This crate is new"),
        ("`shop-api`", "`shop.Order.dry_run`"),
        ("`zoo-api`", "Failed to compare"),
        ("`old`", "moved or removed"),
    ];
    assert_eq!(sections.len(), expected.len(), "{summary}");
    for (section, (name, content)) in sections.iter().zip(expected) {
        assert!(section.starts_with(name) && section.contains(content), "{summary}");
    }
    assert!(!summary.contains("length"), "{summary}");
}
