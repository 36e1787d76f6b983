//! The difference of two objects.

use serde_json::{Map, Value};

use crate::kind::{Kind, to_json};

/// Returns the JSON merge patch (RFC 7396) that turns `before` into `after`, for kube's
/// `Patch::Merge`.
///
/// The patch only contains properties that differ, with `null` for any that were removed. Changed
/// lists are replaced entirely, and a merge patch can't set a property to `null`. Neither object is
/// validated against its schema.
///
/// `before` is usually the object as you read it. If it's `Default::default()`, the patch contains
/// the non-empty fields of `after` and its `spec`.
///
/// A patch can have unexpected results in the cluster in three cases:
///
/// - **A modified list is replaced entirely.** Items that another client added in the meantime are
///   lost. To make the patch fail instead, add `metadata.resourceVersion` to it.
/// - **A struct that's missing from `before` is sent with all its required properties**, including
///   any you left empty. They overwrite the values in the cluster.
/// - **If `before` is `Default::default()`, empty values look unchanged.** For example, setting a
///   required `replicas` field to `0` produces no patch. Fetch the object before making such a
///   change.
pub fn merge_patch<K: Kind>(before: &K, after: &K) -> Value {
    let mut old = to_json(before);
    let mut new = to_json(after);
    // Nothing is known about the `spec` in the cluster then, so the empty values of required fields
    // must not look new.
    if before.has_placeholder_spec()
        && let Some(empty) = K::zero().write().get("spec")
    {
        for object in [&mut old, &mut new].into_iter().filter_map(Value::as_object_mut) {
            object.entry("spec").or_insert_with(|| empty.clone());
        }
    }
    difference(&old, new)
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
