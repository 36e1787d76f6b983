//! Constraints of strings: length, pattern and format.

use crate::Format;
use crate::error_text;
use crate::value::Value;
use std::borrow::Cow;

/// Whether a text has `min` to `max` characters.
pub(crate) fn fits(text: &str, min: usize, max: usize) -> bool {
    (text.len() <= max && text.len() >= min.saturating_mul(4)) || (min..=max).contains(&text.chars().count())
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
    pub const ANY: Self = Self { min: 0, max: usize::MAX, pattern: None, format: None, trim: false };

    pub(crate) fn read(&self, value: Value<'_>) -> Option<String> {
        let mut text = value.str()?;
        if self.trim {
            text = Cow::Owned(text.trim().to_owned());
        }
        if self.holds(value, &text) { Some(text.into_owned()) } else { None }
    }

    /// Whether a string satisfies the constraints. Violations are recorded.
    pub(crate) fn holds(&self, value: Value<'_>, text: &str) -> bool {
        let long =
            fits(text, self.min, self.max) || value.tolerates_or_notes(&error_text::characters(self.min, self.max));
        let matched = self.pattern.is_none_or(|pattern| pattern.holds(value, text));
        let formed = self.format.is_none_or(|format| value.has_format(format, text));
        long && matched && formed
    }
}

/// A regular expression of a contract, in the syntax of ECMA-262 for messages, and in that of the crate `regex`.
///
/// It is compiled when it is first used.
#[derive(Debug)]
pub struct Pattern {
    original: &'static str,
    #[cfg(feature = "pattern")]
    rewritten: &'static str,
    #[cfg(feature = "pattern")]
    compiled: std::sync::OnceLock<Option<regex::Regex>>,
}

impl Pattern {
    /// Creates a pattern from the text in the contract and its translation for the crate `regex`.
    #[cfg(feature = "pattern")]
    pub const fn new(original: &'static str, rewritten: &'static str) -> Self {
        Self { original, rewritten, compiled: std::sync::OnceLock::new() }
    }
    /// The pattern as written in the contract.
    pub fn as_str(&self) -> &'static str {
        self.original
    }
    /// Whether a part of the text matches the pattern.
    #[cfg(feature = "pattern")]
    pub fn is_match(&self, text: &str) -> bool {
        let compiled = self.compiled.get_or_init(|| regex::Regex::new(self.rewritten).ok());
        // the generator has compiled the pattern already; if it fails here, nothing matches
        compiled.as_ref().is_some_and(|regex| regex.is_match(text))
    }
    /// Without the feature `pattern`, there are no patterns.
    #[cfg(not(feature = "pattern"))]
    pub fn is_match(&self, _text: &str) -> bool {
        false
    }
    pub(crate) fn holds(&self, value: Value<'_>, text: &str) -> bool {
        self.is_match(text) || value.tolerates_or_notes(&error_text::pattern(self.original))
    }
}
