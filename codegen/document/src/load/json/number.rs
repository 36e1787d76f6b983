//! Numbers in JSON.

use super::Scanner;
use crate::load::findings::Fault;
use counterpart_core::json_text::scan;

impl Scanner<'_> {
    /// Checks a number and moves behind it.
    pub(super) fn number(&mut self) -> Result<(), Fault> {
        let start = self.at;
        if self.peek() == Some(b'-') {
            self.at += 1;
        }
        if !self.peek().is_some_and(|byte| byte.is_ascii_digit()) {
            return Err(self.unexpected("a digit"));
        }

        // An invalid number has no length, so its first digit stays next and is reported below.
        self.at += scan::number_len(self.rest()).unwrap_or_default();
        match self.peek() {
            Some(byte) if byte.is_ascii_alphanumeric() || byte == b'.' || byte == b'_' => {
                // An exponent's sign would end the token early.
                let end = self.token_end();
                let has_sign =
                    self.text.get(end..).is_some_and(|rest| rest.starts_with(['+', '-']));
                let end = end + usize::from(has_sign);
                let text = self.text.get(start..end).unwrap_or_default();
                Err(self.fault(
                    start,
                    end,
                    &format!("`{text}` is not a valid JSON number"),
                    "neither a number nor a quoted string",
                ))
            }
            _ => Ok(()),
        }
    }
}
