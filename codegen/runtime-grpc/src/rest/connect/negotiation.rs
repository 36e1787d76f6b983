//! Decides how to serve a request for a method's gRPC path, unless it's a `POST` of gRPC.
//!
//! Any page can make a browser send a `GET`, or a `POST` of a form or plain text, without a CORS
//! preflight. The refusals here keep such requests from causing a side effect.

use std::borrow::Cow;

use prost_types::method_options::IdempotencyLevel;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::http::{HeaderMap, HeaderValue, Method, Request, Response, StatusCode, header};

use super::error::unary_error;
use super::request::{VERSION, parameter};
use super::{Codec, has_envelopes};
use crate::rest::routes::{Part, Route};
use crate::shared_port::is_grpc;

pub(in crate::rest) enum Protocol {
    Connect(Codec),
    /// The REST routes decide, as they would without Connect.
    Rest,
    Refused(Response<Body>),
}

pub(in crate::rest) fn negotiate(request: &Request<Body>, route: &Route) -> Protocol {
    let media_type = media_type(request.headers());
    let is_get = request.method() == Method::GET;
    let is_post = request.method() == Method::POST;
    let has_parameter = |name| parameter(request.uri(), name).is_some();
    let is_connect = media_type == "application/proto"
        || request.headers().contains_key(&VERSION)
        || media_type.starts_with("application/connect+")
        || (is_get && (has_parameter("encoding") || has_parameter("connect")));

    if !is_connect {
        return if is_grpc(request.headers()) {
            wrong_method(plain_text("expected POST for gRPC"), "POST")
        } else if !is_post || is_json(&media_type) || takes_upload_at_grpc_path(route) {
            Protocol::Rest
        } else {
            unsupported_media_type(plain_text("expected the media type `application/json`"))
        };
    }

    if is_post {
        let [proto, json] = [Codec::Proto, Codec::Json].map(|codec| codec.media_type(route));
        match media_type {
            name if name == proto => Protocol::Connect(Codec::Proto),
            name if name == json => Protocol::Connect(Codec::Json),
            _ => {
                let message = format!("expected the media type `{proto}` or `{json}`");
                unsupported_media_type(connect_error(&message))
            }
        }
    } else if !allows_get(route) {
        let message = "expected POST, since GET is only for unary methods with `NO_SIDE_EFFECTS`";
        wrong_method(connect_error(message), "POST")
    } else if is_get {
        let encoding = parameter(request.uri(), "encoding");
        match encoding.as_ref().and_then(|encoding| encoding.value().ok()).as_deref() {
            Some("proto") => Protocol::Connect(Codec::Proto),
            Some("json") => Protocol::Connect(Codec::Json),
            _ => unsupported_media_type(connect_error("expected the encoding `proto` or `json`")),
        }
    } else {
        wrong_method(connect_error("expected GET or POST"), "GET, POST")
    }
}

/// Returns the media type in lowercase and without parameters. It's empty if there is none.
fn media_type(headers: &HeaderMap) -> Cow<'static, str> {
    let Some(value) = headers.get(header::CONTENT_TYPE) else { return "".into() };
    // The usual values need no parsing and no copy, which saves over 500 instructions.
    if let Some(usual) = ["application/proto", "application/json"].iter().find(|name| value == name)
    {
        return (*usual).into();
    }

    let essence = value.to_str().ok().and_then(|value| value.split(';').next());
    essence.unwrap_or_default().trim().to_ascii_lowercase().into()
}

/// Returns true for `application/json` and types such as `application/merge-patch+json`.
///
/// A list such as `text/plain,a+json` doesn't count, since a browser might only check its first
/// type before it skips the preflight.
fn is_json(media_type: &str) -> bool {
    media_type == "application/json" || (media_type.ends_with("+json") && !media_type.contains(','))
}

/// Returns true if a REST request for the gRPC path is an `HttpBody`, which has any media type.
fn takes_upload_at_grpc_path(route: &Route) -> bool {
    let is_at_grpc_path = route.template.capture(route.grpc_uri.path()).is_some();
    let body = route.body.as_ref().filter(|_| is_at_grpc_path);
    body.unwrap_or(&Part::Whole).is_raw(&route.method.input())
}

fn allows_get(route: &Route) -> bool {
    let options = route.method.method_descriptor_proto().options.as_ref();
    !has_envelopes(route)
        && options
            .is_some_and(|options| options.idempotency_level() == IdempotencyLevel::NoSideEffects)
}

fn wrong_method(mut response: Response<Body>, allowed: &'static str) -> Protocol {
    *response.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
    response.headers_mut().insert(header::ALLOW, HeaderValue::from_static(allowed));
    Protocol::Refused(response)
}

fn unsupported_media_type(mut response: Response<Body>) -> Protocol {
    *response.status_mut() = StatusCode::UNSUPPORTED_MEDIA_TYPE;
    Protocol::Refused(response)
}

/// The code is `unknown`, which Connect clients would also infer from a 405 or 415.
fn connect_error(message: &str) -> Response<Body> {
    unary_error(&Status::unknown(message))
}

/// For a client whose protocol is unknown. A Connect client would take JSON for its own format.
fn plain_text(message: &str) -> Response<Body> {
    let mut response = Response::new(Body::new(message.to_owned()));
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("text/plain"));
    response
}
