//! Splits the text of a proto into tokens, each of which is a slice of that text.
//!
//! A pair of brackets with its content is one token, so `map<K, V> a = 1 [b = 2];` has seven.
//! Any text can be split, and the parser reports its errors later.

use std::ops::Range;

use crate::text::{comment_length, string_length};

const OPENING: [char; 4] = ['{', '[', '(', '<'];
const CLOSING: [char; 4] = ['}', ']', ')', '>'];

/// The words, strings, signs and pairs of brackets of a text, without its comments.
pub(super) fn tokens(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let start = skip_comments(text);
        let mut depth = 0_usize;
        loop {
            text = skip_comments(text);
            depth += usize::from(text.starts_with(OPENING));
            depth = depth.saturating_sub(usize::from(text.starts_with(CLOSING)));
            text = text.get(first_length(text)..)?;
            if depth == 0 || text.is_empty() {
                return start.get(..start.len() - text.len()).filter(|token| !token.is_empty());
            }
        }
    })
}

/// The tokens between a pair of brackets.
pub(super) fn inside(brackets: &str) -> Vec<&str> {
    let content = brackets.strip_prefix(OPENING).unwrap_or_default();
    tokens(content.strip_suffix(CLOSING).unwrap_or(content)).collect()
}

/// The position of a token in the text of which it is a slice.
pub(super) fn range(text: &str, token: &str) -> Range<usize> {
    let start = token.as_ptr().addr() - text.as_ptr().addr();
    start..start + token.len()
}

fn skip_comments(text: &str) -> &str {
    let mut rest = text.trim_start();
    while let Some(after) = comment_length(rest).and_then(|length| rest.get(length..)) {
        rest = after.trim_start();
    }
    rest
}

/// The length of the word, string or sign that a text begins with.
fn first_length(text: &str) -> usize {
    let ends_word = |character: char| !character.is_ascii_alphanumeric() && character != '_';
    match text.chars().next() {
        Some('"' | '\'') => string_length(text),
        Some(sign) if ends_word(sign) => sign.len_utf8(),
        _ => text.find(ends_word).unwrap_or(text.len()),
    }
}
