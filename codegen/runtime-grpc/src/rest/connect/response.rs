//! Turns a gRPC response into a Connect response.

use std::pin::Pin;
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use futures_core::Stream;
use http_body::Frame;
use http_body_util::{Full, StreamBody};
use tonic::body::Body;
use tonic::codegen::StdError;
use tonic::codegen::http::{HeaderMap, Response, header};
use tonic::{Code, Status};

use super::error::{empty_stream, end_of_stream, unary_error};
use super::{Call, Codec, has_envelopes};
use crate::json::write::{Style, Writer};
use crate::json::{Unset, first_capacity};
use crate::proxies::disable_buffering;
use crate::rest::error::{internal, of_layer};
use crate::rest::frames::{self, Messages, Received};
use crate::rest::response::{header_fields, remove_transport_fields};
use crate::rest::routes::Route;
use crate::shared_port::is_grpc;

pub(super) async fn convert(
    call: &Call,
    response: Result<Response<Body>, StdError>,
) -> Response<Body> {
    let (mut parts, body) = match response {
        Ok(response) if is_grpc(response.headers()) => response.into_parts(),
        // A layer in front of the service has responded in its own way.
        Ok(response) => return response,
        Err(error) => return failure(call, &of_layer(error)),
    };

    // Most heads only have a media type. Replacing it, instead of filtering the head into a new
    // one, saves about 3,000 instructions.
    if parts.headers.len() == 1 && !has_envelopes(&call.route) {
        let mut response = unary(call, parts.headers, Messages::new(body)).await;
        *response.extensions_mut() = parts.extensions;
        return response;
    }

    // If the call ends at once, gRPC mixes its trailers with its headers. They all stay headers,
    // so that `Set-Cookie` works and stays hidden from scripts.
    let mut response = match Status::from_header_map(&parts.headers) {
        Some(status) => failure(call, &status),
        None if has_envelopes(&call.route) => stream(call, Messages::new(body)),
        None => unary(call, HeaderMap::new(), Messages::new(body)).await,
    };
    remove_transport_fields(&mut parts.headers);
    response.headers_mut().extend(metadata(&parts.headers, ""));
    *response.extensions_mut() = parts.extensions;
    response
}

/// Returns a response without messages or metadata. For a stream, the status may be `OK`.
pub(super) fn failure(call: &Call, status: &Status) -> Response<Body> {
    if has_envelopes(&call.route) {
        empty_stream(status, call.media_type())
    } else if status.code() == Code::Ok {
        unary_error(&internal("the response has no message"))
    } else {
        unary_error(status)
    }
}

/// Converts a single message and its trailers. The response only gets `headers` if it's a success.
async fn unary(call: &Call, headers: HeaderMap, mut messages: Messages) -> Response<Body> {
    let first = messages.receive().await;
    let result = messages.only_message(first).await;
    let (mut response, status) = match result
        .and_then(|(message, status)| Ok((encode(call, message)?, status)))
    {
        Ok((message, status)) => (success(call, headers, Body::new(Full::new(message))), status),
        Err(status) => (failure(call, &status), status),
    };
    if !status.metadata().is_empty() {
        response.headers_mut().extend(metadata(status.metadata().as_ref(), "trailer-"));
    }
    response
}

fn stream(call: &Call, messages: Messages) -> Response<Body> {
    let envelopes = ResponseEnvelopes { call: call.clone(), messages: Some(messages) };
    let mut response = success(call, HeaderMap::new(), Body::new(StreamBody::new(envelopes)));
    disable_buffering(response.headers_mut());
    response
}

fn success(call: &Call, headers: HeaderMap, body: Body) -> Response<Body> {
    let mut response = Response::new(body);
    *response.headers_mut() = headers;
    response.headers_mut().insert(header::CONTENT_TYPE, call.media_type());
    response
}

/// Converts a binary message to the call's codec.
fn encode(call: &Call, message: Bytes) -> Result<Bytes, Status> {
    if call.codec == Codec::Proto {
        return Ok(message);
    }
    let Route { tables, method, .. } = &*call.route;
    // Generated clients can only read the mask paths that ProtoJSON defines.
    let style = Style { unset: Unset::Omit, names: call.settings.names, writes_any_path: false };
    let writer = Writer::new(tables, style, Vec::with_capacity(first_capacity(2 * message.len())));
    Ok(writer.write(tables.message(&method.output()), None, &message).map_err(internal)?.into())
}

/// Returns a handler's metadata with a prefix, and without the names that gRPC or Connect reserve.
fn metadata(fields: &HeaderMap, prefix: &'static str) -> HeaderMap {
    let own = fields.iter().filter(|(name, _)| !name.as_str().starts_with("connect-"));
    header_fields(own, |_| prefix)
}

/// A response stream, which always ends with an envelope for the status and trailers.
struct ResponseEnvelopes {
    call: Call,
    /// It's dropped when the stream ends.
    messages: Option<Messages>,
}

impl Stream for ResponseEnvelopes {
    type Item = Result<Frame<Bytes>, Status>;

    fn poll_next(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let this = self.get_mut();
        let Some(messages) = &mut this.messages else { return Poll::Ready(None) };
        let envelope = match ready!(messages.poll_receive(context)) {
            Received::Message(message) => {
                encode(&this.call, message).and_then(|message| frames::encode(0, &message))
            }
            Received::End(status) => Err(status),
        };
        let envelope = envelope.unwrap_or_else(|status| {
            this.messages = None;
            end_of_stream(&status, &metadata(status.metadata().as_ref(), ""))
        });
        Poll::Ready(Some(Ok(Frame::data(envelope))))
    }
}
