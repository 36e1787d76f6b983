//! Keeps the bytes that wait in the kernel few enough to see a slow caller read.
//!
//! Linux takes up to 4 MiB for a socket, and accepts more only when a third of that is gone. A
//! caller that reads 20 KB/s would seem to read nothing for over a minute. `TCP_NOTSENT_LOWAT`
//! shortens the queue, and the socket then accepts more when half of it is sent. Bytes on their way
//! do not count, so a distant caller loses nothing.
//!
//! A short queue has to be refilled more often. Over loopback, one of 128 KiB cost a download 9 %
//! of its throughput, and 18 % with HTTP/2. So the queue grows for as long as it empties quickly.

use std::time::Duration;
use tokio::net::TcpStream;
use tokio::time::Instant;

const SHORTEST: u32 = 64 << 10;
/// A longer queue gained no throughput.
pub(super) const LONGEST_FOR_HTTP_1: u32 = 512 << 10;
/// All that Linux takes by default. HTTP/2 writes in small pieces, and lost 10 % with half of it.
pub(super) const LONGEST_FOR_HTTP_2: u32 = 4 << 20;
/// A write that has to wait for this long shows that a shorter queue suffices.
const LONG_WAIT: Duration = Duration::from_millis(50);
/// The queue doubles when this many times its length is written without a long wait. At first even
/// a slow caller takes bytes quickly, until its own buffers are full.
const ROUNDS: usize = 4;

pub(super) struct KernelQueue {
    length: u32,
    /// The bytes since the length has changed, or since the last long wait.
    written: usize,
    blocked_since: Option<Instant>,
}

impl KernelQueue {
    pub(super) fn new(stream: &TcpStream) -> Self {
        set_length(stream, SHORTEST);
        Self { length: SHORTEST, written: 0, blocked_since: None }
    }

    pub(super) fn note_blocked(&mut self) {
        self.blocked_since.get_or_insert_with(Instant::now);
    }

    #[inline]
    pub(super) fn note_written(&mut self, stream: &TcpStream, bytes: usize, longest: u32) {
        self.written = self.written.saturating_add(bytes);
        if let Some(blocked_since) = self.blocked_since.take() {
            self.adapt(stream, blocked_since.elapsed(), longest);
        }
    }

    fn adapt(&mut self, stream: &TcpStream, wait: Duration, longest: u32) {
        let length = if wait >= LONG_WAIT {
            (self.length / 2).max(SHORTEST)
        } else if self.written >= ROUNDS * self.length as usize {
            (self.length * 2).min(longest)
        } else {
            return;
        };

        self.written = 0;
        if length != self.length {
            self.length = length;
            set_length(stream, length);
        }
    }
}

/// The server also works if the kernel refuses the option.
#[cfg(any(target_os = "android", target_os = "linux"))]
fn set_length(stream: &TcpStream, length: u32) {
    let _ = socket2::SockRef::from(stream).set_tcp_notsent_lowat(length);
}

/// Other systems keep their default.
#[cfg(not(any(target_os = "android", target_os = "linux")))]
fn set_length(_: &TcpStream, _: u32) {}
