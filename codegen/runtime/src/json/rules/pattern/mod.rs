//! Constraints of strings: length, pattern and format.

#[cfg(feature = "pattern")]
mod runs;

use crate::json::decoding::value::owned;
use crate::json::{Value, error_text};
use counterpart_core::formats::Format;
use std::borrow::Cow;

/// Whether a text has `min` to `max` characters.
#[inline]
pub(crate) fn fits(text: &str, min: usize, max: usize) -> bool {
    // A character has one to four bytes, so most limits need no counting.
    (text.len() <= max && (text.len() + 3) >> 2 >= min) || (min..=max).contains(&characters(text))
}

#[inline(never)]
fn characters(text: &str) -> usize {
    if text.is_ascii() { text.len() } else { text.chars().count() }
}

/// The constraints of a string.
#[derive(Debug, Clone, Copy)]
pub struct Text {
    /// `minLength`, in characters.
    pub min: usize,
    /// `maxLength`, in characters.
    pub max: usize,
    /// `pattern`, which a part of the string must match.
    pub pattern: Option<&'static Pattern>,
    /// `format`
    pub format: Option<Format>,
    /// Whether surrounding white space is removed before the other constraints are checked.
    pub trim: bool,
}

impl Text {
    /// No constraints.
    pub const ANY: Self =
        Self { min: 0, max: usize::MAX, pattern: None, format: None, trim: false };

    pub(crate) fn read(&self, value: Value<'_>) -> Option<String> {
        let Some(text) = value.plain().filter(|_| !self.trim) else {
            return self.read_unusual(value);
        };
        if self.accepts(text) { Some(owned(text)) } else { self.read_unusual(value) }
    }

    #[inline]
    fn accepts(&self, text: &str) -> bool {
        fits(text, self.min, self.max)
            && self.pattern.is_none_or(|pattern| pattern.is_match(text))
            && self.format.is_none_or(|format| format.is_match(text))
    }

    /// Reads a string that has escapes, is trimmed, or is invalid.
    #[inline(never)]
    fn read_unusual(&self, value: Value<'_>) -> Option<String> {
        let mut text = if self.format.is_none() { value.str_or_digits() } else { value.str() }?;
        if self.trim {
            text = Cow::Owned(text.trim().to_owned());
        }
        if self.holds(value, &text) { Some(text.into_owned()) } else { None }
    }

    /// Whether a string satisfies the constraints. Violations are recorded.
    pub(crate) fn holds(&self, value: Value<'_>, text: &str) -> bool {
        let long = fits(text, self.min, self.max)
            || value.tolerates_or_notes(&error_text::characters(self.min, self.max));
        let matched = self.pattern.is_none_or(|pattern| pattern.holds(value, text));
        let formed = self.format.is_none_or(|format| value.has_format(format, text));
        long && matched && formed
    }
}

/// A regular expression of a contract, in the syntax of ECMA-262 for messages, and in that of the
/// crate `regex`.
///
/// It is compiled when it is first used.
#[derive(Debug)]
pub struct Pattern {
    original: &'static str,
    /// A pointer, so that the linker leaves the crate `regex` out of programs whose operations have
    /// no pattern.
    matcher: fn(&Self, &str) -> bool,
    #[cfg(feature = "pattern")]
    rewritten: &'static str,
    #[cfg(feature = "pattern")]
    runs: std::sync::OnceLock<Option<runs::Runs>>,
    #[cfg(feature = "pattern")]
    compiled: std::sync::OnceLock<Option<regex::Regex>>,
}

impl Pattern {
    /// Creates a pattern from the text in the contract and its translation for the crate `regex`.
    #[cfg(feature = "pattern")]
    pub const fn new(original: &'static str, rewritten: &'static str) -> Self {
        Self {
            original,
            matcher: Self::search,
            rewritten,
            runs: std::sync::OnceLock::new(),
            compiled: std::sync::OnceLock::new(),
        }
    }

    /// The pattern as written in the contract.
    pub fn as_str(&self) -> &'static str {
        self.original
    }

    /// Whether a part of the text matches the pattern.
    pub fn is_match(&self, text: &str) -> bool {
        (self.matcher)(self, text)
    }

    #[cfg(feature = "pattern")]
    fn search(&self, text: &str) -> bool {
        let runs = self.runs.get_or_init(|| runs::Runs::parse(self.rewritten));
        runs.as_ref().is_some_and(|runs| runs.accept(text.as_bytes())) || self.is_regex_match(text)
    }

    #[cfg(feature = "pattern")]
    #[inline(never)]
    fn is_regex_match(&self, text: &str) -> bool {
        let compile = || {
            regex::RegexBuilder::new(self.rewritten)
                .size_limit(counterpart_core::formats::MAX_PATTERN_BYTES)
                .build()
                .ok()
        };
        let compiled = self.compiled.get_or_init(compile);
        // the generator has compiled the pattern already; if it fails here, nothing matches
        compiled.as_ref().is_some_and(|regex| regex.is_match(text))
    }

    pub(crate) fn holds(&self, value: Value<'_>, text: &str) -> bool {
        self.is_match(text) || value.tolerates_or_notes(&error_text::pattern(self.original))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    #[cfg(feature = "pattern")]
    fn many_repetitions_of_a_unicode_class_are_compiled() {
        let pattern = super::Pattern::new("", r"^[\p{L}\p{N}]{1,255}$");
        assert!(pattern.is_match(&"é".repeat(255)));
        assert!(!pattern.is_match(&"é".repeat(256)) && !pattern.is_match("é!"));
    }

    #[test]
    fn limits_count_characters() {
        for text in ["a", "é", "😀", "a😀"]
            .into_iter()
            .flat_map(|unit| (0..5).map(|count| unit.repeat(count)))
        {
            for (min, max) in (0..10).flat_map(|min| (min..20).map(move |max| (min, max))) {
                assert_eq!(
                    super::fits(&text, min, max),
                    (min..=max).contains(&text.chars().count()),
                    "{text} {min} {max}"
                );
            }
        }
    }
}
