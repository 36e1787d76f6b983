//! User interfaces and backends of providers. [`proxy`](crate::proxy) describes the way of a request.

use super::{Handlers, provider_not_found};
use crate::catalogue::Listing;
use crate::proxy::{ForwardError, Passage};
use axum::body::Body;
use counterpart::server::{Call, Failure, Internal};
use http::{HeaderMap, Response};
use hub_v2::operations::{
    CreatePageTokenError, CreatePageTokenRequest, CreatePageTokenResponse, ProxyProviderBackendError,
    ProxyProviderBackendRequest, ProxyProviderBackendResponse, ProxyProviderUiError, ProxyProviderUiRequest,
    ProxyProviderUiResponse,
};
use hub_v2::problem::{
    ProviderHasNoBackend, ProviderHasNoUi, ProviderNotReady, ProviderTimedOut, ProviderUnreachable,
};
use hub_v2::server::Proxies;

const UNREACHABLE: &str = "the connection to the provider failed";

impl Proxies for Handlers {
    async fn create_page_token(
        &self,
        call: Call,
        request: CreatePageTokenRequest,
    ) -> Result<CreatePageTokenResponse, Failure<CreatePageTokenError>> {
        self.page_token(&call, &request).await.map(CreatePageTokenResponse::Ok)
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
        let identity = match self.backend_identity(&call, &listing).await? {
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
