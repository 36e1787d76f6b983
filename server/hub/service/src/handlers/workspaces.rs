//! The workspaces of a caller.

use super::{Handlers, failure};
use counterpart_hub_protocol::token::Tenant;
use hub::prelude::*;
use hub::types::{Workspace, WorkspaceList, WorkspaceName};

impl Workspaces for Handlers {
    async fn list_workspaces(
        &self,
        call: Call,
        request: ListWorkspacesRequest,
    ) -> ListWorkspacesResult {
        let org = request.organization.as_ref().map(WorkspaceName::as_str);
        let found = self.directory.accessible(call.caller(), org).await.map_err(failure)?;
        let items = found.tenants.iter().filter_map(workspace).collect();
        Ok(WorkspaceList { items, complete: !found.is_partial })
    }
}

/// Returns `None` for names that the other operations would not accept.
fn workspace(tenant: &Tenant) -> Option<Workspace> {
    let name = |text: &str| WorkspaceName::new(text).ok();
    Some(Workspace { org: name(&tenant.org)?, name: name(&tenant.workspace)? })
}
