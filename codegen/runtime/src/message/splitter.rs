//! Splitting a multipart body at its boundary (RFC 2046) while it is still arriving.

use super::media::parameter;
use crate::json::error_text::parameter as parameter_text;
use bytes::{Buf, Bytes};
use memchr::memmem::{self, Finder};

const MAX_PARTS: usize = 1000;
const MAX_HEAD: usize = 16 << 10;

pub(crate) enum Piece {
    /// The header section, with which a part begins.
    Head(Bytes),
    /// More content of the current part.
    Content(Bytes),
}

#[derive(Clone, Copy)]
enum State {
    Start,
    Preamble,
    AfterBoundary,
    /// White space at the end of a boundary's line.
    Padding,
    Head,
    Content,
    Epilogue,
}

/// Takes chunks and returns pieces. It keeps only what may be the start of a boundary or of a
/// header section.
pub(crate) struct Splitter {
    /// A line break, two hyphens and the boundary.
    delimiter: Finder<'static>,
    buffer: Bytes,
    state: State,
    parts: usize,
}

impl Splitter {
    pub(crate) fn new(media_type: &str) -> Result<Self, &'static str> {
        let boundary =
            parameter(media_type, "boundary").filter(|boundary| (1..=70).contains(&boundary.len()));
        let delimiter =
            Finder::new(&format!("\r\n--{}", boundary.ok_or(parameter_text::NO_BOUNDARY)?))
                .into_owned();
        Ok(Self { delimiter, buffer: Bytes::new(), state: State::Start, parts: 0 })
    }

    pub(crate) fn push(&mut self, chunk: Bytes) {
        self.buffer =
            if self.buffer.is_empty() { chunk } else { [&*self.buffer, &*chunk].concat().into() };
    }

    /// Checks that the body may end here.
    pub(crate) fn finish(&self) -> Result<(), &'static str> {
        match self.state {
            State::Epilogue => Ok(()),
            State::Start | State::Preamble => Err(parameter_text::BOUNDARY_MISSING),
            _ => Err(parameter_text::INCOMPLETE_PART),
        }
    }

    /// `None` if the next chunk is needed.
    pub(crate) fn next_piece(&mut self) -> Result<Option<Piece>, String> {
        let piece = self.split()?;
        if piece.is_none() {
            // The remainder would keep its whole chunk in memory for as long as the sender stalls.
            self.buffer = Bytes::copy_from_slice(&self.buffer);
        }
        Ok(piece)
    }

    fn split(&mut self) -> Result<Option<Piece>, String> {
        loop {
            // the first boundary needs no line break
            let first = self.delimiter.needle().get(2..).unwrap_or_default();
            self.state = match self.state {
                State::Start if self.buffer.len() < first.len() => return Ok(None),
                State::Start if self.buffer.starts_with(first) => {
                    self.buffer.advance(first.len());
                    State::AfterBoundary
                }
                State::Start => State::Preamble,
                State::Preamble | State::Content => {
                    let is_content = matches!(self.state, State::Content);
                    let bytes = self.until_delimiter();
                    match self.state {
                        _ if is_content && !bytes.is_empty() => {
                            return Ok(Some(Piece::Content(bytes)));
                        }
                        State::AfterBoundary => State::AfterBoundary,
                        _ => return Ok(None),
                    }
                }
                State::AfterBoundary | State::Padding if self.buffer.len() < 2 => return Ok(None),
                State::AfterBoundary if self.buffer.starts_with(b"--") => State::Epilogue,
                State::AfterBoundary | State::Padding => match *self.buffer {
                    [b'\r', b'\n', ..] => State::Head,
                    [b' ' | b'\t', ..] => {
                        self.buffer.advance(1);
                        State::Padding
                    }
                    _ => return Err(parameter_text::INCOMPLETE_PART.to_owned()),
                },
                State::Head => return Ok(self.head()?.map(Piece::Head)),
                State::Epilogue => {
                    self.buffer.clear();
                    return Ok(None);
                }
            };
        }
    }

    /// Takes the bytes that certainly precede the next delimiter, and that too if it has arrived.
    fn until_delimiter(&mut self) -> Bytes {
        let length = self.delimiter.needle().len();
        let Some(at) = self.delimiter.find(&self.buffer) else {
            return self.buffer.split_to(self.buffer.len().saturating_sub(length - 1));
        };
        let bytes = self.buffer.split_to(at);
        self.buffer.advance(length);
        self.state = State::AfterBoundary;
        bytes
    }

    /// Takes a header section. The buffer begins with the line break after the boundary.
    fn head(&mut self) -> Result<Option<Bytes>, String> {
        let allowed = self.buffer.get(..MAX_HEAD).unwrap_or(&self.buffer);
        let Some(blank) = memmem::find(allowed, b"\r\n\r\n") else {
            return if allowed.len() < MAX_HEAD {
                Ok(None)
            } else {
                Err(parameter_text::LONG_PART_HEAD.to_owned())
            };
        };
        // in a part without content, the empty line can be the line break of the delimiter
        let Some(window) = self.buffer.get(..blank + 2 + self.delimiter.needle().len()) else {
            return Ok(None);
        };
        let empty_line = match self.delimiter.find(window) {
            None => 4,
            Some(at) if at == blank + 2 => 2,
            Some(_) => return Err(parameter_text::UNNAMED_PART.to_owned()),
        };
        self.parts += 1;
        if self.parts > MAX_PARTS {
            return Err(parameter_text::too_many_parts(MAX_PARTS));
        }
        let head = self.buffer.split_to(blank);
        self.buffer.advance(empty_line);
        self.state = State::Content;
        Ok(Some(head))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chunk_is_released_before_the_next_one_arrives() {
        let chunk = Bytes::from(format!("--b\r\na: b\r\n\r\n{}", "x".repeat(1000)));
        let mut splitter = Splitter::new("multipart/form-data; boundary=b").unwrap();
        splitter.push(chunk.clone());
        while splitter.next_piece().unwrap().is_some() {}

        assert_eq!(splitter.buffer, "xxxx");
        assert!(chunk.is_unique());
    }
}
