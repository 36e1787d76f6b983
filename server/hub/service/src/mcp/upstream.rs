//! The hub as an MCP client of providers, with limits on the time and the size of their responses.

use crate::catalogue::{Catalogue, Listing};
use crate::proxy::{Forwarder, Identity, Shares};
use crate::recent::Recent;
use crate::signing_keys::SigningKeys;
use counterpart_process::Failure;
use reqwest::redirect::{Action, Attempt, Policy};
use rmcp::model::{
    CallToolRequestParams, CallToolResult, ContentBlock, ProgressNotificationParam, Tool,
};
use rmcp::service::{NotificationContext, RunningService};
use rmcp::transport::StreamableHttpClientTransport;
use rmcp::transport::streamable_http_client::StreamableHttpClientTransportConfig;
use rmcp::{ClientHandler, ErrorData, RoleClient, ServiceError, ServiceExt};
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc::{self, Sender};
use tokio::time::{sleep, timeout};

const DISCOVERY_TIMEOUT: Duration = Duration::from_secs(8);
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
    pub(super) report: &'a (dyn Fn(ProgressNotificationParam) + Sync),
}

/// Receives the progress of the only call on its connection.
struct ProgressListener(Sender<ProgressNotificationParam>);

impl ClientHandler for ProgressListener {
    async fn on_progress(
        &self,
        progress: ProgressNotificationParam,
        _: NotificationContext<RoleClient>,
    ) {
        let _ = self.0.try_send(progress);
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
    ) -> Result<CallToolResult, ErrorData> {
        let provider = &call.provider.name;
        let failed = |text: String| Ok(CallToolResult::error(vec![ContentBlock::text(text)]));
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
    ) -> Result<Result<CallToolResult, ErrorData>, Failure> {
        let ToolCall { provider, identity, parameters, report } = call;
        let (sender, mut reports) = mpsc::channel(super::PENDING_NOTIFICATIONS);
        let mut exchange = pin!(async {
            let client = self
                .connect(provider, identity, MAX_RESULT_BYTES, ProgressListener(sender))
                .await?;
            match client.call_tool(parameters).await {
                Err(ServiceError::McpError(error)) => Ok(Err(error)),
                result => Ok(Ok(result?)),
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
        let client = self.connect(provider, identity, MAX_OFFER_BYTES, ()).await?;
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
    async fn connect<H: ClientHandler>(
        &self,
        provider: &Listing,
        identity: &Identity,
        max_bytes: usize,
        handler: H,
    ) -> Result<RunningService<RoleClient, H>, Failure> {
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
        Ok(Box::pin(
            handler.serve(StreamableHttpClientTransport::with_client(self.http.clone(), config)),
        )
        .await?)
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
