//! Operations that reject requests, with error responses that a server can or cannot fill.

use std::collections::BTreeSet;

use counterpart_build::Layout;
use counterpart_conform::http::{Response, check_response};
use counterpart_conform::{Side, Validator};
use counterpart_test_support::random::Random;
use serde_json::{Map, Value, json};

use super::{Seeded, json_response, letters};

pub(super) fn add(seeded: &mut Seeded, number: usize, random: &mut Random) {
    let mut responses = json!({ "204": { "description": "Done." } });
    for status in ["400", "401", "422", "4XX", "default"] {
        if random.below(2) == 0 {
            responses[status] = response(random);
        }
    }
    let name = format!("refuse{}", letters(number));
    let mut operation = json!({ "operationId": name, "responses": responses });
    let requests: &[(&str, &str)] = match number % 3 {
        0 => {
            operation["security"] = json!([{ "login": [] }]);
            &[("", "")]
        }
        1 => {
            operation["parameters"] = json!([{ "name": "id", "in": "query", "schema": { "type": "string", "format": "uuid" } }]);
            &[("?id=7", "")]
        }
        _ => {
            let schema = json!({ "type": "object", "required": ["size"], "properties": { "size": { "type": "integer" } } });
            operation["requestBody"] = json!({ "required": true, "content": { "application/json": { "schema": schema } } });
            &[("", "{"), ("", "[]"), ("", "{}")]
        }
    };
    seeded.paths.insert(format!("/{name}"), json!({ "post": operation }));
    seeded.add_handler(&name);
    let record = |(query, body): &(&str, &str)| {
        format!("refusals += &exchange({name:?}, {query:?}, {body:?}).await;")
    };
    seeded.checks.extend(requests.iter().map(record));
}

fn response(random: &mut Random) -> Value {
    let text = json!({ "type": "string" });
    let codes = [
        text.clone(),
        json!({ "const": "invalid_request" }),
        json!({ "const": "out_of_stock" }),
        json!({ "enum": ["expired", "invalid"] }),
        json!({ "enum": ["expired", "UNAUTHENTICATED"] }),
    ];
    let others = [
        ("title", text.clone()),
        ("message", text.clone()),
        ("msg", text.clone()),
        ("message", json!({ "type": "string", "maxLength": 5 })),
        ("instance", json!({ "type": "string", "format": "uri" })),
        ("status", json!({ "type": "integer" })),
        ("ticket", json!({ "type": "integer" })),
        ("errors", json!({ "type": "array", "items": text })),
    ];
    let mut properties =
        Map::from_iter([("code".to_owned(), codes[random.below(codes.len())].clone())]);
    let mut required = BTreeSet::from(["code"]);
    for _ in 0..2 {
        let (name, schema) = &others[random.below(others.len())];
        properties.insert((*name).to_owned(), schema.clone());
        required.extend((random.below(3) > 0).then_some(*name));
    }
    json_response(&json!({ "type": "object", "required": required, "properties": properties }))
}

/// Each line of `recorded` has an operation, a status, a media type and a body.
pub(super) fn check(seeded: &Seeded, recorded: &str) {
    let mut outcomes = BTreeSet::new();
    let without_schemas = Seeded::default();
    for line in recorded.lines() {
        let [name, status, media_type, body] =
            line.split('\t').collect::<Vec<_>>().try_into().unwrap();
        let path = format!("/{name}");
        let paths = Map::from_iter([(path.clone(), seeded.paths[&path].clone())]);
        let product = without_schemas.generate(&paths, Layout::Modules);
        let warns = product
            .diagnostics
            .iter()
            .any(|found| found.code.id == "CP2021" && found.message.contains(name));
        let contract = product.contract.unwrap();
        let headers = vec![("content-type".to_owned(), media_type.to_owned())];
        let response = Response { status: status.parse().unwrap(), headers, body: body.into() };
        let validator = Validator::new(&contract.types, Side::Response);
        let checked = check_response(&contract, &validator, &contract.operations[0], &response);
        assert!((400..500).contains(&response.status), "{line}");
        assert_eq!(checked.is_err(), warns, "{line}\n{checked:?}\n{}", paths[&path]);
        outcomes.insert(warns);
    }
    assert_eq!(outcomes.len(), 2, "some responses are documented, and some are not");
}
