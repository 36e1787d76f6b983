//! Refuses the writes that a page on another site can send with the user's credentials.

use counterpart_core::guards::cross_site::{self, TrustedOrigins};
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::http::uri::Authority;
use tonic::codegen::http::{Request, Response, StatusCode};

use super::connect::ConnectCall;
use super::error;
use super::routes::Route;

/// Returns true for a request that needs no CORS preflight, and whose credentials a browser
/// attaches by itself.
pub(super) fn is_forgeable(request: &Request<Body>, trusted: &TrustedOrigins) -> bool {
    let headers = request.headers();
    let found = trusted.find_forgeable(&cross_site::Request {
        method: request.method().as_str(),
        authority: request.uri().authority().map(Authority::as_str),
        headers: || headers.iter().map(|(name, value)| (name.as_str(), value.as_bytes())),
        key_headers: &[],
    });
    let Some(found) =
        found.filter(|found| found.has_credentials || has_client_certificate(request))
    else {
        return false;
    };
    tracing::warn!(
        origin = found.origin,
        help = found.help("trusted_origins"),
        "refused a cross-site request"
    );
    true
}

/// A script can send JSON instead of a form, but an upload's media type is part of its data.
pub(super) fn refusal(route: &Route, connect: Option<&ConnectCall>) -> Response<Body> {
    if route.takes_upload() {
        return error::refusal(&Status::permission_denied(cross_site::REFUSAL), connect);
    }
    let message =
        "expected the media type `application/json` in a cross-site request with credentials";
    let mut response = error::refusal(&Status::invalid_argument(message), connect);
    *response.status_mut() = StatusCode::UNSUPPORTED_MEDIA_TYPE;
    response
}

#[cfg(feature = "tls")]
fn has_client_certificate(request: &Request<Body>) -> bool {
    use tonic::transport::server::{TcpConnectInfo, TlsConnectInfo};
    let connection = request.extensions().get::<TlsConnectInfo<TcpConnectInfo>>();
    connection.is_some_and(|connection| connection.peer_certs().is_some())
}

#[cfg(not(feature = "tls"))]
fn has_client_certificate(_: &Request<Body>) -> bool {
    false
}
