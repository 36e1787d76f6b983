//! User interfaces and backends of providers.

use super::access::{OpenRequest, page_files, require_public_or_token};
use super::{Handlers, access_ended, failure};
use crate::catalogue::Listing;
use crate::proxy::{Destination, ForwardError, Mount, Permit};
use crate::signing_keys::is_token_missing;
use counterpart::server::{Internal, OriginalRequest};
use counterpart_hub_protocol::error_text;
use http::{HeaderMap, Uri};
use hub::prelude::*;
use hub::problem::{
    ProviderHasNoBackend, ProviderHasNoUi, ProviderNotReady, ProviderOverloaded, ProviderTimedOut,
    ProviderUnreachable,
};
use hub_crds::catalog_entry::Ui;
use percent_encoding::percent_decode_str;

impl Proxies for Handlers {
    async fn create_page_token(
        &self,
        call: Call,
        request: CreatePageTokenRequest,
    ) -> CreatePageTokenResult {
        self.page_token(&call, &request).await
    }

    async fn proxy_provider_ui(
        &self,
        _: Call,
        request: ProxyProviderUiRequest,
        original: OriginalRequest,
    ) -> ProxyProviderUiResult {
        let listing = self.find_provider(&request.name)?;
        let ui = listing.entry.spec.ui.as_ref();
        let ui =
            ui.ok_or_else(|| ProviderHasNoUi::because("the provider has no user interface"))?;
        self.require_ready(&listing)?;
        let names_file = is_file(ui, &request.path);
        let path = if names_file { request.path } else { ui.index_path_or_default() };
        let destination = self.destination(&listing, Mount::Ui, &path, original.uri().query())?;
        if names_file {
            self.require_page_file(&listing, &destination.target)?;
        }
        let response = self
            .forwarder
            .forward(original, destination, HeaderMap::new(), Permit::UNLIMITED)
            .await;
        Ok(response.map_err(forward_failure)?.into())
    }

    async fn proxy_provider_backend(
        &self,
        call: Call,
        request: ProxyProviderBackendRequest,
        original: OriginalRequest,
    ) -> ProxyProviderBackendResult {
        let listing = self.find_provider(&request.name)?;
        if listing.entry.spec.backend.is_none() {
            return Err(ProviderHasNoBackend::because("the provider has no backend").into());
        }
        self.require_ready(&listing)?;
        require_public_or_token(&call, &listing, &request.path)?;
        let identity = self.backend_identity(&call, &listing).await?;
        let fields = match &identity {
            Some(identity) => identity.headers(&listing, &self.keys).await.map_err(key_failure)?,
            None => HeaderMap::new(),
        };
        let destination =
            self.destination(&listing, Mount::Backend, &request.path, original.uri().query())?;
        let tenant = identity.and_then(|identity| identity.tenant);
        let permit = self.permit(OpenRequest {
            call,
            provider: listing.clone(),
            tenant,
            path: request.path.clone(),
        });
        let response = permit
            .limit(Box::pin(self.forwarder.forward(original, destination, fields, permit.clone())))
            .await;
        Ok(response.ok_or_else(access_ended)?.map_err(forward_failure)?.into())
    }
}

impl Handlers {
    fn require_ready(&self, listing: &Listing) -> Result<(), ProviderNotReady> {
        let readiness = self.catalogue.readiness(&listing.entry);
        if readiness.is_ready { Ok(()) } else { Err(ProviderNotReady::because(readiness.message)) }
    }

    fn require_page_file(
        &self,
        listing: &Listing,
        file: &Uri,
    ) -> Result<(), problem::Unauthenticated> {
        let backend = listing.entry.spec.backend.as_ref();
        let backend = backend.and_then(|backend| self.catalogue.address(&backend.url));
        if backend.is_none_or(|own| page_files::may_be_fetched(file, &own, listing.public_paths()))
        {
            return Ok(());
        }
        Err(problem::Unauthenticated::because(
            "this file is under the provider's backend, and is neither a page asset nor a public \
             path",
        ))
    }

    fn destination<'a>(
        &self,
        provider: &'a Listing,
        mount: Mount,
        path: &str,
        query: Option<&str>,
    ) -> Result<Destination<'a>, Internal> {
        let url = match mount {
            Mount::Ui => provider.entry.spec.ui.as_ref().map(|ui| &ui.url),
            Mount::Backend => provider.entry.spec.backend.as_ref().map(|backend| &backend.url),
        };
        let address = url.and_then(|url| self.catalogue.address(url));
        let address = address.ok_or("the address of a ready provider is invalid")?;
        Ok(Destination {
            provider: &provider.name,
            mount,
            target: address.url(path, query)?,
            address,
        })
    }
}

/// Whether a path names a file, rather than an address that the index page handles.
fn is_file(ui: &Ui, path: &str) -> bool {
    let path = percent_decode_str(path.trim_start_matches('/')).decode_utf8_lossy();
    let Some((_, extension)) = path.rsplit('/').next().and_then(|name| name.rsplit_once('.'))
    else {
        return false;
    };
    // The route of a child page can have a dot too.
    let is_route = ui
        .children
        .iter()
        .flatten()
        .any(|child| child.builtin_route.trim_start_matches('/') == path);
    !is_route || extension == "html"
}

/// While the token of a provider is being replaced, there is no key to sign an identity with.
fn key_failure(error: kube::Error) -> Failure<ProxyProviderBackendError> {
    if is_token_missing(&error) {
        ProviderNotReady::because(error_text(&error)).into()
    } else {
        failure(error)
    }
}

fn forward_failure<E>(error: ForwardError) -> Failure<E>
where
    E: From<ProviderUnreachable> + From<ProviderTimedOut> + From<ProviderOverloaded>,
{
    Failure::Problem(match error {
        ForwardError::Unreachable => {
            ProviderUnreachable::because("the connection to the provider failed").into()
        }
        ForwardError::TimedOut => {
            ProviderTimedOut::because("the provider did not respond in time").into()
        }
        ForwardError::Overloaded => {
            ProviderOverloaded::because("too many requests are waiting for the provider").into()
        }
    })
}
