//! The future of a request, from the start of its operation to the head of its response.

use super::access::challenge::add_challenges;
use super::context::Context;
use super::deadline::timed_out;
use super::handling::guard::{Guarded, guarded};
use super::pipeline::Pipeline;
use super::refusals::rejection::Rejection;
use super::request_id::{self, RequestId};
use super::responses::response::{HandlerResponse, header};
use super::responses::response_stream::prepare_stream;
use super::routing::layers::LayeredFuture;
use super::service::Inner;
use crate::message::draft::correct_length;
use axum::body::Body;
use counterpart_core::coverage;
use http::header::CONTENT_LENGTH;
use http::request::Parts;
use http::{Method, Response, StatusCode, Version};
use std::convert::Infallible;
use std::fmt;
use std::pin::Pin;
use std::sync::Arc;
use std::task::Poll;
use tokio::runtime::Handle;
use tracing::Instrument;

/// The response future for [`Service`](super::Service).
pub struct ResponseFuture(State);

enum State {
    /// The response does not depend on any operation.
    Ready(Option<Box<Response<Body>>>),
    /// The request passes through the layers of its operation.
    Layered(LayeredFuture),
    Running(Running),
}

impl ResponseFuture {
    pub(super) fn ready(response: Response<Body>) -> Self {
        Self(State::Ready(Some(Box::new(response))))
    }

    pub(super) fn layered(response: LayeredFuture) -> Self {
        Self(State::Layered(response))
    }

    #[inline]
    pub(super) fn running(inner: Arc<Inner>, context: Arc<Context>, body: Body) -> Self {
        Self(State::Running(Running::new(inner, context, body)))
    }

    /// The request's context, if an operation is handling it.
    #[inline]
    pub(super) fn context(&self) -> Option<&Context> {
        if let State::Running(running) = &self.0 { Some(&running.context) } else { None }
    }
}

impl Future for ResponseFuture {
    type Output = Result<Response<Body>, Infallible>;

    fn poll(mut self: Pin<&mut Self>, context: &mut std::task::Context<'_>) -> Poll<Self::Output> {
        match &mut self.0 {
            State::Ready(response) => Poll::Ready(Ok(*response.take().unwrap_or_default())),
            State::Layered(response) => response.as_mut().poll(context).map(Ok),
            State::Running(running) => running.poll(context).map(Ok),
        }
    }
}

impl fmt::Debug for ResponseFuture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ResponseFuture")
    }
}

/// The result of an operation, and whether the client may still be sending a body that nobody
/// reads.
type Outcome = (Result<HandlerResponse, Rejection>, bool);

/// A request that an operation handles, with its tracing span. Panics become the contract's
/// response for them.
struct Running {
    inner: Arc<Inner>,
    context: Arc<Context>,
    span: tracing::Span,
    /// `None` once the operation has moved to a task of its own.
    outcome: Option<Guarded<'static, Outcome>>,
}

impl Running {
    fn new(inner: Arc<Inner>, context: Arc<Context>, body: Body) -> Self {
        let operation = context.operation().id;
        let span = tracing::info_span!(
            "operation",
            operation,
            request_id = context.request_id.as_str(),
            status = tracing::field::Empty,
            otel.kind = tracing::field::Empty,
            trace_id = tracing::field::Empty
        );
        super::span::begin(&span, &context);
        let outcome = guarded(|| Box::pin(run(inner.clone(), context.clone(), body)));
        Self { inner, context, span, outcome: Some(outcome) }
    }

