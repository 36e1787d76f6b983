//! The codec of tonic, with buffers that suit the kind of call.

use std::marker::PhantomData;

use prost::Message;
use tonic::codec::{BufferSettings, Codec};
use tonic_prost::{ProstDecoder, ProstEncoder};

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
    messages: PhantomData<fn(S) -> R>,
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

    pub(super) fn client_codec<S, R>(self) -> SizedCodec<S, R> {
        SizedCodec { sent: self.requests, received: self.responses, messages: PhantomData }
    }

    pub(super) fn server_codec<S, R>(self) -> SizedCodec<S, R> {
        SizedCodec { sent: self.responses, received: self.requests, messages: PhantomData }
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
    type Decoder = ProstDecoder<R>;

    fn encoder(&mut self) -> ProstEncoder<S> {
        ProstEncoder::new(self.sent.buffer())
    }

    fn decoder(&mut self) -> ProstDecoder<R> {
        ProstDecoder::new(self.received.buffer())
    }
}
