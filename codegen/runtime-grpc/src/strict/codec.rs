//! Codecs of client and server.
//!
//! tonic answers a request that does not decode with a status of its own. [`ServerCodec`] never
//! fails, so that the method can report the error in the contract's format instead.

use std::marker::PhantomData;

use bytes::Buf;
use prost::Message;
use tonic::Status;
use tonic::codec::{Codec, DecodeBuf, Decoder};
use tonic_prost::{ProstCodec, ProstDecoder, ProstEncoder};

use crate::validation::{Validate, Violations};

/// An incoming request message, or the reason it's invalid. Only used by generated server code.
#[derive(Debug)]
pub struct Inbound<Q>(pub(crate) Result<Q, String>);

impl<Q> From<Result<Q, prost::DecodeError>> for Inbound<Q> {
    fn from(decoded: Result<Q, prost::DecodeError>) -> Self {
        Self(decoded.map_err(|error| error.to_string()))
    }
}

#[doc(hidden)]
pub type ClientCodec<T, U> = ProstCodec<T, U>;

/// Like [`ClientCodec`], but a second response is an error. tonic's client would drop it.
#[doc(hidden)]
#[derive(Debug)]
pub struct OneResponseCodec<Q, R>(PhantomData<fn(Q) -> R>);

impl<Q, R> Default for OneResponseCodec<Q, R> {
    fn default() -> Self {
        Self(PhantomData)
    }
}

impl<Q, R> Codec for OneResponseCodec<Q, R>
where
    Q: Message + Send + 'static,
    R: Message + Default + Send + 'static,
{
    type Encode = Q;
    type Decode = R;
    type Encoder = ProstEncoder<Q>;
    type Decoder = OneResponseDecoder<R>;

    fn encoder(&mut self) -> Self::Encoder {
        ProstEncoder::default()
    }

    fn decoder(&mut self) -> Self::Decoder {
        OneResponseDecoder(Some(ProstDecoder::default()))
    }
}

/// Holds prost's decoder until the first message has used it.
#[derive(Debug)]
pub struct OneResponseDecoder<R>(Option<ProstDecoder<R>>);

impl<R: Message + Default> Decoder for OneResponseDecoder<R> {
    type Item = R;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<R>, Status> {
        match self.0.take() {
            Some(mut decoder) => decoder.decode(buffer),
            None => Err(Status::internal("expected one message, but received several")),
        }
    }
}

#[doc(hidden)]
#[derive(Debug, Clone)]
pub struct ServerCodec<R, Q> {
    decoder: InboundDecoder<Q>,
    response: PhantomData<R>,
}

impl<R, Q> Default for ServerCodec<R, Q> {
    fn default() -> Self {
        Self::checking(|_| Ok(()))
    }
}

impl<R, Q> ServerCodec<R, Q> {
    /// Calls `check` for each decoded request.
    pub fn checking(check: fn(&Q) -> Result<(), Violations>) -> Self {
        Self { decoder: InboundDecoder { check }, response: PhantomData }
    }
}

/// For requests with rules. tonic's code creates its codec by calling a function named `default`.
#[doc(hidden)]
#[derive(Debug)]
pub struct ValidatingCodec;

impl ValidatingCodec {
    #[expect(clippy::should_implement_trait, reason = "it returns another type")]
    pub fn default<R, Q: Validate>() -> ServerCodec<R, Q> {
        ServerCodec::checking(Q::validate)
    }
}

impl<R, Q> Codec for ServerCodec<R, Q>
where
    R: Message + Send + 'static,
    Q: Message + Default + Send + 'static,
{
    type Encode = R;
    type Decode = Inbound<Q>;
    type Encoder = ProstEncoder<R>;
    type Decoder = InboundDecoder<Q>;

    fn encoder(&mut self) -> Self::Encoder {
        ProstEncoder::default()
    }

    fn decoder(&mut self) -> Self::Decoder {
        InboundDecoder { check: self.decoder.check }
    }
}

#[derive(Debug, Clone)]
pub struct InboundDecoder<Q> {
    check: fn(&Q) -> Result<(), Violations>,
}

impl<Q: Message + Default> Decoder for InboundDecoder<Q> {
    type Item = Inbound<Q>;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<Self::Item>, Self::Error> {
        let Inbound(decoded) = Q::decode(&mut *buffer).into();
        // Decoding can stop early. The next message starts after this one in any case.
        buffer.advance(buffer.remaining());
        let check = |message: Q| {
            (self.check)(&message).map(|()| message).map_err(|violations| violations.to_string())
        };
        Ok(Some(Inbound(decoded.and_then(check))))
    }
}
