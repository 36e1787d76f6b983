//! Accepts connections up to a limit, and closes them in order at shutdown.

use super::application::{Application, Operations};
use super::dispatch::{Admission, Dispatcher, Site};
use super::limits::Limits;
use super::pages::Probe;
use super::routes::Routes;
use crate::metrics::Metrics;
use axum::Router;
use axum::body::Body;
use http::Request;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use std::convert::Infallible;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot, watch};
use tokio::task::{JoinHandle, JoinSet};

/// Header bytes that hyper reads before it responds with 431 itself. The limit of [`Dispatcher`] is lower, so that most
/// callers get the problem that the contract describes instead.
const MAX_HEADER_BYTES: usize = 64 << 10;
const MAX_HEADER_FIELDS: usize = 400;
/// Pause after a failed `accept`, which usually means that the process has too many open files.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);
/// Maximum time until the header section has arrived on a connection beyond the limit.
const OVERLOAD_HEADER_TIMEOUT: Duration = Duration::from_secs(2);

/// Serves an [`Application`] or a [`Router`] over HTTP/1.1. If it is dropped, all connections end at once.
#[derive(Debug)]
pub struct HttpServer {
    drain: oneshot::Sender<()>,
    acceptor: JoinHandle<()>,
}

impl HttpServer {
    /// Accepts connections from now on. Must be called within a Tokio runtime.
    pub fn start<P: Probe, S: Operations>(listener: TcpListener, application: Application<P, S>) -> Self {
        Self::start_site(listener, application)
    }

    /// Like [`start`](Self::start), for routes that have no contract. Requests beyond the limits get plain text.
    ///
    /// The server responds to `/healthz` itself, and to `/metrics` if the router responds to it with 404.
    pub fn start_router(listener: TcpListener, router: Router, metrics: Metrics, limits: Limits) -> Self {
        // `with_state` builds the services of the routes once, instead of for each request.
        Self::start_site(listener, Routes { router: router.with_state(()), metrics, limits })
    }

    fn start_site(listener: TcpListener, site: impl Site) -> Self {
        let (drain, drained) = oneshot::channel();
        let acceptor = Acceptor::new(Dispatcher::new(site));
        Self { drain, acceptor: tokio::spawn(acceptor.run(listener, drained)) }
    }

    /// Stops accepting connections and waits for running requests, up to
    /// [`Limits::drain_timeout`].
    pub async fn drain(self) {
        // If the receiver is gone, the acceptor has ended and there is nothing to drain.
        let _ = self.drain.send(());
        if self.acceptor.await.is_err() {
            tracing::error!("the task that accepts connections had panicked");
        }
    }
}

struct Acceptor<S> {
    dispatcher: Dispatcher<S>,
    served: Arc<Semaphore>,
    overload: Arc<Semaphore>,
    /// Changes when connections have to end after their current request.
    closing: watch::Sender<()>,
    connections: JoinSet<()>,
}

impl<S: Site> Acceptor<S> {
    fn new(dispatcher: Dispatcher<S>) -> Self {
        let limits = dispatcher.limits();
        let served = Arc::new(Semaphore::new(limits.connections));
        let overload = Arc::new(Semaphore::new(limits.overload_connections));
        Self { dispatcher, served, overload, closing: watch::Sender::new(()), connections: JoinSet::new() }
    }

    async fn run(mut self, listener: TcpListener, mut drained: oneshot::Receiver<()>) {
        loop {
            let accepted = tokio::select! {
                biased;
                // Also ends the loop if the server was dropped without `drain`.
                _ = &mut drained => break,
                accepted = self.accept(&listener) => accepted,
            };
            while self.connections.try_join_next().is_some() {}
            if let Some((stream, permit)) = accepted {
                self.spawn(stream, permit);
            }
        }
        drop(listener);
        self.drain().await;
    }

    /// Waits until another connection is allowed, and then for the connection. Until then, new connections stay in the
    /// listen queue of the operating system.
    async fn accept(&self, listener: &TcpListener) -> Option<(TcpStream, ConnectionPermit)> {
        let free = tokio::select! {
            free = self.served.acquire() => free,
            free = self.overload.acquire() => free,
        };
        // Only this task takes permits, so one is still free when the connection arrives. Its kind is decided then.
        drop(free.ok()?);
        match listener.accept().await {
            Ok((stream, _)) => Some((stream, self.permit()?)),
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                tokio::time::sleep(ACCEPT_PAUSE).await;
                None
            }
        }
    }

    fn permit(&self) -> Option<ConnectionPermit> {
        let take = |admission: Admission, permits: &Arc<Semaphore>| {
            let permit = permits.clone().try_acquire_owned().ok()?;
            Some(ConnectionPermit { admission, _permit: permit })
        };
        take(Admission::Served, &self.served).or_else(|| take(Admission::Overload, &self.overload))
    }

    fn spawn(&mut self, stream: TcpStream, permit: ConnectionPermit) {
        // Nagle's algorithm would delay small responses. The server also works if it cannot be disabled.
        let _ = stream.set_nodelay(true);
        self.connections.spawn(serve(self.dispatcher.clone(), stream, permit, self.closing.subscribe()));
    }

    async fn drain(mut self) {
        self.dispatcher.start_draining();
        let timeout = self.dispatcher.limits().drain_timeout;
        self.closing.send_replace(());
        let all = async { while self.connections.join_next().await.is_some() {} };
        if tokio::time::timeout(timeout, all).await.is_err() {
            tracing::warn!(connections = self.connections.len(), "drain timeout reached; closing connections");
        }
        self.connections.shutdown().await;
    }
}

/// Counts a connection for as long as it exists.
struct ConnectionPermit {
    admission: Admission,
    _permit: OwnedSemaphorePermit,
}

async fn serve<S: Site>(
    dispatcher: Dispatcher<S>,
    stream: TcpStream,
    permit: ConnectionPermit,
    mut closing: watch::Receiver<()>,
) {
    let admission = permit.admission;
    let timeout = match admission {
        Admission::Served => dispatcher.limits().header_timeout,
        Admission::Overload => OVERLOAD_HEADER_TIMEOUT.min(dispatcher.limits().header_timeout),
    };
    let service = service_fn(move |request: Request<Incoming>| {
        let dispatcher = dispatcher.clone();
        async move { Ok::<_, Infallible>(dispatcher.handle(request.map(Body::new), admission).await) }
    });
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(timeout);
    http.max_buf_size(MAX_HEADER_BYTES).max_headers(MAX_HEADER_FIELDS);
    let mut connection = pin!(http.serve_connection(TokioIo::new(stream), service).with_upgrades());
    let ended = tokio::select! {
        ended = &mut connection => ended,
        _ = closing.changed() => {
            connection.as_mut().graceful_shutdown();
            connection.await
        }
    };
    if let Err(error) = ended {
        tracing::debug!(%error, "a connection ended with an error");
    }
}
