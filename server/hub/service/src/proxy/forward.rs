//! Sends a request to a provider.

use super::headers::{clean_response, prepare_request};
use axum::body::Body;
use http::header::{CONNECTION, UPGRADE};
use http::{HeaderMap, HeaderValue, Request, Response, StatusCode, Uri, Version};
use hyper::upgrade::OnUpgrade;
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::time::Duration;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// A health check is part of a heartbeat, for which providers wait five seconds.
const HEALTH_TIMEOUT: Duration = Duration::from_secs(3);

/// The reason why there is no response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ForwardError {
    Unreachable,
    TimedOut,
}

/// Sends requests, and keeps connections open. Clones share them.
#[derive(Debug, Clone)]
pub(crate) struct Forwarder {
    client: Client<HttpConnector, Body>,
    /// Maximum time until the response begins.
    timeout: Duration,
}

impl Forwarder {
    pub(crate) fn new(settings: &crate::Settings, _: &crate::Options) -> Result<Self, counterpart_process::Failure> {
        let timeout = settings.limits.request_timeout * 4 / 5;
        let mut connector = HttpConnector::new();
        connector.set_connect_timeout(Some(CONNECT_TIMEOUT));
        connector.set_nodelay(true);
        Ok(Self { client: Client::builder(TokioExecutor::new()).build(connector), timeout })
    }

    pub(crate) fn timeout(&self) -> Duration {
        self.timeout
    }

    pub(crate) async fn is_healthy(&self, url: Uri) -> bool {
        let response = tokio::time::timeout(HEALTH_TIMEOUT, self.client.get(url)).await;
        matches!(response, Ok(Ok(response)) if response.status().is_success())
    }

    /// Bodies are passed on in both directions as they arrive. If both sides agree on another protocol, such as
    /// WebSocket, its data is passed on until one of them closes the connection.
    pub(crate) async fn forward(
        &self,
        mut request: Request<Body>,
        target: Uri,
        identity: HeaderMap,
    ) -> Result<Response<Body>, ForwardError> {
        let protocol = request.headers().get(UPGRADE).cloned();
        let caller = protocol.is_some().then(|| hyper::upgrade::on(&mut request));
        prepare_request(request.headers_mut(), identity);
        if let Some(protocol) = protocol {
            set_upgrade(request.headers_mut(), protocol);
        }
        *request.uri_mut() = target;
        *request.version_mut() = Version::HTTP_11;
        let response = tokio::time::timeout(self.timeout, self.client.request(request)).await;
        let mut response = response.map_err(|_| ForwardError::TimedOut)?.map_err(|error| {
            tracing::warn!(error = &error as &dyn std::error::Error, "a provider cannot be reached");
            ForwardError::Unreachable
        })?;
        let protocol = response.headers().get(UPGRADE).cloned();
        clean_response(response.headers_mut());
        if response.status() == StatusCode::SWITCHING_PROTOCOLS {
            let (Some(caller), Some(protocol)) = (caller, protocol) else { return Err(ForwardError::Unreachable) };
            set_upgrade(response.headers_mut(), protocol);
            tokio::spawn(connect(caller, hyper::upgrade::on(&mut response)));
        }
        Ok(response.map(Body::new))
    }
}

fn set_upgrade(headers: &mut HeaderMap, protocol: HeaderValue) {
    headers.insert(CONNECTION, HeaderValue::from_static("upgrade"));
    headers.insert(UPGRADE, protocol);
}

/// Copies data between two connections until both are closed.
async fn connect(caller: OnUpgrade, provider: OnUpgrade) {
    if let (Ok(caller), Ok(provider)) = tokio::join!(caller, provider) {
        let (mut caller, mut provider) = (TokioIo::new(caller), TokioIo::new(provider));
        let _ = tokio::io::copy_bidirectional(&mut caller, &mut provider).await;
    }
}
