//! The `portable-openapi` key. `tests/toolkit` runs other languages' generators on the result.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::drift::write_if_changed;
use serde_json::{Value, json};

use crate::init::{contents, package, read};
use crate::workspace::run;

const KEY: &str = "portable-openapi = true\n";

/// Copies a contract from `tests/toolkit/generators` into a new package.
fn project(name: &str, contract: &str) -> PathBuf {
    let root = package(name);
    let source = counterpart_test_support::root().join("tests/toolkit/generators").join(contract);
    for file in ["library.yaml", "library.proto", "library.counterpart.toml"] {
        if source.join(file).exists() {
            fs::copy(source.join(file), root.join(file)).unwrap();
        }
    }
    root
}

/// Returns the crate's document without and with the key, after checking that nothing else differs:
/// not the crate's code, what `diff` sees, or a Rust client for that document.
fn both_spellings(root: &Path) -> [Value; 2] {
    let options = read(root, "api/counterpart.toml");
    assert!(options.contains(KEY), "{options}");
    let code = contents(&root.join("api/src"));
    let portable = read(root, "api/openapi.json");

    write_if_changed(&root.join("api/counterpart.toml"), &options.replace(KEY, ""));
    let printed = run(root, "generate --output api", 0);
    let is_last = |line: &str| line.contains("1 file written");
    assert!(printed.lines().last().is_some_and(is_last), "no change may be listed: {printed}");
    assert!(code == contents(&root.join("api/src")));
    let plain = read(root, "api/openapi.json");

    let clients = [("plain", &plain), ("portable", &portable)].map(|(name, text)| {
        write_if_changed(&root.join(format!("{name}.json")), text);
        write_if_changed(&root.join("served.json"), text);
        run(root, "generate served.json --output client --only client", 0);
        let files = contents(&root.join("client/src")).into_values();
        files.map(|bytes| String::from_utf8(bytes).unwrap()).collect::<String>()
    });
    assert_eq!(clients[0], clients[1]);
    let printed = run(root, "diff plain.json portable.json", 0);
    // In OpenAPI 3.0, the only edit is an added `type`, which `diff` lists as not compared.
    let is_silent = printed.contains("no changes") || plain.contains("3.0.3");
    assert!(is_silent && printed.contains("no version bump required"), "{printed}");

    [plain, portable].map(|text| serde_json::from_str(&text).unwrap())
}

#[test]
fn a_problem_constant_is_a_type_with_one_value() {
    for (version, keyword, value) in
        [("3.1.0", "const", json!("lent")), ("3.0.3", "enum", json!(["lent"]))]
    {
        let root = project("portable-problems", "document");
        let document = read(&root, "library.yaml").replacen("3.1.0", version, 1);
        write_if_changed(&root.join("library.yaml"), &document);
        run(&root, "init library.yaml", 0);

        let [plain, portable] = both_spellings(&root)
            .map(|document| document["components"]["schemas"]["Lent"]["allOf"][1].clone());
        assert_eq!(plain["properties"]["code"], json!({ keyword: value }));
        let expected = json!({
            "type": { "type": "string", "enum": ["https://library.example/problems/lent"] },
            "title": { "type": "string", "enum": ["Lent"] },
            "status": { "type": "integer", "enum": [409] },
            "code": { "type": "string", "enum": ["lent"] },
            "days": { "type": "integer" },
        });
        assert_eq!(portable["properties"], expected);
    }
}

#[test]
fn the_default_of_an_enum_or_a_long_integer_is_next_to_an_any_of() {
    let root = project("portable-proto", "proto");
    run(&root, "init library.proto", 0);

    let [plain, portable] = both_spellings(&root)
        .map(|document| document["components"]["schemas"]["Book"]["properties"].clone());
    let genre = json!({ "$ref": "#/components/schemas/Genre-Output" });
    let expected = json!({
        "anyOf": [genre],
        "default": "GENRE_UNSPECIFIED",
        "description": "The shelf that it's on.",
    });
    assert_eq!(portable["genre"], expected);

    for (name, schema) in plain.as_object().unwrap() {
        let mut expected = schema.clone();
        if ["serial", "words", "balance", "hash", "offset"].contains(&name.as_str()) {
            let default = expected.as_object_mut().unwrap().remove("default");
            expected = json!({ "anyOf": [expected], "default": default.unwrap() });
        }
        assert_eq!(portable[name] == expected, name != "genre", "{name}");
    }
}

#[test]
fn init_only_writes_the_key_for_a_server() {
    for (arguments, expected) in [
        ("--only server", true),
        ("--only client", false),
        ("--only types", false),
        ("--client progenitor", false),
    ] {
        let root = project("portable-init", "document");
        run(&root, &format!("init library.yaml {arguments}"), 0);
        assert_eq!(read(&root, "api/counterpart.toml").contains(KEY), expected, "{arguments}");
        run(&root, "generate --check --output api", 0);
    }
}

#[test]
fn the_key_is_refused_if_there_is_no_document_to_write() {
    for options in ["only = 'types'", "client = 'progenitor'"] {
        let root = project("portable-refused", "document");
        let options = format!("document = '../library.yaml'\n{KEY}{options}");
        write_if_changed(&root.join("api/counterpart.toml"), &options);
        let printed = run(&root, "generate --output api", 2);
        assert!(printed.contains("`portable-openapi` has no effect"), "{printed}");
    }
}
