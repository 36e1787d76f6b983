//! Splitting a body into lines while it is still arriving.

use crate::json::decoding::meter::{AnyMeter, Meter, Room};
use crate::message::body::{Body, BodyError, NoRoom};
use bytes::Bytes;
use futures_core::Stream;
use memchr::memchr2;
use std::ops::Range;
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

/// A reader of lines, which only copies those that span chunks.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a reader")]
pub(super) struct LineReader {
    body: Body,
    /// The latest bytes. They are split one line at a time, since a list of short lines would take
    /// many times their memory.
    chunk: Bytes,
    /// The position in `chunk` of the bytes that have not been looked at.
    unread: usize,
    /// The current line, unless it began in an earlier chunk.
    in_place: Range<usize>,
    /// The parts so far of a line that spans chunks.
    joined: Vec<u8>,
    /// Whether the current line is complete, and has been handed out.
    has_line: bool,
    is_put_back: bool,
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
            chunk: Bytes::new(),
            unread: 0,
            in_place: 0..0,
            joined: Vec::new(),
            has_line: false,
            is_put_back: false,
            ends,
            after_cr: false,
            ended: false,
            has_ended_item: false,
        }
    }

    /// Moves to the next [`line`](Self::line). The last one may lack its line end.
    pub(super) fn poll_line(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<(), BodyError>>> {
        if std::mem::take(&mut self.has_ended_item)
            && let Some(meter) = &self.meter
        {
            meter.clear();
        }
        if std::mem::take(&mut self.is_put_back) {
            return Poll::Ready(Some(Ok(())));
        }
        if std::mem::take(&mut self.has_line) {
            self.in_place = 0..0;
            self.joined.clear();
            self.joined.shrink_to(KEPT_CAPACITY);
        }

        while !self.ended {
            if self.unread == self.chunk.len() {
                // The connection can only reuse its buffer once no slice refers to it.
                self.set_chunk(Bytes::new());
                match ready!(Pin::new(&mut self.body).poll_next(context)) {
                    None => self.ended = true,
                    Some(Err(error)) => return self.fail(error),
                    Some(Ok(bytes)) => self.set_chunk(bytes),
                }
                continue;
            }

            let (length, line_end) = self.find_line_end();
            if self.meter.as_ref().is_some_and(|meter| !meter.add(length)) {
                return self.fail(self.no_room());
            }
            let part = self.unread..self.unread + length;
            self.unread = part.end + line_end.unwrap_or(0);
            self.has_line = line_end.is_some();
            if self.has_line && self.joined.is_empty() {
                self.in_place = part;
            } else {
                self.joined.extend_from_slice(self.chunk.get(part).unwrap_or_default());
            }
            if self.has_line {
                return Poll::Ready(Some(Ok(())));
            }
            if self.joined.len() > MAX_LINE {
                return self.fail(BodyError::Malformed("a line of the stream is too long"));
            }
        }
        self.has_line = !self.joined.is_empty();
        Poll::Ready(self.has_line.then_some(Ok(())))
    }

    /// The current line, which is empty at the end of the body.
    #[inline]
    pub(super) fn line(&self) -> &[u8] {
        if self.joined.is_empty() {
            self.chunk.get(self.in_place.clone()).unwrap_or_default()
        } else {
            &self.joined
        }
    }

    /// Like [`line`](Self::line), without a second copy of a long line.
    pub(super) fn take_line(&mut self) -> Vec<u8> {
        if self.joined.is_empty() { self.line().to_vec() } else { std::mem::take(&mut self.joined) }
    }

    /// Skips the next line if it's a lone LF that has arrived. The current line stays.
    #[inline]
    pub(super) fn skip_blank_line(&mut self) -> bool {
        let is_blank = !self.after_cr && self.chunk.get(self.unread) == Some(&b'\n');
        self.unread += usize::from(is_blank);
        is_blank
    }

    /// Makes the current line the next one again.
    pub(super) fn put_back(&mut self) {
        self.is_put_back = true;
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
        if std::mem::take(&mut self.after_cr) && self.chunk.get(self.unread) == Some(&b'\n') {
            self.unread += 1;
        }
        let unread = self.chunk.get(self.unread..).unwrap_or_default();

        // The separator at the start of a record belongs to it.
        let start =
            usize::from(self.joined.is_empty() && unread.first() == Some(&RECORD_SEPARATOR));
        let searched = unread.get(start..).unwrap_or_default();
        let other_end = match self.ends {
            LineEnds::Events => b'\r',
            LineEnds::Json => RECORD_SEPARATOR,
        };
        let Some(found) = memchr2(b'\n', other_end, searched) else {
            return (unread.len(), None);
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

    fn set_chunk(&mut self, chunk: Bytes) {
        self.chunk = chunk;
        self.unread = 0;
    }

    fn fail(&mut self, error: BodyError) -> Poll<Option<Result<(), BodyError>>> {
        self.ended = true;
        self.set_chunk(Bytes::new());
        self.joined = Vec::new();
        Poll::Ready(Some(Err(error)))
    }
}
