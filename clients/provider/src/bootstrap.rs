//! The five steps of `init`.

use crate::{Error, Provider};
use counterpart_hub_protocol::kinds::{
    APIExport, APIExportEndpointSlice, APIResourceSchema, EndpointSliceSpec, ExportReference,
};
use counterpart_hub_protocol::{create_if_missing, if_found};
use hub_crds::CatalogEntry;
use hub_crds::catalog_entry::CatalogEntrySpecApiExport as Export;
use k8s_openapi::api::rbac::v1::{ClusterRole, ClusterRoleBinding};
use kube::api::{DeleteParams, Patch, PatchParams};
use kube::{Api, Resource, ResourceExt};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::fmt::Debug;

/// The owner of the fields that `init` applies. Fields and list items of other owners stay as they are.
const MANAGER: &str = "counterpart-provider";
/// The annotation in which kcp records the path of an export's workspace.
const PATH: &str = "kcp.io/path";
const RBAC: &str = "rbac.authorization.k8s.io";

impl Provider {
    /// Creates or updates, in this order: the schemas, their export, its endpoint slice, the grant to bind it, and the
    /// catalogue entry. The entry is last, so tenants only see a provider that they can enable.
    ///
    /// It is safe to call this again, also after an interruption. `report` receives kind and name of each object that is
    /// up to date.
    pub async fn bootstrap(&self, mut report: impl FnMut(&str, &str)) -> Result<(), Error> {
        if let Some(export) = &self.0.entry.spec.api_export {
            let schemas = self.0.manifest.parse_schemas()?;
            for schema in &schemas {
                self.create_schema(schema).await?;
                report("APIResourceSchema", &schema.name_any());
            }
            let applied = self.apply_export(export, &schemas).await?;
            report("APIExport", &export.name);
            self.create_slice(&applied).await?;
            report("APIExportEndpointSlice", &export.name);
            report("ClusterRoleBinding", &self.apply_bind_grant(&export.name).await?);
        }
        self.apply::<CatalogEntry>(self.name(), json!(self.0.entry)).await?;
        report("CatalogEntry", self.name());
        Ok(())
    }

    async fn create_schema(&self, schema: &APIResourceSchema) -> Result<(), Error> {
        let present = create_if_missing(&Api::all(self.own_workspace()), schema).await?;
        if content(&present) == content(schema) {
            return Ok(());
        }
        let reason = "it exists with different content, and schemas cannot change; give the new one another name";
        Err(Error::invalid(format_args!("schema `{}`", schema.name_any()), reason))
    }

    async fn apply_export(&self, export: &Export, schemas: &[APIResourceSchema]) -> Result<APIExport, Error> {
        let resources: Vec<_> = schemas.iter().map(APIResourceSchema::exported).collect();
        let claims = export.permission_claims.iter().flatten();
        let claims: Vec<_> = claims
            .map(|claim| json!({ "group": claim.group(), "resource": claim.resource, "verbs": claim.verbs }))
            .collect();
        let spec = json!({ "resources": resources, "permissionClaims": claims });
        self.apply::<APIExport>(&export.name, json!({ "spec": spec })).await
    }

    /// When a tenant binds an export, kcp updates the slices that have the same path as the binding. It accepts one
    /// without a path, but leaves it empty. The reference of a slice cannot change, so a slice with another is replaced.
    async fn create_slice(&self, export: &APIExport) -> Result<(), Error> {
        let name = export.name_any();
        let path = export.annotations().get(PATH).ok_or_else(|| {
            Error::invalid(format_args!("export `{name}`"), format_args!("kcp has not set the annotation `{PATH}`"))
        })?;
        let export = ExportReference { path: path.clone(), name: name.clone() };
        let slice = APIExportEndpointSlice::new(&name, EndpointSliceSpec { export });
        if create_if_missing(&self.slices(), &slice).await?.spec != slice.spec {
            if_found(self.slices().delete(&name, &DeleteParams::default()).await)?;
            create_if_missing(&self.slices(), &slice).await?;
        }
        Ok(())
    }

    /// Returns the name of the role and of its binding.
    async fn apply_bind_grant(&self, export: &str) -> Result<String, Error> {
        let name = format!("kedge:providers:bind:{export}");
        let permission = json!({
            "apiGroups": ["apis.kcp.io"],
            "resources": ["apiexports"],
            "resourceNames": [export],
            "verbs": ["bind"],
        });
        self.apply::<ClusterRole>(&name, json!({ "rules": [permission] })).await?;
        let groups = self.0.manifest.bind_groups.iter();
        let subjects: Vec<_> =
            groups.map(|group| json!({ "apiGroup": RBAC, "kind": "Group", "name": group })).collect();
        let role = json!({ "apiGroup": RBAC, "kind": "ClusterRole", "name": name });
        self.apply::<ClusterRoleBinding>(&name, json!({ "roleRef": role, "subjects": subjects })).await?;
        Ok(name)
    }

    async fn apply<K>(&self, name: &str, mut object: Value) -> Result<K, Error>
    where
        K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned,
    {
        object["apiVersion"] = K::api_version(&()).into();
        object["kind"] = K::kind(&()).into();
        object["metadata"]["name"] = name.into();
        let objects = Api::<K>::all(self.own_workspace());
        Ok(objects.patch(name, &PatchParams::apply(MANAGER).force(), &Patch::Apply(object)).await?)
    }
}

/// The parts of a schema that decide which objects are valid. The control plane adds defaults to the others.
fn content(schema: &APIResourceSchema) -> Vec<&Value> {
    let versions = schema.spec["versions"].as_array().into_iter().flatten();
    let versions = versions.flat_map(|version| [&version["name"], &version["schema"]]);
    [&schema.spec["scope"], &schema.spec["names"]["kind"]].into_iter().chain(versions).collect()
}
