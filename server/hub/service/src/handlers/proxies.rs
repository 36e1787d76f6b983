//! User interfaces and backends of providers. [`proxy`](crate::proxy) describes the way of a request.

use super::{Handlers, failure, loading, not_a_member, provider_not_found};
use crate::catalogue::Listing;
use crate::proxy::{ForwardError, Identity, Passage};
use crate::tenants::TenantName;
use axum::body::Body;
use counterpart::server::{Call, Failure, Internal};
use counterpart_hub_protocol::token::Claims;
use http::{HeaderMap, Response};
use hub::operations::{
    CreatePageTokenError, CreatePageTokenRequest, CreatePageTokenResponse, ProxyProviderBackendError,
    ProxyProviderBackendRequest, ProxyProviderBackendResponse, ProxyProviderUiError, ProxyProviderUiRequest,
    ProxyProviderUiResponse,
};
use hub::problem::{
    ProviderHasNoBackend, ProviderHasNoUi, ProviderNotReady, ProviderTimedOut, ProviderUnreachable, Unauthenticated,
};
use hub::server::Proxies;
use hub::types::PageToken;
use std::time::Duration;

const UNREACHABLE: &str = "the connection to the provider failed";
/// The portal renews the token of an open page after half of this time.
const PAGE_TOKEN_LIFETIME: Duration = Duration::from_mins(5);

impl Proxies for Handlers {
    async fn create_page_token(
        &self,
        call: Call,
        request: CreatePageTokenRequest,
    ) -> Result<CreatePageTokenResponse, Failure<CreatePageTokenError>> {
        let headers = (&*request.x_kedge_org, &*request.x_kedge_workspace);
        let tenant = self.tenant(&call, headers, (&request.org, &request.ws)).await?;
        let provider = self.catalogue.find(request.name.as_str()).map_err(loading)?.ok_or_else(provider_not_found)?;
        let claims = Claims::new(call.caller().subject(), &provider.name, Some(tenant), PAGE_TOKEN_LIFETIME);
        let token = self.keys.for_pages().await.map_err(failure)?.sign(&claims);
        Ok(CreatePageTokenResponse::Ok(PageToken { token, expires_in: PAGE_TOKEN_LIFETIME.as_secs() }))
    }

    async fn proxy_provider_ui(
        &self,
        call: Call,
        request: ProxyProviderUiRequest,
    ) -> Result<ProxyProviderUiResponse, Failure<ProxyProviderUiError>> {
        let listing = self.catalogue.find(request.name.as_str())?;
        let listing = listing.ok_or_else(provider_not_found)?;
        let ui = listing.entry.spec.ui.as_ref();
        let ui = ui.ok_or_else(|| ProviderHasNoUi::new("the provider has no user interface"))?;
        self.require_ready(&listing)?;
        let is_file = request.path.rsplit('/').next().is_some_and(|name| name.contains('.'));
        let path = if is_file { request.path.as_str() } else { ui.index_path() };
        let response = self.pass_on(&call, &ui.url, path, HeaderMap::new()).await?;
        let response = response.map_err(|_| ProviderUnreachable::new(UNREACHABLE))?;
        respond(&call, response);
        Ok(ProxyProviderUiResponse::Ok)
    }

    async fn proxy_provider_backend(
        &self,
        call: Call,
        request: ProxyProviderBackendRequest,
    ) -> Result<ProxyProviderBackendResponse, Failure<ProxyProviderBackendError>> {
        let listing = self.catalogue.find(request.name.as_str())?;
        let listing = listing.ok_or_else(provider_not_found)?;
        let backend = listing.entry.spec.backend.as_ref();
        let backend = backend.ok_or_else(|| ProviderHasNoBackend::new("the provider has no backend"))?;
        self.require_ready(&listing)?;
        let identity = match self.identity(&call, &listing).await? {
            Some(identity) => identity.headers(&listing, &self.keys).await?,
            None => HeaderMap::new(),
        };
        match self.pass_on(&call, &backend.url, &request.path, identity).await? {
            Ok(response) => {
                respond(&call, response);
                Ok(ProxyProviderBackendResponse::Ok)
            }
            Err(ForwardError::Unreachable) => Err(ProviderUnreachable::new(UNREACHABLE).into()),
            Err(ForwardError::TimedOut) => Err(ProviderTimedOut::new("the provider did not respond in time").into()),
        }
    }
}

impl Handlers {
    fn require_ready(&self, listing: &Listing) -> Result<(), ProviderNotReady> {
        let readiness = self.catalogue.readiness(&listing.entry);
        if readiness.is_ready { Ok(()) } else { Err(ProviderNotReady::new(readiness.message)) }
    }

    /// The caller with the workspace that the request or its page token names; `None` for a request without a token.
    async fn identity(
        &self,
        call: &Call,
        provider: &Listing,
    ) -> Result<Option<Identity>, Failure<ProxyProviderBackendError>> {
        let header = |name: &str| call.headers().get(name).map(|value| value.to_str().unwrap_or_default());
        let names = match call.caller().get::<Claims>() {
            Some(page) if page.provider != provider.name => {
                return Err(Unauthenticated::new("the page token is for another provider").into());
            }
            Some(page) => page.tenant.as_ref().map(|tenant| (&*tenant.org, &*tenant.workspace)).unzip(),
            None => (header("x-kedge-org"), header("x-kedge-workspace")),
        };
        let tenant = match names {
            (None, None) if call.caller().is_anonymous() => return Ok(None),
            (None, None) => None,
            (Some(org), Some(workspace)) if !call.caller().is_anonymous() => {
                let name = TenantName::parse(org, workspace).ok_or_else(not_a_member)?;
                Some(self.tenants.find_recent(call.caller(), &name).await?.ok_or_else(not_a_member)?)
            }
            _ => return Err(not_a_member().into()),
        };
        Ok(Some(Identity { user: call.caller().subject().to_owned(), tenant }))
    }

    /// Sends the original request to a provider.
    async fn pass_on(
        &self,
        call: &Call,
        url: &str,
        path: &str,
        identity: HeaderMap,
    ) -> Result<Result<Response<Body>, ForwardError>, Internal> {
        let passage = call.extensions().get::<Passage>().ok_or("the request did not come through the front")?;
        let request = passage.take_request().ok_or("the request was sent before")?;
        let address = self.catalogue.address(url).ok_or("the address of a ready provider is invalid")?;
        let target = address.url(path, request.uri().query())?;
        Ok(self.forwarder.forward(request, target, identity).await)
    }
}

/// Replaces the response of the operation.
fn respond(call: &Call, response: Response<Body>) {
    if let Some(passage) = call.extensions().get::<Passage>() {
        passage.respond(response);
    }
}
