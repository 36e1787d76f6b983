//! Exit codes and formats, accepted changes, and the verdicts of `check` and `publish`.

use std::path::Path;

use serde_json::{Value, json};

use super::{folder_with, pets, report, run, write};

/// A folder with `old.yaml`, and `new.yaml` with this version and `maxLength`.
fn pair(version: &str, max_length: u32) -> std::path::PathBuf {
    folder_with(&[("old.yaml", &pets("1.0.0", 9)), ("new.yaml", &pets(version, max_length))])
}

fn first_id(folder: &Path) -> String {
    report(folder, &["old.yaml", "new.yaml"])["changes"][0]["id"].as_str().unwrap().to_owned()
}

#[test]
fn a_narrower_request_fails_with_a_position_an_example_and_the_step() {
    let folder = pair("1.0.1", 3);
    let printed = run(&folder, "diff old.yaml new.yaml", 1);
    let lines: Vec<&str> = printed.lines().collect();
    assert!(
        lines[0].starts_with("breaks callers") && lines[0].contains("from 9 to 3"),
        "{printed}"
    );
    assert!(lines[1].starts_with("  --> new.yaml:"), "{printed}");
    let id = format!("  id: {}", first_id(&folder));
    let expected = [
        "  in: addPet",
        r#"  was valid: `POST /pets` with the body {"name": "aaaa"}"#,
        "  but now: `/name` must have at most 3 characters, not 4",
        &id,
        "",
        "1 change: 1 breaks callers",
        "major version bump required, but 1.0.0 to 1.0.1 isn't enough; use 2.0.0",
    ];
    assert_eq!(lines[2..], expected);
    let version = json!({ "old": "1.0.0", "new": "1.0.1", "step": "major", "enough": false, "suggested": "2.0.0" });
    assert_eq!(report(&folder, &["old.yaml", "new.yaml"])["version"], version);
}

#[test]
fn a_wider_request_only_fails_on_demand() {
    let folder = pair("1.1.0", 30);
    let printed = run(&folder, "diff old.yaml new.yaml", 0);
    assert!(
        printed.ends_with("minor version bump required, and 1.0.0 to 1.1.0 is enough\n"),
        "{printed}"
    );
    run(&folder, "diff old.yaml new.yaml --fail-on source,implementations", 1);
    assert_eq!(run(&folder, "diff old.yaml old.yaml", 0), "no changes\nno version bump required\n");
}

#[test]
fn versions_that_cannot_be_compared_exit_with_two() {
    let broken =
        pets("1.0.0", 9).replace("{ type: string, maxLength: 9 }", "{ $ref: missing.yaml }");
    let files = [
        ("ok.yaml", &*pets("1.0.0", 9)),
        ("empty.yaml", ""),
        ("broken.yaml", &broken),
        ("a.proto", ""),
    ];
    let folder = folder_with(&files);
    let cases = [
        ("missing.yaml ok.yaml", "`missing.yaml` does not exist"),
        ("empty.yaml ok.yaml", "the old version has errors"),
        ("ok.yaml empty.yaml", "the new version has errors"),
        ("ok.yaml broken.yaml", "`missing.yaml` does not exist"),
        ("a.proto ok.yaml", "protos cannot be compared with OpenAPI documents"),
        ("ok.yaml ok.yaml -I .", "`-I` has no effect"),
        ("ok.yaml ok.yaml --accept missing.txt", "failed to read `missing.txt`"),
        ("ok.yaml", "specify a document"),
        ("localhost:8080/openapi.json ok.yaml", "`http://localhost:8080/openapi.json`"),
    ];
    for (arguments, expected) in cases {
        let printed = run(&folder, &format!("diff {arguments}"), 2);
        assert!(printed.contains(expected), "{arguments}: {printed}");
    }
    let printed = run(&folder, "diff broken.yaml broken.yaml", 0);
    assert!(printed.contains("not compared: file `missing.yaml` does not exist"), "{printed}");
    assert!(printed.contains("no changes; 1 part was not compared"), "{printed}");
}

#[test]
fn an_id_does_not_depend_on_lines_or_the_names_of_files() {
    let folder = pair("2.0.0", 3);
    write(&folder, &[("api/openapi.yaml", &format!("# A comment.\n\n{}", pets("3.0.0", 3)))]);
    assert_eq!(
        report(&folder, &["old.yaml", "api/openapi.yaml"])["changes"][0]["id"],
        first_id(&folder)
    );
}

