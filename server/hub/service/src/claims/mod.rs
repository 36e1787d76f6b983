//! Completes the permission claims of providers on kinds of other exports.
//!
//! kcp only accepts such a claim with the identity hash of the other export, which a provider
//! cannot read. So `init` skips the claim, and the leader adds it to the export from the catalogue
//! entry. An annotation of the export lists these claims, so that the next leader can remove them.

mod exports;

use self::exports::Exports;
use crate::catalogue::{Catalogue, Listing, Survey};
use counterpart_hub_protocol::kinds::{APIExport, ClaimOrigin, ExportedClaim, qualified_name};
use counterpart_hub_protocol::{ControlPlane, error_text};
use hub_crds::catalog_entry::PermissionClaim as DeclaredClaim;
use itertools::Itertools;
use kube::ResourceExt;
use kube::api::{Patch, PatchParams};
use serde_json::json;
use std::collections::BTreeSet;
use std::time::Duration;

/// The owner of the claims that the hub adds. The claims of `init` have another, so neither removes
/// those of the other.
const MANAGER: &str = "counterpart-hub-claims";
const COMPLETED: &str = "providers.kedge.faros.sh/completed-claims";
const ROUND_INTERVAL: Duration = Duration::from_secs(1);

/// Runs on the leader, until the future is dropped.
pub(crate) async fn complete_claims(plane: ControlPlane, catalogue: Catalogue) {
    let mut exports = Exports::new(plane.clone());
    let mut logged = BTreeSet::new();
    // A former leader may have added claims that no entry has any more.
    let mut may_have_added = true;
    loop {
        if let Ok(Survey { current: providers, unknown }) = catalogue.survey()
            && (may_have_added
                || providers.iter().any(|provider| foreign_claims(provider).next().is_some()))
        {
            let mut problems = exports.refresh(&providers, unknown).await;
            for provider in &providers {
                if let Err(error) = complete(&plane, provider, &mut exports, &mut problems).await {
                    problems.insert(format!(
                        "the claims of `{}` cannot be written: {}",
                        provider.name,
                        error_text(&error)
                    ));
                }
            }
            may_have_added = !exports.is_complete()
                || exports.all().any(|export| added_claims(export).next().is_some());
            problems.difference(&logged).for_each(|problem| tracing::warn!("{problem}"));
            logged = problems;
        } else {
            exports.forget();
        }
        tokio::time::sleep(ROUND_INTERVAL).await;
    }
}

/// Brings the added claims of one provider up to date.
async fn complete(
    plane: &ControlPlane,
    provider: &Listing,
    exports: &mut Exports,
    problems: &mut BTreeSet<String>,
) -> Result<(), kube::Error> {
    let Some(export) = exports.of(&provider.name) else { return Ok(()) };
    let mut claims = Vec::new();
    for declared in foreign_claims(provider)
        .filter(|claim| !export.has_resource(&claim.group_or_default(), &claim.resource))
    {
        match resolve(declared, provider, export, exports) {
            Ok(hash) => claims.push(ExportedClaim {
                group: declared.group_or_default(),
                resource: declared.resource.clone(),
                verbs: declared.verbs.clone(),
                identity_hash: hash.to_owned(),
            }),
            Err(reason) => {
                let kind = qualified_name(&declared.group_or_default(), &declared.resource);
                problems.insert(format!(
                    "the claim of `{}` on `{kind}` is not completed: {reason}",
                    provider.name
                ));
            }
        }
    }
    let names: Vec<_> =
        claims.iter().map(|claim| qualified_name(&claim.group, &claim.resource)).collect();
    if added_claims(export).eq(&names) && claims.iter().all(|claim| is_in_force(claim, export)) {
        return Ok(());
    }
    // With the uid, this cannot create an export that was deleted in the meantime.
    let metadata = json!({ "name": export.name_any(), "uid": export.uid() });
    let mut own =
        json!({ "apiVersion": "apis.kcp.io/v1alpha2", "kind": "APIExport", "metadata": metadata });
    if !claims.is_empty() {
        own["metadata"]["annotations"] = json!({ COMPLETED: names.join(",") });
        own["spec"] = json!({ "permissionClaims": claims });
    }
    let name = export.name_any();
    let apply = PatchParams::apply(MANAGER).force();
    let applied = plane
        .objects::<APIExport>(&provider.cluster)
        .patch(&name, &apply, &Patch::Apply(own))
        .await?;
    tracing::info!(
        provider = provider.name,
        claims = names.join(","),
        "the claims on kinds of other exports were updated"
    );
    exports.replace(&provider.name, applied);
    Ok(())
}

/// Finds the identity hash for a claim, or the reason why there is none.
fn resolve<'e>(
    claim: &DeclaredClaim,
    provider: &Listing,
    export: &'e APIExport,
    exports: &'e Exports,
) -> Result<&'e str, String> {
    let group = claim.group_or_default();
    let mut present = export.spec.permission_claims.iter();
    let present = present.find(|own| own.group == group && own.resource == claim.resource);
    let present = present.map(|own| own.identity_hash.as_str()).filter(|hash| !hash.is_empty());
    let mut sources = exports.sources(&group, &claim.resource);
    let dependencies = provider.entry.spec.dependencies.as_deref().unwrap_or_default();
    let is_dependency =
        |owner: &str| dependencies.iter().any(|dependency| dependency.name == owner);
    let are_all_sources_known = if sources.iter().any(|source| is_dependency(source.owner)) {
        sources.retain(|source| is_dependency(source.owner));
        present.is_none()
            || !dependencies.iter().any(|dependency| exports.is_unknown(&dependency.name))
    } else {
        exports.is_complete()
    };
    if !are_all_sources_known {
        return present.ok_or_else(|| "some exports cannot be read".to_owned());
    }
    // Tenants have accepted the claim with this hash, so a newcomer with the same kind must not end
    // or take it.
    if let Some(hash) = present.filter(|hash| sources.iter().any(|source| source.hash == *hash)) {
        return Ok(hash);
    }
    match sources.as_slice() {
        [] => Err("no export has this kind".to_owned()),
        [only] => Ok(only.hash),
        several => {
            let owners = several.iter().map(|source| format!("`{}`", source.owner)).join(" and ");
            Err(format!("{owners} have this kind; list only one of them in `dependencies`"))
        }
    }
}

fn foreign_claims(provider: &Listing) -> impl Iterator<Item = &DeclaredClaim> {
    let claims = provider
        .entry
        .spec
        .api_export
        .iter()
        .flat_map(|export| export.permission_claims.iter().flatten());
    claims.filter(|claim| {
        ClaimOrigin::of(&claim.group_or_default(), &claim.resource) == ClaimOrigin::Export
    })
}

/// The names of the kinds whose claims a hub has added.
fn added_claims(export: &APIExport) -> impl Iterator<Item = &str> {
    export.annotations().get(COMPLETED).into_iter().flat_map(|names| names.split(','))
}

/// Verbs are a set, whose order the control plane need not keep.
fn is_in_force(claim: &ExportedClaim, export: &APIExport) -> bool {
    export.spec.permission_claims.iter().any(|own| {
        (&own.group, &own.resource, &own.identity_hash)
            == (&claim.group, &claim.resource, &claim.identity_hash)
            && BTreeSet::from_iter(&own.verbs) == BTreeSet::from_iter(&claim.verbs)
    })
}
