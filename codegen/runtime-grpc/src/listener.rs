//! Accepts TCP connections for a server. See [`incoming`].

use std::io::{self, ErrorKind, IoSlice};
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use futures_core::Stream;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::Sleep;
use tonic::transport::server::{Connected, TcpConnectInfo};

/// The pause after a failed `accept`, which usually means that the process has too many open files.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);
/// The first bytes of a TLS handshake record.
const TLS_HANDSHAKE: &[u8] = &[0x16, 0x03];

/// Turns a listener into a stream of connections for tonic's `serve_with_incoming`.
///
/// Prefer this to tonic's `serve` and `TcpIncoming`, for two reasons:
///
/// - If `accept` fails, for example because the process is out of file descriptors, it logs a
///   warning and pauses. tonic retries in a busy loop.
/// - If an HTTP/1.0 response is cut short, it resets the connection. Otherwise, a failed download
///   would look complete, including behind nginx, which uses HTTP/1.0 by default.
///
/// Connections use `TCP_NODELAY`. The builder's TCP settings don't apply, but its TLS settings do.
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
    Incoming { listener, pause: None }
}

/// The stream returned by [`incoming`]. It never ends or yields an error.
#[derive(Debug)]
pub struct Incoming {
    listener: TcpListener,
    pause: Option<Pin<Box<Sleep>>>,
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
                Ok((stream, _)) => return Poll::Ready(Some(Ok(Connection::new(stream)))),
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
    has_written: bool,
    resets_on_close: bool,
}

impl Connection {
    fn new(stream: TcpStream) -> Self {
        // Nagle's algorithm can delay a small response by 40 ms.
        let _ = stream.set_nodelay(true);
        Self { stream, has_written: false, resets_on_close: false }
    }

    /// Arranges for a reset if these bytes may start an HTTP/1.0 response, where a normal close
    /// marks the end of the body. Doing so up front also covers a process that's killed.
    ///
    /// A layer can't report the version, since its only link to the connection is `ConnectInfo`,
    /// and `remote_addr` needs that to be tonic's type. TLS hides the version, so it always counts.
    fn inspect_write(&mut self, bytes: &[u8]) {
        let is_tls = !self.has_written && bytes.starts_with(TLS_HANDSHAKE);
        self.has_written = true;
        if is_tls || bytes.starts_with(b"HTTP/1.0 ") {
            self.set_linger(Some(Duration::ZERO));
        }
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
        // hyper only shuts down after a complete response, and otherwise drops the connection.
        if self.resets_on_close {
            self.set_linger(None);
        }
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}
