//! Examples of requests that were valid and no longer are.

use counterpart_build::Build;
use counterpart_values::witness::Search;
use serde_json::{Value, json};

use super::{folder_with, pets, report};

const SCHEMAS: &str = "
    Cat: { type: object, required: [kind], properties: { kind: { type: string }, lives: { type: integer } } }
    Dog: { type: object, required: [kind, name], properties: { kind: { type: string }, name: { type: string } } }";

/// The examples for an operation whose text has `<OLD|NEW>` where the versions differ.
fn examples(operation: &str, schemas: &str) -> Vec<Value> {
    let document = format!(
        "openapi: 3.1.0
info: {{ title: Pets, version: 1.0.0 }}
paths:
  /pets:
    post: {{ {operation}, responses: {{ '204': {{ description: Done. }} }} }}
components:
  schemas:{SCHEMAS}
    {schemas}
"
    );
    let version = |side: usize| {
        let parts = document.split(['<', '>']).enumerate();
        parts
            .map(|(at, part)| if at % 2 == 0 { part } else { part.split('|').nth(side).unwrap() })
            .collect::<String>()
    };
    let found = report(
        &folder_with(&[("old.yaml", &version(0)), ("new.yaml", &version(1))]),
        &["old.yaml", "new.yaml"],
    );
    let examples =
        found["changes"].as_array().unwrap().iter().map(|change| change["example"].clone());
    examples.filter(|example| !example.is_null()).collect()
}

/// The values of the examples for a body with this schema, as sorted JSON texts.
fn bodies(schema: &str, schemas: &str) -> String {
    let found = examples(
        &format!("requestBody: {{ content: {{ application/json: {{ schema: {schema} }} }} }}"),
        schemas,
    );
    let mut values: Vec<String> =
        found.iter().map(|example| example["value"].to_string()).collect();
    values.sort();
    values.join(" ")
}

