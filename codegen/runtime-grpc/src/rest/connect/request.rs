//! Turns a Connect request into a gRPC request. No message is read or decoded until the service
//! asks for it.

use std::borrow::Cow;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use futures_core::Stream;
use http_body::Frame;
use http_body_util::StreamBody;
use tokio::time::{Sleep, sleep};
use tonic::body::Body;
use tonic::codegen::http::request::Parts;
use tonic::codegen::http::{HeaderName, HeaderValue, Method, Request, Uri, header};
use tonic::{Code, Status};

use super::{Call, Codec, has_envelopes};
use crate::receiving::{Count, RequestBody, too_slow};
use crate::rest::frames;
use crate::rest::masks::{MaskCheck, MaskReader};
use crate::rest::message::invalid_body;
use crate::rest::parameters::{Parameter, parameters};
use crate::rest::request::{
    Original, ServiceSettings, cut_off, lazy_body, read_body, rewrite_head, too_large,
};
use crate::timeout::GRPC_TIMEOUT;

// A name that is given as text would be checked again for each call, with about 200 instructions.
pub(super) static VERSION: HeaderName = HeaderName::from_static("connect-protocol-version");
static TIMEOUT: HeaderName = HeaderName::from_static("connect-timeout-ms");
static STREAM_ENCODING: HeaderName = HeaderName::from_static("connect-content-encoding");

/// The flag of an envelope whose message is compressed.
const COMPRESSED: u8 = 1;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Compression {
    Identity,
    #[cfg(feature = "gzip")]
    Gzip,
}

pub(super) fn to_grpc(call: &Call, request: Request<Body>) -> Result<Request<Body>, Status> {
    let (mut parts, body) = request.into_parts();
    let is_get = parts.method == Method::GET;
    check_version(&parts)?;
    let compression = take_compression(call, &mut parts)?;
    if let Some(timeout) = parts.headers.get(&TIMEOUT) {
        let timeout = grpc_timeout(timeout).ok_or_else(|| {
            Status::invalid_argument("`Connect-Timeout-Ms` must be a number of up to 10 digits")
        })?;
        parts.headers.insert(&GRPC_TIMEOUT, timeout);
    }
    let corrupt_code = match call.codec {
        Codec::Proto => Code::InvalidArgument,
        Codec::Json => Code::Internal,
    };
    let Original { uri, service, .. } = rewrite_head(&mut parts, &call.route, corrupt_code);

    let call = call.clone();
    let body = if has_envelopes(&call.route) {
        Body::new(StreamBody::new(RequestEnvelopes {
            call,
            compression,
            service,
            unopened: Some(body),
            body: None,
            timer: None,
        }))
    } else {
        lazy_body(async move {
            let service = service.get();
            let limit = service.max_request_size;
            let message = if is_get {
                message_in_query(&uri, limit)?
            } else {
                read_body(body, service, call.settings.body_timeout).await?
            };
            to_frame(&call, &compression.decompress(&message, limit)?, limit)
        })
    };
    Ok(Request::from_parts(parts, body))
}

/// Finds a query parameter. Unknown parameters are allowed, even if they're malformed.
pub(super) fn parameter<'q>(uri: &'q Uri, name: &str) -> Option<Parameter<'q>> {
    parameters(uri.query()?).flatten().find(|parameter| parameter.name == name)
}

/// The version is optional, but a later one might give the request another meaning.
fn check_version(parts: &Parts) -> Result<(), Status> {
    if parts.headers.get(&VERSION).is_some_and(|version| version != "1") {
        return Err(Status::invalid_argument("expected `Connect-Protocol-Version: 1`"));
    }
    if parts.method == Method::GET
        && let Some(version) = parameter(&parts.uri, "connect")
        && version.value()? != "v1"
    {
        return Err(version.refusal("expected `v1`"));
    }
    Ok(())
}

/// Removes the header that names the compression, since the service receives plain messages.
fn take_compression(call: &Call, parts: &mut Parts) -> Result<Compression, Status> {
    if parts.method == Method::GET {
        let Some(name) = parameter(&parts.uri, "compression") else {
            return Ok(Compression::Identity);
        };
        return Compression::from_name(name.value()?.as_bytes());
    }

    let name = if has_envelopes(&call.route) {
        parts.headers.remove(&STREAM_ENCODING)
    } else {
        parts.headers.remove(header::CONTENT_ENCODING)
    };
    name.map_or(Ok(Compression::Identity), |name| Compression::from_name(name.as_bytes()))
}

/// Converts milliseconds to a `grpc-timeout`, which has room for eight digits instead of ten.
fn grpc_timeout(milliseconds: &HeaderValue) -> Option<HeaderValue> {
    let digits = milliseconds.to_str().ok()?;
    if digits.len() > 10 || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let timeout = match digits.parse::<u64>().ok()? {
        milliseconds @ ..100_000_000 => format!("{milliseconds}m"),
        milliseconds => format!("{}S", milliseconds / 1000),
    };
    timeout.try_into().ok()
}

fn message_in_query(uri: &Uri, limit: usize) -> Result<Vec<u8>, Status> {
    let message = parameter(uri, "message")
        .ok_or_else(|| Status::invalid_argument("the `message` query parameter is missing"))?;
    let text = message.value()?;
    let is_base64 =
        parameter(uri, "base64").is_some_and(|flag| flag.value().is_ok_and(|flag| flag == "1"));
    let bytes = if is_base64 {
        let decoded = URL_SAFE_NO_PAD.decode(text.trim_end_matches('='));
        decoded.map_err(|_| message.refusal("expected URL-safe base64"))?
    } else {
        text.into_owned().into_bytes()
    };
    if bytes.len() > limit { Err(too_large(limit)) } else { Ok(bytes) }
}

