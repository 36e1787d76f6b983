//! The results of a comparison.

use std::collections::BTreeMap;
use std::fmt;

use crate::Stricter;

/// A body for which the results disagree.
#[derive(Debug, Clone)]
pub struct Difference {
    pub kind: Kind,
    pub schema: &'static str,
    pub fault: &'static str,
    /// The JSON pointer to which the fault was applied.
    pub place: String,
    pub body: String,
    /// The error message, or the encoded value.
    pub said: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Generated code accepts what the oracle rejects.
    FalseAccept,
    /// Generated code rejects what the oracle accepts, and [`Stricter`](crate::Stricter) does not
    /// explain it.
    FalseReject,
    /// Generated code decodes the body, but encodes something else.
    Altered,
    /// Generated code rejects the body without an explanation.
    Unexplained,
}

/// The results for one fault, as numbers of bodies.
#[derive(Debug, Clone, Copy, Default)]
pub struct Answers {
    /// Both sides reject the body.
    pub refused: usize,
    /// Both sides accept the body: at that place the fault is none.
    pub accepted: usize,
    /// Only generated code rejects the body, for a reason in [`Stricter`](crate::Stricter).
    pub stricter: usize,
}

#[derive(Debug, Clone, Default)]
pub struct Report {
    answers: BTreeMap<&'static str, Answers>,
    stricter: BTreeMap<Stricter, usize>,
    differences: BTreeMap<(Kind, &'static str, &'static str), Difference>,
}

impl Report {
    /// The number of rejected bodies.
    pub fn faulty(&self) -> usize {
        self.answers.values().map(|answers| answers.refused + answers.stricter).sum::<usize>()
            + self.differences.len()
    }

    /// The smallest body for each combination of kind, schema and fault.
    pub fn differences(&self) -> impl Iterator<Item = &Difference> {
        self.differences.values()
    }

    /// The results by fault. `none` stands for bodies without a fault.
    pub fn answers(&self) -> &BTreeMap<&'static str, Answers> {
        &self.answers
    }

    /// How often each reason explained that only generated code rejected a body.
    pub fn reasons(&self) -> &BTreeMap<Stricter, usize> {
        &self.stricter
    }

    pub(crate) fn refused(&mut self, fault: &'static str) {
        self.answers.entry(fault).or_default().refused += 1;
    }

    pub(crate) fn accepted(&mut self, fault: &'static str) {
        self.answers.entry(fault).or_default().accepted += 1;
    }

    pub(crate) fn stricter(&mut self, fault: &'static str, reason: Stricter) {
        self.answers.entry(fault).or_default().stricter += 1;
        *self.stricter.entry(reason).or_default() += 1;
    }

    pub(crate) fn differ(&mut self, difference: Difference) {
        let key = (difference.kind, difference.schema, difference.fault);
        let known = self.differences.get(&key).map_or(usize::MAX, |known| known.body.len());
        if difference.body.len() < known {
            self.differences.insert(key, difference);
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:>8} {:>8} {:>8}", "refused", "accepted", "stricter")?;
        for (fault, Answers { refused, accepted, stricter }) in &self.answers {
            writeln!(f, "{refused:>8} {accepted:>8} {stricter:>8}  {fault}")?;
        }
        for (reason, count) in &self.stricter {
            writeln!(f, "{count:>8} stricter: {reason:?}")?;
        }
        for Difference { kind, schema, fault, place, body, said } in self.differences.values() {
            let body: String = body.chars().take(600).collect();
            let said: String = said.chars().take(300).collect();
            writeln!(f, "{kind:?}: {schema}, {fault} at `{place}`\n  {body}\n  {said}")?;
        }
        Ok(())
    }
}
