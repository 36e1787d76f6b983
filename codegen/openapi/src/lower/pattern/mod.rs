//! Translates regular expressions from ECMA-262 to the syntax of the `regex` crate, which matches
//! in linear time.
//!
//! Patterns are read as with the flag `u`. Some old syntax is accepted, too: a `-` that does not
//! form a range, and a `{` that is not a repetition, are normal characters. `\d`, `\w`, `\s`, `\b`
//! and `.` keep their meaning from ECMA-262, which differs from that of `regex`.
//!
//! Look-ahead at the beginning becomes a separate pattern. Other look-around and back-references
//! are not supported, since they can take exponential time. Such patterns are reported and not
//! enforced.

// How the files fit together:
//
// - `guards.rs` splits off the look-ahead at the beginning.
// - `translate.rs` translates alternatives, groups and repetitions.
// - `class.rs` translates character classes such as `[a-z]`.
// - `atom.rs` translates single characters and escapes, such as `\d` and `\p{Letter}`, both inside
//   and outside a class.
// - `cursor.rs` is the position in the pattern, and `failure.rs` says why one isn't enforced.

mod atom;
mod class;
mod cursor;
mod failure;
mod guards;
mod translate;

pub(super) use failure::Failure;

use super::Options;
use counterpart_core::formats::MAX_PATTERN_BYTES;
use counterpart_model::{Assertion, Pattern};
use guards::{Guard, Piece};
use regex::{Regex, RegexBuilder};
use std::collections::HashMap;

/// The patterns that together are equivalent to one of ECMA-262.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Translated {
    /// Patterns that must match.
    pub(super) matching: Vec<Pattern>,
    /// Patterns that must not match.
    pub(super) excluded: Vec<Pattern>,
}

impl Translated {
    /// Assertions for the patterns that must not match.
    pub(super) fn exclusions(self) -> impl Iterator<Item = Assertion> {
        self.excluded.into_iter().map(|pattern| Assertion::Not(vec![Assertion::Pattern(pattern)]))
    }
}

#[derive(Default)]
struct Compiled {
    translated: Translated,
    matching: Vec<Regex>,
    excluded: Vec<Regex>,
}

/// Translates each pattern once.
#[derive(Default)]
pub(crate) struct Patterns {
    large: LargePatterns,
    known: HashMap<String, Result<Compiled, Failure>>,
}

/// The treatment of patterns that repeat a Unicode class so often that they exceed the default
/// limit of `regex`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum LargePatterns {
    /// For progenitor-style clients, where enforcing one would turn an alias into a newtype.
    Reported,
    #[default]
    Enforced,
}

impl Patterns {
    pub(super) fn new(options: &Options) -> Self {
        let large = if options.has_plain_types() {
            LargePatterns::Reported
        } else {
            LargePatterns::Enforced
        };
        Self { large, ..Self::default() }
    }

    pub(super) fn translate(&mut self, ecma: &str) -> Result<Translated, Failure> {
        self.get(ecma).as_ref().map(|compiled| compiled.translated.clone()).map_err(Clone::clone)
    }

    /// Translates a pattern for `patternProperties`, which cannot be split.
    pub(super) fn translate_one(&mut self, ecma: &str) -> Result<Pattern, Failure> {
        let Translated { mut matching, excluded } = self.translate(ecma)?;
        match (matching.pop(), matching.is_empty() && excluded.is_empty()) {
            (Some(only), true) => Ok(only),
            _ => Err(Failure::NotLinear { at: 1, what: "look-around" }),
        }
    }

    /// Returns `true` if a text matches. Patterns that are not supported match nothing.
    pub(super) fn is_match(&mut self, ecma: &str, text: &str) -> bool {
        self.get(ecma).as_ref().is_ok_and(|compiled| {
            compiled.matching.iter().all(|regex| regex.is_match(text))
                && !compiled.excluded.iter().any(|regex| regex.is_match(text))
        })
    }

    fn get(&mut self, ecma: &str) -> &Result<Compiled, Failure> {
        self.known.entry(ecma.to_owned()).or_insert_with(|| compile(ecma, self.large))
    }
}

fn compile(ecma: &str, large: LargePatterns) -> Result<Compiled, Failure> {
    let whole = || vec![(Guard::Match, Piece { ecma: ecma.to_owned(), shift: 0 })];
    let pieces = guards::split(ecma).unwrap_or_else(whole);

    let mut compiled = Compiled::default();
    for (guard, Piece { ecma, shift }) in pieces {
        let (pattern, regex) =
            compile_one(&ecma, large).map_err(|failure| failure.shifted(shift))?;
        let (patterns, regexes) = match guard {
            Guard::Match => (&mut compiled.translated.matching, &mut compiled.matching),
            Guard::NoMatch => (&mut compiled.translated.excluded, &mut compiled.excluded),
        };
        patterns.push(pattern);
        regexes.push(regex);
    }
    Ok(compiled)
}

fn compile_one(ecma: &str, large: LargePatterns) -> Result<(Pattern, Regex), Failure> {
    let rust = translate::translate(ecma)?;
    match build(ecma, rust.clone()) {
        // Only Unicode classes make ordinary patterns this large, so others are spared a second,
        // longer attempt.
        Err(Failure::TooLarge) if rust.contains(r"\p{") => {
            let regex = RegexBuilder::new(&rust)
                .size_limit(MAX_PATTERN_BYTES)
                .build()
                .map_err(|_| Failure::TooLarge)?;
            match large {
                LargePatterns::Enforced => Ok((Pattern { ecma: ecma.to_owned(), rust }, regex)),
                LargePatterns::Reported => Err(Failure::TooLargeForProgenitor),
            }
        }
        built => built,
    }
}

fn build(ecma: &str, rust: String) -> Result<(Pattern, Regex), Failure> {
    let regex = Regex::new(&rust).map_err(|error| match error {
        regex::Error::CompiledTooBig(_) => Failure::TooLarge,
        other => Failure::syntax(0, &last_line(&other.to_string())),
    })?;
    Ok((Pattern { ecma: ecma.to_owned(), rust }, regex))
}

/// The error of `regex` without the excerpt of the pattern.
fn last_line(text: &str) -> String {
    text.lines().last().unwrap_or_default().trim_start_matches("error: ").to_owned()
}

#[cfg(test)]
mod tests;
