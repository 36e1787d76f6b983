//! Strings in JSON. Only strings with escape sequences are copied.

use super::{Scanner, inner};
use crate::load::document::Text;
use crate::load::findings::Fault;
use counterpart_core::json_text::{scan, syntax};
use counterpart_diagnostic::{Diagnostic, codes};

/// The length of `\uXXXX`.
const UNICODE_ESCAPE_LEN: usize = 6;

impl Scanner<'_> {
    /// Reads a string, including its quotes.
    pub(super) fn string(&mut self) -> Result<Text, Fault> {
        let start = self.at;
        self.at += 1;
        self.at += scan::plain_len(self.rest());
        if self.peek() == Some(b'"') {
            self.at += 1;
            return Ok(inner(start, self.at));
        }
        let from = self.builder.owned().len();
        let mut copied = start + 1;
        loop {
            let piece = self.text.get(copied..self.at).unwrap_or_default();
            self.builder.owned().push_str(piece);
            match self.peek() {
                Some(b'"') => break self.at += 1,
                Some(b'\\') => self.escape()?,
                Some(_) => self.control(),
                None => return Err(self.unclosed(start)),
            }
            copied = self.at;
            self.at += scan::plain_len(self.rest());
        }
        let end = self.builder.owned().len();
        Ok(Text { owned: true, ..crate::load::builder::Builder::source_text(from, end) })
    }

    fn unclosed(&self, start: usize) -> Fault {
        self.fault(start, start + 1, "unterminated string", "string starts here")
    }

    /// Reports an unescaped control character, and keeps it.
    fn control(&mut self) {
        let found = self.peek().map_or('\0', char::from);
        self.findings.push(
            Diagnostic::error(
                codes::load::JSON_STRING,
                format!("unescaped control character `{}` in a string", found.escape_default()),
            )
            .at(self.findings.span(self.at, self.at + 1), "not allowed here")
            .help(format!("escape it as `\\u{:04x}`", u32::from(found))),
        );
        self.builder.owned().push(found);
        self.at += 1;
    }

    fn escape(&mut self) -> Result<(), Fault> {
        let (found, length) = match scan::escape(self.rest()) {
            Ok(escape) => escape,
            Err(syntax::SURROGATE) => {
                self.report_surrogate();
                (char::REPLACEMENT_CHARACTER, UNICODE_ESCAPE_LEN)
            }
            Err(_) if self.rest().starts_with(b"\\u") => {
                return Err(self.bad_escape(self.at, "`\\u` needs four hexadecimal digits"));
            }
            Err(_) => return Err(self.bad_escape(self.at, "unknown escape sequence")),
        };
        self.at += length;
        self.builder.owned().push(found);
        Ok(())
    }

    fn report_surrogate(&mut self) {
        let end = self.at + UNICODE_ESCAPE_LEN;
        let escape = self.text.get(self.at..end).unwrap_or_default().to_ascii_lowercase();
        self.findings.push(
            Diagnostic::error(
                codes::load::JSON_STRING,
                format!("`{escape}` is only one half of a surrogate pair"),
            )
            .at(self.findings.span(self.at, end), "unpaired surrogate")
            .help("write both halves of the pair, or the character itself"),
        );
    }

    fn bad_escape(&self, start: usize, label: &str) -> Fault {
        let rest = self.text.get(start + 1..).unwrap_or_default();
        let end = start + 1 + rest.chars().next().map_or(0, char::len_utf8);
        let found = self.text.get(start..end).unwrap_or_default();
        self.fault(start, end, &format!("`{found}` is not a valid escape sequence"), label)
    }
}
