//! Checking that a stream has its stated length.
//!
//! A recipient takes a body for complete once `Content-Length` bytes have arrived, and hyper
//! discards any others. So the last chunk is withheld until the stream has ended.

use super::{Body, BodyError};
use bytes::Bytes;
use futures_core::Stream;
use std::error::Error;
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// The cause of [`BodyError::Failed`] if a stream doesn't have its stated length.
#[derive(Debug)]
pub(crate) struct WrongLength(pub(crate) String);

impl fmt::Display for WrongLength {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Error for WrongLength {}

/// A stream that either yields exactly `length` bytes, or yields fewer and fails.
pub(super) struct ExactLength {
    /// `None` once it has ended or failed.
    body: Option<Body>,
    length: u64,
    received: u64,
    /// The chunk that completes the length.
    withheld: Option<Bytes>,
}

impl ExactLength {
    pub(super) fn new(body: Body, length: u64) -> Self {
        Self { body: Some(body), length, received: 0, withheld: None }
    }
}

impl Stream for ExactLength {
    type Item = Result<Bytes, BodyError>;

    fn poll_next(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let Self { body, length, received, withheld } = self.get_mut();
        let Some(source) = body else { return Poll::Ready(None) };
        let wrong = |message| Some(Err(BodyError::Failed(Box::new(WrongLength(message)))));

        let last = loop {
            match ready!(Pin::new(&mut *source).poll_next(context)) {
                Some(Ok(chunk)) if chunk.is_empty() => {}
                Some(Ok(chunk)) if chunk.len() as u64 > *length - *received => {
                    break wrong(format!("the body exceeds its stated length of {length} bytes"));
                }
                Some(Ok(chunk)) => {
                    *received += chunk.len() as u64;
                    if received < length {
                        return Poll::Ready(Some(Ok(chunk)));
                    }
                    *withheld = Some(chunk);
                }
                None if received < length => {
                    break wrong(format!(
                        "the body ended after {received} bytes, but its stated length is {length}"
                    ));
                }
                None => break withheld.take().map(Ok),
                failure @ Some(Err(_)) => break failure,
            }
        };
        *body = None;
        Poll::Ready(last)
    }
}
