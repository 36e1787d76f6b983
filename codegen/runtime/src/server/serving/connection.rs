//! One connection with HTTP/1.1 or HTTP/2, and the admission of its requests.

use super::Boxed;
use super::acceptor::{Permit, Phase, Shared, Shutdown};
use super::head::{self, HeaderLimit};
use super::peer::Peer;
use super::ping;
use super::refusal::{self, Refused};
use super::reply::Reply;
use super::rerun::rerun_when_woken;
use super::socket::{Socket, SocketState};
use super::unsent::{StreamExecutor, UnsentFrames};
use super::watchdog::{self, Ending};
use super::work::{Summary, Work};
use crate::message::method::is_safe;
use crate::server::content::receive::is_small;
use crate::server::request_id::RequestId;
use crate::server::{ServiceError, request_id};
use axum::body::Body;
use counterpart_core::guards::budget::{ConnectionUsage, Reservation};
use http::{Method, Request, Uri};
use hyper::body::Incoming;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use std::net::SocketAddr;
use std::ops::Deref;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::Ordering::{Relaxed, SeqCst};
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::time::Duration;
use tokio::net::TcpStream;
use tokio::sync::oneshot;

/// Concurrent requests on a connection with HTTP/2.
const MAX_STREAMS: u32 = 200;
/// Writes outlive streams that the caller resets, so the limit of streams alone would not limit
/// them. Those in an operation's backlog don't count, or one stuck operation would block all others
/// behind a proxy.
const MAX_REQUESTS: usize = 2 * MAX_STREAMS as usize;
/// Streams that a caller may reset before the server has accepted them. Beyond that, h2 suspects a
/// rapid reset attack, and closes the connection with all of its other requests. A busy server
/// exceeds h2's default of 20 with ordinary timeouts.
const MAX_EARLY_RESETS: usize = 1000;
/// Bytes that a caller with HTTP/2 may send before a handler reads them. The budget cannot see
/// them, but an upload advances by at most this much in each round trip.
const WINDOW: u32 = 1 << 20;
/// Bytes that wait for the socket in each stream of HTTP/2.
const STREAM_BUFFER: usize = 64 << 10;
/// An estimate of the memory for the task and the state of a stream.
const STREAM_BYTES: usize = 4 << 10;
/// The name of the memory budget in the log.
const MEMORY: &str = "buffered_bytes";

pub(super) struct Connection {
    pub(super) server: Arc<Shared>,
    pub(super) shutdown: Shutdown,
    pub(super) socket: Arc<SocketState>,
    pub(super) usage: Arc<ConnectionUsage>,
    pub(super) unsent: UnsentFrames,
    pub(super) permit: Permit,
    peer: SocketAddr,
    started_requests: AtomicUsize,
    ended_requests: AtomicUsize,
    /// The open requests that are in an operation's backlog.
    backlogged_requests: AtomicUsize,
    is_closed: AtomicBool,
}

impl Connection {
    pub(super) fn new(
        server: Arc<Shared>,
        peer: SocketAddr,
        permit: Permit,
        shutdown: Shutdown,
    ) -> Arc<Self> {
        Arc::new(Self {
            usage: ConnectionUsage::new(server.budget.clone()),
            server,
            shutdown,
            socket: Arc::default(),
            unsent: UnsentFrames::default(),
            peer,
            permit,
            started_requests: AtomicUsize::new(0),
            ended_requests: AtomicUsize::new(0),
            backlogged_requests: AtomicUsize::new(0),
            is_closed: AtomicBool::new(false),
        })
    }

    pub(super) async fn serve<R, F>(self: Arc<Self>, stream: TcpStream, respond: R)
    where
        R: Fn(Request<Body>, Peer) -> F + Send + 'static,
        F: Future<Output = Reply> + Send + 'static,
    {
        let send_timeout = self.server.limits.send_timeout;
        let (mut keep_writing, stop_writing) = oneshot::channel();
        let socket = Socket::new(stream, self.socket.clone(), stop_writing, send_timeout);
        self.serve_requests(socket, respond).await;
        self.is_closed.store(true, SeqCst);
        self.release_unused_permit();

        // After an upgrade, such as to WebSocket, the application has the socket. That neither
        // counts as a connection nor delays a shutdown, but `send_timeout` still applies.
        let socket = self.socket.clone();
        drop(self);
        tokio::select! {
            biased;
            () = keep_writing.closed() => {}
            () = watchdog::watch_upgraded(&socket, send_timeout) => {}
        }
    }

