//! Users store the ids of differences, so the ids in this file never change, even if a message gets
//! other words.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_conform::http::{Options, Plan, Report};
use serde_json::{Value, json};

use crate::support::{Received, Reply, all, listen, run};

fn check(
    paths: &Value,
    seed: u64,
    respond: impl FnMut(&Received) -> Reply + Send + 'static,
) -> Report {
    let document = json!({ "openapi": "3.1.0", "info": { "title": "Test", "version": "1.0.0" }, "paths": paths });
    run(&listen(respond), &document.to_string(), &[], Plan::new(Options { seed, ..all() }))
}

/// The ids of the operation with this title.
fn ids(report: &Report, operation: &str) -> BTreeSet<String> {
    report
        .differences()
        .into_iter()
        .filter(|one| one.operation == operation)
        .map(|one| one.id)
        .collect()
}

fn get(response: &Value) -> Value {
    json!({ "get": { "responses": { "200": response } } })
}

/// A response with the required property `a`.
fn with_property(property: &Value) -> Value {
    let schema = json!({ "type": "object", "required": ["a"], "properties": { "a": property } });
    json!({ "description": "Done.", "content": { "application/json": { "schema": schema } } })
}

#[test]
fn the_ids_of_wrong_bodies_stay() {
    let rules = [
        ("/type", json!({ "type": "string" }), json!({ "a": null }), "cb47112ee6c8"),
        ("/required", json!({ "type": "string" }), json!({}), "5ac83b08772a"),
        ("/maximum", json!({ "type": "integer", "maximum": 3 }), json!({ "a": 4 }), "5dbb1b06eb14"),
        (
            "/length",
            json!({ "type": "string", "minLength": 2 }),
            json!({ "a": "x" }),
            "d57744da36da",
        ),
        (
            "/enum",
            json!({ "type": "string", "enum": ["x", "y"] }),
            json!({ "a": "z" }),
            "a4d51a1d58ba",
        ),
        (
            "/pattern",
            json!({ "type": "string", "pattern": "^x$" }),
            json!({ "a": "z" }),
            "d5a1739fc9e9",
        ),
        (
            "/format",
            json!({ "type": "string", "format": "email" }),
            json!({ "a": "z" }),
            "ebf6d21df934",
        ),
    ];
    for (path, property, body, digits) in rules {
        let report = check(&json!({ path: get(&with_property(&property)) }), 1, move |_| {
            Reply::json(200, &body)
        });
        assert_eq!(
            ids(&report, &format!("GET {path}")),
            BTreeSet::from([format!("response-body:{digits}")])
        );
    }
}

#[test]
fn the_id_of_each_further_rule_and_format_stays() {
    let mut paths = serde_json::Map::new();
    let mut bodies = BTreeMap::new();
    let mut expected = BTreeMap::new();
    for line in include_str!("ids.tsv").lines().skip(1) {
        let [path, schema, value, digits] =
            line.split('\t').collect::<Vec<_>>().try_into().unwrap();
        paths.insert(path.to_owned(), get(&with_property(&schema.parse().unwrap())));
        bodies.insert(path, json!({ "a": value.parse::<Value>().unwrap() }));
        expected.insert(format!("GET {path}"), format!("response-body:{digits}"));
    }

    let report = check(&paths.into(), 1, move |request| match bodies.get(&*request.target) {
        Some(body) => Reply::json(200, body),
        None => Reply::empty(404),
    });
    for (operation, id) in expected {
        assert_eq!(ids(&report, &operation), BTreeSet::from([id]), "{operation}");
    }
}

#[test]
fn the_ids_of_wrong_media_types_and_header_fields_stay() {
    let headers = json!({ "X-Total": { "required": true, "schema": { "type": "string" } } });
    let counted = json!({ "description": "Done.", "headers": headers });
    let paths = json!({ "/media": get(&with_property(&json!({}))), "/header": get(&counted) });
    let report = check(&paths, 1, |_| Reply::text(200, "a"));
    assert_eq!(Vec::from_iter(ids(&report, "GET /media")), ["response-media-type:cb56335871fc"]);
    assert_eq!(
        Vec::from_iter(ids(&report, "GET /header")),
        ["response-body:6e7bbffe9518", "response-header:6e7bbfe15cd0"]
    );
}

#[test]
fn the_names_that_are_invented_for_a_map_do_not_change_an_id() {
    let schema = json!({ "type": "object", "additionalProperties": { "type": "boolean" } });
    let body = json!({ "required": true, "content": { "application/json": { "schema": schema } } });
    let operation =
        json!({ "requestBody": body, "responses": { "204": { "description": "Done." } } });
    let expected = ["fe10ef746d4a", "fe10efea4839", "fe10ef719f3b", "fe10ef2ad911", "fe10ef4a091f"]
        .map(|digits| format!("invalid-accepted:{digits}"));
    for seed in [1, 7] {
        let report = check(&json!({ "/map": { "post": operation } }), seed, |_| Reply::empty(204));
        assert_eq!(ids(&report, "POST /map"), BTreeSet::from(expected.clone()));
    }
}

#[test]
fn the_id_of_a_server_error_covers_neither_another_status_nor_a_broken_operation() {
    let parameters = json!([{ "name": "full", "in": "query", "schema": { "type": "boolean" } }]);
    let operation =
        json!({ "parameters": parameters, "responses": { "204": { "description": "Done." } } });
    let cases =
        [(204, 500, "97e3e258f56d"), (204, 501, "97e3e258f3fd"), (500, 500, "97e3e22c4bf6")];
    for (usual, full, digits) in cases {
        let respond = move |request: &Received| {
            Reply::empty(if request.query("full").is_some() { full } else { usual })
        };
        let report = check(&json!({ "/a": { "get": operation } }), 1, respond);
        assert_eq!(ids(&report, "GET /a"), BTreeSet::from([format!("server-error:{digits}")]));
    }
}
