//! Schemas with valid and invalid values: our own, and the required cases of the JSON Schema Test
//! Suite for 2020-12.

use counterpart_test_support::components::component;
use serde_json::{Value, json};

pub(super) struct Row {
    /// The file and the description in the suite. `None` for our own rows.
    pub(super) title: Option<String>,
    pub(super) schema: Value,
    pub(super) cases: Vec<Case>,
}

pub(super) struct Case {
    pub(super) value: Value,
    pub(super) is_valid: bool,
}

pub(super) fn own_rows() -> Vec<Row> {
    let row = |(schema, valid, invalid): OwnRow| {
        let cases = [(valid, true), (invalid, false)].into_iter().flat_map(|(values, is_valid)| {
            items(&values)
                .iter()
                .map(|value| Case { value: value.clone(), is_valid })
                .collect::<Vec<_>>()
        });
        Row { title: None, schema, cases: cases.collect() }
    };
    [single_schemas(), combined_schemas(), keywords_next_to_unions(), scalars()]
        .into_iter()
        .flatten()
        .map(row)
        .collect()
}

/// Empty without `COUNTERPART_JSON_SCHEMA_SUITE`.
pub(super) fn suite_rows() -> Vec<Row> {
    let Some(folder) = component("COUNTERPART_JSON_SCHEMA_SUITE") else { return Vec::new() };
    let entries = std::fs::read_dir(folder.join("tests/draft2020-12")).unwrap();
    let mut files: Vec<_> =
        entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_file()).collect();
    files.sort();
    let case = |test: &Value| Case { value: test["data"].clone(), is_valid: test["valid"] == true };
    let mut rows = Vec::new();
    for file in files {
        let groups: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
        rows.extend(items(&groups).iter().map(|group| Row {
            title: Some(format!(
                "{}: {}",
                file.file_stem().unwrap().display(),
                group["description"].as_str().unwrap()
            )),
            schema: group["schema"].clone(),
            cases: items(&group["tests"]).iter().map(case).collect(),
        }));
    }
    rows
}

fn items(array: &Value) -> &[Value] {
    array.as_array().unwrap()
}

/// A schema, valid values and invalid values.
type OwnRow = (Value, Value, Value);

fn single_schemas() -> Vec<OwnRow> {
    vec![
        (
            json!({ "type": "integer", "minimum": 1, "multipleOf": 2.5 }),
            json!([5, 10.0]),
            json!([0, 1, 5.5, "5", null]),
        ),
        (
            json!({ "type": "number", "multipleOf": 0.01 }),
            json!([1_234_567.89]),
            json!([0.010_000_000_000_1]),
        ),
        (
            json!({ "type": "number", "multipleOf": 0.1 }),
            json!([100_000_000.1]),
            json!([100_000_000.15]),
        ),
        (
            json!({ "type": ["string", "null"], "maxLength": 2 }),
            json!(["äö", null]),
            json!(["abc", 1]),
        ),
        (
            json!({ "type": "string", "pattern": "^(?!no)[a-z]+$" }),
            json!(["yes"]),
            json!(["nope", "A"]),
        ),
        (
            json!({ "properties": { "a": { "type": "string" } }, "required": ["a", "b"], "additionalProperties": false }),
            json!([]),
            json!([{ "a": "x" }, { "a": "x", "b": 1, "c": 2 }]),
        ),
        (
            json!({ "type": "object", "patternProperties": { "^x-": { "type": "integer" } }, "properties": { "a": true },
                "additionalProperties": { "type": "boolean" } }),
            json!([{ "a": "any", "x-1": 1, "other": true }]),
            json!([{ "x-1": "1" }, { "other": 1 }]),
        ),
        (
            json!({ "allOf": [{ "properties": { "a": { "type": "number" } }, "additionalProperties": { "type": "integer" } },
                { "properties": { "b": { "maximum": 5 } } }] }),
            json!([{ "a": 1.5, "b": 5, "c": 1 }]),
            json!([{ "b": 5.5 }, { "b": 6 }, { "c": "x" }]),
        ),
    ]
}

fn combined_schemas() -> Vec<OwnRow> {
    vec![
        (
            json!({ "type": "object", "properties": { "id": { "type": "string" } },
                "oneOf": [{ "required": ["a"], "properties": { "a": { "type": "string" } } },
                    { "required": ["b"], "properties": { "b": { "type": "string" } } }],
                "unevaluatedProperties": false }),
            json!([{ "id": "x", "a": "y" }, { "b": "y" }]),
            json!([{ "id": "x" }, { "a": "y", "b": "y" }, { "a": "y", "c": 1 }]),
        ),
        (
            json!({ "anyOf": [{ "type": "object", "required": ["k"], "properties": { "k": { "const": "a" } } },
                { "type": "object", "required": ["k"], "properties": { "k": { "enum": ["b", "c"] }, "n": { "type": "integer" } } }] }),
            json!([{ "k": "a", "n": "x" }, { "k": "c", "n": 1 }]),
            json!([{ "k": "b", "n": "x" }, { "k": "d" }, {}]),
        ),
        (
            json!({ "oneOf": [{ "type": "number" }, { "type": "integer" }] }),
            json!([1.5]),
            json!([1, "x"]),
        ),
        (json!({ "not": { "type": "integer" } }), json!([1.5, "x"]), json!([1, 1.0, 1e20])),
        (
            json!({ "enum": ["a", 1, null, [1]] }),
            json!(["a", 1.0, null, [1]]),
            json!([true, "b", [2]]),
        ),
        (
            json!({ "type": "array", "prefixItems": [{ "type": "string" }], "items": { "type": "integer" }, "minItems": 2 }),
            json!([["a", 1], ["a", 1, 2]]),
            json!([["a"], [1, 1], ["a", "b"]]),
        ),
        (
            json!({ "type": "array", "contains": { "const": 1 }, "maxContains": 1 }),
            json!([[1], [0, 1]]),
            json!([[0], [1, 1]]),
        ),
        (
            json!({ "if": { "required": ["a"] }, "then": { "required": ["b"] }, "dependentRequired": { "c": ["d"] } }),
            json!([{ "a": 1, "b": 1 }, {}, "text"]),
            json!([{ "a": 1 }, { "c": 1 }]),
        ),
        (
            json!({ "type": "object", "propertyNames": { "enum": ["a", "b"] }, "additionalProperties": { "not": { "type": "null" } } }),
            json!([{ "a": 1 }]),
            json!([{ "c": 1 }, { "a": null }]),
        ),
        (
            json!({ "$defs": { "node": { "type": "object", "properties": { "next": { "$ref": "#/$defs/node" } },
                "additionalProperties": false } }, "$ref": "#/$defs/node" }),
            json!([{ "next": { "next": {} } }]),
            json!([{ "next": { "other": 1 } }]),
        ),
    ]
}

