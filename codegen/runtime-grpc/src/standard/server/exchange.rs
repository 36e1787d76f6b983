//! One request on its way: authentication, decoding, validation, the handler, and the response.

use std::any::Any;
use std::convert::Infallible;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::Poll;

use futures_core::Stream;
use prost::Message;
use tokio::sync::mpsc;
use tonic::body::Body;
use tonic::codegen::http;
use tonic::server::{Grpc, StreamingService};
use tonic::{Code, Request, Response, Status, Streaming};

use super::call::{Naming, split_path};
use super::failure::{internal_error, not_implemented};
use super::response::{Single, Streamed, refusal};
use super::traced::traced;
use super::write::Write;
use super::{Call, Failure, Receiver, Sender, Settings};
use crate::coverage::mark_standard;
use crate::interruption::noticing_cancellation;
use crate::proxies::disable_buffering;
use crate::span::RpcSpan;
use crate::standard::MethodError;
use crate::standard::codec::Shape;

/// Messages that are buffered for a slow caller before [`Sender::send`] waits.
const BUFFERED_MESSAGES: usize = 16;

/// The response of a [`Server`](super::Server).
pub type ResponseFuture =
    Pin<Box<dyn Future<Output = Result<http::Response<Body>, Infallible>> + Send>>;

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
        Self { request, settings, naming }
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

    /// Responds to a method that the contract does not have.
    pub fn unknown(self) -> ResponseFuture {
        let span = RpcSpan::server(None, self.request.headers());
        traced(span, None, Box::pin(std::future::ready(Ok(not_implemented().into_http()))))
    }

    /// One request message, one response message. The handler outlives its caller.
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
                let request = Receiver::only_message(messages, check).await?;
                conclude(&call, Write::new(&call, Box::pin(handler(call.clone(), request))).await)
            };
            Single::respond(&call, guarded(&call, pin!(handling)).await)
        })
    }

    /// Like [`Self::unary`], for a method without side effects. The handler ends with its call.
    pub fn unary_read<Q: Wire, R: Wire, E: MethodError, F>(
        self,
        check: Check<Q>,
        handler: impl FnOnce(Call, Q) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        F: Future<Output = Result<R, Failure<E>>> + Send,
    {
        self.marked::<E>().respond(Shape::UNARY, move |call, messages| async move {
            let handling = async {
                let request = Receiver::only_message(messages, check).await?;
                conclude(&call, handler(call.clone(), request).await)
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
        F: Future<Output = Result<R, Failure<E>>> + Send,
    {
        self.marked::<E>().noticing_cancellation().respond(
            Shape::CLIENT_STREAM,
            move |call, messages| async move {
                let requests = Receiver::new(messages, check, call.clone());
                let handling = async { conclude(&call, handler(call.clone(), requests).await) };
                Single::respond(&call, guarded(&call, pin!(handling)).await)
            },
        )
    }

    /// One request message, a response stream.
    pub fn server_stream<Q: Wire, R: Wire, E: MethodError, F>(
        self,
        check: Check<Q>,
        handler: impl FnOnce(Call, Q, Sender<R>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        F: Future<Output = Result<(), Failure<E>>> + Send,
    {
        self.marked::<E>().respond(Shape::SERVER_STREAM, move |call, messages| async move {
            let request = guarded(&call, pin!(Receiver::only_message(messages, check))).await;
            let request = request.map_err(|status| refusal(&call, status))?;
            stream(call, |call, responses| handler(call, request, responses)).await
        })
    }

    /// A request stream, a response stream.
    pub fn duplex<Q: Wire, R: Wire, E: MethodError, F>(
        self,
        check: Check<Q>,
        handler: impl FnOnce(Call, Receiver<Q>, Sender<R>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        F: Future<Output = Result<(), Failure<E>>> + Send,
    {
        self.marked::<E>().noticing_cancellation().respond(Shape::DUPLEX, move |call, messages| {
            let requests = Receiver::new(messages, check, call.clone());
            stream(call, |call, responses| handler(call, requests, responses))
        })
    }

    fn marked<E: MethodError>(mut self) -> Self {
        self.naming.recognize = |status| E::variant_name(&E::from_status(status)?);
        mark_standard(self.request.extensions_mut(), self.settings.routes_type);
        self
    }

    fn noticing_cancellation(self) -> Self {
        // A request from REST reports that itself, and its other errors have to reach the caller.
        #[cfg(feature = "rest")]
        if self.request.extensions().get::<crate::rest::Translated>().is_some() {
            return self;
        }
        Self { request: noticing_cancellation(self.request).map(Body::new), ..self }
    }

    /// Returns the status for a message that can't be decoded. gRPC prescribes `INTERNAL`, which
    /// Connect would send as a 500.
    #[cfg_attr(not(feature = "rest"), allow(clippy::unused_self, reason = "only Connect differs"))]
    fn corrupt_code(&self) -> Code {
        #[cfg(feature = "rest")]
        if let Some(translated) = self.request.extensions().get::<crate::rest::Translated>()
            && translated.encoded_by == crate::rest::EncodedBy::Client
        {
            return Code::InvalidArgument;
        }
        Code::Internal
    }

    /// Every kind of call is a stream in both directions for tonic, which reads nothing of the
    /// request then. So no message of an unknown caller is decoded.
    fn respond<Q: Wire, R: Wire, S, F>(
        self,
        shape: Shape,
        serve: impl FnOnce(Call, Streaming<Q>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        S: Stream<Item = Result<R, Status>> + Send + 'static,
        F: Future<Output = Result<Response<S>, Status>> + Send,
    {
        let corrupt_code = self.corrupt_code();
        let Self { request, settings, mut naming } = self;
        let uri = request.uri().clone();
        let codec =
            shape.server_codec::<R, Q>(uri.path_and_query(), settings.decoded_limit, corrupt_code);
        let mut grpc = settings.apply(Grpc::new(codec));
        let span = RpcSpan::server(Some(&uri.path().trim_start_matches('/')), request.headers());
        let span_labels = span.is_open().then(|| Arc::clone(naming.labels.get_or_insert_default()));
        let admit = move |request: Request<Streaming<Q>>| async move {
            let (metadata, extensions, messages) = request.into_parts();
            let request = Request::from_parts(metadata, extensions, ());
            let call = Call::new(uri, request, settings, naming);
            if let Some(authenticator) = &call.settings().authenticator {
                let caller =
                    guarded(&call, pin!(async { authenticator(call.clone()).await })).await;
                call.set_caller(caller.map_err(|status| refusal(&call, status))?);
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

async fn stream<R: Wire, E: MethodError, F>(
    call: Call,
    handler: impl FnOnce(Call, Sender<R>) -> F + Send + 'static,
) -> Result<Response<Streamed<R>>, Status>
where
    F: Future<Output = Result<(), Failure<E>>> + Send,
{
    let (sender, messages) = mpsc::channel(BUFFERED_MESSAGES);
    let of_task = call.clone();
    let task = async move {
        let handling = async { conclude(&of_task, handler(of_task.clone(), Sender(sender)).await) };
        guarded(&of_task, pin!(handling)).await
    };
    Streamed::respond(call, messages, task).await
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
    match catch_unwind(AssertUnwindSafe(poll)) {
        Ok(polled) => polled,
        Err(payload) => Poll::Ready(Err(log_panic(call, &*payload))),
    }
}

fn log_panic(call: &Call, payload: &(dyn Any + Send)) -> Status {
    let text = payload
        .downcast_ref::<&str>()
        .copied()
        .or_else(|| payload.downcast_ref::<String>().map(String::as_str));
    tracing::error!(
        service = call.service(),
        method = call.method(),
        panic = text,
        "the handler panicked"
    );
    internal_error()
}

/// A function as the service that tonic calls for one request.
struct Once<C>(Option<C>);

impl<Q, R, S, F, C> StreamingService<Q> for Once<C>
where
    C: FnOnce(Request<Streaming<Q>>) -> F,
    F: Future<Output = Result<Response<S>, Status>>,
    S: Stream<Item = Result<R, Status>>,
{
    type Response = R;
    type ResponseStream = S;
    type Future = F;

    fn call(&mut self, request: Request<Streaming<Q>>) -> F {
        self.0.take().expect("tonic calls a service once for each request")(request)
    }
}
