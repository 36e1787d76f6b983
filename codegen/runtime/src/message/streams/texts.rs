//! Splitting a body into JSON texts: one on each line, or one after each record separator (RFC
//! 7464).
//!
//! A text after a separator may span several lines. Waiting for the next separator would delay each
//! item of a live stream until its successor is sent, so the text also ends with the line that
//! closes its last bracket.

use super::buffer::{LineEnds, LineReader, MAX_LINE, RECORD_SEPARATOR};
use crate::message::body::{Body, BodyError};
use std::task::{Context, Poll, ready};

pub(super) struct TextReader {
    pub(super) lines: LineReader,
    record: Option<Record>,
}

/// The lines that have followed a record separator.
#[derive(Default)]
struct Record {
    /// It has no white space at its start.
    text: Vec<u8>,
    /// The number of open brackets.
    depth: usize,
}

impl TextReader {
    pub(super) fn new(body: Body) -> Self {
        Self { lines: LineReader::new(body, LineEnds::Json), record: None }
    }

    /// The next text, which may be blank.
    pub(super) fn poll_text(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Vec<u8>, BodyError>>> {
        while ready!(self.lines.poll_line(context)).transpose()?.is_some() {
            let line = self.lines.line();
            let after_separator = line.strip_prefix(&[RECORD_SEPARATOR]);
            match (&self.record, after_separator) {
                (None, None) => return Poll::Ready(Some(Ok(self.lines.take_line()))),
                (Some(_), Some(_)) => {
                    self.lines.put_back();
                    break;
                }
                _ => {}
            }
            let record = self.record.get_or_insert_default();
            record.add(after_separator.unwrap_or(line));
            if record.text.len() > MAX_LINE {
                return Poll::Ready(Some(Err(BodyError::Malformed(
                    "a record of the stream is too long",
                ))));
            }
            if record.is_complete() {
                break;
            }
        }
        Poll::Ready(self.record.take().map(Record::finish))
    }
}

impl Record {
    /// A string cannot contain a line break, so each line begins outside of one.
    fn add(&mut self, line: &[u8]) {
        let mut is_quoted = false;
        let mut is_escaped = false;
        for byte in line {
            match byte {
                _ if is_escaped => is_escaped = false,
                b'\\' => is_escaped = is_quoted,
                b'"' => is_quoted = !is_quoted,
                b'[' | b'{' if !is_quoted => self.depth += 1,
                b']' | b'}' if !is_quoted => self.depth = self.depth.saturating_sub(1),
                _ => {}
            }
        }
        self.text.extend_from_slice(if self.text.is_empty() {
            line.trim_ascii_start()
        } else {
            line
        });
    }

    fn is_complete(&self) -> bool {
        self.depth == 0 && !self.text.is_empty()
    }

    /// Only the white space after a number shows that it has all its digits (RFC 7464, 2.4).
    fn finish(self) -> Result<Vec<u8>, BodyError> {
        if self.depth == 0 && self.text.last().is_some_and(u8::is_ascii_digit) {
            return Err(BodyError::Malformed("a number in the stream is cut off"));
        }
        Ok(self.text)
    }
}