#[test]
fn a_removed_operation_is_named_by_its_method_and_path() {
    let head = "openapi: 3.1.0\ninfo: { title: Pets, version: 1.0.0 }\npaths:";
    let id = "{ name: id, in: path, required: true, schema: { type: string } }";
    let item = format!(
        "{{ get: {{ parameters: [{id}], responses: {{ '204': {{ description: Done. }} }} }} }}"
    );
    let old = format!("{head} {{ '/pets/{{id}}': {item} }}");
    let new = format!("{head} {{}}");
    let found =
        report(&folder_with(&[("old.yaml", &old), ("new.yaml", &new)]), &["old.yaml", "new.yaml"]);
    assert_eq!(found["changes"][0]["message"], "operation `GET /pets/{id}` was removed");
    // Users have stored the id from the time when the message had no name.
    assert_eq!(found["changes"][0]["id"], "operation-removed:1bcd5256d34a");
}

#[test]
fn an_entry_accepts_only_its_own_change() {
    const DIFF: &str = "diff old.yaml new.yaml --accept accepted.txt";
    let folder = pair("1.1.0", 3);
    let entry = run(&folder, "diff old.yaml new.yaml --format accepted", 1);
    assert!(
        entry.starts_with("# addPet: ")
            && entry.ends_with(&format!("\n{}@1.0.0\n", first_id(&folder))),
        "{entry}"
    );
    write(&folder, &[("accepted.txt", &format!("{}  agreed with the shop\n", entry.trim_end()))]);
    let printed = run(&folder, DIFF, 0);
    assert!(
        printed.contains(" (accepted): ") && printed.contains("reason: agreed with the shop\n"),
        "{printed}"
    );

    // Other values, and the same change from a later version.
    for (old, new) in [
        (pets("1.0.0", 9), pets("1.1.0", 2)),
        (pets("1.0.0", 8), pets("1.1.0", 3)),
        (pets("1.2.0", 9), pets("1.3.0", 3)),
    ] {
        write(&folder, &[("old.yaml", &old), ("new.yaml", &new)]);
        let printed = run(&folder, DIFF, 1);
        assert!(
            printed.contains("`accepted.txt:2` accepts `")
                && printed.contains("doesn't match any change"),
            "{printed}"
        );
    }

    let id = first_id(&folder);
    write(&folder, &[("accepted.txt", &format!("\n{}\n", id.split(':').next().unwrap()))]);
    assert!(run(&folder, DIFF, 2).contains("accepted.txt:2: expected a change ID"));
}

#[test]
fn accepted_changes_are_read_as_people_save_them() {
    let folder = pair("1.1.0", 3);
    let id = first_id(&folder);
    let utf16: Vec<u8> = format!("\u{feff}# Note\r\n{id} why\r\n")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let texts = [
        format!("{id} why"),
        format!("\u{feff}{id}\twhy\r\n\r\n"),
        format!("# Note\r  {id}\u{a0}# why \r"),
        format!("- id: `{id}`: why\n"),
        format!("{}#why\n", id.to_uppercase()),
    ];
    let latin1 = [b"# caf\xe9\n", id.as_bytes(), b" why\n"].concat();
    for bytes in texts.map(String::into_bytes).into_iter().chain([utf16, latin1]) {
        std::fs::write(folder.join("accepted.txt"), &bytes).unwrap();
        let found = report(&folder, &["old.yaml", "new.yaml", "--accept", "accepted.txt"]);
        assert_eq!(
            (&found["changes"][0]["reason"], &found["fails"]),
            (&json!("why"), &json!(false)),
            "{bytes:?}"
        );
    }
}

#[test]
fn markdown_fits_into_a_comment_and_begins_with_what_breaks() {
    let document = |added: usize, max_length: u32| {
        let operation = json!({ "get": { "responses": { "204": { "description": "Done." } } } });
        let mut paths: serde_json::Map<_, _> = (0..added)
            .map(|at| (format!("/{at}/{}", "a".repeat(150)), operation.clone()))
            .collect();
        let name = "x` @team <img src=x>\u{1b}[2J";
        let schema = json!({ "type": "object", "properties": { name: { "type": "string", "maxLength": max_length } } });
        let mut last = operation["get"].clone();
        last["requestBody"] = json!({ "content": { "application/json": { "schema": schema } } });
        paths.insert("/z".to_owned(), json!({ "post": last }));
        json!({ "openapi": "3.1.0", "info": { "title": "T", "version": "1.0.0" }, "paths": paths })
            .to_string()
    };
    let folder = folder_with(&[("old.json", &document(0, 9)), ("new.json", &document(400, 3))]);
    let printed = run(&folder, "diff old.json new.json --format markdown", 1);
    assert!((50_000..65_536).contains(&printed.len()), "{}", printed.len());
    assert_eq!(printed.lines().find(|line| line.starts_with("### ")), Some("### Needs acceptance"));
    assert!(
        printed.contains("more entries do not fit")
            && printed.contains("\nmajor version bump required")
    );
    assert!(
        printed.contains("`` request body, property `x` @team <img src=x>")
            && !printed.contains('\u{1b}'),
        "{}",
        &printed[..1000]
    );
    assert!(run(&folder, "diff old.json new.json", 1).contains("\\u{1b}[2J"));
}

