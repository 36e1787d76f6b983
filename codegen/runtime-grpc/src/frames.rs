//! The framing of gRPC and of Connect's streams: each message follows a byte of flags and its
//! length.

use bytes::{Buf as _, Bytes};

pub(crate) const HEADER_SIZE: usize = 5;

/// One message, as it was sent.
pub(crate) struct Frame {
    pub(crate) flags: u8,
    /// The length in the header.
    pub(crate) length: u32,
    /// `None` if the length exceeds the limit.
    pub(crate) message: Option<Bytes>,
}

/// Splits the chunks of a body into frames.
///
/// Unlike tonic's buffer, it doesn't allocate a length that has only been announced, and it keeps
/// no memory between messages.
#[derive(Default)]
pub(crate) struct FrameBuffer {
    /// The start of a frame that spans several chunks.
    partial: Vec<u8>,
    /// The rest of the last chunk.
    unread: Bytes,
    chunk_size: usize,
}

impl FrameBuffer {
    /// Adds a chunk, after [`Self::take`] has returned `None`.
    pub(crate) fn push(&mut self, chunk: Bytes) {
        self.chunk_size = chunk.len();
        self.unread = chunk;
    }

    /// Returns the next frame, without waiting for a message of more than `limit` bytes.
    pub(crate) fn take(&mut self, limit: usize) -> Option<Frame> {
        if self.unread.is_empty() {
            return None;
        }
        if !self.partial.is_empty() || self.unread.len() < HEADER_SIZE {
            self.gather(HEADER_SIZE);
        }
        let start = if self.partial.is_empty() { &*self.unread } else { &self.partial };
        let [flags, length @ ..] = *start.first_chunk::<HEADER_SIZE>()?;
        let length = u32::from_be_bytes(length);
        if length as usize > limit {
            return Some(Frame { flags, length, message: None });
        }

        // A message within one chunk needs no copy, which saves about 400 instructions.
        let size = HEADER_SIZE.saturating_add(length as usize);
        let mut message = if self.partial.is_empty() && size <= self.unread.len() {
            self.split_unread(size)
        } else {
            self.gather(size);
            (self.partial.len() == size).then(|| std::mem::take(&mut self.partial))?.into()
        };
        message.advance(HEADER_SIZE);
        Some(Frame { flags, length, message: Some(message) })
    }

    /// Returns the bytes that this keeps in memory. A chunk stays whole until all of it is read.
    pub(crate) fn held_bytes(&self) -> usize {
        self.partial.len() + if self.unread.is_empty() { 0 } else { self.chunk_size }
    }

    /// Moves unread bytes to the partial frame, until that has `size` bytes.
    fn gather(&mut self, size: usize) {
        let present = self.partial.len();
        let bytes = self.split_unread(size.saturating_sub(present));
        let needed = present + bytes.len();
        if needed > self.partial.capacity() {
            self.partial.reserve_exact(needed.saturating_mul(2).min(size) - present);
        }
        self.partial.extend_from_slice(&bytes);
    }

    fn split_unread(&mut self, most: usize) -> Bytes {
        if most < self.unread.len() {
            self.unread.split_to(most)
        } else {
            std::mem::take(&mut self.unread)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_are_found_wherever_the_chunks_end() {
        let body = b"\0\0\0\0\x03one\0\0\0\0\0\x01\0\0\0\x05three";
        for chunk_size in 1..=body.len() {
            let mut buffer = FrameBuffer::default();
            let mut frames = Vec::new();
            for chunk in body.chunks(chunk_size) {
                buffer.push(Bytes::from_static(chunk));
                frames.extend(std::iter::from_fn(|| buffer.take(5)));
            }

            let found: Vec<_> =
                frames.into_iter().map(|frame| (frame.flags, frame.message.unwrap())).collect();
            assert_eq!(found, [(0, "one".into()), (0, "".into()), (1, "three".into())]);
            assert_eq!((buffer.held_bytes(), buffer.partial.capacity()), (0, 0));
        }
    }

    #[test]
    fn an_announced_length_is_not_allocated() {
        let mut buffer = FrameBuffer::default();
        buffer.push(Bytes::from_static(b"\0\0\x40\0\0start"));
        assert!(buffer.take(4 << 20).is_none());
        assert_eq!((buffer.held_bytes(), buffer.partial.capacity()), (10, 20));
    }
}
