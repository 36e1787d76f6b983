//! The layer that [`Lifecycle::attach`] adds.

use std::pin::Pin;
use std::sync::atomic::Ordering;
use std::task::{Context, Poll, ready};

use pin_project_lite::pin_project;
use tonic::codegen::Service;
use tonic::codegen::http::{Method, Request, Response, Version};
use tower_layer::Layer;

use super::body::ResponseBody;
use super::{Lifecycle, OwnRoute, READINESS, health};
use crate::shared_port::{bar_from_services, is_grpc};
use crate::unread_body::close_connection;

type EndpointFuture = Pin<Box<dyn Future<Output = Response<&'static str>> + Send>>;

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
{
    type Response = Response<ResponseBody<B>>;
    type Error = S::Error;
    type Future = ResponseFuture<S::Future>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    #[inline]
    fn call(&mut self, mut request: Request<RequestBody>) -> Self::Future {
        let is_http1 = request.version() < Version::HTTP_2;
        // A form on another site must not call a method, whichever version the browser speaks.
        if !is_grpc(request.headers()) {
            bar_from_services(&mut request);
        }

        let lifecycle = is_http1.then(|| self.lifecycle.clone());
        if matches!(*request.method(), Method::GET | Method::HEAD)
            && let Some(future) = serve_endpoint(&self.lifecycle, &mut request)
        {
            return ResponseFuture::Endpoint { future, lifecycle };
        }
        ResponseFuture::Inner { future: self.inner.call(request), lifecycle }
    }
}

/// Serves a request for a health endpoint, unless a route replaces it.
fn serve_endpoint<B>(lifecycle: &Lifecycle, request: &mut Request<B>) -> Option<EndpointFuture> {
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
    ///
    /// `lifecycle` is only set for HTTP/1, since HTTP/2 forbids `Connection: close`.
    #[project = Projection]
    pub enum ResponseFuture<F> {
        Endpoint { future: EndpointFuture, lifecycle: Option<Lifecycle> },
        Inner { #[pin] future: F, lifecycle: Option<Lifecycle> },
    }
}

impl<F, B, E> Future for ResponseFuture<F>
where
    F: Future<Output = Result<Response<B>, E>>,
{
    type Output = Result<Response<ResponseBody<B>>, E>;

    #[inline]
    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let (mut response, lifecycle) = match self.project() {
            Projection::Endpoint { future, lifecycle } => {
                let response = ready!(future.as_mut().poll(context));
                (response.map(|text| ResponseBody::Text { text }), lifecycle)
            }
            Projection::Inner { future, lifecycle } => {
                let response = ready!(future.poll(context))?;
                (response.map(|body| ResponseBody::Inner { body }), lifecycle)
            }
        };
        if lifecycle.as_ref().is_some_and(Lifecycle::is_stopping) {
            close_connection(&mut response);
        }
        Poll::Ready(Ok(response))
    }
}
