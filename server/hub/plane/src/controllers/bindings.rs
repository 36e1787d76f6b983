//! `APIBinding` objects: the kinds of an export in a tenant's workspace, and the claims of the
//! provider that the tenant accepts.

use super::claims::accepted_claims;
use super::exports::{EXPORT_NOT_FOUND, exported_table, resource_id_of, tenants};
use super::kinds::stored_versions;
use super::report;
use crate::json::ValueExt as _;
use crate::state::{State, add_own_finalizer, is_deleting};
use crate::store::Key;
use crate::table;
use serde_json::Value;
use std::collections::BTreeMap;

const COMPLETION: [&str; 2] = ["Ready", "InitialBindingCompleted"];

impl State {
    pub(super) fn reconcile_binding(&mut self, key: &Key, binding: &mut Value) {
        let mut export =
            self.referenced(table::EXPORTS, &binding["spec"]["reference"]["export"], key);
        // The path leads nowhere after the workspace of the export was deleted.
        if let Some(cluster) = binding["status"]["apiExportClusterName"].as_str() {
            cluster.clone_into(&mut export.cluster);
        }
        let mut claims: Value =
            accepted_claims(binding).map(|claim| (exported_table(claim), claim.clone())).collect();
        if !is_deleting(binding) {
            self.bind(key, binding, &export);
        } else if self.unbind(key, binding) {
            claims = Value::Null;
        }
        let had_tenants = self.has_tenants(&export);
        self.index(&Key { name: key.name.clone(), ..tenants(&export, &key.cluster) }, &claims);
        // Only the first and the last binding concern the export.
        if had_tenants != self.has_tenants(&export) {
            self.queue.push_back(export);
        }
    }

    /// Moves the bindings of a deleted workspace to a new export at the same path, as kcp does.
    /// That export has another identity, so the tenants no longer see their objects.
    pub(super) fn adopt_bindings(&mut self, export: &Key) {
        for key in self.store.keys_below(Key::new(table::BINDINGS, "", "", "")) {
            let mut binding = self.store.get(&key);
            if self.referenced(table::EXPORTS, &binding["spec"]["reference"]["export"], &key)
                == *export
            {
                let former = Key::new(
                    table::EXPORTS,
                    binding["status"]["apiExportClusterName"].text(),
                    "",
                    &export.name,
                );
                self.index(
                    &Key { name: key.name.clone(), ..tenants(&former, &key.cluster) },
                    &Value::Null,
                );
                binding["status"].set("apiExportClusterName", export.cluster.as_str());
                self.commit(&key, binding);
                self.queue.extend([key, former]);
            }
        }
    }

    /// Without a valid export, the tenant keeps the kinds that were bound before.
    fn bind(&mut self, key: &Key, binding: &mut Value, export_key: &Key) {
        add_own_finalizer(key, binding);
        if binding["status"]["phase"].is_null() {
            binding["status"].set("phase", "Binding");
            report(
                binding,
                &COMPLETION,
                Some(("WaitingForEstablished", "Waiting for API(s) to be established")),
            );
        }
        let export = self.store.get(export_key);
        if export.is_null() {
            return report(binding, &["APIExportValid"], Some(EXPORT_NOT_FOUND));
        }
        binding["status"].set("apiExportClusterName", export_key.cluster.as_str());
        let resources = self.exported_resources(export_key);
        let has_schemas = resources.len() == export["spec"]["resources"].items().len();
        let missing = ("InternalError", "Invalid APIExport: an APIResourceSchema was not found");
        report(binding, &["APIExportValid"], (!has_schemas).then_some(missing));
        if has_schemas {
            self.bind_resources(key, binding, resources);
        }
        self.report_claims(key, binding, export["spec"]["permissionClaims"].items());
    }

    /// Binds each kind whose names are free. A kind that the export no longer lists stays bound.
    fn bind_resources(&mut self, key: &Key, binding: &mut Value, resources: Vec<Value>) {
        let mut bound = binding["status"]["boundResources"].items().to_vec();
        let mut conflicts = Vec::new();
        for mut resource in resources {
            let id = resource_id_of(&resource);
            if !self.serve(&key.cluster, binding, &exported_table(&resource)) {
                conflicts.push(id);
            } else if let Some(former) =
                bound.iter_mut().find(|former| resource_id_of(former) == id)
            {
                resource["storageVersions"] =
                    stored_versions(&former["storageVersions"], &resource["storageVersions"][0]);
                *former = resource;
            } else {
                bound.push(resource);
            }
        }
        binding["status"].set("boundResources", bound);
        let message = format!(
            "Unable to bind APIs because they are bound by other APIBindings or CRDs: {}",
            conflicts.join(", ")
        );
        let problem = (!conflicts.is_empty()).then_some(("NamingConflicts", message.as_str()));
        report(binding, &["BindingUpToDate"], problem);
        // A binding that was complete once stays ready.
        if binding["status"]["phase"] != "Bound" {
            report(binding, &COMPLETION, problem);
            binding["status"].set("phase", if problem.is_none() { "Bound" } else { "Binding" });
        }
    }

    /// Deletes the tenant's objects, and returns true when all are gone.
    fn unbind(&mut self, key: &Key, binding: &mut Value) -> bool {
        let finalizers = self.retire_kinds(key, binding);
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        finalizers.iter().for_each(|name| *counts.entry(name.text()).or_default() += 1);
        let list: Vec<_> = counts
            .iter()
            .map(|(name, count)| format!("{name} in {count} resource instances"))
            .collect();
        let message =
            format!("Some content in the workspace has finalizers remaining: {}", list.join(", "));
        let problem = (!list.is_empty()).then_some(("SomeFinalizersRemain", message.as_str()));
        report(binding, &["BindingResourceDeleteSuccess"], problem);
        problem.is_none()
    }
}
