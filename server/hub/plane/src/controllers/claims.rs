//! Compares the permission claims that a tenant has accepted with those of the export.

use super::exports::{exported_table, resource_id_of};
use super::kinds::missing_kind;
use super::report;
use crate::json::ValueExt as _;
use crate::roles::covers;
use crate::state::State;
use crate::store::Key;
use serde_json::Value;

impl State {
    /// Claims that are rejected or undecided cause no condition. Only `exportPermissionClaims`
    /// shows them.
    pub(super) fn report_claims(&mut self, key: &Key, binding: &mut Value, exported: &[Value]) {
        let mut applied = Vec::new();
        let mut unexpected = None;
        let mut mismatch = None;
        let mut unknown = None;
        for claim in accepted_claims(binding) {
            let Some(offer) =
                exported.iter().find(|offer| exported_table(offer) == exported_table(claim))
            else {
                unexpected = Some((
                    "InvalidPermissionClaims",
                    "the APIExport lacks an accepted claim, or has another identity",
                ));
                continue;
            };
            if verbs_differ(&claim["verbs"], &offer["verbs"]) {
                mismatch = Some((
                    "PermissionClaimsMismatch",
                    "permission claims have other verbs than in the APIExport",
                ));
            }
            if self.is_claimable(claim) {
                applied.push(claim.clone());
            } else {
                unknown = Some((
                    "InternalError",
                    "Permission claims have not been fully applied: a kind is unknown",
                ));
                self.waiting
                    .entry(missing_kind(&resource_id_of(claim)))
                    .or_default()
                    .insert(key.clone());
            }
        }
        applied.iter_mut().for_each(|claim| claim.set("state", Value::Null));
        applied
            .sort_by_key(|claim| format!("{}/{}", claim["resource"].text(), claim["group"].text()));
        binding["status"].set("appliedPermissionClaims", applied);
        binding["status"].set("exportPermissionClaims", exported);
        report(binding, &["PermissionClaimsApplied"], unknown);
        report(binding, &["PermissionClaimsValid"], mismatch.or(unexpected));
    }

    /// As in kcp, any export of the kind will do, so a wrong identity shows only when the provider
    /// uses the claim.
    fn is_claimable(&self, claim: &Value) -> bool {
        let id = resource_id_of(claim);
        claim["identityHash"].text().is_empty()
            || self.kinds.values().any(|versions| versions.storage.id() == id)
    }
}

pub(super) fn accepted_claims(binding: &Value) -> impl Iterator<Item = &Value> {
    binding["spec"]["permissionClaims"].items().iter().filter(|claim| claim["state"] == "Accepted")
}

/// The order does not matter, and `*` on either side matches.
fn verbs_differ(accepted: &Value, exported: &Value) -> bool {
    let includes =
        |all: &Value, some: &Value| some.items().iter().all(|verb| all.items().contains(verb));
    let is_same = includes(accepted, exported) && includes(exported, accepted);
    !(is_same || covers(accepted, "*") || covers(exported, "*"))
}
