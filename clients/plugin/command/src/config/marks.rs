//! Finds the secrets in the settings of a provider: by their names, and by the marks in its schema.
//!
//! A value is marked if any part of the schema that could apply to it has `writeOnly` or `format: password`. Which variant
//! of a `oneOf` matches is not asked: the settings can be invalid, and then a provider is most likely to repeat them.

use std::ptr;

use counterpart_secret_names::is_secret_name;
use counterpart_yaml::{Node, Value as Yaml};
use jsonschema::{Draft, Registry, Uri};
use serde_json::{Value as Json, json};

use crate::secrets::Secrets;

/// The address of a schema without `$id`.
const BASE: &str = "json-schema:///";

pub(super) fn collect_secrets(node: &Node, schema: &Json, secrets: &mut Secrets) {
    let draft = Draft::default().detect(schema);
    let registry = Registry::new().draft(draft).add(BASE, schema).and_then(jsonschema::RegistryBuilder::prepare);
    match (registry, jsonschema::uri::from_str(BASE)) {
        (Ok(registry), Ok(base)) => {
            let search = Search { registry: &registry, draft };
            search.collect(node, vec![search.child(&base, schema)], secrets);
        }
        // The marks of a schema with broken references are unknown, so any value could be a secret.
        _ => add_all(node, secrets),
    }
}

struct Search<'s> {
    registry: &'s Registry<'s>,
    draft: Draft,
}

/// A part of the schema, with the address that its references are relative to.
struct Part<'s> {
    schema: &'s Json,
    base: Uri<String>,
}

impl<'s> Search<'s> {
    fn collect(&self, node: &Node, parts: Vec<Part<'s>>, secrets: &mut Secrets) {
        let parts = self.expand(parts);
        if parts.iter().any(|part| part.schema["writeOnly"] == true || part.schema["format"] == "password") {
            return add_all(node, secrets);
        }
        match &node.value {
            Yaml::Text(text) if text.contains("PRIVATE KEY-----") => secrets.add(text),
            Yaml::List(items) => {
                for (index, item) in items.iter().enumerate() {
                    self.collect(item, self.children(&parts, |schema| item_schemas(schema, index)), secrets);
                }
            }
            Yaml::Map(entries) => {
                for entry in entries {
                    if is_secret_name(&entry.name) {
                        add_all(&entry.node, secrets);
                        continue;
                    }
                    let is_declared = parts.iter().any(|part| part.schema["properties"].get(&entry.name).is_some());
                    let inner = self.children(&parts, |schema| {
                        let rest = schema.get("unevaluatedProperties").filter(|_| !is_declared);
                        property_schemas(schema, &entry.name).into_iter().chain(rest).collect()
                    });
                    self.collect(&entry.node, inner, secrets);
                }
            }
            _ => {}
        }
    }

