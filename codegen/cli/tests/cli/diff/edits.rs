//! One table of edits, which have the same verdict in an OpenAPI document and in a
//! CustomResourceDefinition.

use super::{folder_with, report, write};

/// Whether the edit from the first schema to the second breaks callers, and whether the way back
/// does.
#[derive(Clone, Copy)]
enum Breaks {
    Neither,
    WayBack,
    Both,
}

/// In OpenAPI 3.0, whose keywords Kubernetes shares.
const EDITS: &[(&str, &str, Breaks)] = &[
    ("type: string, pattern: '^[a-z]+$'", "type: string, pattern: '^[a-z0-9]+$'", Breaks::WayBack),
    ("type: string, pattern: '^[a-z]+$'", "type: string, pattern: '^[b-z0-9]+$'", Breaks::Both),
    ("type: string, format: uuid", "type: string, format: uuid, maxLength: 36", Breaks::Neither),
    ("type: string, format: uuid, maxLength: 35", "type: string, format: uuid", Breaks::WayBack),
    (
        "type: integer, minimum: 0, exclusiveMinimum: true",
        "type: integer, minimum: 1",
        Breaks::Neither,
    ),
    ("type: integer, maximum: 2.5", "type: integer, maximum: 2", Breaks::Neither),
    (
        "type: number, minimum: 1",
        "type: number, minimum: 0, exclusiveMinimum: true",
        Breaks::WayBack,
    ),
    ("type: integer, multipleOf: 10", "type: integer, multipleOf: 5", Breaks::WayBack),
    ("type: integer, multipleOf: 10", "type: integer, multipleOf: 4", Breaks::Both),
    ("type: number, multipleOf: 0.3", "type: number, multipleOf: 0.1", Breaks::WayBack),
    ("type: number, multipleOf: 0.3", "type: number, multipleOf: 0.2", Breaks::Both),
    ("type: string, enum: [a, b]", "type: string, maxLength: 5", Breaks::WayBack),
    ("type: string, enum: [a, bcdefg]", "type: string, maxLength: 5", Breaks::Both),
    ("type: string, enum: [a, b]", "type: string, pattern: '^[a-c]$'", Breaks::WayBack),
    (
        "type: integer, enum: [2, 4]",
        "type: integer, minimum: 2, multipleOf: 2, format: int32",
        Breaks::WayBack,
    ),
    ("type: integer, enum: [1, 2]", "type: integer, minimum: 1, maximum: 2", Breaks::Neither),
    (
        "type: string, pattern: '^a{1,5}$'",
        "type: string, pattern: '^a+$', maxLength: 5",
        Breaks::Neither,
    ),
    (
        "type: string, pattern: '^a{1,6}$'",
        "type: string, pattern: '^a+$', maxLength: 7",
        Breaks::WayBack,
    ),
    (
        "type: string, maxLength: 3",
        "type: string, anyOf: [{ maxLength: 4 }, { pattern: ^a }]",
        Breaks::WayBack,
    ),
    (
        "type: string, maxLength: 3",
        "type: string, oneOf: [{ maxLength: 4 }, { pattern: ^a }]",
        Breaks::Both,
    ),
    (
        "type: integer, maximum: 0",
        "type: integer, oneOf: [{ maximum: 0 }, { minimum: 9 }]",
        Breaks::WayBack,
    ),
];

fn openapi(schema: &str) -> String {
    format!(
        "openapi: 3.0.3
info: {{ title: A, version: 1.0.0 }}
paths:
  /a:
    post:
      requestBody: {{ content: {{ application/json: {{ schema: {{ type: object, properties: {{ p: {{ {schema} }} }} }} }} }} }}
      responses: {{ '204': {{ description: Done. }} }}
"
    )
}

fn definition(schema: &str) -> String {
    format!("{}                p: {{ {schema} }}\n", super::crd::GREETINGS)
}

#[test]
fn an_edit_has_one_verdict_in_both_languages() {
    let mut wrong = Vec::new();
    for (one, other, breaks) in EDITS {
        for (language, file) in [("OpenAPI", openapi as fn(&str) -> String), ("CRD", definition)] {
            let folder = folder_with(&[("one.yaml", &file(one)), ("other.yaml", &file(other))]);
            let fails = [["one.yaml", "other.yaml"], ["other.yaml", "one.yaml"]]
                .map(|files| report(&folder, &files));
            let fails = fails.map(|report| report["fails"] == true);
            if fails != [matches!(breaks, Breaks::Both), !matches!(breaks, Breaks::Neither)] {
                wrong.push(format!("{language}: {one} and {other}: {fails:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn accepted_changes_of_50d1d47_still_match() {
    check_accepted(include_str!("accepted.txt"));
}

#[test]
fn accepted_changes_of_29a69570_still_match() {
    check_accepted(include_str!("accepted-29a69570.txt"));
}

/// `ids` has a line with what a release printed for each edit and its way back, in the order of the
/// table.
fn check_accepted(ids: &str) {
    let mut lines = ids.lines();
    for (one, other, _) in EDITS {
        for file in [openapi, definition] {
            let folder = folder_with(&[("one.yaml", &file(one)), ("other.yaml", &file(other))]);
            for [old, new] in [["one.yaml", "other.yaml"], ["other.yaml", "one.yaml"]] {
                write(&folder, &[("accepted", &lines.next().unwrap().replace(' ', "\n"))]);
                let report = report(
                    &folder,
                    &[old, new, "--accept", "accepted", "--fail-on", "implementations"],
                );
                assert!(
                    report["fails"] == false && report["unused_entries"] == serde_json::json!([]),
                    "{report:#}"
                );
            }
        }
    }
}
