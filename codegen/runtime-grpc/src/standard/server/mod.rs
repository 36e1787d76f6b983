//! Serves the handlers of a service.

mod call;
mod exchange;
mod failure;
#[cfg(all(feature = "client", feature = "server"))]
mod in_process;
mod response;
mod shared;
mod streams;
mod traced;

use std::any::Any;
use std::convert::Infallible;
use std::fmt;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

use bytes::Bytes;
use counterpart_formats::coverage::server_type;
use tonic::Status;
use tonic::body::Body;
use tonic::codec::{Codec, CompressionEncoding};
use tonic::codegen::{Body as HttpBody, Service, StdError, http};
use tonic::server::{Grpc, NamedService};

pub use self::call::Call;
pub use self::exchange::{Exchange, ResponseFuture};
use self::failure::BackendStatuses;
pub use self::failure::{Failure, Internal, unimplemented};
pub use self::shared::SharedHandlers;
pub use self::streams::{Interrupted, Receiver, Sender};
use super::StatusError;
use super::decoded_size::{DEFAULT_LIMIT, DecodedLimit, MessageSizes};

/// The generated choice of a handler for each method of a service.
pub trait Routes: Send + Sync + 'static {
    /// The full name of the service.
    const SERVICE: &'static str;

    /// Calls the handler.
    fn route(self: Arc<Self>, exchange: Exchange) -> ResponseFuture;
}

/// A service with its handlers. It is a service of tower, so layers and tonic's interceptors can
/// wrap it.
///
/// A handler is dropped when its caller leaves or the deadline passes. Spawn a task for work that
/// has to be completed.
///
/// A generated server sends these statuses whether or not a method declares them:
///
/// | status | cause |
/// |---|---|
/// | that of the authenticator | it refused the call, before anything was decoded |
/// | `INVALID_ARGUMENT` | a message of the request violates its rules |
/// | `OUT_OF_RANGE` | a message exceeds its size limit |
/// | `ABORTED` | the request stream was cut off |
/// | `DEADLINE_EXCEEDED` | the caller's deadline has passed |
/// | `UNIMPLEMENTED` | the method is unknown or has no handler, or the compression is refused |
/// | `INTERNAL` | a message does not decode |
/// | `INTERNAL` | the handler panicked or failed with an undeclared error |
///
/// The caller never receives the message of a panic. The server logs it.
pub struct Server<R> {
    routes: Arc<R>,
    settings: Arc<Settings>,
}

type Authentication =
    Pin<Box<dyn Future<Output = Result<Box<dyn Any + Send + Sync>, Status>> + Send>>;

#[derive(Clone, Default)]
struct Settings {
    /// The type of the routes, by which `counterpart coverage` recognizes test doubles.
    routes_type: &'static str,
    authenticator: Option<Arc<dyn Fn(Call) -> Authentication + Send + Sync>>,
    backend_statuses: BackendStatuses,
    accepted_encodings: Vec<CompressionEncoding>,
    sent_encodings: Vec<CompressionEncoding>,
    max_request_size: Option<usize>,
    max_response_size: Option<usize>,
    decoded_limit: Option<DecodedLimit>,
}

impl<R: Routes> Server<R> {
    #[doc(hidden)]
    pub fn new(routes: R) -> Self {
        let settings = Settings { routes_type: server_type(&routes), ..Settings::default() };
        Self { routes: Arc::new(routes), settings: Arc::new(settings) }
    }

    /// Gives [`decoded_limit`](Self::decoded_limit) its default. Generated code calls this.
    #[doc(hidden)]
    #[must_use]
    pub fn with_message_sizes(self, sizes: &'static MessageSizes) -> Self {
        let limit = DecodedLimit { sizes, bytes: DEFAULT_LIMIT };
        self.with(|settings| settings.decoded_limit = Some(limit))
    }

    /// Runs a function before the request is decoded. Handlers get its value from [`Call::caller`],
    /// and its error ends the call, also for methods that do not declare that error.
    #[must_use]
    pub fn authenticate<C, F>(
        self,
        authenticator: impl Fn(Call) -> F + Send + Sync + 'static,
    ) -> Self
    where
        C: Any + Send + Sync,
        F: Future<Output = Result<C, Failure<StatusError>>> + Send + 'static,
    {
        let erased = move |call: Call| -> Authentication {
            let authenticating = authenticator(call.clone());
            Box::pin(async move {
                let caller = authenticating.await.map_err(|failure| failure.into_status(&call))?;
                Ok(Box::new(caller) as Box<dyn Any + Send + Sync>)
            })
        };
        self.with(|settings| settings.authenticator = Some(Arc::new(erased)))
    }

