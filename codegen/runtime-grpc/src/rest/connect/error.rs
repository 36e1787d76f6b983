//! Errors in Connect's format, and the refusal of calls that aren't served as Connect.
//!
//! Without `accept_connect`, a unary JSON call still succeeds, because it's a valid request for its
//! method's default route. But the client can't read a REST error, and would guess a wrong code
//! from the HTTP status. All other Connect calls are refused.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use bytes::Bytes;
use http_body_util::Full;
use serde_json::{Value as Json, json};
use tonic::body::Body;
use tonic::codegen::http::{HeaderMap, HeaderValue, Method, Request, Response, StatusCode, header};
use tonic::{Code, Status};

use crate::rest::{error, frames};
use crate::span::code_name;

/// The flag of the last frame of a stream, which has its error.
const END_OF_STREAM: u8 = 2;

/// A Connect request that REST handles, and whose errors still need Connect's format. For a call
/// that is served as Connect, see [`Call`](super::Call).
pub(crate) enum ConnectCall {
    /// A unary call that REST can serve.
    Json,
    /// A unary call whose message is binary, compressed, or in the query.
    OtherEncoding,
    /// A streaming call, with its media type.
    Stream(HeaderValue),
}

impl ConnectCall {
    /// Returns `None` for an ordinary request of REST.
    pub(crate) fn of_request(request: &Request<Body>) -> Option<Self> {
        let headers = request.headers();
        let media_type = |prefix: &[u8]| {
            headers.get(header::CONTENT_TYPE).filter(|value| value.as_bytes().starts_with(prefix))
        };
        if let Some(media_type) = media_type(b"application/connect+") {
            return Some(Self::Stream(media_type.clone()));
        }

        let mut query = request.uri().query().unwrap_or_default().split('&');
        if request.method() == Method::GET && query.any(|pair| pair == "connect=v1") {
            return Some(Self::OtherEncoding);
        }

        headers.get("connect-protocol-version")?;
        let is_compressed =
            headers.get(header::CONTENT_ENCODING).is_some_and(|name| name != "identity");
        let is_binary = media_type(b"application/proto").is_some();
        Some(if is_compressed || is_binary { Self::OtherEncoding } else { Self::Json })
    }

    /// The response to a call that only a server of Connect could serve.
    pub(crate) fn unsupported(&self, http_status: StatusCode) -> Response<Body> {
        let mut response = self.refusal(&Status::unimplemented(
            "this server does not serve this call with the Connect protocol; use gRPC-Web or gRPC",
        ));
        if !matches!(self, Self::Stream(_)) {
            *response.status_mut() = http_status;
        }
        response
    }

    /// The response to a call that reaches no service. The client of a stream reads the message
    /// only from a last frame, and only with the HTTP status 200.
    pub(crate) fn refusal(&self, status: &Status) -> Response<Body> {
        match self {
            Self::Stream(media_type) => empty_stream(status, media_type.clone()),
            Self::Json | Self::OtherEncoding => unary_error(status),
        }
    }
}

/// Returns the response of a failed unary call, which is JSON with either codec.
pub(super) fn unary_error(status: &Status) -> Response<Body> {
    error::head(status).map(|()| Body::new(error_json(status).to_string()))
}

/// Returns a response stream that only has its last envelope. The status may be `OK`.
pub(super) fn empty_stream(status: &Status, media_type: HeaderValue) -> Response<Body> {
    let mut response =
        Response::new(Body::new(Full::new(end_of_stream(status, &HeaderMap::new()))));
    response.headers_mut().insert(header::CONTENT_TYPE, media_type);
    response
}

/// Returns the last envelope of a response stream. The status may be `OK`.
pub(super) fn end_of_stream(status: &Status, trailers: &HeaderMap) -> Bytes {
    let mut end = json!({});
    if status.code() != Code::Ok {
        end["error"] = error_json(status);
    }
    for name in trailers.keys() {
        let values = trailers.get_all(name).iter();
        end["metadata"][name.as_str()] =
            values.map(|value| String::from_utf8_lossy(value.as_bytes())).collect();
    }
    // If this is too large to send, clients treat the missing envelope as a failure.
    frames::encode(END_OF_STREAM, end.to_string().as_bytes()).unwrap_or_default()
}

/// A status in Connect's form, which has the name of the code, and binary details.
pub(crate) fn error_json(status: &Status) -> Json {
    let code = match status.code() {
        // gRPC spells it `CANCELLED`.
        Code::Cancelled => "canceled".to_owned(),
        code => code_name(code).to_ascii_lowercase(),
    };
    let details = error::details(status).into_iter().map(|detail| {
        let name = detail.type_url.rsplit('/').next();
        json!({ "type": name, "value": STANDARD_NO_PAD.encode(&detail.value) })
    });
    json!({ "code": code, "message": status.message(), "details": details.collect::<Json>() })
}
