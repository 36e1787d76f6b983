//! Sends a request to a provider.

use super::headers::{Forwarding, prepare_request, rewrite_locations};
use super::permit::Permit;
use super::shares::Shares;
use super::transport::{ForwardError, Passage, Transport, tcp_connector};
use super::{Mount, open_places, silence_timeout, tls};
use crate::catalogue::Address;
use crate::public_address::PublicAddress;
use crate::settings::Settings;
use axum::body::Body;
use axum::extract::ConnectInfo;
use counterpart_process::Failure;
use http::{HeaderMap, Request, Response, Uri};
use hyper_rustls::HttpsConnectorBuilder;
use hyper_util::client::legacy::Error as ClientError;
use rustls::ClientConfig;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

/// A health check is part of a heartbeat, for which providers wait five seconds.
const HEALTH_TIMEOUT: Duration = Duration::from_secs(3);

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
    transport: Transport,
    tls: Arc<ClientConfig>,
    /// Requests whose response has not begun.
    waiting: Shares,
    /// Requests whose response has not ended. Streams and WebSockets last long, and each keeps a
    /// connection of the hub.
    open: Shares,
    public_address: PublicAddress,
}

impl Forwarder {
    pub(crate) fn new(settings: &Settings) -> Result<Self, Failure> {
        let tls = tls::client_config(settings.provider_ca_file.as_deref())?;
        let secure = HttpsConnectorBuilder::new()
            .with_tls_config(tls.clone())
            .https_or_http()
            .enable_http1();
        Ok(Self {
            transport: Transport::new(
                secure.wrap_connector(tcp_connector()),
                silence_timeout(settings),
            ),
            tls: Arc::new(tls),
            waiting: Shares::new(settings.provider_requests),
            open: Shares::new(open_places(settings)),
            public_address: PublicAddress::new(settings.public_url.clone()),
        })
    }

    /// How long a provider may neither read its request nor respond.
    pub(crate) fn timeout(&self) -> Duration {
        self.transport.timeout
    }

    pub(crate) fn tls(&self) -> &ClientConfig {
        &self.tls
    }

    /// The places of requests that wait for a provider.
    pub(crate) fn waiting(&self) -> &Shares {
        &self.waiting
    }

    /// Whether the URL responds with a success status in time. Fails if the connection does.
    pub(crate) async fn is_healthy(&self, url: Uri) -> Result<bool, ClientError> {
        let request = tokio::time::timeout(HEALTH_TIMEOUT, self.transport.client.get(url));
        let Ok(response) = request.await else { return Ok(false) };
        Ok(response?.status().is_success())
    }

    /// Bodies and connections with another protocol are cut when the permit ends.
    pub(crate) async fn forward(
        &self,
        request: Request<Body>,
        destination: Destination<'_>,
        identity: HeaderMap,
        permit: Permit,
    ) -> Result<Response<Body>, ForwardError> {
        let _waiting = self.waiting.take(destination.provider).ok_or(ForwardError::Overloaded)?;
        let place = self.open.take(destination.provider).ok_or(ForwardError::Overloaded)?;
        let prefix = destination.mount.prefix(destination.provider);
        let origin = self.public_address.origin(request.headers());
        let peer = request.extensions().get::<ConnectInfo<SocketAddr>>().map(|peer| peer.ip());
        let forwarding = Forwarding { origin: &origin, prefix: &prefix, peer };
        let prepare = |headers: &mut HeaderMap| prepare_request(headers, &forwarding, identity);
        let passage = Passage { target: destination.target, places: vec![place], permit };
        let mut response = self.transport.pass(request, passage, prepare).await?;
        rewrite_locations(response.headers_mut(), &destination.address, &prefix);
        Ok(response)
    }
}
