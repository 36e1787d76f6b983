//! Requests whose filters, `null`s and lists of parts a mock reads as a generated server does.

use counterpart_mock::Mock;

use crate::support::{mock, send};

/// A mock whose operations at `/` have these keys.
fn accepting(keys: &str) -> Mock {
    let operation = format!("{{ {keys}, responses: {{ '204': {{ description: Done. }} }} }}");
    mock(&format!("paths: {{ /: {{ get: {operation}, delete: {operation} }} }}"))
}

fn with_body(media_type: &str, keywords: &str) -> Mock {
    let content = format!("{media_type}: {{ schema: {{ type: object, {keywords} }} }}");
    let body = format!("requestBody: {{ required: true, content: {{ {content} }} }}");
    mock(&format!(
        "paths: {{ /: {{ post: {{ {body}, responses: {{ '204': {{ description: Done. }} }} }} }} }}"
    ))
}

/// Each part is written as the end of its `Content-Disposition`, and has no content.
async fn upload(mock: &Mock, parts: &[&str]) -> u16 {
    let part = |name| format!("--b\r\nContent-Disposition: form-data; name={name}\r\n\r\n\r\n");
    let parts: String = parts.iter().map(part).collect();
    let request = format!("POST /\nContent-Type: multipart/form-data; boundary=b\n\n{parts}--b--");
    send(mock, &request).await.status
}

#[tokio::test]
async fn a_write_refuses_a_deep_object_with_only_undeclared_properties() {
    for required in [true, false] {
        let schema = "{ type: object, properties: { status: { type: string } } }";
        let mock = accepting(&format!(
            "parameters: [{{ name: filter, in: query, required: {required}, style: deepObject, schema: {schema} }}]"
        ));
        for (request, status) in [
            ("DELETE /?filter[stauts]=done", 400),
            ("DELETE /?filter[status]=done&filter[new]=1", 204),
            ("DELETE /?filter=", 204),
            ("GET /?filter[stauts]=done", 204),
        ] {
            assert_eq!(send(&mock, request).await.status, status, "{request}");
        }
    }
}

#[tokio::test]
async fn a_write_refuses_a_typo_at_any_depth_and_in_any_style() {
    let owner = "{ type: object, properties: { name: { type: string } } }";
    let nested = format!(
        "{{ type: object, properties: {{ owner: {owner}, any: {{ type: array, items: {owner} }} }} }}"
    );
    let deep = format!("style: deepObject, schema: {nested}");
    let nullable = "{ type: [object, 'null'], properties: { name: { type: string } } }";
    for (keys, query) in [
        (deep.clone(), "filter[owner][name]=ada"),
        (deep, "filter[any][0][name]=ada"),
        (format!("schema: {owner}"), "filter[name]=ada"),
        (format!("required: true, schema: {nullable}"), "filter[name]=ada"),
        (format!("explode: false, schema: {owner}"), "filter=name,ada"),
        (
            format!("content: {{ application/json: {{ schema: {owner} }} }}"),
            "filter=%7B%22name%22:%22ada%22%7D",
        ),
    ] {
        let mock = accepting(&format!("parameters: [{{ name: filter, in: query, {keys} }}]"));
        let typo = query.replace("name", "nmae");
        for (request, status) in [
            (format!("DELETE /?{query}"), 204),
            (format!("DELETE /?{typo}"), 400),
            (format!("GET /?{typo}"), 204),
        ] {
            assert_eq!(send(&mock, &request).await.status, status, "{request} for {keys}");
        }
    }
}

#[tokio::test]
async fn a_missing_required_value_is_null_if_its_schema_allows_that() {
    for (ty, status) in [("[string, 'null']", 204), ("string", 400)] {
        let schema = format!("{{ type: {ty} }}");
        for place in ["query", "header", "cookie"] {
            let mock = accepting(&format!(
                "parameters: [{{ name: note, in: {place}, required: true, schema: {schema} }}]"
            ));
            assert_eq!(send(&mock, "GET /").await.status, status, "{ty} in {place}");
        }

        let keywords = format!("required: [note], properties: {{ note: {schema} }}");
        let form = with_body("application/x-www-form-urlencoded", &keywords);
        let request = "POST /\nContent-Type: application/x-www-form-urlencoded\n\n";
        assert_eq!(send(&form, request).await.status, status, "{ty}");
        assert_eq!(upload(&with_body("multipart/form-data", &keywords), &[]).await, status, "{ty}");
    }
}

#[tokio::test]
async fn a_list_of_parts_keeps_its_limits() {
    const UNCHOSEN: &str = "a; filename=\"\"";
    for (items, part) in
        [("{ type: string }", "a"), ("{ type: string, format: binary }", "a; filename=a")]
    {
        let list = format!("{{ type: array, minItems: 2, maxItems: 3, items: {items} }}");
        for schema in [format!("{{ anyOf: [{list}, {{ type: 'null' }}] }}"), list] {
            let mock = with_body("multipart/form-data", &format!("properties: {{ a: {schema} }}"));
            for (count, status) in [(0, 204), (1, 400), (2, 204), (3, 204), (4, 400)] {
                let parts = [vec![part; count], vec![UNCHOSEN]].concat();
                assert_eq!(upload(&mock, &parts).await, status, "{count} for {schema}");
            }
        }
    }
}

