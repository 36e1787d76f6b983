//! The `contract-changes` job in repositories whose old contract is hard to get at.

#![cfg(unix)]

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use counterpart_test_support::components::slow_tests;
use tempfile::TempDir;

use super::edit;
use super::workflow::{PETS, run_check};
use crate::diff::revisions::{add_submodule, commit, git};
use crate::diff::write;
use crate::init::read;
use crate::workspace::run;

const SHORTER: &str = "maximum length changed from 40 to 30";
const NAME: &str = "{ type: string, maxLength: 40 }";
const SHOP: &str = "syntax = 'proto3'; package shop; import 'common/money.proto';
service Shop { rpc Pay(common.Money) returns (Receipt); }
message Receipt { string id = 1; }";
const MONEY: &str = "syntax = 'proto3'; package common; message Money { int64 cents = 1; }";

/// A repository with these files, and a directory for it and its clones.
fn repository(files: &[(&str, &str)]) -> (TempDir, PathBuf) {
    let directory = TempDir::with_prefix("service").unwrap();
    let root = directory.path().canonicalize().unwrap().join("shop");
    write(&root, &[&[("README.md", "")], files].concat());
    git(&root, "init --quiet --initial-branch main");
    (directory, root)
}

fn create_service(root: &Path, contract: &str) {
    run(root, &format!("init {contract}"), 0);
    commit(root);
}

/// Clones a repository and its submodules, as `actions/checkout` does with this `fetch-depth`.
fn check_out(root: &Path, depth: u32) -> PathBuf {
    let clone = root.with_file_name(format!("depth-{depth}"));
    let limit = if depth == 0 { String::new() } else { format!(" --depth {depth}") };
    let (url, path) = (root.display(), clone.display());
    git(root, &format!("clone --quiet{limit} file://{url} {path}"));
    git(&clone, &format!("-c protocol.file.allow=always submodule update --init{limit}"));
    clone
}

/// Makes a pull request that moves a submodule three commits ahead.
fn bump(root: &Path, submodule: &Path) {
    for _ in 0..3 {
        commit(submodule);
    }
    commit(root);
}

#[test]
fn a_document_in_a_submodule_is_compared_or_fails() {
    let referring = PETS.replace(NAME, "{ $ref: 'specs/name.yaml' }");
    for (contract, file, text) in [
        ("specs/pets.yaml", "pets.yaml", PETS),
        ("link.yaml", "pets.yaml", PETS),
        ("referring.yaml", "name.yaml", NAME),
    ] {
        let (_directory, root) = repository(&[("referring.yaml", &referring)]);
        let submodule = add_submodule(&root, "specs", &[(file, text)]);
        symlink("specs/pets.yaml", root.join("link.yaml")).unwrap();
        create_service(&root, contract);
        let workflow = read(&root, ".github/workflows/ci.yml");
        assert_eq!(workflow.matches("with:\n          submodules: recursive\n").count(), 2);
        assert!(workflow.contains("recursive\n          fetch-depth: 0\n"), "{workflow}");

        edit(&submodule.join(file), "maxLength: 40", "maxLength: 30");
        bump(&root, &submodule);

        let (summary, _) = run_check(&check_out(&root, 0), 1);
        assert!(summary.contains(SHORTER), "{contract}: {summary}");
        let (summary, log) = run_check(&check_out(&root, 2), 2);
        assert!(summary.contains("submodule `specs`"), "{contract}: {summary}");
        assert!(log.contains("`fetch-depth: 0`"), "{contract}: {log}");
    }
}

#[test]
fn protos_that_import_from_a_submodule_are_compared_or_fail() {
    let (_directory, root) = repository(&[("shop.proto", SHOP)]);
    let submodule = add_submodule(&root, "common", &[("money.proto", MONEY)]);
    create_service(&root, "shop.proto");
    edit(&root.join("shop.proto"), "id = 1", "id = 2");
    bump(&root, &submodule);

    assert!(run_check(&check_out(&root, 0), 1).0.contains("field-renumbered"));
    assert!(run_check(&check_out(&root, 2), 2).1.contains("submodule `common`"));
}

/// Makes a pull request that replaces a submodule with an ordinary directory.
fn vendor(root: &Path, submodule: &str, file: &str, text: &str) {
    git(root, &format!("rm --quiet {submodule}"));
    write(&root.join(submodule), &[(file, text)]);
    commit(root);
}

