//! The rules for definitions of kinds, which `CustomResourceDefinition` and `APIResourceSchema`
//! share.

use super::Change;
use crate::failure::{Failure, cause};
use crate::json::ValueExt as _;
use crate::kind::version_schema;
use crate::names::{is_identifier, is_subdomain};
use crate::schema::{Schema, property};
use crate::state::State;
use crate::versions::Versions;
use counterpart_core::formats::re2;
use serde_json::{Value, json};
use std::collections::HashSet;

/// Keywords of JSON Schema that Kubernetes does not accept.
const UNSUPPORTED: [&str; 6] =
    ["$ref", "additionalItems", "definitions", "dependencies", "id", "patternProperties"];

impl State {
    pub(super) fn admit_definition(
        &self,
        change: Change<'_>,
        new: &mut Value,
    ) -> Result<(), Failure> {
        let key = change.key();
        let kind = Versions::parse(&new["spec"]).map_err(|cause| change.invalid(&[cause]))?.storage;
        new["spec"]["names"] = kind.names.clone();
        let mut causes = check_definition(new, change.old);
        if kind.id() != key.name {
            causes.push(cause("Invalid", "metadata.name", &format!("must be {}", kind.id())));
        }
        let is_defined = |name: &Value| {
            new["spec"]["versions"].items().iter().any(|version| version["name"] == *name)
        };
        for name in
            change.old["status"]["storedVersions"].items().iter().filter(|name| !is_defined(name))
        {
            causes.push(cause(
                "Invalid",
                "status.storedVersions",
                &format!("{name} must appear in spec.versions"),
            ));
        }
        if !causes.is_empty() {
            return Err(change.invalid(&causes));
        }
        if change.old.is_null()
            && !self.store.has(key)
            && self.table(&key.cluster, &key.name).is_some()
        {
            return Err(change.forbidden("the resource is built in, or bound by an APIBinding"));
        }
        Ok(())
    }
}

/// Unlike a definition, a schema gets no defaults for its names, and most violations have the
/// status 403.
pub(super) fn admit_schema(change: Change<'_>, new: &Value) -> Result<(), Failure> {
    let spec = &new["spec"];
    if !change.old.is_null() {
        return if change.old["spec"] == *spec {
            Ok(())
        } else {
            Err(change.forbidden("spec is immutable"))
        };
    }
    if spec["versions"].items().len() > 1 && spec["conversion"]["strategy"] != "None" {
        let message = match spec["conversion"] {
            Value::Null => "Conversion must be specified when multiple versions exist",
            _ => "the embedded control plane converts with the strategy None only",
        };
        return Err(change.invalid(&[cause("Invalid", "spec", message)]));
    }
    let mut causes = check_definition(new, change.old);
    causes.extend(Versions::parse(spec).err());
    let suffix = schema_suffix(&spec["names"]["plural"], &spec["group"]);
    if !change.key().name.strip_suffix(&suffix).is_some_and(is_identifier) {
        causes.push(cause(
            "Invalid",
            "metadata.name",
            &format!("must be one label that is followed by {suffix}"),
        ));
    }
    change.forbid_all(&causes)
}

/// The end of the name of a schema, such as `.widgets.example.com`.
pub(super) fn schema_suffix(plural: &Value, group: &Value) -> String {
    format!(".{}.{}", plural.text(), if group.text().is_empty() { "core" } else { group.text() })
}

fn check_definition(definition: &Value, old: &Value) -> Vec<Value> {
    let spec = &definition["spec"];
    let mut causes = check_names(&spec["names"]);
    let group = spec["group"].text();
    if !(group.is_empty() || is_subdomain(group) && group.contains('.')) {
        causes.push(cause("Invalid", "spec.group", "should be a domain with at least one dot"));
    }
    let is_protected =
        [".k8s.io", ".kubernetes.io"].iter().any(|domain| format!(".{group}").ends_with(domain));
    if is_protected && definition["metadata"]["annotations"]["api-approved.kubernetes.io"].is_null()
    {
        causes.push(cause(
            "Required",
            "metadata.annotations[api-approved.kubernetes.io]",
            "the group is protected",
        ));
    }
    let versions = spec["versions"].items();
    if versions.iter().filter(|version| version["storage"] == true).count() != 1 {
        causes.push(cause(
            "Invalid",
            "spec.versions",
            "must have exactly one version marked as storage version",
        ));
    }
    let mut seen = HashSet::new();
    for (index, version) in versions.iter().enumerate() {
        let name = version["name"].text();
        if !is_identifier(name) || !seen.insert(name) {
            causes.push(cause(
                "Invalid",
                &format!("spec.versions[{index}].name"),
                "must be a unique lowercase label",
            ));
        }
        // A stored schema stays acceptable, even if it was admitted under other rules.
        let schema = version_schema(version);
        if !old["spec"]["versions"].items().iter().any(|stored| version_schema(stored) == schema) {
            causes.extend(check_structure(
                schema,
                &format!("spec.versions[{index}].schema.openAPIV3Schema"),
            ));
        }
    }
    causes
}

