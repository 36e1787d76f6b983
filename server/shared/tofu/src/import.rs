//! Imports an unrecorded resource into the state, without editing the module.
//!
//! `tofu import` runs on a draft of the state, so that the caller can check the object before it's
//! recorded, and a failure changes nothing.

use std::collections::BTreeSet;
use std::fmt;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::corrections::{Baseline, History};
use crate::error::Error;
use crate::messages::{self, Creations};
use crate::secrets::Secrets;
use crate::state::{State, instance_address, items, properties, text};
use crate::state_file::{is_at, objects, parse, put_objects, take_objects, to_state};
use crate::variables::Variables;
use crate::workspace::{VARIABLES, Workspace};

pub(crate) const DRAFT: &str = "import.tfstate";

/// How `tofu import` fails if an expression needs resources that aren't in the state yet.
const NEEDS_OTHER_RESOURCES: [&str; 3] =
    ["Invalid for_each argument", "Invalid count argument", "Invalid index"];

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
    history: History,
    /// Whether it takes the object of an earlier import out of the state.
    forgets_object: bool,
    warning: Option<String>,
}

/// Another instance whose state records an object with the same type and ID as an imported one.
#[derive(Debug)]
pub struct Owner {
    directory: PathBuf,
    recorded_as: String,
    imported_as: String,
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

    /// Searches the states in other instances' directories with [`find_in`](Self::find_in). Fails
    /// if a state can't be read, since it might record the object.
    pub fn find_owner(
        &self,
        directories: impl IntoIterator<Item = PathBuf>,
    ) -> Result<Option<Owner>, Error> {
        for directory in directories {
            let state = State::read(&directory).map_err(|error| {
                Error::State(format!("failed to check who manages `{}`: {error}", self.address))
            })?;
            if let Some(address) = state.as_ref().and_then(|state| self.find_in(state)) {
                let recorded_as = address.to_owned();
                let imported_as = self.address.clone();
                return Ok(Some(Owner { directory, recorded_as, imported_as }));
            }
        }
        Ok(None)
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

    /// Tells an operator what was imported, and how to check it. The text contains no IDs.
    pub fn note(&self) -> String {
        let ImportedObject { address, resource_type, .. } = &self.object;
        let earlier = if self.forgets_object {
            "; the object that you imported there earlier was forgotten and left untouched"
        } else {
            ""
        };
        format!(
            "imported `{address}` (type `{resource_type}`){earlier}; before you apply, check that \
             the plan doesn't rename or replace the imported object, and if it's the wrong one, \
             correct it with `--import` or `--absent`"
        )
    }

    /// Warns if the interrupted apply logged another ID for this address. The text contains no IDs.
    pub fn warning(&self) -> Option<&str> {
        self.warning.as_deref()
    }
}

impl Owner {
    /// The directory with the owner's state.
    pub fn directory(&self) -> &Path {
        &self.directory
    }

    /// Explains why the import is refused, given the owner's name for operators.
    pub fn refusal(&self, name: &str) -> String {
        format!(
            "refusing to import `{}`, because {name} already manages an object with the same type \
             and ID, as `{}`",
            self.imported_as, self.recorded_as
        )
    }
}

impl Workspace {
    /// Looks up an [unrecorded](Self::unrecorded) resource by its import ID. Changes nothing.
    /// An address that the state doesn't record needn't be listed, so that an operator can correct
    /// a mistaken [`declare_absent`](Self::declare_absent). Neither does one with a
    /// [recent decision](Self::recent_decisions). An object that it imported is then forgotten.
    ///
    /// If the resource is a replacement, and the old object wasn't deleted yet, that object stays
    /// in the state as a deposed object, so the next plan deletes it.
    pub async fn draft_import(
        &mut self,
        variables: &Variables,
        address: &str,
        id: &str,
    ) -> Result<DraftImport, Error> {
        let Baseline { file, mut history, undone } = self.baseline(address).await?;
        self.prepare(variables).await?;

        // OpenTofu only imports to an address that's empty.
        let mut replaced = Value::Null;
        self.folder.remove(DRAFT)?;
        if let Some(mut file) = file {
            replaced = take_objects(&mut file, address);
            self.folder.write(DRAFT, file.to_string().as_bytes())?;
        }
        history.keep_original(address, &replaced);

        let state = self.path_flag("-state", DRAFT);
        let values = self.path_flag("-var-file", VARIABLES);
        let flags = ["-no-color", "-input=false", "-backup=-", &state, &values];
        let arguments = [&["import"][..], &flags, &["--", address, id]].concat();
        let imported = self.run_initialized(&arguments).await;
        let written = self.folder.read(DRAFT)?.unwrap_or_default();
        self.folder.remove(DRAFT)?;
        imported.map_err(|error| explain_failure(error, id))?;

        let mut file = parse(&written)?;
        let (object, attributes) = check_draft(&file, address, id)?;
        let log = self.folder.interrupted_creations()?;
        let other_id = log.finished.get(address).filter(|logged| logged.contradicts(&attributes));
        let warning = other_id.map(|_| {
            self.folder.contradiction(&format!(
                "the object imported as `{address}` has a different ID than the one that the \
                 last interrupted apply on this machine created, so it may be someone else's"
            ))
        });

        if let Some(old_objects) = replaced.get_mut("instances").and_then(Value::as_array_mut) {
            old_objects.retain(|old| outlived_the_apply(old, address, &log));
            depose(old_objects, &attributes["id"]);
        }
        put_objects(&mut file, &replaced);
        let forgets_object = undone.is_some_and(|undone| is_forgotten(&undone, &file, address));
        Ok(DraftImport { object, state: to_state(&file)?, history, forgets_object, warning })
    }

