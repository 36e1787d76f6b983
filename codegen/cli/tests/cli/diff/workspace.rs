//! `diff --workspace`. The tests of a new service's workflow cover the changes that fail it.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::revisions::{commit, git, repository};
use super::{pets, run, write};
use crate::command::counterpart;

const DIFF: &str = "diff --workspace main:";
const OPTIONS: &str = "document = 'pets.yaml'\nname = 'pets'\n";

/// A workspace whose crate `api` has an accept file, and whose crate `client` has none.
fn workspace() -> PathBuf {
    repository(&[
        ("Cargo.toml", "workspace.metadata.counterpart.exclude = ['frozen']"),
        ("api/counterpart.toml", OPTIONS),
        ("api/pets.yaml", &pets("1.0.0", 9)),
        ("api/accepted-changes.txt", ""),
        ("client/counterpart.toml", "document = 'pets.yaml'"),
        ("client/pets.yaml", &pets("1.0.0", 9)),
        ("common/counterpart.toml", "document = '../api/pets.yaml'\nonly = 'types'"),
        ("frozen/counterpart.toml", OPTIONS),
        (".hidden/counterpart.toml", OPTIONS),
    ])
}

fn stdout(folder: &Path, format: &str) -> String {
    let output = counterpart(folder, &["diff", "--workspace", "main:", "--format", format]);
    String::from_utf8(output.stdout).unwrap()
}

/// `PATH STATUS`, and `fails` if it does, for each crate. Also checks the exit code.
fn statuses(folder: &Path, code: i32) -> String {
    run(folder, DIFF, code);
    let report: Value = serde_json::from_str(&stdout(folder, "json")).unwrap();
    assert_eq!(report["fails"], code != 0);
    let line = |one: &Value| {
        let fails = if one["fails"] == true { " fails" } else { "" };
        format!("{} {}{fails}", one["path"], one["status"]).replace('"', "")
    };
    report["crates"].as_array().unwrap().iter().map(line).collect::<Vec<_>>().join(", ")
}

#[test]
fn only_a_crate_with_an_accept_file_fails() {
    let root = workspace();
    write(&root, &[("client/pets.yaml", &pets("1.0.0", 3))]);
    assert_eq!(statuses(&root, 0), "api compared, client compared");
    assert!(stdout(&root, "markdown").contains("### Breaking"));
    assert!(stdout(&root, "github").contains("::warning file=client/pets.yaml"));
    assert_eq!(stdout(&root, "accepted"), "");

    write(&root, &[("api/pets.yaml", &pets("1.0.0", 3))]);
    assert_eq!(statuses(&root, 1), "api compared fails, client compared");
    assert_eq!(statuses(&root.join("api"), 1), ". compared fails, ../client compared");
    assert!(stdout(&root, "github").contains("::error file=api/pets.yaml"));

    write(&root, &[("api/accepted-changes.txt", &stdout(&root, "accepted"))]);
    assert_eq!(statuses(&root, 0), "api compared, client compared");
}

#[test]
fn an_edit_is_found_wherever_it_is() {
    const SPLIT_ROOT: &str = "{ openapi: 3.1.0, info: { title: A, version: 1.0.0 }, paths: { /a: { \
        get: { parameters: [{ name: n, in: query, schema: { $ref: ../name.yaml } }], \
        responses: { 204: { description: A } } } } } }";
    let overlay = |length: u32| {
        let action =
            format!("{{ target: '$..[?@.maxLength]', update: {{ maxLength: {length} }} }}");
        format!("{{ overlay: 1.0.0, info: {{ title: A, version: '1' }}, actions: [{action}] }}")
    };
    let proto = |name: &str| {
        format!(
            "syntax = 'proto3'; message {name} {{}} service {name}s {{ rpc Get({name}) returns ({name}); }}"
        )
    };
    let root = repository(&[
        ("Cargo.toml", "[workspace]"),
        ("api/counterpart.toml", "document = 'pets.yaml'\noverlay = 'short.yaml'"),
        ("api/pets.yaml", &pets("1.0.0", 9)),
        ("api/short.yaml", &overlay(8)),
        ("api/shorter.yaml", &overlay(3)),
        ("api/accepted-changes.txt", ""),
        ("split/counterpart.toml", "document = 'spec/root.yaml'"),
        ("split/spec/root.yaml", SPLIT_ROOT),
        ("split/name.yaml", "{ type: string, maxLength: 9 }"),
        ("split/accepted-changes.txt", ""),
        ("rpc/counterpart.toml", "document = 'protos'"),
        ("rpc/protos/cat.proto", &proto("Cat")),
        ("rpc/protos/dog.proto", &proto("Dog")),
        ("rpc/accepted-changes.txt", ""),
    ]);
    assert_eq!(statuses(&root, 0), "api compared, rpc compared, split compared");

    for (file, text) in [
        ("api/short.yaml", overlay(3).as_str()),
        ("api/counterpart.toml", "document = 'pets.yaml'\noverlay = 'shorter.yaml'"),
    ] {
        write(&root, &[(file, text)]);
        assert_eq!(
            statuses(&root, 1),
            "api compared fails, rpc compared, split compared",
            "{file}"
        );
        git(&root, "checkout --quiet -- .");
    }
    write(&root, &[("split/name.yaml", "{ type: string, maxLength: 3 }")]);
    assert_eq!(statuses(&root, 1), "api compared, rpc compared, split compared fails");
    git(&root, "checkout --quiet -- .");
    fs::remove_file(root.join("rpc/protos/dog.proto")).unwrap();
    assert_eq!(statuses(&root, 1), "api compared, rpc compared fails, split compared");
}

