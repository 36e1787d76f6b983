//! JSON lines, including JSON text sequences (RFC 7464), which start each text with a record
//! separator.

use super::buffer::RECORD_SEPARATOR;
use super::item::ListOf;
use super::texts::TextReader;
use super::{Fine, Once, ReadItem, body, is_final, json};
use crate::json::Encode;
use crate::message::body::{Body, BodyError};
use crate::message::charset;
use crate::message::draft::Direction;
use futures_core::Stream;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// An incoming or outgoing stream of newline-delimited JSON values.
///
/// A line that violates the contract yields a [`BodyError::Decode`], after which a client can keep
/// reading. Any other error ends the stream.
#[doc(alias = "ndjson", alias = "jsonl")]
#[derive(Debug)]
pub struct Lines<T>(Once<T>);

impl<T: Send + 'static> Lines<T> {
    /// Wraps a stream of values to send.
    pub fn new(values: impl Stream<Item = T> + Send + 'static) -> Self {
        Self(Once::new(Fine(Box::pin(values))))
    }

    /// Wraps a fallible stream of values to send. If it yields an error, the connection is closed.
    pub fn try_new(values: impl Stream<Item = Result<T, BodyError>> + Send + 'static) -> Self {
        Self(Once::new(values))
    }
}

impl<T: 'static> Lines<T> {
    pub(crate) fn read(body: Body, list: Option<ListOf>, read: ReadItem<T>) -> Self {
        Self(Once::new(Reading { texts: TextReader::new(body), list, read, ended: false }))
    }
}

impl<T: Encode + 'static> Lines<T> {
    pub(crate) fn to_body(&self, media_type: &str, direction: Direction) -> Body {
        let sequence = media_type.starts_with("application/json-seq");
        let is_escaped = charset::other_than_utf8(media_type).is_some();
        body(self.0.take(), move |value| {
            let mut line = json(&value, direction)? + "\n";
            if is_escaped {
                line = charset::escape_json(&line);
            }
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
    texts: TextReader,
    list: Option<ListOf>,
    read: ReadItem<T>,
    ended: bool,
}

impl<T> Reading<T> {
    fn decode(&self, json: &[u8]) -> Result<T, BodyError> {
        let meter = self.texts.lines.meter();
        self.read.decode(json, meter).or_else(|error| {
            let as_list = self.list.and_then(|list| self.read.decode_as_list(json, list, meter));
            as_list.unwrap_or(Err(error))
        })
    }
}

impl<T> Stream for Reading<T> {
    type Item = Result<T, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        while !self.ended {
            let Some(text) = ready!(self.texts.poll_text(context)) else { break };
            match text {
                Ok(text) if text.trim_ascii().is_empty() => self.texts.lines.end_item(),
                text => {
                    let value = text.and_then(|text| self.decode(text.trim_ascii()));
                    self.texts.lines.end_item();
                    let value = value.map_err(|error| self.texts.lines.blame(error));
                    self.ended = value.as_ref().is_err_and(|error| is_final(error, self.read.mode));
                    return Poll::Ready(Some(value));
                }
            }
        }
        self.ended = true;
        Poll::Ready(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json::Mode;
    use bytes::Bytes;
    use std::task::Waker;

    /// Yields one byte at a time. At `~`, it waits for ever.
    struct Trickle(Bytes);

    impl Stream for Trickle {
        type Item = Result<Bytes, BodyError>;

        fn poll_next(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<Self::Item>> {
            match self.0.first() {
                None => Poll::Ready(None),
                Some(b'~') => Poll::Pending,
                Some(_) => Poll::Ready(Some(Ok(self.0.split_to(1)))),
            }
        }
    }

    /// The items that a client gets without waiting.
    fn items(body: Body) -> Vec<String> {
        let read: fn(crate::json::Value<'_>) -> Option<crate::json::Json> =
            <crate::json::Json as crate::json::Decode>::decode;
        let mut lines =
            Lines::read(body, None, ReadItem { read, mode: Mode::Response, call: None });
        let mut items = Vec::new();
        while let Poll::Ready(Some(item)) =
            Pin::new(&mut lines).poll_next(&mut Context::from_waker(Waker::noop()))
        {
            items.push(
                item.map_or("error".to_owned(), |json| {
                    json.as_raw().replace([' ', '\r', '\n'], "")
                }),
            );
        }
        items
    }

    #[test]
    fn records_may_span_lines() {
        for (text, expected) in [
            ("\x1e{\n \"a\": [\r\n1]\n}\n\x1e2\n", r#"{"a":[1]} 2"#),
            ("\x1e[\n\"\\\"]\",\n\"[\"]\n~", r#"["\"]","["]"#),
            ("\x1e\x1e\n[\n1]\n\x1e[2]\x1e[3]", "[1] [2] [3]"),
            ("\x1e{\"a\":\n\x1e2\n\x1e[1", "error 2 error"),
            ("\x1e12", "error"),
            ("[\r\n\n1\r\n2", "error 1 2"),
        ] {
            let body = Body::of(Box::pin(Trickle(Bytes::from_static(text.as_bytes()))));
            assert_eq!(items(body).join(" "), expected, "{text:?}");
        }
    }

    #[test]
    fn a_record_is_limited_like_a_line() {
        let line = " ".repeat(1 << 20) + "\n";
        assert_eq!(items(format!("\x1e[{}]\n", line.repeat(16)).into()), ["error"]);
    }
}
