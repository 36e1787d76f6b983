//! The layer that [`Lifecycle::attach`] adds.

use std::pin::Pin;
use std::sync::atomic::Ordering;
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use pin_project_lite::pin_project;
use tonic::body::Body;
use tonic::codegen::http::{Method, Request, Response, Version};
use tonic::codegen::{Body as HttpBody, Service, StdError};
use tower_layer::Layer;

use super::{Lifecycle, OwnRoute, READINESS, health};
use crate::shared_port::{bar_from_services, is_grpc};
use crate::unread_body::close_connection;

type EndpointFuture = Pin<Box<dyn Future<Output = Response<Body>> + Send>>;

/// The layer that [`Lifecycle::attach`] adds to a builder.
#[derive(Debug, Clone)]
pub struct LifecycleLayer(pub(crate) Lifecycle);

impl<S> Layer<S> for LifecycleLayer {
    type Service = LifecycleService<S>;

    fn layer(&self, inner: S) -> Self::Service {
        LifecycleService { inner, lifecycle: self.0.clone() }
    }
}

/// A service wrapped in [`LifecycleLayer`].
#[derive(Debug, Clone)]
pub struct LifecycleService<S> {
    inner: S,
    lifecycle: Lifecycle,
}

impl<S, RequestBody, B> Service<Request<RequestBody>> for LifecycleService<S>
where
    S: Service<Request<RequestBody>, Response = Response<B>>,
    B: HttpBody<Data = Bytes, Error: Into<StdError>> + Send + 'static,
{
    type Response = Response<Body>;
    type Error = S::Error;
    type Future = ResponseFuture<S::Future>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, mut request: Request<RequestBody>) -> Self::Future {
        let is_http1 = request.version() < Version::HTTP_2;
        // Accepting HTTP/1 must not let a form on another site call a method.
        if is_http1 && !is_grpc(request.headers()) {
            bar_from_services(&mut request);
        }

        let source = match serve_endpoint(&self.lifecycle, &mut request) {
            Some(future) => Source::Endpoint { future },
            None => Source::Inner { future: self.inner.call(request) },
        };
        ResponseFuture { source, lifecycle: is_http1.then(|| self.lifecycle.clone()) }
    }
}

/// Serves a request for a health endpoint, unless a route replaces it.
#[inline]
fn serve_endpoint<B>(lifecycle: &Lifecycle, request: &mut Request<B>) -> Option<EndpointFuture> {
    if !matches!(*request.method(), Method::GET | Method::HEAD) {
        return None;
    }
    let path = request.uri().path();
    let endpoint = lifecycle.0.endpoints.iter().find(|endpoint| endpoint.path == path)?;

    if endpoint.has_contract_route.load(Ordering::Relaxed) {
        None
    } else if endpoint.has_own_route {
        request.extensions_mut().insert(OwnRoute);
        None
    } else if endpoint.path == READINESS {
        Some(Box::pin(health::readiness(lifecycle.clone())))
    } else {
        Some(Box::pin(std::future::ready(health::liveness())))
    }
}

pin_project! {
    /// The response of a [`LifecycleService`].
    pub struct ResponseFuture<F> {
        #[pin]
        source: Source<F>,
        // Only set for HTTP/1, since HTTP/2 has `GOAWAY` and forbids the `Connection` header.
        lifecycle: Option<Lifecycle>,
    }
}

pin_project! {
    #[project = SourceProjection]
    enum Source<F> {
        Endpoint { future: EndpointFuture },
        Inner { #[pin] future: F },
    }
}

impl<F, B, E> Future for ResponseFuture<F>
where
    F: Future<Output = Result<Response<B>, E>>,
    B: HttpBody<Data = Bytes, Error: Into<StdError>> + Send + 'static,
{
    type Output = Result<Response<Body>, E>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let this = self.project();
        let mut response = match this.source.project() {
            SourceProjection::Endpoint { future } => ready!(future.as_mut().poll(context)),
            SourceProjection::Inner { future } => ready!(future.poll(context))?.map(Body::new),
        };
        if this.lifecycle.as_ref().is_some_and(Lifecycle::is_stopping) {
            close_connection(&mut response);
        }
        Poll::Ready(Ok(response))
    }
}
