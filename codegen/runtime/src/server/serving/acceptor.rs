//! Accepts connections up to a limit, and closes them in order at shutdown.

use super::Boxed;
use super::connection::Connection;
use super::head::HeaderLimit;
use super::limits::ConnectionLimits;
use super::peer::Peer;
use super::reply::{Reply, Unreported};
use axum::body::Body;
use counterpart_core::guards::budget::Budget;
use counterpart_core::guards::writes;
use http::{Request, Response};
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, watch};
use tokio::time::{sleep, timeout};

/// Pause after a failed `accept`, which usually means that the process has too many open files.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);
/// Time for cancelled requests to be dropped. Only one that blocks its thread needs more.
const CANCELLATION: Duration = Duration::from_secs(1);

/// A request extension that marks requests exceeding the server's limits. Respond to them with 503.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Overloaded;

/// Runs just the connection loop from [`serve`](super::serve), for programs that provide their own
/// signal handling, logging and built-in endpoints.
///
/// `respond` must reject requests that have the [`Overloaded`] extension. If there's no room to
/// buffer its response to a `GET`, it's called again with that extension, the same URI and that
/// response's `X-Request-Id`. The limits aren't adjusted to fit the open file limit, and requests
/// that exceed the header limits get a 431 with no body.
///
/// The future completes once `shutdown` has resolved and all requests have finished. Dropping it
/// aborts them immediately.
pub async fn serve_connections<R, F>(
    listener: TcpListener,
    limits: ConnectionLimits,
    respond: R,
    shutdown: impl Future<Output = ()>,
) where
    R: Fn(Request<Body>) -> F + Clone + Send + 'static,
    F: Future<Output = Response<Body>> + Send + 'static,
{
    let respond = move |mut request: Request<Body>, peer: Peer| {
        peer.add_to(request.extensions_mut());
        Unreported::new(respond(request))
    };
    accept_until(listener, limits, HeaderLimit::accepted(&limits), respond, shutdown).await;
}

pub(super) async fn accept_until<R, F>(
    listener: TcpListener,
    limits: ConnectionLimits,
    header_limit: HeaderLimit,
    respond: R,
    shutdown: impl Future<Output = ()>,
) where
    R: Fn(Request<Body>, Peer) -> F + Clone + Send + 'static,
    F: Future<Output = Reply> + Send + 'static,
{
    limits.warn_of_zeros();

    let spare = Mutex::new(respond.clone());
    let server = Arc::new(Shared {
        limits,
        header_limit,
        budget: Budget::new(limits.buffered_bytes),
        respond: Box::new(move |request: Request<Body>, peer: Peer| -> Boxed<Reply> {
            let respond = spare.lock().unwrap_or_else(PoisonError::into_inner).clone();
            Box::pin(respond(request, peer))
        }),
        is_leaving: AtomicBool::new(false),
    });

    // Everything that a shutdown waits for holds a receiver.
    let phase = watch::Sender::new(Phase::Running);
    let permits = Permits::new(&limits);
    let mut closing = pin!(async {
        shutdown.await;
        if !limits.shutdown_delay.is_zero() {
            server.is_leaving.store(true, Ordering::Relaxed);
            sleep(limits.shutdown_delay).await;
        }
    });

    loop {
        let accepted = tokio::select! {
            biased;
            () = &mut closing => break,
            accepted = permits.accept(&listener) => accepted,
        };
        if let Some(Accepted { stream, peer, permit }) = accepted {
            let connection =
                Connection::new(server.clone(), peer, permit, Shutdown(phase.subscribe()));
            tokio::spawn(connection.serve(stream, respond.clone()));
        }
    }

    // Running requests get the `shutdown_timeout`, and are then cancelled.
    drop(listener);
    phase.send_replace(Phase::Closing);
    if timeout(limits.shutdown_timeout, phase.closed()).await.is_err() {
        tracing::warn!(
            cut_writes = writes::unfinished(),
            "shutdown timeout reached; closing connections"
        );
        phase.send_replace(Phase::Stopped);
        let _ = timeout(CANCELLATION, phase.closed()).await;
    }
}

type Respond = dyn Fn(Request<Body>, Peer) -> Boxed<Reply> + Send + Sync;

/// The state that all connections of a server share.
pub(super) struct Shared {
    pub(super) limits: ConnectionLimits,
    /// The largest header section that hyper reads.
    pub(super) header_limit: HeaderLimit,
    pub(super) budget: Arc<Budget>,
    /// Asks the application for a refusal. It takes a lock, so ordinary requests use the copy that
    /// their connection has.
    pub(super) respond: Box<Respond>,
    is_leaving: AtomicBool,
}

impl Shared {
    /// Returns true from the start of the `shutdown_delay`. Closing a connection with a response
    /// loses nothing, while closing an idle one later can cross a request on its way.
    pub(super) fn is_leaving(&self) -> bool {
        self.is_leaving.load(Ordering::Relaxed)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    Running,
    /// Connections end after their current requests.
    Closing,
    /// Everything ends at once.
    Stopped,
}

/// Signals the shutdown, which waits until all of these are dropped.
pub(super) struct Shutdown(watch::Receiver<Phase>);

impl Shutdown {
    pub(super) fn reached(&self, phase: Phase) -> impl Future<Output = ()> + Send + use<> {
        let mut receiver = self.0.clone();
        // A server that was dropped has reached all phases.
        async move { drop(receiver.wait_for(|current| *current >= phase).await) }
    }
}

/// Counts a connection until it's released or dropped.
pub(super) struct Permit {
    pub(super) is_overload: bool,
    held: Mutex<Option<OwnedSemaphorePermit>>,
}

impl Permit {
    pub(super) fn release(&self) {
        *self.held.lock().unwrap_or_else(PoisonError::into_inner) = None;
    }
}

struct Accepted {
    stream: TcpStream,
    peer: SocketAddr,
    permit: Permit,
}

/// Connections up to the limit are served. A few more are accepted only to get a 503.
struct Permits {
    served: Arc<Semaphore>,
    overload: Arc<Semaphore>,
}

impl Permits {
    fn new(limits: &ConnectionLimits) -> Self {
        let semaphore = |count: usize| Arc::new(Semaphore::new(count.min(Semaphore::MAX_PERMITS)));
        Self {
            served: semaphore(limits.connections),
            overload: semaphore(limits.overload_connections),
        }
    }

    /// Waits until another connection is allowed, and then for the connection. Until then, new
    /// connections stay in the listen queue of the operating system.
    async fn accept(&self, listener: &TcpListener) -> Option<Accepted> {
        let free = tokio::select! {
            free = self.served.acquire() => free,
            free = self.overload.acquire() => free,
        };
        // Only this task takes permits, so one is still free when the connection arrives. Its kind
        // is decided then.
        drop(free.ok()?);
        match listener.accept().await {
            Ok((stream, peer)) => Some(Accepted { stream, peer, permit: self.take()? }),
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                sleep(ACCEPT_PAUSE).await;
                None
            }
        }
    }

    fn take(&self) -> Option<Permit> {
        let take = |semaphore: &Arc<Semaphore>, is_overload| {
            let held = semaphore.clone().try_acquire_owned().ok()?;
            Some(Permit { is_overload, held: Mutex::new(Some(held)) })
        };
        take(&self.served, false).or_else(|| take(&self.overload, true))
    }
}
