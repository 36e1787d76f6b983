//! Sends a request to a provider.

use super::headers::{Forwarding, clean_response, prepare_request, rewrite_locations};
use super::shares::{Place, Shares};
use super::watched::watch;
use super::{Mount, tls};
use crate::catalogue::Address;
use crate::public_address::PublicAddress;
use crate::settings::{Options, Settings};
use axum::body::Body;
use axum::extract::ConnectInfo;
use counterpart_process::Failure;
use http::header::{CONNECTION, UPGRADE};
use http::{HeaderMap, HeaderValue, Request, Response, StatusCode, Uri, Version};
use hyper::upgrade::OnUpgrade;
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::{TokioExecutor, TokioIo};
use rustls::ClientConfig;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Notify;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// A health check is part of a heartbeat, for which providers wait five seconds.
const HEALTH_TIMEOUT: Duration = Duration::from_secs(3);

/// The reason why there is no response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ForwardError {
    Unreachable,
    TimedOut,
    /// The provider has used up its share.
    Overloaded,
}

/// Where a request goes.
#[derive(Debug)]
pub(crate) struct Destination<'a> {
    pub(crate) provider: &'a str,
    pub(crate) mount: Mount,
    pub(crate) address: Address,
    /// The URL of the request, below `address`.
    pub(crate) target: Uri,
}

/// Sends requests, and keeps connections open. Clones share them.
#[derive(Debug, Clone)]
pub(crate) struct Forwarder {
    client: Client<HttpsConnector<HttpConnector>, Body>,
    tls: Arc<ClientConfig>,
    timeout: Duration,
    /// Requests whose response has not begun.
    waiting: Shares,
    /// Requests whose response has not ended. Streams and WebSockets last long, and each keeps a connection of the hub.
    open: Shares,
    public_address: PublicAddress,
}

impl Forwarder {
    pub(crate) fn new(settings: &Settings, options: &Options) -> Result<Self, Failure> {
        let tls = tls::client_config(options.provider_ca_file.as_deref())?;
        let mut connector = HttpConnector::new();
        connector.set_connect_timeout(Some(CONNECT_TIMEOUT));
        connector.set_nodelay(true);
        connector.enforce_http(false);
        let secure = HttpsConnectorBuilder::new().with_tls_config(tls.clone()).https_or_http().enable_http1();
        Ok(Self {
            client: Client::builder(TokioExecutor::new()).build(secure.wrap_connector(connector)),
            tls: Arc::new(tls),
            // The rest of the time is left for reporting that a provider has timed out.
            timeout: settings.limits.request_timeout * 4 / 5,
            waiting: Shares::new(options.provider_requests),
            open: Shares::new(options.provider_requests.max(settings.limits.connections / 2)),
            public_address: PublicAddress::new(options.public_url.clone()),
        })
    }

    /// How long a provider may neither read its request nor respond.
    pub(crate) fn timeout(&self) -> Duration {
        self.timeout
    }

    pub(crate) fn tls(&self) -> &ClientConfig {
        &self.tls
    }

    /// The places of requests that wait for a provider.
    pub(crate) fn waiting(&self) -> &Shares {
        &self.waiting
    }

    pub(crate) async fn is_healthy(&self, url: Uri) -> bool {
        let response = tokio::time::timeout(HEALTH_TIMEOUT, self.client.get(url)).await;
        if let Ok(Err(error)) = &response {
            // The condition of the entry cannot tell a refused connection from an unknown authority.
            tracing::warn!(error = error as &dyn std::error::Error, "the health check of a provider failed");
        }
        matches!(response, Ok(Ok(response)) if response.status().is_success())
    }

    /// Bodies are passed on in both directions as they arrive. If both sides agree on another protocol, such as
    /// WebSocket, its data is passed on until one of them closes the connection.
    pub(crate) async fn forward(
        &self,
        mut request: Request<Body>,
        destination: Destination<'_>,
        identity: HeaderMap,
    ) -> Result<Response<Body>, ForwardError> {
        let _waiting = self.waiting.take(destination.provider).ok_or(ForwardError::Overloaded)?;
        let open = self.open.take(destination.provider).ok_or(ForwardError::Overloaded)?;
        let prefix = destination.mount.prefix(destination.provider);

        let protocol = request.headers().get(UPGRADE).cloned();
        let caller = protocol.is_some().then(|| hyper::upgrade::on(&mut request));
        let forwarding = Forwarding {
            origin: &self.public_address.origin(request.headers()),
            prefix: &prefix,
            peer: request.extensions().get::<ConnectInfo<SocketAddr>>().map(|peer| peer.ip()),
        };
        prepare_request(request.headers_mut(), &forwarding, identity);
        if let Some(protocol) = protocol {
            set_upgrade(request.headers_mut(), protocol);
        }
        *request.uri_mut() = destination.target;
        *request.version_mut() = Version::HTTP_11;
        let mut response = self.send(request).await?;

        let protocol = response.headers().get(UPGRADE).cloned();
        clean_response(response.headers_mut());
        rewrite_locations(response.headers_mut(), &destination.address, &prefix);
        if response.status() != StatusCode::SWITCHING_PROTOCOLS {
            return Ok(response.map(|body| holding(body, open)));
        }
        let (Some(caller), Some(protocol)) = (caller, protocol) else { return Err(ForwardError::Unreachable) };
        set_upgrade(response.headers_mut(), protocol);
        tokio::spawn(connect(caller, hyper::upgrade::on(&mut response), open));
        Ok(response)
    }

    /// The time begins anew with each part of the request body, so an upload may take as long as it makes progress.
    async fn send(&self, request: Request<Body>) -> Result<Response<Body>, ForwardError> {
        let progress = Arc::new(Notify::new());
        let reporter = progress.clone();
        let response = self.client.request(request.map(|body| watch(body, move || reporter.notify_one())));
        let silence = async { while tokio::time::timeout(self.timeout, progress.notified()).await.is_ok() {} };
        let response = tokio::select! {
            response = response => response,
            () = silence => return Err(ForwardError::TimedOut),
        };
        response.map(|response| response.map(Body::new)).map_err(|error| {
            tracing::warn!(error = &error as &dyn std::error::Error, "a provider cannot be reached");
            ForwardError::Unreachable
        })
    }
}

/// Frees a place when the body is dropped.
fn holding(body: Body, place: Place) -> Body {
    watch(body, move || {
        let _held = &place;
    })
}

fn set_upgrade(headers: &mut HeaderMap, protocol: HeaderValue) {
    headers.insert(CONNECTION, HeaderValue::from_static("upgrade"));
    headers.insert(UPGRADE, protocol);
}

/// Copies data between two connections until both are closed.
async fn connect(caller: OnUpgrade, provider: OnUpgrade, _place: Place) {
    if let (Ok(caller), Ok(provider)) = tokio::join!(caller, provider) {
        let (mut caller, mut provider) = (TokioIo::new(caller), TokioIo::new(provider));
        let _ = tokio::io::copy_bidirectional(&mut caller, &mut provider).await;
    }
}
