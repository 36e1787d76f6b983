//! The MCP server of a workspace. The generated code checks the request, and [`mcp`](crate::mcp)
//! speaks the protocol.

use super::access::{OpenRequest, UsableProviders};
use super::{Handlers, access_ended, not_a_member};
use crate::mcp::{McpReply, provider_of_call};
use crate::platform::TENANTS;
use crate::proxy::{Identity, Permit};
use crate::tenants::TenantName;
use http::StatusCode;
use http::header::ORIGIN;
use hub::prelude::*;
use hub::problem::{InvalidBody, OriginNotAllowed, SignInNotConfigured};

impl Tools for Handlers {
    async fn call_mcp(&self, call: Call, request: CallMcpRequest) -> CallMcpResult {
        // Only browsers send this field. The transport requires that pages of other sites are
        // refused.
        if call
            .headers()
            .get(ORIGIN)
            .is_some_and(|origin| *origin != *self.public_address.origin(call.headers()))
        {
            return Err(
                OriginNotAllowed::because("pages of other sites cannot use this server").into()
            );
        }
        let name = TenantName::from_path(&request.cluster).ok_or_else(not_a_member)?;
        let UsableProviders { tenant, mut providers } = self.usable_providers(&call, &name).await?;
        providers.retain(|own| {
            own.entry.spec.backend.is_some() && self.catalogue.readiness(&own.entry).is_ready
        });
        let identity =
            Identity { user: call.caller().subject().to_owned(), tenant: Some(tenant.clone()) };
        let headers = call.headers().clone();
        let permit = match provider_of_call(&request.body, &providers).cloned() {
            Some(provider) => self.permit(OpenRequest {
                call,
                provider,
                tenant: Some(tenant),
                path: "/mcp".to_owned(),
            }),
            None => Permit::UNLIMITED,
        };
        let federation = self.mcp.federation(identity, providers, request.server);
        let reply = permit
            .limit(Box::pin(federation.handle(&headers, &request.body, permit.clone())))
            .await;
        match reply.ok_or_else(access_ended)?? {
            McpReply::Response(StatusCode::BAD_REQUEST, error) => {
                Err(CallMcpError::BadRequest(error).into())
            }
            McpReply::Response(StatusCode::NOT_FOUND, error) => {
                Err(CallMcpError::NotFound(error).into())
            }
            McpReply::Response(_, response) => {
                Ok(CallMcpResponse::Ok(CallMcpOkBody::Json(response)))
            }
            McpReply::Stream(messages) => {
                Ok(CallMcpResponse::Ok(CallMcpOkBody::EventStream(messages)))
            }
            McpReply::Accepted => Ok(CallMcpResponse::Accepted),
            McpReply::Invalid => {
                Err(InvalidBody::because("the body is not a valid message of MCP").into())
            }
        }
    }

    async fn describe_hub_resource(
        &self,
        call: Call,
        _: DescribeHubResourceRequest,
    ) -> DescribeHubResourceResult {
        Ok(self.mcp.resource.metadata(call.headers(), "").ok_or_else(no_issuer)?)
    }

    async fn describe_mcp_resource(
        &self,
        call: Call,
        request: DescribeMcpResourceRequest,
    ) -> DescribeMcpResourceResult {
        let TenantName { org, workspace } =
            TenantName::from_path(&request.cluster).ok_or_else(not_a_member)?;
        let path = format!(
            "/services/mcpserver/{TENANTS}:{org}:{workspace}/apis/kedge.faros.sh/v1alpha1/mcpservers/{}/mcp",
            request.server
        );
        Ok(self.mcp.resource.metadata(call.headers(), &path).ok_or_else(no_issuer)?)
    }
}

fn no_issuer() -> SignInNotConfigured {
    SignInNotConfigured::because("the issuer of the hub's tokens is not a URL")
}
