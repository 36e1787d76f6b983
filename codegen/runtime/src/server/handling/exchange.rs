//! The connection between the pipeline and a handler: decoding the request, calling, and encoding
//! the response.

use super::adapter::{Adapter, Encoded, encode_failure, encode_result, encode_success};
use super::call::{Call, Witness};
use super::failure::Failure;
use super::handler::Handler;
use crate::json::decoding::meter::Meter;
use crate::message::body::PassedResponse;
use crate::message::received::{Message, Received};
use crate::message::{Read, Reader, Response, Write};
use crate::server::access::caller::Caller;
use crate::server::content::content_check::check_content;
use crate::server::context::Context;
use crate::server::phase_groups::Phase;
use crate::server::refusals::rejection::Rejection;
use crate::server::refusals::response_text;
use crate::server::responses::completion::{Completion, CompletionError};
use crate::server::responses::response::{HandlerFuture, HandlerResponse};
use crate::server::surface::{Fault, decode};
use pin_project_lite::pin_project;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Poll, ready};

/// A placeholder implementation for a generated router with several services, useful in tests. Its
/// operations respond as if disabled by [`Service::without`](crate::server::Service::without), with
/// a 501 by default.
#[derive(Debug, Clone, Copy, Default)]
pub struct Unimplemented;

/// The original request for a pass-through operation, including its extensions and unread body.
pub type OriginalRequest = http::Request<axum::body::Body>;

/// A request that has passed the phases before its handler. Generated code selects the handler by
/// [`operation`](Self::operation).
pub struct Exchange<'a> {
    pub(crate) handler: &'a dyn Handler,
    pub(crate) context: &'a Arc<Context>,
    pub(crate) caller: &'a Caller,
    /// The id of the object for which the caller has the required permission.
    pub(crate) object: Option<&'a str>,
    pub(crate) message: &'a mut Message,
    /// The phases that are checked while the request is decoded.
    pub(crate) phases: &'static [Phase],
}

