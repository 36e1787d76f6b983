//! What a server needs to run behind a proxy or a load balancer. See [`Lifecycle`].

// `standard` doesn't re-export this module, because `use grpc::*` would then hide a proto package
// such as `tensorflow.serving`.
//
// `layer` sees each request, `health` decides the endpoints' responses, and `body` carries them.
mod body;
mod health;
mod layer;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use tonic::service::Routes;
use tonic::transport::Server;
use tower_layer::Stack;

pub use self::layer::{LifecycleLayer, LifecycleService};
pub(crate) use self::sealed::ServerBuilder;

const LIVENESS: &str = "/healthz";
const READINESS: &str = "/readyz";
/// The soft limit on open files to ask for. The hard limit may allow fewer.
const OPEN_FILES: u64 = 1 << 20;

/// Adds HTTP health endpoints to a server, and moves HTTP/1 clients away before it stops.
///
/// ```no_run
/// # use std::time::Duration;
/// # use counterpart_grpc::standard as grpc;
/// use counterpart_grpc::serving::Lifecycle; // Or `api::counterpart_grpc::serving::Lifecycle`.
///
/// # async fn serve(routes: tonic::service::Routes) -> Result<(), Box<dyn std::error::Error>> {
/// # let listener = tokio::net::TcpListener::bind("127.0.0.1:50051").await?;
/// # let signal = async {};
/// // `routes` includes tonic-health's service.
/// let lifecycle = Lifecycle::new(&routes).await;
/// let router = lifecycle.attach(grpc::server()).add_routes(routes);
/// let stop = async {
///     signal.await;
///     lifecycle.begin_shutdown();
///     tokio::time::sleep(Duration::from_secs(5)).await;
/// };
/// router.serve_with_incoming_shutdown(grpc::incoming(listener), stop).await?;
/// grpc::wait_for_writes().await;
/// # Ok(())
/// # }
/// ```
///
/// `GET /healthz` always responds with 200. `GET /readyz` does so while `grpc.health.v1.Health`
/// reports `SERVING` for the empty service name. Otherwise it responds with 503, also if that
/// status is cleared, or the health service is missing or requires credentials.
///
/// The endpoints bypass transcoding, later layers and authentication. A `GET` route with exactly
/// the same path, in the contract or in your `routes`, replaces an endpoint. A route such as
/// `/{id}` or a fallback doesn't.
#[derive(Debug, Clone)]
pub struct Lifecycle(Arc<State>);

#[derive(Debug)]
struct State {
    routes: Routes,
    endpoints: [Endpoint; 2],
    is_stopping: AtomicBool,
}

/// A health endpoint, and the routes that replace it.
#[derive(Debug)]
struct Endpoint {
    path: &'static str,
    has_own_route: bool,
    has_contract_route: AtomicBool,
}

impl Endpoint {
    async fn new(path: &'static str, routes: &Routes) -> Self {
        let has_own_route = health::has_exact_get(routes, path).await;
        Self { path, has_own_route, has_contract_route: AtomicBool::new(false) }
    }
}

/// An extension of a request for one of the program's own routes, which no wildcard in the contract
/// may take.
#[derive(Clone, Copy)]
pub(crate) struct OwnRoute;

impl Lifecycle {
    /// Prepares to serve `routes`, and raises the process's soft limit on open files.
    ///
    /// That limit is often 1,024, and each HTTP/1 stream needs its own connection.
    pub async fn new(routes: &Routes) -> Self {
        // A server can run with the limit that it has.
        let _ = rlimit::increase_nofile_limit(OPEN_FILES);

        let endpoints =
            [Endpoint::new(LIVENESS, routes).await, Endpoint::new(READINESS, routes).await];
        let is_stopping = AtomicBool::new(false);
        Self(Arc::new(State { routes: routes.clone(), endpoints, is_stopping }))
    }

    /// Adds the endpoints to the builder from `grpc::server()` or `grpc::rest::server(…)`, and
    /// makes it accept HTTP/1. Call this before you add layers.
    pub fn attach<B: ServerBuilder>(&self, builder: B) -> B::Output {
        builder.with_lifecycle(LifecycleLayer(self.clone()))
    }

    /// Makes `/readyz` fail, and each HTTP/1 response close its connection. The server keeps
    /// serving, so that a client's connection pool can move to another one without losing calls.
    pub fn begin_shutdown(&self) {
        self.0.is_stopping.store(true, Ordering::Relaxed);
    }

    /// Gives up each endpoint whose path the contract has a route for.
    #[cfg(feature = "rest")]
    pub(crate) fn prefer_contract(&self, has_route: impl Fn(&str) -> bool) {
        for endpoint in &self.0.endpoints {
            endpoint.has_contract_route.store(has_route(endpoint.path), Ordering::Relaxed);
        }
    }

    fn is_stopping(&self) -> bool {
        self.0.is_stopping.load(Ordering::Relaxed)
    }
}

mod sealed {
    /// tonic's server builder, or the one for REST.
    pub trait ServerBuilder {
        type Output;

        /// Accepts HTTP/1, and adds the layer in front of any transcoding.
        fn with_lifecycle(self, layer: super::LifecycleLayer) -> Self::Output;
    }
}

impl<L> ServerBuilder for Server<L> {
    type Output = Server<Stack<LifecycleLayer, L>>;

    fn with_lifecycle(self, layer: LifecycleLayer) -> Self::Output {
        self.accept_http1(true).layer(layer)
    }
}