    async fn serve_requests<R, F>(self: &Arc<Self>, socket: Socket, respond: R)
    where
        R: Fn(Request<Body>, Peer) -> F + Send + 'static,
        F: Future<Output = Reply> + Send + 'static,
    {
        let socket = TokioIo::new(socket);
        let this = self.clone();
        let service = service_fn(move |request| this.start(request, &respond));
        let protocols = protocols(self.server.header_limit, self.server.limits.send_timeout);
        let mut connection = pin!(protocols.serve_connection_with_upgrades(socket, service));

        // hyper serves requests until the caller leaves, or the watchdog ends the connection.
        let watchdog = watchdog::spawn(self.clone());
        let ended = tokio::select! {
            biased;
            ending = watchdog => {
                // Returning drops the socket.
                let Ok(Ending::Orderly) = ending else { return };
                None
            }
            ended = rerun_when_woken(connection.as_mut()) => Some(ended),
        };

        // An orderly end completes the current requests, as long as they make progress.
        let ended = if let Some(ended) = ended {
            ended
        } else {
            if !self.is_busy() {
                // A connection that was kept alive has no unread body.
                self.socket.set_lingering(false);
            }
            connection.as_mut().graceful_shutdown();
            tokio::select! {
                ended = connection => ended,
                () = self.shutdown.reached(Phase::Stopped) => Ok(()),
                () = watchdog::watch_ending(self) => Ok(()),
            }
        };

        if let Err(error) = ended {
            tracing::debug!(%error, "a connection ended with an error");
        }
    }

    /// Checks the header section and the limits, and passes the request to the application.
    fn start<R, F>(self: &Arc<Self>, request: Request<Incoming>, respond: &R) -> Work
    where
        R: Fn(Request<Body>, Peer) -> F,
        F: Future<Output = Reply> + Send + 'static,
    {
        let open = OpenRequest::new(self.clone());
        let mut request = request.map(Body::new);
        let mut summary = Summary::of(&request);
        let head = match head::inspect(&request, HeaderLimit::accepted(&self.server.limits)) {
            Ok(head) => head,
            Err(fault) => {
                let reply = Reply::unreported(fault.response());
                return Work::new(Box::pin(std::future::ready(reply)), open, summary);
            }
        };

        // A connection with HTTP/2 holds many header sections at once, so the budget counts them.
        let mut has_room = true;
        if summary.is_multiplexed() {
            self.socket.mark_multiplexed();
            head::restore_header_fields(&mut request);
            has_room = summary
                .head
                .insert(Reservation::for_connection(self.usage.clone()))
                .resize(STREAM_BYTES + head.bytes);
        }

        // The application writes the refusal, so that it has the form of the contract.
        let exceeded = if has_room { self.exceeded_limit(request.method()) } else { Some(MEMORY) };
        if let Some(limit) = exceeded {
            tracing::warn!(limit, "refused a request: a limit of the server is reached");
            refusal::mark_overloaded(&mut request);
        } else if head.is_too_large {
            request.extensions_mut().insert(Refused(ServiceError::HeadersTooLarge));
        }

        // With one request at a time, a small body is always within the allowance of its
        // connection.
        if summary.has_body && (summary.is_multiplexed() || !is_small(request.body())) {
            request
                .extensions_mut()
                .insert(Arc::new(Reservation::for_connection(self.usage.clone())));
        }

        Work::new(Box::pin(respond(request, self.peer())), open, summary)
    }

    fn peer(self: &Arc<Self>) -> Peer {
        Peer { address: self.peer, usage: self.usage.clone(), connection: Arc::downgrade(self) }
    }

