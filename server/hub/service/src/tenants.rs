//! Tenants' workspaces and their members.
//!
//! There is no list of members apart from the control plane: whoever a ClusterRoleBinding makes `cluster-admin` in a
//! workspace can use `kubectl` there, and the operations of the hub.

use crate::platform::TENANTS;
use crate::recent::Recent;
use counterpart::server::Caller;
use counterpart_hub_protocol::kinds::Workspace;
use counterpart_hub_protocol::token::Tenant;
use counterpart_hub_protocol::{ControlPlane, if_found};
use hub_v2::types::WorkspaceName;
use k8s_openapi::api::rbac::v1::ClusterRoleBinding;
use kube::api::ListParams;
use std::time::Duration;

/// How long a membership is remembered for requests to backends, of which there are many.
const MEMORY: Duration = Duration::from_secs(10);

/// A workspace within an organization, as a caller names it.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct TenantName {
    pub(crate) org: String,
    pub(crate) workspace: String,
}

impl TenantName {
    /// Returns `None` for names that no workspace can have.
    pub(crate) fn parse(org: &str, workspace: &str) -> Option<Self> {
        let name = |text: &str| WorkspaceName::new(text).ok().map(WorkspaceName::into_inner);
        Some(Self { org: name(org)?, workspace: name(workspace)? })
    }

    /// Parses `root:kedge:tenants:acme:shop`.
    pub(crate) fn from_path(path: &str) -> Option<Self> {
        let (org, workspace) = path.strip_prefix(TENANTS)?.strip_prefix(':')?.split_once(':')?;
        Self::parse(org, workspace)
    }
}

/// Finds the workspaces of callers. Clones share their memory.
#[derive(Clone)]
pub(crate) struct Tenants {
    plane: ControlPlane,
    recent: Recent<(String, TenantName), Tenant>,
}

impl Tenants {
    pub(crate) fn new(plane: ControlPlane) -> Self {
        Self { plane, recent: Recent::new(MEMORY, 10_000) }
    }

    /// Returns the workspace if the caller administers it. A missing workspace is treated the same, so that callers do
    /// not learn which ones exist.
    pub(crate) async fn find(&self, caller: &Caller, name: &TenantName) -> Result<Option<Tenant>, kube::Error> {
        let TenantName { org, workspace } = name;
        let parent = format!("{TENANTS}:{org}");
        let found = match self.plane.objects::<Workspace>(&parent).get(workspace).await {
            // kcp denies access to a path that does not exist.
            Err(kube::Error::Api(status)) if status.code == 403 => None,
            result => if_found(result)?,
        };
        let Some(cluster) = found.as_ref().and_then(Workspace::ready_cluster) else { return Ok(None) };
        let bindings = self.plane.objects::<ClusterRoleBinding>(cluster).list(&ListParams::default()).await?;
        let is_member = bindings.items.iter().any(|binding| administers(binding, caller));
        Ok(is_member.then(|| Tenant { org: org.clone(), workspace: workspace.clone(), cluster: cluster.to_owned() }))
    }

    /// Like [`find`](Self::find), but a membership may have ended a few seconds ago.
    pub(crate) async fn find_recent(&self, caller: &Caller, name: &TenantName) -> Result<Option<Tenant>, kube::Error> {
        let key = (caller.to_string(), name.clone());
        if let Some(known) = self.recent.get(&key) {
            return Ok(Some(known));
        }
        let found = self.find(caller, name).await?;
        if let Some(tenant) = &found {
            self.recent.insert(key, tenant.clone());
        }
        Ok(found)
    }
}

/// People and programs of the identity provider are both users of the control plane.
fn administers(binding: &ClusterRoleBinding, caller: &Caller) -> bool {
    let mut subjects = binding.subjects.iter().flatten();
    binding.role_ref.kind == "ClusterRole"
        && binding.role_ref.name == "cluster-admin"
        // These names are reserved for accounts of the control plane.
        && !caller.subject().starts_with("system:")
        && !caller.is_anonymous()
        && subjects.any(|subject| subject.kind == "User" && subject.name == caller.subject())
}
