//! The health endpoints' responses, and the in-process calls that decide them.

use axum::extract::RawPathParams;
use axum::middleware::{Next, from_fn};
use tonic::body::Body;
use tonic::codegen::Service as _;
use tonic::codegen::http::uri::PathAndQuery;
use tonic::codegen::http::{HeaderValue, Request, Response, StatusCode, Uri, header};
use tonic::service::Routes;
use tonic_prost::ProstCodec;

use super::Lifecycle;

const HEALTH_CHECK: &str = "/grpc.health.v1.Health/Check";
/// The value of `HealthCheckResponse.ServingStatus` for a healthy server.
const SERVING: i32 = 1;

pub(super) fn liveness() -> Response<&'static str> {
    text(StatusCode::OK, "ok")
}

pub(super) async fn readiness(lifecycle: Lifecycle) -> Response<&'static str> {
    if lifecycle.is_stopping() {
        text(StatusCode::SERVICE_UNAVAILABLE, "shutting down")
    } else if is_serving(lifecycle.0.routes.clone()).await {
        text(StatusCode::OK, "ok")
    } else {
        text(StatusCode::SERVICE_UNAVAILABLE, "not serving")
    }
}

/// Asks the gRPC health service about the whole server.
async fn is_serving(routes: Routes) -> bool {
    // For prost, `()` is an empty message, and `i32` is a message with that number as field 1.
    let codec = ProstCodec::<(), i32>::default();
    let path = PathAndQuery::from_static(HEALTH_CHECK);
    let mut client = tonic::client::Grpc::new(routes);
    let response = client.unary(tonic::Request::new(()), path, codec).await;
    response.is_ok_and(|response| response.into_inner() == SERVING)
}

/// Returns true if a `GET` route without parameters matches `path`.
///
/// axum can't list its routes, so this sends a request to a copy in which no handler runs.
pub(super) async fn has_exact_get(routes: &Routes, path: &'static str) -> bool {
    let probe = routes.clone().into_axum_router();
    if !probe.has_routes() {
        return false;
    }
    let report = async |parameters: RawPathParams, _: axum::extract::Request, _: Next| {
        if parameters.iter().next().is_none() { StatusCode::OK } else { StatusCode::NOT_FOUND }
    };
    let mut probe = probe
        .reset_fallback()
        .route_layer(from_fn(report))
        .method_not_allowed_fallback(async || StatusCode::METHOD_NOT_ALLOWED);

    let mut request = Request::new(Body::empty());
    *request.uri_mut() = Uri::from_static(path);
    let Ok(response) = probe.call(request).await;
    response.status() == StatusCode::OK
}

fn text(status: StatusCode, text: &'static str) -> Response<&'static str> {
    let mut response = Response::new(text);
    *response.status_mut() = status;
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/plain; charset=utf-8"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}
