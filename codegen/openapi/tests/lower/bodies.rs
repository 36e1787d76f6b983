//! Tests for request bodies and their media types.

use super::{check, indented};

/// Checks an operation with this `content`.
fn content(name: &str, content: &str) {
    let lines = indented(content, 10);
    check(
        name,
        &format!(
            "paths:\n  /x:\n    post:\n      operationId: postX\n      requestBody:\n        content:\n{lines}      responses: {{ '204': {{ description: Done. }} }}\n"
        ),
    );
}

#[test]
fn bodies_of_every_kind() {
    content(
        "bodies_of_every_kind",
        "\
application/json: { schema: { type: object, required: [id], properties: { id: { type: string } } } }
application/vnd.acme+json: { schema: { type: array, items: { type: integer } } }
text/plain: { schema: { type: string, maxLength: 10 } }
text/csv: { schema: { type: array, items: { type: string } } }
image/*: { schema: { type: string, format: binary } }
application/x-ndjson: { schema: { type: object, properties: { n: { type: number } } } }
text/event-stream: { schema: { type: string } }
'*/*': {}",
    );
}

#[test]
fn form_fields() {
    content(
        "form_fields",
        "\
application/x-www-form-urlencoded:
  schema:
    type: object
    required: [a]
    properties:
      a: { type: string }
      n: { type: integer }
      tags: { type: array, items: { type: string } }
      commas: { type: array, items: { type: string } }
      deep: { type: object, properties: { k: { type: string } } }
      json: { type: object, properties: { k: { type: string } } }
    additionalProperties: { type: boolean }
  encoding:
    deep: { style: deepObject, explode: true, headers: { X-H: { schema: { type: string } } } }
    commas: { style: form, explode: false }
    nothing: { style: form }",
    );
}

#[test]
fn parts() {
    content(
        "parts",
        "\
multipart/form-data:
  schema:
    type: object
    required: [file, meta]
    minProperties: 2
    properties:
      file: { type: string, format: binary }
      meta: { type: object, properties: { id: { type: string } } }
      tags: { type: array, items: { type: string } }
      files: { type: array, items: { type: string, format: binary } }
      count: { type: integer }
      any: {}
      file_of_any_type: {}
  encoding:
    file_of_any_type: { contentType: '*/*' }
    file: { contentType: 'image/png, image/jpeg', headers: { X-H: { schema: { type: string } } } }
    meta: { contentType: application/json, style: form }",
    );
}

#[test]
fn json_lines_with_strings() {
    content("json_lines_with_strings", "application/jsonl: { schema: { type: string } }");
}

#[test]
fn unsupported_media_types_are_skipped() {
    content(
        "unsupported_media_types_are_skipped",
        "\
application/json: { schema: { type: string }, encoding: { a: {} } }
application/xml: { schema: { type: string } }
nonsense: {}",
    );
}

#[test]
fn operations_without_supported_media_types_are_skipped() {
    content(
        "operations_without_supported_media_types_are_skipped",
        "application/xml: { schema: { type: string } }",
    );
}

#[test]
fn forms_without_fields() {
    content(
        "a_form_with_brackets",
        "\
application/x-www-form-urlencoded:
  schema:
    type: object
    properties:
      metadata: { anyOf: [{ type: object, additionalProperties: { type: string } }, { type: string, enum: [''] }] }
      items: { anyOf: [{ type: array, items: { type: object, properties: { quantity: { type: integer } } } }, { type: string, enum: [''] }] }
      names: { oneOf: [{ type: string }, { type: array, items: { type: string } }] }
  encoding: { metadata: { style: deepObject, explode: true }, items: { style: deepObject, explode: true } }",
    );
    content(
        "multipart_as_bytes",
        "multipart/form-data: { schema: { type: string, format: binary } }",
    );
    content(
        "forms_without_fields",
        "application/x-www-form-urlencoded: { schema: { type: string } }",
    );
    content(
        "parts_without_names",
        "multipart/form-data: { schema: { type: array, items: { type: string } } }",
    );
    content(
        "form_field_without_serialization",
        "\
application/x-www-form-urlencoded:
  schema: { type: object, properties: { a: { type: array, items: { type: array, items: { type: string } } } } }
  encoding: { a: { style: form } }",
    );
    content(
        "part_without_serialization",
        "\
multipart/form-data:
  schema: { type: object, properties: { a: { type: string } } }
  encoding: { a: { contentType: application/xml } }",
    );
}

#[test]
fn bodies_of_get_and_delete() {
    check(
        "bodies_of_get_and_delete",
        "\
paths:
  /x:
    get:
      operationId: getX
      requestBody: { required: true, content: { application/json: { schema: { type: boolean } } } }
      responses: { '204': { description: Done. } }
    delete:
      operationId: deleteX
      requestBody: { $ref: '#/components/requestBodies/Reason' }
      responses: { '204': { description: Done. } }
components:
  requestBodies:
    Reason: { description: Why., content: { text/plain: {} } }
",
    );
}