#[test]
fn a_moved_crate_is_compared_with_the_removed_one_of_its_name() {
    let root = workspace();
    git(&root, "mv api server");
    git(&root, "rm --quiet -r client common frozen .hidden");
    write(&root, &[("server/pets.yaml", &pets("1.0.0", 3))]);
    assert_eq!(statuses(&root, 1), "server compared fails, client removed");
    assert!(run(&root, DIFF, 1).contains("This crate was moved from `api`."));

    // A crate that takes over the directory is new.
    write(&root, &[("api/counterpart.toml", "document = '../server/pets.yaml'")]);
    assert_eq!(statuses(&root, 1), "api new, server compared fails, client removed");

    git(&root, "add --all");
    git(&root, "checkout --quiet main -- frozen .hidden");
    fs::create_dir(root.join("backend")).unwrap();
    git(&root, "mv Cargo.toml api server backend");
    assert_eq!(statuses(&root.join("backend"), 1), "api new, server compared fails");
}

#[test]
fn an_accept_file_makes_an_unreadable_version_fail() {
    let broken_reference = pets("1.0.0", 9).replace("type: string", "$ref: gone.yaml");
    for (file, content) in [
        ("pets.yaml", "openapi: ["),
        ("pets.yaml", &broken_reference),
        ("counterpart.toml", "document = ["),
        ("counterpart.toml", "document = 'gone.yaml'"),
    ] {
        let root = workspace();
        write(&root, &[(&format!("client/{file}"), content)]);
        assert_eq!(statuses(&root, 0), "api compared, client unreadable");
        write(&root, &[(&format!("api/{file}"), content)]);
        assert_eq!(statuses(&root, 2), "api unreadable fails, client unreadable");

        commit(&root);
        if content == broken_reference {
            assert_eq!(statuses(&root, 0), "api compared, client compared");
        } else {
            assert_eq!(statuses(&root, 2), "api unreadable fails, client unreadable");
        }
        git(&root, "checkout --quiet HEAD^ -- .");
        if content.contains("'gone.yaml'") {
            assert_eq!(statuses(&root, 2), "api old-unavailable fails, client old-unavailable");
        } else {
            assert_eq!(statuses(&root, 2), "api old-unreadable fails, client old-unreadable");
        }
    }
}

#[test]
fn an_unreadable_base_is_compared_by_its_generated_document() {
    const ENCRYPTED: &[u8] = b"\0GITCRYPT\0\xff\xfe";
    let document = pets("1.0.0", 9).replace("maxLength: 9", "$ref: name.yaml");
    let name = |length: u32| format!("{{ type: string, maxLength: {length} }}");
    for (file, content) in [
        ("pets.yaml", ENCRYPTED),
        ("pets.yaml", b"<<<<<<< HEAD\n"),
        ("name.yaml", ENCRYPTED),
        ("counterpart.toml", ENCRYPTED),
    ] {
        let root = repository(&[
            ("Cargo.toml", "[workspace]"),
            ("api/counterpart.toml", OPTIONS),
            ("api/pets.yaml", &document),
            ("api/name.yaml", &name(9)),
            ("api/accepted-changes.txt", ""),
        ]);
        run(&root.join("api"), "generate --runtime https://git.example/counterpart#3f2a", 0);
        let file = root.join("api").join(file);
        let readable = fs::read(&file).unwrap();
        fs::write(&file, content).unwrap();
        commit(&root);

        fs::write(&file, readable).unwrap();
        assert_eq!(statuses(&root, 0), "api compared", "{}", file.display());
        write(&root, &[("api/name.yaml", &name(3))]);
        assert!(run(&root, DIFF, 1).contains("from 9 to 3"), "{}", file.display());
    }
}

