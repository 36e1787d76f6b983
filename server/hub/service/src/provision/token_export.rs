//! Lets one watch follow the token Secrets of all providers.
//!
//! Only the privileged users of a shard can watch across workspaces, and a watch for each provider
//! would take a connection each. So every provider's workspace binds an export that has no kinds
//! and claims Secrets. Its virtual workspace shows the Secrets of all of them.

use crate::platform::CONTROLLERS;
use counterpart_hub_protocol::kinds::{
    APIBinding, APIBindingSpec, APIExport, APIExportEndpointSlice, APIExportSpec, BindingClaim,
    BindingReference, ClaimState, EndpointSliceSpec, ExportReference, ExportedClaim,
};
use counterpart_hub_protocol::{ControlPlane, create_if_missing};
use serde_json::json;

/// The name of the export, of its endpoint slice and of the bindings.
pub(super) const NAME: &str = "tokens.admin.kedge.faros.sh";

/// Creates the export and its slice, unless they exist.
pub(super) async fn install(plane: &ControlPlane) -> Result<(), kube::Error> {
    let spec = APIExportSpec { resources: Vec::new(), permission_claims: vec![claim()] };
    create_if_missing(&plane.objects(CONTROLLERS), &APIExport::new(NAME, spec)).await?;
    let slice = APIExportEndpointSlice::new(NAME, EndpointSliceSpec { export: reference() });
    create_if_missing(&plane.objects(CONTROLLERS), &slice).await.map(drop)
}

/// Binds the export in the workspace of a provider, unless it is bound.
pub(super) async fn bind(plane: &ControlPlane, cluster: &str) -> Result<(), kube::Error> {
    let bindings = plane.objects::<APIBinding>(cluster);
    if bindings.get_opt(NAME).await?.is_some() {
        return Ok(());
    }
    install(plane).await?;
    let ExportedClaim { group, resource, verbs, identity_hash } = claim();
    let selector = json!({ "matchAll": true });
    let accepted = BindingClaim {
        group,
        resource,
        identity_hash,
        verbs,
        selector,
        state: ClaimState::Accepted,
    };
    let spec = APIBindingSpec {
        reference: BindingReference { export: reference() },
        permission_claims: vec![accepted],
    };
    create_if_missing(&bindings, &APIBinding::new(NAME, spec)).await.map(drop)
}

fn claim() -> ExportedClaim {
    let verbs = ["list", "watch"].map(str::to_owned).into();
    ExportedClaim {
        group: String::new(),
        resource: "secrets".to_owned(),
        verbs,
        identity_hash: String::new(),
    }
}

fn reference() -> ExportReference {
    ExportReference { path: CONTROLLERS.to_owned(), name: NAME.to_owned() }
}