#[test]
fn each_keyword_gets_the_smallest_example() {
    let cases = [
        ("{ type: string, minLength: <1|3> }", r#""a""#),
        ("{ type: string, pattern: '^[a-z]+$', maxLength: <9|2> }", r#""aaa""#),
        ("{ type: string<|, pattern: '^[a-z]+$'> }", r#""A""#),
        ("{ type: string<|, format: uuid> }", r#""a""#),
        ("{ type: string, enum: [a, b<, c|>] }", r#""c""#),
        ("{ type: string, format: uri<|, pattern: '^https:'> }", r#""http://example.com""#),
        ("{ type: integer, maximum: <100|50> }", "51"),
        ("{ type: integer, minimum: 5<|, maximum: 4> }", "5"),
        (
            "{ anyOf: [{ $ref: '#/components/schemas/Dog' }, { type: string }<, { $ref: '#/components/schemas/Cat' }|>] }",
            r#"{"kind":"a"}"#,
        ),
        ("{ type: integer, multipleOf: 10, minimum: <0|25> }", "0"),
        ("{ type: integer, format: <int64|int32>, minimum: -5 }", "2147483648"),
        ("{ type: integer, minimum: 1, multipleOf: <2|4> }", "2"),
        ("{ type: number, minimum: 100000000.1, multipleOf: <0.1|0.2> }", "100000000.1"),
        ("{ type: number, minimum: 100000000.1, maximum: 100000000.1<|, multipleOf: 0.1> }", ""),
        ("{ type: number<|, multipleOf: 0.01> }", "0.005"),
        ("{ type: number, <maximum|exclusiveMaximum>: 1.5 }", "1.5"),
        ("{ type: <number|integer>, minimum: 0, maximum: 9 }", "0.5"),
        ("{ type: <[string, 'null']|string> }", "null"),
        (
            "{ type: array, items: { type: integer }, uniqueItems: true, maxItems: <5|2> }",
            "[1,2,3]",
        ),
        ("{ type: array, items: { type: integer }<|, minItems: 1> }", "[]"),
        ("{ type: array, items: { type: integer }<|, uniqueItems: true> }", "[1,1]"),
        ("{ type: object, properties: { a: { type: string } }<|, required: [a]> }", "{}"),
        (
            "{ type: object, properties: { a: { type: string } }<|, additionalProperties: false> }",
            r#"{"other":1}"#,
        ),
        (
            "{ additionalProperties: false, properties: { a: { type: string }<, b: { type: boolean }|> } }",
            r#"{"b":true}"#,
        ),
        (
            "{ type: object, additionalProperties: { type: integer, maximum: <9|5> } }",
            r#"{"other":6}"#,
        ),
        ("{ oneOf: [{ type: string }, { type: integer }<, { type: boolean }|>] }", "true"),
        (
            "{ type: object, properties: { a: { type: integer } }<|, not: { required: [a] }> }",
            r#"{"a":1}"#,
        ),
    ];
    let found = cases.map(|(schema, _)| (schema, bodies(schema, "")));
    let wrong: Vec<_> =
        found.iter().zip(cases).filter(|((_, found), (_, expected))| found != expected).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn an_example_reaches_deep_and_optional_places() {
    let order = "Order: { type: object, required: [id], properties: { id: { type: integer }, note: { type: string }, \
                 parent: { $ref: '#/components/schemas/Order' }, lines: { type: array, items: { $ref: '#/components/schemas/Line' } } } }
    Line: { type: object, properties: { price: { type: [object, 'null'], properties: { cents: { type: integer, maximum: <99|9> } } } } }";
    assert_eq!(
        bodies("{ $ref: '#/components/schemas/Order' }", order),
        r#"{"id":1,"lines":[{"price":{"cents":10}}]}"#
    );

    let union = "{ discriminator: { propertyName: kind }, oneOf: [{ $ref: '#/components/schemas/Cat' }, \
                 { $ref: '#/components/schemas/Fish' }<, { $ref: '#/components/schemas/Dog' }|>] }";
    let fish = "Fish: { type: object, required: [kind], properties: { kind: { type: string }, lives: { type: integer<|, maximum: 1> } } }";
    assert_eq!(bodies(union, fish), r#"{"kind":"Dog","name":"a"} {"kind":"Fish","lives":2}"#);
}

#[test]
fn each_of_several_changes_gets_its_own_reason() {
    let schema = "{ type: object, <|required: [a],> properties: { a: { type: integer }, \
                  b: { type: string, maxLength: <9|2><|, pattern: '^[a-z]*$'> } } }";
    let found = examples(
        &format!("requestBody: {{ content: {{ application/json: {{ schema: {schema} }} }} }}"),
        "",
    );
    let mut reasons: Vec<&str> =
        found.iter().map(|example| example["violation"].as_str().unwrap()).collect();
    reasons.sort_unstable();
    let expected = [
        "is missing required property `a`",
        "must have at most 2 characters, not 3",
        "must match the pattern `^[a-z]*$`",
    ];
    assert_eq!(reasons, expected);
}

/// Each schema has two changes, so a repeated value means that one borrowed the other's example.
#[test]
fn a_change_never_borrows_the_example_of_another_change() {
    let cases = [
        (
            "type: object, properties: { a: {} }<|, additionalProperties: false, required: [a]>",
            r#"{"a":1,"other":1} {}"#,
        ),
        ("type: string, maxLength: <9|1><|, format: phone>", r#""aa""#),
        ("type: integer, maximum: <9|5><|, not: { const: -20 }>", "-20 6"),
        ("type: integer, format: <int64|int32>, minimum: <0|1>", "0 2147483648"),
        (
            "oneOf: [{ type: integer, maximum: <9|5> }, { type: string }<, { type: boolean }|>]",
            "6 true",
        ),
        (
            "type: object, properties: { a: { type: integer, default: <1|2>, maximum: <9|5> } }",
            r#"{"a":6}"#,
        ),
        (
            "anyOf: [{ type: integer }, { type: string }<, { type: boolean }, \
             { $ref: '#/components/schemas/Cat' }|>]",
            r#"true {"kind":"a"}"#,
        ),
    ];
    let found = cases.map(|(schema, _)| (schema, bodies(&format!("{{ {schema} }}"), "")));
    assert_eq!(found, cases.map(|(schema, expected)| (schema, expected.to_owned())));

    let parameter = "parameters: [{ name: a, in: query, required: <false|true>, \
                     explode: <false|true>, schema: { type: array, items: { type: string } } }]";
    assert_eq!(examples(parameter, "").len(), 1);
}

#[test]
fn a_new_variant_can_make_a_value_ambiguous() {
    let schema = "{ oneOf: [{ type: string }, { type: integer }<|, { type: number }>] }";
    let found = examples(
        &format!("requestBody: {{ content: {{ application/json: {{ schema: {schema} }} }} }}"),
        "",
    );
    assert_eq!(found[0]["violation"], "must match exactly one `oneOf` variant, but matches 2");
}

#[test]
fn parameters_and_forms_get_examples_that_are_invalid_as_text() {
    let of_query = |rest: &str| {
        let found = examples(&format!("parameters: [{{ name: limit, in: query, {rest} }}]"), "");
        found
            .iter()
            .map(|example| json!([example["in"], example["name"], example.get("value")]))
            .collect::<Vec<_>>()
    };
    assert_eq!(
        of_query("schema: { type: integer, maximum: <100|50> }"),
        [json!(["query", "limit", 51])]
    );
    assert_eq!(
        of_query("required: <false|true>, schema: { type: integer }"),
        [json!(["query", "limit", null])]
    );
    assert_eq!(of_query("schema: { type: <string|integer> }"), [json!(["query", "limit", "a"])]);
    // `?limit=5` is a valid string too.
    assert!(of_query("schema: { type: <integer|string> }").is_empty());

    for media_type in ["application/x-www-form-urlencoded", "multipart/form-data"] {
        let schema = "{ type: object, properties: { name: { type: string, maxLength: <9|1> } } }";
        let found = examples(
            &format!("requestBody: {{ content: {{ {media_type}: {{ schema: {schema} }} }} }}"),
            "",
        );
        assert!(
            found.len() == 1 && found[0]["value"].to_string().contains(r#""aa""#),
            "{media_type}: {found:?}"
        );
    }
}

#[test]
fn there_is_no_example_if_no_valid_request_is_lost() {
    assert_eq!(bodies("{ type: string, pattern: '^[a-z]{2}$', maxLength: <9|3> }", ""), "");
}

#[test]
fn all_examples_share_one_budget() {
    let folder = folder_with(&[("old.yaml", &pets("1.0.0", 9)), ("new.yaml", &pets("1.0.0", 3))]);
    let diff =
        Build::new(folder.join("new.yaml")).diff(&Build::new(folder.join("old.yaml"))).unwrap();
    let [old, new] = [&diff.old, &diff.new].map(|version| version.contract.as_ref().unwrap());
    let narrowing = diff.verdict.as_ref().unwrap().report.changes[0].narrowing.as_ref().unwrap();
    let count = |steps| {
        let mut search = Search::new(old, new).with_budget(steps);
        let count = (0..100).map_while(|_| search.example(narrowing)).count();
        assert!(search.is_exhausted());
        count
    };

    assert_eq!(count(0), 0);
    assert_eq!(count(5_000), count(5_000));
    assert!((1..count(10_000)).contains(&count(5_000)));
}

#[test]
fn a_change_whose_smallest_example_is_huge_is_reported_without_one() {
    let version = |limit| {
        let mut schemas = json!({ "S40": { "type": "string", "maxLength": limit } });
        for level in 0..40 {
            let next = json!({ "$ref": format!("#/components/schemas/S{}", level + 1) });
            let properties = json!({ "a": next, "b": next });
            schemas[format!("S{level}")] =
                json!({ "type": "object", "required": ["a", "b"], "properties": properties });
        }
        let start = pets("1.0.0", 1)
            .replace("type: string, maxLength: 1", "$ref: '#/components/schemas/S0'");
        format!("{start}components: {{ schemas: {schemas} }}")
    };
    let folder = folder_with(&[("old.yaml", &version(9)), ("new.yaml", &version(3))]);

    let output = super::run(&folder, "diff old.yaml new.yaml", 1);
    assert!(
        output.contains("from 9 to 3") && output.contains("search limit was reached"),
        "{output}"
    );
}
