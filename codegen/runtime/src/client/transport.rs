//! The interface between clients and the network.

use super::error::TransportError;
use crate::message::body::Body;
use std::pin::Pin;
use std::sync::Arc;

/// How long a transport keeps an idle connection. Our servers close theirs after 30 seconds, and a
/// request that crosses such a close has an unknown outcome.
#[cfg(any(feature = "plain-http", feature = "reqwest-no-tls"))]
#[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
pub(super) const IDLE_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(25);

/// The response future returned by a transport.
pub type TransportFuture<'t> =
    Pin<Box<dyn Future<Output = Result<http::Response<Body>, TransportError>> + Send + 't>>;

/// Sends HTTP requests to a server. Request URIs don't include a host, because the transport
/// already knows where to send them.
///
/// Implement this trait to use hyper, a tower service or a WebAssembly host's HTTP functions, or to
/// return canned responses in tests. Pass your transport to `Client::new`. The generated crate then
/// only needs its `client` feature.
///
/// `Body` implements `http_body::Body`, and `Body::from_http` wraps your library's body type.
/// Report failures with `TransportError::new(error)`. If nothing was sent, use
/// `TransportError::not_sent(error)`, which allows even a `POST` to be retried.
///
/// In a browser, write a transport if you need other `fetch` options, such as cross-origin cookies.
/// Its future must be `Send`, so wrap it in a `SendWrapper` from the `send_wrapper` crate.
///
/// This example wraps another transport to log its requests:
///
/// ```
/// use counterpart::Body;
/// use counterpart::client::{PlainHttpTransport, Transport, TransportFuture};
///
/// struct Logged<T>(T);
///
/// impl<T: Transport> Transport for Logged<T> {
///     fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
///         Box::pin(async move {
///             let method = request.method().clone();
///             let response = self.0.send(request).await?;
///             tracing::info!(%method, status = %response.status());
///             Ok(response)
///         })
///     }
///
///     fn base_url(&self) -> Option<http::Uri> {
///         self.0.base_url()
///     }
///
///     fn may_send_again(&self) -> bool {
///         self.0.may_send_again()
///     }
/// }
///
/// let transport = Logged(PlainHttpTransport::new("http://git.example/api/v1"));
/// let client = gitea::client::Client::new(transport);
/// ```
pub trait Transport: Send + Sync {
    /// Sends a request. The future completes as soon as the response headers arrive.
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_>;

    /// Returns the scheme, host, port and path that are prepended to every request, without any
    /// credentials or query.
    ///
    /// [Pagination](super::ListItems) checks next-page URLs against this. If it's `None`, only the
    /// query of an absolute URL is used, and URLs with a different path are rejected. Wrapper
    /// transports should delegate this method.
    fn base_url(&self) -> Option<http::Uri> {
        None
    }

    /// Returns `true` if [`send`](Self::send) may make more than one request, because it retries or
    /// follows redirects.
    ///
    /// In that case, the last response says nothing about the first request, so a
    /// [`Verdict`](super::Verdict) can't rule out side effects. Wrapper transports should delegate
    /// this method.
    fn may_send_again(&self) -> bool {
        false
    }

    /// The way to a URL, which can be relative to the base URL, for requests of OAuth tokens. It is
    /// `None` unless the transport can reach other servers, and is known to follow no redirects.
    #[doc(hidden)]
    fn destination_of_url(&self, _url: &str) -> Option<Destination> {
        None
    }

    /// Returns true if requests stay in this process, where a delay between attempts has no use.
    #[doc(hidden)]
    fn is_in_process(&self) -> bool {
        false
    }
}

/// A transport for the origin of a URL, and the path and query of that URL.
#[doc(hidden)]
#[derive(Clone)]
pub struct Destination {
    pub transport: Arc<dyn Transport>,
    pub target: String,
}

impl<T: Transport + ?Sized> Transport for Arc<T> {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        (**self).send(request)
    }

    fn destination_of_url(&self, url: &str) -> Option<Destination> {
        (**self).destination_of_url(url)
    }

    fn base_url(&self) -> Option<http::Uri> {
        (**self).base_url()
    }

    fn may_send_again(&self) -> bool {
        (**self).may_send_again()
    }

    fn is_in_process(&self) -> bool {
        (**self).is_in_process()
    }
}

impl<T: Transport + ?Sized> Transport for Box<T> {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        (**self).send(request)
    }

    fn destination_of_url(&self, url: &str) -> Option<Destination> {
        (**self).destination_of_url(url)
    }

    fn base_url(&self) -> Option<http::Uri> {
        (**self).base_url()
    }

    fn may_send_again(&self) -> bool {
        (**self).may_send_again()
    }

    fn is_in_process(&self) -> bool {
        (**self).is_in_process()
    }
}
