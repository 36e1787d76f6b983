//! Finds the secrets in the settings of a provider: by their names, and by the marks in its schema.
//!
//! A value is marked if any part of the schema that could apply to it has `writeOnly` or
//! `format: password`.

use counterpart_clients::marks::{Part, Search, expand};
use counterpart_secret_names::is_secret_name;
use counterpart_yaml::{Node, Value as Yaml};
use serde_json::Value as Json;

use super::references::scalars;
use crate::secrets::Secrets;

pub(super) fn collect_secrets(node: &Node, schema: &Json, secrets: &mut Secrets) {
    for secret in find_secrets(node, schema) {
        match &secret.value {
            Yaml::Text(text) => secrets.add(text),
            Yaml::Number(number) => secrets.add(&number.to_string()),
            _ => {}
        }
    }
}

/// Returns the scalars that are secrets.
pub(super) fn find_secrets<'n>(node: &'n Node, schema: &Json) -> Vec<&'n Node> {
    let is_mark = |schema: &Json| schema["writeOnly"] == true || schema["format"] == "password";
    match Search::new(schema, is_mark) {
        Some(search) => find(&search, node, vec![search.root()]),
        None => scalars(node),
    }
}

fn find<'s, 'n>(search: &'s Search<'s>, node: &'n Node, parts: Vec<Part<'s>>) -> Vec<&'n Node> {
    let parts = expand(parts, |part| search.neighbours(part));
    if parts.iter().any(|part| search.is_marked(part)) {
        return scalars(node);
    }

    let mut found = Vec::new();
    match &node.value {
        Yaml::Text(text) if text.contains("PRIVATE KEY-----") => found.push(node),
        Yaml::List(items) => {
            for (index, item) in items.iter().enumerate() {
                found.extend(find(search, item, search.item(&parts, index)));
            }
        }
        Yaml::Map(entries) => {
            for entry in entries {
                found.extend(if is_secret_name(&entry.name) {
                    scalars(&entry.node)
                } else {
                    find(search, &entry.node, search.property(&parts, &entry.name))
                });
            }
        }
        _ => {}
    }
    found
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// What remains of the words `hidden` and `shown`.
    fn printed(settings: &str, schema: &Json) -> String {
        let mut secrets = Secrets::default();
        collect_secrets(
            &counterpart_yaml::ReadOptions::default().read(settings, &mut Vec::new()).unwrap(),
            schema,
            &mut secrets,
        );
        secrets.printable("hidden shown")
    }

    #[test]
    fn marks_are_found_however_the_schema_is_composed() {
        let mark = json!({"writeOnly": true});
        let db = json!({"properties": {"a": mark}});
        let flat = "{a: hidden, b: shown}";
        let nested = "{db: {a: hidden, b: shown}}";
        let list = "[shown, hidden]";
        for (settings, schema) in [
            (nested, json!({"properties": {"db": {"$ref": "#/$defs/D"}}, "$defs": {"D": db}})),
            (flat, json!({"$ref": "#/definitions/a%20b~1c", "definitions": {"a b/c": db}})),
            (flat, json!({"$ref": "#D", "$defs": {"x": {"$anchor": "D", "allOf": [db]}}})),
            (
                flat,
                json!({"$dynamicRef": "#D", "$defs": {"x": {"$dynamicAnchor": "D", "allOf": [db]}}}),
            ),
            (
                flat,
                json!({"$id": "https://a.example/root", "$ref": "db", "$defs": {
                    "x": {"$id": "db", "$ref": "#/$defs/D", "$defs": {"D": db}},
                }}),
            ),
            (
                flat,
                json!({"allOf": [true, {"anyOf": [{"oneOf": [{"required": ["c"], "allOf": [db]}]}]}]}),
            ),
            (flat, json!({"if": false, "else": db})),
            (flat, json!({"dependentSchemas": {"b": db}})),
            (
                flat,
                json!({"properties": {"a": {"anyOf": [{"type": "null"}, {"format": "password"}]}}}),
            ),
            (flat, json!({"properties": {"b": {}}, "additionalProperties": mark})),
            (flat, json!({"allOf": [{"properties": {"b": {}}}], "unevaluatedProperties": mark})),
            (flat, json!({"patternProperties": {"^a$": mark}})),
            ("[{a: hidden, b: shown}]", json!({"items": db})),
            (list, json!({"prefixItems": [{}, mark]})),
            (list, json!({"prefixItems": [{}], "items": mark})),
            (
                list,
                json!({"$schema": "http://json-schema.org/draft-07/schema#", "items": [{}], "additionalItems": mark}),
            ),
            (
                "{db: {db: {a: hidden, b: shown}}}",
                json!({"properties": {"db": {"$ref": "#"}, "a": mark}}),
            ),
            (flat, json!({"allOf": [{"$ref": "#"}, db]})),
        ] {
            assert_eq!(printed(settings, &schema), "[redacted] shown", "{schema}");
        }
    }

    #[test]
    fn names_and_private_keys_need_no_mark() {
        for name in ["api-key", "access_key", "passwd", "clientSecret", "private_pem"] {
            let settings = format!("{{{name}: [hidden], private_network: shown}}");
            assert_eq!(printed(&settings, &Json::Null), "[redacted] shown", "{name}");
        }
        assert_eq!(
            printed(r#"ssh: "-----BEGIN PRIVATE KEY-----\nhidden""#, &json!(true)),
            "[redacted] shown"
        );
    }
}
