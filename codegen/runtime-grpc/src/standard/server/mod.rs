//! Serves the handlers of a service.

mod call;
mod error_mapping;
mod exchange;
mod failure;
#[cfg(all(feature = "client", feature = "server"))]
mod in_process;
mod response;
mod sender;
mod streams;
mod traced;
mod write;

use std::any::Any;
use std::convert::Infallible;
use std::fmt;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

use bytes::Bytes;
use counterpart_core::coverage::server_type;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::{Body as HttpBody, Service, StdError, http};
use tonic::server::NamedService;

pub use self::call::Call;
use self::error_mapping::ErrorMappings;
pub use self::exchange::Exchange;
use self::failure::BackendStatuses;
pub use self::failure::{Failure, Internal, unimplemented};
pub use self::sender::{Responses, Sender};
pub use self::streams::{Interrupted, Receiver};
#[cfg(feature = "server")]
pub use self::write::{unfinished_writes, wait_for_writes};
use super::StatusError;
use crate::decoded_size::MessageSizes;
use crate::receiving::{MessageSettings, ResponseFuture, message_setters, refuse_unless_grpc};
use crate::unread_body::close_if_unread;

/// The generated choice of a handler for each method of a service.
pub trait Routes: Send + Sync + 'static {
    /// The full name of the service.
    const SERVICE: &'static str;

    /// Calls the handler.
    fn route(self: Arc<Self>, exchange: Exchange) -> ResponseFuture;
}

/// A gRPC service backed by your handlers. It's a tower service, so you can wrap it in layers and
/// tonic interceptors.
///
/// A generated server sends these statuses whether or not a method declares them:
///
/// | Status | Cause |
/// |---|---|
/// | the authenticator's status | the authenticator rejected the call, before any decoding |
/// | `INVALID_ARGUMENT` | a request message failed validation |
/// | `OUT_OF_RANGE` | a message exceeds its size limit |
/// | `ABORTED` | the request stream was cut off |
/// | `DEADLINE_EXCEEDED` | the caller's deadline has passed, or a message has [stalled](Self::body_timeout) |
/// | `UNAVAILABLE` | the [memory budget](Self::buffered_bytes) is spent, or too many writes are abandoned |
/// | `UNIMPLEMENTED` | the method is unknown or has no handler, or the compression is rejected |
/// | `INTERNAL` | a message failed to decode |
/// | `INTERNAL` | the handler panicked or failed with an undeclared error |
///
/// Panic messages are logged, but never sent to the caller. A request that isn't a `POST` of
/// `application/grpc` gets the HTTP status 405 or 415.
///
/// # When a caller leaves
///
/// A call is *abandoned* when its caller disconnects or cancels it, or when its deadline expires.
/// A handler is a *write* from the end of its request until its response starts, and an abandoned
/// write keeps running so that it isn't left half done. It continues on a task of its own, outside
/// your layers, so read their task-local values before the first `.await`.
///
/// While a method has 1,000 abandoned writes, its new calls fail with `UNAVAILABLE` before their
/// handlers start. An abandoned write gets five minutes, and five more whenever an older one of its
/// method has finished meanwhile. It's then cancelled with a warning.
///
/// These handlers are dropped at once instead:
///
/// - those that haven't read `None` from their request stream
/// - those that have [opened](Responses::open) their response stream
/// - those of methods with only `GET` routes, or with the `NO_SIDE_EFFECTS` idempotency level
/// - those that have called [`Call::cancel_when_abandoned`]
pub struct Server<R> {
    routes: Arc<R>,
    settings: Arc<Settings>,
}

type Authentication =
    Pin<Box<dyn Future<Output = Result<Box<dyn Any + Send + Sync>, Status>> + Send>>;

#[derive(Clone)]
struct Settings {
    /// The type of the routes, by which `counterpart coverage` recognizes test doubles.
    routes_type: &'static str,
    authenticator: Option<Arc<dyn Fn(Call) -> Authentication + Send + Sync>>,
    backend_statuses: BackendStatuses,
    error_mappings: ErrorMappings,
    messages: Arc<MessageSettings>,
    backlogs: Arc<write::Backlogs>,
}

impl<R: Routes> Server<R> {
    #[doc(hidden)]
    pub fn new(routes: R, sizes: &'static MessageSizes) -> Self {
        let settings = Settings {
            routes_type: server_type(&routes),
            authenticator: None,
            backend_statuses: BackendStatuses::Masked,
            error_mappings: ErrorMappings::default(),
            messages: Arc::new(MessageSettings::new(sizes)),
            backlogs: Arc::default(),
        };
        Self { routes: Arc::new(routes), settings: Arc::new(settings) }
    }

    /// Sets an authenticator, which runs before the request is decoded. Handlers can read its
    /// result with [`Call::caller`]. If it returns an error, the call fails with that error, even
    /// if the method doesn't declare it.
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

    /// Forwards the code, message and details of a `tonic::Status` from an upstream call, if it
    /// matches one of the method's errors. This is useful for a proxy that calls the backend on its
    /// callers' behalf.
    ///
    /// By default, such a status is logged and the caller receives `INTERNAL`, since a backend's
    /// `UNAUTHENTICATED` has nothing to do with your caller. tonic doesn't mark received statuses,
    /// so any `Status` with metadata or a source is assumed to come from upstream. To send your own
    /// metadata, use [`Call::edit_trailers`] or
    /// [`Problem::with_metadata`](super::Problem::with_metadata).
    ///
    /// This method doesn't forward the upstream call's headers and trailers, with one exception. In
    /// tonic's own client, a status that ends a response stream or follows a response message is
    /// indistinguishable from a locally created status, so its trailers are forwarded.
    ///
    /// A `Status` created by the handler is sent with its metadata. A generated client's
    /// `CallError` still becomes `INTERNAL`.
    #[must_use]
    pub fn forward_backend_statuses(self) -> Self {
        self.with(|settings| settings.backend_statuses = BackendStatuses::Sent)
    }

    message_setters!();

    fn message_settings(&mut self) -> &mut MessageSettings {
        Arc::make_mut(&mut Arc::make_mut(&mut self.settings).messages)
    }

    fn with(mut self, change: impl FnOnce(&mut Settings)) -> Self {
        change(Arc::make_mut(&mut self.settings));
        self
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
        let is_ours = call::split_path(request.uri().path()).0 == R::SERVICE;
        // tonic's `GrpcWebLayer` leaves the HTTP version, so its calls can be HTTP/1.
        close_if_unread(request.map(Body::new), |request| {
            if let Some(refusal) = refuse_unless_grpc(&request) {
                return refusal;
            }
            let exchange = Exchange::new(request, Arc::clone(&self.settings));
            if is_ours { Arc::clone(&self.routes).route(exchange) } else { exchange.unknown() }
        })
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
