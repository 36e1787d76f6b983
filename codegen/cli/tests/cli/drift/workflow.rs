//! The scripts in a new service's workflow, such as the check of a pull request's changes.

#![cfg(unix)]

use std::fs;
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

use super::{PROTO, edit};
use crate::command::{DOCUMENT, text};
use crate::diff::revisions::{commit, git};
use crate::diff::write;
use crate::init::read;
use crate::workspace::run;

const ACCEPT_FILE: &str = "api/accepted-changes.txt";
const VALIDATE: &str = "buf/validate/validate.proto";

pub(super) const PETS: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    post:
      operationId: addPet
      requestBody:
        content:
          application/json:
            schema:
              properties:
                kind: { type: string, enum: [cat, dog] }
                name: { type: string, maxLength: 40 }
                owner: { properties: { email: { type: string } } }
      responses:
        '200':
          description: Added.
          content: { application/json: { schema: { properties: { id: { type: string } } } } }
        '400': { description: Invalid. }
";

const PETS_PROTO: &str = "syntax = 'proto3';
package pets;
import 'buf/validate/validate.proto';
// Added.
service Pets { rpc Add(Pet) returns (Receipt); }
enum Kind { KIND_UNSPECIFIED = 0; DOG = 1; }
message Pet { Kind kind = 1; string name = 2 [(buf.validate.field).string.max_len = 40]; Owner owner = 3; }
message Owner { string email = 1; }
message Receipt { string id = 1; }
";

/// Text of a contract, its replacement, and whether that fails a pull request.
type Change = (&'static str, &'static str, bool);

const OPENAPI_CHANGES: [Change; 7] = [
    ("[cat, dog", "[cat, dog, fish", true),
    ("[cat, dog", "[cat, dog, bird", true),
    ("maxLength: 40", "maxLength: 30", true),
    ("email:", "phone: { type: string }, email:", true),
    ("paths:", "paths:\n  /up: { get: { responses: { '204': { description: Up. } } } }", false),
    ("Added.", "Stored.", false),
    ("{ id:", "{ url: { type: string }, id:", false),
];

const PROTO_CHANGES: [Change; 7] = [
    ("DOG = 1;", "DOG = 1; FISH = 2;", true),
    ("DOG = 1;", "DOG = 1; BIRD = 3;", true),
    ("max_len = 40", "max_len = 30", true),
    ("email = 1;", "email = 1; string phone = 2;", true),
    ("rpc Add", "rpc Find(Owner) returns (Receipt); rpc Add", false),
    ("Added.", "Stored.", false),
    ("id = 1;", "id = 1; string url = 2;", false),
];

/// Runs a step's script as GitHub does, and checks its exit code. Returns what it appends to the
/// file in `variable`, and its log.
fn run_step(root: &Path, step: &str, variable: &str, code: i32) -> (String, String) {
    let workflow = read(root, ".github/workflows/ci.yml");
    let (_, step) = workflow.split_once(&format!("- {step}\n")).unwrap();
    let (_, script) = step.split_once("        run: |\n").unwrap();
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
    let appended = fs::read_to_string(file).unwrap();
    assert_eq!(output.status.code(), Some(code), "{appended}{}", text(&output));
    (appended, text(&output))
}

/// Returns the summary and the log of the `contract-changes` job.
pub(super) fn run_check(root: &Path, code: i32) -> (String, String) {
    run_step(root, "name: Check and summarize the changes", "GITHUB_STEP_SUMMARY", code)
}

#[test]
fn a_change_to_a_documents_input_fails_until_it_is_accepted() {
    check_pull_requests("", "pets.yaml", PETS, &OPENAPI_CHANGES);
    check_pull_requests("backend", "pets.yaml", PETS, &OPENAPI_CHANGES);
}

#[test]
fn a_change_to_a_protos_input_fails_until_it_is_accepted() {
    check_pull_requests("", "pets.proto", PETS_PROTO, &PROTO_CHANGES);
    check_pull_requests("backend", "pets.proto", PETS_PROTO, &PROTO_CHANGES);
}

#[test]
fn a_workflow_has_the_check_whichever_cli_it_installs() {
    for runtime in ["https://git.example/counterpart#main", env!("CARGO_PKG_VERSION")] {
        let directory = TempDir::with_prefix("service").unwrap();
        let root = directory.path();
        fs::write(root.join("pets.yaml"), PETS).unwrap();
        run(root, &format!("init pets.yaml --runtime {runtime}"), 0);

        assert!(read(root, ".github/workflows/ci.yml").contains("contract-changes"), "{runtime}");
        assert!(root.join(ACCEPT_FILE).exists(), "{runtime}");
    }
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

    let (outputs, _) = run_step(&service, "id: rust", "GITHUB_OUTPUT", 0);

    assert!(outputs.ends_with(&format!("\nworkspace={}\n", workspace.display())), "{outputs}");
}

/// Makes a pull request for each change, to a service in this directory of its repository.
fn check_pull_requests(subdirectory: &str, file: &str, contract: &str, changes: &[Change]) {
    let directory = TempDir::with_prefix("service").unwrap();
    git(directory.path(), "init --quiet --initial-branch main");
    let root = &directory.path().join(subdirectory);
    fs::create_dir_all(root).unwrap();
    fs::write(root.join(file), contract).unwrap();
    let protos = counterpart_test_support::root().join("tests/toolkit/protos");
    write(root, &[(VALIDATE, &read(&protos, VALIDATE))]);
    run(root, &format!("init {file}"), 0);
    run(root, "generate --check --workspace", 0);
    commit(root);

    for (from, to, fails) in changes {
        edit(&root.join(file), from, to);
        commit(root);
        if *fails {
            let (summary, log) = run_check(root, 1);
            assert!(
                summary.contains("### Needs acceptance") && summary.contains("id: `"),
                "{summary}"
            );

            let lines = log.split("\n\n").find(|block| block.starts_with("# ")).unwrap();
            let command = log.split_once("run `counterpart ").unwrap().1.split('`').next().unwrap();
            assert!(!command.contains("HEAD") && run(root, command, 1).contains(lines), "{log}");

            let accepted = format!("{}{lines}  reviewed\n", read(root, ACCEPT_FILE));
            fs::write(root.join(ACCEPT_FILE), accepted).unwrap();
            git(root, "commit --quiet --all --amend --no-edit");
        }
        let (summary, log) = run_check(root, 0);
        assert!(!summary.contains("Unused") && log.is_empty(), "{to}: {summary}{log}");
    }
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

    let summary = format!("\n{}", run_check(root, 1).0);
    let sections: Vec<&str> = summary.split("\n# ").skip(1).collect();
    let expected = [
        ("`api`", "### Needs acceptance"),
        ("`billing-api`", "This crate is new"),
        ("`shop-api`", "`shop.Order.dry_run`"),
        ("`zoo-api`", "Failed to compare"),
        ("`old`", "was removed"),
    ];
    assert_eq!(sections.len(), expected.len(), "{summary}");
    for (section, (name, content)) in sections.iter().zip(expected) {
        assert!(section.starts_with(name) && section.contains(content), "{summary}");
    }
    assert!(!summary.contains("length"), "{summary}");
}