    /// Adds all parts that apply to the same value. Each is visited once, which ends cycles.
    fn expand(&self, mut open: Vec<Part<'s>>) -> Vec<Part<'s>> {
        let mut parts: Vec<Part<'s>> = Vec::new();
        while let Some(part) = open.pop() {
            if parts.iter().any(|known| ptr::eq(known.schema, part.schema)) {
                continue;
            }
            let references = ["$ref", "$dynamicRef", "$recursiveRef"].map(|keyword| part.schema[keyword].as_str());
            open.extend(references.into_iter().flatten().filter_map(|reference| self.lookup(&part, reference)));
            open.extend(composed_schemas(part.schema).map(|schema| self.child(&part.base, schema)));
            parts.push(part);
        }
        parts
    }

    fn lookup(&self, from: &Part<'s>, reference: &str) -> Option<Part<'s>> {
        let found = self.registry.resolver(from.base.clone()).lookup(reference).ok()?;
        Some(Part { schema: found.contents(), base: Uri::clone(&found.resolver().base_uri()) })
    }

    fn children(&self, parts: &[Part<'s>], select: impl Fn(&'s Json) -> Vec<&'s Json>) -> Vec<Part<'s>> {
        let inside = |part: &Part<'s>| -> Vec<Part<'s>> {
            select(part.schema).into_iter().map(|schema| self.child(&part.base, schema)).collect()
        };
        parts.iter().flat_map(inside).collect()
    }

    /// An `$id` changes the address.
    fn child(&self, base: &Uri<String>, schema: &'s Json) -> Part<'s> {
        let resolver = self.registry.resolver(base.clone()).in_subresource(self.draft.create_resource_ref(schema));
        Part { schema, base: resolver.map_or_else(|_| base.clone(), |resolver| Uri::clone(&resolver.base_uri())) }
    }
}

fn composed_schemas(schema: &Json) -> impl Iterator<Item = &Json> {
    let lists = ["allOf", "anyOf", "oneOf"].into_iter().filter_map(|keyword| schema[keyword].as_array());
    let maps = ["dependentSchemas", "dependencies"].into_iter().filter_map(|keyword| schema[keyword].as_object());
    let single = ["if", "then", "else"].into_iter().filter_map(|keyword| schema.get(keyword));
    lists.flatten().chain(maps.flat_map(serde_json::Map::values)).chain(single)
}

fn property_schemas<'s>(schema: &'s Json, name: &str) -> Vec<&'s Json> {
    let matches = |pattern: &str| {
        jsonschema::validator_for(&json!({"pattern": pattern})).map_or(true, |found| found.is_valid(&json!(name)))
    };
    let patterns = schema["patternProperties"].as_object().into_iter().flatten();
    let matching = patterns.filter(|(pattern, _)| matches(pattern)).map(|(_, schema)| schema);
    let named: Vec<&Json> = matching.chain(schema["properties"].get(name)).collect();
    if named.is_empty() { schema.get("additionalProperties").into_iter().collect() } else { named }
}

/// Before the draft 2020-12, `items` could be a list, and `additionalItems` described the rest.
fn item_schemas(schema: &Json, index: usize) -> Vec<&Json> {
    let positional = schema["prefixItems"].get(index).or_else(|| schema["items"].get(index));
    let rest = ["items", "additionalItems", "unevaluatedItems"].into_iter().filter_map(|keyword| schema.get(keyword));
    let own = positional.or_else(|| rest.into_iter().find(|schema| !schema.is_array()));
    own.into_iter().chain(schema.get("contains")).collect()
}

fn add_all(node: &Node, secrets: &mut Secrets) {
    match &node.value {
        Yaml::Text(text) => secrets.add(text),
        Yaml::Number(number) => secrets.add(&number.to_string()),
        Yaml::List(items) => items.iter().for_each(|item| add_all(item, secrets)),
        Yaml::Map(entries) => entries.iter().for_each(|entry| add_all(&entry.node, secrets)),
        Yaml::Null | Yaml::Flag(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What remains of the words `hidden` and `shown`.
    fn printed(settings: &str, schema: &Json) -> String {
        let mut secrets = Secrets::default();
        collect_secrets(&counterpart_yaml::read(settings, &mut Vec::new()).unwrap(), schema, &mut secrets);
        secrets.printable("hidden shown")
    }

    #[test]
    fn marks_are_found_however_the_schema_is_composed() {
        let mark = json!({"writeOnly": true});
        let db = json!({"properties": {"a": mark}});
        let (flat, nested, list) = ("{a: hidden, b: shown}", "{db: {a: hidden, b: shown}}", "[shown, hidden]");
        for (settings, schema) in [
            (nested, json!({"properties": {"db": {"$ref": "#/$defs/D"}}, "$defs": {"D": db}})),
            (flat, json!({"$ref": "#/definitions/a%20b~1c", "definitions": {"a b/c": db}})),
            (flat, json!({"$ref": "#D", "$defs": {"x": {"$anchor": "D", "allOf": [db]}}})),
            (flat, json!({"$dynamicRef": "#D", "$defs": {"x": {"$dynamicAnchor": "D", "allOf": [db]}}})),
            (
                flat,
                json!({"$id": "https://a.example/root", "$ref": "db", "$defs": {
                    "x": {"$id": "db", "$ref": "#/$defs/D", "$defs": {"D": db}},
                }}),
            ),
            (flat, json!({"allOf": [true, {"anyOf": [{"oneOf": [{"required": ["c"], "allOf": [db]}]}]}]})),
            (flat, json!({"if": false, "else": db})),
            (flat, json!({"dependentSchemas": {"b": db}})),
            (flat, json!({"properties": {"a": {"anyOf": [{"type": "null"}, {"format": "password"}]}}})),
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
            ("{db: {db: {a: hidden, b: shown}}}", json!({"properties": {"db": {"$ref": "#"}, "a": mark}})),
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
        assert_eq!(printed(r#"ssh: "-----BEGIN PRIVATE KEY-----\nhidden""#, &json!(true)), "[redacted] shown");
    }
}
