//! OpenTofu's state, and the outputs in it.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::Path;

use serde::de::IgnoredAny;
use serde_json::Value;

use crate::error::Error;
use crate::folder::{APPLY_LOG, CHECKPOINT, PREVIOUS_STATE, STATE, read_if_present};

/// The outputs of a module, by name.
pub type Outputs = BTreeMap<String, Output>;

/// The value of an output. `Debug` does not show it.
#[derive(Clone, PartialEq, Eq)]
pub struct Output {
    /// The value, also if it is sensitive.
    pub value: Value,
    /// Whether the module declares it as `sensitive`.
    pub sensitive: bool,
}

/// A state file of OpenTofu: JSON in UTF-8, with secrets.
#[derive(Clone, PartialEq, Eq)]
pub struct State {
    bytes: Vec<u8>,
    serial: u64,
    lineage: String,
    resources: Vec<String>,
    retained: BTreeSet<String>,
    objects: BTreeSet<Object>,
    outputs: Outputs,
    pub(crate) sensitive_attributes: Vec<Value>,
}

/// What the address of a managed resource refers to. A replacement keeps the address, and usually
/// changes the ID.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Object {
    address: String,
    resource_type: String,
    id: String,
}

/// The result of [`Workspace::import_state`](crate::Workspace::import_state).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Import {
    /// The folder now has the imported state.
    Stored,
    /// The folder has a later state, such as that of an apply whose caller was killed.
    KeptNewer,
}

impl Output {
    /// A string as it is, and any other value as JSON.
    pub fn text(&self) -> String {
        self.value.as_str().map_or_else(|| self.value.to_string(), str::to_owned)
    }
}

impl State {
    /// Parses the content of a state file.
    pub fn from_bytes(bytes: Vec<u8>) -> Result<Self, Error> {
        let damaged = || {
            Error::State("OpenTofu's state is damaged or encrypted, and cannot be read".to_owned())
        };
        let file: Value = serde_json::from_slice(&bytes).map_err(|_| damaged())?;
        let mut state = Self {
            serial: file["serial"].as_u64().ok_or_else(damaged)?,
            lineage: file["lineage"].as_str().ok_or_else(damaged)?.to_owned(),
            outputs: known_outputs(&file["outputs"]),
            resources: Vec::new(),
            retained: BTreeSet::new(),
            objects: BTreeSet::new(),
            sensitive_attributes: Vec::new(),
            bytes,
        };
        for resource in file["resources"].as_array().ok_or_else(damaged)? {
            for instance in items(&resource["instances"]) {
                if resource["mode"] == "managed" {
                    let id = instance["attributes"]["id"].to_string();
                    let address = instance_address(resource, instance);
                    let resource_type = text(&resource["type"]).to_owned();
                    if instance["skip_destroy"] == true {
                        state.retained.insert(address.clone());
                    }
                    state.objects.insert(Object { address, resource_type, id });
                }
                let paths = items(&instance["sensitive_attributes"]).iter();
                state
                    .sensitive_attributes
                    .extend(paths.map(|path| attribute(&instance["attributes"], path).clone()));
            }
        }
        // An object that awaits its deletion has the address of its replacement.
        state.resources = state.objects.iter().map(|object| object.address.clone()).collect();
        state.resources.dedup();
        Ok(state)
    }

    /// Reads the state in the folder of an instance, without waiting for its lock. `None` if
    /// nothing was applied. If an apply has only partly written it, returns the last whole state.
    pub fn read(folder: &Path) -> Result<Option<Self>, Error> {
        let path = folder.join(STATE);
        let has_apply = folder.join(APPLY_LOG).exists();
        let bytes = match read_if_present(&path)? {
            // OpenTofu empties the file before it writes to it.
            Some(bytes) if bytes.is_empty() || has_apply && is_cut_off(&bytes) => {
                match read_if_present(&folder.join(CHECKPOINT))? {
                    None => read_if_present(&folder.join(PREVIOUS_STATE))?,
                    checkpoint => checkpoint,
                }
            }
            // A first apply deletes the file if it ends up empty.
            None => read_if_present(&folder.join(CHECKPOINT))?,
            whole => whole,
        };

        let state = bytes.filter(|bytes| !bytes.is_empty()).map(Self::from_bytes).transpose();
        state.map_err(|error| {
            Error::State(format!(
                "{error}; replace `{}` with a backup or with `{PREVIOUS_STATE}`, and import or \
                 delete any resources created since",
                path.display()
            ))
        })
    }

