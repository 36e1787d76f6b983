//! One request on its way: authentication, decoding, validation, the handler, and the response.

use std::fmt;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::Poll;

use counterpart_core::guards::panics;
use futures_core::Stream;
use prost::Message;
use tonic::body::Body;
use tonic::codegen::http;
use tonic::{Request, Response, Status};

use super::call::{Naming, split_path};
use super::failure::{internal_error, not_implemented};
use super::response::{Single, Streamed, refusal};
use super::traced::traced;
use super::write::Running;
use super::{Call, Failure, Receiver, Responses, Settings};
use crate::coverage::mark_standard;
use crate::proxies::disable_buffering;
use crate::receiving::{MessageReader, Once, ResponseFuture};
use crate::span::RpcSpan;
use crate::standard::MethodError;
use crate::standard::codec::Shape;

/// Validates a message of a request.
pub(super) type Check<Q> = fn(&Q) -> Result<(), Status>;

/// A message that can be sent and received.
pub trait Wire: Message + Default + Unpin + 'static {}

impl<M: Message + Default + Unpin + 'static> Wire for M {}

/// A request whose method generated code has yet to choose.
pub struct Exchange {
    request: http::Request<Body>,
    settings: Arc<Settings>,
    naming: Naming,
    is_read: bool,
}

/// The metadata is not printed, because it contains credentials.
impl fmt::Debug for Exchange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Exchange").field("path", &self.request.uri().path()).finish_non_exhaustive()
    }
}

impl Exchange {
    pub(super) fn new(request: http::Request<Body>, settings: Arc<Settings>) -> Self {
        let naming = Naming { labels: request.extensions().get().cloned(), recognize: |_| None };
        Self { request, settings, naming, is_read: false }
    }

    /// The name of the called method.
    pub fn method(&self) -> &str {
        split_path(self.request.uri().path()).1
    }

    /// Labels the call as one of the contract's methods, given as `package.Service/Method`.
    #[inline]
    #[must_use]
    pub fn named(self, method: &'static str) -> Self {
        if let Some(labels) = &self.naming.labels {
            labels.method.get_or_init(|| method);
        }
        self
    }

    /// Marks the method as free of side effects, so that its handler ends with its call.
    #[inline]
    #[must_use]
    pub fn read(mut self) -> Self {
        self.is_read = true;
        self
    }

    /// Responds to a method that the contract does not have.
    pub fn unknown(self) -> ResponseFuture {
        let span = RpcSpan::server(None, self.request.headers());
        traced(span, None, Box::pin(std::future::ready(Ok(not_implemented().into_http()))))
    }

