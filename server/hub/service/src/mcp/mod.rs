//! One MCP server for all providers of a workspace.
//!
//! A provider serves the [Model Context Protocol](https://modelcontextprotocol.io) at `/mcp` of its backend. The hub
//! offers the tool `greet` of the provider `quickstart` as `quickstart__greet`. Names of providers have no underscores,
//! so the name of a tool tells where to send a call, and no other provider is contacted.
//!
//! There are no sessions: each message gets a [`Federation`] of its own, and any replica can handle it.

mod upstream;

use self::upstream::{Offer, Upstreams};
use crate::catalogue::Listing;
use crate::proxy::Identity;
use axum::body::Body;
use counterpart::JsonObject;
use counterpart::server::Internal;
use http::{HeaderMap, Request, StatusCode};
use hub_v2::types::McpServer;
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, Implementation, ListToolsResult, PaginatedRequestParams,
    ServerCapabilities, ServerConfig, Tool,
};
use rmcp::service::RequestContext;
use rmcp::transport::streamable_http_server::session::never::NeverSessionManager;
use rmcp::transport::{StreamableHttpServerConfig, StreamableHttpService};
use rmcp::{ErrorData, RoleServer, ServerHandler};
use serde_json::Value;
use std::sync::Arc;

const SEPARATOR: &str = "__";

#[derive(Clone)]
pub(crate) struct Gateway {
    pub(crate) upstreams: Upstreams,
}

impl Gateway {
    pub(crate) fn new(
        catalogue: crate::catalogue::Catalogue,
        keys: crate::signing_keys::SigningKeys,
        forwarder: &crate::proxy::Forwarder,
        _: &crate::Settings,
        _: &crate::Options,
    ) -> Result<Self, counterpart_process::Failure> {
        Ok(Self { upstreams: Upstreams::new(catalogue, keys, forwarder.timeout())? })
    }
}

/// The outcome of a message.
pub(crate) enum McpReply {
    Response(JsonObject),
    /// The message was a notification.
    Accepted,
    Invalid,
}

/// The tools that one caller has in one workspace.
pub(crate) struct Federation {
    upstreams: Upstreams,
    identity: Identity,
    providers: Vec<Listing>,
    server: McpServer,
    /// Only collected for the messages whose response contains them.
    instructions: Option<String>,
}

impl Federation {
    pub(crate) fn new(upstreams: Upstreams, identity: Identity, providers: Vec<Listing>, server: McpServer) -> Self {
        Self { upstreams, identity, providers, server, instructions: None }
    }

    /// Passes a message through the HTTP transport of the SDK, which negotiates the version of the protocol.
    pub(crate) async fn handle(mut self, headers: &HeaderMap, message: &JsonObject) -> Result<McpReply, Internal> {
        let Ok(message) = serde_json::from_str::<Value>(message.as_json().as_raw()) else {
            return Ok(McpReply::Invalid);
        };
        if message["method"] == "initialize" || message["method"] == "server/discover" {
            self.instructions = self.collect_instructions().await;
        }
        let federation = Arc::new(self);
        let config = StreamableHttpServerConfig::default().with_legacy_session_mode(false).with_json_response(true);
        let sessions = Arc::new(NeverSessionManager::default());
        let service = StreamableHttpService::new(move || Ok(federation.clone()), sessions, config);
        let response = Box::pin(service.handle(transport_request(headers, &message)?)).await;
        if response.status() == StatusCode::ACCEPTED {
            return Ok(McpReply::Accepted);
        }
        // The responses of providers are bounded already.
        let body = axum::body::to_bytes(Body::new(response.into_body()), usize::MAX).await?;
        match serde_json::from_slice::<Value>(&body) {
            Ok(response) if !response["id"].is_null() => Ok(McpReply::Response(response.to_string().parse()?)),
            _ => Ok(McpReply::Invalid),
        }
    }

    async fn offers(&self) -> impl Iterator<Item = (&Listing, Arc<Offer>)> {
        let offers = self.providers.iter().map(|provider| self.upstreams.offer(provider, &self.identity));
        self.providers.iter().zip(futures::future::join_all(offers).await)
    }

    async fn collect_instructions(&self) -> Option<String> {
        let offers = self.offers().await;
        offers
            .filter_map(|(provider, offer)| Some(format!("# {}\n\n{}", provider.name, offer.instructions.as_ref()?)))
            .reduce(|all, next| all + "\n\n" + &next)
    }

    fn includes(&self, tool: &Tool) -> bool {
        match self.server {
            McpServer::Default => true,
            McpServer::ReadOnly => tool.annotations.as_ref().is_some_and(|hints| hints.read_only_hint == Some(true)),
        }
    }
}

impl ServerHandler for Federation {
    fn get_info(&self) -> ServerConfig {
        let mut config = ServerConfig::new(ServerCapabilities::builder().enable_tools().build());
        config.instructions.clone_from(&self.instructions);
        config.with_server_info(Implementation::new("counterpart-hub", env!("CARGO_PKG_VERSION")))
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        let mut tools = Vec::new();
        for (provider, offer) in self.offers().await {
            for mut tool in offer.tools.iter().filter(|tool| self.includes(tool)).cloned() {
                tool.name = format!("{}{SEPARATOR}{}", provider.name, tool.name).into();
                tools.push(tool);
            }
        }
        Ok(ListToolsResult::with_all_items(tools))
    }

    async fn call_tool(
        &self,
        request: CallToolRequestParams,
        _: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        let unknown = || ErrorData::invalid_params(format!("this server has no tool `{}`", request.name), None);
        let (provider, tool) = request.name.split_once(SEPARATOR).ok_or_else(unknown)?;
        let provider = self.providers.iter().find(|own| own.name == provider).ok_or_else(unknown)?;
        if self.server == McpServer::ReadOnly {
            let offer = self.upstreams.offer(provider, &self.identity).await;
            offer.tools.iter().find(|own| own.name == tool && self.includes(own)).ok_or_else(unknown)?;
        }
        let mut call = CallToolRequestParams::new(tool.to_owned());
        call.arguments = request.arguments;
        self.upstreams.call(provider, &self.identity, call).await.map(Into::into)
    }
}

/// The generated code has checked the original request, so only the header fields of MCP itself are kept.
fn transport_request(headers: &HeaderMap, message: &Value) -> Result<Request<Body>, http::Error> {
    let request = Request::post("/")
        .header("host", "localhost")
        .header("accept", "application/json, text/event-stream")
        .header("content-type", "application/json");
    let fields = headers.iter().filter(|(name, _)| name.as_str().starts_with("mcp-"));
    fields.fold(request, |request, (name, value)| request.header(name, value)).body(message.to_string().into())
}
