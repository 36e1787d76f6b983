//! The hub as an MCP client of providers, with limits on the time and the size of their responses.

use super::elicitation;
use crate::catalogue::{Catalogue, Listing};
use crate::proxy::{Forwarder, Identity, Shares};
use crate::recent::Recent;
use crate::signing_keys::SigningKeys;
use counterpart_process::Failure;
use reqwest::redirect::{Action, Attempt, Policy};
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ClientConfig, ContentBlock,
    ElicitationCapability, ErrorCode, FormElicitationCapability, ProgressNotificationParam,
    ProtocolVersion, Tool,
};
use rmcp::service::{ClientLifecycleMode, ClientServiceExt, NotificationContext, RunningService};
use rmcp::transport::StreamableHttpClientTransport;
use rmcp::transport::streamable_http_client::StreamableHttpClientTransportConfig;
use rmcp::{ClientHandler, ErrorData, RoleClient, ServiceError, ServiceExt};
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc::{self, Sender};
use tokio::time::{sleep, timeout};

const DISCOVERY_TIMEOUT: Duration = Duration::from_secs(8);
/// How long to wait for `server/discover`, which an older provider may never answer.
const PROBE_TIMEOUT: Duration = Duration::from_secs(4);
const MAX_PAGES: usize = 32;
/// Maximum size of all tools of a provider as JSON, and of its instructions.
const MAX_OFFER_BYTES: usize = 256 << 10;
const MAX_RESULT_BYTES: usize = 4 << 20;

/// The tools of a provider, and its instructions for using them.
#[derive(Debug, Default)]
pub(super) struct Offer {
    pub(super) tools: Vec<Tool>,
    pub(super) instructions: Option<String>,
}

/// A call of a provider's tool.
pub(super) struct ToolCall<'a> {
    pub(super) provider: &'a Listing,
    pub(super) identity: &'a Identity,
    pub(super) parameters: CallToolRequestParams,
    /// Set if the client can answer the tool's questions.
    pub(super) forms: Option<FormElicitationCapability>,
    pub(super) report: &'a (dyn Fn(ProgressNotificationParam) + Sync),
}

/// The hub's end of a connection to a provider, which carries at most one call.
#[derive(Clone, Default)]
struct HubClient {
    progress: Option<Sender<ProgressNotificationParam>>,
    forms: Option<FormElicitationCapability>,
}

impl ClientHandler for HubClient {
    fn get_info(&self) -> ClientConfig {
        let mut config = ClientConfig::default();
        config.capabilities.elicitation =
            self.forms.clone().map(|forms| ElicitationCapability::new().with_form(forms));
        config
    }

    async fn on_progress(
        &self,
        progress: ProgressNotificationParam,
        _: NotificationContext<RoleClient>,
    ) {
        if let Some(sender) = &self.progress {
            let _ = sender.try_send(progress);
        }
    }
}

/// The MCP servers of all providers. Clones share connections and cache.
#[derive(Clone)]
pub(crate) struct Upstreams {
    catalogue: Catalogue,
    keys: SigningKeys,
    http: reqwest::Client,
    waiting: Shares,
    /// How long a tool may neither respond nor report progress.
    pub(super) silence_timeout: Duration,
    pub(super) tool_timeout: Duration,
    /// By the cluster of the provider and by caller, since a provider can offer each caller other
    /// tools.
    offers: Recent<(String, Identity), Arc<Offer>>,
}

impl Upstreams {
    pub(super) fn new(
        catalogue: Catalogue,
        keys: SigningKeys,
        forwarder: &Forwarder,
        tool_timeout: Duration,
    ) -> reqwest::Result<Self> {
        let http =
            reqwest::Client::builder().redirect(Policy::custom(follow_final_slash)).no_proxy();
        Ok(Self {
            catalogue,
            keys,
            http: http.tls_backend_preconfigured(forwarder.tls().clone()).build()?,
            waiting: forwarder.waiting().clone(),
            silence_timeout: forwarder.timeout(),
            // A tool that reports nothing has its time in any case.
            tool_timeout: tool_timeout.max(forwarder.timeout()),
            offers: Recent::new(Duration::from_secs(30), 500),
        })
    }

