//! What remains for tonic: checking the compression, decompressing, and encoding the response.

use std::convert::Infallible;
use std::marker::PhantomData;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

use bytes::{Buf as _, Bytes};
use futures_core::Stream;
use http_body_util::Full;
use prost::Message;
use tonic::body::Body;
use tonic::codec::{BufferSettings, Codec, CompressionEncoding, DecodeBuf, Decoder};
use tonic::codegen::http::{self, Method, StatusCode};
use tonic::server::{Grpc, StreamingService};
use tonic::{Request, Response, Status, Streaming};
use tonic_prost::ProstEncoder;

use super::{Count, MessageSettings};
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

impl MessageSettings {
    /// Returns tonic's side of a call. Pass it a [`Once`], and a request without its body.
    pub(crate) fn responder<R: Message + 'static>(&self, count: Count) -> Grpc<ResponseCodec<R>> {
        let mut grpc = Grpc::new(ResponseCodec(count, PhantomData));
        grpc = self.accepted_encodings.iter().copied().fold(grpc, Grpc::accept_compressed);
        grpc = self.sent_encodings.iter().copied().fold(grpc, Grpc::send_compressed);
        self.max_response_size.into_iter().fold(grpc, Grpc::max_encoding_message_size)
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

pub(crate) struct ResponseCodec<R>(Count, PhantomData<fn(R)>);

impl<R: Message + 'static> Codec for ResponseCodec<R> {
    type Encode = R;
    type Decode = Bytes;
    type Encoder = ProstEncoder<R>;
    // It never sees a message, and tonic allocates nothing for it.
    type Decoder = Undecoded<0>;

    fn encoder(&mut self) -> ProstEncoder<R> {
        ProstEncoder::new(self.0.buffer())
    }

    fn decoder(&mut self) -> Undecoded<0> {
        Undecoded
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
