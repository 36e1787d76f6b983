//! A body that isn't the declared object gets a warning, even if it's valid.

use counterpart_conform::http::{Options, Outcome, Plan};
use serde_json::{Map, Value, json};

use crate::support::{Reply, complaints, document, listen, object, run};

/// Returns the checks about a response that haven't passed.
fn check(schema: &Value, body: Value) -> String {
    let response =
        json!({ "description": "A.", "content": { "application/json": { "schema": schema } } });
    let document = document(&json!({ "/a": { "get": { "responses": { "200": response } } } }));
    let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
        ("GET", "/a") => Reply::json(200, &body),
        (_, "/a") => Reply::empty(405).with("Allow", "GET"),
        _ => Reply::empty(404),
    });
    let report = run(&url, &document, &[], Plan::new(Options::default()));
    assert_eq!(report.count(Outcome::Fail), 0, "{}", complaints(&report));
    complaints(&report)
}

#[test]
fn the_warning_names_the_object_that_has_the_declared_properties() {
    let locker =
        object(&json!({ "label": { "type": "string" }, "slots": { "type": "integer" } }), &[]);
    let secret =
        object(&json!({ "data": { "type": "object" }, "metadata": { "type": "object" } }), &[]);
    for (schema, body, expected) in [
        (&locker, json!({ "trace": "t", "data": { "label": "north" } }), "properties in `/data`"),
        (&locker, json!({ "a": { "b": { "slots": 4 } } }), "properties in `/a/b`"),
        (&locker, json!({ "label": "a", "item": { "label": "b", "slots": 4 } }), "in `/item`"),
        (&secret, json!({ "data": { "data": { "key": 1 }, "metadata": {} } }), "in `/data`"),
        (&locker, json!({ "message": "Gone" }), "none of the declared properties"),
    ] {
        let found = check(schema, body);
        assert!(found.starts_with("warn") && found.contains(expected), "{found}");
    }
}

#[test]
fn a_body_that_may_be_the_declared_object_passes() {
    let properties = json!({ "label": { "type": "string" }, "slots": { "type": "integer" } });
    let locker = object(&properties, &[]);
    let child = object(&json!({ "label": {}, "slots": {}, "parent": locker }), &[]);
    let open = json!({ "properties": properties, "additionalProperties": { "type": "string" } });
    for (schema, body) in [
        (&locker, json!({})),
        (&locker, json!({ "label": "a", "other": { "label": "b" } })),
        (&child, json!({ "parent": { "label": "a", "slots": 4 } })),
        (&open, json!({ "color": "red" })),
        (&json!({ "type": "object" }), json!({ "data": { "label": "a" } })),
    ] {
        assert_eq!(check(schema, body), "");
    }
}

#[test]
fn an_envelope_has_at_most_ten_of_the_declared_properties() {
    let properties = |count: usize, value: Value| -> Map<String, Value> {
        (0..count).map(|at| (format!("p{at}"), value.clone())).collect()
    };
    for (own, is_envelope) in [(3, true), (10, true), (11, false)] {
        let schema = object(&properties(own + 1, json!({})).into(), &[]);
        let mut body = properties(own, json!(1));
        body.insert("data".to_owned(), properties(own + 1, json!(2)).into());
        assert_eq!(check(&schema, body.into()).contains("in `/data`"), is_envelope, "{own}");
    }
}
