//! Versions in git revisions.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::crd::GREETINGS;
use super::{folder_with, pets, report, run, write};

const PET: &str = "{ type: string, maxLength: 9 }";

pub(crate) fn git(folder: &Path, line: &str) {
    let mut command = Command::new("git");
    command
        .args(["-c", "user.name=Test", "-c", "user.email=test@example.com"])
        .args(line.split(' '));
    command.env("GIT_CONFIG_GLOBAL", folder.join("no-config")).env("GIT_CONFIG_NOSYSTEM", "1");
    let output = command.current_dir(folder).output().unwrap();
    assert!(output.status.success(), "git {line}: {}", String::from_utf8_lossy(&output.stderr));
}

pub(crate) fn commit(folder: &Path) {
    git(folder, "add --all");
    git(folder, "commit --quiet --allow-empty --message change");
}

/// A repository with these files on the branch `main`.
pub(crate) fn repository(files: &[(&str, &str)]) -> PathBuf {
    let folder = folder_with(files);
    git(&folder, "init --quiet --initial-branch main");
    commit(&folder);
    folder
}

/// Commits a submodule with these files, and returns its folder.
pub(crate) fn add_submodule(folder: &Path, path: &str, files: &[(&str, &str)]) -> PathBuf {
    let submodule = folder.join(path);
    write(&submodule, files);
    git(&submodule, "init --quiet");
    commit(&submodule);
    git(folder, &format!("submodule --quiet add ./{path} {path}"));
    git(folder, "submodule --quiet absorbgitdirs");
    commit(folder);
    submodule
}

#[test]
fn a_document_comes_with_the_files_that_it_refers_to() {
    let document = pets("1.0.0", 9).replace(PET, "{ $ref: '../shared/pet%20name.yaml' }");
    let other = pets("1.0.0", 3);
    let folder = repository(&[
        ("api/openapi.yaml", &document),
        ("shared/pet name.yaml", PET),
        ("openapi.yaml", &other),
    ]);
    run(&folder, "diff main:api/openapi.yaml api/openapi.yaml", 0);

    write(&folder, &[("shared/pet name.yaml", &PET.replace('9', "3"))]);
    run(&folder, "diff main:api/openapi.yaml api/openapi.yaml", 1);
    for old in [
        "main:openapi.yaml",
        "main:./openapi.yaml",
        "main:api/openapi.yaml",
        "main:../api/openapi.yaml",
        "HEAD:",
    ] {
        run(&folder.join("api"), &format!("diff {old} openapi.yaml"), 1);
    }
    assert!(run(&folder, "diff api/openapi.yaml main:", 0).contains("changed from 3 to 9"));
    commit(&folder);
    run(&folder, "diff main: api/openapi.yaml", 0);
    let found = report(&folder, &["HEAD~1:", "main:api/openapi.yaml"]);
    let file = found["changes"][0]["position"]["file"].as_str().unwrap();
    assert!(["main:shared/pet name.yaml", "main:api/openapi.yaml"].contains(&file), "{found}");
}

#[test]
fn a_file_in_a_submodule_comes_from_the_recorded_commit() {
    let document = pets("1.0.0", 9).replace(PET, "{ $ref: common/schemas/name.yaml }");
    let folder = repository(&[("openapi.yaml", &document)]);
    let submodule = add_submodule(&folder, "common", &[("schemas/name.yaml", PET)]);
    write(&submodule, &[("schemas/name.yaml", &PET.replace('9', "3"))]);
    commit(&submodule);
    let printed = run(&folder, "diff main: openapi.yaml", 1);
    assert!(printed.contains("maximum length changed from 9 to 3"), "{printed}");
}

#[test]
fn protos_in_a_submodule_come_from_the_recorded_commit() {
    let shop =
        "syntax = 'proto3'; import 'money.proto'; service Shop { rpc Pay(Money) returns (Money); }";
    let money = "syntax = 'proto3'; message Money { int64 cents = 1; }";
    let folder =
        repository(&[("protos/shop.proto", shop), ("vendor/own.proto", "syntax = 'proto3';")]);
    let submodule = add_submodule(&folder, "vendor/common", &[("money.proto", money)]);
    let forms = ["protos -I vendor/common", "vendor", "vendor/common", "vendor/common/money.proto"];
    let check = |code| forms.map(|form| run(&folder, &format!("diff main: {form}"), code));
    check(0);
    write(&submodule, &[("money.proto", &money.replace("int64", "string"))]);
    commit(&submodule);
    check(1);

    std::fs::remove_file(submodule.join(".git")).unwrap();
    assert!(
        check(2)
            .iter()
            .all(|printed| printed.contains("submodule `vendor/common` is not checked out"))
    );
    // The contract does not need the submodule.
    run(&folder, "diff main: vendor/own.proto", 0);
}

#[test]
fn definitions_in_a_submodule_come_from_the_recorded_commit() {
    let folder = repository(&[("README.md", "")]);
    let submodule = add_submodule(&folder, "crds", &[("greetings.yaml", GREETINGS)]);
    run(&folder, "diff main: crds", 0);
    write(&submodule, &[("greetings.yaml", &GREETINGS.replace("maxLength: 9", "maxLength: 3"))]);
    run(&folder, "diff main: crds", 1);
}

