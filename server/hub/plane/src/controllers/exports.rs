//! `APIExport` objects, and the endpoint slices that tell a provider where its tenants' objects
//! are.

use super::report;
use crate::json::ValueExt as _;
use crate::kind::resource_id;
use crate::state::{State, random_text, uid};
use crate::store::Key;
use crate::table;
use crate::versions::storage_version;
use serde_json::{Value, json};

pub(super) const EXPORT_NOT_FOUND: (&str, &str) =
    ("APIExportNotFound", "the APIExport was not found");

impl State {
    pub(crate) fn has_tenants(&self, export: &Key) -> bool {
        self.store.below(tenants(export, "")).next().is_some()
    }

    /// Lists the kinds of an export in the form of a binding's `boundResources`. Skips those whose
    /// schema is missing.
    pub(crate) fn exported_resources(&self, key: &Key) -> Vec<Value> {
        let export = self.store.get(key);
        let resources = export["spec"]["resources"].items().iter().filter_map(|resource| {
            let schema = self.store.get(&Key::new(table::SCHEMAS, &key.cluster, "", resource["schema"].text()));
            let spec = schema.get("spec")?;
            let identity = export["status"]["identityHash"].as_str()?;
            Some(json!({
                "group": spec["group"],
                "resource": spec["names"]["plural"],
                "storageVersions": [storage_version(spec)],
                "schema": {"name": resource["schema"], "UID": uid(&schema), "identityHash": identity},
            }))
        });
        resources.collect()
    }

    /// The export is null after its removal.
    pub(super) fn reconcile_export(&mut self, key: &Key, export: &mut Value) {
        let copy = |table: &str| Key::new(table::EXPORTED, &key.cluster, &key.name, table);
        for resource in self.exported_resources(key) {
            let schema = self.store.get(&Key::new(
                table::SCHEMAS,
                &key.cluster,
                "",
                resource["schema"]["name"].text(),
            ));
            let table = exported_table(&resource);
            self.index(&copy(&table), &schema["spec"]);
            // Bindings that are in the queue already need the kind.
            self.define_kind(&table, &schema["spec"]);
        }
        let bindings = self.store.below(tenants(key, ""));
        self.queue.extend(
            bindings.map(|(entry, _)| Key::new(table::BINDINGS, &entry.namespace, "", &entry.name)),
        );
        self.enqueue_neighbors(table::SLICES, key);
        if !export.is_null() {
            self.complete_export(key, export);
        } else if !self.has_tenants(key) {
            self.store.keys_below(copy("")).iter().for_each(|copy| self.index(copy, &Value::Null));
        }
    }

    /// A slice has an endpoint from the first binding to the last. It has to be in the workspace of
    /// its export.
    pub(super) fn reconcile_slice(&self, key: &Key, slice: &mut Value) {
        let export = self.referenced(table::EXPORTS, &slice["spec"]["export"], key);
        let exists = export.cluster == key.cluster && self.store.has(&export);
        report(slice, &["APIExportValid"], (!exists).then_some(EXPORT_NOT_FOUND));
        report(slice, &["PartitionValid"], None);
        let url = format!("{}/services/apiexport/{}/{}", self.url, export.cluster, export.name);
        // kcp finds the slices of a binding by the path, and reports no problem for the others.
        let has_path = slice["spec"]["export"]["path"] == self.workspace(&export.cluster)["path"];
        slice["status"].set(
            "endpoints",
            (exists && has_path && self.has_tenants(&export)).then(|| json!([{"url": url}])),
        );
    }

    /// Gives an export its identity and an endpoint slice.
    fn complete_export(&mut self, key: &Key, export: &mut Value) {
        if export["status"]["identityHash"].is_null() {
            export["spec"]["identity"]["secretRef"] =
                json!({"name": key.name, "namespace": "kcp-system"});
            export["status"]["identityHash"] = random_text(64).into();
            report(export, &["IdentityValid"], None);
            // The kinds have to be defined with the new identity before the bindings look for them.
            self.queue.push_back(key.clone());
            self.adopt_bindings(key);
        }
        if !export["metadata"]["annotations"]["apiexports.apis.kcp.io/skip-endpointslice"].is_null()
        {
            return;
        }
        let owner = json!({"apiVersion": "apis.kcp.io/v1alpha1", "kind": "APIExport", "name": key.name, "uid": uid(export)});
        let reference =
            json!({"name": key.name, "path": export["metadata"]["annotations"]["kcp.io/path"]});
        let slice =
            json!({"metadata": {"ownerReferences": [owner]}, "spec": {"export": reference}});
        self.ensure(&Key::new(table::SLICES, &key.cluster, "", &key.name), slice);
    }
}

/// The prefix in [`table::TENANTS`] for one tenant of an export, or for all if `tenant` is empty.
pub(crate) fn tenants(export: &Key, tenant: &str) -> Key {
    Key::new(table::TENANTS, &format!("{}/{}", export.cluster, export.name), tenant, "")
}

/// The id of the kind that a permission claim or a bound resource refers to.
pub(crate) fn resource_id_of(resource: &Value) -> String {
    resource_id(resource["group"].text(), resource["resource"].text())
}

/// The table that a permission claim or a bound resource refers to. Built-in kinds have no
/// identity.
pub(crate) fn exported_table(resource: &Value) -> String {
    match resource.get("schema").unwrap_or(resource)["identityHash"].text() {
        "" => resource_id_of(resource),
        identity => format!("{}:{identity}", resource_id_of(resource)),
    }
}
