//! Edits the JSON of a state file, for what `tofu state` can't do with a draft or a deposed object.

use serde_json::Value;

use crate::error::Error;
use crate::state::{State, instance_address, items};

pub(crate) fn parse(state: &[u8]) -> Result<Value, Error> {
    serde_json::from_slice(state)
        .map_err(|_| Error::Failed("its state isn't valid JSON".to_owned()))
}

pub(crate) fn to_state(file: &Value) -> Result<State, Error> {
    State::from_bytes(file.to_string().into_bytes())
}

/// Each managed object in a state file, after its resource.
pub(crate) fn objects(file: &Value) -> impl Iterator<Item = (&Value, &Value)> {
    let resources = items(&file["resources"]).iter();
    resources.filter(|resource| resource["mode"] == "managed").flat_map(|resource| {
        items(&resource["instances"]).iter().map(move |instance| (resource, instance))
    })
}

pub(crate) fn is_at(resource: &Value, instance: &Value, address: &str) -> bool {
    resource["mode"] == "managed" && instance_address(resource, instance) == address
}

/// Removes the current and deposed objects at an address. Returns a copy of their resource that
/// has only these instances, or `null` if the address is empty.
pub(crate) fn take_objects(file: &mut Value, address: &str) -> Value {
    let mut taken = Value::Null;
    for resource in file["resources"].as_array_mut().into_iter().flatten() {
        let instances = items(&resource["instances"]).iter().cloned();
        let (matching, others): (Vec<_>, Vec<_>) =
            instances.partition(|instance| is_at(resource, instance, address));
        if !matching.is_empty() {
            resource["instances"] = others.into();
            taken = resource.clone();
            taken["instances"] = matching.into();
        }
    }
    taken
}

/// Adds the objects that [`take_objects`] returned.
pub(crate) fn put_objects(file: &mut Value, taken: &Value) {
    let Some(resources) = file["resources"].as_array_mut() else { return };
    resources.retain(|resource| !items(&resource["instances"]).is_empty());

    let keys = ["module", "mode", "type", "name"];
    let same = resources.iter_mut().find(|it| keys.iter().all(|key| it[*key] == taken[*key]));
    match same.and_then(|resource| resource["instances"].as_array_mut()) {
        Some(instances) => instances.extend_from_slice(items(&taken["instances"])),
        None if taken.is_null() => {}
        None => resources.push(taken.clone()),
    }
}
