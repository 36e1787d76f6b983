//! The types of unquoted YAML scalars, and streams with several documents.

use counterpart_diagnostic::codes;
use counterpart_document::load::yaml_documents;

use crate::{Read, to_json};

/// In a flow sequence, even `-` can be a scalar.
fn read(scalar: &str) -> Read {
    Read::new("a.yaml", &format!("a: [{scalar}]"))
}

fn json_of(scalar: &str) -> String {
    to_json(read(scalar).whole().root().at("/a/0").expect("the scalar is read"))
}

#[test]
fn words_of_yaml_1_1_are_strings() {
    for text in [
        "yes",
        "No",
        "on",
        "OFF",
        "y",
        "1_000",
        "2020-01-01",
        "12:30:45",
        "0b1",
        "+",
        "-.",
        ".",
        "1e",
        "e3",
    ] {
        assert_eq!(json_of(text), format!("\"{text}\""));
    }
}

#[test]
fn numbers_are_written_as_json_writes_them() {
    for (text, json) in [
        ("0", "0"),
        ("-12", "-12"),
        ("1.0", "1.0"),
        ("1.50", "1.50"),
        ("1e3", "1e3"),
        ("-1.5E+3", "-1.5E+3"),
        ("+12", "12"),
        ("012", "12"),
        ("000", "0"),
        (".5", "0.5"),
        ("-.5", "-0.5"),
        ("1.", "1.0"),
        ("0x1F", "31"),
        ("0o17", "15"),
    ] {
        assert_eq!(json_of(text), json, "{text}");
    }
}

#[test]
fn constants() {
    assert_eq!(to_json(Read::new("a.yaml", "a:").whole().root()), r#"{"a":null}"#);
    for (text, json) in [
        ("~", "null"),
        ("NULL", "null"),
        ("nULL", "\"nULL\""),
        ("True", "true"),
        ("FALSE", "false"),
    ] {
        assert_eq!(json_of(text), json, "{text}");
    }
    for text in ["-.inf", ".NaN"] {
        assert_eq!(read(text).codes(), [codes::load::YAML_NUMBER.id], "{text}");
    }
}

#[test]
fn markers_separate_documents() {
    let text = "\u{feff}# licence\n%YAML 1.2\n---\na: |\n  ---\n----: 1\n--- # empty\r\n--- { b: 2 }\n...\nc: 3\n---";
    let documents: Vec<&str> = yaml_documents(text).into_iter().map(|range| &text[range]).collect();
    assert_eq!(documents, ["---\na: |\n  ---\n----: 1\n", "--- { b: 2 }\n", "c: 3\n"]);
}
