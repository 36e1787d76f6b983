//! The difference of two objects.

use std::fmt;

use serde_json::{Map, Value};

use crate::kind::{Kind, to_json};

/// Returns the JSON merge patch (RFC 7396) that turns `before` into `after`, for kube's
/// `Patch::Merge`. `before` is the object as you read it.
///
/// The patch only contains properties that differ, with `null` for any that were removed, so it
/// can't set a property to `null`. A new struct is sent with all its required properties. Neither
/// object is validated against its schema.
///
/// A list can only be replaced entirely, so a patch that changes one contains `before`'s
/// `resourceVersion`. If the object has changed since, the API server responds with 409 instead of
/// erasing another writer's items. Read the object again then, as a controller's retry does. An
/// object that you built yourself has no version, so its patch has no such precondition.
///
/// # Errors
///
/// Fails if `before` is an empty object such as `Default::default()`, since its empty values say
/// nothing about those in the cluster. To patch without reading, use `serde_json::json!`.
pub fn merge_patch<K: Kind>(before: &K, after: &K) -> Result<Value, PatchError> {
    let version = before.meta().resource_version.as_deref();
    if version.is_none() && is_empty(before) {
        return Err(PatchError(()));
    }

    let old = to_json(before);
    let mut patch = difference(&old, to_json(after));
    if let Some(version) = version.filter(|_| replaces_list(&old, &patch)) {
        patch["metadata"]["resourceVersion"] = version.into();
    }
    Ok(patch)
}

/// The error returned when [`merge_patch`] starts from an empty object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PatchError(());

impl fmt::Display for PatchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(
            "cannot compute a patch from an empty object; read the object first, or write the \
             patch with `serde_json::json!`",
        )
    }
}

impl std::error::Error for PatchError {}

/// Returns true if the program has set nothing but metadata.
fn is_empty<K: Kind>(object: &K) -> bool {
    let (own, empty) = (object.write(), K::zero().write());
    let mut properties = own.as_object().into_iter().flatten();
    properties.all(|(name, value)| name == "metadata" || empty.get(name) == Some(value))
}

fn difference(old: &Value, new: Value) -> Value {
    let (old, new) = match (old, new) {
        (Value::Object(old), Value::Object(new)) => (old, new),
        (_, replacement) => return replacement,
    };
    let removed = old.keys().filter(|name| !new.contains_key(*name));
    let mut patch: Map<String, Value> = removed.map(|name| (name.clone(), Value::Null)).collect();
    for (name, value) in new {
        match old.get(&name) {
            Some(earlier) if *earlier == value => {}
            Some(earlier) => drop(patch.insert(name, difference(earlier, value))),
            None => drop(patch.insert(name, value)),
        }
    }
    Value::Object(patch)
}

/// Adding a list counts too, since another writer may have added it first.
fn replaces_list(old: &Value, patch: &Value) -> bool {
    let mut properties = patch.as_object().into_iter().flatten();
    old.is_array()
        || patch.is_array()
        || properties.any(|(name, inner)| replaces_list(&old[name], inner))
}
