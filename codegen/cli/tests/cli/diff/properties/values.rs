//! Values for the random schemas. They are made from the text of a schema, without the model or the
//! search for examples.

use counterpart_test_support::random::Random;
use serde_json::{Map, Value, json};

use super::schemas::type_of;

/// Every limit and listed value of the random schemas, with its neighbours, and a value for each
/// pattern and format.
fn scalars(ty: &str) -> Vec<Value> {
    let formatted =
        ["2026-01-31", "123e4567-e89b-42d3-a456-426614174000", "a:b", "https://example.com", "/a"];
    let texts = [
        "", "a", "b", "A", "1", " ", "aa", "A1", "abc", "aaa", "b1c", "aaaa", "aaaaa", "aaaaaa",
        "a b c d",
    ];
    let integers = (-3..=12).chain([-(1_i64 << 40), 1 << 40]).map(Value::from);
    match ty {
        "string" => texts.into_iter().chain(formatted).map(Value::from).collect(),
        "integer" => integers.collect(),
        "number" => integers
            .chain([-1.5, -0.5, 0.25, 0.5, 1.5, 1.75, 4.5, 6.5, 10.5].map(Value::from))
            .collect(),
        "boolean" => vec![json!(true), json!(false)],
        _ => vec![
            json!("a"),
            json!(""),
            json!(1),
            json!(0.5),
            json!(true),
            json!([]),
            json!({}),
            Value::Null,
        ],
    }
}

/// A value that is likely to be valid. Objects have their declared properties, and `other` ones
/// that no version declares.
pub(super) fn value(schema: &Value, shared: &Value, random: &mut Random, depth: usize) -> Value {
    let inner = |schema: &Value, random: &mut Random| value(schema, shared, random, depth + 1);
    let variants =
        ["oneOf", "anyOf", "allOf"].into_iter().find_map(|keyword| schema[keyword].as_array());
    match (variants, schema["enum"].as_array(), type_of(schema).as_str()) {
        _ if depth > 6 || (schema["type"].is_array() && random.percent(20)) => Value::Null,
        _ if schema.get("$ref").is_some() => inner(shared, random),
        (Some(variants), ..) => {
            let variant = random.one(variants);
            inner(variant, random)
        }
        (_, Some(listed), _) => random.one(listed).clone(),
        (.., "array") => (0..random.below(5)).map(|_| inner(&schema["items"], random)).collect(),
        (.., "object") => {
            let mut members = Map::new();
            for (name, property) in schema["properties"].as_object().into_iter().flatten() {
                if random.percent(50)
                    || schema["required"]
                        .as_array()
                        .is_some_and(|names| names.contains(&json!(name)))
                {
                    members.insert(name.clone(), inner(property, random));
                }
            }
            let is_open = schema["additionalProperties"] != false;
            for number in 0..if is_open && random.percent(40) { 1 + random.below(3) } else { 0 } {
                members.insert(
                    format!("other{number}"),
                    inner(&schema["additionalProperties"], random),
                );
            }
            members.into()
        }
        (.., ty) => random.one(&scalars(ty)).clone(),
    }
}

/// All values for a scalar schema, and random ones for others.
pub(super) fn values(schema: &Value, shared: &Value, random: &mut Random) -> Vec<Value> {
    let mut all = scalars(&type_of(schema));
    all.extend((0..120).map(|_| value(schema, shared, random, 0)));
    all
}
