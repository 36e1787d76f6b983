//! The hub as an MCP client of providers, with limits on the time and the size of their responses.

use crate::catalogue::{Catalogue, Listing};
use crate::proxy::Identity;
use crate::recent::Recent;
use crate::signing_keys::SigningKeys;
use counterpart_process::Failure;
use rmcp::model::{CallToolRequestParams, CallToolResult, ContentBlock, Tool};
use rmcp::service::RunningService;
use rmcp::transport::StreamableHttpClientTransport;
use rmcp::transport::streamable_http_client::StreamableHttpClientTransportConfig;
use rmcp::{ErrorData, RoleClient, ServiceError, ServiceExt};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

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

/// The MCP servers of all providers. Clones share connections and cache.
#[derive(Clone)]
pub(crate) struct Upstreams {
    catalogue: Catalogue,
    keys: SigningKeys,
    http: reqwest::Client,
    call_timeout: Duration,
    /// By the cluster of the provider and by caller, since a provider can offer each caller other tools.
    offers: Recent<(String, Identity), Arc<Offer>>,
}

impl Upstreams {
    pub(crate) fn new(catalogue: Catalogue, keys: SigningKeys, call_timeout: Duration) -> reqwest::Result<Self> {
        // A redirect could lead to a host that `--provider-hosts` does not allow.
        let http = reqwest::Client::builder().redirect(reqwest::redirect::Policy::none()).no_proxy().build()?;
        Ok(Self { catalogue, keys, http, call_timeout, offers: Recent::new(Duration::from_secs(30), 500) })
    }

    /// A provider that fails or has no MCP server offers nothing, so that the tools of the others stay usable.
    pub(super) async fn offer(&self, provider: &Listing, identity: &Identity) -> Arc<Offer> {
        let key = (provider.cluster.clone(), identity.clone());
        if let Some(offer) = self.offers.get(&key) {
            return offer;
        }
        let found = timeout(DISCOVERY_TIMEOUT.min(self.call_timeout), self.discover(provider, identity)).await;
        let offer = Arc::new(found.map_err(Failure::from).flatten().unwrap_or_else(|failure| {
            tracing::info!(provider = provider.name, reason = excerpt(&failure), "a provider offers no tools");
            Offer::default()
        }));
        self.offers.insert(key, offer.clone());
        offer
    }

    /// Calls a tool once. Errors of the provider are passed on, and a failed connection is a result with `isError`.
    pub(super) async fn call(
        &self,
        provider: &Listing,
        identity: &Identity,
        call: CallToolRequestParams,
    ) -> Result<CallToolResult, ErrorData> {
        let exchange = async {
            match self.connect(provider, identity, MAX_RESULT_BYTES).await?.call_tool(call).await {
                Err(ServiceError::McpError(error)) => Ok(Err(error)),
                result => Ok(Ok(result?)),
            }
        };
        timeout(self.call_timeout, exchange).await.map_err(Failure::from).flatten().unwrap_or_else(|failure| {
            tracing::warn!(provider = provider.name, reason = excerpt(&failure), "a call of a tool failed");
            let text = format!("the provider `{}` sent no result; the call may have had an effect", provider.name);
            Ok(CallToolResult::error(vec![ContentBlock::text(text)]))
        })
    }

    async fn discover(&self, provider: &Listing, identity: &Identity) -> Result<Offer, Failure> {
        let client = self.connect(provider, identity, MAX_OFFER_BYTES).await?;
        let tools = client.list_all_tools_with_max_pages(MAX_PAGES).await?.items;
        if serde_json::to_vec(&tools)?.len() > MAX_OFFER_BYTES {
            return Err(Failure::new(format!("the tools have more than {MAX_OFFER_BYTES} bytes")));
        }
        Ok(Offer { tools, instructions: client.peer_info().and_then(|info| info.instructions.clone()) })
    }

    /// Opens a connection, which ends when it is dropped.
    async fn connect(
        &self,
        provider: &Listing,
        identity: &Identity,
        max_bytes: usize,
    ) -> Result<RunningService<RoleClient, ()>, Failure> {
        let url = self.catalogue.backend_url(provider, "/mcp").ok_or_else(|| Failure::new("it has no backend"))?;
        let headers = identity.headers(provider, &self.keys).await?;
        let config = StreamableHttpClientTransportConfig::with_uri(url.to_string())
            .custom_headers(headers.iter().map(|(name, value)| (name.clone(), value.clone())).collect())
            .max_json_response_size(max_bytes)
            .max_sse_event_size(max_bytes)
            .reinit_on_expired_session(false);
        Ok(Box::pin(().serve(StreamableHttpClientTransport::with_client(self.http.clone(), config))).await?)
    }
}

/// An error can contain a whole response of the provider.
fn excerpt(failure: &Failure) -> String {
    failure.to_string().chars().take(400).collect()
}
