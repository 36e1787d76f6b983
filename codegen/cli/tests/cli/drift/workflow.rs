//! The scripts in a new service's workflow, such as the summary of a pull request's changes.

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

/// Runs a step's script as GitHub does, and returns what it appends to the file in `variable`.
fn run_step(root: &Path, step: &str, variable: &str) -> String {
    let workflow = read(root, ".github/workflows/ci.yml");
    let (_, script) = workflow.split_once(&format!("- {step}\n        run: |\n")).unwrap();
    let script = script.split("\n      - ").next().unwrap();
    let programs = Path::new(env!("CARGO_BIN_EXE_counterpart")).parent().unwrap();
    let file = tempfile::NamedTempFile::new().unwrap();

    let output = Command::new("bash")
        .args(["-e", "-c", script])
        .env("PATH", format!("{}:{}", programs.display(), std::env::var("PATH").unwrap()))
        .env(variable, file.path())
        .current_dir(root)
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", text(&output));
    fs::read_to_string(file).unwrap()
}

#[test]
fn the_summary_has_each_contracts_changes() {
    check_summary("");
    check_summary("backend");
}

#[test]
fn the_cache_has_the_target_directory_of_the_workspace() {
    let directory = TempDir::with_prefix("service").unwrap();
    let workspace = directory.path().canonicalize().unwrap().join("backend");
    let service = workspace.join("shop");
    fs::create_dir_all(&service).unwrap();
    fs::write(workspace.join("Cargo.toml"), "workspace.members = ['shop']").unwrap();
    fs::write(service.join("pets.yaml"), DOCUMENT).unwrap();
    run(&service, "init pets.yaml", 0);

    let outputs = run_step(&service, "id: rust", "GITHUB_OUTPUT");

    assert!(outputs.ends_with(&format!("\nworkspace={}\n", workspace.display())), "{outputs}");
}

/// Checks the summary of a service in this directory of its repository.
fn check_summary(subdirectory: &str) {
    let directory = TempDir::with_prefix("service").unwrap();
    git(directory.path(), "init --quiet --initial-branch main");
    let root = &directory.path().join(subdirectory);
    fs::create_dir_all(root).unwrap();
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

    let summary = run_step(root, "name: Summarize the changes", "GITHUB_STEP_SUMMARY");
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
