//! Splitting a body into lines while it is still arriving.

use crate::body::{Body, BodyError};
use futures_core::Stream;
use std::collections::VecDeque;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// The maximum length of a line or an event.
pub(super) const MAX_LINE: usize = 16 << 20;

/// A reader of lines that end with LF, CR LF or, if enabled, CR.
pub(super) struct LineReader {
    body: Body,
    /// Received bytes of a line that is not complete yet.
    rest: Vec<u8>,
    lines: VecDeque<Vec<u8>>,
    /// Whether a CR ends a line.
    carriage_return: bool,
    /// Whether the last byte was a CR that ended a line. An LF after it belongs to the same line end.
    after_cr: bool,
    ended: bool,
}

impl LineReader {
    pub(super) fn new(body: Body, carriage_return: bool) -> Self {
        let (rest, lines) = (Vec::new(), VecDeque::new());
        Self { body, rest, lines, carriage_return, after_cr: false, ended: false }
    }

    /// The next line without its line end. The last line may lack one.
    pub(super) fn poll_line(&mut self, context: &mut Context<'_>) -> Poll<Option<Result<Vec<u8>, BodyError>>> {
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
                        return Poll::Ready(Some(Err(BodyError::Malformed("a line of the stream is too long"))));
                    }
                }
            }
        }
    }

    /// Marks an error as one of the sender.
    pub(super) fn blame(&self, error: BodyError) -> BodyError {
        self.body.blame(error)
    }

    fn take(&mut self, bytes: &[u8]) {
        for byte in bytes {
            let after_cr = std::mem::replace(&mut self.after_cr, false);
            match byte {
                b'\n' if after_cr => {}
                b'\n' => {
                    let mut line = std::mem::take(&mut self.rest);
                    if !self.carriage_return && line.last() == Some(&b'\r') {
                        line.pop();
                    }
                    self.lines.push_back(line);
                }
                b'\r' if self.carriage_return => {
                    self.after_cr = true;
                    self.lines.push_back(std::mem::take(&mut self.rest));
                }
                byte => self.rest.push(*byte),
            }
        }
    }
}
