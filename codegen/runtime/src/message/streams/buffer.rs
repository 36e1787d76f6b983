//! Splitting a body into lines while it is still arriving.

use crate::message::body::{Body, BodyError};
use futures_core::Stream;
use std::collections::VecDeque;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// The maximum length of a line or an event.
pub(super) const MAX_LINE: usize = 16 << 20;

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
    /// Received bytes of a line that is not complete yet.
    rest: Vec<u8>,
    lines: VecDeque<Vec<u8>>,
    ends: LineEnds,
    /// Whether the last byte was a CR that ended a line. An LF after it belongs to the same line
    /// end.
    after_cr: bool,
    ended: bool,
}

impl LineReader {
    pub(super) fn new(body: Body, ends: LineEnds) -> Self {
        let rest = Vec::new();
        let lines = VecDeque::new();
        Self { body, rest, lines, ends, after_cr: false, ended: false }
    }

    /// The next line. The last one may lack its line end.
    pub(super) fn poll_line(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Vec<u8>, BodyError>>> {
        loop {
            if let Some(line) = self.lines.pop_front() {
                return Poll::Ready(Some(Ok(line)));
            }
            if self.ended {
                let rest = std::mem::take(&mut self.rest);
                return Poll::Ready((!rest.is_empty()).then_some(Ok(rest)));
            }
            match ready!(Pin::new(&mut self.body).poll_next(context)) {
                None => self.ended = true,
                Some(Err(error)) => {
                    self.ended = true;
                    self.rest.clear();
                    return Poll::Ready(Some(Err(error)));
                }
                Some(Ok(bytes)) => {
                    self.take(&bytes);
                    if self.rest.len() > MAX_LINE {
                        self.ended = true;
                        self.rest.clear();
                        return Poll::Ready(Some(Err(BodyError::Malformed(
                            "a line of the stream is too long",
                        ))));
                    }
                }
            }
        }
    }

    /// Makes a line the next one again.
    pub(super) fn put_back(&mut self, line: Vec<u8>) {
        self.lines.push_front(line);
    }

    /// Marks an error as one of the sender.
    pub(super) fn blame(&self, error: BodyError) -> BodyError {
        self.body.blame(error)
    }

    fn take(&mut self, bytes: &[u8]) {
        for byte in bytes {
            let after_cr = std::mem::replace(&mut self.after_cr, false);
            match (self.ends, *byte) {
                (LineEnds::Events, b'\n') if after_cr => {}
                (LineEnds::Events, b'\n' | b'\r') => {
                    self.after_cr = *byte == b'\r';
                    self.end_line();
                }
                (LineEnds::Json, b'\n') => {
                    self.rest.push(b'\n');
                    self.end_line();
                }
                (LineEnds::Json, RECORD_SEPARATOR) if !self.rest.is_empty() => {
                    self.end_line();
                    self.rest.push(RECORD_SEPARATOR);
                }
                (_, byte) => self.rest.push(byte),
            }
        }
    }

    fn end_line(&mut self) {
        self.lines.push_back(std::mem::take(&mut self.rest));
    }
}
