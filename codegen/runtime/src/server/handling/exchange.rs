//! The connection between the pipeline and a handler: decoding the request, calling, and encoding
//! the response.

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
use crate::server::responses::response::{HandlerFuture, HandlerResponse, write_response};
use crate::server::responses::response_check::check_response;
use crate::server::surface::{Fault, decode};
use pin_project_lite::pin_project;
use std::pin::Pin;
use std::sync::Arc;
use std::task::Poll;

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
    pub fn respond<Q, W, R, E, F>(self, handler: impl FnOnce(Call<W>, Q) -> F) -> HandlerFuture<'a>
    where
        Q: Read,
        W: Witness,
        R: Write + Response + Read,
        E: Write + Response + Read,
        F: Future<Output = Result<R, Failure<E>>> + Send + 'a,
    {
        self.respond_with(handler, |response| response)
    }

    /// Like [`respond`](Self::respond), for a handler that returns a body, which `wrap` puts into
    /// the response.
    // This is compiled for every operation, so everything that needs no type parameter is in other
    // functions.
    pub fn respond_with<Q, W, B, R, E, F, G>(
        mut self,
        handler: impl FnOnce(Call<W>, Q) -> F,
        wrap: G,
    ) -> HandlerFuture<'a>
    where
        Q: Read,
        W: Witness,
        R: Write + Response + Read,
        E: Write + Response + Read,
        F: Future<Output = Result<B, Failure<E>>> + Send + 'a,
        G: Fn(B) -> R + Send + 'a,
    {
        let mut request = None;
        let rejection = self.read(&mut |reader| request = Q::read(reader));
        let (Some(call), None) = (self.call(), &rejection) else { return reject(rejection) };
        // As a part of the tuple, the request would be copied three more times, in 180
        // instructions.
        let Some(request) = request else { return reject(None) };
        let encode = |context: &Context, wrap: &G, outcome: Result<B, Failure<E>>| match outcome {
            Ok(body) => checked::<R>(context, write_response(context, &wrap(body), true)),
            Err(failure) => checked::<E>(
                context,
                write_response(context, &failure.into_problem(context)?, false),
            ),
        };
        Box::pin(Responding {
            outcome: handler(call, request),
            context: self.context,
            wrap,
            encode,
        })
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
                Err(failure) => {
                    return checked::<E>(
                        context,
                        write_response(context, &failure.into_problem(context)?, false),
                    );
                }
            };
            let response = complete(response, completion).await?;
            checked::<R>(context, write_response(context, &response, true))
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
                Err(failure) => checked::<E>(
                    context,
                    write_response(context, &failure.into_problem(context)?, false),
                ),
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
    fn read(&mut self, read: &mut dyn FnMut(&mut Reader<'_>)) -> Option<Rejection> {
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
    struct Responding<'a, F: Future, G> {
        #[pin]
        outcome: F,
        context: &'a Context,
        wrap: G,
        encode: fn(&Context, &G, F::Output) -> Result<HandlerResponse, Rejection>,
    }
}

impl<F: Future, G> Future for Responding<'_, F, G> {
    type Output = Result<HandlerResponse, Rejection>;

    fn poll(self: Pin<&mut Self>, task: &mut std::task::Context<'_>) -> Poll<Self::Output> {
        let this = self.project();
        this.outcome.poll(task).map(|outcome| (this.encode)(this.context, this.wrap, outcome))
    }
}

/// Without a rejection, the request could not be decoded for a reason that is not the client's
/// fault.
fn reject<'a>(rejection: Option<Rejection>) -> HandlerFuture<'a> {
    Box::pin(std::future::ready(Err(rejection.unwrap_or_else(Rejection::internal))))
}

fn checked<T: Response + Read>(
    context: &Context,
    response: HandlerResponse,
) -> Result<HandlerResponse, Rejection> {
    check_response(context, &response, T::SPECS, decode::<T>)?;
    Ok(response)
}