/// Such a schema becomes one string, number or enum, which still has to obey all keywords.
fn keywords_next_to_unions() -> Vec<OwnRow> {
    vec![
        (
            json!({ "type": ["string", "null"], "anyOf": [{ "minLength": 2 }, { "pattern": "^a" }] }),
            json!([null, "a", "bb"]),
            json!(["b", 1]),
        ),
        (
            json!({ "type": ["object", "null"], "properties": { "a": true }, "anyOf": [{ "required": ["a"] }, { "required": ["b"] }] }),
            json!([null, { "a": 1 }]),
            json!([{}]),
        ),
        (
            json!({ "enum": ["a", "bb", null], "anyOf": [{ "minLength": 2 }] }),
            json!([null, "bb"]),
            json!(["a"]),
        ),
        (
            json!({ "type": ["string", "null"], "oneOf": [{ "minLength": 2 }, { "pattern": "^a" }] }),
            json!(["a", "bb"]),
            json!([null, "aa"]),
        ),
        (
            json!({ "type": "number", "multipleOf": 2, "maximum": 6, "anyOf": [{}, { "minimum": 3 }] }),
            json!([2, 6]),
            json!([3, 8]),
        ),
        (
            json!({ "maxLength": 1, "oneOf": [{ "enum": ["a", "bb"] }, { "enum": ["c", "dd"] }] }),
            json!(["a", "c"]),
            json!(["bb", "dd"]),
        ),
        (
            json!({ "anyOf": [{ "enum": [1, 5], "maximum": 3 }, { "const": 7 }] }),
            json!([1, 7]),
            json!([5]),
        ),
        (
            json!({ "oneOf": [{ "enum": ["a", "bb"], "maxLength": 1 }, { "enum": ["a", "bb", "c"] }] }),
            json!(["bb", "c"]),
            json!(["a"]),
        ),
        (
            json!({ "anyOf": [{ "const": "a" }, { "const": 2 }], "oneOf": [{ "type": "number" }, { "type": "boolean" }] }),
            json!([2]),
            json!(["a", true]),
        ),
        (json!({ "enum": ["a", "b"], "not": { "const": "a" } }), json!(["b"]), json!(["a"])),
    ]
}

/// The suite has no required cases for formats, and none at the limits of Rust's types.
fn scalars() -> Vec<OwnRow> {
    let text = |format: &str| json!({ "type": "string", "format": format });
    vec![
        (
            json!({ "type": "integer", "format": "int32" }),
            json!([i32::MIN, 1e9]),
            json!([2_147_483_648_u32, 1e10]),
        ),
        (json!({ "type": "integer" }), json!([i64::MIN, i64::MAX, 1e18]), json!([0.5])),
        (
            json!({ "type": "integer", "exclusiveMaximum": 9_007_199_254_740_993_i64 }),
            json!([9_007_199_254_740_992_i64]),
            json!([9_007_199_254_740_993_i64]),
        ),
        (json!({ "type": "integer", "multipleOf": 3 }), json!([i64::MAX - 1]), json!([i64::MAX])),
        (
            json!({ "type": "array", "items": { "type": "number", "format": "float" } }),
            json!([[3e38, 0.1]]),
            json!([[4e38]]),
        ),
        (
            json!({ "type": "number", "format": "float", "maximum": 0.1 }),
            json!([0.1]),
            json!([0.11]),
        ),
        (json!({ "type": "number", "exclusiveMinimum": 0 }), json!([5e-324]), json!([0, -0.0])),
        (
            json!({ "type": "number", "multipleOf": 1e-8 }),
            json!([12_391_239_123_i64, 3e-8]),
            json!([1.5e-8]),
        ),
        (text("date"), json!(["2024-02-29"]), json!(["2023-02-29", "2024-2-9"])),
        (
            text("date-time"),
            json!(["2024-02-29t12:00:00.5+01:00"]),
            json!(["2024-02-29T12:00:00", "2024-02-29"]),
        ),
        (text("duration"), json!(["PT1H30M"]), json!(["1h30m"])),
        (
            text("uuid"),
            json!(["123E4567-e89b-42d3-a456-426614174000"]),
            json!(["123e4567e89b42d3a456426614174000"]),
        ),
        (text("ipv4"), json!(["192.0.2.1"]), json!(["192.0.2.01"])),
        (text("byte"), json!(["YQ==", ""]), json!(["a b"])),
        (
            json!({ "type": "string", "pattern": r"^\d\w$" }),
            json!(["1_"]),
            json!(["١a", "1ä", "1a\n"]),
        ),
    ]
}
