//! Turns a gRPC response into an HTTP response.
//!
//! A stream has a line of JSON for each message, `{"result": …}`, and ends with `{"error": …}` if
//! it fails.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use bytes::Bytes;
use futures_core::Stream;
use http_body::Frame;
use http_body_util::{Full, StreamBody};
use prost_reflect::DynamicMessage;
use serde_json::json;
use tokio::time::{Sleep, sleep};
use tonic::body::Body;
use tonic::codegen::http::{HeaderMap, HeaderName, HeaderValue, Response, header};
use tonic::codegen::{StdError, tokio_stream};
use tonic::{Code, Status};

use super::connect::{self, ConnectCall};
use super::error::{self, internal, json_media_type};
use super::frames::{Messages, Received};
use super::routes::{Part, Route};
use super::settings::Settings;
use crate::json::first_capacity;
use crate::json::write::Writer;
use crate::proxies::disable_buffering;

/// How long the head of a stream waits for an error that would decide its HTTP status.
const EARLY_ERROR_WAIT: Duration = Duration::from_millis(500);
/// How long a download's error waits, so that hyper first writes the chunks before it. tonic owns
/// the socket, so there's no way to see when that's done.
const FLUSH_WAIT: Duration = Duration::from_millis(10);

/// Header fields that belong to the connection. Metadata with such a name keeps its prefix.
const CONNECTION_FIELDS: [&str; 7] = [
    "connection",
    "keep-alive",
    "proxy-connection",
    "te",
    "trailer",
    "transfer-encoding",
    "upgrade",
];

/// The properties of a request that decide the form of its response.
#[derive(Clone)]
pub(super) struct Reply {
    route: Arc<Route>,
    settings: Arc<Settings>,
    accepts_trailers: bool,
    is_connect: bool,
}

/// One message as a part of a body.
struct Content {
    media_type: HeaderValue,
    bytes: Bytes,
}

impl Reply {
    pub(super) fn new(
        route: Arc<Route>,
        settings: Arc<Settings>,
        headers: &HeaderMap,
        connect: Option<&ConnectCall>,
    ) -> Self {
        let mut codings =
            headers.get_all(header::TE).iter().filter_map(|value| value.to_str().ok());
        Self {
            route,
            settings,
            accepts_trailers: codings
                .any(|coding| coding.to_ascii_lowercase().contains("trailers")),
            is_connect: connect.is_some(),
        }
    }

    pub(super) async fn convert(
        &self,
        response: Result<Response<Body>, StdError>,
    ) -> Response<Body> {
        let (parts, body) = match response {
            Ok(response) if super::is_grpc(response.headers()) => response.into_parts(),
            // A layer in front of the service has responded in its own way.
            Ok(response) => return response,
            Err(error) => return self.failure(&error::of_layer(error)),
        };
        let mut messages = Messages::new(body);
        let (first, headers) = match Status::from_header_map(&parts.headers) {
            Some(status) => (Some(Received::End(status)), HeaderMap::new()),
            None => (self.receive_first(&mut messages).await, parts.headers),
        };
        let result = match first {
            Some(first) if self.route.method.is_server_streaming() => self.stream(first, messages),
            Some(first) => self.single(first, messages).await,
            None => Ok(success(lines_media_type()).map(|()| self.chunks(None, messages))),
        };
        let mut response = result.unwrap_or_else(|status| self.failure(&status));
        self.add_headers(&mut response, &headers);
        if self.route.method.is_server_streaming() && response.status().is_success() {
            disable_buffering(response.headers_mut());
        }
        *response.extensions_mut() = parts.extensions;
        response
    }

    pub(super) fn failure(&self, status: &Status) -> Response<Body> {
        let mut head = error::head(status);
        // In gRPC, a call that fails at once has its headers in the status.
        if !self.settings.prefixes_metadata {
            self.add_headers(&mut head, status.metadata().as_ref());
        }
        self.finish(head, error_bytes(self, status), status)
    }

    /// Returns `None` if a stream stays quiet, and its head must not wait any longer. That of a
    /// download does wait, because the first message has the media type.
    async fn receive_first(&self, messages: &mut Messages) -> Option<Received> {
        let route = &self.route;
        let has_lines = route.method.is_server_streaming() && !is_raw(route);
        if has_lines {
            tokio::time::timeout(EARLY_ERROR_WAIT, messages.receive()).await.ok()
        } else {
            Some(messages.receive().await)
        }
    }

