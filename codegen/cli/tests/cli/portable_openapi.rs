//! How `openapi.json` is spelled for other languages' generators, which `tests/toolkit` runs on it.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::drift::write_if_changed;
use serde_json::{Value, json};

use crate::init::{package, read};
use crate::workspace::run;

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

fn schema(root: &Path, name: &str) -> Value {
    let mut document: Value = serde_json::from_str(&read(root, "api/openapi.json")).unwrap();
    document["components"]["schemas"][name].take()
}

#[test]
fn a_problem_constant_is_a_type_with_one_value() {
    for version in ["3.1.0", "3.0.3"] {
        let root = project("portable-problems", "document");
        let document = read(&root, "library.yaml").replacen("3.1.0", version, 1);
        write_if_changed(&root.join("library.yaml"), &document);
        run(&root, "generate library.yaml --output api", 0);

        let expected = json!({
            "type": { "type": "string", "enum": ["https://library.example/problems/lent"] },
            "title": { "type": "string", "enum": ["Lent"] },
            "status": { "type": "integer", "enum": [409] },
            "code": { "type": "string", "enum": ["lent"] },
            "days": { "type": "integer" },
        });
        assert_eq!(schema(&root, "Lent")["allOf"][1]["properties"], expected);
    }
}

#[test]
fn the_default_of_an_enum_or_a_long_integer_is_next_to_an_any_of() {
    let root = project("portable-proto", "proto");
    run(&root, "generate library.proto --output api", 0);

    let properties = &schema(&root, "Book")["properties"];
    let genre = json!({ "$ref": "#/components/schemas/Genre-Output" });
    let expected = json!({
        "anyOf": [genre],
        "default": "GENRE_UNSPECIFIED",
        "description": "The shelf that it's on.",
    });
    assert_eq!(properties["genre"], expected);

    for (name, schema) in properties.as_object().unwrap() {
        let wrapped = ["genre", "serial", "words", "balance", "hash", "offset"];
        let is_wrapped = schema["anyOf"].as_array().is_some_and(|all| all.len() == 1)
            && schema.get("default").is_some();
        assert_eq!(is_wrapped, wrapped.contains(&name.as_str()), "{name}: {schema}");
    }
}
