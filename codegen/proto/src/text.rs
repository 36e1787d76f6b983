//! The text of a proto, with the line ends that the compiler expects.

use std::ops::Range;

use counterpart_diagnostic::FileText;

/// Text with `\n` as its only line end.
#[derive(Debug, Clone, Default)]
pub(crate) struct Text {
    pub(crate) text: String,
    /// Offsets of the replacement characters that stand for invalid bytes.
    pub(crate) invalid: Vec<usize>,
}

impl Text {
    pub(crate) fn decode(bytes: &[u8]) -> Self {
        let mut file = FileText::decode(bytes);
        // The compiler ends a comment only at `\n`, so a file with other line ends would be one
        // long comment.
        let lone_return = if file.text.contains('\n') { " " } else { "\n" };
        file.text = file.text.replace("\r\n", "\n").replace('\r', lone_return);
        Self { invalid: file.invalid_offsets().collect(), text: file.text }
    }

    /// The first invalid bytes that are not in a comment of Protocol Buffers.
    pub(crate) fn invalid_outside_comments(&self) -> Option<usize> {
        let mut comments = comments(&self.text).peekable();
        self.invalid.iter().copied().find(|at| {
            while comments.next_if(|comment| comment.end <= *at).is_some() {}
            !comments.peek().is_some_and(|comment| comment.contains(at))
        })
    }

    /// The first place with more than `most` levels: open brackets, and dots in the name there.
    pub(crate) fn deeper_than(&self, most: usize) -> Option<usize> {
        let mut at = 0;
        let mut brackets = 0_usize;
        let mut dots = 0;
        loop {
            at += self.text.get(at..)?.find(|character| "/\"'{}<>[].=;,:".contains(character))?;
            let rest = self.text.get(at..)?;
            let mut length = 1;
            match rest.chars().next()? {
                '/' => length = comment_length(rest).unwrap_or(1),
                '"' | '\'' => length = string_length(rest),
                '.' => dots += 1,
                '{' | '<' | '[' => (brackets, dots) = (brackets + 1, 0),
                '}' | '>' | ']' => (brackets, dots) = (brackets.saturating_sub(1), 0),
                _ => dots = 0,
            }
            if brackets + dots > most {
                return Some(at);
            }
            at += length;
        }
    }
}

/// The comments of a file, in order. `//` in a string is none.
fn comments(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut at = 0;
    std::iter::from_fn(move || {
        loop {
            let start = at + text.get(at..)?.find(['/', '"', '\''])?;
            let rest = text.get(start..)?;
            if let Some(length) = comment_length(rest) {
                at = start + length;
                return Some(start..at);
            }
            at = start + if rest.starts_with('/') { 1 } else { string_length(rest) };
        }
    })
}

/// The length of the comment that a text begins with.
pub(crate) fn comment_length(text: &str) -> Option<usize> {
    let end = match text.get(..2)? {
        "//" => "\n",
        "/*" => "*/",
        _ => return None,
    };
    Some(text.get(2..)?.find(end).map_or(text.len(), |at| 2 + at + end.len()))
}

/// The length of the string that a text begins with, including its quotes.
pub(crate) fn string_length(text: &str) -> usize {
    let mut characters = text.char_indices();
    let quote = characters.next().map(|(_, quote)| quote);
    while let Some((at, character)) = characters.next() {
        if character == '\\' {
            characters.next();
        } else if Some(character) == quote {
            return at + 1;
        }
    }
    text.len()
}