#[test]
fn a_document_that_leaves_its_submodule_is_compared_by_way_of_the_crate() {
    for (limit, code, expected) in
        [("maxLength: 40", 0, "no changes"), ("maxLength: 30", 1, SHORTER)]
    {
        let (_directory, root) = repository(&[]);
        add_submodule(&root, "specs", &[("pets.yaml", PETS)]);
        create_service(&root, "specs/pets.yaml");
        vendor(&root, "specs", "pets.yaml", &PETS.replace("maxLength: 40", limit));

        let (summary, _) = run_check(&check_out(&root, 0), code);
        assert!(summary.contains(expected), "{summary}");
    }
}

#[test]
fn protos_that_leave_their_submodule_fail_with_the_way_out() {
    let (_directory, root) = repository(&[("shop.proto", SHOP)]);
    add_submodule(&root, "common", &[("money.proto", MONEY)]);
    create_service(&root, "shop.proto");
    vendor(&root, "common", "money.proto", MONEY);

    let (_, log) = run_check(&root, 2);
    assert!(log.contains("removed submodule `common`") && log.contains("until this"), "{log}");
}

#[test]
fn a_base_that_names_a_missing_proto_fails_with_the_way_out() {
    let (_directory, root) = repository(&[("shop.proto", SHOP), ("common/money.proto", MONEY)]);
    create_service(&root, "shop.proto");
    git(&root, "mv shop.proto store.proto");
    commit(&root);
    edit(&root.join("api/counterpart.toml"), "shop.proto", "store.proto");
    commit(&root);

    let (_, log) = run_check(&root, 2);
    assert!(log.contains("remove `api/accepted-changes.txt` until"), "{log}");
}

#[test]
fn a_clone_without_the_base_fails() {
    let (_directory, root) = repository(&[("pets.yaml", PETS)]);
    create_service(&root, "pets.yaml");
    commit(&root);

    assert!(run_check(&check_out(&root, 1), 2).1.contains("this is a shallow clone"));
    run_check(&check_out(&root, 2), 0);
}

/// Checks that a harmless edit of `file` passes, and that a breaking one fails until it's accepted,
/// although the crate isn't regenerated.
fn check_generated_documents(root: &Path, file: &str) {
    fs::write(root.join(file), read(root, file) + "\n# A comment.\n").unwrap();
    commit(root);
    assert!(run_check(root, 0).0.contains("no changes"));

    edit(&root.join(file), "maxLength: 40", "maxLength: 30");
    commit(root);
    assert!(run_check(root, 1).0.contains(SHORTER));

    let lines = run(root, "diff --workspace HEAD^: --format accepted", 1);
    write(root, &[("api/accepted-changes.txt", &lines)]);
    run_check(root, 0);

    // Without the base's `openapi.json`, nothing is left to compare with.
    git(root, "rm --quiet api/openapi.json");
    commit(root);
    commit(root);
    let (_, log) = run_check(root, 2);
    assert!(log.contains(file) && log.contains("commit it"), "{log}");
}

#[test]
fn a_document_in_lfs_is_compared_by_way_of_the_crate() {
    // This needs `git-lfs`, which `.ci/run` installs.
    if !slow_tests() {
        return;
    }
    let (_directory, root) = repository(&[("pets.yaml", PETS)]);
    git(&root, "lfs install --local");
    git(&root, "lfs track pets.yaml");
    create_service(&root, "pets.yaml");
    assert_eq!(read(&root, ".github/workflows/ci.yml").matches("lfs: true").count(), 2);

    check_generated_documents(&root, "pets.yaml");
}

#[test]
fn an_ignored_document_is_compared_by_way_of_the_crate() {
    let referring = PETS.replace(NAME, "{ $ref: 'built.yaml' }");
    for (contract, built) in [("built.yaml", PETS), ("referring.yaml", NAME)] {
        let (_directory, root) =
            repository(&[("built.yaml", built), ("referring.yaml", &referring)]);
        create_service(&root, contract);
        write(&root, &[(".gitignore", "built.yaml")]);
        git(&root, "rm --quiet --cached built.yaml");
        commit(&root);

        check_generated_documents(&root, "built.yaml");
    }
}

