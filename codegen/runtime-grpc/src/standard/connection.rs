//! Builders of tonic, with flow control that makes a sender wait for a slow reader.

#[cfg(feature = "client")]
pub use self::channel::{ConnectError, connect, endpoint};
use crate::{CONNECTION_WINDOW, STREAM_WINDOW};

/// Returns a tonic server builder configured with [`STREAM_WINDOW`] and [`CONNECTION_WINDOW`].
///
/// With tonic's defaults, the connection is dropped if a handler falls behind on many small
/// messages.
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
}

#[cfg(feature = "client")]
mod channel {
    use std::error::Error;
    use std::fmt;

    use tonic::transport::{Channel, Endpoint};

    use super::{CONNECTION_WINDOW, STREAM_WINDOW};

    /// Connects to a server such as `http://127.0.0.1:50051`. See [`endpoint`].
    ///
    /// Fails if the server isn't running yet. To connect on the first call instead, use
    /// `grpc::endpoint(url)?.connect_lazy()`. There's no wait-for-ready option: each call makes one
    /// connection attempt, unless it has a [retry policy](crate::standard::upstream::Retries).
    pub async fn connect(url: impl Into<String>) -> Result<Channel, ConnectError> {
        endpoint(url)?
            .connect()
            .await
            .map_err(|cause| ConnectError::new("cannot connect to the server", cause))
    }

    /// Returns a tonic channel builder configured with [`STREAM_WINDOW`] and [`CONNECTION_WINDOW`].
    ///
    /// With tonic's defaults, the connection is dropped if the client falls behind on many small
    /// messages. `https://` URLs require the `tls` feature, and use the system's root certificates.
    ///
    /// For a Unix socket, use a URL such as `unix:///run/shop.sock`. There's no connect timeout
    /// unless you set one, as in `grpc::endpoint(url)?.connect_timeout(time).connect().await?`.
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
        let is_secure = url.starts_with("https://");
        let endpoint =
            Endpoint::from_shared(url).map_err(|cause| ConnectError::new("invalid URL", cause))?;
        let endpoint = if is_secure { with_tls(endpoint)? } else { endpoint };
        Ok(endpoint
            .initial_stream_window_size(STREAM_WINDOW)
            .initial_connection_window_size(CONNECTION_WINDOW))
    }

    #[cfg(feature = "tls")]
    fn with_tls(endpoint: Endpoint) -> Result<Endpoint, ConnectError> {
        let config = tonic::transport::ClientTlsConfig::new().with_enabled_roots();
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
