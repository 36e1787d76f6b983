//! A gRPC status as an HTTP response with a `google.rpc.Status`.

use std::fmt::Display;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use http_body_util::Full;
use prost::Message as _;
use prost_types::Any;
use serde_json::{Value as Json, json};
use tonic::body::Body;
use tonic::codegen::StdError;
use tonic::codegen::http::{HeaderValue, Response, StatusCode, header};
use tonic::{Code, Status};

use super::connect::ConnectCall;
use super::routes::Route;
use crate::json::write::{Style, Writer};

pub(super) fn json_media_type() -> HeaderValue {
    HeaderValue::from_static("application/json")
}

/// The response to a request that reaches no service.
pub(super) fn refusal(status: &Status, connect: Option<&ConnectCall>) -> Response<Body> {
    if let Some(call) = connect {
        return call.refusal(status);
    }
    let body = status_json(status, Vec::new()).to_string();
    head(status).map(|()| Body::new(Full::new(Bytes::from(body))))
}

/// The response to a request for a path that only has these other methods.
pub(super) fn wrong_method(allowed: &[&str], connect: Option<&ConnectCall>) -> Response<Body> {
    if let Some(call) = connect {
        return call.unsupported(StatusCode::NOT_IMPLEMENTED);
    }
    let mut response = refusal(&Status::unimplemented("Method Not Allowed"), None);
    if let Ok(allowed) = HeaderValue::from_str(&allowed.join(", ")) {
        *response.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
        response.headers_mut().insert(header::ALLOW, allowed);
    }
    response
}

/// The response to an upload with a `Content-Encoding`, which its handler couldn't tell from data.
pub(super) fn encoded_upload(connect: Option<&ConnectCall>) -> Response<Body> {
    let status = Status::invalid_argument("expected an upload without a `Content-Encoding`");
    let mut response = refusal(&status, connect);
    *response.status_mut() = StatusCode::UNSUPPORTED_MEDIA_TYPE;
    response.headers_mut().insert(header::ACCEPT_ENCODING, HeaderValue::from_static("identity"));
    response
}

/// The response to a request for an unknown path. To Connect, `NOT_FOUND` would mean that the
/// method exists and has found nothing.
pub(super) fn not_found(connect: Option<&ConnectCall>) -> Response<Body> {
    match connect {
        Some(call) => call.unsupported(StatusCode::NOT_FOUND),
        None => refusal(&Status::not_found("Not Found"), None),
    }
}

pub(super) fn head(status: &Status) -> Response<()> {
    let mut response = Response::new(());
    *response.status_mut() = http_status(status.code());
    response.headers_mut().insert(header::CONTENT_TYPE, json_media_type());
    if status.code() == Code::Unauthenticated
        && let Ok(challenge) = HeaderValue::from_str(status.message())
    {
        response.headers_mut().insert(header::WWW_AUTHENTICATE, challenge);
    }
    response
}

pub(super) fn to_json(status: &Status, route: &Route, style: Style) -> Json {
    let details = details(status);
    status_json(status, details.iter().map(|detail| detail_json(detail, route, style)).collect())
}

/// The details of a status. Those that are no `google.rpc.Status` have no form in JSON.
pub(super) fn details(status: &Status) -> Vec<Any> {
    tonic_types::pb::Status::decode(status.details()).unwrap_or_default().details
}

/// Converts the error of a later layer, such as one that sheds load.
pub(super) fn of_layer(error: StdError) -> Status {
    Status::try_from_error(error).unwrap_or_else(internal)
}

/// Logs the reason, and hides it from the caller.
pub(super) fn internal(reason: impl Display) -> Status {
    tracing::error!(%reason, "failed to convert a response for REST or Connect");
    Status::internal("internal error")
}

fn status_json(status: &Status, details: Vec<Json>) -> Json {
    let mut json = json!({ "code": i32::from(status.code()), "message": status.message() });
    json["details"] = Json::Array(details);
    json
}

/// A detail of a type that the protos do not have stays encoded, so that the error itself still
/// arrives.
fn detail_json(detail: &Any, route: &Route, style: Style) -> Json {
    let pool = route.method.parent_pool();
    let readable = pool.get_message_by_name("google.protobuf.Any").and_then(|any| {
        let writer = Writer::new(&route.tables, style, Vec::new());
        let text = writer.write(route.tables.message(&any), None, &detail.encode_to_vec()).ok()?;
        serde_json::from_slice(&text).ok()
    });
    readable.unwrap_or_else(
        || json!({ "@type": detail.type_url, "value": STANDARD.encode(&detail.value) }),
    )
}

/// The mapping in `google/rpc/code.proto`.
fn http_status(code: Code) -> StatusCode {
    match code {
        Code::Ok => StatusCode::OK,
        Code::InvalidArgument | Code::FailedPrecondition | Code::OutOfRange => {
            StatusCode::BAD_REQUEST
        }
        Code::Unauthenticated => StatusCode::UNAUTHORIZED,
        Code::PermissionDenied => StatusCode::FORBIDDEN,
        Code::NotFound => StatusCode::NOT_FOUND,
        Code::AlreadyExists | Code::Aborted => StatusCode::CONFLICT,
        Code::ResourceExhausted => StatusCode::TOO_MANY_REQUESTS,
        Code::Cancelled => StatusCode::from_u16(499).expect("it has three digits"),
        Code::Unknown | Code::Internal | Code::DataLoss => StatusCode::INTERNAL_SERVER_ERROR,
        Code::Unimplemented => StatusCode::NOT_IMPLEMENTED,
        Code::Unavailable => StatusCode::SERVICE_UNAVAILABLE,
        Code::DeadlineExceeded => StatusCode::GATEWAY_TIMEOUT,
    }
}
