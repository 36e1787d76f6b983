//! The codec of tonic, with buffers that suit the kind of call, and a limit for decoded messages.

use std::marker::PhantomData;
use std::sync::Arc;

use bytes::Buf as _;
use prost::Message;
use tonic::codec::{BufferSettings, Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::codegen::http::uri::PathAndQuery;
use tonic::{Code, Status};
use tonic_prost::{ProstDecoder, ProstEncoder};

use super::decoded_size::{DecodedLimit, Direction};

/// The initial size of the buffer for a single message, which grows if the message is larger.
///
/// tonic would allocate 8 KiB four times for each call. glibc serves up to 1 KiB from a cache of
/// the thread, while a larger request makes it merge the free small blocks, which slows down the
/// allocations that follow.
const SINGLE_BUFFER: usize = 1000;
/// tonic sends its buffer once it has this size, which is the default.
const FULL_BUFFER: usize = 32 << 10;

/// The number of messages in one direction of a call.
#[derive(Debug, Clone, Copy)]
enum Count {
    One,
    Many,
}

/// Encodes messages of the type `S`, and decodes those of the type `R`.
pub(super) struct SizedCodec<S, R> {
    sent: Count,
    received: Count,
    limit: Option<MethodLimit>,
    /// The status for a received message that can't be decoded.
    corrupt_code: Code,
    messages: PhantomData<fn(S) -> R>,
}

/// Encodes a message through an `Arc`, so that the client can keep it for a retry.
pub(super) struct SharedCodec<S, R>(pub(super) SizedCodec<S, R>);

pub(super) struct SharedEncoder<S>(PhantomData<fn(S)>);

/// The limit for the messages that one side of a call receives.
#[derive(Clone)]
struct MethodLimit {
    limit: DecodedLimit,
    path: PathAndQuery,
    direction: Direction,
}

pub(super) struct LimitedDecoder<R> {
    decoder: ProstDecoder<R>,
    limit: Option<MethodLimit>,
    corrupt_code: Code,
}

/// The numbers of messages in both directions.
#[derive(Debug, Clone, Copy)]
pub(super) struct Shape {
    requests: Count,
    responses: Count,
}

impl Shape {
    pub(super) const UNARY: Self = Self { requests: Count::One, responses: Count::One };
    pub(super) const CLIENT_STREAM: Self = Self { requests: Count::Many, responses: Count::One };
    pub(super) const SERVER_STREAM: Self = Self { requests: Count::One, responses: Count::Many };
    pub(super) const DUPLEX: Self = Self { requests: Count::Many, responses: Count::Many };

    pub(super) fn has_response_stream(self) -> bool {
        matches!(self.responses, Count::Many)
    }

    pub(super) fn client_codec<S, R>(
        self,
        path: &'static str,
        limit: Option<DecodedLimit>,
    ) -> SizedCodec<S, R> {
        let limit = limit.map(|limit| MethodLimit {
            limit,
            path: PathAndQuery::from_static(path),
            direction: Direction::Response,
        });
        SizedCodec {
            sent: self.requests,
            received: self.responses,
            limit,
            corrupt_code: Code::Internal,
            messages: PhantomData,
        }
    }

    pub(super) fn server_codec<S, R>(
        self,
        path: Option<&PathAndQuery>,
        limit: Option<DecodedLimit>,
        corrupt_code: Code,
    ) -> SizedCodec<S, R> {
        let limit = limit.zip(path).map(|(limit, path)| MethodLimit {
            limit,
            path: path.clone(),
            direction: Direction::Request,
        });
        SizedCodec {
            sent: self.responses,
            received: self.requests,
            limit,
            corrupt_code,
            messages: PhantomData,
        }
    }
}

impl Count {
    fn buffer(self) -> BufferSettings {
        match self {
            Self::One => BufferSettings::new(SINGLE_BUFFER, FULL_BUFFER),
            Self::Many => BufferSettings::default(),
        }
    }
}

impl<S: Message + 'static, R: Message + Default + 'static> Codec for SizedCodec<S, R> {
    type Encode = S;
    type Decode = R;
    type Encoder = ProstEncoder<S>;
    type Decoder = LimitedDecoder<R>;

    fn encoder(&mut self) -> ProstEncoder<S> {
        ProstEncoder::new(self.sent.buffer())
    }

    fn decoder(&mut self) -> LimitedDecoder<R> {
        let decoder = ProstDecoder::new(self.received.buffer());
        LimitedDecoder { decoder, limit: self.limit.clone(), corrupt_code: self.corrupt_code }
    }
}

impl<S: Message + 'static, R: Message + Default + 'static> Codec for SharedCodec<S, R> {
    type Encode = Arc<S>;
    type Decode = R;
    type Encoder = SharedEncoder<S>;
    type Decoder = LimitedDecoder<R>;

    fn encoder(&mut self) -> SharedEncoder<S> {
        SharedEncoder(PhantomData)
    }

    fn decoder(&mut self) -> LimitedDecoder<R> {
        self.0.decoder()
    }
}

impl<S: Message> Encoder for SharedEncoder<S> {
    type Item = Arc<S>;
    type Error = Status;

    fn encode(&mut self, message: Arc<S>, buffer: &mut EncodeBuf<'_>) -> Result<(), Status> {
        S::encode(&message, buffer).map_err(|error| Status::internal(error.to_string()))
    }

    fn buffer_settings(&self) -> BufferSettings {
        Count::One.buffer()
    }
}

impl<R: Message + Default> Decoder for LimitedDecoder<R> {
    type Item = R;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<R>, Status> {
        if let Some(MethodLimit { limit, path, direction }) = &self.limit {
            // tonic has the whole message in one piece.
            limit.check(path.path(), *direction, buffer.chunk())?;
        }
        self.decoder.decode(buffer).map_err(|error| Status::new(self.corrupt_code, error.message()))
    }

    fn buffer_settings(&self) -> BufferSettings {
        self.decoder.buffer_settings()
    }
}
