//! Separates gRPC calls from other HTTP requests on the same port.

use tonic::codegen::http::{HeaderMap, header};
#[cfg(feature = "server")]
use tonic::codegen::http::{HeaderValue, Request};

/// Returns true for gRPC and gRPC-Web.
pub(crate) fn is_grpc(headers: &HeaderMap) -> bool {
    // This header is among the first, so a scan beats the 110 instructions of a hashed lookup.
    let media_type = headers.iter().find(|(name, _)| **name == header::CONTENT_TYPE);
    media_type.is_some_and(|(_, value)| value.as_bytes().starts_with(b"application/grpc"))
}

/// Prevents a non-gRPC request from calling a service that Counterpart hasn't generated.
///
/// tonic's services take every request at their path for gRPC, whatever its method and media type,
/// so any page could make a browser call them. They refuse an unknown compression before they call
/// a handler, and other routes do not read this header field.
#[cfg(feature = "server")]
pub(crate) fn bar_from_services<B>(request: &mut Request<B>) {
    request.headers_mut().insert("grpc-encoding", HeaderValue::from_static("not-grpc"));
}
