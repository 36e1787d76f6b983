//! JSON lines, including JSON text sequences (RFC 7464), which start each text with a record separator.

use super::buffer::LineReader;
use super::{Fine, Once, ReadItem, body, is_final, json, read_item};
use crate::body::{Body, BodyError};
use crate::message::draft::Direction;
use crate::writer::Encode;
use futures_core::Stream;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

const RECORD_SEPARATOR: u8 = 0x1e;

/// A stream of values with one JSON text on each line, to be read or to be sent.
///
/// A line that violates the contract is a [`BodyError::Decode`]. A client can read on after it. Every other error ends
/// the stream.
#[derive(Debug)]
pub struct Lines<T>(Once<T>);

impl<T: Send + 'static> Lines<T> {
    /// Sends the values of a stream.
    pub fn new(values: impl Stream<Item = T> + Send + 'static) -> Self {
        Self(Once::new(Fine(Box::pin(values))))
    }
    /// Sends the values of a stream. An error closes the connection.
    pub fn try_new(values: impl Stream<Item = Result<T, BodyError>> + Send + 'static) -> Self {
        Self(Once::new(values))
    }
}

impl<T: 'static> Lines<T> {
    pub(crate) fn read(body: Body, read: ReadItem<T>) -> Self {
        Self(Once::new(Reading { lines: LineReader::new(body, false), read, ended: false }))
    }
}

impl<T: Encode + 'static> Lines<T> {
    pub(crate) fn to_body(&self, sequence: bool, direction: Direction) -> Body {
        body(self.0.take(), move |value| {
            let mut line = json(&value, direction)? + "\n";
            if sequence {
                line.insert(0, char::from(RECORD_SEPARATOR));
            }
            Ok(line)
        })
    }
}

impl<T> Stream for Lines<T> {
    type Item = Result<T, BodyError>;
    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        Pin::new(&mut self.0).poll_next(context)
    }
}

struct Reading<T> {
    lines: LineReader,
    read: ReadItem<T>,
    ended: bool,
}

impl<T> Stream for Reading<T> {
    type Item = Result<T, BodyError>;
    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        while !self.ended {
            let Some(line) = ready!(self.lines.poll_line(context)) else { break };
            let text = line.map(|line| without_separator(&line).to_vec());
            match text {
                Ok(text) if text.is_empty() => {}
                text => {
                    let value = text.and_then(|text| read_item(&text, self.read));
                    self.ended = value.as_ref().is_err_and(|error| is_final(error, self.read.1));
                    return Poll::Ready(Some(value.map_err(|error| self.lines.blame(error))));
                }
            }
        }
        self.ended = true;
        Poll::Ready(None)
    }
}

/// Removes the record separator.
fn without_separator(line: &[u8]) -> &[u8] {
    let line = line.trim_ascii();
    line.strip_prefix(&[RECORD_SEPARATOR]).unwrap_or(line)
}
