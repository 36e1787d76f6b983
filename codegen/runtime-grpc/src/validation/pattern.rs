//! Regular expressions of a contract.

use std::sync::OnceLock;

use regex::{Regex, RegexBuilder};

/// A pattern that is compiled when it is first used. Matching takes time in proportion to the
/// length of the text.
#[derive(Debug)]
pub struct Pattern {
    /// In the syntax of RE2, for messages.
    pub(super) original: &'static str,
    /// In the syntax of the crate `regex`.
    translated: &'static str,
    compiled: OnceLock<Option<Regex>>,
}

impl Pattern {
    pub const fn new(original: &'static str, translated: &'static str) -> Self {
        Self { original, translated, compiled: OnceLock::new() }
    }

    /// The generator has checked the syntax. Should the pattern still not compile, nothing matches.
    pub(super) fn is_match(&self, text: &str) -> bool {
        self.compiled
            .get_or_init(|| self.compile())
            .as_ref()
            .is_some_and(|regex| regex.is_match(text))
    }

    fn compile(&self) -> Option<Regex> {
        // The default limit rejects `\pL{1,1000}`. RE2's limit on repetitions bounds the size
        // instead.
        let compiled = RegexBuilder::new(self.translated).size_limit(usize::MAX).build();
        compiled
            .inspect_err(|error| tracing::error!(pattern = self.original, %error, "a pattern does not compile"))
            .ok()
    }
}
