//! Checks whether the step from one version number to the next is large enough for the changes
//! between them.

use std::cmp::Ordering;
use std::fmt;

use counterpart_diff::verdict::Step;

use super::directory::compare_versions;

/// The version bump that the changes require, compared with the actual bump. `Display` prints the
/// last line of a report.
#[doc(alias = "VersionBump")]
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct VersionStep {
    /// The old version, if the contract declares one.
    pub old: Option<String>,
    /// The new version, if the contract declares one.
    pub new: Option<String>,
    /// The required bump, or `None` if nothing changed.
    pub needed: Option<Step>,
    /// Whether the actual bump is sufficient.
    pub fit: Fit,
    /// The lowest acceptable version, if the old version is valid semver and the new one is too
    /// low.
    pub suggested: Option<String>,
}

/// How the new version number compares with the required bump.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fit {
    /// The bump is at least as large as required.
    Enough,
    /// The bump is too small, or the contract changed without a new version.
    TooSmall,
    /// The new version is lower than the old one.
    Lower,
    /// One of the versions is missing or isn't valid semver.
    Unknown,
}

impl VersionStep {
    pub(crate) fn new(old: Option<&str>, new: Option<&str>, needed: Option<Step>) -> Self {
        let fit = old.zip(new).map_or(Fit::Unknown, |(old, new)| fit(old, new, needed));
        let next = || Some(Semantic::parse(old?)?.next(needed?).to_string());
        let suggested = matches!(fit, Fit::TooSmall | Fit::Lower).then(next).flatten();
        Self { old: old.map(str::to_owned), new: new.map(str::to_owned), needed, fit, suggested }
    }
}

impl fmt::Display for VersionStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.needed {
            Some(step) => write!(f, "{step} version bump required")?,
            None => f.write_str("no version bump required")?,
        }
        let (Some(old), Some(new)) = (&self.old, &self.new) else { return Ok(()) };
        match self.fit {
            Fit::Lower => write!(f, ", but {new} is lower than {old}")?,
            _ if self.needed.is_none() => {}
            Fit::Enough => write!(f, ", and {old} to {new} is enough")?,
            Fit::TooSmall if old == new => write!(f, ", but the version is still {old}")?,
            Fit::TooSmall => write!(f, ", but {old} to {new} isn't enough")?,
            Fit::Unknown => write!(f, ", but {old} to {new} doesn't follow semver")?,
        }
        self.suggested.iter().try_for_each(|version| write!(f, "; use {version}"))
    }
}

fn fit(old: &str, new: &str, needed: Option<Step>) -> Fit {
    let (Some(from), Some(to)) = (Semantic::parse(old), Semantic::parse(new)) else {
        // Only versions of one form have an order, such as two dates.
        let form =
            |version: &str| version.replace(|character: char| character.is_ascii_digit(), "");
        return match compare_versions(old, new) {
            Ordering::Greater if form(old) == form(new) => Fit::Lower,
            _ if needed.is_none() => Fit::Enough,
            _ if old == new => Fit::TooSmall,
            _ => Fit::Unknown,
        };
    };
    let order =
        to.numbers.cmp(&from.numbers).then_with(|| match (to.pre_release, from.pre_release) {
            (Some(to), Some(from)) => compare_versions(to, from),
            (to, from) => from.is_some().cmp(&to.is_some()),
        });
    match (order, needed) {
        (Ordering::Less, _) => Fit::Lower,
        (_, None) => Fit::Enough,
        (Ordering::Greater, Some(step)) if to.numbers >= from.next(step).numbers => Fit::Enough,
        _ => Fit::TooSmall,
    }
}

/// A semantic version. As in many documents, it may begin with `v` and lack the patch number or
/// both lower ones.
#[derive(Debug, Clone, Copy)]
struct Semantic<'a> {
    prefix: &'a str,
    numbers: [u64; 3],
    pre_release: Option<&'a str>,
}

impl<'a> Semantic<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (prefix, rest) = text.split_at(usize::from(text.starts_with(['v', 'V'])));
        let rest = rest.split('+').next()?;
        let (core, pre_release) =
            rest.split_once('-').map_or((rest, None), |(core, pre)| (core, Some(pre)));
        let parts: Vec<&str> = core.split('.').collect();
        let mut numbers = [0; 3];
        for (at, part) in parts.iter().enumerate() {
            *numbers.get_mut(at)? =
                part.parse().ok().filter(|number: &u64| number.to_string() == *part)?;
        }
        // `2024-10-31`, `2024.10.31` and `20241031` are dates.
        (numbers[0] < 1900).then_some(Self { prefix, numbers, pre_release })
    }

    /// The lowest release that is enough for a step. As in Cargo, the first number that is not zero
    /// counts as major.
    fn next(self, step: Step) -> Self {
        let mut numbers = self.numbers;
        // A pre-release promises no compatibility, so its own release is enough.
        if self.pre_release.is_none() {
            let zeros = numbers.iter().take_while(|number| **number == 0).count();
            let below_major = match step {
                Step::Major => 0,
                Step::Minor => 1,
                Step::Patch => 2,
            };
            let at = (zeros + below_major).min(2);
            numbers[at] = numbers[at].saturating_add(1);
            numbers[at + 1..].fill(0);
        }
        Self { numbers, pre_release: None, ..self }
    }
}

