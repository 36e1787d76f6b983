//! Errors for the clients of [Connect](https://connectrpc.com/docs/protocol).
//!
//! A unary call of Connect in JSON is also a valid request for the default route of its method, so
//! it succeeds. But the client cannot read an error of REST, and would guess a wrong code from the
//! HTTP status. All other calls of Connect are refused.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use bytes::Bytes;
use http_body_util::Full;
use serde_json::{Value as Json, json};
use tonic::body::Body;
use tonic::codegen::http::{HeaderValue, Method, Request, Response, StatusCode, header};
use tonic::{Code, Status};

use super::error;
use crate::span::code_name;

/// The flag of the last frame of a stream, which has its error.
const END_OF_STREAM: u8 = 2;

/// The kind of a request that names Connect's protocol.
pub(super) enum ConnectCall {
    /// A unary call that REST can serve.
    Json,
    /// A unary call whose message is binary, compressed, or in the query.
    OtherEncoding,
    /// A streaming call, with its media type.
    Stream(HeaderValue),
}

impl ConnectCall {
    /// Returns `None` for an ordinary request of REST.
    pub(super) fn of_request(request: &Request<Body>) -> Option<Self> {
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
    pub(super) fn unsupported(&self, http_status: StatusCode) -> Response<Body> {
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
    pub(super) fn refusal(&self, status: &Status) -> Response<Body> {
        let body = |bytes: Vec<u8>| Body::new(Full::new(Bytes::from(bytes)));
        let Self::Stream(media_type) = self else {
            return error::head(status).map(|()| body(error_json(status).to_string().into()));
        };

        let end = json!({ "error": error_json(status) }).to_string();
        let length = u32::try_from(end.len()).unwrap_or(u32::MAX).to_be_bytes();
        let mut response =
            Response::new(body([&[END_OF_STREAM][..], &length, end.as_bytes()].concat()));
        response.headers_mut().insert(header::CONTENT_TYPE, media_type.clone());
        response
    }
}

/// A status in Connect's form, which has the name of the code, and binary details.
pub(super) fn error_json(status: &Status) -> Json {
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
