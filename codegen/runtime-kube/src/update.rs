//! Applies the rules in CEL to an object, together with the one that it replaces.

use std::collections::HashSet;

use serde_json::Value;

use crate::kind::{Kind, to_json};
use crate::{Violation, Violations};

/// Validates `after` like its `validate` method, treating `before` as the object currently in the
/// cluster.
///
/// With the `cel` feature, this includes rules that use `oldSelf`, such as immutability rules.
pub fn validate_update<K: Kind>(before: &K, after: &K) -> Result<(), Violations> {
    let new = to_json(after);
    let mut violations = K::schema().violations(new.clone());
    violations.extend(broken_rules::<K>(new, Some(to_json(before))));
    Violations::of(violations)
}

/// The rules that an object breaks. `json` is its present form.
pub(crate) fn rule_violations<K: Kind>(object: &K, json: &Value) -> Vec<Violation> {
    if !K::rules().are_present::<K>() {
        return Vec::new();
    }
    // Only the same `resourceVersion` proves that it replaces the original. It could be the
    // template of a new object.
    let version = |object: &Value| {
        object.pointer("/metadata/resourceVersion").filter(|text| **text != "").cloned()
    };
    let replaced = object
        .rest()
        .as_read()
        .filter(|old| version(old).is_some() && version(old) == version(json));
    broken_rules::<K>(json.clone(), replaced)
}

/// Like [`rule_violations`], without those that the object was read with. Reading evaluates no
/// rule, so that watching many objects stays cheap.
pub(crate) fn new_rule_violations<K: Kind>(object: &K, json: &Value) -> Vec<Violation> {
    let mut violations = rule_violations(object, json);
    // A partial object for server-side apply lacks values that its rules read.
    violations.retain(Violation::stops_writing);
    if !violations.is_empty()
        && let Some(original) = object.rest().as_read()
    {
        let earlier = broken_rules::<K>(original.clone(), Some(original));
        let known: HashSet<u64> = earlier.iter().map(Violation::fingerprint).collect();
        violations.retain(|violation| !known.contains(&violation.fingerprint()));
    }
    violations
}

fn broken_rules<K: Kind>(mut new: Value, mut old: Option<Value>) -> Vec<Violation> {
    old.iter_mut().chain([&mut new]).for_each(|object| K::schema().apply_defaults(object));
    K::rules().violations::<K>(&new, old.as_ref())
}
