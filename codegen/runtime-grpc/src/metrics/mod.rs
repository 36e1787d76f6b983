//! Prometheus metrics for gRPC servers. See [`RequestMetrics`].

// This file has the layer, `response` follows a call to its end, and `table` stores the results.
mod response;
mod table;

use std::sync::Arc;
use std::task::{Context, Poll};

use bytes::Bytes;
use prometheus_client::encoding::prometheus_text;
use prometheus_client::registry::Registry;
use tokio::net::TcpListener;
use tonic::codegen::http::{Method, Request, Response};
use tonic::codegen::{Body as HttpBody, Service, StdError};
use tonic::service::Routes;
use tower_layer::Layer;

use self::response::{ActiveCall, ResponseBody, ResponseFuture};
use self::table::Table;
use crate::listener::incoming;
use crate::shared_port::{bar_from_services, is_grpc};

/// A server layer that counts and times calls. Clones share their values.
///
/// ```
/// # use counterpart_grpc::standard as grpc;
/// # fn run(metrics_listener: tokio::net::TcpListener) {
/// let metrics = grpc::RequestMetrics::default();
/// tokio::spawn(metrics.clone().serve(metrics_listener));
/// let server = grpc::server().layer(metrics);
/// # }
/// ```
///
/// `counterpart_grpc_requests_total` counts finished calls.
/// `counterpart_grpc_request_duration_seconds` is a histogram of the time until a call or stream
/// ends, with buckets from 5 ms to 10 s. Both are labeled by `method`, `status` and declared
/// `error`, as in `shop.v1.Shop/Buy`, `FAILED_PRECONDITION` and `SoldOut`. The error is `none` for
/// anything but the method's declared errors.
///
/// Calls are recorded at any log level, including REST and gRPC-Web calls. If middleware responds
/// with a plain HTTP error, the call counts with the code that gRPC clients report, such as
/// `UNAUTHENTICATED` for 401. A client that gives up at its deadline counts as either
/// `DEADLINE_EXCEEDED` or `CANCELLED`.
///
/// The method is `none` unless the call reaches a method of a generated
/// [`Server`](crate::standard::Server). This applies to unknown methods, health checks, reflection,
/// strict services, and calls that an interceptor or a later layer rejects.
///
/// A call that's dropped before it has a status counts as `CANCELLED`, whether the caller left or
/// the server builder's `timeout` expired. A request stream that's cut off while the handler is
/// reading it can end as `ABORTED` instead.
///
/// Non-gRPC requests aren't counted. They reach your own HTTP routes or get a 404, and never call a
/// method.
///
/// With `rest::server`, pass this to `layer` rather than `front_layer`, so that it sees REST calls.
#[derive(Debug, Clone, Default)]
pub struct RequestMetrics {
    table: Arc<Table>,
    has_endpoint: bool,
}

impl RequestMetrics {
    /// Serves `GET /metrics` on a port of its own, until the future is dropped.
    pub async fn serve(self, listener: TcpListener) -> Result<(), tonic::transport::Error> {
        let mut server = crate::standard::server().accept_http1(true).layer(self.with_endpoint());
        server.add_routes(Routes::default()).serve_with_incoming(incoming(listener)).await
    }

    /// Also serves `GET /metrics` on the API's port, to anyone who can reach it. Scrapers need
    /// `accept_http1(true)`.
    ///
    /// A REST route in the contract that matches `/metrics` takes precedence.
    #[must_use]
    pub fn with_endpoint(self) -> Self {
        Self { has_endpoint: true, ..self }
    }

    /// Returns the metrics in the Prometheus text format (version 0.0.4), followed by `others`.
    ///
    /// Use this to serve them together with your own metrics.
    pub fn render(&self, others: &str) -> String {
        let mut registry = Registry::default();
        registry.register_collector(Box::new(Arc::clone(&self.table)));

        let mut text = String::new();
        // Writing to a `String` can't fail.
        let _ = prometheus_text::encode(&mut text, &registry);
        text + others
    }
}

impl<S> Layer<S> for RequestMetrics {
    type Service = MetricsService<S>;

    fn layer(&self, inner: S) -> Self::Service {
        MetricsService { inner, metrics: self.clone() }
    }
}

/// A service wrapped in [`RequestMetrics`].
#[derive(Debug, Clone)]
pub struct MetricsService<S> {
    inner: S,
    metrics: RequestMetrics,
}

impl<S, RequestBody, B> Service<Request<RequestBody>> for MetricsService<S>
where
    S: Service<Request<RequestBody>, Response = Response<B>, Error: Into<StdError>>,
    B: HttpBody<Data = Bytes, Error: Into<StdError>> + Send + 'static,
{
    type Response = Response<ResponseBody>;
    type Error = StdError;
    type Future = ResponseFuture<S::Future>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), StdError>> {
        self.inner.poll_ready(context).map_err(Into::into)
    }

    fn call(&mut self, mut request: Request<RequestBody>) -> Self::Future {
        if is_grpc(request.headers()) {
            let call = ActiveCall::start(Arc::clone(&self.metrics.table), request.extensions_mut());
            return ResponseFuture::Call { inner: self.inner.call(request), call: Some(call) };
        }

        let is_scrape = request.uri().path() == "/metrics"
            && matches!(*request.method(), Method::GET | Method::HEAD);
        if is_scrape && self.metrics.has_endpoint {
            return ResponseFuture::Scrape { text: self.metrics.render("") };
        }

        bar_from_services(&mut request);
        ResponseFuture::Other { inner: self.inner.call(request) }
    }
}
