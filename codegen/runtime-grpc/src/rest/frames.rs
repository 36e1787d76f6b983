//! Writes frames, and reads those of a gRPC response.

use std::pin::Pin;
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use tonic::body::Body;
use tonic::codegen::Body as _;
use tonic::codegen::http::HeaderMap;
use tonic::{Code, Status};

use super::error::internal;
use super::request::too_large;
use crate::frames::FrameBuffer;
pub(super) use crate::frames::HEADER_SIZE;

/// Appends a frame with the message that `encode` appends.
pub(super) fn append(
    frames: &mut Vec<u8>,
    encode: impl FnOnce(&mut Vec<u8>),
) -> Result<(), Status> {
    frames.extend_from_slice(&[0; HEADER_SIZE]);
    let start = frames.len();
    encode(frames);

    let length = u32::try_from(frames.len() - start).map_err(|_| too_large(u32::MAX as usize))?;
    frames.splice(start - size_of::<u32>()..start, length.to_be_bytes());
    Ok(())
}

/// Returns one frame with these flags.
pub(super) fn encode(flags: u8, message: &[u8]) -> Result<Bytes, Status> {
    let length = u32::try_from(message.len()).map_err(|_| too_large(u32::MAX as usize))?;
    Ok([&[flags][..], &length.to_be_bytes(), message].concat().into())
}

pub(super) enum Received {
    Message(Bytes),
    /// The status of the call, which may be `OK`. Its metadata are the trailers.
    End(Status),
}

/// The body of a gRPC response. Dropping it cancels the handler of a stream.
pub(super) struct Messages {
    body: Body,
    frames: FrameBuffer,
}

impl Messages {
    pub(super) fn new(body: Body) -> Self {
        Self { body, frames: FrameBuffer::default() }
    }

    pub(super) async fn receive(&mut self) -> Received {
        std::future::poll_fn(|context| self.poll_receive(context)).await
    }

    /// Returns the message and the `OK` status of a unary response that begins with `first`.
    pub(super) async fn only_message(mut self, first: Received) -> Result<(Bytes, Status), Status> {
        let message = match first {
            Received::Message(message) => message,
            Received::End(status) if status.code() == Code::Ok => {
                return Err(internal("the response has no message"));
            }
            Received::End(status) => return Err(status),
        };
        match self.receive().await {
            Received::End(status) if status.code() == Code::Ok => Ok((message, status)),
            Received::End(status) => Err(status),
            Received::Message(_) => Err(internal("the response has more than one message")),
        }
    }

    /// Reads the next part of a response.
    pub(super) fn poll_receive(&mut self, context: &mut Context<'_>) -> Poll<Received> {
        let trailers = loop {
            if let Some(message) = self.frames.take(usize::MAX).and_then(|frame| frame.message) {
                return Poll::Ready(Received::Message(message));
            }
            match ready!(Pin::new(&mut self.body).poll_frame(context)) {
                Some(Ok(frame)) => match frame.into_data() {
                    Ok(chunk) => self.frames.push(chunk),
                    Err(frame) => break frame.into_trailers().unwrap_or_default(),
                },
                Some(Err(status)) => return Poll::Ready(Received::End(status)),
                None => break HeaderMap::new(),
            }
        };

        // Parsing would clone the trailers, only to remove the status from them. Skipping it saves
        // about 1,200 instructions.
        let status = if is_plain_ok(&trailers) {
            Some(Status::ok(""))
        } else {
            Status::from_header_map(&trailers)
        };
        Poll::Ready(Received::End(status.unwrap_or_else(|| internal("the response has no status"))))
    }
}

/// Returns true if the trailers have the `OK` status and nothing else.
fn is_plain_ok(trailers: &HeaderMap) -> bool {
    trailers
        .iter()
        .map(|(name, value)| (name.as_str(), value.as_bytes()))
        .eq([("grpc-status", &b"0"[..])])
}
