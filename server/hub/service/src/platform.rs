//! The workspaces and kinds that all providers and tenants share.
//!
//! ```text
//! root:kedge
//!   providers            a workspace for each provider
//!   tenants              a workspace for each organization, with workspaces of its own
//!   system:controllers   the export of the kind CatalogEntry, the lease of the leader, the key of page tokens
//!   system:providers     the Provider objects, and the Secrets with their kubeconfigs
//! ```

use counterpart_hub_protocol::kinds::{
    APIExport, APIExportEndpointSlice, APIExportSpec, APIResourceSchema, EndpointSliceSpec,
    ExportReference, Workspace, WorkspaceSpec, WorkspaceType, WorkspaceTypeReference,
};
use counterpart_hub_protocol::{ControlPlane, create_if_missing, if_found};
use counterpart_process::Failure;
use hub_crds::{CatalogEntry, Provider};
use k8s_openapi::api::core::v1::Namespace;
use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
use kube::api::{Patch, PatchParams};
use kube::core::ObjectMeta;
use serde_json::json;
use std::path::Path;
use std::time::Duration;

pub(crate) const ROOT: &str = "root:kedge";
pub(crate) const PROVIDERS: &str = "root:kedge:providers";
pub(crate) const TENANTS: &str = "root:kedge:tenants";
pub(crate) const CONTROLLERS: &str = "root:kedge:system:controllers";
pub(crate) const PROVIDER_OBJECTS: &str = "root:kedge:system:providers";

/// The export of the kind CatalogEntry, which every provider's workspace binds.
pub(crate) const CATALOGUE_EXPORT: &str = "providers.kedge.faros.sh";
/// The type of providers' workspaces.
pub(crate) const PROVIDER_TYPE: &str = "provider";

/// The owner of fields that the hub applies.
const MANAGER: &str = "counterpart-hub";
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Keeps the errors of kube-rs as they are, so that the log can describe them.
type InstallError = Box<dyn std::error::Error + Send + Sync>;

/// Opens a kubeconfig, whose user has to be an administrator of the control plane, and follows its
/// changes. This makes no request.
pub async fn connect(kubeconfig: &Path) -> Result<ControlPlane, Failure> {
    Ok(ControlPlane::open(kubeconfig)?)
}

/// Creates whatever is missing, and updates the kinds to those of this program.
pub(crate) async fn install(plane: &ControlPlane) -> Result<(), InstallError> {
    for path in [ROOT, PROVIDERS, TENANTS, "root:kedge:system", CONTROLLERS, PROVIDER_OBJECTS] {
        install_workspace(plane, path).await?;
    }
    install_export(plane).await?;
    create_if_missing(&plane.objects(ROOT), &provider_type()).await?;
    create_if_missing(&plane.objects(PROVIDER_OBJECTS), &default_namespace()).await?;
    create_if_missing(&plane.objects(CONTROLLERS), &default_namespace()).await?;
    let definition: CustomResourceDefinition = serde_saphyr::from_str(Provider::DEFINITION)?;
    let name = definition.metadata.name.clone().unwrap_or_default();
    let apply = PatchParams::apply(MANAGER).force();
    plane
        .objects::<CustomResourceDefinition>(PROVIDER_OBJECTS)
        .patch(&name, &apply, &Patch::Apply(&definition))
        .await?;
    Ok(wait_for_discovery(plane).await?)
}

/// kcp serves a new kind some seconds before it lists it, and `kubectl` fails until then.
async fn wait_for_discovery(plane: &ControlPlane) -> Result<(), kube::Error> {
    let workspace = plane.workspace(PROVIDER_OBJECTS);
    let version = <Provider as kube::Resource>::api_version(&());
    while if_found(workspace.list_api_group_resources(&version).await)?
        .is_none_or(|list| list.resources.is_empty())
    {
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Ok(())
}

/// The namespace that the hub uses in each workspace. Only some types of workspaces have it from
/// the start.
pub(crate) fn default_namespace() -> Namespace {
    Namespace { metadata: named("default"), ..Default::default() }
}

pub(crate) fn named(name: &str) -> ObjectMeta {
    ObjectMeta { name: Some(name.to_owned()), ..Default::default() }
}

async fn install_workspace(plane: &ControlPlane, path: &str) -> Result<(), kube::Error> {
    let (parent, name) = path.rsplit_once(':').unwrap_or(("root", path));
    let workspaces = plane.objects::<Workspace>(parent);
    let universal =
        WorkspaceTypeReference { name: "universal".to_owned(), path: Some("root".to_owned()) };
    let spec = WorkspaceSpec { r#type: Some(universal), cluster: None };
    let mut workspace = create_if_missing(&workspaces, &Workspace::new(name, spec)).await?;
    while workspace.ready_cluster().is_none() {
        tokio::time::sleep(POLL_INTERVAL).await;
        workspace = workspaces.get(name).await?;
    }
    Ok(())
}

/// Exports the kind CatalogEntry. Schemas cannot change, so each version of the definition has one
/// of its own.
async fn install_export(plane: &ControlPlane) -> Result<(), InstallError> {
    let schema =
        APIResourceSchema::from_definition(&serde_saphyr::from_str(CatalogEntry::DEFINITION)?);
    let schema = schema.ok_or("the definition of CatalogEntry is incomplete")?;
    create_if_missing(&plane.objects(CONTROLLERS), &schema).await?;
    let resources = vec![schema.exported()];
    let exports = plane.objects(CONTROLLERS);
    let spec = APIExportSpec { resources: resources.clone(), permission_claims: Vec::new() };
    let export = create_if_missing(&exports, &APIExport::new(CATALOGUE_EXPORT, spec)).await?;
    if export.spec.resources != resources {
        let patch = Patch::Merge(json!({ "spec": { "resources": resources } }));
        exports.patch(CATALOGUE_EXPORT, &PatchParams::default(), &patch).await?;
    }
    let export =
        ExportReference { path: CONTROLLERS.to_owned(), name: CATALOGUE_EXPORT.to_owned() };
    let slice = APIExportEndpointSlice::new(CATALOGUE_EXPORT, EndpointSliceSpec { export });
    create_if_missing(&plane.objects(CONTROLLERS), &slice).await?;
    Ok(())
}

/// Workspaces of this type have the kind CatalogEntry, and cannot have workspaces of their own.
fn provider_type() -> WorkspaceType {
    let spec = json!({
        "limitAllowedChildren": { "none": true },
        "limitAllowedParents": { "types": [{ "name": "universal", "path": "root" }] },
        "defaultAPIBindings": [{ "path": CONTROLLERS, "export": CATALOGUE_EXPORT }],
    });
    WorkspaceType::new(PROVIDER_TYPE, spec)
}

#[cfg(test)]
mod tests {
    #[tokio::test]
    async fn an_invalid_kubeconfig_is_not_quoted() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, "users:\n- name: admin\n  user: {token: hunter2]\n").unwrap();
        let error = super::connect(file.path()).await.map(drop).unwrap_err().to_string();
        assert!(
            error.contains("is not a kubeconfig; check line 3") && !error.contains("hunter2"),
            "{error}"
        );
    }
}