    /// A provider that fails or has no MCP server offers nothing, so that the tools of the others
    /// stay usable.
    pub(super) async fn offer(&self, provider: &Listing, identity: &Identity) -> Arc<Offer> {
        let key = (provider.cluster.clone(), identity.clone());
        if let Some(offer) = self.offers.get(&key) {
            return offer;
        }
        let Some(_place) = self.waiting.take(&provider.name) else { return Arc::default() };
        let found =
            timeout(DISCOVERY_TIMEOUT.min(self.silence_timeout), self.discover(provider, identity))
                .await;
        let offer = Arc::new(found.map_err(Failure::from).flatten().unwrap_or_else(|failure| {
            tracing::info!(
                provider = provider.name,
                reason = excerpt(&failure),
                "a provider offers no tools"
            );
            Offer::default()
        }));
        self.offers.insert(key, offer.clone());
        offer
    }

    /// Calls a tool once. Errors of the provider are passed on, and a failed connection is a result
    /// with `isError`.
    pub(super) async fn call(
        &self,
        call: ToolCall<'_>,
        limit: Duration,
    ) -> Result<CallToolResponse, ErrorData> {
        let provider = &call.provider.name;
        let failed =
            |text: String| Ok(CallToolResult::error(vec![ContentBlock::text(text)]).into());
        let Some(_place) = self.waiting.take(provider) else {
            return failed(format!(
                "the provider `{provider}` is overloaded; the call was not sent"
            ));
        };
        timeout(limit, self.follow(call)).await.map_err(Failure::from).flatten().unwrap_or_else(
            |failure| {
                tracing::warn!(provider, reason = excerpt(&failure), "a call of a tool failed");
                failed(format!(
                    "the provider `{provider}` sent no result; the call may have had an effect"
                ))
            },
        )
    }

    /// Waits for the result as long as the tool reports progress.
    async fn follow(
        &self,
        call: ToolCall<'_>,
    ) -> Result<Result<CallToolResponse, ErrorData>, Failure> {
        let ToolCall { provider, identity, parameters, forms, report } = call;
        let (sender, mut reports) = mpsc::channel(super::PENDING_NOTIFICATIONS);
        let mut exchange = pin!(async {
            let handler = HubClient { progress: Some(sender), forms };
            let client = self.connect(provider, identity, MAX_RESULT_BYTES, handler).await?;
            match Box::pin(call_with_headers(&client, parameters)).await {
                Err(ServiceError::McpError(error)) if error.code == elicitation::URL_REQUIRED => {
                    Ok(Ok(elicitation::unsupported(&provider.name)))
                }
                Err(ServiceError::McpError(error)) => Ok(Err(error)),
                result => Ok(Ok(elicitation::relay(result?, &provider.name))),
            }
        });
        let mut reached = f64::NEG_INFINITY;
        loop {
            tokio::select! {
                biased;
                Some(next) = reports.recv() => {
                    // The SDK handles each notification in a task of its own, but progress must not
                    // go back.
                    if next.progress >= reached {
                        reached = next.progress;
                        report(next);
                    }
                }
                result = &mut exchange => return result,
                () = sleep(self.silence_timeout) => return Err(Failure::new("it is silent for too long")),
            }
        }
    }

    async fn discover(&self, provider: &Listing, identity: &Identity) -> Result<Offer, Failure> {
        let client =
            self.connect(provider, identity, MAX_OFFER_BYTES, HubClient::default()).await?;
        let tools = client.list_all_tools_with_max_pages(MAX_PAGES).await?.items;
        if serde_json::to_vec(&tools)?.len() > MAX_OFFER_BYTES {
            return Err(Failure::new(format!("the tools have more than {MAX_OFFER_BYTES} bytes")));
        }
        Ok(Offer {
            tools,
            instructions: client.peer_info().and_then(|info| info.instructions.clone()),
        })
    }

