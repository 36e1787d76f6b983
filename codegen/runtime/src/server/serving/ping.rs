//! Finds callers with HTTP/2 that have vanished, without cutting off those that read slowly.
//!
//! hyper sends a ping when a caller has been silent. The caller only answers when it has read
//! everything before the ping, and that can be many MiB. But its operating system acknowledges
//! bytes at once. So an acknowledgement has to arrive soon, while the answer may take long.

use std::time::Duration;
use tokio::net::TcpStream;

pub(super) const INTERVAL: Duration = Duration::from_secs(60);
/// A short `send_timeout` must not end connections whenever the network loses a few packets.
const SHORTEST_TIMEOUT: Duration = Duration::from_secs(20);
/// The kernel takes milliseconds as an `i32`, and hyper adds its timeout to an instant.
const LONGEST_TIMEOUT: Duration = Duration::from_hours(20 * 24);
/// A caller has to read one step of `kernel_queue.rs` in each `send_timeout`. The buffers between
/// the server and the caller hold fewer steps than this.
const BUFFERED_STEPS: u32 = 60;

/// Linux also applies it while the caller's buffer is full, so it is at least the `send_timeout`.
pub(super) fn acknowledgement_timeout(send_timeout: Duration) -> Duration {
    send_timeout.clamp(SHORTEST_TIMEOUT, LONGEST_TIMEOUT)
}

/// Ends the connection of a caller that hangs although its operating system is alive.
pub(super) fn answer_timeout(send_timeout: Duration) -> Duration {
    acknowledgement_timeout(send_timeout) * BUFFERED_STEPS
}

/// Without this, Linux would repeat its packets for 15 minutes. The server also works if the kernel
/// refuses the option.
#[cfg(any(target_os = "android", target_os = "linux"))]
pub(super) fn set_acknowledgement_timeout(stream: &TcpStream, timeout: Duration) {
    let _ = socket2::SockRef::from(stream).set_tcp_user_timeout(Some(timeout));
}

/// Other systems keep their default.
#[cfg(not(any(target_os = "android", target_os = "linux")))]
pub(super) fn set_acknowledgement_timeout(_: &TcpStream, _: Duration) {}
