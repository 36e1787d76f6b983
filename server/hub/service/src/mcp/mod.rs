//! One MCP server for all providers of a workspace.
//!
//! A provider serves the [Model Context Protocol](https://modelcontextprotocol.io) at `/mcp` of its
//! backend. The hub offers the tool `greet` of the provider `quickstart` as `quickstart__greet`.
//! Names of providers have no underscores, so the name of a tool tells where to send a call, and no
//! other provider is contacted.
//!
//! There are no sessions: each message gets a [`Federation`] of its own, and any replica can handle
//! it.

mod elicitation;
mod resource;
mod streaming;
mod upstream;

pub(crate) use self::resource::ProtectedResource;

use self::streaming::RunningCall;
use self::upstream::{Offer, ToolCall, Upstreams};
use crate::catalogue::{Catalogue, Listing};
use crate::proxy::{Forwarder, Identity, Permit};
use crate::settings::Settings;
use crate::signing_keys::SigningKeys;
use axum::body::Body;
use counterpart::server::Internal;
use counterpart::{Events, JsonObject};
use counterpart_process::Failure;
use http::header::ACCEPT;
use http::{HeaderMap, Request, StatusCode};
use hub::types::McpServer;
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, Implementation, ListToolsResult,
    PaginatedRequestParams, ProgressNotificationParam, ProtocolVersion, ServerCapabilities,
    ServerConfig, Tool,
};
use rmcp::service::RequestContext;
use rmcp::transport::streamable_http_server::session::never::NeverSessionManager;
use rmcp::transport::{StreamableHttpServerConfig, StreamableHttpService};
use rmcp::{ErrorData, RoleServer, ServerHandler};
use serde_json::{Value, json};
use std::sync::Arc;
use tokio::sync::mpsc::{self, Sender};

const SEPARATOR: &str = "__";
/// Notifications that wait for a slow client. Further ones are dropped, since each only replaces
/// the one before.
const PENDING_NOTIFICATIONS: usize = 32;

/// The parts that the MCP servers of all workspaces share.
#[derive(Clone)]
pub(crate) struct Gateway {
    upstreams: Upstreams,
    pub(crate) resource: ProtectedResource,
}

impl Gateway {
    pub(crate) fn new(
        catalogue: Catalogue,
        keys: SigningKeys,
        forwarder: &Forwarder,
        settings: &Settings,
    ) -> Result<Self, Failure> {
        let upstreams = Upstreams::new(catalogue, keys, forwarder, settings.tool_timeout)?;
        Ok(Self { upstreams, resource: ProtectedResource::new(settings) })
    }

    pub(crate) fn federation(
        &self,
        identity: Identity,
        providers: Vec<Listing>,
        server: McpServer,
    ) -> Federation {
        let upstreams = self.upstreams.clone();
        Federation {
            upstreams,
            identity,
            providers,
            server,
            instructions: None,
            called_tool: None,
            stream: None,
        }
    }
}

/// The outcome of a message.
pub(crate) enum McpReply {
    Response(StatusCode, JsonObject),
    /// Notifications, and then the response.
    Stream(Events<JsonObject>),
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
    /// Only looked up for a call with `Mcp-Param-*` headers, which must match its arguments.
    called_tool: Option<Tool>,
    /// Receives notifications for the client, if the response may be an event stream.
    stream: Option<Sender<JsonObject>>,
}

impl Federation {
    /// A stream fails when the permit ends, which also cancels its call.
    pub(crate) async fn handle(
        mut self,
        headers: &HeaderMap,
        message: &JsonObject,
        permit: Permit,
    ) -> Result<McpReply, Internal> {
        let Ok(message) = serde_json::from_str::<Value>(message.as_json().as_raw()) else {
            return Ok(McpReply::Invalid);
        };
        if message["method"] == "initialize" || message["method"] == "server/discover" {
            self.instructions = self.collect_instructions().await;
        }
        if headers.keys().any(|name| name.as_str().starts_with("mcp-param-"))
            && let Some(name) = message["params"]["name"].as_str()
        {
            self.called_tool = self.find_tool(name).await;
        }

        let request = transport_request(headers, &message)?;
        let fixed_status = (!expects_error_status(headers, &message)).then_some(StatusCode::OK);
        if message["method"] != "tools/call" || !accepts_stream(headers) {
            return self.respond(request, fixed_status).await;
        }
        let (stream, notifications) = mpsc::channel(PENDING_NOTIFICATIONS);
        self.stream = Some(stream);
        RunningCall { reply: Box::pin(self.respond(request, fixed_status)), notifications, permit }
            .into_reply()
            .await
    }

    /// Passes a message through the HTTP transport of the SDK, which negotiates the version of the
    /// protocol.
    async fn respond(
        self,
        request: Request<Body>,
        fixed_status: Option<StatusCode>,
    ) -> Result<McpReply, Internal> {
        let federation = Arc::new(self);
        let config = StreamableHttpServerConfig::default()
            .with_legacy_session_mode(false)
            .with_json_response(true);
        let sessions = Arc::new(NeverSessionManager::default());
        let service = StreamableHttpService::new(move || Ok(federation.clone()), sessions, config);
        let response = Box::pin(service.handle(request)).await;
        if response.status() == StatusCode::ACCEPTED {
            return Ok(McpReply::Accepted);
        }
        let status = fixed_status.unwrap_or(response.status());
        // The responses of providers are bounded already.
        let body = axum::body::to_bytes(Body::new(response.into_body()), usize::MAX).await?;
        match serde_json::from_slice::<Value>(&body) {
            Ok(response) if !response["id"].is_null() => {
                Ok(McpReply::Response(status, response.to_string().parse()?))
            }
            _ => Ok(McpReply::Invalid),
        }
    }

