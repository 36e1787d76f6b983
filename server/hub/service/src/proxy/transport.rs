//! Passes a request on to another server, and its response back.

use super::headers::clean_response;
use super::permit::Permit;
use super::shares::Place;
use super::watched::watch;
use axum::body::Body;
use http::header::{CONNECTION, CONTENT_LENGTH, UPGRADE};
use http::{HeaderMap, HeaderValue, Request, Response, StatusCode, Uri, Version};
use hyper::upgrade::OnUpgrade;
use hyper_rustls::HttpsConnector;
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Notify;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

/// The reason why there is no response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ForwardError {
    Unreachable,
    TimedOut,
    /// The receiver has used up its share.
    Overloaded,
}

/// Where a request goes, and what it holds until its response has ended.
pub(super) struct Passage {
    pub(super) target: Uri,
    pub(super) places: Vec<Place>,
    pub(super) permit: Permit,
}

/// A pool of connections. Clones share it.
#[derive(Debug, Clone)]
pub(super) struct Transport {
    pub(super) client: Client<HttpsConnector<HttpConnector>, Body>,
    /// How long the receiver may neither read its request nor respond. A response that has begun
    /// has no time limit.
    pub(super) timeout: Duration,
}

impl Transport {
    /// `connector` wraps a [`tcp_connector`].
    pub(super) fn new(connector: HttpsConnector<HttpConnector>, timeout: Duration) -> Self {
        Self { client: Client::builder(TokioExecutor::new()).build(connector), timeout }
    }

    /// Bodies are passed on in both directions as they arrive. If both sides agree on another
    /// protocol, such as WebSocket, its data is passed on until one of them closes the connection.
    ///
    /// `prepare` has to remove the header fields that only concern the connection of the caller.
    pub(super) async fn pass(
        &self,
        mut request: Request<Body>,
        Passage { target, places, permit }: Passage,
        prepare: impl FnOnce(&mut HeaderMap),
    ) -> Result<Response<Body>, ForwardError> {
        let protocol = request.headers().get(UPGRADE).cloned();
        let caller = protocol.is_some().then(|| hyper::upgrade::on(&mut request));
        prepare(request.headers_mut());
        if let Some(protocol) = protocol {
            set_upgrade(request.headers_mut(), protocol);
        }
        *request.uri_mut() = target;
        *request.version_mut() = Version::HTTP_11;
        let mut response = self.send(request.map(|body| permit.guard(body))).await?;

        let protocol = response.headers().get(UPGRADE).cloned();
        clean_response(response.headers_mut());
        if response.status() != StatusCode::SWITCHING_PROTOCOLS {
            // A body without a length may be a stream, which nginx in front of the hub would hold
            // back.
            if !response.headers().contains_key(CONTENT_LENGTH) {
                response
                    .headers_mut()
                    .entry("x-accel-buffering")
                    .or_insert(HeaderValue::from_static("no"));
            }
            return Ok(response.map(|body| holding(permit.guard(body), places)));
        }
        let (Some(caller), Some(protocol)) = (caller, protocol) else {
            return Err(ForwardError::Unreachable);
        };
        set_upgrade(response.headers_mut(), protocol);
        let receiver = hyper::upgrade::on(&mut response);
        // Without a closing frame, both ends of a WebSocket report an abnormal closure.
        tokio::spawn(async move { permit.limit(connect(caller, receiver, places)).await });
        Ok(response)
    }

    /// The time begins anew with each part of the request body, so an upload may take as long as it
    /// makes progress.
    async fn send(&self, request: Request<Body>) -> Result<Response<Body>, ForwardError> {
        let host = request.uri().host().unwrap_or_default().to_owned();
        let progress = Arc::new(Notify::new());
        let reporter = progress.clone();
        let response =
            self.client.request(request.map(|body| watch(body, move || reporter.notify_one())));
        let silence = async {
            while tokio::time::timeout(self.timeout, progress.notified()).await.is_ok() {}
        };
        let response = tokio::select! {
            response = response => response,
            () = silence => return Err(ForwardError::TimedOut),
        };
        response.map(|response| response.map(Body::new)).map_err(|error| {
            tracing::warn!(
                host,
                error = &error as &dyn std::error::Error,
                "a request cannot be passed on"
            );
            ForwardError::Unreachable
        })
    }
}

pub(super) fn tcp_connector() -> HttpConnector {
    let mut connector = HttpConnector::new();
    connector.set_connect_timeout(Some(CONNECT_TIMEOUT));
    connector.set_nodelay(true);
    connector.enforce_http(false);
    connector
}

/// Frees places when the body is dropped.
fn holding(body: Body, places: Vec<Place>) -> Body {
    watch(body, move || {
        let _held = &places;
    })
}

fn set_upgrade(headers: &mut HeaderMap, protocol: HeaderValue) {
    headers.insert(CONNECTION, HeaderValue::from_static("upgrade"));
    headers.insert(UPGRADE, protocol);
}

/// Copies data between two connections until both are closed.
async fn connect(caller: OnUpgrade, receiver: OnUpgrade, _places: Vec<Place>) {
    if let (Ok(caller), Ok(receiver)) = tokio::join!(caller, receiver) {
        let mut caller = TokioIo::new(caller);
        let mut receiver = TokioIo::new(receiver);
        let _ = tokio::io::copy_bidirectional(&mut caller, &mut receiver).await;
    }
}
