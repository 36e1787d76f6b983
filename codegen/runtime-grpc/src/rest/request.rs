//! Turns an HTTP request into a gRPC request.

use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use http_body::Frame;
use http_body_util::{BodyExt as _, StreamBody};
use tokio::time::Instant;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::Body as _;
use tonic::codegen::http::{HeaderMap, HeaderValue, Method, Request, Version, header};
use tonic::codegen::tokio_stream::{self, StreamExt as _};

use super::message::Source;
use super::routes::Matched;
use super::settings::Settings;
use crate::timeout::parse_timeout;

/// tonic's default for a received message.
const DEFAULT_LIMIT: usize = 4 << 20;

/// An extension of each translated request, in which the service leaves its limit for messages
/// before it reads one.
#[derive(Debug, Clone, Default)]
pub(crate) struct BodyLimit(Arc<OnceLock<usize>>);

impl BodyLimit {
    pub(crate) fn set(&self, limit: usize) {
        self.0.get_or_init(|| limit);
    }
}

pub(super) fn deadline(headers: &HeaderMap) -> Result<Option<Instant>, Status> {
    let Some(value) = headers.get("grpc-timeout") else { return Ok(None) };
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
    let uri = std::mem::replace(&mut parts.uri, matched.route.grpc_uri.clone());
    let content_type =
        parts.headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/grpc"));
    // The messages between this layer and the service are never compressed.
    for name in ["content-length", "grpc-encoding", "grpc-accept-encoding"] {
        parts.headers.remove(name);
    }
    parts.method = Method::POST;
    // gRPC needs HTTP/2, and later layers such as tonic-web refuse it with another version.
    parts.version = Version::HTTP_2;
    let limit = BodyLimit::default();
    parts.extensions.insert(limit.clone());

    let reading = async move {
        let limit = limit.0.get().copied().unwrap_or(DEFAULT_LIMIT);
        let body = if matched.route.body.is_some() || settings.is_strict(&matched.route) {
            let timed = tokio::time::timeout(settings.body_timeout, read_body(body, limit)).await;
            timed.map_err(|_| {
                Status::deadline_exceeded("the request body did not arrive in time")
            })??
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
        source.encode(body).map(|frames| Frame::data(Bytes::from(frames)))
    };
    Request::from_parts(
        parts,
        Body::new(StreamBody::new(tokio_stream::once(reading).then(std::convert::identity))),
    )
}

async fn read_body(mut body: Body, limit: usize) -> Result<Vec<u8>, Status> {
    if !usize::try_from(body.size_hint().lower()).is_ok_and(|announced| announced <= limit) {
        return Err(too_large(limit));
    }
    let mut bytes = Vec::new();
    while let Some(frame) = body.frame().await {
        // tonic would take the status `CANCELLED` for the regular end of a request stream.
        let frame = frame.map_err(|_| Status::aborted("the request body was cut off"))?;
        let Some(data) = frame.data_ref() else { continue };
        if data.len() > limit - bytes.len() {
            return Err(too_large(limit));
        }
        bytes.extend_from_slice(data);
    }
    Ok(bytes)
}

/// The code is the one that a gRPC caller receives for a message that is too large.
pub(super) fn too_large(limit: usize) -> Status {
    Status::out_of_range(format!("the request is larger than {limit} bytes"))
}