    /// Records an import, and takes its resource off the unrecorded list. The state must not have
    /// changed since the draft was made.
    pub fn finish_import(&mut self, draft: &DraftImport) -> Result<(), Error> {
        self.store_decision(&draft.state, &draft.history)?;
        self.folder.remove_unrecorded(&draft.object.address)
    }
}

/// Returns the other addresses that record one of the objects at `address`.
pub(crate) fn duplicates(file: &Value, address: &str, import_id: &str) -> Vec<String> {
    let (own, others): (Vec<_>, Vec<_>) =
        objects(file).partition(|(resource, instance)| is_at(resource, instance, address));
    let is_duplicate = |(other, other_instance): &(&Value, &Value)| {
        own.iter().any(|(resource, instance)| {
            let attributes = &instance["attributes"];
            other["type"] == resource["type"]
                && other["provider"] == resource["provider"]
                && other_instance["provider"] == instance["provider"]
                && is_id(&attributes["id"])
                && other_instance["attributes"]["id"] == attributes["id"]
                && !are_distinct(&other_instance["attributes"], attributes, import_id)
        })
    };
    let duplicates = others.into_iter().filter(is_duplicate);
    duplicates.map(|(resource, instance)| instance_address(resource, instance)).collect()
}

/// Returns true if the object that an `undone` import added is no longer at its address.
fn is_forgotten(undone: &Value, file: &Value, address: &str) -> bool {
    let earlier = items(&undone["instances"]).iter().find(|it| it["deposed"].is_null());
    let Some(id) = earlier.map(|it| &it["attributes"]["id"]) else { return false };
    let mut kept = objects(file).filter(|(resource, it)| is_at(resource, it, address));
    !is_id(id) || kept.all(|(_, it)| it["attributes"]["id"] != *id)
}

/// Hides the import ID, which a provider can quote, and adds the way out if no ID would work.
fn explain_failure(error: Error, import_id: &str) -> Error {
    let Error::Failed(diagnostics) = error else { return error };
    let mut secrets = Secrets::default();
    // The diagnostics are already on one line, which has collapsed any spaces in the ID.
    let collapsed = messages::one_line(import_id, &secrets);
    secrets.add(&json!([import_id, collapsed]));
    let redacted = secrets.redact(&diagnostics);
    if !NEEDS_OTHER_RESOURCES.iter().any(|summary| diagnostics.contains(summary)) {
        return Error::Failed(redacted);
    }
    Error::Failed(format!(
        "it can't import while a `for_each`, `count` or index in the module depends on resources \
         that don't exist yet; delete the object that the interrupted apply created (you lose \
         whatever it holds, so back that up first), declare it absent with `--absent`, and apply \
         again; cause: {redacted}"
    ))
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

/// Checks the state that `tofu import` wrote. Returns the new object and its attributes.
fn check_draft(
    file: &Value,
    address: &str,
    import_id: &str,
) -> Result<(ImportedObject, Value), Error> {
    let missing = || Error::Failed(format!("the import didn't add `{address}` to the state"));
    let (resource, instance) =
        objects(file).find(|(resource, it)| is_at(resource, it, address)).ok_or_else(missing)?;

    // Deleting the resource at either address would take the object away from the other.
    if let Some(other) = duplicates(file, address, import_id).first() {
        return Err(Error::State(format!(
            "failed to import `{address}`: the state already records this object as `{other}`"
        )));
    }

    let id = &instance["attributes"]["id"];
    let object = ImportedObject::new(address, text(&resource["type"]), [&import_id.into(), id]);
    Ok((object, instance["attributes"].clone()))
}

/// Marks replaced objects for deletion. Unless its ID differs, an old object may be the imported
/// one, so it's dropped instead.
fn depose(old_objects: &mut Vec<Value>, new_id: &Value) {
    old_objects.retain(|old| {
        let old_id = &old["attributes"]["id"];
        is_id(old_id) && is_id(new_id) && old_id != new_id
    });
    for (number, old) in old_objects.iter_mut().enumerate() {
        old["deposed"] = format!("{:08x}", number + 1).into();
    }
}

/// Returns true if the import ID names another parent than that of a recorded object with the same
/// `id`, as `b/key` does for the key of bucket `a`.
///
/// Attributes outside the import ID prove nothing, since they may have changed since the last
/// apply.
fn are_distinct(recorded: &Value, imported: &Value, import_id: &str) -> bool {
    let Some((before, after)) = import_id.split_once(text(&imported["id"])) else { return false };
    properties(recorded).any(|(name, value)| {
        let (old, new) = (text(value), text(&imported[name]));
        let is_in_import_id = !new.is_empty() && (before.contains(new) || after.contains(new));
        is_in_import_id && !old.is_empty() && old != new
    })
}

/// Some resource types have no `id` attribute, and `random_password` sets it to `none`.
fn is_id(value: &Value) -> bool {
    !value.is_null() && value != "" && value != "none"
}

#[cfg(test)]
mod tests {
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