    async fn single(&self, first: Received, messages: Messages) -> Result<Response<Body>, Status> {
        let (message, status) = messages.only_message(first).await?;
        let Content { media_type, bytes } = content(self, message)?;
        Ok(self.finish(success(media_type), bytes, &status))
    }

    /// An error in place of the first message decides the HTTP status.
    fn stream(&self, first: Received, messages: Messages) -> Result<Response<Body>, Status> {
        let Content { media_type, bytes } = match first {
            Received::Message(message) => content(self, message)?,
            Received::End(status) if status.code() == Code::Ok => {
                let media_type =
                    if is_raw(&self.route) { bytes_media_type() } else { lines_media_type() };
                return Ok(success(media_type).map(|()| Body::empty()));
            }
            Received::End(status) => return Err(status),
        };
        Ok(success(media_type).map(|()| self.chunks(Some(bytes), messages)))
    }

    fn chunks(&self, first: Option<Bytes>, messages: Messages) -> Body {
        let chunks = Chunks { reply: self.clone(), first, messages: Some(messages), failure: None };
        Body::new(StreamBody::new(chunks))
    }

    /// Sets the header fields for the metadata of a handler.
    fn add_headers<B>(&self, response: &mut Response<B>, metadata: &HeaderMap) {
        // A handler can compress its download, but not the JSON that is written here.
        let is_download = is_raw(&self.route) && response.status().is_success();
        let has_prefix = |name: &str| {
            self.settings.prefixes_metadata
                || CONNECTION_FIELDS.contains(&name)
                || (name == "content-encoding" && !is_download)
        };
        let prefix = |name: &str| if has_prefix(name) { "grpc-metadata-" } else { "" };
        response.headers_mut().extend(header_fields(metadata, prefix));
    }

    /// Adds the body, and the metadata of the status as trailers if the caller accepts any.
    fn finish(&self, mut head: Response<()>, bytes: Bytes, status: &Status) -> Response<Body> {
        let trailers = if self.accepts_trailers {
            header_fields(status.metadata().as_ref(), |_| "grpc-trailer-")
        } else {
            HeaderMap::new()
        };
        if trailers.is_empty() {
            return head.map(|()| Body::new(Full::new(bytes)));
        }
        for name in trailers.keys() {
            head.headers_mut().append(header::TRAILER, name.clone().into());
        }
        // HTTP/1.1 has trailers only after a body of unknown length.
        let frames = [Frame::data(bytes), Frame::trailers(trailers)].map(Ok::<_, Status>);
        head.map(|()| Body::new(StreamBody::new(tokio_stream::iter(frames))))
    }
}

struct Chunks {
    reply: Reply,
    first: Option<Bytes>,
    /// It is dropped when the stream ends.
    messages: Option<Messages>,
    /// A download's error, while it waits for the earlier chunks to be written.
    failure: Option<(Pin<Box<Sleep>>, Status)>,
}

impl Stream for Chunks {
    type Item = Result<Frame<Bytes>, Status>;

    fn poll_next(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let this = self.get_mut();
        if let Some(first) = this.first.take() {
            return Poll::Ready(Some(Ok(Frame::data(first))));
        }
        if let Some((wait, _)) = &mut this.failure {
            ready!(wait.as_mut().poll(context));
            return Poll::Ready(this.failure.take().map(|(_, status)| Err(status)));
        }
        let Some(messages) = &mut this.messages else { return Poll::Ready(None) };
        let status = match ready!(messages.poll_receive(context)) {
            Received::Message(message) => match content(&this.reply, message) {
                Ok(line) => return Poll::Ready(Some(Ok(Frame::data(line.bytes)))),
                Err(status) => status,
            },
            Received::End(status) => status,
        };
        this.messages = None;
        Poll::Ready(match status.code() {
            Code::Ok => None,
            // JSON at the end of a download would pass for a part of the file, so the response is
            // cut off.
            _ if is_raw(&this.reply.route) => {
                this.failure = Some((Box::pin(sleep(FLUSH_WAIT)), status));
                context.waker().wake_by_ref();
                return Poll::Pending;
            }
            _ => Some(Ok(Frame::data(error_bytes(&this.reply, &status)))),
        })
    }
}

