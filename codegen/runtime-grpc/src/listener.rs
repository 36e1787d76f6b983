//! Accepts TCP connections for a server. See [`incoming`].

use std::io::{self, ErrorKind, IoSlice};
use std::pin::Pin;
use std::sync::{Arc, Weak};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use futures_core::Stream;
use socket2::{SockRef, TcpKeepalive};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::{Instant, Sleep};
use tonic::transport::server::{Connected, TcpConnectInfo};

/// The pause after a failed `accept`, which usually means that the process has too many open files.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);
/// The first bytes of a TLS handshake record.
const TLS_HANDSHAKE: &[u8] = &[0x16, 0x03];
/// How long a connection is quiet before the kernel checks that its peer still exists.
const KEEPALIVE_TIME: Duration = Duration::from_mins(1);
/// The pause after which a caller is assumed to have sent all of its body.
const DRAIN_PAUSE: Duration = Duration::from_secs(2);
/// How long a caller that never pauses can keep a closing connection open.
const DRAIN_LIMIT: Duration = Duration::from_secs(10);

/// Turns a listener into a stream of connections for tonic's `serve_with_incoming`.
///
/// Prefer this to tonic's `serve` and `TcpIncoming`, for three reasons:
///
/// - If `accept` fails, for example because the process is out of file descriptors, it logs a
///   warning and pauses. tonic retries in a busy loop.
/// - If an HTTP/1.0 response is cut short, it resets the connection. Otherwise, a failed download
///   would look complete, including behind nginx, which uses HTTP/1.0 by default.
/// - Before it closes an HTTP/1 connection without TLS, it discards input until that pauses for 2
///   seconds, for 10 seconds at most. Otherwise, a caller that's still sending its body would get a
///   broken pipe instead of an early response, such as a 401.
///
/// Connections use `TCP_NODELAY`, and send TCP keepalives after 60 seconds unless the listener
/// already enables them. The builder's TCP settings don't apply, but its TLS settings do.
///
/// ```no_run
/// # use counterpart_grpc::standard as grpc;
/// # async fn serve(routes: tonic::service::Routes) -> Result<(), Box<dyn std::error::Error>> {
/// let listener = tokio::net::TcpListener::bind("127.0.0.1:50051").await?;
/// grpc::server().add_routes(routes).serve_with_incoming(grpc::incoming(listener)).await?;
/// # Ok(())
/// # }
/// ```
pub fn incoming(listener: TcpListener) -> Incoming {
    Incoming { listener, pause: None, accepting: Arc::new(()) }
}

/// The stream returned by [`incoming`]. It never ends or yields an error.
#[derive(Debug)]
pub struct Incoming {
    listener: TcpListener,
    pause: Option<Pin<Box<Sleep>>>,
    /// tonic drops this stream when it begins to shut down, which connections see through this.
    accepting: Arc<()>,
}

impl Stream for Incoming {
    type Item = io::Result<Connection>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if let Some(pause) = &mut self.pause {
                ready!(pause.as_mut().poll(context));
                self.pause = None;
            }
            match ready!(self.listener.poll_accept(context)) {
                Ok((stream, _)) => {
                    let connection = Connection::new(stream, Arc::downgrade(&self.accepting));
                    return Poll::Ready(Some(Ok(connection)));
                }
                // One client gave up, which is no reason to keep the others waiting.
                Err(error) if error.kind() == ErrorKind::ConnectionAborted => {}
                Err(error) => {
                    tracing::warn!(%error, "failed to accept a connection");
                    self.pause = Some(Box::pin(tokio::time::sleep(ACCEPT_PAUSE)));
                }
            }
        }
    }
}

/// A connection accepted by [`incoming`].
#[derive(Debug)]
pub struct Connection {
    stream: TcpStream,
    protocol: Protocol,
    resets_on_close: bool,
    accepting: Weak<()>,
    has_responded_during_shutdown: bool,
    drain: Option<Drain>,
}

/// What the first bytes that the server writes say about a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Protocol {
    Unknown,
    Http1,
    /// HTTP/2 or TLS.
    Other,
}

