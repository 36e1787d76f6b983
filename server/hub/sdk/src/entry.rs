//! Reads the catalogue entry of a provider.

use crate::manifest::read_objects;
use counterpart_hub_protocol::{INVALID_PREFIX, PUBLIC_PATHS, has_invalid_prefix};
use hub_crds::CatalogEntry;
use hub_crds::counterpart_kube::Unrecognized;
use kube::core::ObjectMeta;
use serde::Deserialize;
use serde_json::Value;

const ANNOTATION_PREFIX: &str = "providers.kedge.faros.sh/";
/// The verbs of requests, and those that Kubernetes and kcp check in addition.
const VERBS: &str = "* get list watch create update patch delete deletecollection \
    access approve attest bind escalate impersonate initialize sign use";

pub(crate) struct Entry {
    pub(crate) object: CatalogEntry,
    /// Names each part of the text that has no effect.
    pub(crate) warnings: Vec<String>,
}

impl Entry {
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let is_entry =
            |object: &Value| object["kind"].is_null() || object["kind"] == "CatalogEntry";
        let (entries, others): (Vec<_>, Vec<_>) =
            read_objects(text)?.into_iter().partition(is_entry);
        let [mut written] = <[Value; 1]>::try_from(entries).map_err(|entries| {
            match (entries.len(), others.first()) {
                (0, Some(other)) => {
                    format!("expected the kind \"CatalogEntry\", found {}", other["kind"])
                }
                (count, _) => format!("expected one CatalogEntry, found {count}"),
            }
        })?;
        check_annotations(&mut written)?;
        // The status in a file from `kubectl get` is the hub's to write.
        written["status"] = Value::Null;
        let mut object = read_entry(&written)?;

        let mut ignored: Vec<_> = others
            .iter()
            .map(|other| format!("the object of the kind {}", other["kind"]))
            .collect();
        ignored.extend(
            dropped_fields(&written, &object.to_json(), "")
                .iter()
                .map(|path| format!("the field `{path}`")),
        );
        let annotations =
            object.metadata.annotations.iter().flat_map(|annotations| annotations.keys());
        let unknown =
            annotations.filter(|name| name.starts_with(ANNOTATION_PREFIX) && *name != PUBLIC_PATHS);
        ignored.extend(unknown.map(|name| format!("the annotation `{name}`")));
        ignored.extend(unknown_verbs(&object));
        let mut warnings: Vec<_> = ignored
            .iter()
            .map(|part| format!("the catalogue entry: {part} is not supported, and has no effect"))
            .collect();
        if written["metadata"]["annotations"][PUBLIC_PATHS].as_str().is_some_and(has_invalid_prefix)
        {
            warnings.push(INVALID_PREFIX.to_owned());
        }

        // A file from `kubectl get` describes an object that may no longer exist.
        object.metadata.resource_version = None;
        object.metadata.uid = None;
        object.metadata.managed_fields = None;
        Ok(Self { object, warnings })
    }
}

/// Validates the entry, and leaves out the fields that its definition doesn't have.
fn read_entry(written: &Value) -> Result<CatalogEntry, String> {
    let mut entry = CatalogEntry::deserialize(written).map_err(|error| error.to_string())?;
    // `validate` leaves the metadata to the API server, which would never see the unreadable parts.
    Option::<ObjectMeta>::deserialize(&written["metadata"])
        .map_err(|error| format!("`metadata`: {error}"))?;
    entry.validate().map_err(|violations| violations.to_string())?;
    if entry.metadata.name.is_none() {
        return Err("`metadata.name` must be set to the provider's name".to_owned());
    }

    for fields in unrecognized_fields(&mut entry) {
        *fields = Unrecognized::default();
    }
    Ok(entry)
}

/// Returns the `unrecognized` field of every struct in the entry, except for the status.
fn unrecognized_fields(entry: &mut CatalogEntry) -> Vec<&mut Unrecognized> {
    let spec = &mut entry.spec;
    let mut all = vec![&mut entry.unrecognized, &mut spec.unrecognized];
    all.extend(spec.dependencies.iter_mut().flatten().map(|other| &mut other.unrecognized));
    all.extend(spec.backend.as_mut().map(|backend| &mut backend.unrecognized));
    if let Some(ui) = &mut spec.ui {
        all.push(&mut ui.unrecognized);
        all.extend(ui.children.iter_mut().flatten().map(|child| &mut child.unrecognized));
    }
    if let Some(export) = &mut spec.api_export {
        all.push(&mut export.unrecognized);
        let claims = export.permission_claims.iter_mut().flatten();
        all.extend(claims.map(|claim| &mut claim.unrecognized));
    }
    all
}

fn unknown_verbs(entry: &CatalogEntry) -> Vec<String> {
    let claims =
        entry.spec.api_export.iter().flat_map(|export| export.permission_claims.iter().flatten());
    let unknown = claims.flat_map(|claim| {
        let verbs =
            claim.verbs.iter().filter(|verb| !VERBS.split(' ').any(|known| known == verb.as_str()));
        verbs.map(|verb| format!("the verb `{verb}` of the claim on `{}`", claim.resource))
    });
    unknown.collect()
}

/// An annotation without a value is empty, as it is for `kubectl`.
fn check_annotations(entry: &mut Value) -> Result<(), String> {
    for (name, value) in entry
        .pointer_mut("/metadata/annotations")
        .and_then(Value::as_object_mut)
        .into_iter()
        .flatten()
    {
        match value {
            Value::Null => *value = "".into(),
            Value::String(_) => {}
            _ => {
                return Err(format!(
                    "the annotation `{name}` must be a string; put its value in quotes"
                ));
            }
        }
    }
    Ok(())
}

/// The paths of the fields that were written, but that the type of the entry has not kept.
fn dropped_fields(written: &Value, kept: &Value, path: &str) -> Vec<String> {
    match written {
        Value::Object(fields) => {
            let dropped =
                fields.iter().filter(|(_, value)| !value.is_null()).flat_map(|(name, value)| {
                    let path =
                        if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
                    match kept.get(name) {
                        Some(kept) => dropped_fields(value, kept, &path),
                        None => vec![path],
                    }
                });
            dropped.collect()
        }
        Value::Array(items) => {
            let items = items.iter().enumerate();
            items
                .flat_map(|(index, item)| {
                    dropped_fields(item, &kept[index], &format!("{path}[{index}]"))
                })
                .collect()
        }
        _ => Vec::new(),
    }
}