    fn poll(&mut self, context: &mut std::task::Context<'_>) -> Poll<Response<Body>> {
        let _entered = self.span.enter();
        let Some(running) = &mut self.outcome else { return Poll::Pending };
        let (outcome, has_unread_body) = match Pin::new(running).poll(context) {
            Poll::Ready(Ok(outcome)) => outcome,
            Poll::Ready(Err(panicked)) => (Err(panicked.into()), true),
            // A write has missed its deadline.
            Poll::Pending if self.context.write.is_detached() => {
                detach(self.outcome.take(), &self.context, &self.span);
                (Err(timed_out().after_call()), false)
            }
            Poll::Pending => return Poll::Pending,
        };
        let operation = self.context.operation();
        let is_recorded =
            coverage::is_recording() && !outcome.as_ref().is_ok_and(|response| response.is_success);
        let mut response = match outcome {
            Ok(HandlerResponse { passed: Some(response), .. }) => response.map(Body::from),
            Ok(mut response) => {
                prepare_stream(&mut response, &self.context, self.inner.options.heartbeat);
                // The handler may have kept its `Call`.
                let request = Arc::get_mut(&mut self.context).map(|context| &mut context.parts);
                let mut response = response.into_http_with(request);
                add_challenges(&mut response, self.inner.surface, Some(operation), None);
                if self.context.plan.is_negotiated {
                    super::content::accept::add_vary(response.headers_mut());
                }
                response
            }
            Err(rejection) => {
                let instance = self.context.instance();
                let request_id = self.context.request_id.as_str();
                self.inner.error_context(Some(operation), instance, request_id).response(rejection)
            }
        };
        if is_recorded {
            self.inner.record_error(operation, &response);
        }
        super::span::end(&self.span, response.status());
        if self.context.skipped_router.is_none() {
            response.extensions_mut().insert(operation);
        }
        Poll::Ready(finish(
            response,
            &self.context.parts,
            &self.context.request_id,
            has_unread_body,
        ))
    }
}

impl Drop for Running {
    #[inline]
    fn drop(&mut self) {
        if self.context.write.must_finish() {
            detach(self.outcome.take(), &self.context, &self.span);
        }
    }
}

/// Moves the rest of a write to a task of its own.
#[cold]
fn detach(rest: Option<Guarded<'static, Outcome>>, context: &Context, span: &tracing::Span) {
    let (Some(rest), Ok(runtime)) = (rest, Handle::try_current()) else { return };
    context.write.detach();

    let finishing = async {
        let outcome = rest.await;
        let succeeded = matches!(outcome, Ok((Ok(response), _)) if response.is_success);
        tracing::info!(succeeded, "a handler has ended after its caller stopped waiting");
    };
    let finishing = finishing.instrument(span.clone());
    #[cfg(feature = "serve")]
    if let Some(peer) = context.peer() {
        runtime.spawn(peer.until_stopped(finishing));
        return;
    }
    runtime.spawn(finishing);
}

async fn run(inner: Arc<Inner>, context: Arc<Context>, body: Body) -> Outcome {
    let mut pipeline = Pipeline::new(&inner, &context, body);
    let outcome = pipeline.run().await;
    (outcome, pipeline.has_unread_body())
}

/// Adds the header fields that every response has, and removes the body if the request method is
/// `HEAD`.
pub(super) fn finish(
    mut response: Response<Body>,
    parts: &Parts,
    id: &RequestId,
    has_unread_body: bool,
) -> Response<Body> {
    // the contract can declare the header, and the handler set it
    response.headers_mut().entry(request_id::NAME).or_insert_with(|| id.to_header());
    // an HTTP/1 connection cannot be used again before the body has been read
    if has_unread_body && parts.version < Version::HTTP_2 {
        response.headers_mut().insert(http::header::CONNECTION, header("close"));
    }
    let length = http_body::Body::size_hint(response.body()).exact();
    if parts.method == Method::HEAD {
        if let Some(length @ 1..) = length {
            response.headers_mut().insert(CONTENT_LENGTH, length.into());
            *response.body_mut() = Body::empty();
        } else {
            // An empty body says nothing about the length of the response to `GET`. axum would
            // announce 0 for it, but announces no length for a stream.
            *response.body_mut() = Body::from_stream(crate::message::body::Body::empty());
        }
    } else if response.status() != StatusCode::NOT_MODIFIED {
        correct_length(response.headers_mut(), length);
    }
    response
}
