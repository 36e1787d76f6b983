//! The validation that Kubernetes does in code: metadata, and the parts of its own kinds that no
//! schema describes.

use super::{Change, added_finalizers};
use crate::access::{ACCOUNT_NAME, TOKEN_TYPE};
use crate::failure::cause;
use crate::json::ValueExt as _;
use crate::names::{is_data_key, is_qualified, is_subdomain};
use crate::state::is_deleting;
use crate::table;
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;

/// Fields that cannot change: the table, the pointer, and the field that the error names.
const IMMUTABLE: [(&str, &str, &str); 7] = [
    (table::BINDINGS, "/spec/reference", "spec.reference"),
    (table::DEFINITIONS, "/spec/scope", "spec.scope"),
    (table::ROLE_BINDINGS, "/roleRef", "roleRef"),
    (table::SECRETS, "/type", "type"),
    (table::SLICES, "/spec/export", "spec.export"),
    (table::WORKSPACES, "/spec/type/name", "spec.type"),
    (table::WORKSPACES, "/spec/type/path", "spec.type"),
];
/// The limits of Kubernetes, in bytes.
const MAX_ANNOTATIONS: usize = 256 << 10;
const MAX_DATA: usize = 1 << 20;

pub(super) fn validate(change: Change<'_>, new: &Value) -> Vec<Value> {
    let mut causes =
        if change.old.is_null() { check_name(change) } else { check_update(change, new) };
    causes.extend(check_metadata(change, new));
    match change.key().table.as_str() {
        table::CONFIG_MAPS | table::SECRETS => causes.extend(check_data(change, new)),
        table::ROLES => causes.extend(check_rules(new)),
        table::ROLE_BINDINGS => causes.extend(check_subjects(new)),
        _ => {}
    }
    causes
}

fn check_name(change: Change<'_>) -> Vec<Value> {
    let key = change.key();
    // Names of roles may contain anything that fits into a path.
    let is_role = matches!(key.table.as_str(), table::ROLES | table::ROLE_BINDINGS)
        && !key.name.contains(['/', '%']);
    match key.name.len() {
        0 => vec![cause("Required", "metadata.name", "name or generateName is required")],
        1..=253 if is_role || is_subdomain(&key.name) => {
            change.scope.kind.schema.check_name(&key.name)
        }
        _ => vec![cause("Invalid", "metadata.name", "must be a lowercase RFC 1123 subdomain")],
    }
}

fn check_update(change: Change<'_>, new: &Value) -> Vec<Value> {
    let old = change.old;
    if is_deleting(old) && added_finalizers(old, new).next().is_some() {
        // Kubernetes reports it twice.
        return vec![
            cause(
                "Forbidden",
                "metadata.finalizers",
                "cannot be added while the object is being deleted"
            );
            2
        ];
    }
    let changed = IMMUTABLE.iter().filter(|(table, pointer, _)| {
        *table == change.key().table && old.pointer(pointer) != new.pointer(pointer)
    });
    changed.map(|(.., field)| cause("Invalid", field, "is immutable")).collect()
}

fn check_metadata(change: Change<'_>, new: &Value) -> Vec<Value> {
    let metadata = &new["metadata"];
    let mut causes = Vec::new();
    let unqualified = |field: &str, name: &str| {
        cause("Invalid", field, &format!("{name:?} is not a qualified name"))
    };
    let mut labels = metadata["labels"].members().map(|(key, _)| key);
    causes.extend(
        labels.find(|key| !is_qualified(key)).map(|key| unqualified("metadata.labels", key)),
    );
    let mut annotations = metadata["annotations"].members().map(|(key, _)| key.to_lowercase());
    causes.extend(
        annotations
            .find(|key| !is_qualified(key))
            .map(|key| unqualified("metadata.annotations", &key)),
    );
    let size: usize =
        metadata["annotations"].members().map(|(key, value)| key.len() + value.text().len()).sum();
    if size > MAX_ANNOTATIONS {
        causes.push(cause(
            "TooLong",
            "metadata.annotations",
            &format!("may not be more than {MAX_ANNOTATIONS} bytes"),
        ));
    }
    // Outside the core group, a finalizer without a domain gets only a warning.
    let is_core = change.scope.kind.group.is_empty();
    let is_standard = |name: &str| matches!(name, "kubernetes" | "orphan" | "foregroundDeletion");
    let is_valid =
        |name: &str| is_qualified(name) && (!is_core || name.contains('/') || is_standard(name));
    let mut finalizers = added_finalizers(change.old, new).map(Value::text);
    causes.extend(
        finalizers
            .find(|name| !is_valid(name))
            .map(|name| unqualified("metadata.finalizers", name)),
    );
    causes
}

fn check_data(change: Change<'_>, new: &Value) -> Vec<Value> {
    let old = change.old;
    let mut causes = Vec::new();
    let mut size = 0;
    for field in ["data", "binaryData"] {
        let is_encoded = field == "binaryData" || change.key().table == table::SECRETS;
        let length = |text: &str| {
            if is_encoded {
                BASE64_STANDARD.decode(text).unwrap_or_default().len()
            } else {
                text.len()
            }
        };
        size += new[field].members().map(|(_, value)| length(value.text())).sum::<usize>();
        if let Some((key, _)) = new[field].members().find(|(key, _)| !is_data_key(key)) {
            causes.push(cause(
                "Invalid",
                &format!("{field}[{key}]"),
                "must consist of letters, digits, '-', '_' and '.'",
            ));
        }
    }
    if size > MAX_DATA {
        causes.push(cause("TooLong", "data", &format!("may not be more than {MAX_DATA} bytes")));
    }
    for field in ["data", "binaryData", "immutable"] {
        if old["immutable"] == true && old[field] != new[field] {
            causes.push(cause("Forbidden", field, "field is immutable when `immutable` is set"));
        }
    }
    if new["type"] == TOKEN_TYPE && new["metadata"]["annotations"][ACCOUNT_NAME].text().is_empty() {
        causes.push(cause(
            "Required",
            &format!("metadata.annotations[{ACCOUNT_NAME}]"),
            "is required",
        ));
    }
    causes
}

fn check_rules(role: &Value) -> Option<Value> {
    let is_valid = |rule: &Value| {
        let has = |field: &str| !rule[field].items().is_empty();
        let is_for_paths = has("nonResourceURLs")
            && !has("apiGroups")
            && !has("resources")
            && !has("resourceNames");
        has("verbs")
            && (is_for_paths || !has("nonResourceURLs") && has("apiGroups") && has("resources"))
    };
    let index = role["rules"].items().iter().position(|rule| !is_valid(rule))?;
    Some(cause(
        "Invalid",
        &format!("rules[{index}]"),
        "needs verbs, and either apiGroups and resources or nonResourceURLs",
    ))
}

fn check_subjects(binding: &Value) -> Option<Value> {
    let is_valid = |subject: &Value| match (subject["kind"].text(), subject["apiGroup"].text()) {
        ("ServiceAccount", group) => group.is_empty() && !subject["namespace"].text().is_empty(),
        (_, group) => matches!(group, "" | "rbac.authorization.k8s.io"),
    };
    let index = binding["subjects"].items().iter().position(|subject| !is_valid(subject))?;
    let message = "a service account has a namespace and no apiGroup; the apiGroup of others is \
                   rbac.authorization.k8s.io";
    Some(cause("Invalid", &format!("subjects[{index}]"), message))
}
