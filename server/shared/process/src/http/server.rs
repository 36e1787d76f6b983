//! Runs the connection loop of the runtime in a task.

use super::application::{Application, Operations};
use super::dispatch::{Dispatcher, Site};
use super::limits::Limits;
use super::pages::Probe;
use super::routes::Routes;
use crate::metrics::Metrics;
use axum::Router;
use counterpart::server::serve_connections;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

/// Serves an [`Application`] or a [`Router`] over HTTP/1.1 and HTTP/2. If it is dropped, it drains
/// in the background.
#[derive(Debug)]
pub struct HttpServer {
    drain: oneshot::Sender<()>,
    acceptor: JoinHandle<()>,
}

impl HttpServer {
    /// Accepts connections from now on. Must be called within a Tokio runtime.
    pub fn start<P: Probe, S: Operations>(
        listener: TcpListener,
        application: Application<P, S>,
    ) -> Self {
        Self::start_site(listener, application)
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
        Self::start_site(listener, Routes { router: router.with_state(()), metrics, limits })
    }

    fn start_site(listener: TcpListener, site: impl Site) -> Self {
        let (drain, drained) = oneshot::channel();
        let limits = site.limits().of_connections();
        let dispatcher = Dispatcher::new(site);
        let draining = dispatcher.clone();
        let shutdown = async move {
            let _ = drained.await;
            draining.start_draining();
        };
        let respond = move |request| dispatcher.clone().handle(request);
        Self {
            drain,
            acceptor: tokio::spawn(serve_connections(listener, limits, respond, shutdown)),
        }
    }

    /// Stops accepting connections, ends event streams, and waits for running requests, up to
    /// [`Limits::drain_timeout`].
    pub async fn drain(self) {
        // If the receiver is gone, the acceptor has ended and there is nothing to drain.
        let _ = self.drain.send(());
        if self.acceptor.await.is_err() {
            tracing::error!("the task that accepts connections had panicked");
        }
    }
}
