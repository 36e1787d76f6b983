//! The export of a provider, with its permission claims.
//!
//! A claim on a kind of another provider needs the identity hash of that provider's export, which
//! no other provider may read. `init` skips such claims, and the hub adds them from the catalogue
//! entry.

use crate::{Error, Provider};
use counterpart_hub_protocol::kinds::{
    APIExport, APIResourceSchema, ClaimOrigin, ExportedResource, qualified_name,
};
use hub_crds::catalog_entry::{ApiExport as Declared, PermissionClaim as Claim};
use serde_json::json;

impl Provider {
    /// Exports the schemas and the `kept` resources. Applying those again leaves `init` as their
    /// owner, so a later run can still remove them.
    pub(super) async fn apply_export(
        &self,
        declared: &Declared,
        schemas: &[APIResourceSchema],
        kept: Vec<ExportedResource>,
    ) -> Result<APIExport, Error> {
        let resources: Vec<_> =
            schemas.iter().map(APIResourceSchema::exported).chain(kept).collect();
        let export_with = |origins: &[ClaimOrigin]| {
            let claims = declared
                .permission_claims
                .iter()
                .flatten()
                .filter(|claim| origins.contains(&origin(claim)));
            let claims: Vec<_> = claims
                .map(|claim| json!({ "group": claim.group_or_default(), "resource": claim.resource, "verbs": claim.verbs }))
                .collect();
            json!({ "spec": { "resources": resources, "permissionClaims": claims } })
        };
        // Other versions of kcp may grant more, so the control plane decides about the doubtful
        // claims.
        match self
            .apply(&declared.name, export_with(&[ClaimOrigin::BuiltIn, ClaimOrigin::Unclaimable]))
            .await
        {
            Err(error) if error.to_string().contains("identityHash") => {
                self.apply(&declared.name, export_with(&[ClaimOrigin::BuiltIn])).await
            }
            outcome => outcome,
        }
    }
}

/// Returns a warning for each declared claim that the export lacks. Those that it will never get
/// are removed, so that tenants are not asked for them.
pub(super) fn settle_claims(declared: &mut Declared, export: &APIExport) -> Vec<String> {
    let mut warnings = Vec::new();
    let Some(claims) = &mut declared.permission_claims else { return warnings };
    claims.retain(|claim| {
        let group = &*claim.group_or_default();
        let resource = claim.resource.as_str();
        if export
            .spec
            .permission_claims
            .iter()
            .any(|own| own.group == group && own.resource == resource)
        {
            return true;
        }
        let (is_kept, reason) = if export.has_resource(group, resource) {
            (false, "is skipped, because a provider needs no claim on its own kinds")
        } else if origin(claim) == ClaimOrigin::Export {
            (
                true,
                "is not in the export yet, because the kind is not built in; the hub adds it once \
                 another export has the kind",
            )
        } else {
            (
                false,
                "is skipped, because kcp cannot grant it; requests for this kind will be refused",
            )
        };
        let plural = format!("{resource}s");
        let is_singular = origin(claim) != ClaimOrigin::BuiltIn
            && ClaimOrigin::of(group, &plural) == ClaimOrigin::BuiltIn;
        let hint = if is_singular { format!("; did you mean `{plural}`?") } else { String::new() };
        warnings.push(format!("the claim on `{}` {reason}{hint}", qualified_name(group, resource)));
        is_kept
    });
    warnings
}

fn origin(claim: &Claim) -> ClaimOrigin {
    ClaimOrigin::of(&claim.group_or_default(), &claim.resource)
}
