//! Server side of a call, by the kinds of request and response. Generated servers reach these
//! functions through `serve!`.

use std::task::Poll;

use tokio::sync::mpsc;
use tonic::codegen::tokio_stream::{self, Once};
use tonic::metadata::MetadataMap;
use tonic::{Request, Response, Status};
use tracing::Instrument;

use super::call::Call;
use super::contract::Outcome;
use super::event_sender::{EventMessage, EventSender};
use super::handler::run_handler;
use super::message_sender::{ResponseBody, Sender};
use super::problem::{MethodError, unread_request};
use super::receiver::{Inbound, InboundStream, Receiver};
pub use super::service::{Exchange, Routes};
use super::status::to_status;
use crate::coverage::record_strict;
pub use crate::receiving::ResponseFuture;
use crate::span::RpcSpan;

/// Number of messages that are buffered for a slow caller before `send` waits.
const BUFFERED_MESSAGES: usize = 16;

/// One request message, one response message.
pub async fn unary<Q, R, E, F>(
    request: Request<Inbound<Q>>,
    handler: impl FnOnce(Call, Q) -> F,
) -> Result<Response<R>, Status>
where
    R: Send + 'static,
    E: MethodError,
    F: Future<Output = Result<R, E>> + Send + 'static,
{
    let mut span = begin_span::<E>(request.metadata());
    let (call, request) = decode::<Q, E>(request, &mut span)?;
    let result = run_handler(&call, span, handler(call.clone(), request)).await;
    result.map(Response::new).map_err(to_status)
}

/// A request stream, one response message.
pub async fn gather<Q, R, E, F>(
    request: Request<InboundStream<Q>>,
    handler: impl FnOnce(Call, Receiver<Q>) -> F,
) -> Result<Response<R>, Status>
where
    R: Send + 'static,
    E: MethodError,
    F: Future<Output = Result<R, E>> + Send + 'static,
{
    let span = begin_span::<E>(request.metadata());
    let (call, messages) = open::<Q, E>(request);
    let result = run_handler(&call, span, handler(call.clone(), messages)).await;
    result.map(Response::new).map_err(to_status)
}

/// One request message, a response stream.
pub fn stream<Q, R, E, F>(
    request: Request<Inbound<Q>>,
    handler: impl FnOnce(Call, Q, Sender<R>) -> F,
) -> Result<Response<ResponseBody<R>>, Status>
where
    R: Send + 'static,
    E: MethodError,
    F: Future<Output = Result<(), E>> + Send + 'static,
{
    let mut span = begin_span::<E>(request.metadata());
    let (call, request) = decode::<Q, E>(request, &mut span)?;
    Ok(send_messages(call, span, |call, sender| handler(call, request, sender)))
}

/// A request stream, a response stream.
pub fn duplex<Q, R, E, F>(
    request: Request<InboundStream<Q>>,
    handler: impl FnOnce(Call, Receiver<Q>, Sender<R>) -> F,
) -> Result<Response<ResponseBody<R>>, Status>
where
    R: Send + 'static,
    E: MethodError,
    F: Future<Output = Result<(), E>> + Send + 'static,
{
    let span = begin_span::<E>(request.metadata());
    let (call, messages) = open::<Q, E>(request);
    Ok(send_messages(call, span, |call, sender| handler(call, messages, sender)))
}

/// One request message, numbered events as response.
pub fn events<Q, V, E, F>(
    request: Request<Inbound<Q>>,
    handler: impl FnOnce(Call, Q, EventSender<V>) -> F,
) -> Result<Response<ResponseBody<V>>, Status>
where
    V: EventMessage,
    E: MethodError,
    F: Future<Output = Result<V::Done, E>> + Send + 'static,
{
    let mut span = begin_span::<E>(request.metadata());
    let (call, request) = decode::<Q, E>(request, &mut span)?;
    Ok(send_events(call, span, |call, sender| handler(call, request, sender)))
}

