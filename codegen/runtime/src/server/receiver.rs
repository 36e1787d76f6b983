//! The service of webhooks at a URL that the subscriber has chosen.

use super::access::signature::{
    NeedsSignatureCheck, SignatureCheck, inspect, with_raw_body, wrong_signature,
};
use super::content::receive;
use super::refusals::rejection::Rejection;
use super::refusals::response_text;
use super::service::Service;
use super::surface::{Fault, Operation, ServiceError};
use crate::message;
use crate::message::percent::{Plus, decode};
use crate::message::raw_request::RawRequest;
use axum::extract::Request;
use axum::response::Response;
use http::request::Parts;
use std::convert::Infallible;
use std::fmt;
use std::marker::PhantomData;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

type Selector = dyn Fn(&RawRequest<'_>) -> Option<String> + Send + Sync;

/// An extension with the path by which a service finds the operation, in place of the path of the
/// request.
#[derive(Clone, Copy)]
pub(super) struct SelectedPath(pub(super) &'static str);

/// Receives webhooks at any path, and dispatches them to the service built from a generated
/// `webhooks::receiver::Router`.
///
/// Once you've [chosen whether it verifies signatures](NeedsSignatureCheck), this is a tower
/// service that you can mount with `axum::Router::route_service`. You can also convert it into a
/// router that serves it at every path.
///
/// ```
/// # use counterpart::server::{NeedsSignatureCheck, Service};
/// use counterpart::webhooks::Receiver;
/// # fn verify(_: &[u8], _: &str) -> bool { false }
///
/// fn app(service: Service<NeedsSignatureCheck>) -> axum::Router {
///     let receiver = Receiver::select(service, |request| request.property("type")).with_signature_check(|request| {
///         request.header("x-signature").is_some_and(|signature| verify(request.body(), signature))
///     });
///     axum::Router::new().route_service("/hooks", receiver)
/// }
/// ```
///
/// It buffers the whole body, subject to the service's [`Options`](crate::server::Options),
/// verifies the signature and selects the webhook. The service then validates the request as usual.
///
/// You can also use the webhook service without a `Receiver`. Each webhook is then served under its
/// name, such as `/order.paid`.
#[derive(Clone)]
pub struct Receiver<S = ()> {
    service: Service,
    choice: Choice,
    check: Option<Arc<SignatureCheck>>,
    state: PhantomData<S>,
}

#[derive(Clone)]
enum Choice {
    /// The webhook with this path.
    One(&'static str),
    Selected(Arc<Selector>),
}

impl Receiver<NeedsSignatureCheck> {
    /// Creates a receiver for the single webhook whose request type is `Q`:
    /// `Receiver::one::<OrderPaidRequest>(service)`.
    pub fn one<Q: message::Request>(service: Service<impl Sized>) -> Self {
        Self::new(service.into_state(), Choice::One(Q::SPEC.path))
    }

    /// Creates a receiver for all of the service's webhooks. `name` must return either the
    /// webhook's key in the document or its `operationId`.
    ///
    /// Unknown webhooks get a 404, which you can customize with [`Service::on_refusal`].
    pub fn select(
        service: Service<impl Sized>,
        name: impl Fn(&RawRequest<'_>) -> Option<String> + Send + Sync + 'static,
    ) -> Self {
        Self::new(service.into_state(), Choice::Selected(Arc::new(name)))
    }

    /// Verifies each request's signature before anything is parsed. If `is_valid` returns `false`,
    /// the receiver sends the webhooks' documented 401 response, falling back to their 403.
    ///
    /// It sends a plain 401 if the webhook documents neither status, or if the webhooks handled by
    /// `Receiver::select` define that response differently.
    #[must_use]
    pub fn with_signature_check(
        self,
        is_valid: impl Fn(&RawRequest<'_>) -> bool + Send + Sync + 'static,
    ) -> Receiver {
        Receiver { check: Some(Arc::new(is_valid)), ..self.without_signature_check() }
    }

    /// Accepts requests without verifying any signatures. Use this if the sender doesn't sign them,
    /// or if a layer verifies them.
    #[must_use]
    pub fn without_signature_check(self) -> Receiver {
        Receiver::new(self.service, self.choice)
    }
}

impl<S> Receiver<S> {
    fn new(service: Service, choice: Choice) -> Self {
        Self { service, choice, check: None, state: PhantomData }
    }
}

impl Receiver {
    async fn receive(self, request: Request) -> Result<Response, Infallible> {
        let (mut parts, body) = request.into_parts();
        receive::reserve(&mut parts.extensions, &body, &self.service.inner.budget);
        let admitted = async {
            let bytes = self.service.receive_raw(&parts, body, None).await?;
            self.admit(&parts, &bytes).await.map(|path| (path, bytes))
        };
        match admitted.await {
            Ok((path, bytes)) => {
                parts.extensions.insert(path);
                self.service.handle(with_raw_body(parts, bytes)).await
            }
            Err(rejection) => Ok(self.service.reject(self.only(), &parts, rejection)),
        }
    }

    async fn admit(&self, parts: &Parts, body: &[u8]) -> Result<SelectedPath, Rejection> {
        if let Some(check) = &self.check
            && !inspect(parts, body, &**check).await?
        {
            return Err(wrong_signature(self.common_response()));
        }
        let path = match &self.choice {
            Choice::One(path) => Some(*path),
            Choice::Selected(name) => {
                self.selected_name(parts, body, &**name).await?.and_then(|name| self.path_of(&name))
            }
        };
        let unknown =
            || Rejection::service(ServiceError::PathNotFound, response_text::UNKNOWN_WEBHOOK);
        path.map(SelectedPath).ok_or_else(unknown)
    }

    /// The name may be a property of a body that only a tolerant service can parse.
    async fn selected_name(
        &self,
        parts: &Parts,
        body: &[u8],
        select: &Selector,
    ) -> Result<Option<String>, Rejection> {
        let name = inspect(parts, body, select).await?;
        let repaired = if name.is_none() { self.service.inner.mode.repaired(body) } else { None };
        match repaired {
            Some(repaired) => inspect(parts, &repaired, select).await,
            None => Ok(name),
        }
    }

    fn webhooks(&self) -> std::slice::Iter<'static, Operation> {
        self.service.surface().operations.iter()
    }

    /// The webhook, if it is known without a look at the request.
    fn only(&self) -> Option<&'static Operation> {
        let Choice::One(path) = self.choice else { return None };
        self.webhooks().find(|webhook| webhook.request.path == path)
    }

    /// The response to a wrong signature, if all webhooks have the same one.
    fn common_response(&self) -> Option<usize> {
        let mut responses =
            self.webhooks().map(|webhook| webhook.response_for(Fault::Unauthenticated));
        let first = responses.next()?;
        first.filter(|_| responses.all(|other| other == first))
    }

    /// The path of a webhook is its key, percent-encoded.
    fn path_of(&self, name: &str) -> Option<&'static str> {
        let key =
            |webhook: &Operation| decode(webhook.request.path.strip_prefix('/')?, Plus::Itself);
        let by_key = self.webhooks().find(|webhook| key(webhook).is_some_and(|key| key == name));
        by_key
            .or_else(|| self.webhooks().find(|webhook| webhook.id == name))
            .map(|webhook| webhook.request.path)
    }
}

impl tower_service::Service<Request> for Receiver {
    type Response = Response;
    type Error = Infallible;
    type Future = Pin<Box<dyn Future<Output = Result<Response, Infallible>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request) -> Self::Future {
        Box::pin(self.clone().receive(request))
    }
}

impl From<Receiver> for axum::Router {
    fn from(receiver: Receiver) -> Self {
        Self::new().fallback_service(receiver)
    }
}

impl<S> fmt::Debug for Receiver<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fields = f.debug_struct("Receiver");
        fields
            .field("service", &self.service)
            .field("checks_signatures", &self.check.is_some())
            .finish_non_exhaustive()
    }
}
