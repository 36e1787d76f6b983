//! The builder of a server for gRPC and REST.

use std::convert::Infallible;
use std::time::Duration;

use bytes::Bytes;
use tonic::body::Body;
use tonic::codegen::{Body as HttpBody, Service, StdError, http};
use tonic::server::NamedService;
use tonic::service::Routes;
use tonic::transport::server::{Router, Server};
use tower_layer::{Identity, Stack};

use super::RestLayer;
use crate::RestBindings;

/// Returns a builder with the settings of [`standard::server`](crate::standard::server()), for gRPC
/// and REST.
pub fn server(bindings: RestBindings) -> Builder {
    let transport = crate::standard::server().accept_http1(true);
    Builder { transport, rest: RestLayer::new(bindings), layers: Identity::new() }
}

/// Takes the place of tonic's builder, whose `timeout` and `load_shed` act in front of all layers:
/// a REST caller would receive their refusals as an empty response with the HTTP status 200.
///
/// To shed load, pass tower's `LoadShedLayer` and then its `GlobalConcurrencyLimitLayer` to
/// [`Builder::layer`].
#[derive(Debug, Clone)]
#[must_use]
pub struct Builder<L = Identity> {
    transport: Server,
    rest: RestLayer,
    layers: L,
}

/// Offers settings of tonic's builder that never respond to a request themselves.
macro_rules! transport_settings {
    ($($name:ident($value:ty),)*) => {$(
        #[doc = concat!("See [`Server::", stringify!($name), "`].")]
        pub fn $name(self, value: $value) -> Self {
            Self { transport: self.transport.$name(value), ..self }
        }
    )*};
}

impl<L> Builder<L> {
    /// See [`RestLayer::timeout`].
    pub fn timeout(self, timeout: Duration) -> Self {
        Self { rest: self.rest.timeout(timeout), ..self }
    }

    /// See [`RestLayer::body_timeout`].
    pub fn body_timeout(self, body_timeout: Duration) -> Self {
        Self { rest: self.rest.body_timeout(body_timeout), ..self }
    }

    /// See [`RestLayer::with_bindings`].
    pub fn with_bindings(self, bindings: RestBindings) -> Self {
        Self { rest: self.rest.with_bindings(bindings), ..self }
    }

    /// Adds a layer, which sees only gRPC. Earlier layers receive a request first.
    pub fn layer<N>(self, layer: N) -> Builder<Stack<N, L>> {
        Builder {
            transport: self.transport,
            rest: self.rest,
            layers: Stack::new(layer, self.layers),
        }
    }

    /// Serves both protocols over TLS.
    #[cfg(feature = "tls")]
    pub fn tls_config(
        self,
        config: tonic::transport::ServerTlsConfig,
    ) -> Result<Self, tonic::transport::Error> {
        Ok(Self { transport: self.transport.tls_config(config)?, ..self })
    }

    transport_settings! {
        concurrency_limit_per_connection(usize),
        http2_adaptive_window(Option<bool>),
        http2_keepalive_interval(Option<Duration>),
        http2_keepalive_timeout(Option<Duration>),
        http2_max_header_list_size(impl Into<Option<u32>>),
        http2_max_pending_accept_reset_streams(Option<usize>),
        initial_connection_window_size(impl Into<Option<u32>>),
        initial_stream_window_size(impl Into<Option<u32>>),
        max_concurrent_streams(impl Into<Option<u32>>),
        max_connection_age(Duration),
        max_frame_size(impl Into<Option<u32>>),
        tcp_keepalive(Option<Duration>),
        tcp_nodelay(bool),
        trace_fn(impl Fn(&http::Request<()>) -> tracing::Span + Send + Sync + 'static),
    }
}

impl<L: Clone> Builder<L> {
    /// Returns tonic's router with this service. It takes more services, and serves them.
    pub fn add_service<S, B>(self, service: S) -> Router<Stack<L, Stack<RestLayer, Identity>>>
    where
        S: Service<http::Request<Body>, Response = http::Response<B>, Error = Infallible>,
        S: NamedService + Clone + Send + Sync + 'static,
        S::Future: Send + 'static,
        B: HttpBody<Data = Bytes> + Send + 'static,
        B::Error: Into<StdError>,
    {
        self.add_routes(Routes::new(service))
    }

    /// Returns tonic's router with these services.
    pub fn add_routes(self, routes: Routes) -> Router<Stack<L, Stack<RestLayer, Identity>>> {
        self.transport.layer(self.rest).layer(self.layers).add_routes(routes)
    }
}
