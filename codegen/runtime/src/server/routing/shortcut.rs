//! The application of [`serve`](crate::server::serve). If it is a plain [`Service`], most requests skip
//! axum's router.
//!
//! The router searches the path a second time, clones its route, and adds three extensions to the
//! request. That takes about 7,000 instructions. A request skips it only if it would have led
//! straight to the service, so the responses are the same. Handlers that ask for the router's
//! extensions still get them, from [`SkippedRouter`].
//!
//! No layer can see such a request or its response. They therefore get no extensions for the peer
//! and the operation, which saves four allocations.

use super::router::SkippedRouter;
use crate::server::receiver::Receiver;
use crate::server::running::ResponseFuture;
use crate::server::service::Service;
use crate::server::serving::Peer;
use crate::server::surface::Operation;
use axum::body::Body;
use http::header::CONTENT_LENGTH;
use http::{HeaderValue, Method, Request, Response, StatusCode};
use std::convert::Infallible;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use tower_service::Service as _;

/// An application that [`serve`](crate::server::serve()) accepts: a [`Service`], an
/// [`axum::Router`] or a webhook [`Receiver`].
///
/// This trait is sealed. To serve a custom type, convert it into an `axum::Router` first, and pass
/// its service to [`with_refusals_of`](crate::server::Serve::with_refusals_of).
#[diagnostic::on_unimplemented(
    message = "`serve` can't serve `{Self}`",
    label = "expected a `Service`, an `axum::Router` or a webhook `Receiver`",
    note = "call `into_service()` on a generated router, `with_state` on an axum router that needs \
            state, or `axum::Router::from` on a custom type",
    note = "for webhooks, call `with_signature_check` or `without_signature_check`"
)]
pub trait Servable: Into<axum::Router> + sealed::Sealed {}

impl Servable for Service {}
impl Servable for axum::Router {}
impl Servable for Receiver {}

mod sealed {
    use super::{Receiver, Service};

    pub trait Sealed {
        /// The service, if the application is nothing else.
        fn plain_service(&self) -> Option<Service> {
            None
        }
    }

    impl Sealed for Service {
        fn plain_service(&self) -> Option<Service> {
            Some(self.clone())
        }
    }

    impl Sealed for axum::Router {}
    impl Sealed for Receiver {}
}

pub(crate) struct App {
    router: Arc<axum::Router>,
    /// The service, if the router has nothing else.
    pub(crate) service: Option<Service>,
}

impl App {
    pub(crate) fn new(app: impl Servable) -> Self {
        let service = app.plain_service();
        // With its state, a router builds its layers once instead of for each request.
        Self { router: Arc::new(app.into().with_state(())), service }
    }

    #[inline]
    pub(crate) fn call(&self, mut request: Request<Body>, peer: Peer) -> AppFuture {
        // axum has rules of its own for `HEAD`, `CONNECT` and methods that it does not know.
        let is_usual = matches!(
            *request.method(),
            Method::GET | Method::POST | Method::PUT | Method::PATCH | Method::DELETE
        );
        if let Some(service) = self.service.as_ref().filter(|_| is_usual)
            && let Some(target) = service.find_straight(request.method(), request.uri())
        {
            let (parts, body) = request.into_parts();
            let skipped = SkippedRouter::new(Arc::downgrade(&self.router), peer);
            return AppFuture::Straight(service.start(target, parts, body, Some(skipped)));
        }
        peer.add_to(request.extensions_mut());
        // A router is always ready, so it needs no `poll_ready`.
        AppFuture::Routed(Box::pin(axum::Router::clone(&self.router).call(request)))
    }
}

pub(crate) enum AppFuture {
    Straight(ResponseFuture),
    /// Without the box, each request would copy this large future several times.
    Routed(Pin<Box<axum::routing::future::RouteFuture<Infallible>>>),
}

impl AppFuture {
    pub(crate) fn ready(response: Response<Body>) -> Self {
        Self::Straight(ResponseFuture::ready(response))
    }

    /// The operation of a request that has skipped the router. Other responses have theirs among
    /// their extensions.
    pub(crate) fn operation(&self) -> Option<&'static Operation> {
        let Self::Straight(response) = self else { return None };
        Some(response.context()?.operation())
    }
}

impl Future for AppFuture {
    type Output = Response<Body>;

    #[inline]
    fn poll(mut self: Pin<&mut Self>, task: &mut Context<'_>) -> Poll<Response<Body>> {
        match &mut *self {
            Self::Routed(response) => {
                let Ok(mut response) = ready!(response.as_mut().poll(task));
                // This undoes what axum adds. Hiding the length from axum would make a layer for
                // compression send a body.
                if has_no_content(response.status())
                    && response.headers().get(CONTENT_LENGTH).is_some_and(|length| length == "0")
                {
                    response.headers_mut().remove(CONTENT_LENGTH);
                }
                Poll::Ready(response)
            }
            Self::Straight(response) => {
                let Ok(mut response) = ready!(Pin::new(response).poll(task));
                // axum announces every known length. hyper does that too, except for an empty body
                // in HTTP/2.
                if http_body::Body::size_hint(response.body()).exact() == Some(0)
                    && !has_no_content(response.status())
                {
                    response
                        .headers_mut()
                        .entry(CONTENT_LENGTH)
                        .or_insert(const { HeaderValue::from_static("0") });
                }
                Poll::Ready(response)
            }
        }
    }
}

/// A 204 must have no `Content-Length`, and a 304 only that of the resource (RFC 9110, 8.6).
fn has_no_content(status: StatusCode) -> bool {
    matches!(status, StatusCode::NO_CONTENT | StatusCode::NOT_MODIFIED)
}
