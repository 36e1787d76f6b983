//! Responses with `Content-Encoding: gzip`.
//!
//! The feature `gzip` of reqwest would also change every other client of the program, such as that
//! of a proxy.

use crate::message::body::{Body, BodyError};
use bytes::{Buf, Bytes};
use flate2::write::MultiGzDecoder;
use futures_core::Stream;
use http::header::{CONTENT_ENCODING, CONTENT_LENGTH};
use http::{HeaderMap, HeaderValue};
use std::io::Write;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// Input for one step. It yields at most a thousand times as much, so limits of bodies apply in
/// time.
const STEP: usize = 1024;
/// The first bytes of every gzip stream.
const MAGIC: [u8; 2] = [0x1f, 0x8b];
const INVALID: BodyError = BodyError::Malformed("the body is not valid gzip");

pub(super) fn decompressed(response: http::Response<Body>) -> http::Response<Body> {
    let (mut parts, body) = response.into_parts();
    let body = decompress(&mut parts.headers, body);
    http::Response::from_parts(parts, body)
}

/// Decompresses a gzip body as it's read, and removes the headers that no longer describe it.
///
/// A body that doesn't start like gzip is passed on unchanged, since some proxies decompress a
/// response and leave its label.
pub(super) fn decompress(headers: &mut HeaderMap, body: Body) -> Body {
    let coding = headers.get(CONTENT_ENCODING).map_or_default(HeaderValue::as_bytes);
    if !coding.eq_ignore_ascii_case(b"gzip") && !coding.eq_ignore_ascii_case(b"x-gzip") {
        return body;
    }
    headers.remove(CONTENT_ENCODING);
    headers.remove(CONTENT_LENGTH);
    Body::of(Box::pin(Decompressing::new(body)))
}

/// What the first bytes of a body show it to be.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Coding {
    Unknown,
    Gzip,
    Identity,
}

struct Decompressing {
    body: Body,
    coding: Coding,
    input: Bytes,
    /// `None` before the first byte and after the last one. An empty body, as for `HEAD`, is valid.
    decoder: Option<MultiGzDecoder<Vec<u8>>>,
}

impl Decompressing {
    fn new(body: Body) -> Self {
        Self { body, coding: Coding::Unknown, input: Bytes::new(), decoder: None }
    }

    /// Reads into `input` until the coding is known.
    fn poll_coding(&mut self, context: &mut Context<'_>) -> Poll<Result<Coding, BodyError>> {
        while self.coding == Coding::Unknown {
            if self.input.starts_with(&MAGIC) {
                self.coding = Coding::Gzip;
            } else if !MAGIC.starts_with(&self.input) {
                self.coding = Coding::Identity;
            } else if let Some(chunk) = ready!(Pin::new(&mut self.body).poll_next(context)) {
                let chunk = chunk?;
                self.input = if self.input.is_empty() {
                    chunk
                } else {
                    [&self.input[..], &chunk].concat().into()
                };
            } else {
                // The body is empty, or ends within the magic bytes.
                self.body = Body::empty();
                self.coding = Coding::Gzip;
            }
        }
        Poll::Ready(Ok(self.coding))
    }

    fn step(&mut self) -> std::io::Result<Vec<u8>> {
        let decoder = self.decoder.get_or_insert_with(|| MultiGzDecoder::new(Vec::new()));
        let step = self.input.len().min(STEP);
        decoder.write_all(self.input.get(..step).unwrap_or_default())?;
        self.input.advance(step);
        // An event must not wait for the next one.
        decoder.flush()?;
        Ok(std::mem::take(decoder.get_mut()))
    }
}

impl Stream for Decompressing {
    type Item = Result<Bytes, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if ready!(self.poll_coding(context))? == Coding::Identity {
            if self.input.is_empty() {
                return Pin::new(&mut self.body).poll_next(context);
            }
            return Poll::Ready(Some(Ok(std::mem::take(&mut self.input))));
        }

        loop {
            let output = if self.input.is_empty() {
                if let Some(input) = ready!(Pin::new(&mut self.body).poll_next(context)) {
                    self.input = input?;
                    continue;
                }
                self.body = Body::empty();
                let Some(decoder) = self.decoder.take() else { return Poll::Ready(None) };
                decoder.finish()
            } else {
                self.step()
            };
            let Ok(output) = output else {
                *self = Self::new(Body::empty());
                return Poll::Ready(Some(Err(INVALID)));
            };
            if !output.is_empty() {
                return Poll::Ready(Some(Ok(output.into())));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Yields its chunks in reverse order.
    struct Chunks(Vec<Bytes>);

    impl Stream for Chunks {
        type Item = Result<Bytes, BodyError>;

        fn poll_next(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<Self::Item>> {
            Poll::Ready(self.0.pop().map(Ok))
        }
    }

    /// Reads a body whose first byte arrives by itself.
    async fn read(bytes: &[u8], limit: u64) -> Result<Bytes, String> {
        let mut first = Bytes::copy_from_slice(bytes);
        let rest = first.split_off(bytes.len().min(1));
        let response = http::Response::builder()
            .header("content-encoding", "GZIP")
            .body(Body::of(Box::pin(Chunks(vec![rest, first]))));
        decompressed(response.unwrap())
            .into_body()
            .bytes(limit)
            .await
            .map_err(|error| error.to_string())
    }

    #[tokio::test]
    async fn only_complete_bodies_within_their_limit_are_read() {
        let text = (0..5000).fold(String::new(), |text, number| text + &number.to_string());
        let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        encoder.write_all(text.as_bytes()).unwrap();
        let packed = encoder.finish().unwrap();
        assert_eq!(read(&packed, 1 << 20).await.unwrap(), text);
        assert_eq!(read(&packed.repeat(2), 1 << 20).await.unwrap(), text.repeat(2));
        assert_eq!(read(b"", 0).await.unwrap(), "");
        assert_eq!(read(&packed, 10_000).await.unwrap_err(), "the body exceeds 10000 bytes");
        for length in [1, 2, 5, packed.len() / 2, packed.len() - 1] {
            let error = read(&packed[..length], 1 << 20).await.unwrap_err();
            assert_eq!(error, "the body is not valid gzip");
        }
    }

    #[tokio::test]
    async fn a_body_without_the_magic_bytes_is_read_as_it_is() {
        for plain in [&b"7"[..], b"{}", b"\x1f\x1f\x8b", b"plain text, not gzip"] {
            assert_eq!(read(plain, 1 << 20).await.unwrap(), plain);
        }
    }
}
