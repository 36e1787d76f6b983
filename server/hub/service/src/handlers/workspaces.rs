//! The workspaces of a caller.

use super::Handlers;
use counterpart::server::{Call, Failure};
use hub_v2::operations::*;

impl hub_v2::server::Workspaces for Handlers {
    async fn list_workspaces(&self, _: Call, _: ListWorkspacesRequest) -> Result<ListWorkspacesResponse, Failure<ListWorkspacesError>> {
        Err(hub_v2::problem::Internal::new("not implemented").into())
    }
}
