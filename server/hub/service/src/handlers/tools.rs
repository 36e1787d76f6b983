//! The MCP server of a workspace. The generated code checks the request, and [`mcp`](crate::mcp) speaks the protocol.

use super::{Handlers, not_a_member};
use super::access::UsableProviders;
use crate::mcp::{Federation, McpReply};
use crate::proxy::Identity;
use crate::tenants::TenantName;
use counterpart::server::{Call, Failure};
use hub_v2::operations::*;
use hub_v2::problem::InvalidBody;
use hub_v2::server::Tools;

impl Tools for Handlers {
    async fn describe_hub_resource(&self, _: Call, _: DescribeHubResourceRequest) -> Result<DescribeHubResourceResponse, Failure<DescribeHubResourceError>> {
        Err(hub_v2::problem::Internal::new("not implemented").into())
    }
    async fn describe_mcp_resource(&self, _: Call, _: DescribeMcpResourceRequest) -> Result<DescribeMcpResourceResponse, Failure<DescribeMcpResourceError>> {
        Err(hub_v2::problem::Internal::new("not implemented").into())
    }
    async fn call_mcp(&self, call: Call, request: CallMcpRequest) -> Result<CallMcpResponse, Failure<CallMcpError>> {
        let name = TenantName::from_path(&request.cluster).ok_or_else(not_a_member)?;
        let UsableProviders { tenant, providers } = self.usable_providers(&call, &name).await?;
        let providers = providers.into_iter().filter(|listing| {
            listing.entry.spec.backend.is_some() && self.catalogue.readiness(&listing.entry).is_ready
        });
        let identity = Identity { user: call.caller().subject().to_owned(), tenant: Some(tenant) };
        let federation = Federation::new(self.mcp.upstreams.clone(), identity, providers.collect(), request.server);
        match federation.handle(call.headers(), &request.body).await? {
            McpReply::Response(response) => Ok(CallMcpResponse::Ok(CallMcpOkBody::Json(response))),
            McpReply::Accepted => Ok(CallMcpResponse::Accepted),
            McpReply::Invalid => Err(InvalidBody::new("the body is not a valid message of MCP").into()),
        }
    }
}
