//! Imports an unrecorded resource into the state, without editing the module.
//!
//! `tofu import` runs on a draft of the state, so that the caller can check the object before it's
//! recorded, and a failure changes nothing.

use std::collections::BTreeSet;
use std::fmt;

use serde_json::Value;

use crate::error::Error;
use crate::messages::{self, Creations};
use crate::state::{State, instance_address, items, text};
use crate::unrecorded::KEPT_LOG;
use crate::variables::Variables;
use crate::workspace::{VARIABLES, Workspace};

pub(crate) const DRAFT: &str = "import.tfstate";

/// An existing object that's about to be imported. `Debug` omits its IDs, which can be secret.
#[derive(Clone)]
pub struct ImportedObject {
    address: String,
    resource_type: String,
    /// The import ID and the `id` attribute, which can differ, as JSON.
    ids: BTreeSet<String>,
}

/// An import that isn't in the state until it's passed to [`Workspace::finish_import`].
#[derive(Debug)]
pub struct DraftImport {
    object: ImportedObject,
    state: State,
}

impl ImportedObject {
    /// The address that the object is imported to.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Returns the address at which a state records an object with the same type and ID. That can
    /// be a different object, such as a database with the same name on another server.
    pub fn find_in<'s>(&self, state: &'s State) -> Option<&'s str> {
        self.ids.iter().find_map(|id| state.find(&self.resource_type, id))
    }

    pub(crate) fn new(address: &str, resource_type: &str, ids: [&Value; 2]) -> Self {
        let ids = ids.into_iter().filter(|id| is_id(id)).map(Value::to_string).collect();
        Self { address: address.to_owned(), resource_type: resource_type.to_owned(), ids }
    }
}

impl fmt::Debug for ImportedObject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ImportedObject").field("address", &self.address).finish_non_exhaustive()
    }
}

impl DraftImport {
    /// The object that OpenTofu found.
    pub fn object(&self) -> &ImportedObject {
        &self.object
    }
}

impl Workspace {
    /// Looks up an [unrecorded](Self::unrecorded) resource by its import ID. Changes nothing.
    /// An address that the state doesn't record needn't be listed, so that an operator can correct
    /// a mistaken [`declare_absent`](Self::declare_absent).
    ///
    /// If the resource is a replacement, and the old object wasn't deleted yet, that object stays
    /// in the state as a deposed object, so the next plan deletes it.
    pub async fn draft_import(
        &mut self,
        variables: &Variables,
        address: &str,
        id: &str,
    ) -> Result<DraftImport, Error> {
        self.settle().await?;
        self.prepare(variables).await?;

        // OpenTofu only imports to an address that's empty.
        let mut replaced = Vec::new();
        self.folder.remove(DRAFT)?;
        if let Some(state) = self.state()? {
            let mut file = parse(state.as_bytes())?;
            replaced = take_objects(&mut file, address);
            if !replaced.is_empty() {
                self.require_unrecorded(address).await?;
            }
            self.folder.write(DRAFT, file.to_string().as_bytes())?;
        }

        let log = messages::creations(&self.folder.read(KEPT_LOG)?.unwrap_or_default());
        replaced.retain(|old| outlived_the_apply(old, address, &log));

        let state = self.path_flag("-state", DRAFT);
        let values = self.path_flag("-var-file", VARIABLES);
        let flags = ["-no-color", "-input=false", "-backup=-", &state, &values];
        let arguments = [&["import"][..], &flags, &["--", address, id]].concat();
        let imported = self.run_initialized(&arguments).await;
        let written = self.folder.read(DRAFT)?.unwrap_or_default();
        self.folder.remove(DRAFT)?;
        imported?;

        complete_draft(parse(&written)?, address, id, replaced)
    }

    /// Records an import, and takes its resource off the unrecorded list. The state must not have
    /// changed since the draft was made.
    pub fn finish_import(&mut self, draft: &DraftImport) -> Result<(), Error> {
        self.replace_state(&draft.state)?;
        self.folder.remove_unrecorded(&draft.object.address)
    }
}

/// Returns true if there's evidence that a replaced object still exists.
///
/// One that's gone mustn't stay in the state: a provider that looks objects up by name would take
/// the replacement for it, and delete that.
fn outlived_the_apply(old: &Value, address: &str, log: &Creations) -> bool {
    // A creation without a logged deletion proves nothing: the old object may have vanished before.
    let is_deleted_last = old["create_before_destroy"] == true;
    !old["deposed"].is_null() || (is_deleted_last && !log.deleted.contains(address))
}

