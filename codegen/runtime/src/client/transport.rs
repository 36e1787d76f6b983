//! The interface between clients and the network.

use super::error::TransportError;
use crate::message::body::Body;
use std::pin::Pin;
use std::sync::Arc;

/// The future of a response.
pub type TransportFuture<'t> =
    Pin<Box<dyn Future<Output = Result<http::Response<Body>, TransportError>> + Send + 't>>;

/// Sends requests to a server. The request target contains no host, because the transport knows its
/// server.
///
/// Implement it to use hyper, a tower service or the HTTP functions of a WebAssembly host, or to
/// return prepared responses in tests. Pass your value to `Client::new`. The generated crate then
/// needs only its feature `client`.
///
/// `Body` is an `http_body::Body`, and `Body::from_http` converts that of your library. Return a
/// failure as `TransportError::new(error)`, or as `TransportError::not_sent(error)` if nothing was
/// sent, so that even a `POST` is repeated.
///
/// In a browser, write a transport for other options of `fetch`, such as cookies for another
/// origin. Its future has to be `Send`, so wrap it in a `SendWrapper` of the crate `send_wrapper`.
///
/// This transport logs the requests of another one:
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
    /// Sends a request. The future completes as soon as the header fields of the response have
    /// arrived.
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_>;

    /// The scheme, host, port and path that precede every request target, without credentials and
    /// query.
    ///
    /// A [list](super::ListItems) compares the URL of the next page with it. Without it, a list
    /// only takes the query from an absolute URL, and refuses one with another path. A transport
    /// that wraps another one should pass it on.
    fn base_url(&self) -> Option<http::Uri> {
        None
    }

    /// Returns true if [`send`](Self::send) can make several requests, because it repeats them or
    /// follows redirects.
    ///
    /// The last response then proves nothing about the first request, so no
    /// [`Verdict`](super::Verdict) rules out an effect. A transport that wraps another one should
    /// pass it on.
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
