//! Receiving a request stream.

use tonic::Streaming;

use super::codec::Inbound;
use super::interrupted::Interrupted;

/// The incoming messages for a client-streaming method.
#[derive(Debug)]
pub struct Receiver<Q> {
    messages: Streaming<Inbound<Q>>,
}

impl<Q> Receiver<Q> {
    pub(crate) fn new(messages: Streaming<Inbound<Q>>) -> Self {
        Self { messages }
    }

    /// Waits for the next message. Returns `None` at the end of the stream, or an error if the
    /// stream was truncated.
    pub async fn message(&mut self) -> Result<Option<Q>, Interrupted> {
        match self.messages.message().await {
            Ok(Some(Inbound(decoded))) => decoded.map(Some).map_err(Interrupted::InvalidMessage),
            Ok(None) => Ok(None),
            Err(_) => Err(Interrupted::Cancelled),
        }
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use http_body_util::{BodyExt, Empty};
    use tonic::Status;
    use tonic::codec::Codec;
    use tonic::codegen::http;

    use super::*;
    use crate::interruption::noticing_cancellation;
    use crate::strict::codec::ServerCodec;

    #[tokio::test]
    async fn a_cancelled_stream_does_not_end_like_a_complete_one() {
        let cancelled = Empty::<Bytes>::new().map_err(|never| -> Status { match never {} });
        let cancelled = cancelled.with_trailers(async { Some(Err(Status::cancelled(""))) });
        let body = noticing_cancellation(http::Request::new(cancelled)).into_body();
        let messages =
            Streaming::new_request(ServerCodec::<(), ()>::default().decoder(), body, None, None);
        assert!(matches!(Receiver::new(messages).message().await, Err(Interrupted::Cancelled)));
    }
}
