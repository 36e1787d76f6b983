//! Serves the handlers of gRPC services as REST, by the option `google.api.http` of their methods.
//!
//! ```no_run
//! # use counterpart_grpc::{RestBindings, standard as grpc};
//! # async fn serve(bindings: RestBindings, routes: tonic::service::Routes) -> Result<(), tonic::transport::Error> {
//! // `bindings` is `REST_BINDINGS` of the generated crate.
//! grpc::rest::server(bindings).add_routes(routes).serve(([127, 0, 0, 1], 8080).into()).await
//! # }
//! ```
//!
//! The layer turns each HTTP request into a gRPC request for the service behind it, so
//! authenticators, interceptors and later layers see only gRPC. The message is read when the
//! service asks for it: after authentication, and within the deadline. Responses have the form that
//! grpc-gateway gives them.

mod builder;
mod error;
mod frames;
mod merge;
mod message;
mod parameters;
mod request;
mod response;
mod routes;
mod update_mask;

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::{Body as HttpBody, Service, StdError, http};
use tower_layer::Layer;

pub use self::builder::{Builder, server};
pub(crate) use self::request::BodyLimit;
use self::response::Reply;
use self::routes::Routes;
use crate::RestBindings;

/// The layer that [`server`] adds. Use it directly to put a layer such as CORS in front of it.
///
/// Then do not set `timeout` or `load_shed` of tonic's builder; [`Builder`] gives the reason and
/// the alternatives.
#[derive(Debug, Clone)]
pub struct RestLayer {
    routes: Arc<Routes>,
    body_timeout: Duration,
    timeout: Option<Duration>,
}

impl RestLayer {
    /// Takes `REST_BINDINGS` of a generated crate.
    pub fn new(bindings: RestBindings) -> Self {
        Self { routes: Arc::default(), body_timeout: Duration::from_secs(30), timeout: None }
            .with_bindings(bindings)
    }

    /// Adds the routes of another contract. Of two routes that match the same requests, the earlier
    /// one is served.
    #[must_use]
    pub fn with_bindings(mut self, bindings: RestBindings) -> Self {
        Arc::make_mut(&mut self.routes).add(bindings);
        self
    }

    /// Limits the time in which the body of a request must arrive. The default is 30 seconds.
    #[must_use]
    pub fn body_timeout(self, body_timeout: Duration) -> Self {
        Self { body_timeout, ..self }
    }

    /// Limits the time until a service begins its response, for gRPC and REST. The error is
    /// `DEADLINE_EXCEEDED`.
    #[must_use]
    pub fn timeout(self, timeout: Duration) -> Self {
        Self { timeout: Some(timeout), ..self }
    }
}

impl<S> Layer<S> for RestLayer {
    type Service = Rest<S>;

    fn layer(&self, inner: S) -> Rest<S> {
        Rest { inner, layer: self.clone() }
    }
}

/// A gRPC service that also responds to REST. Requests with a media type of gRPC or gRPC-Web pass
/// unchanged.
#[derive(Debug, Clone)]
pub struct Rest<S> {
    inner: S,
    layer: RestLayer,
}

impl<S, RequestBody, ResponseBody> Service<http::Request<RequestBody>> for Rest<S>
where
    S: Service<http::Request<Body>, Response = http::Response<ResponseBody>>,
    S::Future: Send + 'static,
    S::Error: Into<StdError> + Send + 'static,
    RequestBody: HttpBody<Data = Bytes> + Send + 'static,
    RequestBody::Error: Into<StdError>,
    ResponseBody: HttpBody<Data = Bytes> + Send + 'static,
    ResponseBody::Error: Into<StdError>,
{
    type Response = http::Response<Body>;
    type Error = S::Error;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, S::Error>> + Send>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, request: http::Request<RequestBody>) -> Self::Future {
        let request = request.map(Body::new);
        if is_grpc(request.headers()) {
            return Box::pin(within(self.layer.timeout, self.inner.call(request)));
        }
        let accepted =
            self.layer.routes.find(request.method(), request.uri().path()).and_then(|matched| {
                // tonic's server starts a timer after this call, and would report its expiry with
                // the HTTP status 200.
                request::deadline(request.headers()).map(|deadline| (matched, deadline))
            });
        let (matched, deadline) = match accepted {
            Ok(accepted) => accepted,
            Err(status) => return Box::pin(std::future::ready(Ok(error::refusal(&status)))),
        };
        let reply = Reply::new(Arc::clone(&matched.route), request.headers());
        let responding =
            self.inner.call(request::to_grpc(request, matched, self.layer.body_timeout));
        let responding = within(self.layer.timeout, responding);
        Box::pin(async move {
            let converting = async {
                let response = responding.await.map_err(Into::<StdError>::into);
                reply.convert(response).await
            };
            let Some(deadline) = deadline else { return Ok(converting.await) };
            let response = tokio::time::timeout_at(deadline, converting).await;
            Ok(response.unwrap_or_else(|_| {
                reply.failure(&Status::deadline_exceeded("the deadline has passed"))
            }))
        })
    }
}

/// Waits for the head of a gRPC response, but no longer than the timeout of the server.
async fn within<F, B, E>(
    timeout: Option<Duration>,
    responding: F,
) -> Result<http::Response<Body>, E>
where
    F: Future<Output = Result<http::Response<B>, E>>,
    B: HttpBody<Data = Bytes> + Send + 'static,
    B::Error: Into<StdError>,
{
    let result = match timeout {
        None => responding.await,
        Some(timeout) => match tokio::time::timeout(timeout, responding).await {
            Ok(result) => result,
            Err(_) => {
                return Ok(
                    Status::deadline_exceeded("the timeout of the server has passed").into_http()
                );
            }
        },
    };
    result.map(|response| response.map(Body::new))
}

fn is_grpc(headers: &http::HeaderMap) -> bool {
    headers
        .get(http::header::CONTENT_TYPE)
        .is_some_and(|value| value.as_bytes().starts_with(b"application/grpc"))
}
