//! The socket of a connection, whose writes show the progress of its caller, and whose end loses
//! no response.

use super::kernel_queue::{KernelQueue, LONGEST_FOR_HTTP_1, LONGEST_FOR_HTTP_2};
use super::ping;
use crate::clock::PeerTimeout;
use std::io::{self, IoSlice};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio::sync::oneshot;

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
    /// Zero while no write is blocked.
    blocked_write: AtomicUsize,
    is_lingering: AtomicBool,
    end_is_delimiter: AtomicBool,
    is_multiplexed: AtomicBool,
    multiplexed_bytes: AtomicUsize,
}

impl SocketState {
    /// The number of the write that waits for the caller to read, if any.
    pub(super) fn blocked_write(&self) -> Option<usize> {
        Some(self.blocked_write.load(Ordering::Relaxed)).filter(|number| *number != 0)
    }

    /// Set while the caller may still be sending a body. Closing the socket then would reset the
    /// connection, and destroy the response before it is read (RFC 9112, 9.6).
    pub(super) fn set_lingering(&self, is_lingering: bool) {
        self.is_lingering.store(is_lingering, Ordering::Relaxed);
    }

    pub(super) fn mark_multiplexed(&self) {
        self.is_multiplexed.store(true, Ordering::Relaxed);
    }

    /// The bytes that have been written since the first request with HTTP/2.
    pub(super) fn multiplexed_bytes(&self) -> usize {
        self.multiplexed_bytes.load(Ordering::Relaxed)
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
    queue: KernelQueue,
    completed_writes: usize,
    /// It is handed to the kernel once the connection turns out to have HTTP/2.
    acknowledgement_timeout: Option<Duration>,
    /// Blocked writes fail once its sender is dropped, and it is `None` from then on.
    stop_writing: Option<oneshot::Receiver<()>>,
    linger: Option<PeerTimeout>,
    resets_on_close: bool,
    /// Scratch buffer for short writes.
    joined: Vec<u8>,
}

impl Socket {
    pub(super) fn new(
        stream: TcpStream,
        state: Arc<SocketState>,
        stop_writing: oneshot::Receiver<()>,
        send_timeout: Duration,
    ) -> Self {
        // Nagle's algorithm would delay small responses and events.
        let _ = stream.set_nodelay(true);

        Self {
            queue: KernelQueue::new(&stream),
            stream,
            state,
            completed_writes: 0,
            acknowledgement_timeout: Some(ping::acknowledgement_timeout(send_timeout)),
            stop_writing: Some(stop_writing),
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

    /// Shows the result of a write to the watchdog.
    fn note_write(
        &mut self,
        written: Poll<io::Result<usize>>,
        context: &mut Context<'_>,
    ) -> Poll<io::Result<usize>> {
        if self.state.end_is_delimiter.load(Ordering::Relaxed) && !self.resets_on_close {
            self.set_close_timeout(Some(Duration::ZERO))?;
        }

        let is_multiplexed = self.state.is_multiplexed.load(Ordering::Relaxed);
        if is_multiplexed && let Some(timeout) = self.acknowledgement_timeout.take() {
            ping::set_acknowledgement_timeout(&self.stream, timeout);
        }

        if let Poll::Ready(result) = &written {
            let bytes = *result.as_ref().unwrap_or(&0);
            if is_multiplexed {
                let total = self.state.multiplexed_bytes().saturating_add(bytes);
                self.state.multiplexed_bytes.store(total, Ordering::Relaxed);
            }

            let longest = if is_multiplexed { LONGEST_FOR_HTTP_2 } else { LONGEST_FOR_HTTP_1 };
            self.queue.note_written(&self.stream, bytes, longest);
            self.completed_writes = self.completed_writes.wrapping_add(1);
            self.state.blocked_write.store(0, Ordering::Relaxed);
            return written;
        }

        self.queue.note_blocked();
        let number = self.completed_writes.wrapping_add(1).max(1);
        self.state.blocked_write.store(number, Ordering::Relaxed);
        if let Some(stop_writing) = &mut self.stop_writing {
            let _ = ready!(Pin::new(stop_writing).poll(context));
            self.stop_writing = None;
        }
        Poll::Ready(Err(io::ErrorKind::TimedOut.into()))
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
        self.note_write(written, context)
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
        self.note_write(written, context)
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
        let linger = this.linger.get_or_insert_with(|| PeerTimeout::new(LINGER));
        let mut discarded = [0; 8 << 10];
        while Pin::new(&mut *linger).poll(context).is_pending() {
            let mut buffer = ReadBuf::new(&mut discarded);
            if ready!(Pin::new(&mut this.stream).poll_read(context, &mut buffer)).is_err()
                || buffer.filled().is_empty()
            {
                break;
            }
            *linger = PeerTimeout::new(LINGER);
        }
        Poll::Ready(Ok(()))
    }
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use super::*;
    use tokio::net::TcpListener;

    /// Loopback loses no packets, so this can only check what the kernel is told.
    #[tokio::test]
    async fn only_http_2_limits_the_time_for_an_acknowledgement() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        for (send_timeout, expected) in [(1, 20), (60, 60), (u64::MAX, 20 * 24 * 60 * 60)] {
            let stream = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
            let (_keep_writing, stop_writing) = oneshot::channel();
            let state = Arc::new(SocketState::default());
            let send_timeout = Duration::from_secs(send_timeout);
            let mut socket = Socket::new(stream, state.clone(), stop_writing, send_timeout);

            assert_eq!(timeout_after_a_write(&mut socket).await, None);
            state.mark_multiplexed();
            let expected = Duration::from_secs(expected);
            assert_eq!(timeout_after_a_write(&mut socket).await, Some(expected));
        }
    }

    async fn timeout_after_a_write(socket: &mut Socket) -> Option<Duration> {
        let write = |context: &mut Context<'_>| Pin::new(&mut *socket).poll_write(context, b"a");
        std::future::poll_fn(write).await.unwrap();
        socket2::SockRef::from(&socket.stream).tcp_user_timeout().unwrap()
    }
}
