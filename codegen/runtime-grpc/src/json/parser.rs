//! Reads JSON text one token at a time, and checks its syntax on the way.

use std::borrow::Cow;

use counterpart_core::json_text::scan::{escape, plain_end, same_bytes, scalar_end, significant};
use counterpart_core::json_text::syntax;
use encoding_rs::{Encoding, UTF_8};

use super::Names;
use super::read::{ReadError, ReadResult};
use super::table::Field;

/// The limit for nested arrays and objects in a text that comes from outside.
const MAX_LEVELS: usize = 128;

/// A position in a text. Copy it to look ahead.
#[derive(Clone, Copy)]
pub(crate) struct Parser<'j> {
    text: &'j str,
    at: usize,
    /// How many more arrays and objects may be opened.
    levels_left: usize,
    /// True right after an opening bracket, where no comma is due.
    is_first: bool,
}

/// A whole scalar, or the opening bracket of an array or an object.
pub(crate) enum Token<'j> {
    Null,
    Bool(bool),
    /// The number as it's written, so that no digit is lost.
    Number(&'j str),
    String(Cow<'j, str>),
    Array,
    Object,
}

impl<'j> Parser<'j> {
    pub(crate) fn new(json: &'j [u8]) -> ReadResult<Self> {
        // For text that isn't all ASCII, `str::from_utf8` takes four times the instructions.
        let Some(Cow::Borrowed(text)) =
            UTF_8.decode_without_bom_handling_and_without_replacement(json)
        else {
            return Err(syntax_error(json, Encoding::utf8_valid_up_to(json), syntax::UTF_8));
        };
        Self::with_levels(text, MAX_LEVELS)
    }

    /// Allows this many nested arrays and objects.
    pub(super) fn with_levels(text: &'j str, levels: usize) -> ReadResult<Self> {
        let start = Self { text, at: 0, levels_left: levels, is_first: false };
        if i32::try_from(text.len()).is_ok() {
            Ok(start)
        } else {
            Err(start.error(syntax::TOO_LONG))
        }
    }

    /// Skips white space, and returns the next byte without taking it. That's 0 at the end.
    #[inline(always)]
    pub(super) fn peek(&mut self) -> u8 {
        significant(self.text.as_bytes(), &mut self.at)
    }

    /// Returns the offset of the next token.
    #[inline(always)]
    pub(super) fn position(&mut self) -> usize {
        self.peek();
        self.at
    }

    pub(super) fn moved_to(self, at: usize) -> Self {
        Self { at, ..self }
    }

    /// Returns the number of bytes from the next token on.
    pub(crate) fn remaining(&mut self) -> usize {
        self.text.len() - self.position()
    }

    /// Checks that only white space is left.
    pub(crate) fn finish(&mut self) -> ReadResult {
        if self.remaining() == 0 { Ok(()) } else { Err(self.error(syntax::TRAILING)) }
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(crate) fn token(&mut self) -> ReadResult<Token<'j>> {
        let first = self.peek();
        match first {
            b'"' => return self.string().map(Token::String),
            b'[' => return self.open(first).map(|()| Token::Array),
            b'{' => return self.open(first).map(|()| Token::Object),
            _ => {}
        }

        let end = scalar_end(self.text.as_bytes(), self.at);
        let text = end.and_then(|end| self.text.get(self.at..end));
        let text = text.ok_or_else(|| self.error(syntax::VALUE))?;
        self.at += text.len();
        Ok(match first {
            b'n' => Token::Null,
            b't' | b'f' => Token::Bool(first == b't'),
            _ => Token::Number(text),
        })
    }

    /// Takes the string whose quote [`peek`](Self::peek) has found.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn string(&mut self) -> ReadResult<Cow<'j, str>> {
        if let Some(plain) = self.plain_string() {
            return Ok(Cow::Borrowed(plain));
        }
        let mut text = String::new();
        self.string_pieces(|piece| text.push_str(piece))?;
        Ok(Cow::Owned(text))
    }

    /// Like [`string`](Self::string), but takes nothing unless it's valid and has no escapes.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn plain_string(&mut self) -> Option<&'j str> {
        let start = self.at + 1;
        let end = plain_end(self.text.as_bytes(), start);
        if self.text.as_bytes().get(end) != Some(&b'"') {
            return None;
        }
        self.at = end + 1;
        self.text.get(start..end)
    }

    /// Like [`string`](Self::string), but passes the text to `push`, split at its escapes.
    #[inline(never)]
    pub(super) fn string_pieces(&mut self, mut push: impl FnMut(&str)) -> ReadResult {
        let bytes = self.text.as_bytes();
        let mut start = self.at + 1;
        loop {
            let end = plain_end(bytes, start);
            push(self.text.get(start..end).unwrap_or_default());

            let escaped = match bytes.get(end..).unwrap_or_default() {
                [b'"', ..] => {
                    self.at = end + 1;
                    return Ok(());
                }
                rest @ [b'\\', ..] => escape(rest),
                [_, ..] => Err(syntax::CONTROL_CHARACTER),
                [] => Err(syntax::UNTERMINATED),
            };
            let (letter, length) = escaped.map_err(|reason| self.moved_to(end).error(reason))?;
            push(letter.encode_utf8(&mut [0; 4]));
            start = end + length;
        }
    }

    /// Enters an array or an object, given its opening bracket.
    #[inline(always)]
    pub(super) fn open(&mut self, bracket: u8) -> ReadResult {
        if self.peek() != bracket {
            return Err(self.mismatch(if bracket == b'{' { "an object" } else { "an array" }));
        }
        let levels_left = self.levels_left.checked_sub(1);
        self.levels_left = levels_left.ok_or_else(|| self.error(syntax::TOO_DEEP))?;
        self.at += 1;
        self.is_first = true;
        Ok(())
    }

    /// Moves to the next item of an array. At its end, leaves the array and returns false.
    #[inline(always)]
    pub(super) fn next_item(&mut self) -> ReadResult<bool> {
        self.next_before(b']')
    }

    /// Moves to the value of an object's next property, and returns its name. At the object's end,
    /// leaves it and returns `None`.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(crate) fn next_name(&mut self) -> ReadResult<Option<Cow<'j, str>>> {
        if self.next_property()? { self.name().map(Some) } else { Ok(None) }
    }

    /// Like [`next_item`](Self::next_item), for an object.
    #[inline(always)]
    pub(super) fn next_property(&mut self) -> ReadResult<bool> {
        self.next_before(b'}')
    }

    /// Takes the label of one of the first few fields, and returns the fields from it on. Most
    /// writers follow their order and omit a few, so most names needn't be scanned or hashed.
    #[inline(always)]
    pub(super) fn take_label<'t>(&mut self, fields: &'t [Field]) -> Option<&'t [Field]> {
        const LOOKAHEAD: usize = 8;

        let text = self.text.as_bytes().get(self.position()..)?;
        let mut rest = fields;
        while let [field, later @ ..] = rest
            && fields.len() - rest.len() < LOOKAHEAD
        {
            let label = &field.labels[Names::Json as usize].text;
            if text.get(..label.len()).is_some_and(|start| same_bytes(start, label)) {
                self.at += label.len();
                return Some(rest);
            }
            rest = later;
        }
        None
    }

    /// Takes a property's name and its colon.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn name(&mut self) -> ReadResult<Cow<'j, str>> {
        if self.peek() != b'"' {
            return Err(self.error(syntax::PROPERTY_NAME));
        }
        let name = self.string()?;
        if self.peek() != b':' {
            return Err(self.error(syntax::COLON));
        }
        self.at += 1;
        Ok(name)
    }

    #[inline(always)]
    fn next_before(&mut self, closing: u8) -> ReadResult<bool> {
        let is_first = std::mem::take(&mut self.is_first);
        match self.peek() {
            b',' if !is_first => self.at += 1,
            byte if byte == closing => {
                self.at += 1;
                self.levels_left += 1;
                return Ok(false);
            }
            _ if is_first => {}
            _ => return Err(self.error(syntax::COMMA)),
        }
        Ok(true)
    }

    /// Skips a value.
    pub(crate) fn skip(&mut self) -> ReadResult {
        self.skip_with(&mut |_, _, _| {})
    }

    /// Skips a value. For each property in it, `visit` receives the position of the object, the
    /// name, and the position of the value.
    pub(super) fn skip_with(&mut self, visit: &mut impl FnMut(usize, &str, usize)) -> ReadResult {
        let start = self.position();
        match self.token()? {
            Token::Array => {
                while self.next_item()? {
                    self.skip_with(visit)?;
                }
            }
            Token::Object => {
                while let Some(name) = self.next_name()? {
                    visit(start, &name, self.position());
                    self.skip_with(visit)?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Returns the error for a next value that isn't of the expected type, or isn't a value at all.
    #[cold]
    pub(super) fn mismatch(mut self, expected: &str) -> Box<ReadError> {
        self.token().err().unwrap_or_else(|| ReadError::new(format_args!("expected {expected}")))
    }

    #[cold]
    fn error(&self, reason: &str) -> Box<ReadError> {
        syntax_error(self.text.as_bytes(), self.at, reason)
    }
}

fn syntax_error(json: &[u8], at: usize, reason: &str) -> Box<ReadError> {
    let mut lines = json.get(..at).unwrap_or(json).split(|byte| *byte == b'\n');
    let column = lines.next_back().map_or(0, <[u8]>::len) + 1;
    let line = lines.count() + 1;
    Box::new(ReadError::Syntax(format!("{reason} at line {line} column {column}")))
}
