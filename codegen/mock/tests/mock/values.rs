//! Examples and generated values.

use serde_json::{Value, json};

use crate::support::{Reply, mock, responding, send};

async fn of_media(media: &str) -> Reply {
    send(
        &responding(&format!(
            "200: {{ description: '', content: {{ application/json: {media} }} }}"
        )),
        "GET /",
    )
    .await
}

async fn of_schema(schema: &str) -> Reply {
    of_media(&format!("{{ schema: {schema} }}")).await
}

#[tokio::test]
async fn the_nearest_example_is_sent_as_it_is_written() {
    let schema = "{ properties: { z: { type: number, example: 3 }, a: { type: array, items: { type: string, examples: [x] } } }";
    for (media, expected) in [
        (
            format!(
                "{{ schema: {schema}, example: {{ z: 2 }} }}, example: {{ z: 1.50, a: [] }} }}"
            ),
            r#"{"z":1.50,"a":[]}"#,
        ),
        (
            format!(
                "{{ schema: {schema} }}, examples: {{ b: {{ value: {{ z: 1 }} }}, a: {{ value: \
                 {{}} }} }} }}"
            ),
            r#"{"z":1}"#,
        ),
        (format!("{{ schema: {schema}, examples: [{{ z: 2 }}] }} }}"), r#"{"z":2}"#),
        (format!("{{ schema: {schema} }} }}"), r#"{"z":3,"a":["x"]}"#),
        (format!(r#"{{ schema: {schema}, type: object }}, example: '{{"z":4}}' }}"#), r#"{"z":4}"#),
        ("{ schema: { type: integer, default: 50 } }".to_owned(), "50"),
        ("{ example: [1] }".to_owned(), "[1]"),
        (
            format!(
                "{{ schema: {schema}, example: {{ $ref: a.json }} }}, example: {{ $ref: b.json }} }}"
            ),
            r#"{"z":3,"a":["x"]}"#,
        ),
    ] {
        let reply = of_media(&media).await;
        assert_eq!((reply.text(), reply.header("mock-note")), (expected, ""), "{media}");
    }
}

#[tokio::test]
async fn an_invalid_example_keeps_its_valid_parts_and_has_a_note() {
    let schema = "{ type: object, required: [age], properties: { name: { type: string }, age: { type: integer, minimum: 90, maximum: 90 },
        key: { type: string, writeOnly: true }, size: { type: integer }, other: { type: string } } }";
    let reply = of_media(&format!(
        "{{ schema: {schema}, example: {{ name: Rex, age: -1, key: k, size: '4' }} }}"
    ))
    .await;
    assert_eq!(reply.json(), json!({ "name": "Rex", "age": 90, "size": 4 }));
    let place = "#/paths/~1/get/responses/200/content/application~1json/example";
    assert_eq!(
        reply.header("mock-note"),
        format!("replaced the example at `{place}` because `/age` must be at least 90, not -1")
    );
}

#[tokio::test]
async fn read_only_properties_are_present_and_write_only_ones_absent() {
    let properties = "{ a: { type: string, readOnly: true }, b: { type: string, readOnly: true }, c: { type: string, writeOnly: true } }";
    let body =
        of_schema(&format!("{{ type: object, required: [a, c], properties: {properties} }}"))
            .await
            .json();
    assert_eq!(body.as_object().unwrap().keys().collect::<Vec<_>>(), ["a", "b"]);
}

#[tokio::test]
async fn generated_values_satisfy_their_schemas() {
    for schema in [
        json!({ "type": "string", "pattern": "^[A-Z]{3}-\\d{4}$" }),
        json!({ "type": "string", "minLength": 70, "maxLength": 70 }),
        json!({ "type": "number", "exclusiveMinimum": 0, "exclusiveMaximum": 1 }),
        json!({ "type": "integer", "minimum": 1000, "multipleOf": 7 }),
        json!({ "type": "array", "minItems": 3, "uniqueItems": true, "items": { "enum": ["a", "b", "c", "d"] } }),
        json!({ "type": "array", "prefixItems": [{ "type": "string", "format": "uuid" }, { "type": "boolean" }], "minItems": 2 }),
        json!({ "type": "object", "minProperties": 2, "propertyNames": { "pattern": "^[a-z]{5}$" } }),
        json!({ "type": "object", "properties": { "a": { "type": "string" }, "b": { "type": "string" } }, "maxProperties": 1 }),
        json!({ "type": "object", "properties": { "a": { "type": "string" }, "b": { "type": "string" } }, "not": { "required": ["a", "b"] } }),
        json!({ "type": "string", "format": "time", "enum": ["15:04:05", "15:04:05Z"] }),
        json!({ "oneOf": [{ "type": "integer" }, { "type": "number" }] }),
    ] {
        let validator = jsonschema::draft202012::options()
            .should_validate_formats(true)
            .build(&schema)
            .unwrap();
        let reply = of_schema(&schema.to_string()).await;
        assert!(
            reply.status == 200 && validator.is_valid(&reply.json()),
            "{schema}: {}",
            reply.text()
        );
    }
}

const PETS: &str = "
paths:
  /pets/{petId}:
    get:
      parameters: [{ name: petId, in: path, required: true, schema: { type: integer } }]
      responses: { 200: { description: '', content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } } }
components:
  schemas:
    Pet:
      type: object
      properties:
        id: { type: integer }
        tag: { type: string, format: uuid }
        kind: { type: string, example: dog }
        ownerEmail: { type: string }
        parent: { $ref: '#/components/schemas/Pet' }
        has_more: { type: boolean }
        next_cursor: { type: string }
";

#[tokio::test]
async fn values_are_plausible_and_the_same_for_the_same_request() {
    let pet = send(&mock(PETS), "GET /pets/7").await.json();
    assert_eq!(pet, send(&mock(PETS), "GET /pets/7").await.json());
    assert_ne!(pet["tag"], send(&mock(PETS), "GET /pets/8").await.json()["tag"]);
    assert!(pet["ownerEmail"].as_str().unwrap().ends_with("@example.com"));
    let others = ["id", "has_more", "next_cursor", "parent"].map(|name| pet[name].clone());
    assert_eq!(others, [json!(7), json!(false), Value::Null, Value::Null]);
}

#[tokio::test]
async fn dynamic_values_ignore_examples_and_only_repeat_with_a_seed() {
    let mock = mock(PETS);
    let get = async |preference: &str| {
        send(&mock, &format!("GET /pets/7\nPrefer: {preference}")).await.json()
    };
    assert_eq!(get("dynamic=false").await["kind"], "dog");
    assert_ne!(get("dynamic=true").await["kind"], "dog");
    assert_ne!(get("dynamic=true").await, get("dynamic=true").await);
    assert_eq!(get("dynamic=true, seed=a").await, get("dynamic=true, seed=a").await);
}

#[tokio::test]
async fn schemas_without_a_valid_value_are_reported() {
    let twin =
        |name: &str| format!("{{ type: object, title: {name}, properties: {{ {name}: {{}} }} }}");
    let overlapping = of_schema(&format!("{{ oneOf: [{}, {}] }}", twin("a"), twin("b"))).await;
    assert_eq!(overlapping.status, 200);
    assert!(
        overlapping.header("mock-note").contains("must match exactly one `oneOf` variant"),
        "{overlapping:?}"
    );
    let impossible = of_schema("{ type: string, pattern: '^a$', minLength: 2 }").await;
    assert_eq!(impossible.status, 501);
    assert!(impossible.json()["detail"].as_str().unwrap().contains("failed to generate a value"));
}

#[tokio::test]
async fn lists_have_distinct_ids_and_references_are_not_expanded() {
    let item = |id: &str| {
        format!(
            "{{ type: array, items: {{ type: object, properties: {{ id: {id}, name: {{ type: \
             string }} }} }} }}"
        )
    };
    assert_eq!(of_schema(&item("{ type: integer }")).await.json().as_array().unwrap().len(), 2);
    assert_eq!(
        of_schema(&item("{ type: integer, example: 1 }")).await.json().as_array().unwrap().len(),
        1
    );
    let owner =
        "{ anyOf: [{ type: object, properties: { name: { type: string } } }, { type: string }] }";
    assert!(
        of_schema(&format!("{{ type: object, properties: {{ owner: {owner} }} }}")).await.json()
            ["owner"]
            .is_string()
    );
}

#[tokio::test]
async fn a_property_without_a_valid_value_is_named() {
    let reply = of_schema(
        "{ type: object, required: [pin], properties: { pin: { type: string, pattern: '^a$', minLength: 2 } } }",
    )
    .await;
    assert!(reply.status == 501 && reply.text().contains("for property `pin`"), "{}", reply.text());
}

#[tokio::test]
async fn strings_satisfy_a_format_and_several_patterns_together() {
    for (limits, is_expected) in [
        ("format: uuid, pattern: '^[0-9a-f-]+$'", (|text| text.len() == 36) as fn(&str) -> bool),
        ("format: date-time, pattern: 'Z$'", |text| text == "2026-01-31T12:30:00Z"),
        ("format: uri, pattern: '^https://'", |text| text.starts_with("https://example.com")),
        (r"pattern: '^(?=.*[A-Z])(?=.*\d).{8,}$'", |text| {
            text.contains(char::is_uppercase) && text.contains(char::is_numeric)
        }),
        (r"pattern: '^[+-]?0*\d*\.?\d*$'", |text| text.parse::<u8>().is_ok()),
    ] {
        let reply = of_schema(&format!("{{ type: string, {limits} }}")).await;
        assert!(
            reply.json().as_str().is_some_and(is_expected) && reply.notes().is_empty(),
            "{limits}: {}",
            reply.text()
        );
    }
}

#[tokio::test]
async fn only_errors_look_like_failures() {
    let mock = responding(
        "default: { description: '', content: { application/json: { schema: { type: object, required: [errors, deletedAt], properties: {
            success: { type: boolean }, error: { type: object, properties: { code: { type: integer } } },
            errors: { type: array, items: { type: string } }, deletedAt: { type: [string, 'null'] } } } } } }",
    );
    assert_eq!(
        send(&mock, "GET /").await.json(),
        json!({ "success": true, "errors": [], "deletedAt": null })
    );
    let failure = send(&mock, "GET /?__code=503").await.json();
    assert_eq!((&failure["success"], &failure["error"]), (&json!(false), &json!({ "code": 503 })));
}

