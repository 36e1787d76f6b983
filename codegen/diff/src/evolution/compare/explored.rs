//! Remembers which differences lie below each pair of nodes, so that a later walk can skip the
//! pairs that have nothing new for it.
//!
//! Schemas outside `components`, as in a split contract, are compared again for each operation,
//! since IDs depend on the way to them. Without this, one edit would make every operation visit all
//! schemas that lead to it.

use std::collections::{HashMap, HashSet};

use super::super::graph::NodeId;
use super::super::note::Flow;

/// An old and a new node, and the way to them.
pub(super) type Pair = ([NodeId; 2], Flow);

/// A pair with this many differences below it is never skipped, which limits the bookkeeping.
const MAX_DIFFERING: usize = 64;

#[derive(Debug, Default)]
pub(super) struct Explored(HashMap<Pair, Entry>);

#[derive(Debug, Default)]
struct Entry {
    holders: HashSet<Pair>,
    /// The pairs with differences of their own that this one leads to, including itself.
    differing: HashSet<Pair>,
}

impl Explored {
    /// Returns true if the pair was walked before, and only leads to differences that are in `seen`.
    pub(super) fn has_nothing_new(&self, pair: Pair, seen: &HashSet<Pair>) -> bool {
        self.0.get(&pair).is_some_and(|Entry { differing, .. }| {
            differing.len() < MAX_DIFFERING && differing.is_subset(seen)
        })
    }

    /// Records that `holder` directly contains `pair`.
    pub(super) fn link(&mut self, holder: Pair, pair: Pair) {
        let entry = self.0.entry(pair).or_default();
        if entry.holders.insert(holder) {
            for differing in entry.differing.clone() {
                self.add_difference(holder, differing);
            }
        }
    }

    /// Records that `start`, and so everything around it, leads to the pair `differing`.
    pub(super) fn add_difference(&mut self, start: Pair, differing: Pair) {
        let mut waiting = vec![start];
        while let Some(pair) = waiting.pop() {
            let entry = self.0.entry(pair).or_default();
            if entry.differing.len() < MAX_DIFFERING && entry.differing.insert(differing) {
                waiting.extend(&entry.holders);
            }
        }
    }
}