/// Checks the state that `tofu import` wrote, and puts back the objects that were at the address.
fn complete_draft(
    mut file: Value,
    address: &str,
    import_id: &str,
    replaced: Vec<Value>,
) -> Result<DraftImport, Error> {
    let missing = || Error::Failed(format!("the import didn't add `{address}` to the state"));
    let (position, resource, instance) = objects(&file)
        .find(|(_, resource, it)| is_at(resource, it, address))
        .ok_or_else(missing)?;
    let id = instance["attributes"]["id"].clone();
    let object = ImportedObject::new(address, text(&resource["type"]), [&import_id.into(), &id]);

    // Deleting the resource at either address would take the object away from the other.
    for (_, other, other_instance) in objects(&file) {
        let is_same_object = other["type"] == resource["type"]
            && other["provider"] == resource["provider"]
            && other_instance["provider"] == instance["provider"]
            && is_id(&id)
            && other_instance["attributes"]["id"] == id
            && !are_distinct(&other_instance["attributes"], &instance["attributes"], import_id);
        if is_same_object && !is_at(other, other_instance, address) {
            return Err(Error::State(format!(
                "failed to import `{address}`: the state already records this object as `{}`",
                instance_address(other, other_instance)
            )));
        }
    }

    if let Some(instances) = file["resources"][position]["instances"].as_array_mut() {
        // Unless its ID differs, an old object may be the imported one, which mustn't be deleted.
        let others = replaced.into_iter().filter(|old| {
            let old_id = &old["attributes"]["id"];
            is_id(old_id) && is_id(&id) && *old_id != id
        });
        for (number, mut old) in others.enumerate() {
            old["deposed"] = format!("{:08x}", number + 1).into();
            instances.push(old);
        }
    }
    Ok(DraftImport { object, state: State::from_bytes(file.to_string().into_bytes())? })
}

/// Returns true if the import ID names another parent than that of a recorded object with the same
/// `id`, as `b/key` does for the key of bucket `a`.
///
/// Attributes outside the import ID prove nothing, since they may have changed since the last
/// apply.
fn are_distinct(recorded: &Value, imported: &Value, import_id: &str) -> bool {
    let Some((before, after)) = import_id.split_once(text(&imported["id"])) else { return false };
    recorded.as_object().into_iter().flatten().any(|(name, value)| {
        let (old, new) = (text(value), text(&imported[name]));
        let is_in_import_id = !new.is_empty() && (before.contains(new) || after.contains(new));
        is_in_import_id && !old.is_empty() && old != new
    })
}

/// Removes the current and deposed objects at an address from a state file, and returns them.
fn take_objects(file: &mut Value, address: &str) -> Vec<Value> {
    let mut taken = Vec::new();
    for resource in file["resources"].as_array_mut().into_iter().flatten() {
        let instances = items(&resource["instances"]).iter().cloned();
        let (matching, others): (Vec<_>, Vec<_>) =
            instances.partition(|instance| is_at(resource, instance, address));
        resource["instances"] = others.into();
        taken.extend(matching);
    }
    taken
}

/// Each managed object in a state file, after its resource's position and its resource.
fn objects(file: &Value) -> impl Iterator<Item = (usize, &Value, &Value)> {
    let resources = items(&file["resources"]).iter().enumerate();
    resources.filter(|(_, resource)| resource["mode"] == "managed").flat_map(|(at, resource)| {
        items(&resource["instances"]).iter().map(move |instance| (at, resource, instance))
    })
}

fn is_at(resource: &Value, instance: &Value, address: &str) -> bool {
    resource["mode"] == "managed" && instance_address(resource, instance) == address
}

/// Some resource types have no `id` attribute, and `random_password` sets it to `none`.
fn is_id(value: &Value) -> bool {
    !value.is_null() && value != "" && value != "none"
}

fn parse(state: &[u8]) -> Result<Value, Error> {
    serde_json::from_slice(state)
        .map_err(|_| Error::Failed("its state isn't valid JSON".to_owned()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn objects_with_one_id_are_distinct_if_their_parents_differ() {
        let recorded = json!({ "id": "key", "bucket": "a", "etag": "old" });
        let imported = |bucket: &str| json!({ "id": "key", "bucket": bucket, "etag": "new" });

        assert!(are_distinct(&recorded, &imported("b"), "b/key"));
        assert!(!are_distinct(&recorded, &imported("a"), "a/key"));
    }

    #[test]
    fn an_object_that_may_have_vanished_is_not_kept() {
        let log = Creations { started: ["a.b".to_owned()].into(), ..Creations::default() };

        assert!(!outlived_the_apply(&json!({}), "a.b", &log));
        assert!(outlived_the_apply(&json!({ "create_before_destroy": true }), "a.b", &log));
    }
}
