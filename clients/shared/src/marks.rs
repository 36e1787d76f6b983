//! Finds the parts of a JSON schema that mark a value as secret.
//!
//! The search follows references as a validator does, but does not ask which variant of a `oneOf`
//! matches: a value can be invalid, and then a message is most likely to repeat it.

use std::collections::HashSet;
use std::ptr;

use jsonschema::{Draft, Registry, Uri};
use serde_json::{Value, json};

/// The address of a schema without `$id`.
const BASE: &str = "json-schema:///";

/// A search for one mark in one schema.
#[derive(Debug)]
pub struct Search<'s> {
    schema: &'s Value,
    base: Uri<String>,
    registry: Registry<'s>,
    draft: Draft,
    is_mark: fn(&Value) -> bool,
}

/// A part of the schema, with the address that its references are relative to.
#[derive(Debug, Clone)]
pub struct Part<'s> {
    pub schema: &'s Value,
    base: Uri<String>,
}

impl<'s> Search<'s> {
    /// Returns nothing if the references of the schema are broken. Its marks are unknown then, so
    /// any value could be a secret.
    pub fn new(schema: &'s Value, is_mark: fn(&Value) -> bool) -> Option<Self> {
        let draft = Draft::default().detect(schema);
        let registry = Registry::new().draft(draft).add(BASE, schema).ok()?.prepare().ok()?;
        Some(Self { schema, base: jsonschema::uri::from_str(BASE).ok()?, registry, draft, is_mark })
    }

    pub fn root(&self) -> Part<'s> {
        self.child(&self.base, self.schema)
    }

    /// Whether the part itself has the mark.
    pub fn is_marked(&self, part: &Part<'_>) -> bool {
        (self.is_mark)(part.schema)
    }

    /// The parts for schemas that are written inside `parent`.
    pub fn children<'p>(
        &self,
        parent: &Part<'_>,
        schemas: impl IntoIterator<Item = &'p Value>,
    ) -> Vec<Part<'p>> {
        schemas.into_iter().map(|schema| self.child(&parent.base, schema)).collect()
    }

    /// The parts that `part` is composed of or refers to. They apply to the same value.
    pub fn neighbours<'p>(&'p self, part: &Part<'p>) -> Vec<Part<'p>> {
        // The name of `dependentSchemas` before the draft 2019-09.
        let dependencies =
            part.schema["dependencies"].as_object().into_iter().flat_map(serde_json::Map::values);
        let mut parts = self.children(part, composed_schemas(part.schema).chain(dependencies));
        let references =
            ["$ref", "$dynamicRef", "$recursiveRef"].map(|keyword| part.schema[keyword].as_str());
        parts.extend(
            references.into_iter().flatten().filter_map(|reference| self.lookup(part, reference)),
        );
        parts
    }

    /// Returns the parts that describe a property of the object that `parts` describe.
    pub fn property<'p>(&self, parts: &[Part<'p>], name: &str) -> Vec<Part<'p>> {
        let is_declared = parts.iter().any(|part| part.schema["properties"].get(name).is_some());
        let inner = parts.iter().flat_map(|part| {
            let rest = part.schema.get("unevaluatedProperties").filter(|_| !is_declared);
            self.children(part, property_schemas(part.schema, name).into_iter().chain(rest))
        });
        inner.collect()
    }

    /// Returns the parts that describe an item of the array that `parts` describe.
    pub fn item<'p>(&self, parts: &[Part<'p>], index: usize) -> Vec<Part<'p>> {
        parts
            .iter()
            .flat_map(|part| self.children(part, item_schemas(part.schema, index)))
            .collect()
    }

    fn lookup(&self, from: &Part<'_>, reference: &str) -> Option<Part<'_>> {
        let found = self.registry.resolver(from.base.clone()).lookup(reference).ok()?;
        Some(Part { schema: found.contents(), base: Uri::clone(&found.resolver().base_uri()) })
    }

    /// An `$id` changes the address.
    fn child<'p>(&self, base: &Uri<String>, schema: &'p Value) -> Part<'p> {
        let resolver = self
            .registry
            .resolver(base.clone())
            .in_subresource(self.draft.create_resource_ref(schema));
        Part {
            schema,
            base: resolver
                .map_or_else(|_| base.clone(), |resolver| Uri::clone(&resolver.base_uri())),
        }
    }
}

/// These parts, and all that `next` leads to. Each is visited once, which ends cycles.
pub fn expand<'p>(
    mut open: Vec<Part<'p>>,
    next: impl Fn(&Part<'p>) -> Vec<Part<'p>>,
) -> Vec<Part<'p>> {
    let mut parts = Vec::new();
    let mut visited = HashSet::new();
    while let Some(part) = open.pop() {
        if visited.insert(ptr::from_ref(part.schema)) {
            open.extend(next(&part));
            parts.push(part);
        }
    }
    parts
}

/// The schemas inside this one that describe the same value.
pub fn composed_schemas(schema: &Value) -> impl Iterator<Item = &Value> {
    let lists =
        ["allOf", "anyOf", "oneOf"].into_iter().filter_map(|keyword| schema[keyword].as_array());
    let dependent =
        schema["dependentSchemas"].as_object().into_iter().flat_map(serde_json::Map::values);
    let single = ["if", "then", "else"].into_iter().filter_map(|keyword| schema.get(keyword));
    lists.flatten().chain(dependent).chain(single)
}

fn property_schemas<'s>(schema: &'s Value, name: &str) -> Vec<&'s Value> {
    let matches = |pattern: &str| {
        jsonschema::validator_for(&json!({"pattern": pattern}))
            .map_or(true, |found| found.is_valid(&json!(name)))
    };
    let patterns = schema["patternProperties"].as_object().into_iter().flatten();
    let matching = patterns.filter(|(pattern, _)| matches(pattern)).map(|(_, schema)| schema);
    let named: Vec<&Value> = matching.chain(schema["properties"].get(name)).collect();
    if named.is_empty() { schema.get("additionalProperties").into_iter().collect() } else { named }
}

/// Before the draft 2020-12, `items` could be a list, and `additionalItems` described the rest.
fn item_schemas(schema: &Value, index: usize) -> Vec<&Value> {
    let positional = schema["prefixItems"].get(index).or_else(|| schema["items"].get(index));
    let rest = ["items", "additionalItems", "unevaluatedItems"]
        .into_iter()
        .filter_map(|keyword| schema.get(keyword));
    let own = positional.or_else(|| rest.into_iter().find(|schema| !schema.is_array()));
    own.into_iter().chain(schema.get("contains")).collect()
}
