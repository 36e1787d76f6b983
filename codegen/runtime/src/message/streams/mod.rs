//! Typed streams: server-sent events and JSON lines.

mod buffer;
mod events;
mod framing;
mod item;
mod lines;
#[cfg(feature = "server")]
pub(crate) mod relay;
mod texts;

pub use events::{Event, Events};
pub use framing::Framing;
pub(crate) use item::ReadItem;
pub use lines::Lines;

use crate::json::encoding::written;
use crate::json::{Encode, Mode};
use crate::message::body::{Body, BodyError};
use crate::message::draft::Direction;
use futures_core::Stream;
use std::fmt;
use std::pin::Pin;
use std::sync::{Mutex, PoisonError};
use std::task::{Context, Poll, ready};

/// Returns true if reading ends with this error. Only a client or a webhook receiver may skip an
/// item that violates the contract.
pub(crate) fn is_final(error: &BodyError, mode: Mode) -> bool {
    mode.is_for_requests() || !matches!(error, BodyError::Decode(_))
}

type Inner<T> = Pin<Box<dyn Stream<Item = Result<T, BodyError>> + Send>>;

/// A stream that can be taken once through a shared reference.
struct Once<T>(Mutex<Option<Inner<T>>>);

impl<T> Once<T> {
    fn new(stream: impl Stream<Item = Result<T, BodyError>> + Send + 'static) -> Self {
        Self(Mutex::new(Some(Box::pin(stream))))
    }

    fn take(&self) -> Option<Inner<T>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).take()
    }
}

impl<T> Stream for Once<T> {
    type Item = Result<T, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        match self.0.get_mut().unwrap_or_else(PoisonError::into_inner) {
            Some(stream) => stream.as_mut().poll_next(context),
            None => Poll::Ready(None),
        }
    }
}

impl<T> fmt::Debug for Once<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("(stream)")
    }
}

/// Adapts a stream without errors.
struct Fine<S>(Pin<Box<S>>);

impl<S: Stream> Stream for Fine<S> {
    type Item = Result<S::Item, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.0.as_mut().poll_next(context).map(|item| item.map(Ok))
    }
}

/// Yields the items of a stream as `Some`, and then one `None` unless the stream has failed.
struct WithEnd<T>(Option<Inner<T>>);

impl<T> Stream for WithEnd<T> {
    type Item = Result<Option<T>, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let Some(stream) = &mut self.0 else { return Poll::Ready(None) };
        let item = ready!(stream.as_mut().poll_next(context)).transpose();
        if !matches!(item, Ok(Some(_))) {
            self.0 = None;
        }
        Poll::Ready(Some(item))
    }
}

/// Converts the items of a stream.
struct Mapped<T, U> {
    stream: Inner<T>,
    map: Box<dyn FnMut(T) -> Result<U, BodyError> + Send>,
}

impl<T, U> Stream for Mapped<T, U> {
    type Item = Result<U, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let this = &mut *self;
        this.stream
            .as_mut()
            .poll_next(context)
            .map(|item| item.map(|item| item.and_then(&mut this.map)))
    }
}

/// The JSON of an item. As in other bodies, requests must not contain NaN.
fn json(item: &impl Encode, direction: Direction) -> Result<String, BodyError> {
    let w = written(item);
    if w.has_non_finite && direction == Direction::Request {
        return Err(BodyError::Malformed(
            "an item of the stream contains NaN or an infinite number",
        ));
    }
    if w.has_unfit {
        return Err(BodyError::Malformed(
            "an item of the stream cannot be written in the format of the contract",
        ));
    }
    Ok(w.into_text())
}

/// The body of a stream. If the stream was sent before, the body consists of an error.
fn body<T: 'static>(
    stream: Option<Inner<T>>,
    write: impl Fn(T) -> Result<String, BodyError> + Send + 'static,
) -> Body {
    let Some(stream) = stream else { return Body::sent() };
    Body::of(Box::pin(Mapped { stream, map: Box::new(move |item| write(item).map(Into::into)) }))
}
