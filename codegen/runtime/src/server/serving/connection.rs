//! One connection: HTTP/1.1 or HTTP/2, and the time for which it may have no request.

use super::acceptor::{Overloaded, Phase, Seat, Shutdown};
use super::limits::ConnectionLimits;
use super::response_body::ResponseBody;
use super::socket::{Socket, SocketState};
use super::work::Work;
use axum::body::Body;
use axum::extract::ConnectInfo;
use http::header::{COOKIE, HOST};
use http::{HeaderValue, Method, Request, Response, Version};
use hyper::body::Incoming;
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use std::convert::Infallible;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::net::TcpStream;
use tokio::time::{Instant, sleep};

/// Larger header sections get the status 431.
const MAX_HEADER_BYTES: u32 = 64 << 10;
const MAX_HEADER_FIELDS: usize = 400;
/// Concurrent requests on a connection with HTTP/2.
const MAX_STREAMS: u32 = 200;
/// Handlers outlive streams that the caller resets, so the limit of streams alone would not limit them.
const MAX_REQUESTS: u32 = 2 * MAX_STREAMS;
/// Finds peers of HTTP/2 that have vanished.
const PING_INTERVAL: Duration = Duration::from_mins(1);
/// Time for the header section on a connection beyond the limit.
const OVERLOAD_TIMEOUT: Duration = Duration::from_secs(2);
/// Time for a connection without requests to end in order. hyper would wait forever for the rest of a header section.
const GRACE: Duration = Duration::from_secs(1);

pub(super) struct Connection {
    limits: ConnectionLimits,
    peer: SocketAddr,
    seat: Seat,
    shutdown: Shutdown,
    socket: Arc<SocketState>,
    activity: Mutex<Activity>,
}

#[derive(Clone, Copy)]
struct Activity {
    /// Requests whose handler is running, or whose response is being sent.
    requests: u32,
    /// The end of the last request, or the start of the connection.
    since: Instant,
    /// The time after `since` in which a request must arrive.
    patience: Duration,
}

impl Connection {
    pub(super) fn new(mut limits: ConnectionLimits, peer: SocketAddr, seat: Seat, shutdown: Shutdown) -> Arc<Self> {
        if seat.is_overload {
            limits.header_timeout = limits.header_timeout.min(OVERLOAD_TIMEOUT);
            limits.idle_timeout = limits.idle_timeout.min(OVERLOAD_TIMEOUT);
        }
        let activity = Mutex::new(Activity { requests: 0, since: Instant::now(), patience: limits.header_timeout });
        Arc::new(Self { limits, peer, seat, shutdown, socket: Arc::default(), activity })
    }

    pub(super) async fn serve<R, F>(self: Arc<Self>, stream: TcpStream, respond: R)
    where
        R: Fn(Request<Body>) -> F + Send + 'static,
        F: Future<Output = Response<Body>> + Send + 'static,
    {
        let socket = TokioIo::new(Socket::new(stream, self.socket.clone(), self.limits.send_timeout));
        let this = self.clone();
        let service = service_fn(move |request| this.clone().respond(request, &respond));
        let protocols = protocols();
        let mut connection = pin!(protocols.serve_connection_with_upgrades(socket, service));
        let ended = tokio::select! {
            ended = &mut connection => Some(ended),
            () = self.shutdown.reached(Phase::Closing) => None,
            () = self.idle() => None,
        };
        let ended = if let Some(ended) = ended {
            ended
        } else {
            connection.as_mut().graceful_shutdown();
            tokio::select! {
                ended = connection => ended,
                () = self.shutdown.reached(Phase::Stopped) => Ok(()),
                () = self.silent() => Ok(()),
            }
        };
        if let Err(error) = ended {
            tracing::debug!(%error, "a connection ended with an error");
        }
    }