    /// Names the limit that rules out a new request, if any.
    fn exceeded_limit(&self, method: &Method) -> Option<&'static str> {
        let backlogged = self.backlogged_requests.load(Relaxed);
        if self.permit.is_overload {
            Some("connections")
        } else if self.open_requests() > MAX_REQUESTS + backlogged && !is_safe(method) {
            Some("running requests per HTTP/2 connection")
        } else if self.server.budget.is_reserve_spent()
            && !matches!(*method, Method::GET | Method::HEAD)
        {
            Some(MEMORY)
        } else {
            None
        }
    }

    /// Asks the application how it refuses a `GET` during overload.
    pub(super) fn refuse(self: &Arc<Self>, target: Uri, id: RequestId) -> Boxed<Reply> {
        let mut request = Request::new(Body::empty());
        *request.uri_mut() = target;
        request.headers_mut().insert(request_id::NAME, id.to_header());
        // A service may ignore the header field, which it takes for the caller's.
        request.extensions_mut().insert(id);
        refusal::mark_overloaded(&mut request);
        (self.server.respond)(request, self.peer())
    }

    /// Counts requests whose handler is running, or whose response is being produced.
    fn open_requests(&self) -> usize {
        let ended = self.ended_requests.load(SeqCst);
        self.started_requests.load(Relaxed).wrapping_sub(ended)
    }

    /// Keeps one stuck operation's abandoned handlers from using up the server's connections.
    fn release_unused_permit(&self) {
        if self.is_closed.load(SeqCst)
            && self.open_requests() <= self.backlogged_requests.load(SeqCst)
        {
            self.permit.release();
        }
    }

    pub(super) fn started_requests(&self) -> usize {
        self.started_requests.load(Relaxed)
    }

    pub(super) fn is_busy(&self) -> bool {
        self.open_requests() > 0 || self.socket.blocked_write().is_some()
    }
}

/// Keeps a connection from counting as idle, and a shutdown from completing.
pub(super) struct OpenRequest {
    connection: Arc<Connection>,
    is_backlogged: bool,
}

impl OpenRequest {
    fn new(connection: Arc<Connection>) -> Self {
        connection.started_requests.fetch_add(1, Relaxed);
        Self { connection, is_backlogged: false }
    }

    /// Stops counting the request toward [`MAX_REQUESTS`] and the limit of connections.
    pub(super) fn mark_backlogged(&mut self) {
        if !std::mem::replace(&mut self.is_backlogged, true) {
            self.backlogged_requests.fetch_add(1, SeqCst);
            self.release_unused_permit();
        }
    }
}

impl Deref for OpenRequest {
    type Target = Arc<Connection>;

    fn deref(&self) -> &Arc<Connection> {
        &self.connection
    }
}

impl Drop for OpenRequest {
    fn drop(&mut self) {
        if self.is_backlogged {
            self.backlogged_requests.fetch_sub(1, SeqCst);
        }
        self.ended_requests.fetch_add(1, SeqCst);
        self.release_unused_permit();
    }
}

fn protocols(header: HeaderLimit, send_timeout: Duration) -> Builder<StreamExecutor> {
    let mut protocols = Builder::new(StreamExecutor);
    // hyper's timeout knows neither HTTP/2 nor the bytes that tell the versions apart.
    protocols.http1().header_read_timeout(None).max_buf_size(header.bytes as usize);
    if header.fields != HeaderLimit::FIELDS_ON_STACK {
        protocols.http1().max_headers(header.fields);
    }

    let mut http2 = protocols.http2();
    http2
        .timer(TokioTimer::new())
        .keep_alive_interval(ping::INTERVAL)
        .keep_alive_timeout(ping::answer_timeout(send_timeout));
    http2
        .max_concurrent_streams(MAX_STREAMS)
        .max_pending_accept_reset_streams(MAX_EARLY_RESETS)
        .max_header_list_size(header.bytes)
        .max_send_buf_size(STREAM_BUFFER);
    http2.initial_connection_window_size(WINDOW).initial_stream_window_size(WINDOW);
    protocols
}
