//! The text of a file as editors save it: with a byte order mark, in UTF-16, with any line ends.

use std::ops::Range;

/// Text with `\n` as its only line end.
#[derive(Debug, Clone, Default)]
pub(crate) struct Text {
    pub(crate) text: String,
    /// Offsets of the replacement characters that stand for invalid bytes.
    pub(crate) invalid: Vec<usize>,
}

impl Text {
    pub(crate) fn decode(bytes: &[u8]) -> Self {
        let utf16 = |bytes: &[u8], unit: fn([u8; 2]) -> u16| {
            let units = bytes.chunks(2).map(|pair| pair.try_into().map_or(0xD800, unit));
            Self::collect(char::decode_utf16(units).map(Result::ok))
        };
        match bytes {
            [0xFF, 0xFE, rest @ ..] => utf16(rest, u16::from_le_bytes),
            [0xFE, 0xFF, rest @ ..] => utf16(rest, u16::from_be_bytes),
            // Without a mark, the first character tells: it is ASCII in every valid file.
            [1..=0x7F, 0, ..] => utf16(bytes, u16::from_le_bytes),
            [0, 1..=0x7F, ..] => utf16(bytes, u16::from_be_bytes),
            _ => Self::of_utf8(bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes)),
        }
    }

    fn of_utf8(bytes: &[u8]) -> Self {
        if let Some(text) = str::from_utf8(bytes).ok().filter(|text| !text.contains('\r')) {
            return Self { text: text.to_owned(), invalid: Vec::new() };
        }
        Self::collect(bytes.utf8_chunks().flat_map(|chunk| {
            let invalid = (!chunk.invalid().is_empty()).then_some(None);
            chunk.valid().chars().map(Some).chain(invalid)
        }))
    }

    /// `None` is a sequence of invalid bytes.
    fn collect(characters: impl Iterator<Item = Option<char>>) -> Self {
        let characters: Vec<Option<char>> = characters.collect();
        // The compiler ends a comment only at `\n`, so a file with other line ends would be one
        // long comment.
        let lone_return = if characters.contains(&Some('\n')) { ' ' } else { '\n' };
        let mut decoded = Self::default();
        for (index, character) in characters.iter().enumerate() {
            match character {
                Some('\r') if characters.get(index + 1) == Some(&Some('\n')) => {}
                Some('\r') => decoded.text.push(lone_return),
                Some(character) => decoded.text.push(*character),
                None => {
                    decoded.invalid.push(decoded.text.len());
                    decoded.text.push(char::REPLACEMENT_CHARACTER);
                }
            }
        }
        decoded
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