impl fmt::Display for Semantic<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [major, minor, patch] = self.numbers;
        write!(f, "{}{major}.{minor}.{patch}", self.prefix)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Step::{Major, Minor, Patch};

    /// The old and new versions, the required bump, and the line that reports it.
    const CASES: &[(&str, &str, Option<Step>, &str)] = &[
        (
            "1.0.0",
            "2.0.0",
            Some(Major),
            "major version bump required, and 1.0.0 to 2.0.0 is enough",
        ),
        (
            "1.4.2",
            "1.5.0",
            Some(Major),
            "major version bump required, but 1.4.2 to 1.5.0 isn't enough; use 2.0.0",
        ),
        (
            "1.4.2",
            "1.4.3",
            Some(Minor),
            "minor version bump required, but 1.4.2 to 1.4.3 isn't enough; use 1.5.0",
        ),
        (
            "1.9.0",
            "1.10.0",
            Some(Minor),
            "minor version bump required, and 1.9.0 to 1.10.0 is enough",
        ),
        (
            "1.4.2",
            "1.4.2",
            Some(Patch),
            "patch version bump required, but the version is still 1.4.2; use 1.4.3",
        ),
        (
            "1.0.0",
            "0.9.0",
            Some(Major),
            "major version bump required, but 0.9.0 is lower than 1.0.0; use 2.0.0",
        ),
        ("1.0.0", "0.9.0", None, "no version bump required, but 0.9.0 is lower than 1.0.0"),
        ("1.0.0", "1.0.0", None, "no version bump required"),
        (
            "0.3.1",
            "0.4.0",
            Some(Major),
            "major version bump required, and 0.3.1 to 0.4.0 is enough",
        ),
        (
            "0.3.1",
            "0.3.2",
            Some(Major),
            "major version bump required, but 0.3.1 to 0.3.2 isn't enough; use 0.4.0",
        ),
        (
            "0.3.1",
            "0.3.2",
            Some(Minor),
            "minor version bump required, and 0.3.1 to 0.3.2 is enough",
        ),
        (
            "0.0.1",
            "0.0.2",
            Some(Major),
            "major version bump required, and 0.0.1 to 0.0.2 is enough",
        ),
        (
            "v1",
            "v1.1",
            Some(Major),
            "major version bump required, but v1 to v1.1 isn't enough; use v2.0.0",
        ),
        (
            "1.0",
            "1.0.0",
            Some(Minor),
            "minor version bump required, but 1.0 to 1.0.0 isn't enough; use 1.1.0",
        ),
        (
            "1.0.0",
            "2.0.0-rc.1",
            Some(Major),
            "major version bump required, and 1.0.0 to 2.0.0-rc.1 is enough",
        ),
        (
            "2.0.0-rc.2",
            "2.0.0-rc.10",
            Some(Major),
            "major version bump required, and 2.0.0-rc.2 to 2.0.0-rc.10 is enough",
        ),
        (
            "2.0.0-rc.1",
            "2.0.0",
            Some(Major),
            "major version bump required, and 2.0.0-rc.1 to 2.0.0 is enough",
        ),
        (
            "2.0.0",
            "2.0.0-rc.1",
            None,
            "no version bump required, but 2.0.0-rc.1 is lower than 2.0.0",
        ),
        (
            "1.0.0+b",
            "1.0.0+a",
            Some(Patch),
            "patch version bump required, but 1.0.0+b to 1.0.0+a isn't enough; use 1.0.1",
        ),
        (
            "2024-10-31",
            "2024-11-15",
            Some(Major),
            "major version bump required, but 2024-10-31 to 2024-11-15 doesn't follow semver",
        ),
        (
            "2024-10-31",
            "2024-01-31",
            Some(Minor),
            "minor version bump required, but 2024-01-31 is lower than 2024-10-31",
        ),
        ("wip", "wip", Some(Minor), "minor version bump required, but the version is still wip"),
        (
            "wip",
            "1.0.0",
            Some(Minor),
            "minor version bump required, but wip to 1.0.0 doesn't follow semver",
        ),
        ("", "é", None, "no version bump required"),
    ];

    #[test]
    fn the_numbers_are_compared_with_the_step_that_is_needed() {
        for &(old, new, needed, expected) in CASES {
            let line = VersionStep::new(Some(old), Some(new), needed).to_string();
            assert_eq!(line, expected);
        }
        assert_eq!(
            VersionStep::new(None, None, Some(Major)).to_string(),
            "major version bump required"
        );
    }
}
