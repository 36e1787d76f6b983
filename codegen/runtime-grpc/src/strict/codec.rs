//! The codecs of a client.

use std::marker::PhantomData;

use prost::Message;
use tonic::Status;
use tonic::codec::{Codec, DecodeBuf, Decoder};
use tonic_prost::{ProstCodec, ProstDecoder, ProstEncoder};

use crate::standard::codec::several_messages;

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
            None => Err(several_messages()),
        }
    }
}
