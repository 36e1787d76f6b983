//! The framing of gRPC: each message follows a flag for compression and its length.

use std::pin::Pin;
use std::task::{Context, Poll, ready};

use bytes::{Buf as _, Bytes, BytesMut};
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::Body as _;
use tonic::codegen::http::HeaderMap;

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

pub(super) enum Received {
    Message(Bytes),
    /// The status of the call, which may be `OK`. Its metadata are the trailers.
    End(Status),
}

/// The body of a gRPC response. Dropping it cancels the handler of a stream.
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

    pub(super) fn poll_receive(&mut self, context: &mut Context<'_>) -> Poll<Received> {
        loop {
            if let Some(message) = self.take_message() {
                return Poll::Ready(Received::Message(message));
            }
            let trailers = match ready!(Pin::new(&mut self.body).poll_frame(context)) {
                Some(Ok(frame)) => match frame.into_data() {
                    Ok(data) => {
                        self.buffer.extend_from_slice(&data);
                        continue;
                    }
                    Err(frame) => frame.into_trailers().unwrap_or_default(),
                },
                Some(Err(status)) => return Poll::Ready(Received::End(status)),
                None => HeaderMap::new(),
            };
            let status = Status::from_header_map(&trailers)
                .unwrap_or_else(|| internal("the response has no status"));
            return Poll::Ready(Received::End(status));
        }
    }

    fn take_message(&mut self) -> Option<Bytes> {
        let [_, length @ ..] = *self.buffer.first_chunk::<HEADER_SIZE>()?;
        let length = usize::try_from(u32::from_be_bytes(length)).ok()?;
        if self.buffer.len() - HEADER_SIZE < length {
            return None;
        }
        self.buffer.advance(HEADER_SIZE);
        Some(self.buffer.split_to(length).freeze())
    }
}