#[test]
fn a_new_crate_with_an_accept_file_must_be_readable() {
    let root = workspace();
    write(
        &root,
        &[("zoo/counterpart.toml", "document = 'zoo.yaml'"), ("zoo/accepted-changes.txt", "")],
    );
    assert_eq!(statuses(&root, 2), "api compared, client compared, zoo unreadable fails");
    write(&root, &[("zoo/zoo.yaml", &pets("1.0.0", 9))]);
    assert_eq!(statuses(&root, 0), "api compared, client compared, zoo new");
}

#[test]
fn only_new_lines_of_an_accept_file_cause_warnings() {
    let root = workspace();
    let lines = "operation-removed:0123456789ab\nexempt path=/gone\n";
    write(&root, &[("api/accepted-changes.txt", lines)]);
    assert_eq!(run(&root, DIFF, 0).matches("warning").count(), 2);

    commit(&root);
    git(&root, "mv api server");
    let printed = run(&root, &format!("{DIFF} --today 2030-01-31"), 0);
    assert!(!printed.contains("warning"), "{printed}");
}

#[test]
fn invalid_input_fails() {
    let root = workspace();
    for (arguments, message) in [
        ("trunk:", "git revision `trunk` not found"),
        ("main", "expects a git revision such as `main:`"),
        ("main: api/pets.yaml", "cannot be used with"),
    ] {
        let printed = run(&root, &format!("diff --workspace {arguments}"), 2);
        assert!(printed.contains(message), "{printed}");
    }

    write(&root, &[("api/accepted-changes.txt", "everything")]);
    assert!(run(&root, DIFF, 2).contains("accepted-changes.txt:1: expected a change ID"));

    let appended = "# Why.\r\n".encode_utf16().flat_map(u16::to_le_bytes);
    let mixed: Vec<u8> = "# Reviewed.\n".bytes().chain(appended).collect();
    fs::write(root.join("api/accepted-changes.txt"), mixed).unwrap();
    assert!(run(&root, DIFF, 2).contains("accepted-changes.txt:2: the file mixes encodings"));
}

#[test]
fn an_old_line_does_not_accept_the_same_change_again() {
    let root = workspace();
    write(&root, &[("api/pets.yaml", &pets("1.0.0", 3))]);
    let line = stdout(&root, "accepted").trim_end().to_owned();
    write(&root, &[("api/accepted-changes.txt", &format!("{line} first\n"))]);
    run(&root, DIFF, 0);
    write(&root, &[("api/pets.yaml", &pets("1.0.0", 9))]);
    commit(&root);

    write(&root, &[("api/pets.yaml", &pets("1.0.0", 3))]);
    assert!(run(&root, DIFF, 1).contains("even if it has them for an earlier change"));
    write(&root, &[("api/accepted-changes.txt", &format!("{line} second\n{line} first\n"))]);
    assert!(run(&root, DIFF, 0).contains("reason: second"));

    write(&root, &[("api/accepted-changes.txt", "exempt rule=request-max-length-decreased")]);
    write(&root, &[("api/pets.yaml", &pets("1.0.0", 9))]);
    commit(&root);
    write(&root, &[("api/pets.yaml", &pets("1.0.0", 3))]);
    run(&root, DIFF, 0);
}

#[test]
fn a_client_is_only_told_about_its_own_operations() {
    let other =
        "  /toys: { get: { operationId: listToys, responses: { '204': { description: A. } } } }
components: { schemas: { Toy: { type: object } } }";
    let root = repository(&[
        ("Cargo.toml", "[workspace]"),
        (
            "api/counterpart.toml",
            "document = '../pets.yaml'\nonly = 'client'\noperation = 'addPet'",
        ),
        ("pets.yaml", &(pets("1.0.0", 9) + other)),
    ]);

    write(&root, &[("pets.yaml", &pets("1.0.0", 9))]);
    for command in [DIFF, "diff main:"] {
        let printed = run(&root, command, 0);
        assert!(printed.contains("no changes") && !printed.contains("2.0.0"), "{printed}");
    }
    assert!(run(&root, "diff main: pets.yaml", 1).contains("listToys"));

    write(&root, &[("pets.yaml", &pets("1.0.0", 3).replace("addPet", "createPet"))]);
    let printed = run(&root, "diff main:", 1);
    assert!(printed.contains("2 changes") && printed.contains("from 9 to 3"), "{printed}");
}