impl<'a> Exchange<'a> {
    /// The id of the operation.
    pub fn operation(&self) -> &'static str {
        self.context.operation().id
    }

    /// The tag of the operation.
    pub fn service(&self) -> &'static str {
        self.context.operation().service
    }

    /// Decodes the request, calls the handler, and encodes its response.
    // This is compiled in the application's crate for every operation, so keep it small.
    pub fn respond_by<Q, W: Witness, F: Future + Send + 'a>(
        mut self,
        adapter: &Adapter<Q, F::Output>,
        handler: impl FnOnce(Call<W>, Q) -> F,
    ) -> HandlerFuture<'a> {
        let mut request = None;
        let rejection = (adapter.decode)(&mut self, &mut request);
        let (Some(call), None) = (self.call(), &rejection) else { return reject(rejection) };
        // In the tuple above, the request would be copied three more times (180 instructions).
        let Some(request) = request else { return reject(None) };
        let outcome = handler(call, request);
        Box::pin(Responding { outcome, context: self.context, encode: adapter.encode })
    }

    /// Like [`respond_by`](Self::respond_by), for code that has no adapter.
    pub fn respond<Q, W, R, E, F>(
        mut self,
        handler: impl FnOnce(Call<W>, Q) -> F,
    ) -> HandlerFuture<'a>
    where
        Q: Read,
        W: Witness,
        R: Write + Response + Read,
        E: Write + Response + Read,
        F: Future<Output = Result<R, Failure<E>>> + Send + 'a,
    {
        let mut request = None;
        let rejection = self.read(&mut |reader| request = Q::read(reader));
        let (Some(call), None) = (self.call(), &rejection) else { return reject(rejection) };
        let Some(request) = request else { return reject(None) };
        let encode = |context: &Context, result: F::Output| {
            encode_result(context, result, std::convert::identity)
        };
        Box::pin(Responding { outcome: handler(call, request), context: self.context, encode })
    }

    /// Like [`respond`](Self::respond), but `complete` makes the response of what the handler
    /// returns.
    pub fn respond_then<Q, W, B, R, E, F, G>(
        mut self,
        handler: impl FnOnce(Call<W>, Q) -> F,
        complete: impl FnOnce(B, Completion<'a>) -> G + Send + 'a,
    ) -> HandlerFuture<'a>
    where
        Q: Read,
        W: Witness,
        B: Send,
        R: Write + Response + Read + Send,
        E: Write + Response + Read,
        F: Future<Output = Result<B, Failure<E>>> + Send + 'a,
        G: Future<Output = Result<R, CompletionError>> + Send + 'a,
    {
        let mut request = None;
        let rejection = self.read(&mut |reader| request = Q::read(reader));
        let (Some(call), None) = (self.call(), &rejection) else { return reject(rejection) };
        let Some(request) = request else { return reject(None) };
        let context = self.context;
        let completion =
            Completion { handler: self.handler, context, caller: self.caller, object: self.object };
        let outcome = handler(call, request);
        Box::pin(async move {
            let response = match outcome.await {
                Ok(response) => response,
                Err(failure) => return encode_failure(context, failure),
            };
            let response = complete(response, completion).await?;
            encode_success(context, &response, R::SPECS, decode::<R>)
        })
    }

    /// Like [`respond`](Self::respond), but the handler also receives the original request, and its
    /// response is not checked.
    pub fn pass_through<Q, W, R, E, F>(
        mut self,
        handler: impl FnOnce(Call<W>, Q, OriginalRequest) -> F,
    ) -> HandlerFuture<'a>
    where
        Q: Read,
        W: Witness,
        R: Into<PassedResponse>,
        E: Write + Response + Read,
        F: Future<Output = Result<R, Failure<E>>> + Send + 'a,
    {
        let mut request = None;
        let rejection = self.read(&mut |reader| request = Q::read(reader));
        let (Some(call), None) = (self.call(), &rejection) else { return reject(rejection) };
        let Some(request) = request else { return reject(None) };
        let context = self.context;
        let body = self.message.received.stream().unwrap_or_default();
        let outcome =
            handler(call, request, OriginalRequest::from_parts(context.parts.clone(), body.into()));
        Box::pin(async move {
            match outcome.await {
                Ok(response) => Ok(HandlerResponse::passed(response.into())),
                Err(failure) => encode_failure(context, failure),
            }
        })
    }

    /// The response for an operation of a service that is [`Unimplemented`].
    pub fn unimplemented(self) -> HandlerFuture<'a> {
        let detail = response_text::not_provisioned(self.operation());
        reject(Some(Rejection::fault(Fault::NotProvisioned, detail)))
    }

    /// The response for an operation without a handler, which only exists if the table of
    /// operations and the handlers were generated from different versions of the contract.
    pub fn unknown(self) -> HandlerFuture<'a> {
        reject(None)
    }

    /// Decodes the request, and frees its bytes, which the handler does not need. They stay in the
    /// budget, in place of the strings that were copied from them.
    pub(super) fn read(&mut self, read: &mut dyn FnMut(&mut Reader<'_>)) -> Option<Rejection> {
        let meter = Meter::new(&**self.context);
        let rejection = check_content(self.context, self.message, self.phases, &meter, read);
        if rejection.is_none() {
            meter.keep();
        }
        if !self.context.plan.is_pass_through {
            self.message.received = Received::Absent;
        }
        rejection
    }

    fn call<W: Witness>(&self) -> Option<Call<W>> {
        let witness = W::take(self.context, self.caller, self.object.map(str::to_owned))?;
        let context = self.context.clone();
        let caller = self.caller.clone();
        let object = self.object.map(str::to_owned);
        Some(Call { context, caller, object, witness })
    }
}

pin_project! {
    /// The future of a handler, followed by the encoding of its result. An `async` block would have
    /// room for the future twice, and with it for the request; allocating and filling that took 300
    /// more instructions.
    struct Responding<'a, F, G> {
        #[pin]
        outcome: F,
        context: &'a Context,
        encode: G,
    }
}

impl<F: Future, G: Fn(&Context, F::Output) -> Encoded> Future for Responding<'_, F, G> {
    type Output = Encoded;

    fn poll(self: Pin<&mut Self>, task: &mut std::task::Context<'_>) -> Poll<Self::Output> {
        let this = self.project();
        // `Poll::map` would add two functions for each operation.
        let result = ready!(this.outcome.poll(task));
        Poll::Ready((this.encode)(this.context, result))
    }
}

/// Without a rejection, the request could not be decoded for a reason that is not the client's
/// fault.
fn reject<'a>(rejection: Option<Rejection>) -> HandlerFuture<'a> {
    Box::pin(std::future::ready(Err(rejection.unwrap_or_else(Rejection::internal))))
}
