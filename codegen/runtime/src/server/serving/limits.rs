//! Limits of connections.

use std::time::Duration;

/// How many connections a server accepts, how much it buffers for them, and how long it waits for
/// them.
///
/// The server looks at its connections at intervals, so one may outlast a timeout by up to a
/// quarter. Time in which the process is suspended does not count.
///
/// ```
/// let mut limits = counterpart::server::ConnectionLimits::default();
/// limits.idle_timeout = std::time::Duration::from_secs(75);
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ConnectionLimits {
    /// Connections that are served at the same time. Default: 10,000.
    ///
    /// [`serve`](super::serve) raises the soft limit on open files for them, and serves fewer if
    /// the hard limit is too low.
    pub connections: usize,
    /// Further connections, whose requests get the status 503. Still more wait in the listen queue.
    /// Default: 64.
    pub overload_connections: usize,
    /// The memory for the bodies that services receive, the values that they decode, and responses
    /// that are not sent yet. Default: 512 MiB.
    ///
    /// The last message that is admitted may exceed the limit, so it does not limit a single
    /// upload. While it is reached, bodies and responses to `GET` get the response for overload if
    /// their connection would hold over 64 KiB, and so do all streamed responses to `GET`.
    /// Responses to other methods are not refused; while they overdraw the reserve of an eighth,
    /// all requests except `GET` and `HEAD` are. Each connection needs up to 512 KiB more, or 2 MiB
    /// with HTTP/2.
    pub buffered_bytes: usize,
    /// The header fields of a request in HTTP/1, beyond which it gets the status 431. Default: 400;
    /// at most 16,384.
    ///
    /// Every request pays about 10 instructions for each allowed field, unless the limit is at most
    /// 100, that of `axum::serve`. A small request then takes 12 % fewer instructions, and one with
    /// over 100 fields gets a 431 without a body.
    pub header_fields: usize,
    /// The time in which the header section of the first request must arrive. Default: 10 s.
    pub header_timeout: Duration,
    /// The time in which that of each further request must arrive. It should be longer than a proxy
    /// keeps idle connections. Default: 30 s.
    pub idle_timeout: Duration,
    /// The longest time for which a caller may accept no bytes of a response. Default: 60 s.
    pub send_timeout: Duration,
    /// The time for which the server goes on accepting requests after the signal to shut down,
    /// until a balancer has stopped sending them. Responses of HTTP/1 close their connections
    /// meanwhile. The server does not tell the balancer, and requests that still arrive at the end
    /// of the delay can be lost. Default: none.
    pub shutdown_delay: Duration,
    /// The time that running requests get after that. Default: 20 s.
    pub shutdown_timeout: Duration,
}

impl ConnectionLimits {
    /// The default limits, changed so that a balancer in front of the server loses no requests.
    ///
    /// Idle connections stay open for 75 s, since nginx and the balancers of AWS keep theirs for
    /// 60 s. The shutdown begins after 5 s, since Kubernetes still routes requests after SIGTERM.
    pub fn behind_balancer() -> Self {
        Self {
            idle_timeout: Duration::from_secs(75),
            shutdown_delay: Duration::from_secs(5),
            ..Self::default()
        }
    }

    /// Other servers take zero for "unlimited", so it is a likely mistake.
    pub(super) fn warn_of_zeros(&self) {
        for (setting, is_zero, effect) in [
            ("connections", self.connections == 0, "no request is served"),
            (
                "buffered_bytes",
                self.buffered_bytes == 0,
                "streams and messages over 64 KiB are refused",
            ),
            (
                "header_timeout",
                self.header_timeout.is_zero(),
                "connections are closed before their first request",
            ),
            (
                "send_timeout",
                self.send_timeout.is_zero(),
                "responses are cut as soon as they have to wait",
            ),
        ] {
            if is_zero {
                tracing::warn!(
                    "`{setting}` is 0, so {effect}; for no limit, use the `MAX` of its type"
                );
            }
        }
        // `MAX` would be bad advice, since every request pays for each allowed field.
        if self.header_fields == 0 {
            tracing::warn!(
                "`header_fields` is 0, so no request of HTTP/1.1 is served; 100 suffices for most \
                 callers"
            );
        }
    }
}

impl Default for ConnectionLimits {
    fn default() -> Self {
        Self {
            connections: 10_000,
            overload_connections: 64,
            buffered_bytes: 512 << 20,
            header_fields: 400,
            header_timeout: Duration::from_secs(10),
            idle_timeout: Duration::from_secs(30),
            send_timeout: Duration::from_secs(60),
            shutdown_delay: Duration::ZERO,
            // Kubernetes kills a process after 30 s.
            shutdown_timeout: Duration::from_secs(20),
        }
    }
}
