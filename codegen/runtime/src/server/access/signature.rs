//! Checks of signatures, which need the bytes of a body before anything parses them.

use crate::message::raw_request::RawRequest;
use crate::server::context::{sent_path, sent_uri};
use crate::server::handling::guard::guarded;
use crate::server::refusals::rejection::{Rejection, RejectionKind};
use crate::server::routing::layers::Entered;
use crate::server::running::finish;
use crate::server::service::Service;
use crate::server::surface::{Fault, Operation, ServiceError};
use crate::server::{content::receive, refusals::response_text, request_id};
use axum::body::Body;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use bytes::Bytes;
use http::header::WWW_AUTHENTICATE;
use http::request::Parts;
use std::future::ready;
use std::sync::Arc;

pub(crate) type SignatureCheck = dyn Fn(&RawRequest<'_>) -> bool + Send + Sync;

/// The extension of requests whose body was received in one piece.
#[derive(Clone)]
pub(crate) struct RawBody(pub(crate) Bytes);

/// Marks a webhook [`Service`] or [`Receiver`](crate::webhooks::Receiver) that can't be served yet.
///
/// Anyone who knows a receiver's URL can send it a forged event, so call `with_signature_check`
/// first. If the sender doesn't sign its requests, or a layer verifies them, call
/// `without_signature_check` instead.
///
/// ```compile_fail,E0277
/// # use counterpart::server::{NeedsSignatureCheck, Service};
/// # use counterpart::webhooks::Receiver;
/// fn app(service: Service<NeedsSignatureCheck>) -> axum::Router {
///     let receiver = Receiver::select(service, |request| request.property("type"));
///     axum::Router::new().route_service("/hooks", receiver)
/// }
/// ```
#[derive(Debug, Clone, Copy)]
pub enum NeedsSignatureCheck {}

impl Service<NeedsSignatureCheck> {
    /// Serves the webhooks without verifying any signatures.
    #[must_use]
    pub fn without_signature_check(self) -> Service {
        self.into_state()
    }
}

impl<S> Service<S> {
    /// Verifies request signatures for the selected operations, before checking credentials,
    /// parameters or bodies. If `is_valid` returns `false`, the server responds with 401. For
    /// webhooks, use a [`Receiver`](crate::webhooks::Receiver) instead.
    ///
    /// Request bodies for these operations are buffered in memory, up to the body limit.
    ///
    /// ```
    /// # use counterpart::server::Service;
    /// # fn verify(_: &[u8], _: &str) -> bool { false }
    /// fn with_signed_orders(service: Service) -> Service {
    ///     service.with_signature_check(
    ///         |operation| operation.id == api::operation_ids::ORDER_REPOSITORY,
    ///         |request| request.header("x-signature").is_some_and(|signature| verify(request.body(), signature)),
    ///     )
    /// }
    /// ```
    ///
    /// The handler receives the decoded body as usual, and can read the original bytes with
    /// `call.raw_body()`. If that's all you need, pass a function that always returns `true`.
    #[must_use]
    #[track_caller]
    pub fn with_signature_check(
        self,
        selects: impl Fn(&Operation) -> bool,
        is_valid: impl Fn(&RawRequest<'_>) -> bool + Send + Sync + 'static,
    ) -> Service {
        let check: Arc<SignatureCheck> = Arc::new(is_valid);
        self.into_state().with_layers(selects, |router| {
            router.layer(from_fn_with_state(check.clone(), check_operation))
        })
    }
}

impl Service {
    /// Makes this the service of a webhook router.
    #[doc(hidden)]
    #[must_use]
    pub fn for_webhooks(self) -> Service<NeedsSignatureCheck> {
        self.into_state()
    }

    /// Receives a whole body.
    pub(crate) async fn receive_raw(
        &self,
        parts: &Parts,
        body: Body,
        limit: Option<u64>,
    ) -> Result<Bytes, Rejection> {
        let options = &self.inner.options;
        let limit = limit.unwrap_or(options.body_limit);
        receive::check_length(&body, limit)?;
        receive::whole(body, &parts.extensions, limit, options).await
    }

    /// The response to a request that is rejected before the phases of an operation.
    pub(crate) fn reject(
        &self,
        operation: Option<&'static Operation>,
        parts: &Parts,
        rejection: Rejection,
    ) -> Response {
        let has_unread_body = matches!(
            rejection.kind,
            RejectionKind::Fault(Fault::TooLarge)
                | RejectionKind::Service(ServiceError::RequestTimeout)
        );
        let id = request_id::of(&parts.headers, self.inner.options.accepts_request_ids);
        let mut response =
            self.inner.error_context(operation, sent_path(parts), id.as_str()).response(rejection);
        if let Some(operation) = operation {
            response.extensions_mut().insert(operation);
        }
        finish(response, parts, &id, has_unread_body)
    }
}

async fn check_operation(
    State(check): State<Arc<SignatureCheck>>,
    request: Request,
    next: Next,
) -> Response {
    let Some(Entered { service, operation, .. }) = request.extensions().get().cloned() else {
        return crate::server::routing::layers::without_extensions();
    };
    let operation = service.surface().operations.iter().find(|own| own.id == operation);
    let (parts, body) = request.into_parts();
    let checked = async {
        let bytes =
            service.receive_raw(&parts, body, operation.and_then(|own| own.body_limit)).await?;
        let is_valid = inspect(&parts, &bytes, &*check).await?;
        if is_valid { Ok(bytes) } else { Err(wrong_signature(None)) }
    };
    match checked.await {
        Ok(bytes) => next.run(with_raw_body(parts, bytes)).await,
        Err(rejection) => service.reject(operation, &parts, rejection),
    }
}

/// Calls a function of the application, and catches its panic.
pub(crate) async fn inspect<T: Send + 'static>(
    parts: &Parts,
    body: &[u8],
    function: &(dyn Fn(&RawRequest<'_>) -> T + Send + Sync),
) -> Result<T, Rejection> {
    let request = RawRequest { parts, uri: sent_uri(parts), body };
    guarded(|| Box::pin(ready(function(&request)))).await.map_err(Rejection::from)
}

/// `response` is the index of the prepared response, if no operation decides it.
pub(crate) fn wrong_signature(response: Option<usize>) -> Rejection {
    let fault = Fault::Unauthenticated;
    let kind =
        response.map_or(RejectionKind::Fault(fault), |index| RejectionKind::Prepared(index, fault));
    // Otherwise the challenge would ask for a bearer token.
    Rejection::new(kind, response_text::WRONG_SIGNATURE).advising(WWW_AUTHENTICATE, "Signature")
}

pub(crate) fn with_raw_body(mut parts: Parts, bytes: Bytes) -> Request {
    parts.extensions.insert(RawBody(bytes.clone()));
    Request::from_parts(parts, Body::from(bytes))
}
