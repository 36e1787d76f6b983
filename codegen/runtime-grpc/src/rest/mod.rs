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
//! The layer turns each HTTP request into a gRPC request for the service behind it, so authenticators, interceptors and
//! later layers see only gRPC. The message is read when the service asks for it: after authentication, and within the
//! deadline. Responses have the form that grpc-gateway gives them.

mod error;
mod frames;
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
use tower_layer::{Identity, Layer, Stack};

pub(crate) use self::request::BodyLimit;
use self::response::Reply;
use self::routes::Routes;
use crate::RestBindings;

/// Returns the builder of [`standard::server`](crate::standard::server()), which also accepts HTTP/1.1 and REST.
pub fn server(bindings: RestBindings) -> tonic::transport::Server<Stack<RestLayer, Identity>> {
    crate::standard::server().accept_http1(true).layer(RestLayer::new(bindings))
}

/// The layer that [`server`] adds. Use it directly for several contracts, or to put a layer such as CORS in front of it.
#[derive(Debug, Clone)]
pub struct RestLayer {
    routes: Arc<Routes>,
    body_timeout: Duration,
}

impl RestLayer {
    /// Takes `REST_BINDINGS` of a generated crate.
    pub fn new(bindings: RestBindings) -> Self {
        Self { routes: Arc::default(), body_timeout: Duration::from_secs(30) }.with_bindings(bindings)
    }

    /// Adds the routes of another contract. Of two routes that match the same requests, the earlier one is served.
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
}

impl<S> Layer<S> for RestLayer {
    type Service = Rest<S>;

    fn layer(&self, inner: S) -> Rest<S> {
        Rest { inner, layer: self.clone() }
    }
}

/// A gRPC service that also responds to REST. Requests with a media type of gRPC or gRPC-Web pass unchanged.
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
            let responding = self.inner.call(request);
            return Box::pin(async move { responding.await.map(|response| response.map(Body::new)) });
        }
        let accepted = self.layer.routes.find(request.method(), request.uri().path()).and_then(|matched| {
            // tonic's server starts a timer after this call, and would report its expiry with the HTTP status 200.
            request::deadline(request.headers()).map(|deadline| (matched, deadline))
        });
        let (matched, deadline) = match accepted {
            Ok(accepted) => accepted,
            Err(status) => return Box::pin(std::future::ready(Ok(error::refusal(&status)))),
        };
        let reply = Reply::new(Arc::clone(&matched.route), request.headers());
        let responding = self.inner.call(request::to_grpc(request, matched, self.layer.body_timeout));
        Box::pin(async move {
            let converting = async {
                let response = responding.await.map(|response| response.map(Body::new)).map_err(Into::<StdError>::into);
                reply.convert(response).await
            };
            let Some(deadline) = deadline else { return Ok(converting.await) };
            let response = tokio::time::timeout_at(deadline, converting).await;
            Ok(response.unwrap_or_else(|_| reply.failure(&Status::deadline_exceeded("the deadline has passed"))))
        })
    }
}

fn is_grpc(headers: &http::HeaderMap) -> bool {
    headers.get(http::header::CONTENT_TYPE).is_some_and(|value| value.as_bytes().starts_with(b"application/grpc"))
}