#[tokio::test]
async fn a_single_file_is_valid_next_to_a_list_with_limits() {
    let file = "{ type: string, format: binary }";
    let schema =
        format!("oneOf: [{file}, {{ type: array, minItems: 2, maxItems: 2, items: {file} }}]");
    let mock = with_body("multipart/form-data", &format!("properties: {{ a: {{ {schema} }} }}"));
    for (count, status) in [(1, 204), (2, 204), (3, 400)] {
        assert_eq!(upload(&mock, &vec!["a; filename=a"; count]).await, status, "{count}");
    }
}

#[tokio::test]
async fn a_closed_body_ignores_a_read_only_part() {
    let ids = "ids: { type: array, minItems: 2, items: { type: string }, readOnly: true }";
    let keywords = format!("additionalProperties: false, properties: {{ name: {{}}, {ids} }}");
    let mock = with_body("multipart/form-data", &keywords);
    for (part, status) in [("ids", 204), ("\"ids[]\"", 204), ("id", 400)] {
        assert_eq!(upload(&mock, &[part]).await, status, "{part}");
    }
}

#[tokio::test]
async fn a_parameter_keeps_its_read_only_properties() {
    let pet = "{ type: object, properties: { id: { type: integer, readOnly: true } } }";
    let nested =
        format!("{{ type: object, properties: {{ any: {{ type: array, items: {pet} }} }} }}");
    for (schema, key) in [(pet, "filter[id]"), (&nested, "filter[any][0][id]")] {
        let mock = accepting(&format!(
            "parameters: [{{ name: filter, in: query, style: deepObject, schema: {schema} }}]"
        ));
        assert_eq!(send(&mock, &format!("DELETE /?{key}=3")).await.status, 204, "{key}");
        assert_eq!(send(&mock, &format!("GET /?{key}=x")).await.status, 400, "{key}");
    }
}

#[tokio::test]
async fn a_scalar_variant_does_not_hide_the_tag_of_the_others() {
    let tagged = |kind: &str, size: &str| {
        format!(
            "{{ type: object, required: [kind, {size}], \
             properties: {{ kind: {{ const: {kind} }}, {size}: {{ type: integer }} }} }}"
        )
    };
    let shapes = [("dot", "x"), ("line", "length"), ("box", "width"), ("ring", "radius")];
    let shapes = shapes.map(|(kind, size)| tagged(kind, size));
    let (all, two) = (shapes.join(", "), shapes[2..].join(", "));
    let colors = "{ type: object, required: [name], properties: { name: { enum: [red, blue] } } }, \
                  { type: object, required: [rgb], properties: { rgb: { type: integer } } }";

    for (objects, value, expected) in [
        (&*all, r#"{"kind":"ring"}"#, "/a/radius is required"),
        (&all, r#"{"kind":"ring","x":1}"#, "/a/radius is required"),
        (&all, r#"{"kind":"ring","radius":"1"}"#, "/a/radius must be a number"),
        (&two, r#"{"kind":"ring"}"#, "/a/radius is required"),
        (&two, r#"{"radius":1}"#, "(2: /kind is required, 3: /kind is required)"),
        (&two, r#"{"kind":"rign"}"#, "(2: /kind must be"),
        (colors, r#"{"name":"pink"}"#, "2: /name must be"),
    ] {
        let union = format!("properties: {{ a: {{ oneOf: [{{ type: string }}, {objects}] }} }}");
        let request = format!("POST /\nContent-Type: application/json\n\n{{\"a\":{value}}}");
        let reply = send(&with_body("application/json", &union), &request).await;
        assert_eq!(reply.status, 400);
        assert!(reply.text().contains(expected), "{value}: {}", reply.text());
    }
}

#[tokio::test]
async fn a_file_must_have_its_declared_length() {
    for (limit, status) in [("minLength: 1", 400), ("maxLength: 1", 204)] {
        let keywords = format!("properties: {{ a: {{ type: string, format: binary, {limit} }} }}");
        assert_eq!(upload(&with_body("multipart/form-data", &keywords), &["a"]).await, status);
    }
}

#[tokio::test]
async fn conditions_only_require_what_their_direction_has() {
    let schema = "{ required: [done], if: { properties: { done: { const: true } } }, \
                  then: { required: [key, at, result] }, properties: { done: { const: true }, \
                  key: { writeOnly: true }, at: { readOnly: true }, result: {} } }";
    let example = "example: { done: true, at: 1, result: 2 }";
    let content = |more| format!("content: {{ application/json: {{ schema: {schema}, {more} }} }}");
    let mock = mock(&format!(
        "paths: {{ /: {{ post: {{ requestBody: {{ {} }}, responses: {{ '200': {{ description: A., {} }} }} }} }} }}",
        content(""),
        content(example)
    ));
    let post = |body: &str| format!("POST /\nContent-Type: application/json\n\n{body}");

    let reply = send(&mock, &post(r#"{"done":true,"key":1,"result":2}"#)).await;
    assert_eq!(reply.json(), serde_json::json!({ "done": true, "at": 1, "result": 2 }));
    for body in [r#"{"done":true,"key":1}"#, r#"{"done":true,"result":2}"#] {
        assert_eq!(send(&mock, &post(body)).await.status, 400, "{body}");
    }
}
