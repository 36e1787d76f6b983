//! The function `matches`. That of the interpreter compiles its pattern for each call, and its `\d`
//! is not the one of RE2.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use cel::ExecutionError;
use counterpart_formats::re2;
use regex::{Regex, RegexBuilder};

use crate::budget::{BYTES_PER_STEP, Budget};
use crate::error::{CompileError, malformed};

/// A pattern that is only known with the request is compiled for each call. These limit its
/// compiled size in bytes, and are the steps for compiling it and for each byte that is searched.
const LARGEST_COMPUTED: usize = 256 << 10;
const STEPS_TO_COMPILE: usize = 5000;
const STEPS_PER_BYTE: usize = 16;

/// The texts of the contract that an expression can use as a pattern. Each is compiled when it is
/// first used as one.
#[derive(Debug)]
pub(crate) struct Patterns(BTreeMap<String, OnceLock<Option<Regex>>>);

impl Patterns {
    pub(crate) fn new(texts: impl IntoIterator<Item = String>) -> Self {
        Self(texts.into_iter().map(|text| (text, OnceLock::new())).collect())
    }

    pub(crate) fn is_match(
        &self,
        text: &str,
        pattern: &str,
        budget: &Budget,
    ) -> Result<bool, ExecutionError> {
        if let Some(known) = self.0.get(pattern) {
            budget.spend(1 + text.len() / BYTES_PER_STEP)?;
            // As for `string.pattern`, RE2's limit on repetitions bounds the size.
            let regex = known.get_or_init(|| compile(pattern, usize::MAX));
            return Ok(regex.as_ref().ok_or_else(malformed)?.is_match(text));
        }

        let bytes = text.len().saturating_add(pattern.len());
        budget.spend(STEPS_TO_COMPILE.saturating_add(bytes.saturating_mul(STEPS_PER_BYTE)))?;
        let regex = compile(pattern, LARGEST_COMPUTED).ok_or_else(malformed)?;
        Ok(regex.is_match(text))
    }
}

/// Checks the syntax of a literal pattern.
pub(crate) fn check(pattern: &str) -> Result<(), CompileError> {
    let invalid = |reason: &str| {
        Err(CompileError::Invalid(format!("the pattern `{pattern}` is invalid: {reason}")))
    };
    match re2::translate(pattern).map(|text| RegexBuilder::new(&text).size_limit(0).build()) {
        Err(reason) => invalid(reason),
        // The lines before the last one show the translated pattern.
        Ok(Err(regex::Error::Syntax(text))) => {
            invalid(text.lines().last().unwrap_or_default().trim_start_matches("error: "))
        }
        Ok(_) => Ok(()),
    }
}

fn compile(pattern: &str, largest: usize) -> Option<Regex> {
    RegexBuilder::new(&re2::translate(pattern).ok()?).size_limit(largest).build().ok()
}
