//! Tells an HTTP/1 caller that its connection will close because its request wasn't read.
//!
//! hyper closes such a connection, but only decides to after it has sent the response's headers. A
//! client would return the connection to its pool, and lose its next call.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use http_body::{Body as HttpBody, Frame, SizeHint};
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::http::{HeaderValue, Request, Response, StatusCode, Version, header};

type Responding<E> = Pin<Box<dyn Future<Output = Result<Response<Body>, E>> + Send>>;

/// Calls `serve`, and adds `Connection: close` if its response starts before the body has been
/// read. A stream can still read the rest.
#[inline]
pub(crate) fn close_if_unread<E: 'static>(
    request: Request<Body>,
    serve: impl FnOnce(Request<Body>) -> Responding<E>,
) -> Responding<E> {
    if !is_plain_http1(&request) || request.body().is_end_stream() {
        return serve(request);
    }

    let is_read = Arc::<AtomicBool>::default();
    let watch = |inner| Body::new(WatchedBody { inner, is_read: Arc::clone(&is_read) });
    let responding = serve(request.map(watch));
    Box::pin(async move {
        let mut response = responding.await?;
        if !is_read.load(Ordering::Relaxed) {
            close_connection(&mut response);
        }
        Ok(response)
    })
}

/// Makes an HTTP/1 response the last on its connection, unless it switches to another protocol.
pub(crate) fn close_connection<B>(response: &mut Response<B>) {
    if response.status() != StatusCode::SWITCHING_PROTOCOLS {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
}

/// The listener doesn't drain a TLS connection, so closing more of them could lose responses.
#[inline]
fn is_plain_http1(request: &Request<Body>) -> bool {
    #[cfg(all(feature = "server", feature = "tls"))]
    let has_tls = || {
        use tonic::transport::server::{TcpConnectInfo, TlsConnectInfo};
        request.extensions().get::<TlsConnectInfo<TcpConnectInfo>>().is_some()
    };
    #[cfg(not(all(feature = "server", feature = "tls")))]
    let has_tls = || false;

    request.version() < Version::HTTP_2 && !has_tls()
}

/// A request body that sets a flag once it has been read.
struct WatchedBody {
    inner: Body,
    is_read: Arc<AtomicBool>,
}

impl HttpBody for WatchedBody {
    type Data = Bytes;
    type Error = Status;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        let frame = ready!(Pin::new(&mut self.inner).poll_frame(context));
        if frame.is_none() || self.inner.is_end_stream() {
            self.is_read.store(true, Ordering::Relaxed);
        }
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.inner.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.inner.size_hint()
    }
}