#[test]
fn a_server_is_compared_by_what_each_revision_serves() {
    const GATE: &str = "diff --workspace main: --fail-on handlers";
    let document = |tag: &str, parameters: &str| {
        let done = "responses: { '204': { description: Done. } }";
        format!(
            "openapi: 3.1.0
info: {{ title: Catalog, version: 1.0.0 }}
paths:
  /a: {{ post: {{ operationId: addTable, tags: [tables], {done} }} }}
  /b: {{ get: {{ operationId: listTables, tags: [{tag}], {done} }} }}
  /c: {{ post: {{ operationId: addView, tags: [views], parameters: [{parameters}], {done} }} }}"
        )
    };
    let required = "{ name: kind, in: query, required: true, schema: { type: string } }";
    let (tables, excluded) = ("tag = 'tables'", "operation = '!listTables'");
    let removed = "operation-removed listTables";

    for (before, after, edited, expected) in [
        (tables, tables, document("tables", required), ""),
        (tables, tables, document("admin", ""), removed),
        (tables, "operation = 'addTable'", document("tables", ""), removed),
        ("", excluded, document("tables", ""), removed),
        (tables, "", document("tables", required), "operation-added addView"),
    ] {
        let options = |selection| format!("document = 'api.yaml'\n{selection}");
        let root = repository(&[
            ("Cargo.toml", "[workspace]"),
            ("api/counterpart.toml", &options(before)),
            ("api/api.yaml", &document("tables", "")),
            ("api/accepted-changes.txt", "exempt rule=operation-added"),
        ]);
        write(&root, &[("api/counterpart.toml", &options(after)), ("api/api.yaml", &edited)]);

        let report: Value = serde_json::from_str(&stdout(&root, "json")).unwrap();
        let changes = report["crates"][0]["report"]["changes"].as_array().unwrap().iter();
        let changes = changes.map(|one| format!("{} {}", one["rule"], one["operations"][0]));
        assert_eq!(changes.collect::<String>().replace('"', ""), expected, "{before} → {after}");
        run(&root, GATE, i32::from(expected == removed));

        write(&root, &[("api/accepted-changes.txt", &stdout(&root, "accepted"))]);
        run(&root, DIFF, 0);
    }
}

#[test]
fn a_client_can_drop_an_operation() {
    let other = "  /toys: { get: { responses: { '204': { description: A. } } } }";
    let options = "document = 'pets.yaml'\nonly = 'client'\n";
    let root = repository(&[
        ("Cargo.toml", "[workspace]"),
        ("api/counterpart.toml", options),
        ("api/pets.yaml", &(pets("1.0.0", 9) + other)),
    ]);
    write(&root, &[("api/counterpart.toml", &format!("{options}operation = 'addPet'"))]);
    assert!(run(&root, DIFF, 0).contains("no changes"));
}

#[test]
fn a_data_file_only_counts_if_it_changes() {
    for (keyword, data, edited) in [
        ("enum: { $ref: data.yaml }", "- red\n- blue\n", "- red\n"),
        ("enum: { $ref: 'data.yaml#/colors' }", "colors: [red, blue]\n", "colors: [red]\n"),
        ("pattern: { $ref: data.yaml }", "^blue\n", "^red\n"),
        ("required: { $ref: data.yaml }", "- blue\n", "- red\n"),
    ] {
        let document = pets("1.0.0", 9).replace("maxLength: 9", keyword);
        let root = repository(&[
            ("Cargo.toml", "[workspace]"),
            ("api/counterpart.toml", OPTIONS),
            ("api/pets.yaml", &document),
            ("api/data.yaml", data),
            ("api/accepted-changes.txt", ""),
            ("old/pets.yaml", &document),
            ("old/data.yaml", data),
        ]);
        let commands =
            [DIFF, "diff main:api/pets.yaml api/pets.yaml", "diff old/pets.yaml api/pets.yaml"];

        write(&root, &[("api/data.yaml", &data.replace('\n', "\r\n"))]);
        for command in commands {
            let printed = run(&root, command, 0);
            assert!(printed.contains("no changes"), "{keyword}: {printed}");
        }

        write(&root, &[("api/data.yaml", edited)]);
        for command in commands {
            let printed = run(&root, command, 1);
            assert!(printed.contains("behind an ignored reference"), "{keyword}: {printed}");
            assert!(!printed.contains("blue"), "{keyword}: {printed}");
        }
    }
}