#[test]
fn the_rules_of_each_language_are_listed_once() {
    let folder = pair("2.0.0", 3);
    let listed = report(&folder, &["--rules"]);
    let rules = listed["rules"].as_array().unwrap();
    for language in ["openapi", "proto", "crd"] {
        let ids: Vec<&str> = rules
            .iter()
            .filter(|rule| rule["language"] == language)
            .map(|rule| rule["id"].as_str().unwrap())
            .collect();
        assert!(
            !ids.is_empty()
                && ids.iter().collect::<std::collections::BTreeSet<_>>().len() == ids.len(),
            "{ids:?}"
        );
        assert!(
            ids.iter()
                .all(|id| id.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))),
            "{ids:?}"
        );
    }
    let id = first_id(&folder);
    assert!(
        run(&folder, "diff --rules", 0)
            .contains(&format!("\n{} (breaks callers", id.split(':').next().unwrap()))
    );
}

#[test]
fn check_and_publish_judge_the_changes_and_the_version() {
    let folder = folder_with(&[("openapi.yaml", &pets("1.0.0", 9))]);
    run(&folder, "publish openapi.yaml", 0);
    let check = |version, max_length, code| {
        write(&folder, &[("openapi.yaml", &pets(version, max_length))]);
        run(&folder, "check openapi.yaml", code)
    };
    assert!(!check("1.0.0", 9, 0).contains("version"));
    let wider = check("1.1.0", 30, 0);
    assert!(
        !wider.contains("CP3")
            && !wider.contains("breaks callers")
            && wider.contains("1.1.0 is enough"),
        "{wider}"
    );
    let same = check("1.0.0", 3, 1);
    assert!(
        same.contains("CP3001") && same.contains("use 2.0.0") && !same.contains("CP3006"),
        "{same}"
    );
    assert!(
        check("0.9.0", 9, 0).contains("version 0.9.0 is lower than the published version 1.0.0")
    );
    let narrower = check("1.0.1", 3, 0);
    assert!(
        narrower.contains("changes since version 1.0.0:\n  addPet: ")
            && narrower.contains("[breaks callers"),
        "{narrower}"
    );

    let lines = run(&folder, "check openapi.yaml --format json", 0);
    let mut lines = lines.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let change = lines.find(|line| line["since"] == "1.0.0").unwrap();
    assert!(
        change["change"].as_str().unwrap().starts_with("addPet: ")
            && change["breaks"][0] == "callers",
        "{change}"
    );

    let published = run(&folder, "publish openapi.yaml", 0);
    assert!(
        published.contains("CP3006")
            && published.contains("require a major version bump, but the version is 1.0.1"),
        "{published}"
    );
}

#[test]
fn each_version_of_protos_takes_the_imports_of_its_own_folder() {
    let shop = "syntax = \"proto3\"; package shop; import \"money.proto\"; service Shop { rpc \
                Pay(Money) returns (Money); }";
    let money =
        |ty| format!("syntax = \"proto3\"; package shop; message Money {{ {ty} cents = 1; }}");
    let old = money("int64");
    let new = money("string");
    let folder = folder_with(&[
        ("old/shop.proto", shop),
        ("old/money.proto", &old),
        ("new/shop.proto", shop),
        ("new/money.proto", &new),
        ("apart/shop.proto", shop),
    ]);
    run(&folder, "diff old new", 1);
    run(&folder, "diff old/shop.proto new/shop.proto -I old -I new", 1);
    run(&folder, "diff apart/shop.proto apart/shop.proto -I new --old-include old", 1);
    run(&folder, "diff apart/shop.proto apart/shop.proto -I new", 0);
}