    /// The content of the file.
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Rises with each change. It orders only states of the same [lineage](Self::lineage).
    pub fn serial(&self) -> u64 {
        self.serial
    }

    /// The ID that the first apply has chosen.
    pub fn lineage(&self) -> &str {
        &self.lineage
    }

    /// The sorted addresses of the managed resources.
    pub fn resources(&self) -> &[String] {
        &self.resources
    }

    /// The addresses of the resources that were applied with `lifecycle { destroy = false }`.
    pub fn retained(&self) -> &BTreeSet<String> {
        &self.retained
    }

    /// The outputs of the root module.
    pub fn outputs(&self) -> &Outputs {
        &self.outputs
    }

    /// The types of the managed resources, by their addresses.
    pub(crate) fn types(&self) -> BTreeMap<&str, &str> {
        let objects = self.objects.iter();
        objects.map(|object| (object.address.as_str(), object.resource_type.as_str())).collect()
    }

    /// Returns the address of an object with this type and ID, which is given as JSON.
    pub(crate) fn find(&self, resource_type: &str, id: &str) -> Option<&str> {
        let mut objects = self.objects.iter();
        let found = objects.find(|object| object.resource_type == resource_type && object.id == id);
        found.map(|object| object.address.as_str())
    }

    /// Returns true if this state has an object at `address` that's new since the state `before`.
    pub fn has_created(&self, address: &str, before: Option<&Self>) -> bool {
        let mut objects = self.objects.iter().filter(|object| object.address == address);
        objects.any(|object| before.is_none_or(|before| !self.has_inherited(object, before)))
    }

    /// Returns true if `before` already had this object, possibly at an address it has moved from.
    fn has_inherited(&self, object: &Object, before: &Self) -> bool {
        let mut gone = before.objects.difference(&self.objects);
        before.objects.contains(object)
            || gone.any(|old| old.resource_type == object.resource_type && old.id == object.id)
    }

    /// Decides whether this state may replace the stored one without losing track of a resource.
    pub(crate) fn import_over(&self, stored: &Self, folder: &Path) -> Result<Import, Error> {
        if self.lineage == stored.lineage {
            return Ok(if stored.serial > self.serial {
                Import::KeptNewer
            } else {
                Import::Stored
            });
        }
        match (stored.resources.is_empty(), self.resources.is_empty()) {
            (true, _) => Ok(Import::Stored),
            (false, true) => Ok(Import::KeptNewer),
            (false, false) => Err(Error::OtherLineage(folder.to_owned())),
        }
    }
}

impl fmt::Debug for Output {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Output").field("sensitive", &self.sensitive).finish_non_exhaustive()
    }
}

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("State")
            .field("serial", &self.serial)
            .field("lineage", &self.lineage)
            .finish_non_exhaustive()
    }
}

/// Returns true if JSON from OpenTofu is empty or was only partly written.
pub(crate) fn is_cut_off(json: &[u8]) -> bool {
    serde_json::from_slice::<IgnoredAny>(json).is_err()
}

/// Reads the outputs of a state or plan.
pub(crate) fn known_outputs(outputs: &Value) -> Outputs {
    let known = properties(outputs).filter_map(|(name, output)| {
        Some((
            name.clone(),
            Output { value: output.get("value")?.clone(), sensitive: output["sensitive"] == true },
        ))
    });
    known.collect()
}

/// The items of an array. OpenTofu omits empty ones.
pub(crate) fn items(array: &Value) -> &[Value] {
    array.as_array().map_or_default(Vec::as_slice)
}

pub(crate) fn properties(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

pub(crate) fn text(string: &Value) -> &str {
    string.as_str().unwrap_or_default()
}

pub(crate) fn instance_address(resource: &Value, instance: &Value) -> String {
    let module = resource["module"].as_str().map_or_default(|module| format!("{module}."));
    let key = instance.get("index_key").map_or_default(|key| format!("[{key}]"));
    format!("{module}{}.{}{key}", text(&resource["type"]), text(&resource["name"]))
}

/// Follows a path of `sensitive_attributes`.
fn attribute<'a>(attributes: &'a Value, path: &Value) -> &'a Value {
    items(path).iter().fold(attributes, |parent, step| {
        let key = step["value"].get("value").unwrap_or(&step["value"]);
        match key.as_u64().and_then(|index| usize::try_from(index).ok()) {
            Some(index) => &parent[index],
            None => &parent[text(key)],
        }
    })
}
