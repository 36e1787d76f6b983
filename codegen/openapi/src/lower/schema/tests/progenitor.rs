//! Schemas whose types differ for a progenitor-style client.

use super::{lower, lower_for_progenitor};

/// The types and diagnostics, without the schemas that are printed before them.
fn result(lowered: &str) -> String {
    lowered.split_once("---\n").unwrap().1.to_owned()
}

fn progenitor(schemas: &str) -> String {
    result(&lower_for_progenitor(schemas))
}

fn native(schemas: &str) -> String {
    result(&lower(schemas))
}

#[test]
fn nonnegative_integers_are_unsigned() {
    let schemas = "
        A: { type: integer, minimum: 0 }
        B: { type: integer, format: int32, minimum: 1 }
    ";
    let (progenitor, native) = (progenitor(schemas), native(schemas));
    assert!(progenitor.contains(" u64") && progenitor.contains(" u32"), "{progenitor}");
    assert!(native.contains(" i64") && native.contains(" i32"), "{native}");
}

#[test]
fn null_passes_a_union_that_only_restricts_strings() {
    let schemas = "A: { properties: { b: { type: [string, 'null'], anyOf: [{ minLength: 3 }, { maxLength: 0 }] } } }";
    let progenitor = progenitor(schemas);
    let native = native(schemas);
    assert!(
        progenitor.contains("  b?: AB\n")
            && progenitor.contains("warning CP1165 line 1: `null` is valid"),
        "{progenitor}"
    );
    assert!(native.contains("  b?: AB or null\n") && !native.contains("CP1165"), "{native}");
}

#[test]
fn no_loss_is_reported_if_null_is_invalid_or_has_a_place() {
    for schema in [
        "type: [string, 'null'], oneOf: [{ minLength: 3 }, { maxLength: 0 }]",
        "type: [string, 'null'], anyOf: [{ type: string }], not: { const: a }",
        "type: [string, 'null'], anyOf: [{ minLength: 3 }, { type: 'null' }]",
        "type: object, nullable: true, oneOf: [{ properties: { a: {} } }], anyOf: [{ required: [a] }]",
    ] {
        let lowered = progenitor(&format!("A: {{ properties: {{ b: {{ {schema} }} }} }}"));
        assert!(!lowered.contains("CP1165"), "{schema}");
    }
}

#[test]
fn limits_next_to_a_union_of_numbers_apply() {
    let schemas = "A: { type: number, format: float, multipleOf: 2, maximum: 6, anyOf: [{}, { minimum: 3 }] }";
    for lowered in [native(schemas), progenitor(schemas)] {
        assert!(lowered.starts_with("A: newtype f64 <= 6 of 2\n"), "{lowered}");
    }
}

#[test]
fn enums_keep_the_variants_that_other_keywords_exclude() {
    let schemas = "A: { oneOf: [{ enum: [a, bb, cc], maxLength: 1 }, { enum: [cc, d] }] }";
    let progenitor = progenitor(schemas);
    let native = native(schemas);
    assert!(
        progenitor
            .starts_with("A: enum\n  A = \"a\"\n  Bb = \"bb\"\n  D = \"d\"\n  ! not (in \"bb\")\n"),
        "{progenitor}"
    );
    assert!(progenitor.contains("CP1165 line 1: `\"cc\"` is valid"), "{progenitor}");
    assert!(
        native.starts_with("A: enum\n  A = \"a\"\n  Cc = \"cc\"\n  D = \"d\"\nwarning CP1132"),
        "{native}"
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
    let progenitor = progenitor(schemas);
    let native = native(schemas);
    assert!(progenitor.contains("  same?: TaskSame\n"), "{progenitor}");
    assert!(
        native.contains(
            "  same?: State\n  open?: State or null\n  fewer?: TaskFewer\n  sure?: TaskSure\n"
        ),
        "{native}"
    );
}

#[test]
fn the_values_of_items_next_to_an_array_are_ignored() {
    let schemas = "
        Why: { enum: [size, codec] }
        Reasons: { type: array, enum: [size, codec], items: { $ref: '#/components/schemas/Why' } }
        Pairs: { type: array, enum: [[1, 2]] }
    ";
    let progenitor = progenitor(schemas);
    let native = native(schemas);
    assert!(progenitor.contains("Reasons: newtype json\n"), "{progenitor}");
    assert!(
        native.contains("Reasons: alias [Why]\nPairs: newtype json\n  ! in [1,2]\n"),
        "{native}"
    );
    assert_eq!(native.matches("CP1132").count(), 1, "{native}");
}

#[test]
fn only_native_code_enforces_many_repetitions_of_a_unicode_class() {
    let schemas = r"A: { type: string, pattern: '^[\p{L}\p{N} _.-]{1,255}$' }";
    let unchecked = progenitor("A: { type: string }");
    let progenitor = progenitor(schemas);
    let native = native(schemas);
    let diagnostic = progenitor.strip_prefix(&unchecked).expect("the type has no pattern");
    assert!(
        diagnostic.contains("CP1112") && diagnostic.contains("too large for progenitor"),
        "{progenitor}"
    );
    assert!(native.contains("{1,255}") && !native.contains("CP1112"), "{native}");
}
