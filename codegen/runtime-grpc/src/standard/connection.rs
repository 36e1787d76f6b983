//! Builders of tonic, with flow control that makes a sender wait for a slow reader.

#[cfg(feature = "client")]
pub use self::channel::{ConnectError, connect, endpoint};
use crate::{CONNECTION_WINDOW, STREAM_WINDOW};

/// Returns tonic's builder for a server, with [`STREAM_WINDOW`] and [`CONNECTION_WINDOW`].
///
/// With tonic's own defaults, a handler that is slow to read many small messages loses the
/// connection.
///
/// To serve on a tokio `TcpListener` that you have bound, pass
/// `TcpIncoming::from(listener).with_nodelay(Some(true))` to `serve_with_incoming`. `TcpIncoming`
/// is in `tonic::transport::server`. `serve_with_incoming` ignores the builder's settings for TCP,
/// and without `with_nodelay` a small call can take 40 ms longer. No setting closes a connection
/// because it is idle.
///
/// For a Unix socket, pass a stream of connections to `serve_with_incoming`. For several addresses,
/// run a server for each, with clones of the services, which share their handlers.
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
    /// It fails if the server is not running yet. To connect with the first call instead, use
    /// `grpc::endpoint(url)?.connect_lazy()`. No option makes a call wait until the server is
    /// ready. Each call tries to connect once, without a backoff, so repeat it after a pause.
    pub async fn connect(url: impl Into<String>) -> Result<Channel, ConnectError> {
        endpoint(url)?
            .connect()
            .await
            .map_err(|cause| ConnectError::new("cannot connect to the server", cause))
    }

    /// Returns tonic's builder for a channel, with [`STREAM_WINDOW`] and [`CONNECTION_WINDOW`].
    ///
    /// With tonic's own defaults, a caller that is slow to read many small messages loses the
    /// connection. `https://` needs the feature `tls`, and trusts the certificates of the system.
    ///
    /// A Unix socket has a URL such as `unix:///run/shop.sock`. Connecting has no time limit unless
    /// you set one, as in `grpc::endpoint(url)?.connect_timeout(time).connect().await?`.
    ///
    /// A channel does not tell whether it is connected, so make a call to find out, such as a
    /// health check. It has no `close` either: the connection ends when you have dropped all its
    /// clones, clients and streams.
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

    /// A URL is invalid, or its server cannot be reached.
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
