//! Turns an HTTP request into a gRPC request.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use bytes::Bytes;
use http_body::Frame;
use http_body_util::{BodyExt as _, StreamBody};
use tokio::time::Instant;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::Body as _;
use tonic::codegen::http::request::Parts;
use tonic::codegen::http::{
    HeaderMap, HeaderName, HeaderValue, Method, Request, Uri, Version, header,
};
use tonic::codegen::tokio_stream::{self, StreamExt as _};

use super::message::Source;
use super::routes::{Matched, Route};
use super::settings::Settings;
use crate::timeout::{GRPC_TIMEOUT, parse_timeout};

/// tonic's default for a received message.
const DEFAULT_LIMIT: usize = 4 << 20;

// A name that is given as text would be checked again for each call.
static GRPC_ENCODING: HeaderName = HeaderName::from_static("grpc-encoding");
static GRPC_ACCEPT_ENCODING: HeaderName = HeaderName::from_static("grpc-accept-encoding");

/// The extension of each request that was REST or Connect. Its fields aren't separate extensions,
/// because the map would have to grow, which takes about 500 instructions.
#[derive(Debug, Clone)]
pub(crate) struct Translated {
    pub(crate) limit: BodyLimit,
    pub(crate) encoded_by: EncodedBy,
}

/// The source of the binary messages that reach the service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EncodedBy {
    /// A Connect client with the binary codec.
    Client,
    /// This layer, which transcodes REST requests and Connect's JSON.
    Layer,
}

/// The place where the service leaves its limit for messages, before it reads one.
#[derive(Debug, Clone, Default)]
pub(crate) struct BodyLimit(Arc<OnceLock<usize>>);

impl BodyLimit {
    pub(crate) fn set(&self, limit: usize) {
        self.0.get_or_init(|| limit);
    }

    /// Returns the limit, which is only final once the service polls the body.
    pub(super) fn get(&self) -> usize {
        self.0.get().copied().unwrap_or(DEFAULT_LIMIT)
    }
}

/// What's needed to read a request after [`rewrite_head`] has changed it.
pub(super) struct Original {
    pub(super) uri: Uri,
    pub(super) content_type: Option<HeaderValue>,
    pub(super) limit: BodyLimit,
}

pub(super) fn deadline(headers: &HeaderMap) -> Result<Option<Instant>, Status> {
    let Some(value) = headers.get(&GRPC_TIMEOUT) else { return Ok(None) };
    let timeout = value.to_str().ok().and_then(parse_timeout);
    let timeout =
        timeout.ok_or_else(|| Status::invalid_argument("the header `grpc-timeout` is invalid"))?;
    Ok(Instant::now().checked_add(timeout))
}

/// The headers become the metadata. The body is not read until the service polls that of the gRPC
/// request.
pub(super) fn to_grpc(
    request: Request<Body>,
    matched: Matched,
    settings: Arc<Settings>,
) -> Request<Body> {
    let (mut parts, body) = request.into_parts();
    let Original { uri, content_type, limit } =
        rewrite_head(&mut parts, &matched.route, EncodedBy::Layer);

    let reading = async move {
        let limit = limit.get();
        let body = if matched.route.body.is_some() || settings.is_strict {
            read_body(body, limit, settings.body_timeout).await?
        } else {
            Vec::new()
        };
        let content_type =
            content_type.as_ref().and_then(|value| value.to_str().ok()).unwrap_or_default();
        let source = Source {
            matched: &matched,
            settings: &settings,
            query: uri.query().unwrap_or_default(),
            content_type,
            limit,
        };
        source.encode(body).map(Bytes::from)
    };
    Request::from_parts(parts, lazy_body(reading))
}

/// Turns a request's head into the head of a gRPC call to the route's method.
pub(super) fn rewrite_head(parts: &mut Parts, route: &Route, encoded_by: EncodedBy) -> Original {
    let uri = std::mem::replace(&mut parts.uri, route.grpc_uri.clone());
    let content_type =
        parts.headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/grpc"));
    parts.headers.remove(header::CONTENT_LENGTH);
    // The messages between this layer and the service are never compressed. These names are rare,
    // and scanning a few headers saves the 400 instructions for hashing them.
    if parts.headers.keys().any(|name| name == GRPC_ENCODING || name == GRPC_ACCEPT_ENCODING) {
        parts.headers.remove(&GRPC_ENCODING);
        parts.headers.remove(&GRPC_ACCEPT_ENCODING);
    }
    parts.method = Method::POST;
    // gRPC needs HTTP/2, and later layers such as tonic-web refuse it with another version.
    parts.version = Version::HTTP_2;

    let limit = BodyLimit::default();
    parts.extensions.insert(Translated { limit: limit.clone(), encoded_by });
    Original { uri, content_type, limit }
}

/// Returns a body that only starts `reading` when the service polls it, after authentication.
pub(super) fn lazy_body(
    reading: impl Future<Output = Result<Bytes, Status>> + Send + 'static,
) -> Body {
    let frames = tokio_stream::once(reading).then(std::convert::identity);
    Body::new(StreamBody::new(frames.map(|frames| frames.map(Frame::data))))
}

pub(super) async fn read_body(
    body: Body,
    limit: usize,
    timeout: Duration,
) -> Result<Vec<u8>, Status> {
    tokio::time::timeout(timeout, collect(body, limit)).await.map_err(|_| too_slow())?
}

async fn collect(mut body: Body, limit: usize) -> Result<Vec<u8>, Status> {
    if !usize::try_from(body.size_hint().lower()).is_ok_and(|announced| announced <= limit) {
        return Err(too_large(limit));
    }
    let mut bytes = Vec::new();
    while let Some(frame) = body.frame().await {
        let frame = frame.map_err(|_| cut_off())?;
        let Some(data) = frame.data_ref() else { continue };
        if data.len() > limit - bytes.len() {
            return Err(too_large(limit));
        }
        bytes.extend_from_slice(data);
    }
    Ok(bytes)
}

/// Replaces a body's own error. tonic would take `CANCELLED` for the regular end of a stream.
pub(super) fn cut_off() -> Status {
    Status::aborted("the request body was cut off")
}

pub(super) fn too_slow() -> Status {
    Status::deadline_exceeded("the request body did not arrive in time")
}

/// The code is the one that a gRPC caller receives for a message that is too large.
pub(super) fn too_large(limit: usize) -> Status {
    Status::out_of_range(format!("the request is larger than {limit} bytes"))
}