impl Connection {
    fn new(stream: TcpStream, accepting: Weak<()>) -> Self {
        // Nagle's algorithm can delay a small response by 40 ms.
        let _ = stream.set_nodelay(true);

        // HTTP/1 has no pings, so nothing else would end a quiet stream whose caller has vanished.
        // A connection inherits the listener's setting.
        let socket = SockRef::from(&stream);
        if socket.keepalive().is_ok_and(|is_enabled| !is_enabled) {
            let _ = socket.set_tcp_keepalive(&TcpKeepalive::new().with_time(KEEPALIVE_TIME));
        }

        Self {
            stream,
            protocol: Protocol::Unknown,
            resets_on_close: false,
            accepting,
            has_responded_during_shutdown: false,
            drain: None,
        }
    }

    /// Notes the protocol, and arranges for a reset if these bytes may start an HTTP/1.0 response,
    /// where a normal close marks the end of the body. Doing so up front also covers a process
    /// that's killed.
    ///
    /// A layer can't report the version, since its only link to the connection is `ConnectInfo`,
    /// and `remote_addr` needs that to be tonic's type. TLS hides the version, so it always counts.
    fn inspect_write(&mut self, bytes: &[u8]) {
        if self.protocol == Protocol::Other {
            return;
        }
        let is_first = self.protocol == Protocol::Unknown;
        if is_first {
            let is_http1 = bytes.starts_with(b"HTTP/1.");
            self.protocol = if is_http1 { Protocol::Http1 } else { Protocol::Other };
        }
        if (is_first && bytes.starts_with(TLS_HANDSHAKE)) || bytes.starts_with(b"HTTP/1.0 ") {
            self.set_linger(Some(Duration::ZERO));
        }
        self.has_responded_during_shutdown = self.is_shutting_down();
    }

    fn is_shutting_down(&self) -> bool {
        self.accepting.strong_count() == 0
    }

    /// Returns true if the caller may be sending a body. A connection that the shutdown closes
    /// without a response is idle, and waiting for it would only delay the exit.
    fn needs_drain(&self) -> bool {
        let is_idle = self.is_shutting_down() && !self.has_responded_during_shutdown;
        self.protocol == Protocol::Http1 && !is_idle
    }

    #[allow(deprecated, reason = "only a nonzero time blocks the thread")]
    fn set_linger(&mut self, time: Option<Duration>) {
        self.resets_on_close = time.is_some();
        // This only fails on a broken socket, which the next operation reports.
        let _ = self.stream.set_linger(time);
    }
}

impl Connected for Connection {
    type ConnectInfo = TcpConnectInfo;

    fn connect_info(&self) -> TcpConnectInfo {
        self.stream.connect_info()
    }
}

impl AsyncRead for Connection {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(context, buffer)
    }
}

impl AsyncWrite for Connection {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.inspect_write(bytes);
        Pin::new(&mut self.stream).poll_write(context, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        if let Some(first) = slices.first() {
            self.inspect_write(first);
        }
        Pin::new(&mut self.stream).poll_write_vectored(context, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        if self.drain.is_none() {
            // hyper only shuts down after a complete response, and otherwise drops the connection.
            if self.resets_on_close {
                self.set_linger(None);
            }
            ready!(Pin::new(&mut self.stream).poll_shutdown(context))?;
            self.drain = self.needs_drain().then(Drain::start);
        }

        if let Self { stream, drain: Some(drain), .. } = &mut *self {
            ready!(drain.poll(stream, context));
        }
        Poll::Ready(Ok(()))
    }
}

/// Discards what a caller still sends. Closing the socket instead would reset the connection, and
/// destroy the response before it's read (RFC 9112, 9.6).
#[derive(Debug)]
struct Drain {
    timer: Pin<Box<Sleep>>,
    deadline: Instant,
}

impl Drain {
    fn start() -> Self {
        let timer = Box::pin(tokio::time::sleep(DRAIN_PAUSE));
        Self { timer, deadline: Instant::now() + DRAIN_LIMIT }
    }

    /// Completes when the caller pauses or closes its side, or at the deadline.
    fn poll(&mut self, stream: &mut TcpStream, context: &mut Context<'_>) -> Poll<()> {
        let mut discarded = [0; 8 << 10];
        while Instant::now() < self.deadline {
            let mut buffer = ReadBuf::new(&mut discarded);
            match Pin::new(&mut *stream).poll_read(context, &mut buffer) {
                Poll::Pending => return self.timer.as_mut().poll(context),
                Poll::Ready(Ok(())) if !buffer.filled().is_empty() => {
                    self.timer.as_mut().reset(self.deadline.min(Instant::now() + DRAIN_PAUSE));
                }
                Poll::Ready(_) => break,
            }
        }
        Poll::Ready(())
    }
}
