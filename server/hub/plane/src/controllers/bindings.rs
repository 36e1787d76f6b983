//! `APIBinding` objects: the kinds of an export in a tenant's workspace, and the claims of the provider that the tenant accepts.

use super::exports::{EXPORT_NOT_FOUND, exported_table, resource_id_of, tenants};
use super::report;
use crate::json::ValueExt as _;
use crate::state::{State, add_own_finalizer, is_deleting};
use crate::store::Key;
use crate::table;
use serde_json::{Value, json};
use std::collections::BTreeMap;

impl State {
    pub(super) fn reconcile_binding(&mut self, key: &Key, binding: &mut Value) {
        let mut export = self.referenced(table::EXPORTS, &binding["spec"]["reference"]["export"], key);
        // The path leads nowhere after the workspace of the export was deleted.
        if let Some(cluster) = binding["status"]["apiExportClusterName"].as_str() {
            cluster.clone_into(&mut export.cluster);
        }
        let mut claims: Value = accepted_claims(binding).map(|claim| (exported_table(claim), claim.clone())).collect();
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

    /// Moves the bindings of a deleted workspace to a new export at the same path, as kcp does. That export has another
    /// identity, so the tenants no longer see their objects.
    pub(super) fn adopt_bindings(&mut self, export: &Key) {
        for key in self.store.keys_below(Key::new(table::BINDINGS, "", "", "")) {
            let mut binding = self.store.get(&key);
            if self.referenced(table::EXPORTS, &binding["spec"]["reference"]["export"], &key) == *export {
                let former =
                    Key::new(table::EXPORTS, binding["status"]["apiExportClusterName"].text(), "", &export.name);
                self.index(&Key { name: key.name.clone(), ..tenants(&former, &key.cluster) }, &Value::Null);
                binding["status"].set("apiExportClusterName", export.cluster.as_str());
                self.commit(&key, binding);
                self.queue.extend([key, former]);
            }
        }
    }

    fn bind(&mut self, key: &Key, binding: &mut Value, export_key: &Key) {
        add_own_finalizer(key, binding);
        let export = self.store.get(export_key);
        report(binding, &["APIExportValid"], export.is_null().then_some(EXPORT_NOT_FOUND));
        if export.is_null() {
            // The tenant keeps the kinds that were bound before.
            return;
        }
        let resources = self.exported_resources(export_key);
        let kinds: Vec<_> = resources.iter().map(|it| (resource_id_of(it), exported_table(it))).collect();
        let is_bound = self.serve(&key.cluster, binding, &kinds);
        binding["status"].set("apiExportClusterName", export_key.cluster.as_str());
        binding["status"].set("phase", if is_bound { "Bound" } else { "Binding" });
        binding["status"].set("boundResources", is_bound.then_some(resources));
        let conflict =
            ("NamingConflicts", "another APIBinding or a CustomResourceDefinition serves the same resources");
        report(binding, &["Ready", "BindingUpToDate", "InitialBindingCompleted"], (!is_bound).then_some(conflict));
        report_claims(binding, export["spec"]["permissionClaims"].items());
    }

    /// Deletes the tenant's objects, and returns true when all are gone.
    fn unbind(&mut self, key: &Key, binding: &mut Value) -> bool {
        let finalizers = self.retire_kinds(key, binding);
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        finalizers.iter().for_each(|name| *counts.entry(name.text()).or_default() += 1);
        let list: Vec<_> = counts.iter().map(|(name, count)| format!("{name} in {count} resource instances")).collect();
        let message = format!("Some content in the workspace has finalizers remaining: {}", list.join(", "));
        let problem = (!list.is_empty()).then_some(("SomeFinalizersRemain", message.as_str()));
        report(binding, &["BindingResourceDeleteSuccess"], problem);
        problem.is_none()
    }
}

fn accepted_claims(binding: &Value) -> impl Iterator<Item = &Value> {
    binding["spec"]["permissionClaims"].items().iter().filter(|claim| claim["state"] == "Accepted")
}

fn report_claims(binding: &mut Value, exported: &[Value]) {
    let mut applied: Vec<Value> = accepted_claims(binding).cloned().collect();
    applied.iter_mut().for_each(|claim| claim.set("state", Value::Null));
    binding["status"].set("appliedPermissionClaims", applied);
    binding["status"].set("exportPermissionClaims", exported);
    report(binding, &["PermissionClaimsApplied"], None);

    let verbs: Value = exported.iter().map(|claim| (exported_table(claim), json!(claim["verbs"]))).collect();
    let mut claims = binding["spec"]["permissionClaims"].items().iter();
    let differs = claims.any(|claim| verbs[exported_table(claim)] != claim["verbs"]);
    let mismatch = ("PermissionClaimsMismatch", "permission claims have other verbs than in the APIExport");
    report(binding, &["PermissionClaimsValid"], differs.then_some(mismatch));
}
