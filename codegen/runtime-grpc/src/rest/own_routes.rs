//! Passes a request that matches no binding to the program's own routes, such as `/healthz`.
//!
//! They share one router with the gRPC services, behind the layers of the server.

use std::task::{Context, Poll};

use tonic::body::Body;
use tonic::codegen::http::{Request, Response, StatusCode, Version, header};
use tonic::codegen::{Service, StdError};
use tonic::{Code, Status};
use tower_layer::Layer;

use super::connect::ConnectCall;
use super::error;

/// Gives the refusals of the router, its services and the layers the form of REST or Connect.
pub(super) fn convert(
    response: Result<Response<Body>, StdError>,
    connect: Option<&ConnectCall>,
) -> Response<Body> {
    let response = match response {
        Ok(response) => response,
        Err(error) => return error::refusal(&error::of_layer(error), connect),
    };
    let is_bare = !response.headers().contains_key(header::CONTENT_TYPE);
    match Status::from_header_map(response.headers()) {
        Some(status) if status.code() == Code::Unimplemented => error::not_found(connect),
        Some(status) => error::refusal(&status, connect),
        // This is the fallback of axum.
        None if response.status() == StatusCode::NOT_FOUND && is_bare => {
            let (mut parts, _) = response.into_parts();
            let (head, body) = error::not_found(connect).into_parts();
            parts.status = head.status;
            parts.headers.remove(header::CONTENT_LENGTH);
            parts.headers.extend(head.headers);
            Response::from_parts(parts, body)
        }
        None => response,
    }
}

/// Layers for gRPC, such as tonic-web, refuse all versions but HTTP/2. [`RestoreVersion`] undoes
/// this behind them.
pub(super) fn hide_version(request: &mut Request<Body>) {
    let version = std::mem::replace(request.version_mut(), Version::HTTP_2);
    request.extensions_mut().insert(HiddenVersion(version));
}

#[derive(Clone, Copy)]
struct HiddenVersion(Version);

/// A layer while it holds `()`, and else its service. A `WebSocket` needs the true version.
#[derive(Clone)]
pub(super) struct RestoreVersion<S>(pub(super) S);

impl<S> Layer<S> for RestoreVersion<()> {
    type Service = RestoreVersion<S>;

    fn layer(&self, inner: S) -> Self::Service {
        RestoreVersion(inner)
    }
}

impl<S: Service<Request<B>>, B> Service<Request<B>> for RestoreVersion<S> {
    type Response = S::Response;
    type Error = S::Error;
    type Future = S::Future;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.0.poll_ready(context)
    }

    fn call(&mut self, mut request: Request<B>) -> S::Future {
        if let Some(HiddenVersion(version)) = request.extensions_mut().remove() {
            *request.version_mut() = version;
        }
        self.0.call(request)
    }
}
