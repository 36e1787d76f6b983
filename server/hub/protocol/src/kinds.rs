//! The kinds of kcp, as far as the hub and providers use them.

use k8s_openapi::{ClusterResourceScope, Metadata, Resource};
use kube::core::ObjectMeta;
use serde::ser::SerializeMap;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::{Value, json};

/// The annotation without which a kind cannot be in a group of the Kubernetes project.
const API_APPROVAL: &str = "api-approved.kubernetes.io";

/// Declares a cluster-scoped kind. kcp's definitions aren't among our contracts, so these types are
/// written by hand, with only the fields that we use.
macro_rules! kind {
    ($(#[$meta:meta])* pub struct $kind:ident: $group:literal $version:literal $plural:literal {
        spec: $spec:ty,
        status: $status:ty,
    }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, PartialEq, Deserialize)]
        pub struct $kind {
            #[serde(default)]
            pub metadata: ObjectMeta,
            pub spec: $spec,
            pub status: Option<$status>,
        }

        impl $kind {
            /// Creates an object without a status.
            pub fn new(name: impl Into<String>, spec: $spec) -> Self {
                let metadata = ObjectMeta { name: Some(name.into()), ..ObjectMeta::default() };
                Self { metadata, spec, status: None }
            }
        }

        impl Resource for $kind {
            const API_VERSION: &'static str = concat!($group, "/", $version);
            const GROUP: &'static str = $group;
            const KIND: &'static str = stringify!($kind);
            const VERSION: &'static str = $version;
            const URL_PATH_SEGMENT: &'static str = $plural;
            type Scope = ClusterResourceScope;
        }

        impl Metadata for $kind {
            type Ty = ObjectMeta;

            fn metadata(&self) -> &ObjectMeta {
                &self.metadata
            }

            fn metadata_mut(&mut self) -> &mut ObjectMeta {
                &mut self.metadata
            }
        }

        impl Serialize for $kind {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                let mut object = serializer.serialize_map(None)?;
                object.serialize_entry("apiVersion", Self::API_VERSION)?;
                object.serialize_entry("kind", Self::KIND)?;
                object.serialize_entry("metadata", &self.metadata)?;
                object.serialize_entry("spec", &self.spec)?;
                if let Some(status) = &self.status {
                    object.serialize_entry("status", status)?;
                }
                object.end()
            }
        }
    };
}

kind! {
    /// A part of the control plane with its own objects and permissions.
    pub struct Workspace: "tenancy.kcp.io" "v1alpha1" "workspaces" {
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
        let is_ready =
            self.status.as_ref().and_then(|status| status.phase.as_deref()) == Some("Ready");
        self.spec.cluster.as_deref().filter(|_| is_ready)
    }
}

kind! {
    /// The properties that workspaces of a type have in common.
    pub struct WorkspaceType: "tenancy.kcp.io" "v1alpha1" "workspacetypes" {
        spec: Value,
        status: Value,
    }
}

