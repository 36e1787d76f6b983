//! Receiving a request stream.

use tonic::Streaming;

use crate::codec::Inbound;
use crate::interrupted::Interrupted;

/// The messages of a method with a request stream.
#[derive(Debug)]
pub struct Receiver<Q> {
    messages: Streaming<Inbound<Q>>,
}

impl<Q> Receiver<Q> {
    pub(crate) fn new(messages: Streaming<Inbound<Q>>) -> Self {
        Self { messages }
    }

    /// Waits for the next message. Returns `None` after the last one.
    pub async fn message(&mut self) -> Result<Option<Q>, Interrupted> {
        match self.messages.message().await {
            Ok(Some(Inbound(decoded))) => decoded.map(Some).map_err(Interrupted::InvalidMessage),
            Ok(None) => Ok(None),
            Err(_) => Err(Interrupted::Cancelled),
        }
    }
}
