//! Server-sent events (WHATWG HTML, section 9.2).

use super::buffer::{LineReader, MAX_LINE};
use super::{Fine, Once, ReadItem, body, json};
use crate::body::{Body, BodyError};
use crate::message::draft::Direction;
use crate::writer::{Encode, encode};
use futures_core::Stream;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// A server-sent event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Event<T> {
    /// The id, which clients send as `Last-Event-ID` when they reconnect.
    pub id: Option<String>,
    /// The name. Without one, clients call it `message`.
    pub name: Option<String>,
    /// The time after which a disconnected client reconnects, in milliseconds.
    pub retry: Option<u64>,
    /// The data.
    pub data: T,
}

impl<T> From<T> for Event<T> {
    fn from(data: T) -> Self {
        Self { id: None, name: None, retry: None, data }
    }
}

/// A stream of server-sent events, to be read or to be sent.
///
/// A stream that is read ends at the first event that violates the contract. If JSON is expected, the data `[DONE]`
/// ends the stream.
#[derive(Debug)]
pub struct Events<T>(Once<Event<T>>);

impl<T: Send + 'static> Events<T> {
    /// Sends the events of a stream.
    pub fn new(events: impl Stream<Item = Event<T>> + Send + 'static) -> Self {
        Self(Once::new(Fine(Box::pin(events))))
    }
    /// Sends the events of a stream. An error closes the connection.
    pub fn try_new(events: impl Stream<Item = Result<Event<T>, BodyError>> + Send + 'static) -> Self {
        Self(Once::new(events))
    }
}

impl<T: 'static> Events<T> {
    pub(crate) fn read(body: Body, plain: bool, read: ReadItem<T>) -> Self {
        Self(Once::new(Reading {
            lines: LineReader::new(body, true),
            plain,
            read,
            first: true,
            ended: false,
            block: Block::default(),
        }))
    }
}

impl<T: Encode + 'static> Events<T> {
    /// `plain` data is a string, which is written without the quotes of JSON.
    pub(crate) fn to_body(&self, plain: bool, direction: Direction) -> Body {
        body(self.0.take(), move |event: Event<T>| {
            let json = json(&event.data, direction)?;
            Ok(write(&event, &if plain { crate::decode(json.as_bytes()).unwrap_or_default() } else { json }))
        })
    }
}

impl<T> Stream for Events<T> {
    type Item = Result<Event<T>, BodyError>;
    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        Pin::new(&mut self.0).poll_next(context)
    }
}

fn write<T>(event: &Event<T>, data: &str) -> String {
    let mut out = String::new();
    let mut field = |name: &str, value: &str| {
        for line in value.split(['\n', '\r']) {
            out.push_str(name);
            out.push_str(": ");
            out.push_str(line);
            out.push('\n');
        }
    };
    // ids and names are single lines, so they are cut at a line break
    let one = |text: &str| text.split(['\n', '\r', '\0']).next().unwrap_or_default().to_owned();
    if let Some(id) = &event.id {
        field("id", &one(id));
    }
    if let Some(retry) = event.retry {
        field("retry", &retry.to_string());
    }
    if let Some(name) = &event.name {
        field("event", &one(name));
    }
    field("data", &data.replace("\r\n", "\n"));
    out.push('\n');
    out
}

/// The fields of an event that is not complete yet.
#[derive(Default)]
struct Block {
    id: Option<String>,
    name: Option<String>,
    retry: Option<u64>,
    data: Option<String>,
}

impl Block {
    fn field(&mut self, line: &str) {
        let (name, value) = line.split_once(':').unwrap_or((line, ""));
        let value = value.strip_prefix(' ').unwrap_or(value);
        match name {
            "data" => {
                let data = self.data.get_or_insert_default();
                data.push_str(value);
                data.push('\n');
            }
            "id" if !value.contains('\0') => self.id = Some(value.to_owned()),
            "event" => self.name = Some(value.to_owned()),
            // the standard ignores values that are not numbers
            "retry" if value.bytes().all(|byte| byte.is_ascii_digit()) => {
                self.retry = value.parse().ok().or(self.retry);
            }
            _ => {}
        }
    }
}

struct Reading<T> {
    lines: LineReader,
    plain: bool,
    read: ReadItem<T>,
    first: bool,
    ended: bool,
    block: Block,
}

impl<T> Reading<T> {
    /// Adds a line; returns the event if the line completes it.
    fn line(&mut self, line: &[u8]) -> Result<Option<Block>, BodyError> {
        let line =
            std::str::from_utf8(line).map_err(|_| BodyError::Malformed("the event stream is not valid UTF-8"))?;
        let line = if std::mem::take(&mut self.first) { line.strip_prefix('\u{feff}').unwrap_or(line) } else { line };
        if line.is_empty() {
            return Ok(Some(std::mem::take(&mut self.block)));
        }
        self.block.field(line);
        if self.block.data.as_ref().is_some_and(|data| data.len() > MAX_LINE) {
            return Err(BodyError::Malformed("an event is too long"));
        }
        Ok(None)
    }

    fn event(&self, block: Block) -> Option<Result<Event<T>, BodyError>> {
        let data = block.data?;
        let data = data.strip_suffix('\n').unwrap_or(&data);
        let (read, mode) = self.read;
        let read = if self.plain {
            mode.read(&encode(data), read)
        } else if data.trim() == "[DONE]" {
            return None;
        } else {
            mode.read(data.as_bytes(), read)
        };
        let Block { id, name, retry, .. } = block;
        Some(read.map(|data| Event { id, name, retry, data }).map_err(BodyError::Decode))
    }
}

impl<T> Stream for Reading<T> {
    type Item = Result<Event<T>, BodyError>;
    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        while !self.ended {
            // the standard discards incomplete events
            let Some(line) = ready!(self.lines.poll_line(context)) else { break };
            let block = match line.and_then(|line| self.line(&line)) {
                Ok(None) => continue,
                Ok(Some(block)) => block,
                Err(error) => {
                    self.ended = true;
                    return Poll::Ready(Some(Err(error)));
                }
            };
            let has_data = block.data.is_some();
            match self.event(block) {
                Some(event) => {
                    self.ended = event.is_err();
                    return Poll::Ready(Some(event));
                }
                None => self.ended = has_data,
            }
        }
        self.ended = true;
        Poll::Ready(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_start_with_their_id_and_name() {
        let (id, name, retry) = (Some("7".to_owned()), Some("tick".to_owned()), Some(1000));
        let written = write(&Event { id, name, retry, data: () }, "a\nb");
        assert_eq!(written, "id: 7\nretry: 1000\nevent: tick\ndata: a\ndata: b\n\n");
    }

    #[test]
    fn malformed_numbers() {
        let mut block = Block::default();
        for line in ["retry: 1000", "retry: +5", "retry: soon", "retry"] {
            block.field(line);
        }
        assert_eq!(block.retry, Some(1000));
    }
}