kind! {
    /// A kind that can be exported.
    pub struct APIResourceSchema: "apis.kcp.io" "v1alpha1" "apiresourceschemas" {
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
        // kcp ignores the conversion of a single version, which therefore must not change the name
        // of the schema.
        let conversion = part("conversion").filter(|_| versions.len() > 1);
        let mut spec = json!({ "group": part("group")?, "names": part("names")?, "scope": part("scope")?, "versions": versions });
        if let Some(conversion) = conversion {
            spec["conversion"] = conversion.clone();
        }
        let mut schema = Self::new("", spec).with_defaults()?;
        schema.name_after_content(definition["metadata"]["name"].as_str()?);
        let approval = definition["metadata"]["annotations"][API_APPROVAL].as_str();
        schema.metadata.annotations =
            approval.map(|text| [(API_APPROVAL.to_owned(), text.to_owned())].into());
        Some(schema)
    }

    /// Names the schema with a digest of its content, followed by `kind`, such as
    /// `greetings.example.com`.
    pub fn name_after_content(&mut self, kind: &str) {
        self.spec.sort_all_objects();
        let digest = ring::digest::digest(&ring::digest::SHA256, self.spec.to_string().as_bytes());
        let prefix = digest.as_ref().first_chunk().copied().map_or(0, u32::from_be_bytes);
        self.metadata.name = Some(format!("v{prefix:08x}.{kind}"));
    }

    /// Fills in what Kubernetes adds to a CustomResourceDefinition, but kcp requires of a schema:
    /// `names.singular`, `names.listKind`, and the conversion `None` between several versions.
    ///
    /// Returns `None` without `names.kind` or `versions`.
    pub fn with_defaults(mut self) -> Option<Self> {
        let is_missing = |value: &Value| value.is_null() || value == "";
        let kind = self.spec["names"]["kind"].as_str()?.to_owned();
        for (name, default) in
            [("singular", kind.to_lowercase()), ("listKind", format!("{kind}List"))]
        {
            if is_missing(&self.spec["names"][name]) {
                self.spec["names"][name] = default.into();
            }
        }
        let conversion = &self.spec["conversion"];
        let is_unspecified = conversion.is_null() || *conversion == json!({});
        if self.spec["versions"].as_array()?.len() > 1 && is_unspecified {
            self.spec["conversion"] = json!({ "strategy": "None" });
        }
        Some(self)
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

kind! {
    /// An API that other workspaces can bind.
    pub struct APIExport: "apis.kcp.io" "v1alpha2" "apiexports" {
        spec: APIExportSpec,
        status: Value,
    }
}

impl APIExport {
    /// Tells this export from others with the same kinds. kcp assigns it shortly after the
    /// creation.
    pub fn identity_hash(&self) -> Option<&str> {
        self.status.as_ref()?["identityHash"].as_str().filter(|hash| !hash.is_empty())
    }

    /// Whether a kind, given by its group and its plural name, is part of the export.
    pub fn has_resource(&self, group: &str, resource: &str) -> bool {
        self.spec.resources.iter().any(|own| own.group == group && own.name == resource)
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

/// Where the kind of a permission claim comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClaimOrigin {
    /// Every workspace has the kind, and kcp accepts the claim without an identity hash.
    BuiltIn,
    /// The control plane serves the group itself, but kcp 0.32 does not let exports claim the kind.
    Unclaimable,
    /// The kind belongs to another export, whose identity hash the claim needs.
    Export,
}

impl ClaimOrigin {
    /// Classifies a kind by its group and its plural name, as kcp 0.32 does.
    pub fn of(group: &str, resource: &str) -> Self {
        match (group, resource) {
            (
                "",
                "configmaps" | "events" | "namespaces" | "resourcequotas" | "secrets"
                | "serviceaccounts",
            )
            | (
                "admissionregistration.k8s.io",
                "mutatingadmissionpolicies"
                | "mutatingadmissionpolicybindings"
                | "mutatingwebhookconfigurations"
                | "validatingadmissionpolicies"
                | "validatingadmissionpolicybindings"
                | "validatingwebhookconfigurations",
            )
            | ("apiextensions.k8s.io", "customresourcedefinitions")
            | ("apis.kcp.io", _)
            | ("authorization.k8s.io", "localsubjectaccessreviews" | "subjectaccessreviews")
            | ("certificates.k8s.io", "certificatesigningrequests")
            | ("coordination.k8s.io", "leases")
            | ("core.kcp.io", "logicalclusters")
            | ("events.k8s.io", "events")
            | (
                "rbac.authorization.k8s.io",
                "clusterrolebindings" | "clusterroles" | "rolebindings" | "roles",
            ) => Self::BuiltIn,
            ("authentication.k8s.io" | "authorization.k8s.io", _) => Self::Unclaimable,
            _ => Self::Export,
        }
    }
}

/// The name of a kind as `kubectl` writes it: `secrets`, `roles.rbac.authorization.k8s.io`.
pub fn qualified_name(group: &str, resource: &str) -> String {
    if group.is_empty() { resource.to_owned() } else { format!("{resource}.{group}") }
}

kind! {
    /// The addresses at which an exporter finds the objects of all bindings.
    pub struct APIExportEndpointSlice: "apis.kcp.io" "v1alpha1" "apiexportendpointslices" {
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
    /// The path of the exporting workspace, or the id of its logical cluster. Empty for the same
    /// workspace.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub path: String,
    pub name: String,
}

kind! {
    /// Makes an export available in a workspace.
    pub struct APIBinding: "apis.kcp.io" "v1alpha2" "apibindings" {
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

#[cfg(test)]
mod tests {
    use super::*;

    /// A new name would move all tenants to a new schema for no reason.
    #[test]
    fn defaults_do_not_change_the_name_of_a_schema() {
        let version = json!({ "name": "v1", "served": true, "storage": true, "schema": { "openAPIV3Schema": { "type": "object" } } });
        let short = json!({ "kind": "Widget", "plural": "widgets" });
        let full = json!({ "kind": "Widget", "plural": "widgets", "singular": "widget", "listKind": "WidgetList" });
        for (names, conversion) in
            [(&full, Value::Null), (&full, json!({ "strategy": "None" })), (&short, Value::Null)]
        {
            let spec = json!({
                "group": "example.com", "scope": "Cluster", "names": names, "versions": [version], "conversion": conversion,
            });
            let definition = json!({ "metadata": { "name": "widgets.example.com" }, "spec": spec });
            let schema = APIResourceSchema::from_definition(&definition).unwrap();
            assert_eq!(schema.metadata.name.as_deref(), Some("vc3f3026b.widgets.example.com"));
            assert_eq!(schema.spec["names"], full);
        }
    }
}