fn check_names(names: &Value) -> Vec<Value> {
    let mut causes = Vec::new();
    for field in ["plural", "singular", "kind", "listKind"] {
        let name = names[field].text();
        let path = format!("spec.names.{field}");
        let name = if matches!(field, "kind" | "listKind") {
            name.to_lowercase()
        } else {
            name.to_owned()
        };
        if name.is_empty() {
            causes.push(cause("Required", &path, "Required value"));
        } else if !is_identifier(&name) {
            causes.push(cause("Invalid", &path, "must be an RFC 1035 label"));
        }
    }
    if names["kind"] == names["listKind"] {
        causes.push(cause(
            "Invalid",
            "spec.names.listKind",
            "kind and listKind may not be the same",
        ));
    }
    causes
}

/// Returns the first reason why a schema is not structural.
fn check_structure(schema: &Value, path: &str) -> Option<Value> {
    if let Some(message) = structural_fault(schema) {
        return Some(cause("Invalid", path, &message));
    }
    let properties =
        schema["properties"].members().map(|(name, child)| (format!("properties[{name}]"), child));
    let others = ["items", "additionalProperties"].map(|name| (name.to_owned(), &schema[name]));
    let mut children = properties.chain(others.into_iter().filter(|(_, child)| child.is_object()));
    children.find_map(|(step, child)| check_structure(child, &format!("{path}.{step}")))
}

fn structural_fault(schema: &Value) -> Option<String> {
    if let Some(keyword) = UNSUPPORTED.iter().find(|keyword| schema.get(**keyword).is_some()) {
        return Some(format!("{keyword} is not supported"));
    }
    if let Err(reason) = re2::translate(schema["pattern"].text()) {
        return Some(format!("pattern must be a valid regular expression: {reason}"));
    }
    let is_open = schema["x-kubernetes-preserve-unknown-fields"] == true
        || schema["x-kubernetes-int-or-string"] == true;
    let has_type = matches!(
        schema["type"].text(),
        "array" | "boolean" | "integer" | "number" | "object" | "string"
    );
    let has_properties = schema["properties"].members().next().is_some();
    let items = &schema["items"];
    let is_always_set = |key: &Value| {
        items["required"].items().contains(key) || !property(items, key.text())["default"].is_null()
    };
    let message = if !(has_type || is_open && schema["type"].is_null()) {
        "type must be one of array, boolean, integer, number, object and string"
    } else if schema["type"] == "array" && !items.is_object() {
        "items must be specified"
    } else if schema["uniqueItems"] == true {
        "uniqueItems cannot be set to true"
    } else if has_properties
        && !matches!(schema["additionalProperties"], Value::Null | Value::Bool(true))
    {
        "additionalProperties and properties are mutually exclusive"
    } else if !schema["x-kubernetes-list-map-keys"].items().iter().all(is_always_set) {
        "the keys in x-kubernetes-list-map-keys must be required, or have a default"
    } else if !has_valid_default(schema) {
        "default must satisfy the schema"
    } else {
        return None;
    };
    Some(message.to_owned())
}

fn has_valid_default(schema: &Value) -> bool {
    schema["default"].is_null()
        || Schema::new(json!({"properties": {"value": schema}}), &Value::Null).is_ok_and(
            |wrapper| {
                let findings = wrapper.complete(&mut json!({"value": schema["default"]}));
                findings.causes.is_empty() && findings.warnings.is_empty()
            },
        )
}
