//! Receiving request messages.

use std::future::poll_fn;

use bytes::Bytes;
use tonic::{Code, Status};

use super::call::Call;
use super::interrupted::Interrupted;
use crate::receiving::{Charge, MessageReader};
use crate::validation::Violations;

/// Validates a message of a request.
pub(super) type Check<Q> = fn(&Q) -> Result<(), Violations>;

/// An incoming request message, or the reason it's refused. Only used by generated server code.
#[derive(Debug)]
pub struct Inbound<Q> {
    pub(super) message: Result<Q, Status>,
    pub(super) charge: Option<Charge>,
}

impl<Q> Inbound<Q> {
    /// Fails if the request breaks gRPC's framing or a size limit, which has no contract's error.
    pub(super) async fn read(
        mut reader: Box<MessageReader<Q>>,
        check: Check<Q>,
    ) -> Result<Self, Status> {
        let encoded = reader.only_message().await;
        let message = encoded.and_then(|encoded| decode(&mut reader, encoded, check));
        let has_error = |code| {
            matches!(code, Code::InvalidArgument | Code::DeadlineExceeded | Code::Unavailable)
        };
        match message {
            Err(status) if !has_error(status.code()) => Err(status),
            message => Ok(Self { message, charge: Some(reader.into_charge()) }),
        }
    }
}

impl<Q> From<Result<Q, prost::DecodeError>> for Inbound<Q> {
    fn from(decoded: Result<Q, prost::DecodeError>) -> Self {
        let message = decoded.map_err(|error| Status::invalid_argument(error.to_string()));
        Self { message, charge: None }
    }
}

/// A request stream that has no call yet.
#[derive(Debug)]
pub struct InboundStream<Q> {
    pub(super) reader: Box<MessageReader<Q>>,
    pub(super) check: Check<Q>,
}

/// The incoming messages for a client-streaming method.
#[derive(Debug)]
pub struct Receiver<Q> {
    /// It's dropped when the stream ends or breaks.
    reader: Option<Box<MessageReader<Q>>>,
    is_broken: bool,
    check: Check<Q>,
    call: Call,
}

impl<Q> Receiver<Q> {
    pub(super) fn new(InboundStream { reader, check }: InboundStream<Q>, call: Call) -> Self {
        Self { reader: Some(reader), is_broken: false, check, call }
    }

    /// Waits for the next message. Returns `None` at the end of the stream, or an error if the
    /// stream was truncated. After any error, the call fails even if the handler succeeds.
    pub async fn message(&mut self) -> Result<Option<Q>, Interrupted> {
        let Some(reader) = &mut self.reader else {
            return if self.is_broken { Err(Interrupted::Cancelled) } else { Ok(None) };
        };
        let status = match poll_fn(|context| reader.poll_next(context)).await {
            Ok(Some(encoded)) => match decode(reader, encoded, self.check) {
                Ok(message) => return Ok(Some(message)),
                Err(status) => status,
            },
            Ok(None) => {
                self.call.hold(self.reader.take().map(|reader| reader.into_charge()));
                return Ok(None);
            }
            Err(status) => status,
        };

        // The messages after an invalid one can still be read.
        let interrupted = if status.code() == Code::InvalidArgument {
            Interrupted::InvalidMessage(status.message().to_owned())
        } else {
            self.reader = None;
            self.is_broken = true;
            Interrupted::Cancelled
        };
        self.call.reject(status);
        Err(interrupted)
    }
}

fn decode<Q>(reader: &mut MessageReader<Q>, encoded: Bytes, check: Check<Q>) -> Result<Q, Status> {
    reader.accept(encoded, |message| {
        check(message).map_err(|violations| Status::invalid_argument(violations.to_string()))
    })
}