    /// One request message, one response message.
    pub fn unary<Q: Wire, R: Wire, E: MethodError, F>(
        self,
        check: Check<Q>,
        handler: impl FnOnce(Call, Q) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        F: Future<Output = Result<R, Failure<E>>> + Send + 'static,
    {
        self.marked::<E>().respond(Shape::UNARY, move |call, messages| async move {
            let handling = async {
                let request = only_message(&call, messages, check).await?;
                conclude(&call, Running::new(&call, Box::pin(handler(call.clone(), request))).await)
            };
            Single::respond(&call, guarded(&call, pin!(handling)).await)
        })
    }

    /// A request stream, one response message.
    pub fn client_stream<Q: Wire, R: Wire, E: MethodError, F>(
        self,
        check: Check<Q>,
        handler: impl FnOnce(Call, Receiver<Q>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        F: Future<Output = Result<R, Failure<E>>> + Send + 'static,
    {
        self.marked::<E>().respond(Shape::CLIENT_STREAM, move |call, messages| async move {
            let requests = Receiver::new(messages, check, call.clone());
            let handling = async {
                let running = Running::new(&call, Box::pin(handler(call.clone(), requests)));
                conclude(&call, running.await)
            };
            Single::respond(&call, guarded(&call, pin!(handling)).await)
        })
    }

    /// One request message, a response stream.
    pub fn server_stream<Q: Wire, R: Wire, E: MethodError, F>(
        self,
        check: Check<Q>,
        handler: impl FnOnce(Call, Q, Responses<'static, R>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        F: Future<Output = Result<(), Failure<E>>> + Send + 'static,
    {
        self.marked::<E>().respond(Shape::SERVER_STREAM, move |call, messages| async move {
            let request = guarded(&call, pin!(only_message(&call, messages, check))).await;
            let request = request.map_err(|status| refusal(&call, status))?;
            stream(call, |call, responses| handler(call, request, responses)).await
        })
    }

    /// A request stream, a response stream.
    pub fn duplex<Q: Wire, R: Wire, E: MethodError, F>(
        self,
        check: Check<Q>,
        handler: impl FnOnce(Call, Receiver<Q>, Responses<'static, R>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        F: Future<Output = Result<(), Failure<E>>> + Send + 'static,
    {
        self.marked::<E>().respond(Shape::DUPLEX, move |call, messages| {
            let requests = Receiver::new(messages, check, call.clone());
            stream(call, |call, responses| handler(call, requests, responses))
        })
    }

    fn marked<E: MethodError>(mut self) -> Self {
        self.naming.recognize = |status| E::variant_name(&E::from_status(status)?);
        mark_standard(self.request.extensions_mut(), self.settings.routes_type);
        self
    }

    /// Admits the call, and then passes its unread messages to `serve`. So no message of an unknown
    /// caller is decoded.
    fn respond<Q: Wire, R: Wire, S, F>(
        self,
        shape: Shape,
        serve: impl FnOnce(Call, Box<MessageReader<Q>>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        S: Stream<Item = Result<R, Status>> + Send + 'static,
        F: Future<Output = Result<Response<S>, Status>> + Send,
    {
        let Self { mut request, settings, mut naming, is_read } = self;
        let uri = request.uri().clone();
        let messages =
            MessageReader::new(&mut request, shape.requests, Arc::clone(&settings.messages));
        let mut grpc = messages.responder::<R>(shape.responses);
        let span = RpcSpan::server(Some(&uri.path().trim_start_matches('/')), request.headers());
        let span_labels = span.is_open().then(|| Arc::clone(naming.labels.get_or_insert_default()));
        let admit = move |request: Request<()>| async move {
            let call = Call::new(uri, request, settings, naming);
            if let Some(authenticator) = &call.settings().authenticator {
                let caller =
                    guarded(&call, pin!(async { authenticator(call.clone()).await })).await;
                call.set_caller(caller.map_err(|status| refusal(&call, status))?);
            }
            if is_read {
                call.progress().allow_cancellation();
            } else {
                call.settings().backlogs.admit(&call).map_err(|status| refusal(&call, status))?;
            }
            serve(call, messages).await
        };
        // tonic's `GrpcWebLayer` rewrites the content type, but leaves the HTTP version.
        let is_web_stream =
            shape.has_response_stream() && request.version() < http::Version::HTTP_2;
        let responding = async move {
            let mut response = grpc.streaming(Once(Some(admit)), request).await;
            // As metadata of a handler, it would make the caller refuse or cut off the messages.
            response.headers_mut().remove(http::header::CONTENT_LENGTH);
            if is_web_stream {
                disable_buffering(response.headers_mut());
            }
            Ok(response)
        };
        traced(span, span_labels, Box::pin(responding))
    }
}

/// Reads the message of a method without a request stream.
async fn only_message<Q>(
    call: &Call,
    mut reader: Box<MessageReader<Q>>,
    check: Check<Q>,
) -> Result<Q, Status> {
    let encoded = reader.only_message().await?;
    let message = reader.accept(encoded, check)?;
    call.progress().end_request(reader.into_charge());
    Ok(message)
}

async fn stream<R: Wire, E: MethodError, F>(
    call: Call,
    handler: impl FnOnce(Call, Responses<'static, R>) -> F + Send + 'static,
) -> Result<Response<Streamed<R>>, Status>
where
    F: Future<Output = Result<(), Failure<E>>> + Send + 'static,
{
    let (responses, outbox) = Responses::new(call.clone());
    let of_task = call.clone();
    let task = async move {
        let handling = async {
            let future = Box::pin(handler(of_task.clone(), responses));
            conclude(&of_task, Running::new(&of_task, future).await)
        };
        guarded(&of_task, pin!(handling)).await
    };
    Streamed::respond(call, outbox, task).await
}

pub(super) fn conclude<R, E: MethodError>(
    call: &Call,
    result: Result<R, Failure<E>>,
) -> Result<R, Status> {
    match call.take_rejection() {
        Some(rejection) => Err(rejection),
        None => result.map_err(|failure| {
            // Naming the error now saves decoding it from the status later.
            if let Failure::Problem(error) = &failure {
                call.label_error(error.code(), || E::variant_name(error));
            }
            failure.into_status(call)
        }),
    }
}

/// Ends `work` at the deadline, and turns a panic into `INTERNAL`.
async fn guarded<T>(
    call: &Call,
    mut work: Pin<&mut impl Future<Output = Result<T, Status>>>,
) -> Result<T, Status> {
    let mut timer = pin!(call.respond_by().map(tokio::time::sleep_until));
    std::future::poll_fn(|context| match catch_panic(call, || work.as_mut().poll(context)) {
        Poll::Pending => match timer.as_mut().as_pin_mut() {
            Some(timer) => timer
                .poll(context)
                .map(|()| Err(Status::deadline_exceeded("the deadline has passed"))),
            None => Poll::Pending,
        },
        done @ Poll::Ready(_) => done,
    })
    .await
}

/// Logs a panic in `poll`, and turns it into `INTERNAL`.
#[inline]
pub(super) fn catch_panic<T>(
    call: &Call,
    poll: impl FnOnce() -> Poll<Result<T, Status>>,
) -> Poll<Result<T, Status>> {
    panics::catch(poll).unwrap_or_else(|panic| Poll::Ready(Err(log_panic(call, panic.message()))))
}

fn log_panic(call: &Call, panic: &str) -> Status {
    tracing::error!(
        service = call.service(),
        method = call.method(),
        panic,
        "the handler panicked"
    );
    internal_error()
}
