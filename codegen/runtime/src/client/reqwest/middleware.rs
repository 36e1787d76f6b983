//! The transport over reqwest-middleware.

use super::{ReqwestTransport, build_client, invalid_base, platform};
use crate::client::transport::Destination;
use crate::client::{Transport, TransportError, TransportFuture};
use crate::message::body::Body;
use reqwest_middleware::{ClientBuilder, ClientWithMiddleware, RequestBuilder};
use std::fmt;

/// Like [`ReqwestTransport`], but sends each request through a [`reqwest_middleware`] stack.
///
/// Middleware can send a request more than once, so failures never count as [not
/// sent](TransportError::is_not_sent), and a [`Verdict`](crate::client::Verdict) never rules out
/// side effects. Middleware can also see credentials, and its errors are returned unchanged, even
/// if they contain a URL.
#[derive(Clone)]
pub struct MiddlewareTransport {
    pub(crate) client: ClientWithMiddleware,
    /// It has the base URL, and the same client without middleware.
    pub(crate) plain: ReqwestTransport,
}

impl MiddlewareTransport {
    /// Builds the client like [`ReqwestTransport::with_builder`], so it doesn't follow redirects.
    /// Attach your middleware in `add_middleware`:
    ///
    /// ```no_run
    /// # use counterpart::client::MiddlewareTransport;
    /// # fn transport(metrics: impl reqwest_middleware::Middleware) -> reqwest::Result<MiddlewareTransport> {
    /// MiddlewareTransport::with_builder(reqwest::Client::builder(), "https://billing.internal", |client| {
    ///     client.with(metrics)
    /// })
    /// # }
    /// ```
    pub fn with_builder(
        builder: ::reqwest::ClientBuilder,
        base: impl Into<String>,
        add_middleware: impl FnOnce(ClientBuilder) -> ClientBuilder,
    ) -> ::reqwest::Result<Self> {
        let client = build_client(builder)?;
        let plain =
            ReqwestTransport::with_settings(client.clone(), &base.into(), super::Settings::Builder);
        Ok(Self { client: add_middleware(ClientBuilder::new(client)).build(), plain })
    }

    /// `ClientWithMiddleware::execute` would skip the client's `RequestInitialiser`s.
    fn initialised(&self, mut request: ::reqwest::Request) -> RequestBuilder {
        let builder = self.client.request(request.method().clone(), request.url().clone());
        let builder = builder.headers(std::mem::take(request.headers_mut()));
        match request.body_mut().take() {
            Some(body) => builder.body(body),
            None => builder,
        }
    }
}

impl Transport for MiddlewareTransport {
    fn base_url(&self) -> Option<http::Uri> {
        self.plain.base_url()
    }

    fn may_send_again(&self) -> bool {
        self.plain.server.is_ok()
    }

    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        match &self.plain.server {
            Ok(server) => platform::exchange(
                request,
                |parts, body| self.initialised(server.request(parts, body)).send(),
                failure,
            ),
            Err(sentence) => invalid_base(sentence),
        }
    }

    fn destination_of_url(&self, url: &str) -> Option<Destination> {
        self.plain.destination_of_url(url)
    }
}

/// The URL is removed, because its query can contain an API key.
fn failure(error: reqwest_middleware::Error) -> TransportError {
    TransportError::new(error.without_url())
}

/// Omits the client, which would reveal its default headers and proxies.
impl fmt::Debug for MiddlewareTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("MiddlewareTransport")
            .field("server", &self.plain.server)
            .finish_non_exhaustive()
    }
}