    /// Treats a `tonic::Status` from another call as an internal failure: it is logged, and the
    /// caller receives `INTERNAL`. This is the default, except for crates with an interface before
    /// `v4`.
    ///
    /// Otherwise `?` passes on the code and message of a backend, whose `UNAUTHENTICATED` is not
    /// about this caller. Every `Status` with metadata or a source counts as received, because
    /// tonic does not mark them. To send metadata of your own, use [`Call::edit_trailers`] or
    /// [`Problem::with_metadata`](super::Problem::with_metadata).
    #[must_use]
    pub fn mask_backend_statuses(self) -> Self {
        self.with(|settings| settings.backend_statuses = BackendStatuses::Masked)
    }

    /// Sends the code, message and details of a `tonic::Status` from another call, if it is one of
    /// the method's errors. That suits a proxy, whose callers are those of the backend.
    ///
    /// The headers and trailers of the other call are not sent. There is one exception: in tonic's
    /// own client, a status that ends a response stream or follows a response message looks exactly
    /// like a constructed one, so its trailers are sent.
    ///
    /// A `Status` that the handler has constructed is sent with its metadata. A `CallError` of a
    /// generated client stays `INTERNAL`.
    #[must_use]
    pub fn forward_backend_statuses(self) -> Self {
        self.with(|settings| settings.backend_statuses = BackendStatuses::Sent)
    }

    /// Accepts requests that are compressed in this way.
    #[must_use]
    pub fn accept_compressed(self, encoding: CompressionEncoding) -> Self {
        self.with(|settings| settings.accepted_encodings.push(encoding))
    }

    /// Compresses responses in this way for callers that accept it.
    ///
    /// The service then compresses all its messages, whatever the method or the size.
    #[must_use]
    pub fn send_compressed(self, encoding: CompressionEncoding) -> Self {
        self.with(|settings| settings.sent_encodings.push(encoding))
    }

    /// Limits the size of a received message, in bytes. The default is 4 MiB.
    #[must_use]
    pub fn max_decoding_message_size(self, limit: usize) -> Self {
        self.with(|settings| settings.max_request_size = Some(limit))
    }

    /// Limits the memory for the lists, maps and boxes of a received message, in bytes. A larger
    /// one gets `OUT_OF_RANGE` before it is decoded. The default is 128 MiB.
    ///
    /// Code that is generated for an interface before `v4` has no such limit.
    #[must_use]
    pub fn decoded_limit(self, bytes: usize) -> Self {
        self.with(|settings| {
            if let Some(limit) = &mut settings.decoded_limit {
                limit.bytes = bytes;
            } else {
                tracing::warn!("`decoded_limit` has no effect before the interface `v4`");
            }
        })
    }

    /// Limits the size of a sent message, in bytes. By default there is no limit.
    #[must_use]
    pub fn max_encoding_message_size(self, limit: usize) -> Self {
        self.with(|settings| settings.max_response_size = Some(limit))
    }

    fn with(mut self, change: impl FnOnce(&mut Settings)) -> Self {
        change(Arc::make_mut(&mut self.settings));
        self
    }
}

impl Settings {
    fn apply<C: Codec>(&self, mut grpc: Grpc<C>) -> Grpc<C> {
        grpc = self.accepted_encodings.iter().copied().fold(grpc, Grpc::accept_compressed);
        grpc = self.sent_encodings.iter().copied().fold(grpc, Grpc::send_compressed);
        grpc = self.max_request_size.into_iter().fold(grpc, Grpc::max_decoding_message_size);
        self.max_response_size.into_iter().fold(grpc, Grpc::max_encoding_message_size)
    }
}

impl<R: Routes, B> Service<http::Request<B>> for Server<R>
where
    B: HttpBody<Data = Bytes> + Send + 'static,
    B::Error: Into<StdError>,
{
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = ResponseFuture;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: http::Request<B>) -> ResponseFuture {
        #[cfg(feature = "rest")]
        if let Some(limit) = self.settings.max_request_size
            && let Some(body_limit) = request.extensions().get::<crate::rest::BodyLimit>()
        {
            body_limit.set(limit);
        }
        let is_ours = call::split_path(request.uri().path()).0 == R::SERVICE;
        let exchange = Exchange::new(request.map(Body::new), Arc::clone(&self.settings));
        if is_ours { Arc::clone(&self.routes).route(exchange) } else { exchange.unknown() }
    }
}

impl<R: Routes> NamedService for Server<R> {
    const NAME: &'static str = R::SERVICE;
}

impl<R> Clone for Server<R> {
    fn clone(&self) -> Self {
        Self { routes: Arc::clone(&self.routes), settings: Arc::clone(&self.settings) }
    }
}

impl<R: Routes> fmt::Debug for Server<R> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Server")
            .field("service", &R::SERVICE)
            .field("settings", &self.settings)
            .finish_non_exhaustive()
    }
}

impl fmt::Debug for Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Settings")
            .field("authenticates", &self.authenticator.is_some())
            .finish_non_exhaustive()
    }
}
