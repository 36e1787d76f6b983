//! Keeps the fields that a release removes from a kind.
//!
//! kcp prunes whatever the current schema doesn't declare, so applying a schema without a field
//! deletes that field from tenants' objects. Refusing would block every rollback past a new field.
//! Instead, the removed fields are copied from the present schema into the next, as optional.

use crate::schemas::{kind_name, storage_version, versions};
use counterpart_hub_protocol::kinds::APIResourceSchema;
use serde_json::Value;
use std::collections::BTreeSet;

const PRESERVE: &str = "x-kubernetes-preserve-unknown-fields";
const MAP_VALUES: &str = "additionalProperties";

/// The paths at which the next schema would prune data, such as `.spec.ports[].name`.
#[derive(Debug, Default)]
pub(super) struct RemovedFields {
    /// The fields that were copied. `*` stands for all undeclared fields of an object.
    pub(super) kept: BTreeSet<String>,
    /// The fields that have changed their type, so that the fields within them can't be kept.
    pub(super) retyped: BTreeSet<String>,
}

impl RemovedFields {
    /// Adds the removed fields to `next`, and renames it if there are any.
    pub(super) fn restore(present: &APIResourceSchema, next: &mut APIResourceSchema) -> Self {
        let mut fields = Self::default();
        // Without a webhook, every version reads and writes the stored fields as they are.
        let stored =
            storage_version(present).filter(|_| next.spec["conversion"]["strategy"] != "Webhook");

        let next_versions = next.spec.get_mut("versions").and_then(Value::as_array_mut);
        for version in next_versions.into_iter().flatten() {
            let namesake = versions(present).iter().find(|own| own["name"] == version["name"]);
            let stored = stored.filter(|_| namesake.is_none() || version["storage"] == true);
            let Some(schema) = version.get_mut("schema") else { continue };
            for before in namesake.into_iter().chain(stored) {
                fields.restore_within(&before["schema"], schema, "");
            }
        }

        if !fields.kept.is_empty() {
            next.name_after_content(&kind_name(present));
        }
        fields
    }

    fn restore_within(&mut self, before: &Value, after: &mut Value, path: &str) {
        let accepts_anything = after["type"].is_null() && keeps_unknown(after);
        if !after.is_object() || accepts_anything {
            return;
        }
        if before["type"] != after["type"] {
            if has_fields(before) {
                self.retyped.insert(path.to_owned());
            }
            return;
        }

        self.restore_properties(before, after, path);
        if let (Some(before), Some(after)) = (before.get("items"), after.get_mut("items")) {
            self.restore_within(before, after, &format!("{path}[]"));
        }

        let others = format!("{path}.*");
        if after[MAP_VALUES].is_object() {
            if before[MAP_VALUES].is_object() {
                self.restore_within(&before[MAP_VALUES], &mut after[MAP_VALUES], &others);
            }
        } else if !keeps_unknown(after) && keeps_unknown(before) {
            after[PRESERVE] = true.into();
            self.kept.insert(others);
        } else if !keeps_unknown(after) && before[MAP_VALUES].is_object() {
            // A schema can't be a map and have properties too.
            self.retyped.insert(path.to_owned());
        }
    }

    fn restore_properties(&mut self, before: &Value, after: &mut Value, parent: &str) {
        for (name, property) in before["properties"].as_object().into_iter().flatten() {
            let path = format!("{parent}.{name}");
            if matches!(path.as_str(), ".apiVersion" | ".kind" | ".metadata") {
                continue;
            }

            if after["properties"].get(name).is_some() {
                self.restore_within(property, &mut after["properties"][name], &path);
            } else if after[MAP_VALUES].is_object() {
                self.restore_within(property, &mut after[MAP_VALUES], &path);
            } else if !keeps_unknown(after)
                && let properties @ (Value::Null | Value::Object(_)) = &mut after["properties"]
            {
                properties[name] = property.clone();
                self.kept.insert(path);
            }
        }
    }
}

