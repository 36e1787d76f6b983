//! The rules for exports, and for the bindings and endpoint slices that refer to them.

use super::Change;
use super::definitions::schema_suffix;
use crate::controllers::resource_id_of;
use crate::failure::{Failure, cause};
use crate::json::ValueExt as _;
use crate::roles::Action;
use crate::state::{State, add_own_finalizer};
use crate::store::Key;
use crate::table;
use serde_json::Value;

/// The kinds that an export can claim without an identity, by group, in addition to those of
/// `apis.kcp.io`.
const CLAIMABLE: [(&str, &[&str]); 9] = [
    ("", &["configmaps", "events", "namespaces", "resourcequotas", "secrets", "serviceaccounts"]),
    (
        "admissionregistration.k8s.io",
        &[
            "mutatingadmissionpolicies",
            "mutatingadmissionpolicybindings",
            "mutatingwebhookconfigurations",
            "validatingadmissionpolicies",
            "validatingadmissionpolicybindings",
            "validatingwebhookconfigurations",
        ],
    ),
    ("apiextensions.k8s.io", &["customresourcedefinitions"]),
    ("authorization.k8s.io", &["localsubjectaccessreviews", "subjectaccessreviews"]),
    ("certificates.k8s.io", &["certificatesigningrequests"]),
    ("coordination.k8s.io", &["leases"]),
    ("core.kcp.io", &["logicalclusters"]),
    ("events.k8s.io", &["events"]),
    (
        "rbac.authorization.k8s.io",
        &["clusterrolebindings", "clusterroles", "rolebindings", "roles"],
    ),
];

impl State {
    pub(super) fn admit_binding(&self, change: Change<'_>, new: &mut Value) -> Result<(), Failure> {
        for (index, claim) in new["spec"]["permissionClaims"].items().iter().enumerate() {
            let selector = &claim["selector"];
            let field = format!("spec.permissionClaims[{index}].selector");
            if (selector["matchAll"] == true) == selector["matchLabels"].members().next().is_some()
            {
                return Err(change.forbidden(&format!(
                    "{field}: exactly one of matchAll and matchLabels must be set"
                )));
            }
        }
        if change.old.is_null() {
            self.check_reference(change, &new["spec"]["reference"]["export"])?;
            add_own_finalizer(change.key(), new);
        }
        Ok(())
    }

    /// A slice without a path can be created before its export.
    pub(super) fn admit_slice(&self, change: Change<'_>, new: &Value) -> Result<(), Failure> {
        let reference = &new["spec"]["export"];
        if change.old.is_null() && !reference["path"].is_null() {
            self.check_reference(change, reference)?;
        }
        Ok(())
    }

    pub(super) fn check_bind(&self, change: Change<'_>, export: &Key) -> Result<(), Failure> {
        let bind = Action::Resource {
            verb: "bind",
            group: "apis.kcp.io",
            resource: "apiexports",
            name: &export.name,
        };
        let is_allowed = self.resolve(&export.cluster).is_some()
            && self.is_granted(&change.request.user, &export.cluster, bind);
        is_allowed.then_some(()).ok_or_else(|| cannot_bind(change, export))
    }

    /// A missing export gets the same response as a missing permission.
    fn check_reference(&self, change: Change<'_>, reference: &Value) -> Result<(), Failure> {
        let export = self.referenced(table::EXPORTS, reference, change.key());
        if self.store.has(&export) {
            self.check_bind(change, &export)
        } else {
            Err(cannot_bind(change, &export))
        }
    }
}

pub(super) fn admit_export(change: Change<'_>, new: &Value) -> Result<(), Failure> {
    let mut causes = Vec::new();
    for (index, claim) in new["spec"]["permissionClaims"].items().iter().enumerate() {
        if claim["identityHash"].text().is_empty() && !is_built_in(claim) {
            let message = format!(
                "identityHash is required for API types that are not built-in ({})",
                resource_id_of(claim)
            );
            causes.push(cause(
                "Invalid",
                &format!("spec.permissionClaims[{index}].identityHash"),
                &message,
            ));
        }
    }
    for (index, resource) in new["spec"]["resources"].items().iter().enumerate() {
        let suffix = schema_suffix(&resource["name"], &resource["group"]);
        if !resource["schema"].text().ends_with(&suffix) {
            causes.push(cause(
                "Invalid",
                &format!("spec.resources[{index}].schema"),
                &format!("must end in {suffix}"),
            ));
        }
    }
    change.forbid_all(&causes)
}

fn is_built_in(claim: &Value) -> bool {
    let group = claim["group"].text();
    let resource = claim["resource"].text();
    group == "apis.kcp.io"
        || CLAIMABLE.iter().any(|(name, resources)| *name == group && resources.contains(&resource))
}

fn cannot_bind(change: Change<'_>, export: &Key) -> Failure {
    change.forbidden(&format!("no permission to bind to export {}", export.name))
}
