//! The socket of a connection, with a timeout for writing, and an end that loses no response.

use std::io::{self, IoSlice};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio::time::{Instant, Sleep, sleep};

/// The pause after which a caller has sent all of its body. The `idle_timeout` ends one that never
/// pauses.
const LINGER: Duration = Duration::from_secs(2);
/// Up to this length, the head and the body of a response are copied into one buffer. In Linux,
/// `send` has a shorter path than `writev`, which saves 3 to 4 % of the CPU time for a small
/// request.
const SHORT_WRITE: usize = 1 << 10;

/// State that a socket shares with its connection.
#[derive(Default)]
pub(super) struct SocketState {
    is_blocked: AtomicBool,
    is_lingering: AtomicBool,
    end_is_delimiter: AtomicBool,
}

impl SocketState {
    /// Returns true if bytes are waiting for the caller to read.
    pub(super) fn is_blocked(&self) -> bool {
        self.is_blocked.load(Ordering::Relaxed)
    }

    /// Set while the caller may still be sending a body. Closing the socket then would reset the
    /// connection, and destroy the response before it is read (RFC 9112, 9.6).
    pub(super) fn set_lingering(&self, is_lingering: bool) {
        self.is_lingering.store(is_lingering, Ordering::Relaxed);
    }

    /// HTTP/1.0, which nginx speaks by default, has no chunks: a response of unknown length ends
    /// with its connection. So the connection has to be reset if the response is cut, even by the
    /// end of the process.
    pub(super) fn mark_end_as_delimiter(&self) {
        self.end_is_delimiter.store(true, Ordering::Relaxed);
    }
}

pub(super) struct Socket {
    stream: TcpStream,
    state: Arc<SocketState>,
    send_timeout: Duration,
    stall: Option<Pin<Box<Sleep>>>,
    linger: Option<Pin<Box<Sleep>>>,
    resets_on_close: bool,
    /// Scratch buffer for short writes.
    joined: Vec<u8>,
}

impl Socket {
    pub(super) fn new(stream: TcpStream, state: Arc<SocketState>, send_timeout: Duration) -> Self {
        // Nagle's algorithm would delay small responses and events. The server also works if it
        // cannot be disabled.
        let _ = stream.set_nodelay(true);
        Self {
            stream,
            state,
            send_timeout,
            stall: None,
            linger: None,
            resets_on_close: false,
            joined: Vec::new(),
        }
    }

    /// With a time of zero, closing the socket resets the connection. `None` restores the orderly
    /// end.
    #[allow(deprecated, reason = "only other times than zero block the thread")]
    fn set_close_timeout(&mut self, timeout: Option<Duration>) -> io::Result<()> {
        self.resets_on_close = timeout.is_some();
        self.stream.set_linger(timeout)
    }

    /// Fails a write that has been blocked for the `send_timeout`.
    fn time_write(
        &mut self,
        written: Poll<io::Result<usize>>,
        context: &mut Context<'_>,
    ) -> Poll<io::Result<usize>> {
        if self.state.end_is_delimiter.load(Ordering::Relaxed) && !self.resets_on_close {
            self.set_close_timeout(Some(Duration::ZERO))?;
        }

        self.state.is_blocked.store(written.is_pending(), Ordering::Relaxed);
        if written.is_ready() {
            self.stall = None;
            return written;
        }
        let stall = self.stall.get_or_insert_with(|| Box::pin(sleep(self.send_timeout)));
        stall.as_mut().poll(context).map(|()| Err(io::ErrorKind::TimedOut.into()))
    }
}

impl AsyncRead for Socket {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(context, buffer)
    }
}

impl AsyncWrite for Socket {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write(context, bytes);
        self.time_write(written, context)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let Self { stream, joined, .. } = &mut *self;
        let written = if slices.iter().map(|slice| slice.len()).sum::<usize>() <= SHORT_WRITE {
            joined.clear();
            for slice in slices {
                joined.extend_from_slice(slice);
            }
            Pin::new(stream).poll_write(context, joined)
        } else {
            Pin::new(stream).poll_write_vectored(context, slices)
        };
        self.time_write(written, context)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let this = self.get_mut();
        if this.linger.is_none() {
            // hyper only gets here after a complete response.
            if this.resets_on_close {
                this.set_close_timeout(None)?;
            }
            ready!(Pin::new(&mut this.stream).poll_shutdown(context))?;
            if !this.state.is_lingering.load(Ordering::Relaxed) {
                return Poll::Ready(Ok(()));
            }
        }

        // Discards what the caller still sends, until it pauses or closes its side.
        let linger = this.linger.get_or_insert_with(|| Box::pin(sleep(LINGER)));
        let mut discarded = [0; 8 << 10];
        while linger.as_mut().poll(context).is_pending() {
            let mut buffer = ReadBuf::new(&mut discarded);
            if ready!(Pin::new(&mut this.stream).poll_read(context, &mut buffer)).is_err()
                || buffer.filled().is_empty()
            {
                break;
            }
            linger.as_mut().reset(Instant::now() + LINGER);
        }
        Poll::Ready(Ok(()))
    }
}
