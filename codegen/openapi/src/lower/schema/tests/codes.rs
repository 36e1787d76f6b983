//! For each diagnostic code about schemas, a document that causes it.

use super::{lower, lower_30, lower_for_progenitor};
use counterpart_diagnostic::codes::lower as codes;

const DOCUMENTS: &[(&str, &str)] = &[
    ("CP1101", "A: { properties: { name: string } }"),
    ("CP1102", "A: { type: string, maxLength: '63' }"),
    ("CP1103", "A: { type: string, maximumLength: 63 }"),
    ("CP1104", "A: { type: date }"),
    ("CP1105", "A: { type: string, format: phone-number }"),
    ("CP1106", "A: { type: string, contentEncoding: base32 }"),
    ("CP1107", "A: { type: object, xml: { name: bundle } }"),
    ("CP1108", "A: { type: integer, maxLength: 5 }"),
    ("CP1109", "A: { type: string, nullable: true }"),
    ("CP1110", "A: { type: string, pattern: '([a-' }"),
    ("CP1111", "A: { type: string, pattern: '^[a-z]+(?<!admin)$' }"),
    ("CP1112", "A: { type: string, pattern: '((a{1000}){1000}){1000}' }"),
    (
        "CP1113",
        "{ A: { properties: { $ref: '#/components/schemas/B' } }, B: { a: { type: string } } }",
    ),
    ("CP1114", "$ref: index.yaml"),
    (
        "CP1115",
        "A: { $ref: '#/components/schemas/B/x-/components/headers/C' }\n\
         B: { x-: { components: { headers: { C: { schema: { type: string } } } } } }",
    ),
    ("CP1120", "A: { type: integer, minimum: 10, maximum: 1 }"),
    ("CP1121", "A: { type: integer, format: int32, maximum: 4294967295 }"),
    ("CP1122", "A: { type: integer, multipleOf: 1e30 }"),
    ("CP1123", "A: { type: number, format: decimal }"),
    ("CP1130", "A: { allOf: [{ type: string }, { type: integer }] }"),
    (
        "CP1131",
        "A: { allOf: [{ properties: { a: {} }, additionalProperties: false }, { properties: { b: {} } }] }",
    ),
    ("CP1132", "A: { type: string, enum: [small, large, 3] }"),
    ("CP1133", "A: { enum: [small, large, small] }"),
    ("CP1134", "A: { enum: [1, 2], x-enum-varnames: [Small] }"),
    ("CP1140", "A: { properties: { a: { type: integer, default: many } } }"),
    ("CP1150", "A: { allOf: [{ $ref: '#/components/schemas/A' }] }"),
    ("CP1151", "A: { required: [next], properties: { next: { $ref: '#/components/schemas/A' } } }"),
    ("CP1160", "A: { oneOf: [] }"),
    ("CP1161", "A: { oneOf: [{ type: array, title: one }, { type: array, title: two }] }"),
    (
        "CP1162",
        "A: { oneOf: [{ title: B, properties: { kind: {} } }, { title: C, properties: { kind: {} } }], discriminator: { propertyName: kind } }",
    ),
    (
        "CP1163",
        "
        A: { oneOf: [{ $ref: '#/components/schemas/B' }, { $ref: '#/components/schemas/C' }], discriminator: { propertyName: kind, mapping: { a: A } } }
        B: { required: [kind], properties: { kind: { const: b } } }
        C: { required: [kind], properties: { kind: { const: c } } }
        ",
    ),
    ("CP1164", "A: { oneOf: [{ type: string }, { enum: [a] }] }"),
    ("CP1165", "A: { type: [string, 'null'], anyOf: [{ minLength: 3 }, { maxLength: 0 }] }"),
    ("CP1167", "A: { items: { required: [b], discriminator: { propertyName: kind, mapping: { a: A } } } }"),
    ("CP1170", "A: { properties: { a: {} }, additionalProperties: false, dependentRequired: { a: [b] } }"),
    ("CP1171", "A: { properties: { a: { anyOf: [{ type: string, writeOnly: true }, { type: integer }] } } }"),
];

#[test]
fn every_code_fires() {
    for (code, schemas) in DOCUMENTS {
        let is_for_progenitor = ["CP1123", "CP1165"].contains(code);
        let lowered =
            if is_for_progenitor { lower_for_progenitor(schemas) } else { lower(schemas) };
        assert!(lowered.contains(&format!(" {code} ")), "{code} does not fire:\n{lowered}");
    }
    let bound = format!("A: {}{}", "{ items: ".repeat(120), "}".repeat(120));
    assert!(lower_30(&bound).contains(" CP1152 "));
    assert!(lower_30("A: { type: number, exclusiveMinimum: true }").contains(" CP1116 "));
}

#[test]
fn every_code_has_a_document() {
    // Two are retired. The last four need several files or an operation, and have their documents in
    // `tests/toolkit/diagnostics`.
    let others = [
        "CP1116", "CP1152", "CP1166", "CP1172", "CP1168", "CP1169", "CP1173", "CP1174", "CP1175",
        "CP1176",
    ];
    let fired: Vec<&str> = DOCUMENTS.iter().map(|(code, _)| *code).chain(others).collect();
    let missing: Vec<&str> =
        codes::ALL.iter().map(|code| code.id).filter(|id| !fired.contains(id)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}
