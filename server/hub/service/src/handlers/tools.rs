//! The MCP server of a workspace. The generated code checks the request, and [`mcp`](crate::mcp) speaks the protocol.

use super::{Handlers, failure, not_a_member};
use crate::enablement::Enabled;
use crate::mcp::{Federation, McpReply};
use crate::proxy::Identity;
use crate::tenants::TenantName;
use counterpart::server::{Call, Failure};
use hub::operations::{CallMcpError, CallMcpRequest, CallMcpResponse};
use hub::problem::InvalidBody;
use hub::server::Tools;

impl Tools for Handlers {
    async fn call_mcp(&self, call: Call, request: CallMcpRequest) -> Result<CallMcpResponse, Failure<CallMcpError>> {
        let name = TenantName::from_path(&request.cluster).ok_or_else(not_a_member)?;
        let tenant = self.tenants.find(call.caller(), &name).await.map_err(failure)?.ok_or_else(not_a_member)?;
        let enabled = self.bindings(&tenant).await?.enabled.into_iter().filter(Enabled::is_active);
        let providers = enabled.filter_map(|enabled| enabled.listing).filter(|listing| {
            listing.entry.spec.backend.is_some() && self.catalogue.readiness(&listing.entry).is_ready
        });
        let identity = Identity { user: call.caller().subject().to_owned(), tenant: Some(tenant) };
        let federation = Federation::new(self.upstreams.clone(), identity, providers.collect(), request.server);
        match federation.handle(call.headers(), &request.body).await? {
            McpReply::Response(response) => Ok(CallMcpResponse::Ok(response)),
            McpReply::Accepted => Ok(CallMcpResponse::Accepted),
            McpReply::Invalid => Err(InvalidBody::new("the body is not a valid message of MCP").into()),
        }
    }
}
