//! Turns an HTTP request into a gRPC request.

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use bytes::Bytes;
use http_body::Frame;
use pin_project_lite::pin_project;
use tokio::time::Instant;
use tonic::body::Body;
use tonic::codegen::Body as HttpBody;
use tonic::codegen::http::request::Parts;
use tonic::codegen::http::{
    HeaderMap, HeaderName, HeaderValue, Method, Request, Uri, Version, header,
};
use tonic::{Code, Status};

use super::message::Source;
use super::routes::{Matched, Route};
use super::settings::Settings;
use crate::receiving::{Count, MessageSettings, RequestBody, too_slow};
use crate::timeout::{GRPC_TIMEOUT, parse_timeout};

// A name that is given as text would be checked again for each call.
static GRPC_ENCODING: HeaderName = HeaderName::from_static("grpc-encoding");
static GRPC_ACCEPT_ENCODING: HeaderName = HeaderName::from_static("grpc-accept-encoding");

/// The extension of each request that was REST or Connect. Its fields aren't separate extensions,
/// because the map would have to grow, which takes about 500 instructions.
#[derive(Debug, Clone)]
pub(crate) struct Translated {
    pub(crate) service: ServiceSettings,
    /// The status for a message that can't be decoded. Connect would send gRPC's `INTERNAL` as a
    /// 500, which is only right if this layer has encoded the message.
    pub(crate) corrupt_code: Code,
}

/// The place where the service leaves its limits for messages, before it reads one.
#[derive(Debug, Clone, Default)]
pub(crate) struct ServiceSettings(Arc<OnceLock<Arc<MessageSettings>>>);

impl ServiceSettings {
    pub(crate) fn set(&self, settings: &Arc<MessageSettings>) {
        self.0.get_or_init(|| Arc::clone(settings));
    }

    /// Returns the settings, which are only final once the service polls the body.
    pub(super) fn get(&self) -> &MessageSettings {
        self.0.get().map_or_else(|| MessageSettings::defaults(), Arc::as_ref)
    }
}

/// What's needed to read a request after [`rewrite_head`] has changed it.
pub(super) struct Original {
    pub(super) uri: Uri,
    pub(super) content_type: Option<HeaderValue>,
    pub(super) service: ServiceSettings,
}

pub(super) fn deadline(headers: &HeaderMap) -> Result<Option<Instant>, Status> {
    let Some(value) = headers.get(&GRPC_TIMEOUT) else { return Ok(None) };
    let timeout = value.to_str().ok().and_then(parse_timeout);
    let timeout =
        timeout.ok_or_else(|| Status::invalid_argument("the header `grpc-timeout` is invalid"))?;
    Ok(Instant::now().checked_add(timeout))
}

/// Returns true if the body has a `Content-Encoding`.
pub(super) fn is_encoded(headers: &HeaderMap) -> bool {
    let is_plain = |name: &[u8]| name.is_empty() || name.eq_ignore_ascii_case(b"identity");
    headers.get_all(header::CONTENT_ENCODING).iter().any(|name| !is_plain(name.as_bytes()))
}

/// The headers become the metadata. The body is not read until the service polls that of the gRPC
/// request.
pub(super) fn to_grpc(
    request: Request<Body>,
    matched: Matched,
    settings: Arc<Settings>,
) -> Request<Body> {
    let (mut parts, body) = request.into_parts();
    let Original { uri, content_type, service } =
        rewrite_head(&mut parts, &matched.route, Code::Internal);

    let reading = async move {
        let service = service.get();
        let body = if matched.route.body.is_some() || settings.is_strict {
            read_body(body, service, settings.body_timeout).await?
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
            limit: service.max_request_size,
        };
        source.encode(body).map(Bytes::from)
    };
    Request::from_parts(parts, lazy_body(reading))
}

/// Turns a request's head into the head of a gRPC call to the route's method.
pub(super) fn rewrite_head(parts: &mut Parts, route: &Route, corrupt_code: Code) -> Original {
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

    let service = ServiceSettings::default();
    parts.extensions.insert(Translated { service: service.clone(), corrupt_code });
    Original { uri, content_type, service }
}

/// Returns a body that only starts `reading` when the service polls it, after authentication.
pub(super) fn lazy_body(
    reading: impl Future<Output = Result<Bytes, Status>> + Send + 'static,
) -> Body {
    Body::new(LazyBody { reading: Some(reading) })
}

pin_project! {
    /// A body with one chunk. Stream adapters would have room for its future twice, and copy it
    /// several times.
    struct LazyBody<F> {
        #[pin]
        reading: Option<F>,
    }
}

impl<F: Future<Output = Result<Bytes, Status>>> HttpBody for LazyBody<F> {
    type Data = Bytes;
    type Error = Status;

    fn poll_frame(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        let mut reading = self.project().reading;
        let Some(future) = reading.as_mut().as_pin_mut() else { return Poll::Ready(None) };
        let chunk = ready!(future.poll(context));
        reading.set(None);
        Poll::Ready(Some(chunk.map(Frame::data)))
    }
}

/// Reads a whole body. Its charge ends here, so convert it without waiting. The service then
/// charges the result.
pub(super) async fn read_body(
    body: Body,
    service: &MessageSettings,
    timeout: Duration,
) -> Result<Vec<u8>, Status> {
    let limit = service.max_request_size;
    if !usize::try_from(body.size_hint().lower()).is_ok_and(|announced| announced <= limit) {
        return Err(too_large(limit));
    }

    let mut body = RequestBody::new(body, service, service.body_timeout, cut_off);
    let collecting = async {
        let mut bytes = Vec::new();
        while let Some(chunk) = poll_fn(|context| body.poll_chunk(context, Count::One)).await? {
            if chunk.len() > limit - bytes.len() {
                return Err(too_large(limit));
            }
            bytes.extend_from_slice(&chunk);
        }
        Ok(bytes)
    };
    tokio::time::timeout(timeout, pin!(collecting)).await.map_err(|_| too_slow())?
}

/// Replaces a body's own error. tonic would take `CANCELLED` for the regular end of a stream.
pub(super) fn cut_off(_: Status) -> Status {
    Status::aborted("the request body was cut off")
}

/// The code is the one that a gRPC caller receives for a message that is too large.
pub(super) fn too_large(limit: usize) -> Status {
    Status::out_of_range(format!("the request is larger than {limit} bytes"))
}
