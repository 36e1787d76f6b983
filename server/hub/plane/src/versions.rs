//! The versions of a kind, with the conversion strategy `None`.
//!
//! Objects are stored in the storage version. A conversion changes `apiVersion`, and drops the
//! fields that the target version does not declare.

use crate::failure::{Failure, cause};
use crate::json::ValueExt as _;
use crate::kind::{BUILT_IN, Kind};
use serde_json::Value;
use std::sync::Arc;

#[derive(Debug)]
pub(crate) struct Versions {
    pub(crate) storage: Arc<Kind>,
    all: Vec<Arc<Kind>>,
    /// The definition that the versions were read from.
    pub(crate) spec: Value,
}

impl Versions {
    /// Reads the `spec` of a `CustomResourceDefinition` or an `APIResourceSchema`. The error is a
    /// [`cause`].
    pub(crate) fn parse(spec: &Value) -> Result<Self, Value> {
        let all =
            (0..spec["versions"].items().len()).map(|index| Kind::parse(spec, index).map(Arc::new));
        let all: Vec<_> = all.collect::<Result<_, _>>()?;
        let name = storage_version(spec).text();
        let storage = all.iter().find(|kind| kind.version == name).cloned();
        let storage =
            storage.ok_or_else(|| cause("Required", "spec.versions", "must have a version"))?;
        Ok(Self { storage, all, spec: spec.clone() })
    }

    pub(crate) fn served(&self) -> impl Iterator<Item = &Arc<Kind>> {
        self.all.iter().filter(|kind| kind.is_served)
    }

    /// Converts a stored object for a client. It gets the defaults of the version that it was
    /// stored in.
    pub(crate) fn present(&self, mut object: Value, target: &Kind) -> Result<Value, Failure> {
        if BUILT_IN.contains_key(&target.id()) {
            return Ok(object);
        }
        let version = object["apiVersion"].text();
        let stored =
            self.all.iter().find(|kind| kind.api_version() == version).ok_or_else(|| {
                let message =
                    format!("an object is stored as {version}, which the schema no longer has");
                Failure::new(500, "InternalError", &message)
            })?;
        stored.schema.normalize(&mut object);
        Ok(convert(object, target))
    }
}

/// Built-in kinds have one version, without the flag `storage`.
pub(crate) fn storage_version(spec: &Value) -> &Value {
    let flagged = spec["versions"].items().iter().find(|version| version["storage"] == true);
    &flagged.unwrap_or(&spec["versions"][0])["name"]
}

pub(crate) fn convert(mut object: Value, target: &Kind) -> Value {
    let version = target.api_version();
    if object["apiVersion"] != version {
        object["apiVersion"] = version.into();
        target.schema.prune(&mut object);
    }
    object
}
