//! Finds the changed components that operations reach, without searching the same ones again for
//! each operation.

use std::collections::hash_map::Entry;
use std::collections::{BTreeSet, HashMap};
use std::rc::Rc;

use counterpart_model::graph::components;

use super::super::note::Flow;
use super::Site;

/// The index of a [`Site`], and the way to it.
type Visit = (Flow, usize);

/// A set of indices into [`Reach::noted`], with one bit for each.
type Bits = Rc<[usize]>;

const WIDTH: usize = usize::BITS as usize;

#[derive(Debug, Default)]
pub(super) struct Reach {
    /// Indices into `below`.
    indices: HashMap<Visit, usize>,
    /// The noted visits that each visit leads to, including itself.
    below: Vec<Bits>,
    /// The visits to sites with notes, in the order in which they were first made.
    noted: Vec<Visit>,
}

impl Reach {
    /// The visits to sites with notes that follow from `starts`. Those that earlier calls have
    /// returned come first, and then the others in depth-first order.
    pub(super) fn noted(&mut self, sites: &[Site], starts: &BTreeSet<Visit>) -> Vec<Visit> {
        let inner = |(flow, at): Visit| {
            sites[at].inner.iter().map(move |(inner, at)| (flow.then(*inner), *at))
        };

        let first = self.below.len();
        let mut new = Vec::new();
        let mut open: Vec<Visit> = starts.iter().rev().copied().collect();
        while let Some(visit) = open.pop() {
            let Entry::Vacant(entry) = self.indices.entry(visit) else { continue };
            entry.insert(self.below.len());
            let mut own = Vec::new();
            if !sites[visit.1].notes.is_empty() {
                own.resize(self.noted.len() / WIDTH, 0);
                own.push(1 << (self.noted.len() % WIDTH));
                self.noted.push(visit);
            }
            self.below.push(own.into());
            new.push(visit);
            open.extend(inner(visit).rev());
        }

        // Earlier visits never lead to new ones, so they're in no cycle with them.
        let indices = |visit: &Visit| inner(*visit).map(|inner| self.indices[&inner]).collect();
        let edges: Vec<Vec<usize>> = new.iter().map(indices).collect();
        let among_new =
            |all: &Vec<usize>| all.iter().filter_map(|at| at.checked_sub(first)).collect();
        let new_edges: Vec<Vec<usize>> = edges.iter().map(among_new).collect();
        for cycle in components(&(0..new.len()).collect::<Vec<_>>(), &new_edges) {
            let members = cycle.iter().map(|at| first + at);
            let bits =
                self.union(members.clone().chain(cycle.iter().flat_map(|at| &edges[*at]).copied()));
            members.for_each(|at| self.below[at] = Rc::clone(&bits));
        }

        let bits = self.union(starts.iter().map(|start| self.indices[start]));
        let words = bits.iter().zip(self.noted.chunks(WIDTH)).filter(|(word, _)| **word != 0);
        let mut found = Vec::new();
        for (word, visits) in words {
            found.extend(
                (0..).zip(visits).filter(|(bit, _)| word >> bit & 1 == 1).map(|(_, one)| *one),
            );
        }
        found
    }

    fn union(&self, indices: impl Iterator<Item = usize>) -> Bits {
        let mut all = Vec::new();
        for bits in indices.map(|at| &self.below[at]) {
            all.resize(all.len().max(bits.len()), 0);
            all.iter_mut().zip(bits.iter()).for_each(|(word, own)| *word |= own);
        }
        all.into()
    }
}