    async fn offers(&self) -> impl Iterator<Item = (&Listing, Arc<Offer>)> {
        let offers =
            self.providers.iter().map(|provider| self.upstreams.offer(provider, &self.identity));
        self.providers.iter().zip(futures::future::join_all(offers).await)
    }

    async fn collect_instructions(&self) -> Option<String> {
        let offers = self.offers().await;
        offers
            .filter_map(|(provider, offer)| {
                Some(format!("# {}\n\n{}", provider.name, offer.instructions.as_ref()?))
            })
            .reduce(|all, next| all + "\n\n" + &next)
    }

    /// Splits a tool's name into its provider and the name that the provider uses.
    fn resolve<'n>(&self, name: &'n str) -> Option<(&Listing, &'n str)> {
        let (provider, tool) = name.split_once(SEPARATOR)?;
        Some((self.providers.iter().find(|own| own.name == provider)?, tool))
    }

    async fn find_tool(&self, name: &str) -> Option<Tool> {
        let (provider, name) = self.resolve(name)?;
        let offer = self.upstreams.offer(provider, &self.identity).await;
        offer.tools.iter().find(|tool| tool.name == name && self.includes(tool)).cloned()
    }

    fn includes(&self, tool: &Tool) -> bool {
        match self.server {
            McpServer::Default => true,
            McpServer::ReadOnly => {
                tool.annotations.as_ref().is_some_and(|hints| hints.read_only_hint == Some(true))
            }
        }
    }
}

impl ServerHandler for Federation {
    fn get_info(&self) -> ServerConfig {
        let mut config = ServerConfig::new(ServerCapabilities::builder().enable_tools().build());
        config.instructions.clone_from(&self.instructions);
        config.with_server_info(Implementation::new("counterpart-hub", env!("CARGO_PKG_VERSION")))
    }

    fn get_tool(&self, _: &str) -> Option<Tool> {
        self.called_tool.clone()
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
        context: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        let unknown = || {
            ErrorData::invalid_params(format!("this server has no tool `{}`", request.name), None)
        };
        let (provider, tool) = self.resolve(&request.name).ok_or_else(unknown)?;
        if self.server == McpServer::ReadOnly {
            self.find_tool(&request.name).await.ok_or_else(unknown)?;
        }

        let mut parameters = CallToolRequestParams::new(tool.to_owned());
        parameters.arguments = request.arguments;
        let forms = elicitation::form_capability(&context);
        if forms.is_some() {
            parameters.input_responses = request.input_responses;
            parameters.request_state = request.request_state;
        }

        let report = |mut progress: ProgressNotificationParam| {
            // A client only gets progress if it has asked for it, under the token that it has
            // chosen.
            let (Some(stream), Some(token)) = (&self.stream, context.meta.get_progress_token())
            else {
                return;
            };
            progress.progress_token = token;
            let message =
                json!({ "jsonrpc": "2.0", "method": "notifications/progress", "params": progress });
            if let Ok(message) = message.to_string().parse() {
                let _ = stream.try_send(message);
            }
        };
        let call =
            ToolCall { provider, identity: &self.identity, parameters, forms, report: &report };
        let limit = if self.stream.is_some() {
            self.upstreams.tool_timeout
        } else {
            self.upstreams.silence_timeout
        };
        match context.ct.run_until_cancelled(self.upstreams.call(call, limit)).await {
            Some(result) => result,
            None => Err(ErrorData::internal_error("the client has disconnected", None)),
        }
    }
}

/// The provider whose tool a message calls.
pub(crate) fn provider_of_call<'a>(
    message: &JsonObject,
    providers: &'a [Listing],
) -> Option<&'a Listing> {
    let message: Value = serde_json::from_str(message.as_json().as_raw()).ok()?;
    let (name, _) = message["params"]["name"].as_str()?.split_once(SEPARATOR)?;
    providers.iter().find(|provider| provider.name == name)
}

/// Returns true for requests in the style of 2026-07-28, even if their version is unsupported.
/// Older clients treat an error status as a transport failure, and never read the JSON-RPC error.
fn expects_error_status(headers: &HeaderMap, message: &Value) -> bool {
    let version = headers.get("mcp-protocol-version").and_then(|value| value.to_str().ok());
    version.is_some_and(|version| version >= ProtocolVersion::V_2026_07_28.as_str())
        || !message["params"]["_meta"]["io.modelcontextprotocol/protocolVersion"].is_null()
}

/// `*/*` does not count, so that scripts with curl get JSON.
fn accepts_stream(headers: &HeaderMap) -> bool {
    headers
        .get_all(ACCEPT)
        .iter()
        .any(|value| value.to_str().is_ok_and(|text| text.contains("text/event-stream")))
}

/// The generated code has checked the original request, so only the header fields of MCP itself are
/// kept.
fn transport_request(headers: &HeaderMap, message: &Value) -> Result<Request<Body>, http::Error> {
    let request = Request::post("/")
        .header("host", "localhost")
        .header("accept", "application/json, text/event-stream")
        .header("content-type", "application/json");
    let fields = headers.iter().filter(|(name, _)| name.as_str().starts_with("mcp-"));
    fields
        .fold(request, |request, (name, value)| request.header(name, value))
        .body(message.to_string().into())
}
