//! Limits that keep the server responsive under load.

use counterpart::server::ConnectionLimits;
use http::HeaderMap;
use std::time::Duration;

/// How much work the server accepts before it rejects requests.
///
/// The systems run on the toolkit's `serve`, whose `ConnectionLimits` have other defaults. What is
/// called `drain_timeout` here is called `shutdown_timeout` there. Its `buffered_bytes` and
/// `send_timeout` keep their defaults.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// Connections served at the same time. The default is below the 1,024 open files that many
    /// systems allow a process.
    pub connections: usize,
    /// Additional connections on which operations respond with 503. Still more connections wait in
    /// the listen queue.
    pub overload_connections: usize,
    /// Operations that run at the same time, over all connections.
    pub requests: usize,
    /// Maximum size of a header section, in bytes. Connections accept at most 64 KiB.
    pub header_bytes: usize,
    /// Maximum number of header fields.
    pub header_fields: usize,
    /// Maximum time until the header section has arrived. Between requests, the
    /// [`idle_timeout`](crate::HttpServerBuilder::idle_timeout) applies instead.
    pub header_timeout: Duration,
    /// Maximum time for a request. Two seconds later, it gets a 503. A write that has begun keeps
    /// running, and no longer counts among the `requests`.
    pub request_timeout: Duration,
    /// Maximum time that a shutdown waits for running requests.
    pub drain_timeout: Duration,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            connections: 800,
            overload_connections: 64,
            requests: 256,
            header_bytes: 16 << 10,
            header_fields: 100,
            header_timeout: Duration::from_secs(10),
            request_timeout: Duration::from_secs(30),
            drain_timeout: Duration::from_secs(30),
        }
    }
}

impl Limits {
    pub(super) fn of_connections(&self) -> ConnectionLimits {
        let mut limits = ConnectionLimits::default();
        limits.connections = self.connections;
        limits.overload_connections = self.overload_connections;
        // The connections have to read more fields than are accepted, so that the refusal can be a
        // problem.
        limits.header_fields = limits.header_fields.max(self.header_fields.saturating_add(100));
        limits.header_timeout = self.header_timeout;
        limits.shutdown_timeout = self.drain_timeout;
        limits
    }

    pub(super) fn accept_headers(&self, headers: &HeaderMap) -> bool {
        let bytes: usize =
            headers.iter().map(|(name, value)| name.as_str().len() + value.len() + 4).sum();
        headers.len() <= self.header_fields && bytes <= self.header_bytes
    }
}