    /// Opens a connection, which ends when it is dropped.
    ///
    /// It tries MCP 2026-07-28 first, and the older handshake after any failure. The SDK's `Auto`
    /// mode would give up on older providers that answer an unknown method with a 500, for example.
    async fn connect(
        &self,
        provider: &Listing,
        identity: &Identity,
        max_bytes: usize,
        handler: HubClient,
    ) -> Result<RunningService<RoleClient, HubClient>, Failure> {
        let url = self
            .catalogue
            .backend_url(provider, "/mcp")
            .ok_or_else(|| Failure::new("it has no backend"))?;
        let headers = identity.headers(provider, &self.keys).await?;
        let config = StreamableHttpClientTransportConfig::with_uri(url.to_string())
            .custom_headers(
                headers.iter().map(|(name, value)| (name.clone(), value.clone())).collect(),
            )
            .max_json_response_size(max_bytes)
            .max_sse_event_size(max_bytes)
            .reinit_on_expired_session(false);

        let transport =
            StreamableHttpClientTransport::with_client(self.http.clone(), config.clone());
        let lifecycle = ClientLifecycleMode::Discover {
            preferred_versions: vec![ProtocolVersion::V_2026_07_28],
        };
        let probe = Box::pin(handler.clone().serve_with_lifecycle(transport, lifecycle));
        let probe_failure = match timeout(PROBE_TIMEOUT, probe).await {
            Ok(Ok(client)) => return Ok(client),
            Ok(Err(error)) => error.to_string(),
            Err(elapsed) => elapsed.to_string(),
        };

        // Older providers ask questions in the middle of a call, which needs a session to relay.
        let handler = HubClient { forms: None, ..handler };
        let transport = StreamableHttpClientTransport::with_client(self.http.clone(), config);
        Box::pin(handler.serve(transport)).await.map_err(|error| {
            Failure::new(format!("{error}; `server/discover` also failed: {probe_failure}"))
        })
    }
}

/// Calls a tool that may require some of its arguments as `Mcp-Param-*` headers.
///
/// The SDK only sends those once it has seen the tool's schema on the same connection. A provider
/// checks headers before it runs the tool, so the retry is safe.
async fn call_with_headers(
    client: &RunningService<RoleClient, HubClient>,
    parameters: CallToolRequestParams,
) -> Result<CallToolResponse, ServiceError> {
    let uses_headers =
        client.peer_info().is_some_and(|info| !info.protocol_version.has_initialize());
    match send_call(client, parameters.clone()).await {
        Err(ServiceError::McpError(error))
            if uses_headers && error.code == ErrorCode::HEADER_MISMATCH =>
        {
            client.list_all_tools_with_max_pages(MAX_PAGES).await?;
            send_call(client, parameters).await
        }
        result => result,
    }
}

/// Sends a call. If the user can't be asked, the SDK rejects the tool's questions.
async fn send_call(
    client: &RunningService<RoleClient, HubClient>,
    parameters: CallToolRequestParams,
) -> Result<CallToolResponse, ServiceError> {
    if client.service().forms.is_some() {
        client.call_tool_once(parameters).await
    } else {
        client.call_tool(parameters).await.map(Into::into)
    }
}

/// Starlette redirects `/mcp` to `/mcp/`. Any other redirect could lead to a host that
/// `--provider-hosts` does not allow.
fn follow_final_slash(attempt: Attempt<'_>) -> Action {
    let adds_slash =
        matches!(attempt.previous(), [first] if attempt.url().as_str() == format!("{first}/"));
    if adds_slash { attempt.follow() } else { attempt.stop() }
}

/// An error can contain a whole response of the provider.
fn excerpt(failure: &Failure) -> String {
    failure.to_string().chars().take(400).collect()
}