/// Adjusts a gRPC-Web response's headers for HTTP clients and proxies.
pub(super) fn for_grpc_web(mut response: Response<Body>) -> Response<Body> {
    remove_transport_fields(response.headers_mut());
    disable_buffering(response.headers_mut());
    response
}

/// Removes metadata that HTTP would read as describing the body or connection, since a handler that
/// sets it for REST doesn't know which protocol the caller uses.
pub(super) fn remove_transport_fields(metadata: &mut HeaderMap) {
    for name in CONNECTION_FIELDS.into_iter().chain(["content-encoding", "content-length"]) {
        metadata.remove(name);
    }
}

fn content(reply: &Reply, encoded: Bytes) -> Result<Content, Status> {
    let route = &reply.route;
    let descriptor = route.method.output();
    if is_raw(route) {
        let message = DynamicMessage::decode(descriptor, encoded).map_err(internal)?;
        let raw = match &route.response_body {
            Part::Whole => raw_content(&message),
            Part::Field(field) => message.get_field(field).as_message().and_then(raw_content),
        };
        return raw
            .ok_or_else(|| internal("the `content_type` of an `HttpBody` is no valid header"));
    }
    let (before, after) =
        if route.method.is_server_streaming() { ("{\"result\":", "}\n") } else { ("", "") };
    let mut out = Vec::with_capacity(first_capacity(2 * encoded.len()));
    out.extend_from_slice(before.as_bytes());
    let writer = Writer::new(&route.tables, reply.settings.style(), out);
    let field = match &route.response_body {
        Part::Whole => None,
        Part::Field(field) => Some(field.number()),
    };
    let mut text =
        writer.write(route.tables.message(&descriptor), field, &encoded).map_err(internal)?;
    text.extend_from_slice(after.as_bytes());
    let media_type =
        if route.method.is_server_streaming() { lines_media_type() } else { json_media_type() };
    Ok(Content { media_type, bytes: text.into() })
}

fn raw_content(body: &DynamicMessage) -> Option<Content> {
    let content_type = body.get_field_by_name("content_type")?;
    let data = body.get_field_by_name("data")?;
    let media_type = match content_type.as_str()? {
        "" => bytes_media_type(),
        text => HeaderValue::from_str(text).ok()?,
    };
    Some(Content { media_type, bytes: data.as_bytes()?.clone() })
}

fn error_bytes(reply: &Reply, status: &Status) -> Bytes {
    let route = &reply.route;
    let json = if reply.is_connect {
        connect::error_json(status)
    } else {
        error::to_json(status, route, reply.settings.style())
    };
    if route.method.is_server_streaming() {
        format!("{}\n", json!({ "error": json })).into()
    } else {
        json.to_string().into()
    }
}

fn is_raw(route: &Route) -> bool {
    route.response_body.is_raw(&route.method.output())
}

/// grpc-gateway labels a stream `application/json`, which makes clients expect a single value.
fn lines_media_type() -> HeaderValue {
    HeaderValue::from_static("application/x-ndjson")
}

fn bytes_media_type() -> HeaderValue {
    HeaderValue::from_static("application/octet-stream")
}

fn success(media_type: HeaderValue) -> Response<()> {
    let mut head = Response::new(());
    head.headers_mut().insert(header::CONTENT_TYPE, media_type);
    head
}

/// The metadata of the handler, each name with its prefix, and without the headers of the protocol.
pub(super) fn header_fields<'m>(
    metadata: impl IntoIterator<Item = (&'m HeaderName, &'m HeaderValue)>,
    prefix: impl Fn(&str) -> &'static str,
) -> HeaderMap {
    let mut fields = HeaderMap::new();
    for (name, value) in metadata {
        let name = name.as_str();
        let is_protocol =
            name.starts_with("grpc-") || matches!(name, "content-type" | "content-length");
        if !is_protocol && let Ok(name) = HeaderName::try_from(format!("{}{name}", prefix(name))) {
            fields.append(name, value.clone());
        }
    }
    fields
}