#[tokio::test]
async fn a_page_agrees_with_its_limit_and_its_total() {
    let mock = mock(
        "paths: { /: { get: { parameters: [{ name: per_page, in: query, schema: { type: integer } }], responses: { 200: {
            description: '', headers: { X-Total-Count: { schema: { type: integer } } }, content: { application/json: { schema: {
                type: object, properties: { total: { type: integer }, items: { type: array, items: { type: string, format: uuid } } } } } } } } } } }",
    );
    for (query, length) in [("", 2), ("per_page=1", 1), ("per_page=50", 2), ("per_page=0", 2)] {
        let reply = send(&mock, &format!("GET /?{query}")).await;
        assert_eq!(reply.json()["items"].as_array().unwrap().len(), length, "{query}");
        assert_eq!(
            (&reply.json()["total"], reply.header("x-total-count")),
            (&json!(length), &*length.to_string())
        );
    }
}

#[tokio::test]
async fn the_items_of_a_unique_array_differ_in_each_format() {
    for format in
        ["date", "date-time", "time", "duration", "uri", "ipv4", "ipv6", "hostname", "json-pointer"]
    {
        let items = json!({ "type": "string", "format": format });
        let schema =
            json!({ "type": "array", "minItems": 40, "uniqueItems": true, "items": items });
        let validator = jsonschema::draft202012::options()
            .should_validate_formats(true)
            .build(&schema)
            .unwrap();
        let reply = of_schema(&schema.to_string()).await;
        assert!(validator.is_valid(&reply.json()), "{format}: {}", reply.text());
    }
}