    fn respond<R, F>(
        self: Arc<Self>,
        request: Request<Incoming>,
        respond: &R,
    ) -> impl Future<Output = Result<Response<ResponseBody>, Infallible>> + use<R, F>
    where
        R: Fn(Request<Body>) -> F,
        F: Future<Output = Response<Body>> + Send + 'static,
    {
        let mut request = request.map(Body::new);
        let open = OpenRequest::new(self.clone());
        request.extensions_mut().insert(ConnectInfo(self.peer));
        if self.seat.is_overload || self.activity().requests > MAX_REQUESTS {
            request.extensions_mut().insert(Overloaded);
        }
        if request.version() == Version::HTTP_2 {
            restore_header_fields(&mut request);
        }
        let may_leave_body = request.version() < Version::HTTP_2 && !http_body::Body::is_end_stream(request.body());
        let (method, shutdown) = (request.method().clone(), self.shutdown.clone());
        // For HTTP/2, hyper would send the body.
        let drops_body = request.version() == Version::HTTP_2 && method == Method::HEAD;
        let response = respond(request);
        Work::new(method, shutdown, async move {
            let response = response.await.map(|body| if drops_body { Body::empty() } else { body });
            self.socket.set_lingering(may_leave_body && !response.status().is_success());
            Ok(ResponseBody::wrap(response, open, &self.shutdown))
        })
    }

    fn activity(&self) -> MutexGuard<'_, Activity> {
        self.activity.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Completes when no request has arrived in time. It looks at intervals, so that requests need not reset a timer.
    async fn idle(&self) {
        let longest = self.limits.idle_timeout.max(Duration::from_millis(1));
        loop {
            let Activity { requests, since, patience } = *self.activity();
            let left = if requests > 0 { longest } else { patience.saturating_sub(since.elapsed()) };
            if left.is_zero() {
                return;
            }
            sleep(left.min(longest)).await;
        }
    }

    /// Completes when a closing connection has had nothing to do for a while.
    async fn silent(&self) {
        loop {
            sleep(GRACE).await;
            let Activity { requests, since, .. } = *self.activity();
            if requests == 0 && since.elapsed() >= GRACE && !self.socket.is_blocked() {
                return;
            }
        }
    }
}

/// Keeps a connection from counting as idle.
pub(super) struct OpenRequest(Arc<Connection>);

impl OpenRequest {
    fn new(connection: Arc<Connection>) -> Self {
        connection.activity().requests += 1;
        Self(connection)
    }
}

impl Drop for OpenRequest {
    fn drop(&mut self) {
        let mut activity = self.0.activity();
        let (requests, patience) = (activity.requests - 1, self.0.limits.idle_timeout);
        *activity = Activity { requests, since: Instant::now(), patience };
    }
}

fn protocols() -> Builder<TokioExecutor> {
    let mut protocols = Builder::new(TokioExecutor::new());
    // hyper's timeout knows neither HTTP/2 nor the bytes that tell the versions apart.
    protocols.http1().header_read_timeout(None).max_buf_size(MAX_HEADER_BYTES as usize).max_headers(MAX_HEADER_FIELDS);
    let mut http2 = protocols.http2();
    http2.timer(TokioTimer::new()).keep_alive_interval(PING_INTERVAL);
    http2.max_concurrent_streams(MAX_STREAMS).max_header_list_size(MAX_HEADER_BYTES);
    protocols
}

/// Gives a request of HTTP/2 the `Host` and the single `Cookie` that applications expect (RFC 9113, 8.2.3 and 8.3.1).
fn restore_header_fields(request: &mut Request<Body>) {
    if let Some(host) = request.uri().authority().and_then(|host| HeaderValue::from_str(host.as_str()).ok()) {
        request.headers_mut().insert(HOST, host);
    }
    let cookies: Vec<&[u8]> = request.headers().get_all(COOKIE).iter().map(HeaderValue::as_bytes).collect();
    if cookies.len() > 1
        && let Ok(joined) = HeaderValue::from_bytes(&cookies.join(&b"; "[..]))
    {
        request.headers_mut().insert(COOKIE, joined);
    }
}
