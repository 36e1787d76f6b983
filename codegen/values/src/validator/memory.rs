//! The verdicts of one check, so that each part of a value is compared with each definition only
//! once.
//!
//! In a tree of `oneOf: [Row, Grid]`, both variants look at the same children. Without a memory,
//! each level doubles the work.
//!
//! A definition that leads back to itself for the same part, such as
//! `T: { anyOf: [{ type: string }, T] }`, allows nothing by that way. Verdicts that rest on this
//! assumption are kept only until the definition has its own verdict.

use std::collections::HashMap;

use counterpart_model::TypeId;
use serde_json::Value;

use super::Checked;
use crate::fault::{Fault, Rule};

/// The level of a verdict that assumes nothing.
const SETTLED: usize = usize::MAX;

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct Question {
    pub(super) definition: TypeId,
    /// From [`address`].
    pub(super) part: usize,
    /// The discriminators of the part that the definition does not see.
    pub(super) hidden: Vec<String>,
}

/// Identifies a part of a value for as long as that value is borrowed.
pub(super) fn address(part: &Value) -> usize {
    std::ptr::from_ref(part).addr()
}

#[derive(Debug)]
struct Verdict {
    checked: Checked,
    /// The level of the outermost open question whose failure was assumed.
    assumes: usize,
}

#[derive(Debug)]
struct OpenQuestion {
    /// As in [`Verdict`], so far.
    assumes: usize,
    /// The number of provisional verdicts when it was opened.
    provisional: usize,
}

#[derive(Debug, Default)]
pub(super) struct Memory {
    verdicts: HashMap<Question, Verdict>,
    /// The outermost is first, and the index is its level.
    open: Vec<OpenQuestion>,
    provisional: Vec<Question>,
}

impl Memory {
    /// The known verdict. If there is none, the question stays open until it is passed to
    /// [`Self::close`].
    pub(super) fn recall_or_open(&mut self, question: &Question) -> Option<Checked> {
        if let Some(verdict) = self.verdicts.get(question) {
            let checked = verdict.checked.clone();
            let assumes = verdict.assumes;
            self.assume(assumes);
            return Some(checked);
        }
        let assumed = Verdict { checked: Err(Fault::new(Rule::Never)), assumes: self.open.len() };
        self.verdicts.insert(question.clone(), assumed);
        self.open.push(OpenQuestion { assumes: SETTLED, provisional: self.provisional.len() });
        None
    }

    pub(super) fn close(&mut self, question: Question, checked: Checked) {
        let Some(OpenQuestion { mut assumes, provisional }) = self.open.pop() else { return };
        if assumes < self.open.len() {
            self.assume(assumes);
            self.provisional.push(question.clone());
        } else {
            assumes = SETTLED;
            for inner in self.provisional.drain(provisional..) {
                self.verdicts.remove(&inner);
            }
        }
        self.verdicts.insert(question, Verdict { checked, assumes });
    }

    fn assume(&mut self, level: usize) {
        if let Some(innermost) = self.open.last_mut() {
            innermost.assumes = innermost.assumes.min(level);
        }
    }
}