#[tokio::test]
async fn strings_for_patterns_are_printable() {
    let schema = r"{ type: string, pattern: '^(?=.*[A-Z])(?=.*[^A-Za-z0-9]).{40,}$' }";
    let mock = responding(&format!(
        "200: {{ description: '', content: {{ application/json: {{ schema: {schema} }} }} }}"
    ));
    for seed in 0..5 {
        let value = send(&mock, &format!("GET /\nPrefer: seed={seed}")).await.json();
        assert!(value.as_str().unwrap().chars().all(|c| c.is_ascii_graphic()), "{value}");
    }
}

#[tokio::test]
async fn the_index_of_an_item_is_its_position_in_the_nearest_list() {
    let list = |more: &str| {
        format!(
            "{{ type: array, minItems: 2, items: {{ type: object, properties: {{ index: {{ type: \
             integer }}, {more} }} }} }}"
        )
    };
    let calls = json!([{ "index": 0 }, { "index": 1 }]);
    let reply = of_schema(&list(&format!("calls: {}", list("")))).await;
    assert_eq!(
        reply.json(),
        json!([{ "index": 0, "calls": calls }, { "index": 1, "calls": calls }])
    );
}

#[tokio::test]
async fn a_default_of_null_is_used_where_it_is_valid() {
    let schema = "{ type: object, properties: { due: { type: [string, 'null'], default: null },
        tag: { anyOf: [{ type: string }, { type: 'null' }], default: null },
        note: { type: [string, 'null'], default: null, example: a },
        size: { type: integer, default: null } } }";
    let body = of_schema(schema).await.json();
    let values = ["due", "tag", "note"].map(|name| body.get(name).cloned());
    assert_eq!(values, [Some(Value::Null), Some(Value::Null), Some(json!("a"))]);
    assert!(body["size"].is_number());
}

#[tokio::test]
async fn a_shared_example_is_checked_for_each_schema() {
    let media = |schema: &str| {
        format!(
            "{{ description: '', content: {{ application/json: {{ schema: {schema}, examples: \
             {{ a: {{ $ref: '#/paths/~1/get/responses/x-example' }} }} }} }} }}"
        )
    };
    let mock = responding(&format!(
        "200: {}, 201: {}, x-example: {{ value: 7 }}",
        media("{ type: integer }"),
        media("{ type: integer, minimum: 9, maximum: 9 }")
    ));
    for (status, expected) in [(200, "7"), (201, "9"), (200, "7"), (201, "9")] {
        let reply = send(&mock, &format!("GET /\nPrefer: code={status}")).await;
        assert_eq!(reply.text(), expected);
    }
}
