//! The kinds of kcp, as far as the hub and providers use them.

use counterpart_kube::custom_resource;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

custom_resource! {
    /// A part of the control plane with its own objects and permissions.
    pub struct Workspace: "tenancy.kcp.io" "v1alpha1" "workspaces" ClusterResourceScope {
        spec: WorkspaceSpec,
        status: WorkspaceStatus,
    }
}

#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct WorkspaceSpec {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub r#type: Option<WorkspaceTypeReference>,
    /// The id of the logical cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct WorkspaceTypeReference {
    pub name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct WorkspaceStatus {
    pub phase: Option<String>,
}

impl Workspace {
    /// The id of the logical cluster, once the workspace can be used.
    pub fn ready_cluster(&self) -> Option<&str> {
        let is_ready = self.status.as_ref().and_then(|status| status.phase.as_deref()) == Some("Ready");
        self.spec.cluster.as_deref().filter(|_| is_ready)
    }
}

custom_resource! {
    /// The properties that workspaces of a type have in common.
    pub struct WorkspaceType: "tenancy.kcp.io" "v1alpha1" "workspacetypes" ClusterResourceScope {
        spec: Value,
        status: Value,
    }
}

custom_resource! {
    /// A kind that can be exported.
    pub struct APIResourceSchema: "apis.kcp.io" "v1alpha1" "apiresourceschemas" ClusterResourceScope {
        spec: Value,
        status: Value,
    }
}

impl APIResourceSchema {
    /// Converts a CustomResourceDefinition, or returns `None` if a part of it is missing.
    ///
    /// kcp does not allow a schema to change, so the name contains a digest of the content.
    pub fn from_definition(definition: &Value) -> Option<Self> {
        let part = |name: &str| definition["spec"].get(name);
        let mut versions = part("versions")?.as_array()?.clone();
        for version in &mut versions {
            version["schema"] = version.pointer_mut("/schema/openAPIV3Schema")?.take();
        }
        let mut spec =
            json!({ "group": part("group")?, "names": part("names")?, "scope": part("scope")?, "versions": versions });
        spec.sort_all_objects();
        let digest = ring::digest::digest(&ring::digest::SHA256, spec.to_string().as_bytes());
        let digest = u32::from_be_bytes(*digest.as_ref().first_chunk()?);
        Some(Self::new(format!("v{digest:08x}.{}", definition["metadata"]["name"].as_str()?), spec))
    }

    /// The item of an [`APIExport`] that refers to this schema.
    pub fn exported(&self) -> ExportedResource {
        ExportedResource {
            group: self.spec["group"].as_str().unwrap_or_default().to_owned(),
            name: self.spec["names"]["plural"].as_str().unwrap_or_default().to_owned(),
            schema: self.metadata.name.clone().unwrap_or_default(),
            storage: json!({ "crd": {} }),
        }
    }
}

custom_resource! {
    /// An API that other workspaces can bind.
    pub struct APIExport: "apis.kcp.io" "v1alpha2" "apiexports" ClusterResourceScope {
        spec: APIExportSpec,
        status: Value,
    }
}

#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct APIExportSpec {
    #[serde(default)]
    pub resources: Vec<ExportedResource>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub permission_claims: Vec<ExportedClaim>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ExportedResource {
    pub group: String,
    pub name: String,
    pub schema: String,
    pub storage: Value,
}

/// A permission that an export asks for.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ExportedClaim {
    #[serde(default)]
    pub group: String,
    pub resource: String,
    #[serde(default)]
    pub verbs: Vec<String>,
    /// Tells apart exports of the same resource. Empty for resources that every workspace has.
    #[serde(default)]
    pub identity_hash: String,
}

custom_resource! {
    /// The addresses at which an exporter finds the objects of all bindings.
    pub struct APIExportEndpointSlice: "apis.kcp.io" "v1alpha1" "apiexportendpointslices" ClusterResourceScope {
        spec: EndpointSliceSpec,
        status: EndpointSliceStatus,
    }
}

impl APIExportEndpointSlice {
    /// One endpoint per shard. There is none while no workspace binds the export.
    pub fn endpoints(&self) -> &[Endpoint] {
        self.status.as_ref().map_or(&[], |status| &status.endpoints)
    }
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct EndpointSliceSpec {
    pub export: ExportReference,
}

#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct EndpointSliceStatus {
    #[serde(default)]
    pub endpoints: Vec<Endpoint>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Endpoint {
    pub url: String,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ExportReference {
    /// The path of the exporting workspace, or the id of its logical cluster. Empty for the same workspace.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub path: String,
    pub name: String,
}

custom_resource! {
    /// Makes an export available in a workspace.
    pub struct APIBinding: "apis.kcp.io" "v1alpha2" "apibindings" ClusterResourceScope {
        spec: APIBindingSpec,
        status: APIBindingStatus,
    }
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct APIBindingSpec {
    pub reference: BindingReference,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub permission_claims: Vec<BindingClaim>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct BindingReference {
    pub export: ExportReference,
}

/// The decision about a permission that the export asks for.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BindingClaim {
    #[serde(default)]
    pub group: String,
    pub resource: String,
    #[serde(default)]
    pub identity_hash: String,
    #[serde(default)]
    pub verbs: Vec<String>,
    #[serde(default)]
    pub selector: Value,
    pub state: ClaimState,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClaimState {
    Accepted,
    Rejected,
}

#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct APIBindingStatus {
    #[serde(default)]
    pub phase: String,
    #[serde(default)]
    pub conditions: Vec<BindingCondition>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct BindingCondition {
    pub r#type: String,
    pub status: String,
    #[serde(default)]
    pub message: String,
}
