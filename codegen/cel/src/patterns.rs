//! The function `matches`. That of the interpreter compiles its pattern for each call, and its `\d`
//! is not the one of RE2.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use cel::ExecutionError;
use counterpart_core::formats::re2;
use regex::{Regex, RegexBuilder};

use crate::budget::{BYTES_PER_STEP, Budget};
use crate::error::{CompileError, malformed};

/// A pattern that is only known with the request is compiled for each call, with the first of these
/// that it fits into. A search can visit all of the compiled pattern for each byte.
const SIZES: [Size; 2] = [
    Size { bytes: 8 << 10, steps_to_compile: 5000, steps_per_byte: 16 },
    Size { bytes: 256 << 10, steps_to_compile: 40_000, steps_per_byte: 400 },
];

/// The steps to parse a byte of a pattern.
const STEPS_PER_BYTE: usize = 16;

/// The steps to parse a class such as `\pL`. To ignore case, `regex` visits each of its characters.
const STEPS_PER_CLASS: usize = 1000;
const STEPS_PER_FOLDED_CLASS: usize = 100_000;

struct Size {
    bytes: usize,
    steps_to_compile: usize,
    /// Of the text that is searched.
    steps_per_byte: usize,
}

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
            let regex = known.get_or_init(|| compile(&re2::translate(pattern).ok()?, usize::MAX));
            return Ok(regex.as_ref().ok_or_else(malformed)?.is_match(text));
        }

        budget.spend(pattern.len().saturating_mul(STEPS_PER_BYTE))?;
        let pattern = re2::translate(pattern).map_err(|_| malformed())?;
        let classes = cost_of_classes(&pattern);
        for size in SIZES {
            budget.spend(size.steps_to_compile.saturating_add(classes))?;
            if let Some(regex) = compile(&pattern, size.bytes) {
                budget.spend(text.len().saturating_mul(size.steps_per_byte))?;
                return Ok(regex.is_match(text));
            }
        }
        Err(malformed())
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

/// The steps for the classes of a translated pattern that can reach beyond ASCII.
fn cost_of_classes(translated: &str) -> usize {
    let named = [r"\p", r"\P", "[^", "[:^"].map(|start| translated.matches(start).count());
    let ends_of_ranges = translated.split('-').skip(1).filter_map(|rest| rest.chars().next());
    let count = named.iter().sum::<usize>() + ends_of_ranges.filter(|end| !end.is_ascii()).count();

    let ignores_case = translated.split("(?").skip(1).any(|rest| {
        rest.chars().take_while(|flag| !matches!(flag, ':' | ')')).any(|flag| flag == 'i')
    });
    count.saturating_mul(if ignores_case { STEPS_PER_FOLDED_CLASS } else { STEPS_PER_CLASS })
}

fn compile(translated: &str, largest: usize) -> Option<Regex> {
    RegexBuilder::new(translated).size_limit(largest).build().ok()
}