/// A request stream, numbered events as response.
pub fn duplex_events<Q, V, E, F>(
    request: Request<InboundStream<Q>>,
    handler: impl FnOnce(Call, Receiver<Q>, EventSender<V>) -> F,
) -> Result<Response<ResponseBody<V>>, Status>
where
    V: EventMessage,
    E: MethodError,
    F: Future<Output = Result<V::Done, E>> + Send + 'static,
{
    let span = begin_span::<E>(request.metadata());
    let (call, messages) = open::<Q, E>(request);
    Ok(send_events(call, span, |call, sender| handler(call, messages, sender)))
}

/// Turns the response of [`unary`] or [`gather`] into the stream that tonic sends.
pub fn single<R>(response: Response<R>) -> Response<Once<Result<R, Status>>> {
    response.map(|message| tokio_stream::once(Ok(message)))
}

fn begin_span<E: MethodError>(metadata: &MetadataMap) -> RpcSpan {
    let method = format_args!("{}/{}", E::METHOD.service, E::METHOD.name);
    RpcSpan::server(Some(&method), metadata.as_ref())
}

fn decode<Q, E: MethodError>(
    request: Request<Inbound<Q>>,
    span: &mut RpcSpan,
) -> Result<(Call, Q), Status> {
    let (metadata, extensions, Inbound { message, charge }) = request.into_parts();
    let message = message.map_err(|reason| {
        let error = unread_request::<E>(&reason, Outcome::NothingChanged);
        record_strict(&extensions, &error);
        let status = to_status(error);
        span.end(status.code());
        status
    })?;
    let call = Call::new(E::METHOD, metadata, extensions);
    call.hold(charge);
    Ok((call, message))
}

fn open<Q, E: MethodError>(request: Request<InboundStream<Q>>) -> (Call, Receiver<Q>) {
    let (metadata, extensions, messages) = request.into_parts();
    let call = Call::new(E::METHOD, metadata, extensions);
    (call.clone(), Receiver::new(messages, call))
}

fn send_messages<R, E, F>(
    call: Call,
    span: RpcSpan,
    handler: impl FnOnce(Call, Sender<R>) -> F,
) -> Response<ResponseBody<R>>
where
    R: Send + 'static,
    E: MethodError,
    F: Future<Output = Result<(), E>> + Send + 'static,
{
    let (out, parts) = mpsc::channel(BUFFERED_MESSAGES);
    let sender = Sender::new(out);
    let handling = handler(call.clone(), sender.clone());
    let work = async move {
        if let Some(ended) = unless(sender.closed(), run_handler(&call, span, handling)).await {
            sender.end(ended.map_err(to_status)).await;
        }
    };
    drop(tokio::spawn(work.in_current_span()));
    Response::new(ResponseBody::new(parts))
}

fn send_events<V, E, F>(
    call: Call,
    span: RpcSpan,
    handler: impl FnOnce(Call, EventSender<V>) -> F,
) -> Response<ResponseBody<V>>
where
    V: EventMessage,
    E: MethodError,
    F: Future<Output = Result<V::Done, E>> + Send + 'static,
{
    let (out, parts) = mpsc::channel(BUFFERED_MESSAGES);
    let sender = EventSender::new(out);
    let handling = handler(call.clone(), sender.clone());
    let work = async move {
        if let Some(ended) = unless(sender.closed(), run_handler(&call, span, handling)).await {
            sender.end(ended.map_err(to_status)).await;
        }
    };
    drop(tokio::spawn(work.in_current_span()));
    Response::new(ResponseBody::new(parts))
}

/// Runs `work`, and drops it if `stop` completes first.
async fn unless<T>(stop: impl Future<Output = ()>, work: impl Future<Output = T>) -> Option<T> {
    let mut stop = std::pin::pin!(stop);
    let mut work = std::pin::pin!(work);
    std::future::poll_fn(|context| match work.as_mut().poll(context) {
        Poll::Ready(done) => Poll::Ready(Some(done)),
        Poll::Pending => stop.as_mut().poll(context).map(|()| None),
    })
    .await
}
