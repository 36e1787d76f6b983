//! Finds the settings that a JSON schema marks with `x-sensitive`.

use std::collections::BTreeSet;

use serde_json::Value;

/// Keywords whose schemas describe the same object as the schema that contains them.
const IN_PLACE: [&str; 6] = ["allOf", "anyOf", "oneOf", "if", "then", "else"];

/// A setting is sensitive as a whole if any part of its schema is marked.
#[derive(Debug, Default)]
pub(crate) struct SensitiveSettings {
    marked: BTreeSet<String>,
    listed: BTreeSet<String>,
    /// Whether the settings are sensitive that no `properties` lists.
    includes_unlisted: bool,
}

impl SensitiveSettings {
    pub(super) fn new(schema: &Value) -> Self {
        let mut found = Self::default();
        found.add(schema, schema, &mut BTreeSet::new());
        found
    }

    pub(crate) fn contains(&self, name: &str) -> bool {
        self.marked.contains(name) || self.includes_unlisted && !self.listed.contains(name)
    }

    fn add<'s>(&mut self, root: &'s Value, schema: &'s Value, followed: &mut BTreeSet<&'s str>) {
        let is_all = schema["x-sensitive"] == true;
        let has_mark = |schema: &Value| has_mark(root, schema, &mut BTreeSet::new());
        for (name, property) in schema["properties"].as_object().into_iter().flatten() {
            let names = if is_all || has_mark(property) { &mut self.marked } else { &mut self.listed };
            names.insert(name.clone());
        }
        let others = ["additionalProperties", "patternProperties", "unevaluatedProperties"];
        self.includes_unlisted |= is_all || others.iter().any(|keyword| has_mark(&schema[keyword]));
        let parts = IN_PLACE.iter().filter_map(|keyword| schema.get(keyword));
        let parts = parts.flat_map(|part| part.as_array().map_or(std::slice::from_ref(part), Vec::as_slice));
        let dependent = schema["dependentSchemas"].as_object().into_iter().flat_map(|schemas| schemas.values());
        for part in parts.chain(dependent).chain(target(root, schema, followed)) {
            self.add(root, part, followed);
        }
    }
}

fn has_mark<'s>(root: &'s Value, schema: &'s Value, followed: &mut BTreeSet<&'s str>) -> bool {
    match schema {
        Value::Array(items) => items.iter().any(|item| has_mark(root, item, followed)),
        Value::Object(members) => {
            schema["x-sensitive"] == true
                || members.values().chain(target(root, schema, followed)).any(|part| has_mark(root, part, followed))
        }
        _ => false,
    }
}

/// The schema that `$ref` names, unless it was followed before. If it is no plain pointer, any definition may be meant.
fn target<'s>(root: &'s Value, schema: &'s Value, followed: &mut BTreeSet<&'s str>) -> Vec<&'s Value> {
    let Some(reference) = schema["$ref"].as_str().filter(|reference| followed.insert(reference)) else {
        return Vec::new();
    };
    let definitions = || ["$defs", "definitions"].iter().filter_map(|keyword| root[keyword].as_object()).flatten();
    match reference.strip_prefix('#').and_then(|pointer| root.pointer(pointer)) {
        Some(target) => vec![target],
        None => definitions().map(|(_, definition)| definition).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::SensitiveSettings;
    use serde_json::json;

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
            assert!(sensitive.contains("key") && !sensitive.contains("size"), "{schema}");
        }
    }
}
