//! The builder of a server for gRPC, gRPC-Web and REST.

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
use super::own_routes::RestoreVersion;
use crate::RestBindings;
use crate::serving::{Lifecycle, LifecycleLayer, ServerBuilder};

/// Returns a builder for a gRPC, gRPC-Web and REST server, with the same settings as
/// [`standard::server`](crate::standard::server()).
pub fn server(bindings: RestBindings) -> Builder {
    let transport = crate::standard::server().accept_http1(true);
    Builder { transport, rest: RestLayer::new(bindings), layers: Identity::new(), lifecycle: None }
}

/// A REST-aware replacement for tonic's server builder.
///
/// tonic applies `timeout` and `load_shed` before any layer, so a REST client would see their
/// rejections as an empty HTTP 200 response.
///
/// To shed load, pass tower's `LoadShedLayer` and then its `GlobalConcurrencyLimitLayer` to
/// [`Builder::layer`].
#[derive(Debug, Clone)]
#[must_use]
pub struct Builder<L = Identity, F = Identity> {
    /// It has the front layers.
    transport: Server<F>,
    rest: RestLayer,
    layers: L,
    /// It learns the contract's routes in `add_routes`, when they're complete.
    lifecycle: Option<Lifecycle>,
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

/// Offers the settings of [`RestLayer`].
macro_rules! rest_settings {
    ($($name:ident($($argument:ident: $value:ty)?),)*) => {$(
        #[doc = concat!("See [`RestLayer::", stringify!($name), "`].")]
        pub fn $name(self $(, $argument: $value)?) -> Self {
            Self { rest: self.rest.$name($($argument)?), ..self }
        }
    )*};
}

impl<L, F> Builder<L, F> {
    rest_settings! {
        accept_connect(),
        body_timeout(body_timeout: Duration),
        ignore_parameter(name: impl Into<String>),
        lenient(),
        prefix_metadata(),
        proto_field_names(),
        timeout(timeout: Duration),
        trusted_origins(origins: impl IntoIterator<Item = impl AsRef<str>>),
        with_bindings(bindings: RestBindings),
    }

    /// Adds a layer that runs after transcoding, so it sees every call as gRPC. Requests to your
    /// own routes also pass through it. Layers run in the order they're added.
    pub fn layer<N>(self, layer: N) -> Builder<Stack<N, L>, F> {
        // The metrics layer accepts HTTP/1. Hiding the version costs 800 instructions per call.
        #[cfg(feature = "metrics")]
        let accepts_http1 = typeid::of::<N>() == typeid::of::<crate::metrics::RequestMetrics>();
        #[cfg(not(feature = "metrics"))]
        let accepts_http1 = false;

        let has_later_layers = self.rest.has_later_layers || !accepts_http1;
        Builder {
            transport: self.transport,
            rest: RestLayer { has_later_layers, ..self.rest },
            layers: Stack::new(layer, self.layers),
            lifecycle: self.lifecycle,
        }
    }

    /// Adds a layer that runs before transcoding, so it sees requests and responses as the client
    /// does. Use this for CORS. Layers run in the order they're added.
    pub fn front_layer<N>(self, layer: N) -> Builder<L, Stack<N, F>> {
        let Self { transport, rest, layers, lifecycle } = self;
        Builder { transport: transport.layer(layer), rest, layers, lifecycle }
    }

    /// Serves all protocols over TLS. Only HTTP/2 is advertised via ALPN, so the handshake fails
    /// for clients that only offer HTTP/1.1.
    ///
    /// To support those clients, terminate TLS at a proxy.
    #[cfg(feature = "tls")]
    pub fn tls_config(
        self,
        config: tonic::transport::ServerTlsConfig,
    ) -> Result<Self, tonic::transport::Error> {
        Ok(Self { transport: self.transport.tls_config(config)?, ..self })
    }

    transport_settings! {
        accept_http1(bool),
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

impl<L, F> ServerBuilder for Builder<L, F> {
    type Output = Builder<L, Stack<LifecycleLayer, F>>;

    fn with_lifecycle(self, layer: LifecycleLayer) -> Self::Output {
        Self { lifecycle: Some(layer.0.clone()), ..self }.accept_http1(true).front_layer(layer)
    }
}

impl<L: Clone, F: Clone> Builder<L, F> {
    /// Creates a tonic router containing this service. Use the router to add more services and
    /// start serving.
    pub fn add_service<S, B>(self, service: S) -> Router<Stack<L, Stack<RestLayer, F>>>
    where
        S: Service<http::Request<Body>, Response = http::Response<B>, Error = Infallible>,
        S: NamedService + Clone + Send + Sync + 'static,
        S::Future: Send + 'static,
        B: HttpBody<Data = Bytes> + Send + 'static,
        B::Error: Into<StdError>,
    {
        self.add_routes(Routes::new(service))
    }

    /// Creates a tonic router containing these services. Use `Routes::from(axum_router)` to add
    /// your own routes, which receive any request whose path has no REST binding.
    pub fn add_routes(self, routes: Routes) -> Router<Stack<L, Stack<RestLayer, F>>> {
        if let Some(lifecycle) = &self.lifecycle {
            lifecycle.prefer_contract(|path| self.rest.routes.has_exact_get(path));
        }
        let routes = if self.rest.has_later_layers {
            routes.into_axum_router().layer(RestoreVersion(())).into()
        } else {
            routes
        };
        self.transport.layer(self.rest).layer(self.layers).add_routes(routes)
    }
}
