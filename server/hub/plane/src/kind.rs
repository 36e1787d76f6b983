//! Kinds of objects: those of the control plane itself, and those that definitions and exports add.

use crate::failure::cause;
use crate::json::ValueExt as _;
use crate::schema::Schema;
use crate::versions::Versions;
use serde_json::{Value, json};
use std::collections::HashMap;
use std::sync::{Arc, LazyLock};

/// The built-in kinds in the form of `APIResourceSchema` objects, and the schema of `metadata`.
static SOURCE: LazyLock<Value> = LazyLock::new(|| crate::store::parse(include_str!("kinds.json")));

/// The kinds of the control plane itself, by id.
pub(crate) static BUILT_IN: LazyLock<HashMap<String, Arc<Versions>>> = LazyLock::new(|| {
    let kinds = SOURCE["kinds"]
        .items()
        .iter()
        .map(|spec| Versions::parse(spec).expect("`kinds.json` is valid"));
    kinds.map(|versions| (versions.storage.id(), Arc::new(versions))).collect()
});

/// One version of a kind.
#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties of a definition")]
pub(crate) struct Kind {
    pub(crate) group: String,
    pub(crate) version: String,
    /// An object with `plural`, `singular`, `kind`, `listKind` and `shortNames`.
    pub(crate) names: Value,
    pub(crate) is_namespaced: bool,
    pub(crate) is_served: bool,
    pub(crate) has_status: bool,
    /// Kubernetes treats its own kinds differently from all others, which include those of kcp.
    pub(crate) is_custom: bool,
    pub(crate) schema: Schema,
}

impl Kind {
    /// Reads an item of the `versions` in a definition. The error is a [`cause`].
    pub(crate) fn parse(spec: &Value, index: usize) -> Result<Self, Value> {
        let version = &spec["versions"][index];
        let schema = version_schema(version);
        if schema["type"] != "object" {
            let field = format!("spec.versions[{index}].schema.openAPIV3Schema");
            return Err(cause("Required", &field, "must describe an object"));
        }
        let group = spec["group"].text();
        let name = spec["names"]["kind"].text();
        let mut names = json!({"singular": name.to_lowercase(), "listKind": format!("{name}List")});
        json_patch::merge(&mut names, &spec["names"]);
        Ok(Self {
            group: group.to_owned(),
            version: version["name"].text().to_owned(),
            names,
            is_namespaced: spec["scope"] == "Namespaced",
            is_served: version["served"] != false,
            has_status: version["subresources"]["status"].is_object(),
            is_custom: !group.is_empty() && !group.ends_with(".k8s.io"),
            schema: Schema::new(schema.clone(), &SOURCE["metadata"])?,
        })
    }

    pub(crate) fn id(&self) -> String {
        resource_id(&self.group, self.plural())
    }

    pub(crate) fn name(&self) -> &str {
        self.names["kind"].text()
    }

    pub(crate) fn plural(&self) -> &str {
        self.names["plural"].text()
    }

    pub(crate) fn api_version(&self) -> String {
        if self.group.is_empty() {
            self.version.clone()
        } else {
            format!("{}/{}", self.group, self.version)
        }
    }
}

/// The plural and the group of a kind, such as `configmaps` or `widgets.example.com`.
pub(crate) fn resource_id(group: &str, plural: &str) -> String {
    if group.is_empty() { plural.to_owned() } else { format!("{plural}.{group}") }
}

/// A `CustomResourceDefinition` wraps the schema, and an `APIResourceSchema` does not.
pub(crate) fn version_schema(version: &Value) -> &Value {
    version.pointer("/schema/openAPIV3Schema").unwrap_or(&version["schema"])
}
