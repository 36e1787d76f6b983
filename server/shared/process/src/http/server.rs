//! Runs the connection loop of the runtime in a task.

use super::application::{Application, Operations};
use super::dispatch::{Dispatcher, Site};
use super::limits::Limits;
use super::pages::Probe;
use super::routes::Routes;
use crate::metrics::Metrics;
use axum::Router;
use counterpart::server::{ConnectionLimits, serve_connections};
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

/// Outlasts the 90 seconds for which Traefik and reqwest reuse a connection. It's no
/// longer than that needs, since idle connections count toward [`Limits::connections`].
const IDLE_TIMEOUT: Duration = Duration::from_mins(2);

/// Serves an [`Application`] or a [`Router`] over HTTP/1.1 and HTTP/2. If it is dropped, it drains
/// in the background.
#[derive(Debug)]
pub struct HttpServer {
    drain: oneshot::Sender<()>,
    acceptor: JoinHandle<()>,
}

impl HttpServer {
    /// Begins a server with further options.
    pub fn builder() -> HttpServerBuilder {
        HttpServerBuilder::default()
    }

    /// Accepts connections from now on. Must be called within a Tokio runtime.
    pub fn start<P: Probe, S: Operations>(
        listener: TcpListener,
        application: Application<P, S>,
    ) -> Self {
        Self::builder().start(listener, application)
    }

    /// Like [`start`](Self::start), for routes that have no contract. Requests beyond the limits
    /// get plain text.
    ///
    /// The server responds to `/healthz` itself, and to `/metrics` if the router responds to it
    /// with 404.
    pub fn start_router(
        listener: TcpListener,
        router: Router,
        metrics: Metrics,
        limits: Limits,
    ) -> Self {
        // `with_state` builds the services of the routes once, instead of for each request.
        let site = Routes { router: router.with_state(()), metrics, limits };
        Self::builder().start_site(listener, site)
    }

    /// Fails `/readyz` and waits for the [shutdown delay](HttpServerBuilder::shutdown_delay). It
    /// then stops accepting connections, ends event streams, and waits for running requests, up to
    /// [`Limits::drain_timeout`].
    pub async fn drain(self) {
        // If the receiver is gone, the acceptor has ended and there is nothing to drain.
        let _ = self.drain.send(());
        if self.acceptor.await.is_err() {
            tracing::error!("the task that accepts connections had panicked");
        }
    }
}

/// The options of an [`HttpServer`] that [`Limits`] has no field for.
#[derive(Debug, Clone, Default)]
#[must_use]
pub struct HttpServerBuilder {
    idle_timeout: Option<Duration>,
    shutdown_delay: Duration,
}

impl HttpServerBuilder {
    /// The time after which a connection without a request is closed. With `None`, the default, it
    /// is 120 seconds.
    pub fn idle_timeout(mut self, timeout: impl Into<Option<Duration>>) -> Self {
        self.idle_timeout = timeout.into();
        self
    }

    /// How long [`HttpServer::drain`] keeps accepting requests while `/readyz` fails, so that a
    /// load balancer can stop sending them. There's no delay by default.
    pub fn shutdown_delay(mut self, delay: Duration) -> Self {
        self.shutdown_delay = delay;
        self
    }

    /// Like [`HttpServer::start`], with these options.
    pub fn start<P: Probe, S: Operations>(
        self,
        listener: TcpListener,
        application: Application<P, S>,
    ) -> HttpServer {
        self.start_site(listener, application)
    }

    fn connection_limits(&self, limits: &Limits) -> ConnectionLimits {
        let mut limits = limits.of_connections();
        limits.idle_timeout = self.idle_timeout.unwrap_or(IDLE_TIMEOUT);
        limits.shutdown_delay = self.shutdown_delay;
        limits
    }

    fn start_site(self, listener: TcpListener, site: impl Site) -> HttpServer {
        let limits = self.connection_limits(site.limits());

        let (drain, drained) = oneshot::channel();
        let dispatcher = Arc::new(Dispatcher::new(site));
        let draining = dispatcher.clone();
        let shutdown = async move {
            let _ = drained.await;
            draining.start_draining();
        };

        let respond = move |request| dispatcher.clone().handle(request);
        let acceptor = tokio::spawn(serve_connections(listener, limits, respond, shutdown));
        HttpServer { drain, acceptor }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn idle_connections_outlast_those_of_load_balancers() {
        let seconds = |timeout: Option<Duration>| {
            let builder = HttpServer::builder().idle_timeout(timeout);
            let limits = builder.connection_limits(&Limits::default());
            (limits.idle_timeout.as_secs(), limits.header_timeout.as_secs())
        };
        assert_eq!(seconds(None), (120, 10));
        assert_eq!(seconds(Some(Duration::from_secs(5))), (5, 10));
    }
}
