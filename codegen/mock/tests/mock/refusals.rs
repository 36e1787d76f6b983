//! The bodies of refusals, for the shapes in which documents describe errors. A mock sends them with
//! the tables and the runtime of a generated server.

use crate::support::{mock, send};

const SENTENCE: &str = "query parameter `n` must be a number";

/// The status, the media type and the body for an invalid request, with `…` for the sentence.
async fn refusal(extension: &str, responses: &str) -> String {
    let parameter = "{ name: n, in: query, schema: { type: integer } }";
    let operation = format!(
        "parameters: [{parameter}], responses: {{ '204': {{ description: Done. }}, {responses} }}"
    );
    let mock = mock(&format!("{extension}\npaths: {{ /: {{ get: {{ {operation} }} }} }}"));
    let reply = send(&mock, "GET /?n=x\nX-Request-Id: 7").await;
    let body = reply.text().replace(SENTENCE, "…");
    format!("{} {} {body}", reply.status, reply.header("content-type"))
}

fn response(status: &str, media_type: &str, schema: &str) -> String {
    format!(
        "'{status}': {{ description: No., content: {{ '{media_type}': {{ schema: {schema} }} }} }}"
    )
}

/// An object that requires all of its properties.
fn object(properties: &[(&str, &str)]) -> String {
    let names: Vec<&str> = properties.iter().map(|(name, _)| *name).collect();
    let schemas: Vec<String> =
        properties.iter().map(|(name, schema)| format!("{name}: {schema}")).collect();
    format!("{{ type: object, required: {names:?}, properties: {{ {} }} }}", schemas.join(", "))
}

#[tokio::test]
async fn required_properties_get_general_values() {
    let text = "{ type: string }";
    let kinds = "{ enum: [api_error, card_error, invalid_request_error] }";
    let specific = object(&[("kind", "{ const: out_of_stock }"), ("message", text)]);
    let general = object(&[("kind", "{ const: bad_request }"), ("message", text)]);
    let item = object(&[("message", text), ("long_message", text), ("type", kinds)]);
    let rows = [
        (
            object(&[("error", &object(&[("type", kinds), ("message", text)]))]),
            r#"{"error":{"type":"invalid_request_error","message":"…"}}"#,
        ),
        (
            object(&[("status", "{ enum: [ok, error] }"), ("request_id", text)]),
            r#"{"status":"error","request_id":"7"}"#,
        ),
        (
            object(&[
                ("message", "{ type: [string, 'null'] }"),
                ("param", "{ type: [string, 'null'] }"),
            ]),
            r#"{"message":"…","param":null}"#,
        ),
        (
            object(&[
                ("ok", "{ type: boolean }"),
                ("ids", "{ type: array, items: { type: integer } }"),
            ]),
            r#"{"ok":false,"ids":[]}"#,
        ),
        (
            object(&[("ids", "{ type: array, items: { type: string, format: uuid } }")]),
            r#"{"ids":[]}"#,
        ),
        (object(&[("message", "{ type: string, maxLength: 5 }")]), r#"{"message":"query"}"#),
        (
            format!("{{ oneOf: [{specific}, {general}] }}"),
            r#"{"kind":"bad_request","message":"…"}"#,
        ),
        (format!("{{ oneOf: [{}, {text}] }}", object(&[("message", text)])), r#"{"message":"…"}"#),
        (
            format!("{{ type: array, items: {item} }}"),
            r#"[{"message":"must be a number","long_message":"must be a number","type":"invalid_request_error"}]"#,
        ),
        (text.to_owned(), r#""…""#),
    ];
    for (schema, body) in rows {
        let sent = refusal("", &response("default", "application/json", &schema)).await;
        assert_eq!(sent, format!("400 application/json {body}"), "{schema}");
    }
}

#[tokio::test]
async fn the_media_type_is_a_documented_one() {
    let plain = response("400", "text/plain", "{ type: string }");
    assert_eq!(refusal("", &plain).await, "400 text/plain …");
    let any = response("400", "*/*", &object(&[("message", "{ type: string }")]));
    assert_eq!(refusal("", &any).await, r#"400 application/json {"message":"…"}"#);
    let free = refusal("", &response("400", "application/json", "{}")).await;
    assert!(free.starts_with(r#"400 application/json {"type":"about:blank""#), "{free}");
}

#[tokio::test]
async fn nothing_specific_is_claimed_or_made_up() {
    let message = object(&[("message", "{ type: string }")]);
    let flagged = object(&[("status", "{ const: error }"), ("kind", "{ const: out_of_stock }")]);
    for (media_type, schema) in [
        ("application/json", object(&[("code", "{ const: out_of_stock }")])),
        ("application/json", object(&[("type", "{ enum: [api_error, card_error] }")])),
        ("application/json", object(&[("type", "{ enum: [payment/failed, 'coupon:invalid'] }")])),
        ("application/json", format!("{{ oneOf: [{flagged}, {{ type: integer }}] }}")),
        ("application/json", object(&[("documentation_url", "{ type: string }")])),
        ("application/json", format!("{{ oneOf: [{message}, {{ type: object }}] }}")),
        ("text/html", "{ type: string }".to_owned()),
    ] {
        let sent = refusal("", &response("400", media_type, &schema)).await;
        assert!(sent.starts_with("400 application/problem+json "), "{schema}: {sent}");
    }
}

#[tokio::test]
async fn a_problem_lists_violations_only_in_a_list_that_is_meant_for_them() {
    let pointer = ("pointer", "{ type: string, format: json-pointer }");
    let violation = object(&[pointer, ("detail", "{ type: string }")]);
    for (name, items, is_filled) in [
        ("field_errors", "{ type: string }", true),
        ("errors", violation.as_str(), true),
        ("errors", "{ type: string, format: uuid }", false),
        ("invalid_skus", "{ type: string }", false),
    ] {
        let list = format!("{name}: {{ type: array, items: {items} }}");
        let properties = format!("code: {{ const: invalid_request }}, {list}");
        let schema =
            format!("{{ type: object, required: [code], properties: {{ {properties} }} }}");
        let sent = refusal("", &response("400", "application/json", &schema)).await;
        assert!(sent.contains("invalid_request"), "{sent}");
        assert_eq!(sent.contains(name), is_filled, "{sent}");
    }
}

#[tokio::test]
async fn the_last_segment_of_a_uri_is_its_name() {
    let extension = "x-counterpart: { notation: 1, problems: { discriminator: type } }";
    let types = "{ enum: ['https://a.example/out-of-stock', 'https://a.example/invalid-request'] }";
    let problem = response("400", "application/json", &object(&[("type", types)]));
    let expected = r#"400 application/json {"type":"https://a.example/invalid-request"}"#;
    assert_eq!(refusal(extension, &problem).await, expected);
}

#[tokio::test]
async fn general_values_change_no_response_that_fits_without_them() {
    let kind = object(&[
        ("type", "{ enum: [card_error, invalid_request_error] }"),
        ("message", "{ type: string }"),
    ]);
    let both = format!(
        "{}, {}",
        response("400", "application/json", &kind),
        response("422", "application/json", &object(&[("message", "{ type: string }")]))
    );
    assert_eq!(refusal("", &both).await, r#"422 application/json {"message":"…"}"#);

    let optional =
        response("400", "application/json", &format!("{{ properties: {{ error: {kind} }} }}"));
    assert_eq!(refusal("", &optional).await, "400 application/json {}");
}
