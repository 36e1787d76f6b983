//! What remains for tonic: checking the compression, decompressing, and encoding the response.

use std::convert::Infallible;
use std::marker::PhantomData;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

use bytes::{Buf as _, BufMut as _, Bytes};
use futures_core::Stream;
use http_body_util::Full;
use prost::Message;
use tonic::body::Body;
use tonic::codec::{
    BufferSettings, Codec, CompressionEncoding, DecodeBuf, Decoder, EncodeBuf, Encoder,
};
use tonic::codegen::http::{self, Method, StatusCode};
use tonic::server::{Grpc, StreamingService};
use tonic::{Request, Response, Status, Streaming};
use tonic_prost::ProstEncoder;

use super::{Count, MessageReader};
use crate::field_guards::Filter;
use crate::frames::Frame;
use crate::shared_port::is_grpc;

/// The response of a generated service.
pub type ResponseFuture =
    Pin<Box<dyn Future<Output = Result<http::Response<Body>, Infallible>> + Send>>;

/// Refuses anything but a `POST` of gRPC. A page on another site can make a browser send a `GET` or
/// a form without a CORS preflight.
#[inline]
pub(crate) fn refuse_unless_grpc<B>(request: &http::Request<B>) -> Option<ResponseFuture> {
    let is_post = request.method() == Method::POST;
    if is_post && is_grpc(request.headers()) {
        return None;
    }

    let mut response = Status::unimplemented("expected a POST of `application/grpc`").into_http();
    *response.status_mut() = StatusCode::UNSUPPORTED_MEDIA_TYPE;
    if !is_post {
        *response.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
        response.headers_mut().insert(http::header::ALLOW, http::HeaderValue::from_static("POST"));
    }
    Some(Box::pin(std::future::ready(Ok(response))))
}

impl<Q> MessageReader<Q> {
    /// Returns tonic's side of the call. Pass it a [`Once`], and the request without its body.
    pub(crate) fn responder<R: Message + 'static>(&self, count: Count) -> Grpc<ResponseCodec<R>> {
        let settings = &self.settings;
        let name = self.guards.map(|guards| guards.response).filter(|name| !name.is_empty());
        let filter = name.map(|name| (settings.field_guards.input_only, name));

        let mut grpc = Grpc::new(ResponseCodec { count, filter, message: PhantomData });
        grpc = settings.accepted_encodings.iter().copied().fold(grpc, Grpc::accept_compressed);
        grpc = settings.sent_encodings.iter().copied().fold(grpc, Grpc::send_compressed);
        settings.max_response_size.into_iter().fold(grpc, Grpc::max_encoding_message_size)
    }
}

/// Has tonic read a frame that isn't a plain message, which it decompresses or refuses.
#[cold]
pub(super) fn unpack(
    frame: Frame,
    encoding: Option<CompressionEncoding>,
    limit: usize,
) -> Result<Bytes, Status> {
    let header = Bytes::from([&[frame.flags][..], &frame.length.to_be_bytes()].concat());
    let body = Full::new(header.chain(frame.message.unwrap_or_default()));
    let stream = Streaming::new_request(Undecoded::<1000>, body, encoding, Some(limit));
    match pin!(stream).poll_next(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(Some(result)) => result,
        _ => Err(Status::internal("failed to read a request message")),
    }
}

/// Encodes the responses of one call.
pub(crate) struct ResponseCodec<R> {
    count: Count,
    /// The filter and the message's full name, if a response can have `INPUT_ONLY` fields.
    filter: Option<(Filter, &'static str)>,
    message: PhantomData<fn(R)>,
}

impl<R: Message + 'static> Codec for ResponseCodec<R> {
    type Encode = R;
    type Decode = Bytes;
    type Encoder = Self;
    // It never sees a message, and tonic allocates nothing for it.
    type Decoder = Undecoded<0>;

    fn encoder(&mut self) -> Self {
        Self { ..*self }
    }

    fn decoder(&mut self) -> Undecoded<0> {
        Undecoded
    }
}

impl<R: Message> Encoder for ResponseCodec<R> {
    type Item = R;
    type Error = Status;

    fn encode(&mut self, message: R, buffer: &mut EncodeBuf<'_>) -> Result<(), Status> {
        let Some((filter, name)) = self.filter else {
            return ProstEncoder::new(self.buffer_settings()).encode(message, buffer);
        };
        let Some(filtered) = filter.apply(name, &message.encode_to_vec(), &[]) else {
            tracing::error!(
                response = name,
                "failed to clear `INPUT_ONLY` fields, because the response is nested too deeply \
                 or has a malformed `Any`"
            );
            return Err(Status::internal("internal error"));
        };
        buffer.put_slice(&filtered);
        Ok(())
    }

    fn buffer_settings(&self) -> BufferSettings {
        self.count.buffer()
    }
}

/// Returns the bytes of each message, from a buffer of this initial size.
pub(crate) struct Undecoded<const BUFFER: usize>;

impl<const BUFFER: usize> Decoder for Undecoded<BUFFER> {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        Ok(Some(buffer.copy_to_bytes(buffer.remaining())))
    }

    fn buffer_settings(&self) -> BufferSettings {
        BufferSettings::new(BUFFER, BUFFER)
    }
}

/// A function as the service that tonic calls for one request.
pub(crate) struct Once<C>(pub(crate) Option<C>);

impl<R, S, F, C> StreamingService<Bytes> for Once<C>
where
    C: FnOnce(Request<()>) -> F,
    F: Future<Output = Result<Response<S>, Status>>,
    S: Stream<Item = Result<R, Status>>,
{
    type Response = R;
    type ResponseStream = S;
    type Future = F;

    fn call(&mut self, request: Request<Streaming<Bytes>>) -> F {
        self.0.take().expect("tonic calls a service once for each request")(request.map(drop))
    }
}
