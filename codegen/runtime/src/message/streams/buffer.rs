//! Splitting a body into lines while it is still arriving.

use crate::json::decoding::meter::{AnyMeter, Meter, Room};
use crate::message::body::{Body, BodyError, NoRoom};
use bytes::{Buf as _, Bytes};
use futures_core::Stream;
use memchr::memchr2;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

/// The maximum length of a line or an event.
pub(super) const MAX_LINE: usize = 16 << 20;

/// The largest buffer that a reader keeps for the next line or event.
pub(super) const KEPT_CAPACITY: usize = 1 << 10;

/// Begins each text of a JSON text sequence (RFC 7464).
pub(super) const RECORD_SEPARATOR: u8 = 0x1e;

/// The bytes at which a body is split.
#[derive(Clone, Copy)]
pub(super) enum LineEnds {
    /// A line ends with LF, CR LF or CR, which are removed.
    Events,
    /// A line ends after LF, which is kept, or before a record separator.
    Json,
}

/// A reader of lines.
pub(super) struct LineReader {
    body: Body,
    /// Received bytes that have not been looked at. They are split one line at a time, since a list
    /// of short lines would take many times their memory.
    unread: Bytes,
    /// The start of a line that is not complete yet.
    rest: Vec<u8>,
    put_back: Option<Vec<u8>>,
    ends: LineEnds,
    /// Whether the last byte was a CR that ended a line. An LF after it belongs to the same line
    /// end.
    after_cr: bool,
    ended: bool,
    /// It counts the lines of one item and the value that is decoded from them.
    meter: Option<Meter<Arc<dyn Room>>>,
    /// Whether the meter still counts an item that the reader has received.
    has_ended_item: bool,
}

impl LineReader {
    pub(super) fn new(body: Body, ends: LineEnds) -> Self {
        Self {
            meter: body.take_room().map(Meter::new),
            body,
            unread: Bytes::new(),
            rest: Vec::new(),
            put_back: None,
            ends,
            after_cr: false,
            ended: false,
            has_ended_item: false,
        }
    }

    /// The next line. The last one may lack its line end.
    pub(super) fn poll_line(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Vec<u8>, BodyError>>> {
        if std::mem::take(&mut self.has_ended_item)
            && let Some(meter) = &self.meter
        {
            meter.clear();
        }
        if let Some(line) = self.put_back.take() {
            return Poll::Ready(Some(Ok(line)));
        }

        while !self.ended {
            if self.unread.is_empty() {
                // The connection can only reuse its buffer once no slice refers to it.
                self.unread = Bytes::new();
                match ready!(Pin::new(&mut self.body).poll_next(context)) {
                    None => self.ended = true,
                    Some(Err(error)) => return self.fail(error),
                    Some(Ok(bytes)) => self.unread = bytes,
                }
                continue;
            }

            let (length, line_end) = self.find_line_end();
            if self.meter.as_ref().is_some_and(|meter| !meter.add(length)) {
                return self.fail(self.no_room());
            }
            self.rest.extend_from_slice(self.unread.get(..length).unwrap_or_default());
            if let Some(line_end) = line_end {
                self.unread.advance(length + line_end);
                return Poll::Ready(Some(Ok(std::mem::take(&mut self.rest))));
            }
            if self.rest.len() > MAX_LINE {
                return self.fail(BodyError::Malformed("a line of the stream is too long"));
            }
            self.unread.clear();
        }
        let rest = std::mem::take(&mut self.rest);
        Poll::Ready((!rest.is_empty()).then_some(Ok(rest)))
    }

    /// Takes back the line that was just returned, so that the next one needs no allocation.
    pub(super) fn recycle(&mut self, mut line: Vec<u8>) {
        if line.capacity() <= KEPT_CAPACITY {
            line.clear();
            self.rest = line;
        }
    }

    /// Makes a line the next one again.
    pub(super) fn put_back(&mut self, line: Vec<u8>) {
        self.put_back = Some(line);
    }

    pub(super) fn meter(&self) -> AnyMeter<'_> {
        Some(self.meter.as_ref()?)
    }

    /// Marks the lines so far as decoded. Their item counts until the next line is asked for.
    pub(super) fn end_item(&mut self) {
        self.has_ended_item = true;
    }

    /// Records the error that ends a request. An item that the meter has cut short is not the
    /// sender's fault.
    pub(super) fn blame(&self, error: BodyError) -> BodyError {
        let is_refused = self.meter.as_ref().is_some_and(Meter::is_refused);
        self.body.blame(if is_refused { self.no_room() } else { error })
    }

    fn no_room(&self) -> BodyError {
        NoRoom { exceeded_limit: self.meter.as_ref().and_then(Meter::exceeded_limit) }.into_error()
    }

    /// The number of unread bytes that belong to the current line. If they complete it, also the
    /// number of bytes to skip after them. There must be unread bytes.
    fn find_line_end(&mut self) -> (usize, Option<usize>) {
        if std::mem::take(&mut self.after_cr) && self.unread.starts_with(b"\n") {
            self.unread.advance(1);
        }

        // The separator at the start of a record belongs to it.
        let start =
            usize::from(self.rest.is_empty() && self.unread.first() == Some(&RECORD_SEPARATOR));
        let searched = self.unread.get(start..).unwrap_or_default();
        let other_end = match self.ends {
            LineEnds::Events => b'\r',
            LineEnds::Json => RECORD_SEPARATOR,
        };
        let Some(found) = memchr2(b'\n', other_end, searched) else {
            return (self.unread.len(), None);
        };

        let is_line_feed = searched.get(found) == Some(&b'\n');
        match self.ends {
            LineEnds::Events => {
                self.after_cr = !is_line_feed;
                (start + found, Some(1))
            }
            LineEnds::Json => (start + found + usize::from(is_line_feed), Some(0)),
        }
    }

    fn fail(&mut self, error: BodyError) -> Poll<Option<Result<Vec<u8>, BodyError>>> {
        self.ended = true;
        self.unread = Bytes::new();
        self.rest = Vec::new();
        Poll::Ready(Some(Err(error)))
    }
}
