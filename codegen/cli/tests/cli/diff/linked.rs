//! One edit among schemas that refer to each other.

use serde_json::{Map, Value, json};

use super::{folder_with, report};

/// A document whose operations each send one of `schemas`, which are in the file `file`.
fn document(file: &str, schemas: impl Iterator<Item = String>) -> Value {
    let operation = |(at, schema): (usize, String)| {
        let schema = json!({ "$ref": format!("{file}/{schema}") });
        let body = json!({ "content": { "application/json": { "schema": schema } } });
        let responses = json!({ "204": { "description": "Done." } });
        (format!("/{at}"), json!({ "put": { "requestBody": body, "responses": responses } }))
    };
    let paths: Map<_, _> = schemas.enumerate().map(operation).collect();
    json!({ "openapi": "3.1.0", "info": { "title": "Links", "version": "1.0.0" }, "paths": paths })
}

/// An object with a property for each of the schemas that it refers to.
fn object(file: &str, targets: impl Iterator<Item = String>) -> Value {
    let property = |name: String| (name.clone(), json!({ "$ref": format!("{file}/{name}") }));
    json!({ "type": "object", "properties": targets.map(property).collect::<Value>() })
}

#[test]
fn every_operation_of_a_densely_linked_split_contract_is_compared() {
    // Each schema refers to all those of the next layer, so every operation reaches 1,700 links.
    const LAYERS: usize = 5;
    let layer = |depth: usize| {
        let width = if depth == LAYERS { 1 } else { 20 };
        (0..width).map(move |at| format!("S{depth}x{at}"))
    };
    let schemas = |max_length: u32| {
        let mut schemas = json!({ "S5x0": { "type": "string", "maxLength": max_length } });
        for depth in 0..LAYERS {
            for name in layer(depth) {
                schemas[name] = object("#", layer(depth + 1));
            }
        }
        schemas.to_string()
    };
    let root = document("schemas.json#", layer(0).cycle().take(300)).to_string();
    let folder = folder_with(&[
        ("old/openapi.json", &root),
        ("new/openapi.json", &root),
        ("old/schemas.json", &schemas(9)),
        ("new/schemas.json", &schemas(8)),
    ]);

    let found = report(&folder, &["old/openapi.json", "new/openapi.json"]);
    let [change] = &found["changes"].as_array().unwrap()[..] else { panic!("{found}") };
    assert_eq!(change["rule"], "request-max-length-decreased");
    assert_eq!(change["operations"].as_array().unwrap().len(), 300);
}

#[test]
fn the_example_for_the_end_of_a_long_chain_comes_from_a_closer_operation() {
    const FILE: &str = "#/components/schemas";
    let version = |max_length: u32| {
        let mut document = document(FILE, ["S0", "S98"].map(str::to_owned).into_iter());
        let schemas = &mut document["components"]["schemas"];
        for at in 0..100 {
            schemas[format!("S{at}")] = object(FILE, [format!("S{}", at + 1)].into_iter());
        }
        schemas["S100"] = json!({ "type": "string", "maxLength": max_length });
        document.to_string()
    };
    let folder = folder_with(&[("old.json", &version(2)), ("new.json", &version(1))]);

    let found = report(&folder, &["old.json", "new.json"]);
    assert_eq!(found["changes"][0]["example"]["value"], json!({ "S99": { "S100": "aa" } }));
}