fn keeps_unknown(schema: &Value) -> bool {
    schema[PRESERVE] == true || schema[MAP_VALUES] == true
}

fn has_fields(schema: &Value) -> bool {
    schema["properties"].as_object().is_some_and(|properties| !properties.is_empty())
        || schema[MAP_VALUES].is_object()
        || keeps_unknown(schema)
        || schema.get("items").is_some_and(has_fields)
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn object(properties: &Value) -> Value {
        json!({ "type": "object", "properties": properties })
    }

    /// A kind with a `spec` in each version. The last version is the stored one.
    fn schema(specs: &[(&str, &Value)]) -> APIResourceSchema {
        let version = |(name, spec): &(&str, &Value)| {
            let is_stored = specs.last().unwrap().0 == *name;
            json!({ "name": name, "storage": is_stored, "schema": object(&json!({ "spec": spec })) })
        };
        let versions: Vec<_> = specs.iter().map(version).collect();
        let names = json!({ "plural": "widgets" });
        let spec = json!({ "group": "example.com", "names": names, "versions": versions });
        APIResourceSchema::new("own.widgets.example.com", spec)
    }

    /// Returns the kept and the retyped paths, and checks that a rerun gives the same schema.
    fn upgrade(present: &APIResourceSchema, next: &APIResourceSchema) -> [String; 2] {
        let (mut first, mut second) = (next.clone(), next.clone());
        let fields = RemovedFields::restore(present, &mut first);
        assert_eq!(first == *next, fields.kept.is_empty());
        RemovedFields::restore(&first, &mut second);
        assert_eq!(first, second);
        [fields.kept, fields.retyped].map(|paths| Vec::from_iter(paths).join(" "))
    }

    #[test]
    fn pruned_fields_are_kept_unless_their_parent_has_another_type() {
        let text = json!({ "type": "string" });
        let one = object(&json!({ "a": text }));
        let two = object(&json!({ "a": text, "b": text }));
        let list = |items: &Value| json!({ "type": "array", "items": items });
        let map = |values: &Value| json!({ "type": "object", MAP_VALUES: values });
        let open = json!({ "type": "object", PRESERVE: true });
        for (before, after, expected) in [
            (&two, &one, [".spec.b", ""]),
            (&two, &json!({ "type": "object" }), [".spec.a .spec.b", ""]),
            (&list(&two), &list(&one), [".spec[].b", ""]),
            (&map(&two), &map(&one), [".spec.*.b", ""]),
            (&open, &one, [".spec.*", ""]),
            (&one, &two, ["", ""]),
            (&two, &open, ["", ""]),
            (&two, &json!({ PRESERVE: true }), ["", ""]),
            (&two, &map(&text), ["", ""]),
            (&text, &json!({ "type": "integer" }), ["", ""]),
            (&two, &json!({ "type": "object", "properties": 7 }), ["", ""]),
            (&two, &text, ["", ".spec"]),
            (&list(&two), &two, ["", ".spec"]),
            (&map(&text), &two, ["", ".spec"]),
        ] {
            let paths = upgrade(&schema(&[("v1", before)]), &schema(&[("v1", after)]));
            assert_eq!(paths, expected, "{before} to {after}");
        }
    }

    #[test]
    fn a_new_version_keeps_the_stored_fields_unless_a_webhook_converts_them() {
        let text = json!({ "type": "string" });
        let (old, new) = (object(&json!({ "a": text })), object(&json!({ "b": text })));
        let present = schema(&[("v1", &old)]);
        for mut next in
            [schema(&[("v1", &old), ("v2", &new)]), schema(&[("v2", &new), ("v1", &old)])]
        {
            assert_eq!(upgrade(&present, &next), [".spec.a", ""]);
            assert_eq!(upgrade(&next, &next), ["", ""], "an unchanged manifest changes nothing");

            next.spec["conversion"] = json!({ "strategy": "Webhook" });
            assert_eq!(upgrade(&present, &next), ["", ""]);
        }
    }
}
