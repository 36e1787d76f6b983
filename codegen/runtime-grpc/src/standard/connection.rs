//! tonic's builders, with settings that survive slow readers, cancellations and dead peers.

#[cfg(feature = "client")]
pub use self::channel::{ConnectError, connect, endpoint};
use crate::{CONNECTION_WINDOW, STREAM_WINDOW};

/// A client's HTTP/2 stream window, which is tonic's default.
#[cfg(feature = "client")]
const CLIENT_WINDOW: u32 = 2 * STREAM_WINDOW;

/// How many calls a connection may cancel before the server has started them. Beyond that, h2
/// suspects a rapid reset attack, and closes the connection with all of its other calls. A busy
/// server exceeds h2's default of 20 with ordinary timeouts.
#[cfg(feature = "server")]
const MAX_EARLY_RESETS: usize = 1000;

/// Returns a tonic server builder configured with [`STREAM_WINDOW`] and [`CONNECTION_WINDOW`].
///
/// With tonic's defaults, the connection is dropped if a handler falls behind on many small
/// messages, or if 21 calls time out before a busy server starts them.
///
/// To serve on TCP, pass [`incoming(listener)`](super::incoming) to `serve_with_incoming`. tonic
/// closes idle HTTP/1 connections after 30 seconds, and has no setting for that.
///
/// The builder's `timeout` applies to all calls, even if the client doesn't set a deadline. This is
/// tonic's timeout, so it reports `CANCELLED` and only runs until the response starts.
///
/// For a Unix socket, pass a stream of connections to `serve_with_incoming`. To listen on several
/// addresses, run one server per address and clone the services. Clones share their handlers.
#[cfg(feature = "server")]
pub fn server() -> tonic::transport::Server {
    tonic::transport::Server::builder()
        .initial_stream_window_size(STREAM_WINDOW)
        .initial_connection_window_size(CONNECTION_WINDOW)
        .http2_max_pending_accept_reset_streams(Some(MAX_EARLY_RESETS))
}

#[cfg(feature = "client")]
mod channel {
    use std::error::Error;
    use std::fmt;
    use std::time::Duration;

    use tonic::transport::{Channel, Endpoint};

    use super::{CLIENT_WINDOW, CONNECTION_WINDOW};

    /// The limit for connecting, and again for the TLS handshake. It's gRPC's usual one.
    const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);
    /// The silence after which a connection with calls is pinged. By default, grpc-go and gRPC C
    /// core disconnect a client that pings more often.
    const PING_INTERVAL: Duration = Duration::from_mins(5);

    /// Connects to a server such as `http://127.0.0.1:50051`. See [`endpoint`].
    ///
    /// Fails if the server isn't running yet. To connect on the first call instead, use
    /// `grpc::endpoint(url)?.connect_lazy()`. There's no wait-for-ready option: a call fails if it
    /// can't connect, unless it has a [retry policy](crate::standard::upstream::Retries).
    pub async fn connect(url: impl Into<String>) -> Result<Channel, ConnectError> {
        endpoint(url)?
            .connect()
            .await
            .map_err(|cause| ConnectError::new("cannot connect to the server", cause))
    }

    /// Returns a tonic channel builder configured with [`CONNECTION_WINDOW`].
    ///
    /// With tonic's defaults, the connection is dropped if the client falls behind on many small
    /// messages. `https://` URLs require the `tls` feature, and use the system's root certificates.
    ///
    /// For a Unix socket, use a URL such as `unix:///run/shop.sock`. Other URLs can't have a path,
    /// so give a proxy's path prefix to the client's `with_origin`.
    ///
    /// Connecting and the TLS handshake may take 20 seconds each. During calls, the channel pings a
    /// server that has been silent for five minutes, and replaces the connection if there's no
    /// reply in 20 seconds. To change that, call `connect_timeout` or `http2_keep_alive_interval`.
    ///
    /// An endpoint's `timeout` stops when the response starts, and isn't sent to the server.
    /// Generated clients report an endpoint timeout as `DEADLINE_EXCEEDED`.
    ///
    /// A channel doesn't expose its connection state, so test it with a call such as a health
    /// check. There's no `close` method either: the connection closes once all of the channel's
    /// clones, clients and streams are dropped.
    pub fn endpoint(url: impl Into<String>) -> Result<Endpoint, ConnectError> {
        let url = url.into();
        if !["http://", "https://", "unix:"].iter().any(|scheme| url.starts_with(scheme)) {
            return Err(ConnectError {
                reason: "the URL must begin with `http://`, `https://` or `unix:`",
                cause: None,
            });
        }
        let has_host = !url.starts_with("unix:");
        let is_secure = url.starts_with("https://");
        let endpoint =
            Endpoint::from_shared(url).map_err(|cause| ConnectError::new("invalid URL", cause))?;
        // tonic would ignore the path, and call the services at the root.
        if has_host && endpoint.uri().path() != "/" {
            return Err(ConnectError {
                reason: "the URL must not have a path; pass a path prefix to the client's \
                         `with_origin`",
                cause: None,
            });
        }

        let endpoint = if is_secure { with_tls(endpoint)? } else { endpoint };
        Ok(endpoint
            .connect_timeout(CONNECT_TIMEOUT)
            .http2_keep_alive_interval(PING_INTERVAL)
            .initial_stream_window_size(CLIENT_WINDOW)
            .initial_connection_window_size(CONNECTION_WINDOW))
    }

    #[cfg(feature = "tls")]
    fn with_tls(endpoint: Endpoint) -> Result<Endpoint, ConnectError> {
        let config =
            tonic::transport::ClientTlsConfig::new().with_enabled_roots().timeout(CONNECT_TIMEOUT);
        endpoint.tls_config(config).map_err(|cause| ConnectError::new("cannot set up TLS", cause))
    }

    /// Without TLS, tonic would send plain text to an `https://` URL.
    #[cfg(not(feature = "tls"))]
    fn with_tls(_: Endpoint) -> Result<Endpoint, ConnectError> {
        Err(ConnectError { reason: "`https://` needs the Cargo feature `tls`", cause: None })
    }

    /// The error returned when a URL is invalid or the server is unreachable.
    #[derive(Debug)]
    pub struct ConnectError {
        reason: &'static str,
        cause: Option<tonic::transport::Error>,
    }

    impl ConnectError {
        fn new(reason: &'static str, cause: tonic::transport::Error) -> Self {
            Self { reason, cause: Some(cause) }
        }
    }

    impl fmt::Display for ConnectError {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str(self.reason)
        }
    }

    impl Error for ConnectError {
        fn source(&self) -> Option<&(dyn Error + 'static)> {
            self.cause.as_ref().map(|cause| cause as &dyn Error)
        }
    }
}