/// Returns the gRPC frame for an uncompressed message.
fn to_frame(call: &Call, message: &[u8], limit: usize) -> Result<Bytes, Status> {
    if call.codec == Codec::Proto {
        return frames::encode(0, message);
    }

    let Call { route, settings, .. } = call;
    let mut reader = settings.reader(route, limit);
    // Generated clients also convert a mask's map keys to camel case, so REST's syntax, which keeps
    // them, would give the handler other paths than the binary codec does.
    if let Some(masks) = route.masks.as_ref().filter(|_| settings.is_strict) {
        let masks = MaskReader { masks: Arc::clone(masks), is_strict: true };
        reader.own_syntax = Some(Box::new(MaskCheck(masks)));
    }
    frames::encode(0, &reader.read_text(route.tables.message(&route.method.input()), message)?)
}

impl Compression {
    fn from_name(name: &[u8]) -> Result<Self, Status> {
        match name.to_ascii_lowercase().as_slice() {
            b"" | b"identity" => Ok(Self::Identity),
            #[cfg(feature = "gzip")]
            b"gzip" => Ok(Self::Gzip),
            _ => {
                let supported =
                    if cfg!(feature = "gzip") { "gzip or identity" } else { "identity" };
                Err(Status::unimplemented(format!("unsupported compression; use {supported}")))
            }
        }
    }

    /// Stops as soon as the result exceeds `limit`. An empty message is never compressed.
    #[cfg_attr(
        not(feature = "gzip"),
        allow(unused_variables, clippy::unnecessary_wraps, reason = "only gzip can fail")
    )]
    fn decompress(self, message: &[u8], limit: usize) -> Result<Cow<'_, [u8]>, Status> {
        match self {
            #[cfg(feature = "gzip")]
            Self::Gzip if !message.is_empty() => {
                use std::io::Read as _;

                let decoder = flate2::bufread::MultiGzDecoder::new(message);
                let mut plain = Vec::new();
                let read = decoder.take((limit as u64).saturating_add(1)).read_to_end(&mut plain);
                read.map_err(|_| invalid_body("failed to decompress it as gzip"))?;
                if plain.len() > limit { Err(too_large(limit)) } else { Ok(plain.into()) }
            }
            _ => Ok(message.into()),
        }
    }
}

/// Converts each envelope to a gRPC frame as soon as it's complete.
struct RequestEnvelopes {
    call: Call,
    compression: Compression,
    service: ServiceSettings,
    /// The body until the service asks for a message, and its settings are known.
    unopened: Option<Body>,
    /// It's dropped at the end of the body, or at the first error.
    body: Option<RequestBody>,
    /// The `body_timeout` of a method that takes a single message.
    timer: Option<Pin<Box<Sleep>>>,
}

impl RequestEnvelopes {
    fn poll_message(&mut self, context: &mut Context<'_>) -> Poll<Result<Option<Bytes>, Status>> {
        let service = self.service.get();
        if let Some(body) = self.unopened.take() {
            let pause = service.body_timeout.unwrap_or(self.call.settings.body_timeout);
            self.body = Some(RequestBody::new(body, service, Some(pause), cut_off));
        }
        let Some(body) = &mut self.body else { return Poll::Ready(Ok(None)) };

        let limit = service.max_request_size;
        let count =
            if self.call.route.method.is_client_streaming() { Count::Many } else { Count::One };
        let Poll::Ready(frame) = body.poll_frame(context, count, limit)? else {
            return self.poll_timer(context).map(|()| Err(too_slow()));
        };
        let Some(frame) = frame else {
            let is_cut = body.is_inside_frame();
            let incomplete = || invalid_body("the last envelope is incomplete");
            return Poll::Ready(if is_cut { Err(incomplete()) } else { Ok(None) });
        };
        // The service charges the converted message.
        body.release_frames();

        let bytes = frame.message.ok_or_else(|| too_large(limit))?;
        let message = match frame.flags {
            0 => Ok(Cow::Borrowed(bytes.as_ref())),
            COMPRESSED if self.compression != Compression::Identity => {
                self.compression.decompress(&bytes, limit)
            }
            // The code is the one that gRPC prescribes for the same mistakes.
            COMPRESSED => Err(Status::internal(
                "a message is compressed, but `Connect-Content-Encoding` names no compression",
            )),
            flags => {
                Err(Status::internal(format!("a request envelope has the invalid flags {flags}")))
            }
        };
        Poll::Ready(message.and_then(|message| to_frame(&self.call, &message, limit)).map(Some))
    }

    /// A request stream may stay quiet for as long as the call's deadline allows.
    fn poll_timer(&mut self, context: &mut Context<'_>) -> Poll<()> {
        if self.call.route.method.is_client_streaming() {
            return Poll::Pending;
        }
        let timeout = self.call.settings.body_timeout;
        self.timer.get_or_insert_with(|| Box::pin(sleep(timeout))).as_mut().poll(context)
    }
}

impl Stream for RequestEnvelopes {
    type Item = Result<Frame<Bytes>, Status>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let next = ready!(self.poll_message(context));
        if !matches!(next, Ok(Some(_))) {
            self.body = None;
        }
        Poll::Ready(next.map(|frame| frame.map(Frame::data)).transpose())
    }
}
