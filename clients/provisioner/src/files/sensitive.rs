//! Finds the settings that a JSON schema marks with `x-sensitive`, that come from `!env` and
//! `!file`, or whose names suggest a secret.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_clients::marks::{Part, Search, composed_schemas, expand};
use counterpart_core::formats::json_pointer;
use counterpart_secret_names::is_secret_name;
use serde_json::Value;

use crate::resource::ResourceKey;

/// A setting is sensitive as a whole if any part of its schema is marked.
#[derive(Debug, Default)]
pub(crate) struct SensitiveSettings {
    schema: Value,
    marked: BTreeSet<String>,
    listed: BTreeSet<String>,
    /// Whether the settings are sensitive that no `properties` lists.
    includes_unlisted: bool,
    /// The settings of single resources that contain `!env` or `!file`.
    pub(super) external: BTreeMap<ResourceKey, BTreeSet<String>>,
}

impl SensitiveSettings {
    pub(super) fn new(schema: &Value) -> Self {
        let Some(search) = Search::new(schema, |schema| schema["x-sensitive"] == true) else {
            return Self { includes_unlisted: true, ..Self::default() };
        };
        let mut found = Self { schema: schema.clone(), ..Self::default() };
        for part in expand(vec![search.root()], |part| {
            [guesses(&search, part), search.neighbours(part)].concat()
        }) {
            let is_all = search.is_marked(&part);
            let has_mark = |schema: &Value| has_mark(&search, search.children(&part, [schema]));
            let marked =
                properties(part.schema).filter(|(_, property)| is_all || has_mark(property));
            found.marked.extend(marked.map(|(name, _)| name.clone()));
            let others = ["additionalProperties", "patternProperties", "unevaluatedProperties"];
            found.includes_unlisted |=
                is_all || others.iter().any(|keyword| has_mark(&part.schema[keyword]));
        }
        // Fewer parts count here, so that a setting which a release has hidden stays hidden.
        let listing = expand(vec![search.root()], |part| {
            [guesses(&search, part), search.children(part, composed_schemas(part.schema))].concat()
        });
        found.listed = listing
            .iter()
            .flat_map(|part| properties(part.schema))
            .map(|(name, _)| name.clone())
            .collect();
        found
    }

    pub(crate) fn contains(&self, key: &ResourceKey, name: &str) -> bool {
        self.is_marked(name) || self.external.get(key).is_some_and(|names| names.contains(name))
    }

    /// Returns true if the value at a JSON pointer in the settings is under a name such as
    /// `password`, and the schema doesn't exempt it with `x-sensitive: false`.
    ///
    /// An exemption doesn't cover secret names further down.
    pub(crate) fn has_secret_name(&self, pointer: &str) -> bool {
        let names: Vec<_> = pointer.split('/').skip(1).map(json_pointer::unescape).collect();
        let secret_depth = names.iter().rposition(|name| is_secret_name(name));
        secret_depth.is_some_and(|depth| !self.is_exempt(pointer, depth))
    }

    /// Returns true if the schema has `x-sensitive: false` on the way to a JSON pointer, at or
    /// below its segment with the index `from`.
    pub(crate) fn is_exempt(&self, pointer: &str, from: usize) -> bool {
        let Some(search) = Search::new(&self.schema, |schema| schema["x-sensitive"] == false)
        else {
            return false;
        };

        let mut parts = expand(vec![search.root()], |part| search.neighbours(part));
        for (depth, name) in pointer.split('/').skip(1).map(json_pointer::unescape).enumerate() {
            let mut inner = search.property(&parts, &name);
            if let Ok(index) = name.parse() {
                inner.extend(search.item(&parts, index));
            }
            parts = expand(inner, |part| search.neighbours(part));
            if depth >= from && parts.iter().any(|part| search.is_marked(part)) {
                return true;
            }
        }
        false
    }

    pub(crate) fn is_marked(&self, name: &str) -> bool {
        self.marked.contains(name) || self.includes_unlisted && !self.listed.contains(name)
    }
}

fn properties(schema: &Value) -> impl Iterator<Item = (&String, &Value)> {
    schema["properties"].as_object().into_iter().flatten()
}

/// Whether there is a mark at any depth, under any keyword.
fn has_mark<'s>(search: &'s Search<'s>, parts: Vec<Part<'s>>) -> bool {
    let inside = expand(parts, |part| {
        let members = part.schema.as_object().into_iter().flat_map(serde_json::Map::values);
        let items = part.schema.as_array().into_iter().flatten();
        [
            guesses(search, part),
            search.children(part, members.chain(items)),
            search.neighbours(part),
        ]
        .concat()
    });
    inside.iter().any(|part| search.is_marked(part))
}

/// What `$ref` names as a pointer from the root; if it is none, all definitions.
///
/// Releases have hidden settings by this guess, and states have only their digests, so it counts
/// next to the exact target.
fn guesses<'s>(search: &Search<'s>, part: &Part<'_>) -> Vec<Part<'s>> {
    let Some(reference) = part.schema["$ref"].as_str() else { return Vec::new() };
    let root = search.root();
    if let Some(target) =
        reference.strip_prefix('#').and_then(|pointer| root.schema.pointer(pointer))
    {
        return search.children(&root, [target]);
    }
    let definitions =
        ["$defs", "definitions"].iter().filter_map(|keyword| root.schema[keyword].as_object());
    search.children(&root, definitions.flat_map(serde_json::Map::values))
}

#[cfg(test)]
mod tests {
    use super::SensitiveSettings;
    use serde_json::json;

    #[test]
    fn an_exemption_only_covers_its_own_place() {
        let public = json!({"x-sensitive": false});
        let sensitive = SensitiveSettings::new(&json!({
            "properties": {
                "secret_name": {"$ref": "#/$defs/public"},
                "credentials": {"properties": {"user": public}},
                "mounts": {"items": {"properties": {"secret": public}}},
                "tokens": public,
            },
            "$defs": {"public": public},
        }));

        let hidden = ["/password", "/db/secret_name", "/credentials/pin", "/tokens/0/password"];
        for pointer in hidden {
            assert!(sensitive.has_secret_name(pointer), "{pointer}");
        }
        let shown = ["/size", "/secret_name", "/credentials/user", "/mounts/1/secret", "/tokens/0"];
        for pointer in shown {
            assert!(!sensitive.has_secret_name(pointer), "{pointer}");
        }
    }

    #[test]
    fn marks_are_found_at_any_depth() {
        let mark = json!({"x-sensitive": true});
        for schema in [
            json!({"properties": {"key": mark, "size": {}}}),
            json!({"properties": {"key": {"items": {"properties": {"a": mark}}}, "size": {}}}),
            json!({"properties": {"key": {"$ref": "#/$defs/a"}, "size": {"$ref": "#/$defs/b"}}, "$defs": {"a": mark, "b": {}}}),
            json!({"properties": {"key": {"$ref": "#anchor"}}, "$defs": {"a": mark}}),
            json!({"allOf": [{"$ref": "#"}, {"then": {"properties": {"key": mark}}}]}),
            json!({"properties": {"size": {}}, "additionalProperties": mark}),
        ] {
            let sensitive = SensitiveSettings::new(&schema);
            assert!(sensitive.is_marked("key") && !sensitive.is_marked("size"), "{schema}");
        }
    }
}