#[test]
fn bodies_that_openapi_3_0_ignores() {
    let operation = |method: &str| {
        let body = "requestBody: { content: { text/plain: {} } }";
        format!(
            "    {method}: {{ operationId: {method}X, {body}, responses: {{ '204': {{ description: Done. }} }} }}\n"
        )
    };
    let operations = ["get", "head", "delete"].map(operation).concat();
    let head = "openapi: 3.0.3\ninfo: { title: Test, version: 1.2.0 }";
    check("bodies_that_openapi_3_0_ignores", &format!("{head}\npaths:\n  /x:\n{operations}"));
}

#[test]
fn objects_with_a_binary_format() {
    content(
        "objects_with_a_binary_format",
        "application/json: { schema: { type: object, format: binary, required: [id], properties: { id: { type: string } } } }",
    );
}

#[test]
fn parts_that_may_be_null() {
    check(
        "parts_that_may_be_null",
        "\
paths:
  /files:
    post:
      operationId: addFiles
      responses: { '204': { description: Done. } }
      requestBody:
        content:
          multipart/form-data:
            schema:
              required: [cover]
              properties:
                file: { anyOf: [{ type: string, contentMediaType: application/octet-stream }, { type: 'null' }] }
                cover: { oneOf: [{ type: 'null' }, { $ref: '#/components/schemas/File' }] }
                pages: { anyOf: [{ type: array, items: { $ref: '#/components/schemas/File' } }, { type: 'null' }], default: null }
                scans: { type: [array, 'null'], items: { $ref: '#/components/schemas/File' } }
                images: { anyOf: [{ $ref: '#/components/schemas/File' }, { type: array, items: { $ref: '#/components/schemas/File' } }] }
                tags: { anyOf: [{ type: array, items: { type: string } }, { type: 'null' }] }
components:
  schemas:
    File: { type: string, format: binary }
",
    );
}

#[test]
fn item_schemas() {
    let event = |data: &str| {
        format!("{{ type: object, properties: {{ id: {{ type: string }}, data: {data} }} }}")
    };
    let json = |schema: &str| {
        event(&format!(
            "{{ type: string, contentMediaType: application/json, contentSchema: {schema} }}"
        ))
    };
    let streams = [
        ("lines", "application/jsonl", "{ $ref: '#/components/schemas/Tick' }".to_owned()),
        ("events", "text/event-stream", json("{ $ref: '#/components/schemas/Tick' }")),
        ("texts", "text/event-stream", event("{ type: string }")),
        (
            "mixed",
            "text/event-stream",
            format!("{{ oneOf: [{}, {}] }}", json("{ type: integer }"), json("{ type: boolean }")),
        ),
    ];
    let paths = streams.map(|(name, media_type, items)| {
        format!(
            "  /{name}: {{ get: {{ responses: {{ '200': {{ content: {{ {media_type}: {{ itemSchema: {items} }} }} }} }} }} }}\n"
        )
    });
    let head = "openapi: 3.2.0\ninfo: { title: Test, version: 1.0.0 }";
    let components = "components: { schemas: { Tick: { properties: { at: { type: integer } } } } }";
    check("item_schemas", &format!("{head}\n{components}\npaths:\n{}", paths.concat()));
}

#[test]
fn rules_for_undeclared_parts_are_enforced_or_reported() {
    for (rule, is_reported) in
        [("false", false), ("{ type: string }", true), ("true", false), ("{}", false)]
    {
        let text = multipart(&format!(
            "properties: {{ a: {{ type: string }} }}, additionalProperties: {rule}"
        ));
        assert_eq!(text.contains("`additionalProperties` is not enforced"), is_reported, "{text}");
        assert_eq!(text.contains("closed parts"), rule == "false", "{text}");
    }
}

#[test]
fn rules_for_lists_of_parts_are_reported() {
    for (rule, count) in [
        ("minItems: 2, maxItems: 4", 0),
        ("contains: { const: a }", 1),
        ("uniqueItems: true", 1),
        ("uniqueItems: false", 0),
    ] {
        let list = format!("{{ type: array, items: {{ type: string }}, {rule} }}");
        for schema in [format!("{{ anyOf: [{list}, {{ type: 'null' }}] }}"), list] {
            let text = multipart(&format!("properties: {{ a: {schema} }}"));
            assert_eq!(
                text.matches("is not enforced for multipart bodies").count(),
                count,
                "{schema}: {text}"
            );
        }
    }
}

/// Lowers a multipart body whose object has these keywords.
fn multipart(keywords: &str) -> String {
    let body = format!(
        "{{ content: {{ multipart/form-data: {{ schema: {{ type: object, {keywords} }} }} }} }}"
    );
    let operation =
        format!("{{ requestBody: {body}, responses: {{ '204': {{ description: Done. }} }} }}");
    super::lowered(&super::document(&format!("paths: {{ /x: {{ post: {operation} }} }}"))).text()
}

#[test]
fn event_data_that_is_not_text() {
    content(
        "event_data_as_json",
        "text/event-stream:\n  itemSchema: { properties: { data: { type: integer } } }",
    );
}
