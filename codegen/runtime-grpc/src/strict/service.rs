//! A strict service as a tower service: it finds the method, and reads the request for it.

use std::convert::Infallible;
use std::sync::Arc;
use std::task::{Context, Poll};

use bytes::Bytes;
use futures_core::Stream;
use prost::Message;
use tonic::body::Body;
use tonic::codegen::{Body as HttpBody, Service, StdError, http};
use tonic::server::NamedService;
use tonic::{Code, Request, Response, Status};

use super::receiver::{Check, Inbound, InboundStream};
use crate::decoded_size::MessageSizes;
use crate::receiving::{
    Count, MessageReader, MessageSettings, Once, ResponseFuture, message_setters,
    refuse_unless_grpc,
};

/// The generated choice of a handler for each method of a service.
pub trait Routes: Send + Sync + 'static {
    /// The full name of the service.
    const SERVICE: &'static str;

    /// Calls the handler.
    fn route(&self, exchange: Exchange) -> ResponseFuture;
}

/// A strict service backed by your handlers, as the generated `server` module returns it. It's a
/// tower service, so you can wrap it in layers and tonic interceptors.
///
/// The server reports a request that it can't read with one of the method's errors:
///
/// | Cause | Error |
/// |---|---|
/// | a message fails to decode or validate | `INVALID`, or else `INTERNAL` |
/// | a stream's message exceeds a size limit | `INVALID`, or else `INTERNAL` |
/// | a message [stalls](Self::body_timeout) | `TIMEOUT` |
/// | the [memory budget](Self::buffered_bytes) is spent | the first code whose status is `UNAVAILABLE`, or else `INTERNAL` |
///
/// If reading a request stream fails, that error replaces the handler's success. A single message
/// that exceeds a size limit gets a plain `OUT_OF_RANGE` status.
#[derive(Debug)]
pub struct Server<R> {
    routes: Arc<R>,
    settings: Arc<MessageSettings>,
}

impl<R> Server<R> {
    #[doc(hidden)]
    pub fn new(routes: R, sizes: &'static MessageSizes) -> Self {
        Self { routes: Arc::new(routes), settings: Arc::new(MessageSettings::new(sizes)) }
            .max_decoding_message_size(crate::MAX_MESSAGE_SIZE)
    }

    message_setters!();

    fn message_settings(&mut self) -> &mut MessageSettings {
        Arc::make_mut(&mut self.settings)
    }
}

impl<R: Routes, B> Service<http::Request<B>> for Server<R>
where
    B: HttpBody<Data = Bytes> + Send + 'static,
    B::Error: Into<StdError>,
{
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = ResponseFuture;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: http::Request<B>) -> ResponseFuture {
        refuse_unless_grpc(&request).unwrap_or_else(|| {
            let settings = Arc::clone(&self.settings);
            self.routes.route(Exchange { request: request.map(Body::new), settings })
        })
    }
}

impl<R: Routes> NamedService for Server<R> {
    const NAME: &'static str = R::SERVICE;
}

impl<R> Clone for Server<R> {
    fn clone(&self) -> Self {
        Self { routes: Arc::clone(&self.routes), settings: Arc::clone(&self.settings) }
    }
}

/// A request whose method generated code has yet to choose.
#[expect(missing_debug_implementations, reason = "the metadata contains credentials")]
pub struct Exchange {
    request: http::Request<Body>,
    settings: Arc<MessageSettings>,
}

impl Exchange {
    /// Returns `/package.Service/Method`.
    pub fn path(&self) -> &str {
        self.request.uri().path()
    }

    /// Responds to a method that the contract does not have.
    pub fn unknown(self) -> ResponseFuture {
        Box::pin(std::future::ready(Ok(Status::unimplemented("").into_http())))
    }

    /// Reads the only message of a request, and passes it to `serve`.
    pub fn one<Q, R, S, F>(
        self,
        check: Check<Q>,
        serve: impl FnOnce(Request<Inbound<Q>>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        Q: Message + Default + 'static,
        R: Message + 'static,
        S: Stream<Item = Result<R, Status>> + Send + 'static,
        F: Future<Output = Result<Response<S>, Status>> + Send,
    {
        self.respond(Count::One, move |head, reader| async move {
            let message = Inbound::read(reader, check).await?;
            serve(head.map(|()| message)).await
        })
    }

    /// Passes a request stream to `serve`.
    pub fn many<Q, R, S, F>(
        self,
        check: Check<Q>,
        serve: impl FnOnce(Request<InboundStream<Q>>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        Q: Message + Default + 'static,
        R: Message + 'static,
        S: Stream<Item = Result<R, Status>> + Send + 'static,
        F: Future<Output = Result<Response<S>, Status>> + Send,
    {
        self.respond(Count::Many, move |head, reader| {
            serve(head.map(|()| InboundStream { reader, check }))
        })
    }

    fn respond<Q, R, S, F>(
        mut self,
        requests: Count,
        serve: impl FnOnce(Request<()>, Box<MessageReader<Q>>) -> F + Send + 'static,
    ) -> ResponseFuture
    where
        Q: Message + Default + 'static,
        R: Message + 'static,
        S: Stream<Item = Result<R, Status>> + Send + 'static,
        F: Future<Output = Result<Response<S>, Status>> + Send,
    {
        let mut reader = MessageReader::new(&mut self.request, requests, self.settings);
        reader.corrupt_code = Code::InvalidArgument;
        let mut grpc = reader.responder::<R>(Count::Many);
        let service = Once(Some(move |head| serve(head, reader)));
        Box::pin(async move { Ok(grpc.streaming(service, self.request).await) })
    }
}
