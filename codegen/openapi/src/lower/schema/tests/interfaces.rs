//! Schemas whose types differ between the released interfaces and `v3`.

use super::{lower, lower_as};
use crate::lower::Options;
use counterpart_document::load::Version;
use counterpart_model::interface::Difference;

/// The types and diagnostics, without the schemas that are printed before them.
fn result(lowered: &str) -> String {
    lowered.split_once("---\n").unwrap().1.to_owned()
}

fn released(schemas: &str) -> String {
    result(&lower(schemas))
}

fn v3(schemas: &str) -> String {
    let differences = [
        Difference::AllValidValues,
        Difference::EnumNextToArray,
        Difference::EnumNextToReference,
        Difference::LargePatterns,
    ];
    let options = Options { differences: differences.into(), ..Options::default() };
    result(&lower_as(Version::V3_1, schemas, &options))
}

#[test]
fn null_passes_a_union_that_only_restricts_strings() {
    let schemas = "A: { properties: { b: { type: [string, 'null'], anyOf: [{ minLength: 3 }, { maxLength: 0 }] } } }";
    let released = released(schemas);
    let v3 = v3(schemas);
    assert!(
        released.contains("  b?: AB\n")
            && released.contains("warning CP1165 line 1: `null` is valid"),
        "{released}"
    );
    assert!(v3.contains("  b?: AB or null\n") && !v3.contains("CP1165"), "{v3}");
}

#[test]
fn no_loss_is_reported_if_null_is_invalid_or_has_a_place() {
    for schema in [
        "type: [string, 'null'], oneOf: [{ minLength: 3 }, { maxLength: 0 }]",
        "type: [string, 'null'], anyOf: [{ type: string }], not: { const: a }",
        "type: [string, 'null'], anyOf: [{ minLength: 3 }, { type: 'null' }]",
        "type: object, nullable: true, oneOf: [{ properties: { a: {} } }], anyOf: [{ required: [a] }]",
    ] {
        let released = released(&format!("A: {{ properties: {{ b: {{ {schema} }} }} }}"));
        assert!(!released.contains("CP1165"), "{schema}");
    }
}

#[test]
fn limits_next_to_a_union_of_numbers_apply() {
    let lowered = released(
        "A: { type: number, format: float, multipleOf: 2, maximum: 6, anyOf: [{}, { minimum: 3 }] }",
    );
    assert!(lowered.starts_with("A: newtype f64 <= 6 of 2\n"), "{lowered}");
}

#[test]
fn released_enums_keep_their_variants() {
    let schemas = "A: { oneOf: [{ enum: [a, bb, cc], maxLength: 1 }, { enum: [cc, d] }] }";
    let released = released(schemas);
    let v3 = v3(schemas);
    assert!(
        released
            .starts_with("A: enum\n  A = \"a\"\n  Bb = \"bb\"\n  D = \"d\"\n  ! not (in \"bb\")\n"),
        "{released}"
    );
    assert!(released.contains("CP1165 line 1: `\"cc\"` is valid"), "{released}");
    assert!(
        v3.starts_with("A: enum\n  A = \"a\"\n  Cc = \"cc\"\n  D = \"d\"\nwarning CP1132"),
        "{v3}"
    );
}

#[test]
fn an_enum_that_repeats_the_values_of_its_reference_is_that_type() {
    let schemas = "
        State: { type: string, enum: [idle, busy] }
        Maybe: { enum: [idle, null] }
        Task:
          properties:
            same: { enum: [busy, idle], allOf: [{ $ref: '#/components/schemas/State' }] }
            open: { enum: [idle, busy], allOf: [{ $ref: '#/components/schemas/State' }], nullable: true }
            fewer: { enum: [idle], allOf: [{ $ref: '#/components/schemas/State' }] }
            sure: { enum: [idle], $ref: '#/components/schemas/Maybe' }
    ";
    let released = released(schemas);
    let v3 = v3(schemas);
    assert!(released.contains("  same?: TaskSame\n"), "{released}");
    assert!(
        v3.contains(
            "  same?: State\n  open?: State or null\n  fewer?: TaskFewer\n  sure?: TaskSure\n"
        ),
        "{v3}"
    );
}

#[test]
fn the_values_of_items_next_to_an_array_are_ignored() {
    let schemas = "
        Why: { enum: [size, codec] }
        Reasons: { type: array, enum: [size, codec], items: { $ref: '#/components/schemas/Why' } }
        Pairs: { type: array, enum: [[1, 2]] }
    ";
    let released = released(schemas);
    let v3 = v3(schemas);
    assert!(released.contains("Reasons: newtype json\n"), "{released}");
    assert!(v3.contains("Reasons: alias [Why]\nPairs: newtype json\n  ! in [1,2]\n"), "{v3}");
    assert_eq!(v3.matches("CP1132").count(), 1, "{v3}");
}

#[test]
fn only_v3_enforces_many_repetitions_of_a_unicode_class() {
    let schemas = r"A: { type: string, pattern: '^[\p{L}\p{N} _.-]{1,255}$' }";
    let earlier = released(schemas);
    let v3 = v3(schemas);
    let diagnostic =
        earlier.strip_prefix(&released("A: { type: string }")).expect("the type has no pattern");
    assert!(
        diagnostic.contains("CP1112") && diagnostic.contains("too large for this interface"),
        "{earlier}"
    );
    assert!(v3.contains("{1,255}") && !v3.contains("CP1112"), "{v3}");
}
