//! Describes the span of an operation to the propagator.

use super::context::{Context, sent_uri};
use crate::propagation;
use crate::propagation::IncomingRequest;
use http::StatusCode;
use std::net::SocketAddr;
use tracing::Span;

/// Continues the trace of the caller. The span must not have been entered.
#[inline]
pub(super) fn begin(span: &Span, context: &Context) {
    let Some(propagator) = propagation::installed() else { return };
    let request = context.operation().request;
    let parts = &context.parts;
    let request = IncomingRequest {
        method: request.method,
        path: request.path,
        headers: &parts.headers,
        received_method: &parts.method,
        uri: sent_uri(parts),
        version: parts.version,
        peer: peer(context),
    };
    propagator.take_up(span, &request);
}

#[inline]
pub(super) fn end(span: &Span, status: StatusCode) {
    span.record("status", status.as_u16());
    if let Some(propagator) = propagation::installed().filter(|_| !span.is_disabled()) {
        propagator.end_operation(span, status);
    }
}

#[cfg(feature = "serve")]
fn peer(context: &Context) -> Option<SocketAddr> {
    let inserted = || {
        context.parts.extensions.get::<axum::extract::ConnectInfo<SocketAddr>>().map(|info| info.0)
    };
    context.skipped_router.as_ref().map(|router| router.peer.address).or_else(inserted)
}

/// axum has no `ConnectInfo` without its feature `tokio`.
#[cfg(not(feature = "serve"))]
fn peer(_: &Context) -> Option<SocketAddr> {
    None
}
