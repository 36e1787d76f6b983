//! Limits of connections.

use std::time::Duration;

/// How many connections a server accepts, and how long it waits for them.
///
/// ```
/// let mut limits = counterpart::server::ConnectionLimits::default();
/// limits.idle_timeout = std::time::Duration::from_secs(75);
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ConnectionLimits {
    /// Connections that are served at the same time. Default: 10,000.
    pub connections: usize,
    /// Further connections, whose requests get the status 503. Still more wait in the listen queue. Default: 64.
    pub overload_connections: usize,
    /// The time in which the header section of the first request must arrive. Default: 10 s.
    pub header_timeout: Duration,
    /// The time in which that of each further request must arrive. It should be longer than a proxy keeps idle
    /// connections. Default: 30 s.
    pub idle_timeout: Duration,
    /// The longest time for which a connection may accept no bytes of a response. Default: 60 s.
    pub send_timeout: Duration,
    /// The time that running requests get at shutdown. Default: 20 s.
    pub shutdown_timeout: Duration,
}

impl Default for ConnectionLimits {
    fn default() -> Self {
        Self {
            connections: 10_000,
            overload_connections: 64,
            header_timeout: Duration::from_secs(10),
            idle_timeout: Duration::from_secs(30),
            send_timeout: Duration::from_mins(1),
            // Kubernetes kills a process after 30 s.
            shutdown_timeout: Duration::from_secs(20),
        }
    }
}
