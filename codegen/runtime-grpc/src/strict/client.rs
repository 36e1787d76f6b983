//! Client side of a call, by the kind of response. Generated clients reach these functions through
//! `call!`.

use std::pin::{Pin, pin};
use std::time::Duration;

use futures_core::Stream;
use tokio::time::Instant;
use tonic::{Code, Request, Response, Status, Streaming};

use super::call_error::{CallError, TransportError};
use super::event_sender::EventMessage;
use super::problem::MethodError;
use super::response_stream::{EventStream, MessageStream};
use super::status::{from_status, poll_checking_details};
use crate::interruption::CancelOnDrop;
use crate::span::RpcSpan;
use crate::timeout::MAX_TIMEOUT;

/// The input to a client-streaming method: any `Stream` of request messages.
pub trait RequestStream<Q>: Stream<Item = Q> + Send + 'static {}

impl<Q, S: Stream<Item = Q> + Send + 'static> RequestStream<Q> for S {}

/// Response of one message.
pub async fn unary<Q, R, E, F>(
    timeout: Option<Duration>,
    request: Q,
    send: impl FnOnce(Request<Q>) -> F,
) -> Result<R, CallError<E>>
where
    E: MethodError,
    F: Future<Output = Result<Response<R>, Status>>,
{
    let (mut request, deadline) = prepare::<Q, E>(timeout, request);
    let mut span = begin_span::<Q, E>(&mut request);
    let _requests = CancelOnDrop::new(&mut request);
    let message = response::<R, E>(deadline, pin!(send(request)), &mut span).await?;
    span.end(Code::Ok);
    Ok(message)
}

/// Response of numbered events.
pub async fn events<Q, V, E, F>(
    timeout: Option<Duration>,
    request: Q,
    send: impl FnOnce(Request<Q>) -> F,
) -> Result<EventStream<V, E>, CallError<E>>
where
    V: EventMessage,
    E: MethodError,
    F: Future<Output = Result<Response<Streaming<V>>, Status>>,
{
    stream(timeout, request, send).await.map(EventStream::new)
}

/// Response of a plain stream.
pub async fn stream<Q, R, E, F>(
    timeout: Option<Duration>,
    request: Q,
    send: impl FnOnce(Request<Q>) -> F,
) -> Result<MessageStream<R, E>, CallError<E>>
where
    E: MethodError,
    F: Future<Output = Result<Response<Streaming<R>>, Status>>,
{
    let (mut request, deadline) = prepare::<Q, E>(timeout, request);
    let mut span = begin_span::<Q, E>(&mut request);
    let requests = CancelOnDrop::new(&mut request);
    let messages = response::<_, E>(deadline, pin!(send(request)), &mut span).await?;
    Ok(MessageStream::new(messages, deadline, requests, span))
}

fn prepare<Q, E: MethodError>(timeout: Option<Duration>, request: Q) -> (Request<Q>, Instant) {
    let timeout = timeout.unwrap_or(E::METHOD.timeout).min(MAX_TIMEOUT);
    let mut request = Request::new(request);
    request.set_timeout(timeout);
    (request, Instant::now() + timeout)
}

fn begin_span<Q, E: MethodError>(request: &mut Request<Q>) -> RpcSpan {
    let method = format_args!("{}/{}", E::METHOD.service, E::METHOD.name);
    RpcSpan::client(&method, None, request.metadata_mut().as_mut())
}

/// The caller pins the call, since this future would otherwise have room for it twice.
async fn response<R, E: MethodError>(
    deadline: Instant,
    mut sent: Pin<&mut impl Future<Output = Result<Response<R>, Status>>>,
    span: &mut RpcSpan,
) -> Result<R, CallError<E>> {
    let checked =
        std::future::poll_fn(|context| poll_checking_details(|| sent.as_mut().poll(context)));
    let (code, error) = match tokio::time::timeout_at(deadline, checked).await {
        Ok(Ok(Ok(response))) => return Ok(response.into_inner()),
        Ok(Ok(Err(status))) => (status.code(), from_status(status)),
        Ok(Err(violation)) => (Code::Internal, CallError::Violation(violation)),
        Err(_) => (Code::DeadlineExceeded, CallError::Transport(TransportError::timeout())),
    };
    span.end(code);
    Err(error)
}
