//! A shortcut for patterns such as `^[A-Z]{3}-\d+$`, which consist of runs of characters.
//!
//! The shortcut can only accept a text. It never backtracks and knows only ASCII, so the crate
//! `regex` decides about every text that it does not accept. For `ABC-1234` and a pattern of three
//! runs, it takes 136 instructions instead of 313.

use regex_syntax::hir::{Class, Hir, HirKind, Look};

#[derive(Debug)]
pub(super) struct Runs {
    sequence: Vec<Run>,
    /// The length of the shortest match.
    min_len: usize,
    /// Whether the pattern ends with `$`.
    is_anchored: bool,
}

#[derive(Debug)]
struct Run {
    /// The allowed bytes, all of which are ASCII.
    bytes: [bool; 256],
    min: usize,
    /// The number of repetitions that may follow the required ones.
    optional: usize,
}

impl Runs {
    /// Analyses a pattern in the syntax of the crate `regex`; `None` if it has another form.
    pub(super) fn parse(pattern: &str) -> Option<Self> {
        let pattern = regex_syntax::parse(pattern).ok()?;
        let HirKind::Concat(parts) = pattern.kind() else { return None };
        let parts = parts.strip_prefix(&[Hir::look(Look::Start)])?;
        let before_end = parts.strip_suffix(&[Hir::look(Look::End)]);
        let mut runs = Vec::new();
        for part in before_end.unwrap_or(parts) {
            add_runs(part, &mut runs)?;
        }
        let min_len = runs.iter().try_fold(0_usize, |sum, run| sum.checked_add(run.min))?;
        Some(Self { sequence: runs, min_len, is_anchored: before_end.is_some() })
    }

    /// Whether the text matches if each run takes as much as the later ones can spare.
    #[inline]
    pub(super) fn accept(&self, mut text: &[u8]) -> bool {
        let Some(mut spare) = text.len().checked_sub(self.min_len) else { return false };
        for run in &self.sequence {
            let is_allowed = |byte: &u8| run.bytes[usize::from(*byte)];
            let Some((required, rest)) = text.split_at_checked(run.min) else { return false };
            if !required.iter().all(is_allowed) {
                return false;
            }
            text = rest;
            if run.optional > 0 {
                let room = text.get(..run.optional.min(spare)).unwrap_or_default();
                let len = room.iter().position(|byte| !is_allowed(byte)).unwrap_or(room.len());
                (text, spare) = (text.get(len..).unwrap_or_default(), spare - len);
            }
        }
        text.is_empty() || !self.is_anchored
    }
}

fn add_runs(part: &Hir, runs: &mut Vec<Run>) -> Option<()> {
    match part.kind() {
        HirKind::Capture(group) => add_runs(&group.sub, runs)?,
        HirKind::Concat(parts) => parts.iter().try_for_each(|part| add_runs(part, runs))?,
        HirKind::Literal(literal) if literal.0.is_ascii() => {
            runs.extend(literal.0.iter().map(|byte| Run::single(|other| other == *byte)));
        }
        HirKind::Class(Class::Unicode(class)) => runs.push(Run::single(|byte| {
            class.iter().any(|range| (range.start()..=range.end()).contains(&char::from(byte)))
        })),
        HirKind::Repetition(repetition) => {
            let mut repeated = Vec::new();
            add_runs(&repetition.sub, &mut repeated)?;
            let [Run { bytes, min: 1, optional: 0 }] = repeated[..] else { return None };
            let optional = repetition.max.map_or(usize::MAX, |max| (max - repetition.min) as usize);
            runs.push(Run { bytes, min: repetition.min as usize, optional });
        }
        _ => return None,
    }
    Some(())
}

impl Run {
    fn single(is_allowed: impl Fn(u8) -> bool) -> Self {
        let bytes = std::array::from_fn(|byte| {
            u8::try_from(byte).is_ok_and(|byte| byte.is_ascii() && is_allowed(byte))
        });
        Self { bytes, min: 1, optional: 0 }
    }
}

#[cfg(test)]
mod tests {
    use super::Runs;
    use counterpart_test_support::random::{Random, sample_or_all, seed};

    #[test]
    fn usual_patterns_need_no_regex() {
        for (pattern, text) in [
            ("^[A-Z]{3}-[0-9]{4}$", "ABC-1234"),
            ("^[A-Za-z0-9-]+$", "abc-1"),
            ("^[a-z][a-z0-9-]*[a-z0-9]$", "a-b-c"),
            (r"^v([0-9]+)\.([0-9]+)$", "v10.2"),
            ("^arn:[^:]+:", "arn:aws:é"),
        ] {
            assert!(Runs::parse(pattern).unwrap().accept(text.as_bytes()), "{pattern}");
        }
    }

    fn random_pattern(random: &mut Random) -> String {
        let atoms = [
            "a", "b", "é", "[ab]", "[^a]", ".", r"\w", r"\n", "(ab)", "(a|b1)", "(?i:a)", "(a+)",
            r"\b", "$", "|",
        ];
        let repetitions = ["", "", "", "?", "*", "+", "{2}", "{1,2}", "{2,}", "+?", "{0}"];
        let mut pattern = random.one_of(&["^", "^", "^", "", "(?m)^"]).to_owned();
        for _ in 0..=random.below(4) {
            pattern.extend([random.one_of(&atoms), random.one_of(&repetitions)]);
        }
        pattern + random.one_of(&["$", "$", ""])
    }

    #[test]
    fn accepted_texts_match_the_regex() {
        let mut random = Random::new(seed());
        let mut accepted = 0;
        for _ in 0..sample_or_all(400, 40_000) {
            let pattern = random_pattern(&mut random);
            let Some(runs) = Runs::parse(&pattern) else { continue };
            let regex = regex::Regex::new(&pattern).unwrap();
            for _ in 0..200 {
                let characters = ["a", "a", "b", "b", "A", "1", "é", "\n"];
                let text: String =
                    (0..random.below(6)).map(|_| random.one_of(&characters)).collect();
                if runs.accept(text.as_bytes()) {
                    assert!(regex.is_match(&text), "{pattern} {text:?}");
                    accepted += 1;
                }
            }
        }
        assert!(accepted > 100, "{accepted}");
    }
}