#[test]
fn protos_come_with_their_imports() {
    let shop =
        "syntax = \"proto3\"; package shop; import \"money/money.proto\"; import \"extra.proto\";
        service Shop { rpc Pay(money.Money) returns (Extra); }";
    let money = "syntax = \"proto3\"; package money; message Money { int64 cents = 1; }";
    let folder =
        repository(&[("protos/shop/shop.proto", shop), ("vendor/money/money.proto", money)]);
    // Downloaded protos are in no revision.
    write(
        &folder,
        &[("downloads/extra.proto", "syntax = \"proto3\"; package shop; message Extra {}")],
    );
    let forms = [
        "main: protos",
        "main: protos/shop/shop.proto",
        "main:shop/shop.proto shop/shop.proto -I protos",
    ];
    let check = |code| {
        forms.iter().for_each(|form| {
            drop(run(&folder, &format!("diff {form} -I vendor -I downloads"), code));
        });
    };
    check(0);
    write(&folder, &[("vendor/money/money.proto", &money.replace("int64", "string"))]);
    check(1);
}

#[test]
fn a_folder_of_definitions_has_the_files_of_the_revision() {
    let definition = |kind: &str| {
        format!(
            "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {{ name: {name}s.example.com }}
spec:
  group: example.com
  scope: Namespaced
  names: {{ kind: {kind}, plural: {name}s }}
  versions: [{{ name: v1, served: true, storage: true, schema: {{ openAPIV3Schema: {{ type: object }} }} }}]
",
            name = kind.to_lowercase()
        )
    };
    let folder =
        repository(&[("crds/cat.yaml", &definition("Cat")), ("crds/dog.yaml", &definition("Dog"))]);
    run(&folder, "diff main: crds", 0);
    std::fs::remove_file(folder.join("crds/dog.yaml")).unwrap();
    assert!(run(&folder.join("crds"), "diff main: .", 1).contains("main:crds/dog.yaml"));
}

#[cfg(unix)]
#[test]
fn links_are_followed_within_the_revision_and_no_copy_is_left() {
    let folder = repository(&[
        ("v1/openapi.yaml", &pets("1.0.0", 9)),
        ("v2/openapi.yaml", &pets("2.0.0", 3)),
    ]);
    std::os::unix::fs::symlink("v1", folder.join("latest")).unwrap();
    commit(&folder);
    std::fs::remove_file(folder.join("latest")).unwrap();
    std::os::unix::fs::symlink("v2", folder.join("latest")).unwrap();
    let temporary = folder.join("temporary");
    std::fs::create_dir(&temporary).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    let output = command
        .args(["diff", "main:", "latest/openapi.yaml"])
        .env("TMPDIR", &temporary)
        .current_dir(&folder)
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    assert_eq!(std::fs::read_dir(temporary).unwrap().count(), 0);
}

#[test]
fn a_revision_that_cannot_be_read_is_explained() {
    let folder = repository(&[("openapi.yaml", &pets("1.0.0", 9)), ("bad.yaml", "openapi: [")]);
    commit(&folder);
    write(
        &folder,
        &[
            ("new.yaml", &pets("1.0.0", 9)),
            ("sub/openapi.yaml", &pets("1.0.0", 9)),
            ("a:b.yaml", &pets("1.0.0", 9)),
        ],
    );
    let fails = |place: &str, arguments: &str, expected: &str| {
        let printed = run(&folder.join(place), &format!("diff {arguments}"), 2);
        assert!(printed.contains(expected), "{arguments}: {printed}");
    };
    fails("", "mian: openapi.yaml", "revision `mian` not found; check its name");
    fails("", "main openapi.yaml", "if you meant the git revision, use `main:`");
    fails("", "main: new.yaml", "`new.yaml` does not exist in revision `main`; if it's new");
    fails("sub", "main: openapi.yaml", "`sub/openapi.yaml` does not exist in revision");
    fails("", "main:../openapi.yaml openapi.yaml", "is outside the git repository");
    fails("", "main:bad.yaml openapi.yaml", "main:bad.yaml:1:");
    fails("", "-- --all:openapi.yaml openapi.yaml", "revision `--all` not found");
    run(&folder, "diff a:b.yaml openapi.yaml", 0);

    git(&folder, "branch release");
    git(&folder, "clone --quiet --no-local --depth 1 --no-single-branch . shallow");
    fails("shallow", "HEAD~1: openapi.yaml", "this is a shallow clone");
    fails("shallow", "release: openapi.yaml", "did you mean `origin/release`?");
}

/// Runs `diff` against `main` with `GIT_DIR` set, and returns the exit code.
fn diff_with_git_dir(directory: &Path, git_dir: &Path) -> Option<i32> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command.args(["diff", "main:openapi.yaml", "openapi.yaml"]).env("GIT_DIR", git_dir);
    command.current_dir(directory).output().unwrap().status.code()
}

#[test]
fn a_hook_in_a_linked_worktree_can_change_directory() {
    let folder =
        repository(&[("api/openapi.yaml", &pets("1.0.0", 3)), ("openapi.yaml", &pets("1.0.0", 9))]);
    git(&folder, "worktree add --quiet linked");
    let api = folder.join("linked/api");
    assert_eq!(diff_with_git_dir(&api, &folder.join(".git/worktrees/linked")), Some(0));

    // Naming another repository still makes the current directory the root of its working tree.
    assert_eq!(diff_with_git_dir(&api, &folder.join(".git")), Some(1));
}
