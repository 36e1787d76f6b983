//! Conventions for working with HTTP proxies and middleware that don't speak gRPC.

use tonic::Code;
use tonic::codegen::http::{HeaderMap, HeaderValue, StatusCode};

/// Returns the code for a response without a gRPC status, following gRPC's
/// `doc/http-grpc-status-mapping.md`.
pub(crate) fn code_for_http_status(status: StatusCode) -> Code {
    match status.as_u16() {
        400 => Code::Internal,
        401 => Code::Unauthenticated,
        403 => Code::PermissionDenied,
        404 => Code::Unimplemented,
        429 | 502..=504 => Code::Unavailable,
        _ => Code::Unknown,
    }
}

/// Tells nginx to forward a response as it arrives, unless the handler has chosen otherwise.
pub(crate) fn disable_buffering(headers: &mut HeaderMap) {
    headers.entry("x-accel-buffering").or_insert(HeaderValue::from_static("no"));
}