#[test]
fn an_ignored_document_is_not_blamed_for_the_errors_of_the_new_version() {
    let (_directory, root) = repository(&[("pets.yaml", PETS)]);
    create_service(&root, "pets.yaml");
    run(&root, "publish", 0);
    write(&root, &[(".gitignore", "/pets.yaml")]);
    git(&root, "rm --quiet --cached pets.yaml");
    commit(&root);
    commit(&root);

    edit(&root.join("pets.yaml"), "maxLength: 40", "maxLength: 30");
    assert!(run_check(&root, 1).0.contains(SHORTER));

    // Only `generate` refuses this.
    edit(&root.join("pets.yaml"), "paths:", "security: { key: [] }\npaths:");
    let (_, log) = run_check(&root, 2);
    assert!(log.contains("the new version has errors") && !log.contains("commit it"), "{log}");
}

#[test]
fn ignored_protos_fail() {
    for ignored in ["shop.proto", "common/money.proto"] {
        let (_directory, root) = repository(&[("shop.proto", SHOP), ("common/money.proto", MONEY)]);
        create_service(&root, "shop.proto");
        write(&root, &[(".gitignore", ignored)]);
        git(&root, &format!("rm --quiet --cached {ignored}"));
        commit(&root);
        commit(&root);

        let (_, log) = run_check(&root, 2);
        assert!(log.contains(&format!("{ignored}`; commit it")), "{log}");

        // The change that commits the file can't be compared either.
        git(&root, &format!("add --force {ignored}"));
        commit(&root);
        let (_, log) = run_check(&root, 2);
        assert!(log.contains("remove `api/accepted-changes.txt` until"), "{log}");
    }
}

#[test]
fn a_renamed_crate_is_compared() {
    for document in ["pets.yaml", "shop.yaml"] {
        let (_directory, root) = repository(&[("pets.yaml", PETS)]);
        create_service(&root, "pets.yaml");

        git(&root, "mv api shop-api");
        let options = format!("name = 'shop-api'\ndocument = '../{document}'");
        fs::remove_file(root.join("pets.yaml")).unwrap();
        let shorter = PETS.replace("maxLength: 40", "maxLength: 30");
        write(&root, &[("shop-api/counterpart.toml", &options), (document, &shorter)]);
        commit(&root);

        let (summary, _) = run_check(&root, 1);
        assert!(summary.contains("moved from `api`") && summary.contains(SHORTER), "{summary}");
    }
}

#[test]
fn a_crate_that_is_renamed_while_its_workspace_moves_is_compared() {
    let (_directory, root) = repository(&[("pets.yaml", PETS)]);
    create_service(&root, "pets.yaml");

    let backend = root.join("backend");
    fs::create_dir(&backend).unwrap();
    git(&root, "mv Cargo.toml src pets.yaml backend");
    git(&root, "mv api backend/shop-api");
    edit(&backend.join("shop-api/counterpart.toml"), "\"api\"", "\"shop-api\"");
    edit(&backend.join("pets.yaml"), "maxLength: 40", "maxLength: 30");

    assert!(run(&backend, "diff --workspace HEAD:", 1).contains(SHORTER));
}

#[test]
fn a_crate_that_takes_over_an_accept_file_is_compared() {
    let (_directory, root) = repository(&[("pets.yaml", PETS)]);
    create_service(&root, "pets.yaml");

    run(&root, "generate pets.yaml --output server --only server", 0);
    git(&root, "mv api/accepted-changes.txt server");
    edit(&root.join("pets.yaml"), "maxLength: 40", "maxLength: 30");
    commit(&root);

    let (_, log) = run_check(&root, 1);
    assert!(log.contains("`server/accepted-changes.txt`"), "{log}");
}

#[test]
fn the_workflow_runs_in_a_merge_queue() {
    let (_directory, root) = repository(&[("pets.yaml", PETS)]);
    create_service(&root, "pets.yaml");

    let workflow = read(&root, ".github/workflows/ci.yml");
    for part in ["\n  merge_group:\n", "if: github.event_name != 'push'", "merge_group.base_sha"] {
        assert!(workflow.contains(part), "{workflow}");
    }
    assert!(!workflow.contains("submodules:") && !workflow.contains("lfs:"), "{workflow}");
}
