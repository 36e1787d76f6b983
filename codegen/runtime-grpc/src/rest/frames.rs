//! The framing of gRPC and of Connect's streams: each message follows a byte of flags and its
//! length.

use std::pin::Pin;
use std::task::{Context, Poll, ready};

use bytes::{Buf as _, Bytes, BytesMut};
use tonic::body::Body;
use tonic::codegen::Body as _;
use tonic::codegen::http::HeaderMap;
use tonic::{Code, Status};

use super::error::internal;
use super::request::too_large;

pub(super) const HEADER_SIZE: usize = 5;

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

/// The next part of a framed body.
pub(super) enum Framed {
    Message {
        flags: u8,
        bytes: Bytes,
    },
    /// The header of a message that exceeds the limit.
    TooLarge,
    /// The end of the body, with its trailers.
    End(HeaderMap),
    Failed(Status),
}

/// The body of a gRPC response, or of a Connect request stream. Dropping a response cancels the
/// handler of a stream.
pub(super) struct Messages {
    body: Body,
    buffer: BytesMut,
}

impl Messages {
    pub(super) fn new(body: Body) -> Self {
        Self { body, buffer: BytesMut::new() }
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
        Poll::Ready(match ready!(self.poll_framed(context, usize::MAX)) {
            Framed::Message { bytes, .. } => Received::Message(bytes),
            Framed::TooLarge => Received::End(internal("a response message is too large")),
            // Parsing would clone the trailers, only to remove the status from them. Skipping it
            // saves about 1,200 instructions.
            Framed::End(trailers) if is_plain_ok(&trailers) => Received::End(Status::ok("")),
            Framed::End(trailers) => Received::End(
                Status::from_header_map(&trailers)
                    .unwrap_or_else(|| internal("the response has no status")),
            ),
            Framed::Failed(status) => Received::End(status),
        })
    }

    /// Reads the next part, without waiting for a message of more than `limit` bytes.
    pub(super) fn poll_framed(&mut self, context: &mut Context<'_>, limit: usize) -> Poll<Framed> {
        loop {
            if let Some(framed) = self.take_message(limit) {
                return Poll::Ready(framed);
            }
            let trailers = match ready!(Pin::new(&mut self.body).poll_frame(context)) {
                Some(Ok(frame)) => match frame.into_data() {
                    Ok(mut data) => {
                        // tonic sends a single message in one piece, which needs no copy. That
                        // saves about 400 instructions for a small one.
                        if self.buffer.is_empty()
                            && let Some((flags, length)) = parse_header(&data)
                            && length <= limit
                            && length == data.len() - HEADER_SIZE
                        {
                            data.advance(HEADER_SIZE);
                            return Poll::Ready(Framed::Message { flags, bytes: data });
                        }
                        self.buffer.extend_from_slice(&data);
                        continue;
                    }
                    Err(frame) => frame.into_trailers().unwrap_or_default(),
                },
                Some(Err(status)) => return Poll::Ready(Framed::Failed(status)),
                None => HeaderMap::new(),
            };
            return Poll::Ready(Framed::End(trailers));
        }
    }

    /// Returns true if a body that has ended did so in the middle of a frame.
    pub(super) fn is_truncated(&self) -> bool {
        !self.buffer.is_empty()
    }

    fn take_message(&mut self, limit: usize) -> Option<Framed> {
        let (flags, length) = parse_header(&self.buffer)?;
        if length > limit {
            return Some(Framed::TooLarge);
        }
        if self.buffer.len() - HEADER_SIZE < length {
            return None;
        }
        self.buffer.advance(HEADER_SIZE);
        Some(Framed::Message { flags, bytes: self.buffer.split_to(length).freeze() })
    }
}

/// Returns the flags and the length of the message whose frame starts `bytes`.
fn parse_header(bytes: &[u8]) -> Option<(u8, usize)> {
    let [flags, length @ ..] = *bytes.first_chunk::<HEADER_SIZE>()?;
    Some((flags, usize::try_from(u32::from_be_bytes(length)).ok()?))
}

/// Returns true if the trailers have the `OK` status and nothing else.
fn is_plain_ok(trailers: &HeaderMap) -> bool {
    trailers
        .iter()
        .map(|(name, value)| (name.as_str(), value.as_bytes()))
        .eq([("grpc-status", &b"0"[..])])
}
